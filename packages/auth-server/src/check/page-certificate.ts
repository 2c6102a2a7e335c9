// Judges the certificate of a page whose TLS ends elsewhere, such as at a load balancer.
import { type Item, judgeCertificate, itemOf, visitPage } from "@quorumbook/server-kit";

/** Half of the time that a node waits for auth-server's findings, so that a silent page does not cost all of them. */
const ANSWER_MS_MAX = 2_000;

export async function judgePage(pageOrigin: string | undefined, now: number): Promise<Item[]> {
  if (pageOrigin?.startsWith("https:") !== true) return [];
  const origin = new URL(pageOrigin);
  const { certificate } = await visitPage(origin, ANSWER_MS_MAX);
  if (certificate !== undefined) return judgeCertificate(origin.host, certificate, now, "Renew it.");
  // Behind some routers a machine cannot reach its own name, so this is no problem by itself.
  const text = `auth-server cannot reach ${origin.host} to read its certificate.`;
  return [itemOf("page-unreached", text, "Open the page from outside. If that works, dismiss this note.")];
}
