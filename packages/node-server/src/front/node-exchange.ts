// One request on Node's own HTTP server, without fastify.
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Exchange, RequestHead } from "./exchange.ts";

export class NodeExchange implements RequestHead, Exchange {
  readonly #request: IncomingMessage;
  readonly #response: ServerResponse;

  constructor(request: IncomingMessage, response: ServerResponse) {
    this.#request = request;
    this.#response = response;
  }

  header(name: string): string | undefined {
    return this.#request.headers[name]?.toString();
  }

  /** Calls back with the whole body, unless the client disconnects first. */
  collect(then: (body: Buffer) => void): void {
    const chunks: Buffer[] = [];
    this.#request.on("data", (chunk: Buffer) => chunks.push(chunk));
    this.#request.on("end", () => {
      const [only] = chunks;
      then(chunks.length === 1 && only !== undefined ? only : Buffer.concat(chunks));
    });
  }

  answer(status: number, headers: readonly string[], body: string): void {
    if (this.#response.destroyed) return;
    const length = String(Buffer.byteLength(body));
    this.#response.writeHead(status, [...headers, "content-length", length]).end(body);
  }
}
