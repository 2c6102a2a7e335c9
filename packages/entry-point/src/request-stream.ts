// The entry point's end of a stream of requests to one node. Passing a bet on by HTTP would cost the entry point more
// than the bet costs the three nodes.
import { connect, type Socket } from "node:net";
import {
  REQUEST_STREAM,
  requestLine,
  readFrames,
  type StreamedHeader,
  type StreamedAnswer,
} from "@quorumbook/server-kit";
import type { Answer } from "./exchange.ts";
import type { Outgoing } from "./outgoing.ts";
import type { Address } from "./settings.ts";
import { Waiting } from "./waiting.ts";

/** Exactly one of these is called, in a later turn, unless the request is cancelled first. */
export interface StreamListener {
  onAnswer(answer: Answer): void;
  /** The node has done nothing, and the request must go by plain HTTP. */
  onHandedBack(): void;
  /** The stream broke, and the request may have arrived. */
  onCut(): void;
}

/**
 * A stream that owes answers and says nothing for so long gets no new requests. A firewall may have forgotten its
 * connection, while the probes pass on new ones.
 */
const STALLED_MS = 1_000;

/** Keeps one stream for new requests. An older one lives on until its last request has ended. */
export class RequestStreams {
  readonly #address: Address;
  #current: RequestStream | undefined;

  constructor(address: Address) {
    this.#address = address;
  }

  /** @returns a function that cancels the wait, and says whether the request may arrive all the same */
  add(request: Outgoing, listener: StreamListener): () => boolean {
    if (this.#current?.takesRequests !== true) {
      this.#current?.retire();
      this.#current = new RequestStream(this.#address);
    }
    return this.#current.add(request, listener);
  }

  retire(): void {
    this.#current?.retire();
  }
}

class RequestStream {
  readonly #socket: Socket;
  /** The requests that wait for an answer. */
  readonly #waiting = new Waiting<StreamListener>();
  /** The lines of the newest requests, which follow the number `#lastSent`. That of a cancelled request is empty. */
  #unsent: string[] = [];
  #lastSent = 0;
  /** The answers that the node owes: its greeting, and one for each request that was sent, cancelled or not. */
  #owed = 1;
  #quietSince = performance.now();
  #isGreeted = false;
  #isFlushDue = false;
  #isRetired = false;
  /** Whether the node has said that it began none of the requests that have no answer. */
  #hasEndedInOrder = false;
  #unread = "";

  constructor({ host, port }: Address) {
    this.#socket = connect({ host, port, noDelay: true })
      .setTimeout(REQUEST_STREAM.idleMs, () => this.retire())
      .on("data", (bytes: Buffer) => this.#read(bytes.toString("latin1")))
      .on("error", () => this.#close())
      .on("end", () => this.#close())
      .on("close", () => this.#onClosed());
    this.#socket.write(`CONNECT ${REQUEST_STREAM.target} HTTP/1.1\r\nHost: ${REQUEST_STREAM.target}\r\n\r\n`);
  }

  get takesRequests(): boolean {
    return !this.#isRetired && (this.#owed === 0 || performance.now() - this.#quietSince < STALLED_MS);
  }

  add({ incoming, body, client, requestId }: Outgoing, listener: StreamListener): () => boolean {
    const number = this.#waiting.add(listener);
    const { method, url } = incoming;
    const header = (name: StreamedHeader): string | undefined => {
      if (name === "x-request-id") return requestId;
      return name === "x-forwarded-for" ? client.address : incoming.header(name);
    };
    this.#unsent.push(requestLine({ number, method, url, body: body.toString("latin1") }, header));
    this.#flushSoon();
    return () => {
      const wasSent = number <= this.#lastSent;
      if (!wasSent) this.#unsent[number - this.#lastSent - 1] = "";
      this.#waiting.take(number);
      this.#closeIfDone();
      return wasSent;
    };
  }

  retire(): void {
    this.#isRetired = true;
    this.#closeIfDone();
  }

  /** The requests of one turn leave in one write. */
  #flushSoon(): void {
    if (this.#isFlushDue || !this.#isGreeted) return;
    this.#isFlushDue = true;
    setImmediate(() => {
      this.#isFlushDue = false;
      if (this.#socket.destroyed) return;
      const lines = this.#unsent.filter((line) => line !== "");
      this.#lastSent += this.#unsent.length;
      this.#unsent = [];
      if (lines.length === 0) return;
      if (this.#owed === 0) this.#quietSince = performance.now();
      this.#owed += lines.length;
      this.#socket.write(lines.join(""), "latin1");
    });
  }

  #read(text: string): void {
    this.#quietSince = performance.now();
    const all = this.#unread + text;
    const rest = this.#isGreeted ? this.#readAnswers(all) : this.#readGreeting(all);
    if (rest === undefined) this.#close();
    else this.#unread = rest;
    this.#closeIfDone();
  }

  /** @returns what is still unread; undefined if the text is not the node's */
  #readGreeting(text: string): string | undefined {
    const { greeting } = REQUEST_STREAM;
    if (!text.startsWith(greeting)) return greeting.startsWith(text) ? text : undefined;
    this.#isGreeted = true;
    this.#owed = 0;
    this.#flushSoon();
    return this.#readAnswers(text.slice(greeting.length));
  }

  #readAnswers(text: string): string | undefined {
    return readFrames(text, (answer) => this.#deliver(answer));
  }

  #deliver(answer: StreamedAnswer): void {
    if (answer.number === 0) {
      this.#hasEndedInOrder = true;
      this.#close();
      return;
    }
    this.#owed -= 1;
    const listener = this.#waiting.take(answer.number);
    if (answer.status === 0) listener?.onHandedBack();
    else listener?.onAnswer(answer);
  }

  #closeIfDone(): void {
    if (this.#isRetired && this.#waiting.size === 0) this.#close();
  }

  #close(): void {
    this.#isRetired = true;
    this.#socket.destroy();
  }

  #onClosed(): void {
    for (const [number, listener] of this.#waiting) {
      this.#waiting.take(number);
      if (this.#hasEndedInOrder || number > this.#lastSent) listener.onHandedBack();
      else listener.onCut();
    }
  }
}
