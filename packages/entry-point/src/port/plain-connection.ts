// A client's connection, for as long as it is plain: one request at a time, each in the plain form, from a client that
// reads its answers. At anything else, Node's server gets the connection for good, from the first byte of that request.
// So only one reader ever acts on a byte, and all refusals of bad HTTP are Node's.
import type { Socket } from "node:net";
import type { Handler, Incoming } from "../exchange.ts";
import { HEADERS_TIMEOUT_MS } from "./limits.ts";
import { PlainReply } from "./plain-reply.ts";
import { readBody } from "./read-body.ts";
import type { PlainHead, ReadHead } from "./read-head.ts";

/** A body may follow its head within this time and in so many parts. Node's server has the limits for slower ones. */
const BODY_WAIT_MS = 1_000;
const BODY_PARTS_MAX = 64;
/** The connection outlasts the time that answers announce, so that no request meets a closing one. */
const IDLE_GRACE_MS = 1_000;
const TIMED_OUT = "HTTP/1.1 408 Request Timeout\r\nConnection: close\r\n\r\n";

export interface PlainPort {
  readonly readHead: ReadHead;
  readonly handle: Handler;
  readonly idleMs: number;
  readonly isStopping: boolean;
  /** The connection has closed, or goes to Node's server. */
  forget(connection: PlainConnection): void;
  serveByNode(socket: Socket): void;
}

interface Unfinished {
  readonly head: PlainHead;
  readonly parts: Buffer[];
  readonly timer: NodeJS.Timeout;
}

export class PlainConnection {
  readonly #socket: Socket;
  readonly #port: PlainPort;
  readonly #peer: string;
  #isNew = true;
  /** A request whose body is on its way. */
  #unfinished: Unfinished | undefined;
  /** The reply that the client waits for. */
  #reply: PlainReply | undefined;
  /** What the client has sent without waiting for that reply. */
  #early: Buffer | undefined;
  readonly #listeners = {
    data: (bytes: Buffer) => this.#onData(bytes),
    // As on Node's server, a client that stops sending gives up its answer.
    end: () => this.#socket.destroySoon(),
    error: () => this.cut(),
    timeout: () => this.#onTimeout(),
    close: () => this.#onClose(),
  };

  constructor(socket: Socket, port: PlainPort) {
    this.#socket = socket;
    this.#port = port;
    this.#peer = socket.remoteAddress ?? "";
    for (const [event, listener] of Object.entries(this.#listeners)) socket.on(event, listener);
    socket.setTimeout(HEADERS_TIMEOUT_MS);
  }

  closeIfIdle(): void {
    if (this.#reply === undefined && this.#unfinished === undefined) this.#socket.destroySoon();
  }

  cut(): void {
    this.#socket.destroy();
  }

  #onData(bytes: Buffer): void {
    // A request that comes after the connection began to close could get no answer.
    if (!this.#socket.writable) return;
    if (this.#unfinished !== undefined) this.#readBody(this.#unfinished, bytes);
    else if (this.#reply === undefined) this.#readRequest(bytes);
    else {
      this.#early = bytes;
      this.#socket.pause();
    }
  }

  #readRequest(bytes: Buffer): void {
    const head = this.#socket.writableLength === 0 ? this.#port.readHead(bytes) : undefined;
    if (head === undefined) return this.#handOver(bytes);
    const body = readBody(head, bytes);
    if (body === "not plain") this.#handOver(bytes);
    else if (body !== "unfinished") this.#handle(head, body);
    else {
      const parts = [bytes];
      const timer = setTimeout(() => this.#handOver(Buffer.concat(parts)), BODY_WAIT_MS);
      this.#unfinished = { head, parts, timer };
    }
  }

  #readBody({ head, parts, timer }: Unfinished, bytes: Buffer): void {
    parts.push(bytes);
    const request = Buffer.concat(parts);
    const body = readBody(head, request);
    if (body === "unfinished" && parts.length < BODY_PARTS_MAX) return;
    clearTimeout(timer);
    this.#unfinished = undefined;
    if (typeof body === "string") this.#handOver(request);
    else this.#handle(head, body);
  }

  #handle({ method, url, rawHeaders, headers }: PlainHead, body: Buffer): void {
    if (this.#isNew) this.#socket.setTimeout(this.#port.idleMs + IDLE_GRACE_MS);
    this.#isNew = false;
    const incoming: Incoming = {
      method,
      url,
      rawHeaders,
      peer: this.#peer,
      header: (name) => headers.get(name),
    };
    this.#reply = new PlainReply(this.#socket, method, this.#port, this.#onAnswered);
    this.#port.handle(incoming, body, this.#reply);
  }

  readonly #onAnswered = (): void => {
    this.#reply = undefined;
    if (this.#port.isStopping) this.#socket.destroySoon();
    else if (this.#early !== undefined) this.#handOver(this.#early);
  };

  #handOver(unread: Buffer): void {
    const socket = this.#socket;
    if (!socket.writable) return;
    for (const [event, listener] of Object.entries(this.#listeners)) socket.off(event, listener);
    this.#port.forget(this);
    socket.setTimeout(0).pause().unshift(unread);
    this.#port.serveByNode(socket);
    socket.resume();
  }

  #onTimeout(): void {
    const waitsForServer = this.#reply !== undefined && this.#socket.writableLength === 0;
    if (waitsForServer || this.#unfinished !== undefined) return;
    if (this.#isNew) this.#socket.write(TIMED_OUT);
    this.cut();
  }

  #onClose(): void {
    clearTimeout(this.#unfinished?.timer);
    this.#port.forget(this);
    this.#reply?.onGone();
  }
}
