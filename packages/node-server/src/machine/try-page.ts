// Opens the page at this machine. The node does it, because not every machine has an auth-server.
import { type Item, judgeCertificate, itemOf, visitPage } from "@quorumbook/server-kit";

export interface OwnPage {
  readonly url: URL;
  /** Where this machine's Caddy listens, if it has one. */
  readonly caddyHost: string | undefined;
}

export async function tryPage({ url, caddyHost }: OwnPage, now: number, waitMs: number): Promise<Item[]> {
  const { certificate, status } = await visitPage(url, waitMs, caddyHost);
  if (url.protocol === "https:" && certificate === undefined) {
    const text = `Caddy shows no certificate for ${url.host}, so no browser can open the page.`;
    const remedy =
      "See quorumbook logs caddy. The name must resolve to this machine, and the ports 80 and 443 must be open.";
    return [itemOf("no-certificate", text, remedy)];
  }
  const findings = certificate
    ? judgeCertificate(
        url.host,
        certificate,
        now,
        "See in quorumbook logs caddy why Caddy cannot renew it, and remove that cause.",
      )
    : [];
  if (status !== undefined && status < 500) return findings;
  const text = `The page ${status === undefined ? "does not respond" : `responds with the status ${status}`}.`;
  return [
    ...findings,
    itemOf(
      "no-page",
      text,
      "On that machine, quorumbook logs says why. Remove that cause, and restart the book there.",
    ),
  ];
}
