// Node's own `fetch` and `WebSocket` keep one timer and one pool for all callers, so these run on `node:http` instead.
import http, { type IncomingMessage } from "node:http";
import { Readable } from "node:stream";
import { WebSocket } from "ws";
import { connect } from "./network.ts";
import type { Process } from "./process.ts";
import { functionOf, replace } from "./replace.ts";
import { running } from "./world.ts";

const IDLE_MS = 4_000;
const WITHOUT_BODY = new Set([204, 205, 304]);

const agents = new WeakMap<Process, http.Agent>();

function ownAgent(): http.Agent {
  const agent = agents.get(running()) ?? new http.Agent({ keepAlive: true, timeout: IDLE_MS });
  agents.set(running(), agent);
  return agent;
}

function responseOf(message: IncomingMessage): Response {
  const status = message.statusCode ?? 0;
  const headers = Object.entries(message.headersDistinct).flatMap(([name, values = []]) =>
    values.map((value): [string, string] => [name, value]),
  );
  if (WITHOUT_BODY.has(status)) message.resume();
  return new Response(WITHOUT_BODY.has(status) ? null : Readable.toWeb(message), { status, headers });
}

function fetch(
  url: string | URL,
  { method = "GET", headers, body, signal }: RequestInit = {},
): Promise<Response> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const length = typeof body === "string" && { "content-length": Buffer.byteLength(body) };
    const options = {
      method,
      headers: { ...Object.fromEntries(new Headers(headers)), ...length },
      agent: ownAgent(),
    };
    const request = http.request(url, options, (message) => resolve(responseOf(message)));
    const abort = (): void => {
      reject(signal?.reason);
      request.destroy();
    };
    signal?.addEventListener("abort", abort);
    request.on("close", () => signal?.removeEventListener("abort", abort));
    request.on("error", (cause) => reject(new TypeError("fetch failed", { cause })));
    request.end(body ?? undefined);
  });
}

// Node loads these classes at their first use, which must not fall into a world.
void new Response();
replace(globalThis, { fetch });
Reflect.set(
  globalThis,
  "WebSocket",
  class extends WebSocket {
    constructor(url: string) {
      // The library's own masks come from a pool that would outlive the world.
      super(url, { perMessageDeflate: false, generateMask: (mask) => void mask.fill(0) });
      this.on("error", () => this.terminate());
    }
  },
);

replace(http.Agent.prototype, { createConnection: (options: object) => connect(options) });
replace(http.globalAgent, {
  addRequest(request: http.ClientRequest, options: object) {
    const agent = ownAgent();
    functionOf(agent, "addRequest").call(agent, Object.assign(request, { agent }), options);
  },
});

const writeHead = functionOf(http.ServerResponse.prototype, "writeHead");
replace(http.ServerResponse.prototype, {
  writeHead(this: http.ServerResponse, ...args: unknown[]) {
    // Node would take this header from the real clock.
    this.sendDate = false;
    return writeHead.apply(this, args);
  },
});
