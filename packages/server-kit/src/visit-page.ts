// Asks for the page as a browser does, for `quorumbook check`.
import { type IncomingMessage, request as plainRequest } from "node:http";
import { request as secureRequest } from "node:https";
import { isIP } from "node:net";
import { TLSSocket } from "node:tls";
import type { Validity } from "./findings.ts";

/** Each part is missing if the visit did not get so far. */
export interface PageVisit {
  certificate?: Validity;
  status?: number;
}

/**
 * It sends no secret, so it need not trust the certificate. If it had to, it could not read one that has ended.
 *
 * @param host is called instead of the page's name, which may lead to another machine or to a CDN
 */
export function visitPage(page: URL, waitMs: number, host?: string): Promise<PageVisit> {
  const name = page.hostname.replaceAll(/[[\]]/g, "");
  const visit: PageVisit = {};
  const request = (page.protocol === "https:" ? secureRequest : plainRequest)(page, {
    // A handshake can name no IP address, so the server picks that certificate by the address that was called.
    ...(isIP(name) === 0 && { hostname: host ?? name, servername: name }),
    method: "HEAD",
    headers: { host: page.host, accept: "text/html" },
    agent: false,
    rejectUnauthorized: false,
    signal: AbortSignal.timeout(waitMs),
  });
  request.once("socket", (socket) =>
    socket.once("secureConnect", () => {
      const shown = socket instanceof TLSSocket ? socket.getPeerX509Certificate() : undefined;
      if (shown)
        visit.certificate = { from: shown.validFromDate.getTime(), until: shown.validToDate.getTime() };
    }),
  );
  return new Promise((resolve) => {
    request.once("response", ({ statusCode = 0 }: IncomingMessage) => {
      resolve({ ...visit, status: statusCode });
      request.destroy();
    });
    request.on("error", () => resolve(visit)).end();
  });
}
