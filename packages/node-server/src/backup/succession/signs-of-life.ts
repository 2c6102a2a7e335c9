// The leader's signs of life, by which a restore tells a living book from a dead one. No payout depends on them.
//
// A sign promises the next one within its interval. So a sign with the long interval comes on time after a short one, and
// an idle book that wakes signs at once.
//
// A reader that takes whatever it finds cannot tell a missing end of the backup from the true one. So each sign also
// states the last stored entry, the accounts' last batch and the last archive file, none of which depends on a clock.
// If entries must go out before an archive file that they name, the leader first leaves a note that admits it. The
// reader also looks in the accounts for the change that the book has recorded, which finds bugs of the reader and the
// writer themselves. What was uploaded after the last sign has no such proof.
import type { KeyObject } from "node:crypto";
import type { ReplicatedLog } from "../../replication/log/replicated-log.ts";
import type { BookNotes, Notes, StoredUpTo } from "./notes.ts";

/** The interval of a stored sign that states none, as release 0.3.0 wrote them. */
export const UNSTATED_SIGN_MS = 10_000;
/** A restore watches for two intervals. The second leaves time for an election or a slow upload. */
const BUSY_SIGN_MS = 7_500;
/** These are 1 440 writes a day, and a free bucket allows 2 500. */
export const IDLE_SIGN_MS = 60_000;
/** A book stays busy so long after its last entry. */
const BUSY_MS = 60_000;
/** One request deletes so many old signs. The last two stay, because a restore may just have listed them. */
const SIGNS_PER_DELETION = 60;
const SIGNS_KEPT = 2;

export interface SignsOptions {
  readonly log: Pick<ReplicatedLog, "status" | "now">;
  readonly receiptKey: KeyObject;
  /** Says how long ago the backup last had all of a part, if it ever had since this node started. */
  readonly completeAgoMs: (part: keyof Notes["alive"]["completeAt"]) => number | undefined;
  /** Says what the backup of this book has. It gets the last sign's claim, for the parts that this leader does not know yet. */
  readonly stored?: (bookId: string, last: StoredUpTo | undefined) => StoredUpTo | undefined;
  /** Names this cluster while another copy of it may write heartbeats too. */
  readonly forkedWriter?: () => string | undefined;
}

/** What the node has learned from its log and its reads. Times are monotonic. */
export interface Present {
  /** The log last grew at this time. */
  readonly grewAt: number;
  /** The last read did not find `books/ID.alive`. */
  readonly lacksAnchor: boolean;
  /** The book has this mark, and no node has acknowledged a write since `quietFrom`. */
  readonly end: { readonly markAt: number; readonly quietFrom: number } | undefined;
}

/** Signs for one term of leadership. It starts from what the store has, so leaders need no hand-over. */
export class SignsOfLife {
  readonly term: number;
  readonly #options: SignsOptions;
  #numbers: number[] | undefined;
  #last: Notes["alive"] | undefined;
  #signedAt: number | undefined;
  readonly #ledFrom = performance.now();
  #failure: string | undefined;

  constructor(options: SignsOptions) {
    this.#options = options;
    this.term = options.log.status().term;
  }

  /** Says why a restore could take this book for dead. */
  get failure(): string | undefined {
    const silentMs = performance.now() - (this.#signedAt ?? this.#ledFrom);
    const isLate = silentMs > 2 * (this.#last?.everyMs ?? UNSTATED_SIGN_MS);
    return this.#failure ?? (isLate ? "the backup storage does not respond" : undefined);
  }

  /** @returns whether it has written `books/ID.alive` */
  async writeIfDue(notes: BookNotes, present: Present): Promise<boolean> {
    try {
      this.#numbers ??= await this.#resume(notes);
      const hasAnchored = await this.#write(notes, this.#numbers, present);
      this.#failure = undefined;
      return hasAnchored;
    } catch (error) {
      this.#failure = (error as Error).message;
      throw error;
    }
  }

  async #resume(notes: BookNotes): Promise<number[]> {
    const numbers = await notes.signNumbers();
    const found = await notes.readSign(numbers.at(-1));
    if (found?.isSignedBy(this.#options.receiptKey) === true) this.#last = found.says;
    return numbers;
  }

  async #write(notes: BookNotes, numbers: number[], present: Present): Promise<boolean> {
    const { receiptKey } = this.#options;
    const began = performance.now();
    const isBusy = began < Math.max(present.grewAt, this.#ledFrom) + BUSY_MS;
    const everyMs = isBusy ? BUSY_SIGN_MS : IDLE_SIGN_MS;
    const stoppedBy = this.#stoppedBy(present);
    const waitMs = Math.min(this.#last?.everyMs ?? UNSTATED_SIGN_MS, everyMs);
    const hasWoken = everyMs === BUSY_SIGN_MS && this.#last?.everyMs === IDLE_SIGN_MS;
    const isOnTime = this.#signedAt !== undefined && began < this.#signedAt + waitMs;
    if (isOnTime && !hasWoken && stoppedBy === this.#last?.stoppedBy) return false;
    const sign = this.#sign(notes.id, everyMs, stoppedBy);
    // The heartbeats of the other copy must stay visible.
    const taken = sign.writer === undefined ? numbers : await notes.signNumbers();
    const number = (taken.at(-1) ?? 0) + 1;
    await notes.writeSign(number, sign, receiptKey);
    numbers.push(number);
    // A store that forbids deleting must not delay the next sign. Pruning reports such a store.
    if (numbers.length >= SIGNS_PER_DELETION + SIGNS_KEPT)
      notes.removeSigns(numbers.splice(0, numbers.length - SIGNS_KEPT)).catch(() => undefined);
    if (present.lacksAnchor) await notes.write("alive", sign, receiptKey);
    [this.#last, this.#signedAt] = [sign, began];
    return present.lacksAnchor;
  }

  /** Returns the time of the mark, once the backup has everything that the book has acknowledged. */
  #stoppedBy({ end }: Present): number | undefined {
    const agoMs = this.#options.completeAgoMs("book");
    if (end === undefined || agoMs === undefined) return undefined;
    return performance.now() - agoMs > end.quietFrom ? end.markAt : undefined;
  }

  #sign(bookId: string, everyMs: number, stoppedBy: number | undefined): Notes["alive"] {
    const { log, completeAgoMs, forkedWriter } = this.#options;
    const writer = forkedWriter?.();
    const at = Math.floor(log.now());
    const stored = this.#options.stored?.(bookId, this.#last?.stored);
    const completeAt = (part: keyof Notes["alive"]["completeAt"]): number => {
      // A new leader continues from the last one's times. If its clock is behind, so must those times be.
      const { at: lastAt = at, completeAt: last } = this.#last ?? {};
      const stated = last?.[part] ?? 0;
      const earlier = stated <= at ? stated : at - Math.max(0, lastAt - stated);
      return Math.max(earlier, 0, Math.floor(at - (completeAgoMs(part) ?? at))) || at;
    };
    return {
      at,
      index: log.status().commitIndex,
      completeAt: {
        book: completeAt("book"),
        accounts: completeAt("accounts"),
        archive: completeAt("archive"),
      },
      ...(stored && { stored }),
      everyMs,
      ...(writer !== undefined && { writer }),
      ...(stoppedBy !== undefined && { hasStopped: true as const, stoppedBy }),
    };
  }
}
