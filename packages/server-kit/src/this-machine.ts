// The one definition of "this machine", for the sign-in links and for killing nodes from the page.
import type { IncomingHttpHeaders } from "node:http";

const LOOPBACK = /^(?:(?:::ffff:)?127(?:\.\d{1,3}){3}|::1)$/;
const OWN_NAME = /^(?:localhost|127(?:\.\d{1,3}){3}|\[::1\])(?::\d+)?$/i;

/**
 * The gateway sets `Via` if the request has any header of a proxy. A forwarded port adds no header, but its visitors ask
 * for another host. A proxy that rewrites the host too shows only in a browser's `Origin`, so a program behind it passes.
 *
 * @param address the client, as the gateway reports it
 * @param ownOrigin an origin with this machine's address on its network. A request to it must come from that address
 */
export function isFromThisMachine(
  address: string,
  { via, host = "", origin = "" }: IncomingHttpHeaders,
  ownOrigin = "",
): boolean {
  if (via !== undefined) return false;
  const page = URL.parse(origin)?.host ?? host;
  if (LOOPBACK.test(address) && OWN_NAME.test(host) && OWN_NAME.test(page)) return true;
  const own = URL.parse(ownOrigin);
  const peer = address.replace(/^::ffff:/, "");
  return own?.host === host && page === host && [peer, `[${peer}]`].includes(own.hostname);
}
