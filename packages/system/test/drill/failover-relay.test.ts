import { once } from "node:events";
import { createServer, type RequestListener } from "node:http";
import { freePort, testFetch } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";
import { openRelay } from "../../src/operator/drill/failover-relay.ts";

async function gateway(listener: RequestListener): Promise<URL> {
  const [server, port] = [createServer(listener), await freePort()];
  await once(server.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return new URL(`http://127.0.0.1:${port}`);
}

/** Posts through a relay whose first gateway fails like this. Returns the response, and the writes at the second. */
async function post(fail: RequestListener, headers: Record<string, string>) {
  const writes: unknown[] = [];
  const second = await gateway((request, response) => {
    if (request.method === "POST") writes.push(request.headers["idempotency-key"]);
    response.end("second");
  });
  const relay = await openRelay([await gateway(fail), second]);
  onTestFinished(() => relay.close());
  const sent = testFetch(`${relay.url.href}api/bets`, { method: "POST", headers, body: "{}" });
  return [await sent.then((response) => response.text()).catch(() => "unknown"), writes];
}

const dies: RequestListener = (request, response) =>
  void (request.method === "POST" ? response.destroy() : response.end());
const isCutOff: RequestListener = (request, response) =>
  void (request.method === "GET" && response.writeHead(503).end());

it.each([
  ["dies", dies],
  ["hangs, and is not ready", isCutOff],
])("a bet goes to the next gateway with its key if the first %s", async (_, fail) => {
  expect(await post(fail, { "idempotency-key": "key" })).toEqual(["second", ["key"]]);
});

it("a write without a key is not sent twice", async () => {
  expect(await post(dies, {})).toEqual(["unknown", []]);
});
