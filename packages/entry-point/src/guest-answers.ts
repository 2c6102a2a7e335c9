// Keeps what guests read for a moment, so that a crowd costs the servers a few requests a second.
import type { IncomingHttpHeaders } from "node:http";
import { Crowds } from "./crowds.ts";
import type { Answer, Incoming } from "./exchange.ts";
import type { OnEnded } from "./forward.ts";
import { answerHeaders, headersIn, linesOf } from "./headers.ts";
import type { Sharing, Shown } from "./sharing.ts";

const KEPT_MS = 500;
/** At this age, one request goes on to a node, while the others still get the kept answer. So none waits for another. */
const RENEWED_MS = 250;
/**
 * An answer is popular if about this many guests have read it within `KEPT_MS`.
 *
 * A write through this entry point outdates the kept answers, so that a program sees its writes without any header.
 * Popular answers are exempt, because the writes of a busy day would otherwise leave nothing to share.
 */
const CROWD = 20;
const ANSWER_BYTES_MAX = 1 << 20;
/** Beyond this size of all answers, new ones are not kept. */
const BYTES_MAX = 8 << 20;
/** An entry counts as so many bytes more than its texts have. */
const ENTRY_BYTES = 256;

interface Kept extends Shown {
  /** It has no request id. */
  readonly answer: Answer;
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
  readonly #sharing: Sharing;
  readonly #now: () => number;
  readonly #kept = new Map<string, Kept>();
  readonly #crowds = new Crowds();
  #bytes = 0;
  #writes = 0;
  #sweptAt = 0;

  /** @param now milliseconds, monotonic */
  constructor(sharing: Sharing, now: () => number = () => performance.now()) {
    this.#sharing = sharing;
    this.#now = now;
  }

  /** Call it when a write has ended, before its client is told. */
  readonly onWrite = (): void => {
    this.#writes += 1;
  };

  /** @returns undefined if the request must go to a node */
  answerTo(incoming: Incoming, requestId: string): Answer | undefined {
    const key = this.#sharing.keyOf(incoming);
    const kept = key === undefined ? undefined : this.#kept.get(key);
    if (kept === undefined) return undefined;
    const now = this.#now();
    kept.readers = kept.readers * Math.exp((kept.readAt - now) / KEPT_MS) + 1;
    kept.readAt = now;
    const age = now - kept.answeredAt;
    if (age >= KEPT_MS || !this.#sharing.suits(kept, incoming)) return undefined;
    const mayBeOld = this.#sharing.isOnlyForCrowds || kept.writes !== this.#writes;
    if (mayBeOld && kept.readers < CROWD) return undefined;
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
    const key = this.#sharing.keyOf(incoming);
    const isPopular = key !== undefined && (this.#kept.get(key)?.readers ?? 0) >= CROWD;
    return isPopular && this.#crowds.join(key, resume);
  }

  /** Call it before a request goes to a node. @returns a function that keeps the node's answer, if guests may share it */
  keeperOf(incoming: Incoming): OnEnded | undefined {
    const key = this.#sharing.keyOf(incoming);
    if (key === undefined) return undefined;
    const writes = this.#writes;
    return (answer) => {
      if (answer === undefined) return;
      const isWhole = "lines" in answer;
      const status = isWhole ? answer.status : (answer.statusCode ?? 0);
      const headers = isWhole ? Object.fromEntries(headersIn(answer.lines)) : answer.headers;
      if (!this.#mayKeep(incoming, status, headers)) return;
      const [index, bookId] = [Number(headers["book-index"] ?? 0), headers["book-id"]?.toString()];
      const origin = { writes, index, bookId, answeredAt: this.#now() };
      const keep = (lines: string, body: string): void => {
        this.#keep(key, origin, { status, lines, body });
        this.#crowds.release(key);
      };
      if (isWhole) return keep(answer.lines.replace(/^x-request-id: .*\r\n/m, ""), answer.body);
      const parts: Buffer[] = [];
      answer.on("data", (bytes: Buffer) => parts.push(bytes));
      answer.once("end", () => keep(linesOf(answerHeaders(answer)), Buffer.concat(parts).toString("latin1")));
    };
  }

  #mayKeep(incoming: Incoming, status: number, headers: IncomingHttpHeaders): boolean {
    const isSmall = status === 304 || Number(headers["content-length"]) <= ANSWER_BYTES_MAX;
    return (
      isSmall && headers["set-cookie"] === undefined && this.#sharing.isShared(incoming, status, headers)
    );
  }

  #keep(key: string, origin: Shown & Pick<Kept, "writes" | "answeredAt">, answer: Answer): void {
    const now = this.#now();
    if (now - origin.answeredAt >= KEPT_MS) return;
    if (now - this.#sweptAt >= KEPT_MS) this.#sweep(now);
    const { index, bookId } = origin;
    const before = this.#kept.get(key);
    // The answer of a node that is behind would take back what guests have seen.
    const isCurrent = before !== undefined && now - before.answeredAt < KEPT_MS;
    if (isCurrent && before.bookId === bookId && before.index > index) return;
    const bytes = key.length + answer.lines.length + answer.body.length + ENTRY_BYTES;
    const total = this.#bytes - (before?.bytes ?? 0) + bytes;
    if (total > BYTES_MAX) return;
    this.#bytes = total;
    this.#kept.set(key, {
      // A text that was cut out of a stream's bytes would keep all of them alive.
      answer: structuredClone(answer),
      index,
      bookId: structuredClone(bookId),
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
