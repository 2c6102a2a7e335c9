import type { networkInterfaces } from "node:os";
import { expect, test } from "vitest";
import { defaultReach } from "../../src/init/default-reach.ts";

test.each([
  [["192.168.1.20"], "network"],
  [["10.0.0.9", "172.17.0.1", "100.101.0.3"], "network"],
  [["203.0.113.7"], "computer"],
  [["10.0.0.9", "172.32.0.1"], "computer"],
  [["100.128.0.1"], "computer"],
  [[], "computer"],
])("with the addresses %j, Enter gives a club to the %s", (addresses, reach) => {
  const interfaces = {
    lo: [{ address: "127.0.0.1", family: "IPv4", internal: true }],
    eth0: [
      { address: "2001:db8::1", family: "IPv6", internal: false },
      ...addresses.map((address) => ({ address, family: "IPv4", internal: false })),
    ],
  } as unknown as ReturnType<typeof networkInterfaces>;
  expect(defaultReach(interfaces)).toBe(reach);
});
