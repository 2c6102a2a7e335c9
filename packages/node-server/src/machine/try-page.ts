// Opens the page at this machine. The node does it, because not every machine has an auth-server.
import { type Finding, judgeCertificate, problemOf, visitPage } from "@quorumbook/server-kit";

export interface OwnPage {
  readonly url: URL;
  /** Where this machine's Caddy listens, if it has one. */
  readonly caddyHost: string | undefined;
}

export async function tryPage({ url, caddyHost }: OwnPage, now: number, waitMs: number): Promise<Finding[]> {
  const { certificate, status } = await visitPage(url, waitMs, caddyHost);
  if (url.protocol === "https:" && certificate === undefined) {
    const text = `Caddy shows no certificate for ${url.host}, so no browser can open the page.`;
    const remedy =
      "Read logs/caddy.log. The name must lead to this machine, and the ports 80 and 443 must be open.";
    return [problemOf("certificate", "none", text, remedy)];
  }
  const findings = certificate
    ? judgeCertificate(url.host, certificate, now, "Read in logs/caddy.log why Caddy cannot renew it.")
    : [];
  if (status !== undefined && status < 500) return findings;
  const text = `The page ${status === undefined ? "does not answer" : `answers with the status ${status}`}.`;
  return [...findings, problemOf("members", "no page", text, "Read logs/gateway.log.")];
}
