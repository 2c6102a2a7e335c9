// The client's address, for rate limits: the peer's, or the one that a trusted proxy forwards.
import { BlockList, isIP, isIPv4, SocketAddress } from "node:net";

/** Returns the address under which a request is counted. */
export type ClientAddress = (peer: string | undefined, forwardedFor: string | undefined) => string;

/** For a closed connection, or a forwarded address that is not valid. */
const UNKNOWN = "unknown";

/**
 * Tests whether a peer is a trusted proxy.
 *
 * @param trusted addresses and networks (`10.1.0.0/16`); loopback is always trusted
 */
export function trustedProxies(trusted: readonly string[]): (peer: string) => boolean {
  return networksOf(["127.0.0.0/8", "::1", ...trusted]);
}

/** Tests whether a peer is one of these addresses, or in one of these networks. */
export function networksOf(networks: readonly string[]): (peer: string) => boolean {
  const proxies = new BlockList();
  for (const proxy of networks) {
    const [address = "", prefix] = proxy.split("/", 2);
    if (prefix === undefined) proxies.addAddress(address, familyOf(address));
    else proxies.addSubnet(address, Number(prefix), familyOf(address));
  }
  // A check makes a native object, and behind a proxy nearly all requests have the same peer.
  let last = { peer: "", isListed: false };
  return (peer) => {
    // BlockList also matches an IPv4 address that is written as IPv6.
    if (peer !== last.peer)
      last = { peer, isListed: isIP(peer) !== 0 && proxies.check(peer, familyOf(peer)) };
    return last.isListed;
  };
}

/**
 * Reads X-Forwarded-For only from a trusted proxy, and only its last element. The client can forge the earlier ones.
 *
 * @param trusted see {@link trustedProxies}
 */
export function clientAddressBy(trusted: readonly string[]): ClientAddress {
  const isProxy = trustedProxies(trusted);
  return (peer = "", forwardedFor) =>
    forwardedFor !== undefined && isProxy(peer)
      ? limitKeyOf(forwardedFor.slice(forwardedFor.lastIndexOf(",") + 1).trim())
      : limitKeyOf(peer);
}

/**
 * The key for rate limits. For IPv6 it is the /64, because one subscriber has all of it. For IPv4 it is the address,
 * also if that is written as IPv6 (`::ffff:c0a8:1`).
 */
export function limitKeyOf(address: string): string {
  const family = isIP(address);
  if (family === 4) return address;
  if (family !== 6) return UNKNOWN;
  // The canonical form: short, lower case, no zone (RFC 5952).
  const { address: short } = new SocketAddress({ address, family: "ipv6" });
  const mapped = short.slice("::ffff:".length);
  if (short.startsWith("::ffff:") && isIPv4(mapped)) return mapped;
  return `${groupsOf(short).slice(0, 4).join(":")}::/64`;
}

/** The groups of a short address, with the zeros that "::" stands for. */
function groupsOf(short: string): readonly string[] {
  const [left = [], right = []] = short.split("::").map((half) => (half === "" ? [] : half.split(":")));
  // A dotted end counts as one group instead of two. That does not affect the first four groups.
  const zeros = Math.max(0, 8 - left.length - right.length);
  return [...left, ...Array<string>(zeros).fill("0"), ...right];
}

function familyOf(address: string): "ipv4" | "ipv6" {
  return isIPv4(address) ? "ipv4" : "ipv6";
}
