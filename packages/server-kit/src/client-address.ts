// Whose request it is, for limits: the peer, or what a trusted proxy says about it.
import { BlockList, isIP, isIPv4, SocketAddress } from "node:net";

/** Tells the address to count a request under. */
export type ClientAddress = (peer: string | undefined, forwardedFor: string | undefined) => string;

/** A request whose connection is gone already; and whoever claims an address that is none. */
const UNKNOWN = "unknown";

/**
 * Tells whether a peer is a proxy that may speak for its client.
 *
 * @param trusted addresses and networks (`10.1.0.0/16`) of proxies, beside loopback
 */
export function trustedProxies(trusted: readonly string[]): (peer: string) => boolean {
  return networksOf(["127.0.0.0/8", "::1", ...trusted]);
}

/** Tells whether a peer is one of these addresses, or in one of these networks. */
export function networksOf(networks: readonly string[]): (peer: string) => boolean {
  const proxies = new BlockList();
  for (const proxy of networks) {
    const [address = "", prefix] = proxy.split("/", 2);
    if (prefix === undefined) proxies.addAddress(address, familyOf(address));
    else proxies.addSubnet(address, Number(prefix), familyOf(address));
  }
  // To a BlockList an IPv4 address is the same however it is written.
  return (peer) => isIP(peer) !== 0 && proxies.check(peer, familyOf(peer));
}

/**
 * Only a trusted peer may speak for its client, and of what it says the last element of X-Forwarded-For counts,
 * which it wrote itself: what stands before came from the client and may be anything.
 *
 * @param trusted as {@link trustedProxies} has them
 */
export function clientAddressBy(trusted: readonly string[]): ClientAddress {
  const isProxy = trustedProxies(trusted);
  return (peer = "", forwardedFor) =>
    forwardedFor !== undefined && isProxy(peer)
      ? limitKeyOf(forwardedFor.slice(forwardedFor.lastIndexOf(",") + 1).trim())
      : limitKeyOf(peer);
}

/**
 * What limits count an address as. One subscriber of IPv6 has a whole /64, so that is what is counted; an IPv4
 * address stands for itself, also where it is written as one of IPv6 (`::ffff:c0a8:1`).
 */
export function limitKeyOf(address: string): string {
  const family = isIP(address);
  if (family === 4) return address;
  if (family !== 6) return UNKNOWN;
  // In its one short form, in lower case and without a zone (RFC 5952).
  const { address: short } = new SocketAddress({ address, family: "ipv6" });
  const mapped = short.slice("::ffff:".length);
  if (short.startsWith("::ffff:") && isIPv4(mapped)) return mapped;
  return `${groupsOf(short).slice(0, 4).join(":")}::/64`;
}

/** The groups of a short address, with the zeros that "::" stands for. */
function groupsOf(short: string): readonly string[] {
  const [left = [], right = []] = short.split("::").map((half) => (half === "" ? [] : half.split(":")));
  // Where there is no "::" there are eight groups on the left; a dotted end counts as one group less, beyond the four asked for.
  const zeros = Math.max(0, 8 - left.length - right.length);
  return [...left, ...Array<string>(zeros).fill("0"), ...right];
}

function familyOf(address: string): "ipv4" | "ipv6" {
  return isIPv4(address) ? "ipv4" : "ipv6";
}
