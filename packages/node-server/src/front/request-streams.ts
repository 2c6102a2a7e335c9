// The node's end of the entry points' streams of requests. Each request takes the short way as if it came alone.
import type { IncomingMessage } from "node:http";
import type { Socket } from "node:net";
import {
  answerFrame,
  REQUEST_STREAM,
  requestIn,
  handBackFrame,
  LAST_FRAME,
  type StreamedRequest,
} from "@quorumbook/server-kit";
import type { Exchange, ShortWay } from "./short-way.ts";

/** After its last frame, a stream stays open this long at most, so that the frame arrives. */
const LINGER_MS = 1_000;
/** Answers are joined for one write up to this length. */
const BATCH_BYTES = 1 << 18;
/** With so much still to send, a stream hands new requests back, so that they do not queue behind it. */
const BACKLOG_BYTES_MAX = 4 << 20;
/** After so many bytes, probes and heartbeats get a turn. libuv would read up to 2 MiB in a row, which are 4 000 bets. */
const TURN_BYTES = 1 << 16;
/** With fewer running requests, a pause would only split the batch of one commit. */
const BURST_REQUESTS = 200;

export class RequestStreams {
  readonly #shortWay: ShortWay;
  readonly #open = new Set<RequestStream>();
  #isStopping = false;

  constructor(shortWay: ShortWay) {
    this.#shortWay = shortWay;
  }

  /** Takes over the connection of a CONNECT request. @param early what came after the request */
  accept({ url }: IncomingMessage, socket: Socket, early: Buffer): void {
    if (url !== REQUEST_STREAM.target || early.length > 0 || this.#isStopping) {
      socket.destroy();
      return;
    }
    const stream = new RequestStream(this.#shortWay, socket);
    this.#open.add(stream);
    socket.once("close", () => this.#open.delete(stream));
  }

  /** Each stream hands new requests back, answers the running ones, and ends. */
  stop(): void {
    this.#isStopping = true;
    for (const stream of this.#open) stream.stop();
  }
}

class RequestStream {
  readonly #shortWay: ShortWay;
  readonly #socket: Socket;
  readonly #peer: { readonly remoteAddress: string | undefined };
  #unfinishedLine = "";
  #unsentFrames = "";
  #running = 0;
  #isStopping = false;

  constructor(shortWay: ShortWay, socket: Socket) {
    this.#shortWay = shortWay;
    this.#socket = socket;
    this.#peer = { remoteAddress: socket.remoteAddress };
    const cut = (): void => void socket.destroy();
    socket
      .on("error", cut)
      .on("end", cut)
      .setTimeout(2 * REQUEST_STREAM.idleMs, cut);
    socket.on("data", (bytes: Buffer) => this.#read(bytes)).on("drain", () => socket.resume());
    socket.setNoDelay(true).write(REQUEST_STREAM.greeting);
  }

  stop(): void {
    this.#isStopping = true;
    this.#flush();
  }

  #read(bytes: Buffer): void {
    const lines = (this.#unfinishedLine + bytes.toString("latin1")).split("\n");
    this.#unfinishedLine = lines.pop() ?? "";
    if (this.#unfinishedLine.length > REQUEST_STREAM.lineLengthMax) this.#socket.destroy();
    for (const line of lines) {
      if (this.#socket.destroyed) return;
      const request = line.length > REQUEST_STREAM.lineLengthMax ? undefined : requestIn(line);
      if (request === undefined) this.#socket.destroy();
      else this.#take(request);
    }
    if (bytes.length < TURN_BYTES || this.#running < BURST_REQUESTS) return;
    this.#socket.pause();
    setImmediate(() => this.#socket.writableNeedDrain || this.#socket.resume());
  }

  #take({ number, method, url, headers, body }: StreamedRequest): void {
    this.#running += 1;
    const exchange: Exchange = {
      method,
      url,
      headers,
      socket: this.#peer,
      isStreamed: true,
      bodyBytes: body.length,
      readBody: () => Buffer.from(body, "latin1"),
      answer: (status, answerHeaders, text) => {
        // Many reads can wait for one index and then end together. A read may be repeated, so it is handed back even now.
        const isHandedBack = method === "GET" && this.#isFull;
        this.#send(isHandedBack ? handBackFrame(number) : answerFrame(number, status, answerHeaders, text));
      },
    };
    const isOpen = !this.#isStopping && !this.#isFull;
    if (!isOpen || this.#shortWay.serve(exchange) === undefined) this.#send(handBackFrame(number));
  }

  get #isFull(): boolean {
    return this.#socket.writableLength >= BACKLOG_BYTES_MAX;
  }

  /** The answers of one commit leave in one write. */
  #send(frame: string): void {
    this.#running -= 1;
    if (this.#unsentFrames === "") setImmediate(() => this.#flush());
    this.#unsentFrames += frame;
    if (this.#unsentFrames.length >= BATCH_BYTES) this.#flush();
  }

  #flush(): void {
    const socket = this.#socket;
    const frames = this.#unsentFrames;
    this.#unsentFrames = "";
    if (!socket.writable) return;
    if (this.#isStopping && this.#running === 0) {
      socket.end(frames + LAST_FRAME, "latin1");
      setTimeout(() => socket.destroy(), LINGER_MS).unref();
    }
    // A peer that reads no answers gets no more requests in.
    else if (!socket.write(frames, "latin1")) socket.pause();
  }
}
