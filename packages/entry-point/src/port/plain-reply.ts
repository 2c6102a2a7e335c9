// Writes one answer of HTTP/1.1 to a plain connection.
import { STATUS_CODES } from "node:http";
import type { Socket } from "node:net";
import type { Readable } from "node:stream";
import type { Answer, Reply } from "../exchange.ts";
import { linesOf } from "../headers.ts";

const CLOSES = "Connection: close\r\n";

interface PortState {
  readonly isStopping: boolean;
  readonly idleMs: number;
}

export class PlainReply implements Reply {
  readonly #socket: Socket;
  readonly #method: string;
  readonly #port: PortState;
  readonly #onAnswered: () => void;
  /** The connection calls this if it closes before the answer has ended. */
  onGone: () => void = () => undefined;

  constructor(socket: Socket, method: string, port: PortState, onAnswered: () => void) {
    this.#socket = socket;
    this.#method = method;
    this.#port = port;
    this.#onAnswered = onAnswered;
  }

  whenGone(listener: () => void): void {
    this.onGone = listener;
  }

  send({ status, lines, body }: Answer): void {
    this.#write(this.#head(status, lines) + (this.#hasBody(status) ? body : ""));
    this.#onAnswered();
  }

  stream(status: number, headers: string[], body: Readable): void {
    const socket = this.#socket;
    if (!socket.writable) {
      body.destroy();
      return;
    }
    const hasBody = this.#hasBody(status);
    const hasLength = headers.some((text, at) => at % 2 === 0 && text.toLowerCase() === "content-length");
    const isChunked = hasBody && !hasLength;
    // The head leaves with the first bytes of the body.
    let head = this.#head(status, linesOf(headers), isChunked ? "Transfer-Encoding: chunked\r\n" : "");
    this.onGone = () => body.destroy();
    body.on("data", (bytes: Buffer) => {
      if (!hasBody || bytes.length === 0 || !socket.writable) return;
      socket.cork();
      this.#write(isChunked ? `${head}${bytes.length.toString(16)}\r\n` : head);
      socket.write(bytes);
      if (isChunked) this.#write("\r\n");
      socket.uncork();
      head = "";
      if (!socket.writableNeedDrain) return;
      body.pause();
      socket.once("drain", () => body.resume());
    });
    body.once("end", () => {
      this.#write(isChunked ? `${head}0\r\n\r\n` : head);
      this.#onAnswered();
    });
    // A truncated answer must not look complete.
    body.once("error", () => socket.destroy());
  }

  #hasBody(status: number): boolean {
    return this.#method !== "HEAD" && status !== 204 && status !== 304;
  }

  #head(status: number, lines: string, framing = ""): string {
    const { isStopping, idleMs } = this.#port;
    const connection = isStopping
      ? CLOSES
      : `Connection: keep-alive\r\nKeep-Alive: timeout=${Math.floor(idleMs / 1_000)}\r\n`;
    return `HTTP/1.1 ${status} ${STATUS_CODES[status] ?? "unknown"}\r\n${lines}${dateLine()}${connection}${framing}\r\n`;
  }

  #write(text: string): void {
    if (text !== "" && this.#socket.writable) this.#socket.write(text, "latin1");
  }
}

let date = { second: 0, line: "" };

function dateLine(): string {
  const second = Math.floor(Date.now() / 1_000);
  if (second !== date.second) date = { second, line: `Date: ${new Date(second * 1_000).toUTCString()}\r\n` };
  return date.line;
}
