// The public name of a book.
import { isIP } from "node:net";

export interface Domain {
  /** In ASCII and lower case. */
  readonly hostname: string;
  /** The port of HTTPS. */
  readonly port: number;
  /** Such as `https://bets.example`. */
  readonly origin: string;
}

export const DOMAIN_FORM = "a name such as bets.example or bets.example:8443";

/** Takes the name as people paste it, with or without `https://`. Returns undefined for anything else. */
export function parseDomain(text: string): Domain | undefined {
  const url = URL.parse(`https://${text.trim().replace(/^https?:\/\//i, "")}`);
  if (url === null || url.hostname === "none" || url.href !== `${url.origin}/` || url.port === "0")
    return undefined;
  if (!/^[a-z\d-]+(?:\.[a-z\d-]+)*$/.test(url.hostname)) return undefined;
  return { hostname: url.hostname, port: Number(url.port || 443), origin: url.origin };
}

/** No public authority signs for addresses, single labels or reserved names (RFC 6761, 6762, 8375). */
export function isPrivateName({ hostname }: Domain): boolean {
  const reserved = /^[^.]+$|\.(?:example|test|invalid|localhost|local|internal|lan|home\.arpa)$/;
  return isIP(hostname) !== 0 || reserved.test(hostname);
}
