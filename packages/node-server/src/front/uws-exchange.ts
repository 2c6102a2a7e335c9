// One request on uWebSockets.js. The library's request is valid only inside its handler, and its response throws
// after a disconnect. This class keeps what is needed later.
import { STATUS_CODES } from "node:http";
import { BODY_BYTES_MAX } from "../http/request-limits.ts";
import type { UwsResponse } from "../uws/uws-module.ts";

/** uWebSockets.js closes an idle connection after 8 to 30 seconds, depending on its build. Clients must close first. */
const KEEP_ALIVE = headerLines(["keep-alive", "timeout=7"]);

const EMPTY = Buffer.alloc(0);

/** A client that sends more is answered without waiting for the rest. */
const DROPPED_BYTES_MAX = 16 << 20;

export class UwsExchange {
  readonly #response: UwsResponse;
  #disconnected = false;
  #onGone: (() => void) | undefined;

  constructor(response: UwsResponse) {
    this.#response = response;
    response.onAborted(() => {
      this.#disconnected = true;
      this.#onGone?.();
    });
  }

  get remoteAddress(): string {
    return this.#disconnected ? "" : Buffer.from(this.#response.getRemoteAddressAsText()).toString("latin1");
  }

  /**
   * Calls back with the whole body, or undefined if it is too large. An oversized body is still read to its end:
   * closing earlier would reset the connection and lose the answer.
   */
  collect(then: (body: Buffer | undefined) => void, bytesMax = BODY_BYTES_MAX): void {
    const chunks: Buffer[] = [];
    let bytes = 0;
    let isOver = false;
    this.#response.onData((chunk, isLast) => {
      if (isOver) return;
      bytes += chunk.byteLength;
      if (bytes > bytesMax) {
        chunks.length = 0;
        if (!isLast && bytes < DROPPED_BYTES_MAX) return;
        isOver = true;
        then(undefined);
        return;
      }
      // The library reuses a chunk's memory, so copy what must stay.
      const copy = bytes === 0 ? EMPTY : Buffer.from(Buffer.from(chunk));
      chunks.push(copy);
      if (isLast) then(chunks.length === 1 ? copy : Buffer.concat(chunks));
    });
  }

  answer(status: number, headers: readonly string[], body: string | Buffer, close = false): void {
    if (this.#disconnected) return;
    const response = this.#response;
    response.cork(() => {
      this.#writeHead(status, headers);
      response.end(body, close);
    });
  }

  /** Sends headers with a content length, but no body. */
  answerHead(status: number, headers: readonly string[], bytes: number): void {
    if (this.#disconnected) return;
    this.#response.cork(() => {
      this.#writeHead(status, headers);
      this.#response.endWithoutBody(bytes);
    });
  }

  /** Streams an answer as fast as the client reads. Stops if the client disconnects or the source fails. */
  async stream(
    status: number,
    headers: readonly string[],
    bytes: number,
    source: AsyncIterable<Uint8Array>,
  ): Promise<void> {
    const response = this.#response;
    let wake: () => void = () => undefined;
    this.#onGone = () => wake();
    if (this.#disconnected) return;
    response.onWritable(() => {
      wake();
      return true;
    });
    response.cork(() => this.#writeHead(status, headers));
    let sent = 0;
    for await (const chunk of source) {
      for (let rest = chunk; rest.byteLength > 0 && !this.#disconnected;) {
        const from = response.getWriteOffset();
        let complete = true;
        response.cork(() => {
          [complete] = response.tryEnd(rest, bytes);
        });
        sent += rest.byteLength;
        if (complete) break;
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
        if (this.#disconnected) break;
        const taken = response.getWriteOffset() - from;
        sent -= rest.byteLength - taken;
        rest = rest.subarray(taken);
      }
      if (this.#disconnected) return;
    }
    if (sent < bytes) this.cut();
  }

  /** The client must see that its answer is not whole. */
  cut(): void {
    if (!this.#disconnected) this.#response.close();
  }

  /** Write everything at once, because each write is a native call. */
  #writeHead(status: number, headers: readonly string[]): void {
    this.#response.writeStatus(`${status} ${STATUS_CODES[status] ?? ""}${KEEP_ALIVE}${headerLines(headers)}`);
  }
}

/**
 * Writes headers so that they can follow another line: each begins with a line break.
 *
 * @param headers name and value in turn
 */
function headerLines(headers: readonly string[]): string {
  let lines = "";
  for (let at = 0; at < headers.length; at += 2) lines += `\r\n${headers[at]}: ${headers[at + 1]}`;
  return lines;
}
