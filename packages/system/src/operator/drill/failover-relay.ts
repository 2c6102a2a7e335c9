// With several addresses, the drill's clients talk to this relay, which uses one gateway until it fails, as a balancer would.
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { addressOf, fetchOverHttp1 } from "@quorumbook/client";
import { HOST } from "../../config/ports.ts";
import { until } from "../../lib/until.ts";

const PROBE_EVERY_MS = 200;
/** A machine without power sends no refusal, so only its silence shows. */
const PROBE_MS = 1_000;
/** These describe one connection or its encoding, and `fetch` sets its own. */
const NOT_PASSED = /^(?:host|connection|keep-alive|content-length|content-encoding|transfer-encoding)$/;

export interface Relay {
  readonly url: URL;
  close(): void;
}

export async function openRelay(gateways: readonly URL[]): Promise<Relay> {
  let current = { at: 0, left: new AbortController() };
  let isClosed = false;
  const addressAt = (at: number, path: string) => addressOf(gateways[at] as URL, path);
  const leave = (failed: typeof current): void => {
    if (failed === current) current = { at: (failed.at + 1) % gateways.length, left: new AbortController() };
    failed.left.abort();
  };

  const pass = async (request: IncomingMessage): Promise<readonly [Response, Buffer]> => {
    const { method = "GET", url: path = "/" } = request;
    const headers = Object.entries(request.headers).flatMap(([name, value]) =>
      NOT_PASSED.test(name) ? [] : [[name, String(value)] as [string, string]],
    );
    const body = await buffer(request);
    const isRepeatable = method === "GET" || "idempotency-key" in request.headers;
    for (let tries = 1; ; tries += 1) {
      const used = current;
      try {
        const response = await fetchOverHttp1(addressAt(used.at, path), {
          method,
          headers,
          body: body.length > 0 ? body : null,
          signal: isRepeatable ? AbortSignal.any([used.left.signal]) : null,
        });
        return [response, Buffer.from(await response.arrayBuffer())];
      } catch (error) {
        leave(used);
        if (!isRepeatable || isClosed || tries === gateways.length) throw error;
      }
    }
  };

  const server = createServer((request, response) => {
    pass(request).then(
      ([{ status, headers }, body]) =>
        response.writeHead(status, [...headers].filter(([name]) => !NOT_PASSED.test(name)).flat()).end(body),
      // The client then treats the outcome as unknown, and retries.
      () => response.destroy(),
    );
  });
  await once(server.listen(0, HOST), "listening");

  const probe = async (): Promise<boolean> => {
    const used = current;
    const isReady = await fetchOverHttp1(addressAt(used.at, "/api/ready"), {
      signal: AbortSignal.timeout(PROBE_MS),
    })
      .then((response) => response.arrayBuffer().then(() => response.ok))
      .catch(() => false);
    if (!isReady) leave(used);
    return isClosed;
  };
  void until(probe, Number.POSITIVE_INFINITY, PROBE_EVERY_MS);

  return {
    url: new URL(`http://${HOST}:${(server.address() as AddressInfo).port}`),
    close() {
      isClosed = true;
      current.left.abort();
      server.close();
      server.closeAllConnections();
    },
  };
}
