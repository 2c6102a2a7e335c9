// Begins a visit to the page as a browser does, and judges the certificate that it gets.
import { isIP } from "node:net";
import { connect } from "node:tls";
import { type Finding, judgeCertificate, noteOf, problemOf, type Validity } from "@quorumbook/server-kit";

/** A node waits four seconds for all findings. */
const ANSWER_MS_MAX = 2_000;
const HTTPS_PORT = 443;

/** @param caddyHost is asked instead of the page's name, which may lead to another machine or to a CDN */
export async function judgePage(
  pageOrigin: string | undefined,
  caddyHost: string | undefined,
  now: number,
): Promise<Finding[]> {
  if (pageOrigin?.startsWith("https:") !== true) return [];
  const origin = new URL(pageOrigin);
  const validity = await validityAt(origin, caddyHost);
  if (validity !== undefined)
    return judgeCertificate(
      origin.host,
      validity,
      now,
      "Renew it. If Caddy holds it, its log says why it cannot.",
    );
  if (caddyHost !== undefined) {
    const text = `Caddy shows no certificate for ${origin.host}, so no browser can open the page.`;
    const remedy =
      "Read logs/caddy.log. The name must lead to this machine, and the ports 80 and 443 must be open.";
    return [problemOf("certificate", "none", text, remedy)];
  }
  // Behind some routers a machine cannot reach its own name, so this is no problem by itself.
  const text = `auth-server cannot reach ${origin.host} to read its certificate.`;
  return [noteOf("certificate", "out of reach", text, "Open the page from outside.")];
}

/** It sends nothing after the handshake, so it need not trust the certificate. It could not read one that has ended. */
function validityAt({ hostname, port }: URL, host: string | undefined): Promise<Validity | undefined> {
  const name = hostname.replaceAll(/[[\]]/g, "");
  return new Promise((resolve) => {
    const socket = connect({
      // A handshake can name no IP address, so the server picks that certificate by the address that was called.
      ...(isIP(name) === 0 ? { host: host ?? name, servername: name } : { host: name }),
      port: Number(port || HTTPS_PORT),
      rejectUnauthorized: false,
    });
    const end = (): void => {
      const certificate = socket.getPeerX509Certificate();
      socket.destroy();
      resolve(
        certificate && {
          from: certificate.validFromDate.getTime(),
          until: certificate.validToDate.getTime(),
        },
      );
    };
    socket.setTimeout(ANSWER_MS_MAX, end).once("secureConnect", end).once("error", end);
  });
}
