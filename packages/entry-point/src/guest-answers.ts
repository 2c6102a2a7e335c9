// Keeps what guests read for a moment, so that a crowd costs the nodes a few requests a second. A node marks an answer
// that is the same for everybody with an ETag. A request with a token neither gets a kept answer nor leaves one.
import type { IncomingMessage } from "node:http";
import { Crowds } from "./crowds.ts";
import type { Answer, Incoming } from "./exchange.ts";
import { answerHeaders, linesOf } from "./headers.ts";

const KEPT_MS = 500;
/** At this age, one request goes on to a node, while the others still get the kept answer. So none waits for another. */
const RENEWED_MS = 250;
/**
 * A write that passes the gateway ends all kept answers, so that a program sees its writes without any header. Only an
 * answer with about so many readers in `KEPT_MS` outlasts it: on a busy day, none would be kept at all.
 */
const CROWD = 20;
const ANSWER_BYTES_MAX = 1 << 20;
/** Beyond this size of all answers, new ones are not kept. */
const BYTES_MAX = 8 << 20;
/** An entry counts as so many bytes more than its texts have. */
const ENTRY_BYTES = 256;
/** The node must see a request that has one of these. */
const PERSONAL = ["authorization", "if-none-match"];
const INDEX = /^(?:0|[1-9]\d{0,14})$/;

interface Kept {
  /** It has no request id. */
  readonly answer: Answer;
  readonly index: number;
  readonly bookId: string | undefined;
  /** So many writes had ended when it was asked for. */
  readonly writes: number;
  readonly bytes: number;
  /** When its head came. Its body comes no faster than its first client reads. */
  readonly answeredAt: number;
  isBeingRenewed: boolean;
  /** The readers so far, each counting less as time passes. */
  readers: number;
  readAt: number;
}

export class GuestAnswers {
  readonly #now: () => number;
  readonly #kept = new Map<string, Kept>();
  readonly #crowds = new Crowds();
  #bytes = 0;
  #writes = 0;
  #sweptAt = 0;

  /** @param now milliseconds, monotonic */
  constructor(now: () => number = () => performance.now()) {
    this.#now = now;
  }

  /** Call it when a write has ended, before its client is told. */
  readonly onWrite = (): void => {
    this.#writes += 1;
  };

  /** @returns undefined if the request must go to a node */
  answerTo(incoming: Incoming, requestId: string): Answer | undefined {
    const key = keyOf(incoming);
    const kept = key === undefined ? undefined : this.#kept.get(key);
    if (kept === undefined) return undefined;
    const now = this.#now();
    kept.readers = kept.readers * Math.exp((kept.readAt - now) / KEPT_MS) + 1;
    kept.readAt = now;
    const age = now - kept.answeredAt;
    if (age >= KEPT_MS || !suits(kept, incoming)) return undefined;
    if (kept.writes !== this.#writes && kept.readers < CROWD) return undefined;
    if (age >= RENEWED_MS && !kept.isBeingRenewed) {
      kept.isBeingRenewed = true;
      return undefined;
    }
    const { status, lines, body } = kept.answer;
    return { status, lines: `${lines}x-request-id: ${requestId}\r\n`, body };
  }

  /**
   * Call it when `answerTo` has nothing.
   *
   * @returns whether the request waits for another guest's. Then `resume` is called when it is worth a second look.
   */
  holdsBack(incoming: Incoming, resume: () => void): boolean {
    const key = keyOf(incoming);
    const isPopular = key !== undefined && (this.#kept.get(key)?.readers ?? 0) >= CROWD;
    return isPopular && this.#crowds.join(key, resume);
  }

  /** Call it before a request goes to a node. @returns a function that keeps the node's answer, if guests may share it */
  keeperOf(incoming: Incoming): ((answer?: IncomingMessage) => void) | undefined {
    const key = keyOf(incoming);
    if (key === undefined) return undefined;
    const writes = this.#writes;
    return (answer) => {
      if (answer === undefined || !isShared(answer) || asksForConsistency(incoming.url)) return;
      const origin = { writes, answeredAt: this.#now() };
      const parts: Buffer[] = [];
      answer.on("data", (bytes: Buffer) => parts.push(bytes));
      answer.once("end", () => {
        this.#keep(key, origin, answer, Buffer.concat(parts).toString("latin1"));
        this.#crowds.release(key);
      });
    };
  }

  #keep(
    key: string,
    origin: Pick<Kept, "writes" | "answeredAt">,
    message: IncomingMessage,
    body: string,
  ): void {
    const now = this.#now();
    if (now - origin.answeredAt >= KEPT_MS) return;
    if (now - this.#sweptAt >= KEPT_MS) this.#sweep(now);
    const index = Number(message.headers["book-index"]);
    const bookId = message.headers["book-id"]?.toString();
    const before = this.#kept.get(key);
    // The answer of a node that is behind would take back what guests have seen.
    const isCurrent = before !== undefined && now - before.answeredAt < KEPT_MS;
    if (isCurrent && before.bookId === bookId && before.index > index) return;
    const lines = linesOf(answerHeaders(message));
    const bytes = key.length + lines.length + body.length + ENTRY_BYTES;
    const total = this.#bytes - (before?.bytes ?? 0) + bytes;
    if (total > BYTES_MAX) return;
    this.#bytes = total;
    this.#kept.set(key, {
      answer: { status: 200, lines, body },
      index,
      bookId,
      writes: origin.writes,
      bytes,
      answeredAt: origin.answeredAt,
      isBeingRenewed: false,
      readers: before?.readers ?? 1,
      readAt: before?.readAt ?? now,
    });
  }

  /** An answer that is still asked for stays, though it is too old, so that its readers stay counted. */
  #sweep(now: number): void {
    this.#sweptAt = now;
    for (const [key, { answeredAt, readAt, bytes }] of this.#kept) {
      if (now - Math.max(answeredAt, readAt) < KEPT_MS) continue;
      this.#kept.delete(key);
      this.#bytes -= bytes;
    }
  }
}

function keyOf(incoming: Incoming): string | undefined {
  if (incoming.method !== "GET" || PERSONAL.some((name) => incoming.header(name) !== undefined))
    return undefined;
  // `Connection` can name headers that the node does not get, and the answer would not fit its key.
  if (!/^(?:keep-alive|close)$/i.test(incoming.header("connection") ?? "close")) return undefined;
  return `${incoming.url} ${incoming.header("accept-encoding") ?? ""}`;
}

/** Whether the answer is of the client's book, and has all that the client has seen. */
function suits({ index, bookId }: Kept, incoming: Incoming): boolean {
  const seen = incoming.header("book-min-index") ?? "0";
  return INDEX.test(seen) && Number(seen) <= index && (incoming.header("book-id") ?? bookId) === bookId;
}

function isShared({ statusCode, headers }: IncomingMessage): boolean {
  return (
    statusCode === 200 &&
    headers.etag !== undefined &&
    headers.vary === "accept-encoding" &&
    headers["set-cookie"] === undefined &&
    INDEX.test(String(headers["book-index"])) &&
    Number(headers["content-length"]) <= ANSWER_BYTES_MAX
  );
}

/** The name may be written with escapes. */
function asksForConsistency(url: string): boolean {
  return [...new URLSearchParams(url.slice(url.indexOf("?") + 1)).keys()].includes("consistency");
}
