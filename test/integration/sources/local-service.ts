// A server on loopback that stands in for a live service.
import { once } from "node:events";
import { createServer, type IncomingHttpHeaders } from "node:http";
import type { AddressInfo } from "node:net";

export interface Reply {
  readonly status?: number;
  readonly headers?: Record<string, string>;
  readonly body: unknown;
}

/** @param answer gives undefined to drop the connection */
export async function localService(answer: (url: URL, headers: IncomingHttpHeaders) => Reply | undefined) {
  const server = createServer((request, response) => {
    const reply = answer(new URL(request.url ?? "", "http://127.0.0.1"), request.headers);
    if (reply === undefined) response.destroy();
    else response.writeHead(reply.status ?? 200, reply.headers).end(JSON.stringify(reply.body));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    [Symbol.dispose]() {
      server.closeAllConnections();
      server.close();
    },
  };
}
