import { clientAddressBy, limitKeyOf } from "@quorumbook/server-kit";
import { describe, expect, it } from "vitest";

describe("the address that a request is counted under", () => {
  const addressOf = clientAddressBy([
    "10.0.0.1",
    "fd00::1",
    "10.1.0.0/16",
    "fd01::/32",
    "::ffff:10.3.0.0/112",
  ]);

  it.each<[string, string | undefined, string | undefined, string]>([
    ["is the peer's", "192.0.2.7", undefined, "192.0.2.7"],
    ["is the peer's if an untrusted peer forwards another", "192.0.2.7", "198.51.100.1", "192.0.2.7"],
    ["is the one that a loopback proxy forwards", "127.9.9.9", "198.51.100.1", "198.51.100.1"],
    ["is the one that a loopback proxy forwards over IPv6", "::1", "198.51.100.1", "198.51.100.1"],
    ["is the one that a trusted proxy forwards", "10.0.0.1", "198.51.100.1", "198.51.100.1"],
    ["is the one that a trusted proxy forwards over IPv6", "fd00::1", "198.51.100.1", "198.51.100.1"],
    ["is the one forwarded from a trusted network", "10.1.200.3", "198.51.100.1", "198.51.100.1"],
    ["is the one forwarded from a trusted network over IPv6", "fd01:0:7::1", "198.51.100.1", "198.51.100.1"],
    [
      "is the one forwarded from a network configured in IPv6 notation",
      "10.3.4.5",
      "198.51.100.1",
      "198.51.100.1",
    ],
    ["is the peer's outside the trusted network", "10.2.0.1", "198.51.100.1", "10.2.0.1"],
    [
      "is the last forwarded one, not one that the client supplied",
      "127.0.0.1",
      "1.1.1.1, 2.2.2.2",
      "2.2.2.2",
    ],
    ["is the one that an IPv4-mapped proxy forwards", "::ffff:127.0.0.1", "198.51.100.1", "198.51.100.1"],
    ["is unknown if the forwarded address is invalid", "127.0.0.1", "<script>", "unknown"],
    ["is unknown if the proxy forwards none", "127.0.0.1", "", "unknown"],
    ["is unknown if the connection is closed", undefined, "198.51.100.1", "unknown"],
  ])("%s", (_what, peer, forwardedFor, expected) => {
    expect(addressOf(peer, forwardedFor)).toBe(expected);
  });
});

describe("limits", () => {
  it.each([
    "192.168.0.1",
    "::ffff:192.168.0.1",
    "::FFFF:192.168.0.1",
    "::ffff:c0a8:1",
    "::FFFF:C0A8:0001",
    "0:0:0:0:0:ffff:c0a8:1",
    "0000:0000:0000:0000:0000:ffff:c0a8:0001",
    "0::ffff:192.168.0.1",
    "::ffff:c0a8:1%eth0",
  ])("count %s as the client 192.168.0.1", (address) => {
    expect(limitKeyOf(address)).toBe("192.168.0.1");
  });

  it.each([
    ["2001:db8:1:2:3:4:5:6", "2001:db8:1:2::/64"],
    ["2001:0DB8:0001:2::1", "2001:db8:1:2::/64"],
    ["2001:0db8:0001:0002:ffff::", "2001:db8:1:2::/64"],
    ["2001:db8::1", "2001:db8:0:0::/64"],
    ["::2:3:4:5:6", "0:0:0:2::/64"],
    ["::1", "0:0:0:0::/64"],
    ["::c0a8:1", "0:0:0:0::/64"],
    ["fe80::1%eth0", "fe80:0:0:0::/64"],
  ])("count %s with its whole network, %s", (address, key) => {
    expect(limitKeyOf(address)).toBe(key);
  });
});
