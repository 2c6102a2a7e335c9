// A claim permits a payout only once the backup has it, and the storage shows no other history afterwards. Each node
// checks that for itself, so it does not matter which one the cashier asks, or whether the leader changes meanwhile.
import { setTimeout as sleep } from "node:timers/promises";
import { ProblemError } from "../../contract/problem-codes.ts";
import type { Permissions } from "../../permissions/permissions.ts";
import type { Deadline } from "../../replication/log/deadline.ts";
import type { ReplicatedLog } from "../../replication/log/replicated-log.ts";
import { type BookCopy, NO_SNAPSHOT, type Position } from "../book-copy.ts";
import { BookNotes } from "../succession/notes.ts";
import { nextClaimStep } from "./decisions.ts";
import type { HistoryWatch } from "./history-watch.ts";

const WAIT_MS = 3_000;
/** The first pause while the leader uploads the claim. Each later one is twice as long. */
const PAUSE_MS = 20;

/** Every released client retries this code with the same idempotency key. */
const UNCONFIRMED = {
  code: "outcome_unknown",
  detail:
    "The claim is not confirmed in the backup yet, so do not pay. Retry the request. If this lasts, run quorumbook check.",
  retryAfter: 1,
} as const;

export class ClaimGuard {
  readonly #watch: HistoryWatch;
  readonly #log: Pick<ReplicatedLog, "barrier">;
  readonly #permissions: Permissions;
  /** A restore of this book was last seen to reach this entry. Later claims list only what follows. */
  #stored: (Position & { readonly bookId: string }) | undefined;

  constructor(watch: HistoryWatch, log: Pick<ReplicatedLog, "barrier">, permissions: Permissions) {
    this.#watch = watch;
    this.#log = log;
    this.#permissions = permissions;
  }

  /** The storage may have lost objects. */
  startOver(): void {
    this.#stored = undefined;
  }

  /** Call it once this node has applied the claim, also for a retry. @throws ProblemError unless the cashier may pay */
  async confirm(deadline: Deadline): Promise<void> {
    const { place, state } = this.#watch;
    if (place === undefined || state.bookId === undefined) return;
    const over = new AbortController();
    const isConfirmed = await Promise.race([
      this.#run(this.#watch.copyIn(place, state.bookId), state.history.index, over.signal),
      sleep(deadline.within(WAIT_MS), false, { signal: over.signal }),
    ]).catch(() => false);
    over.abort();
    if (this.#watch.alarm !== undefined) throw new ProblemError(this.#permissions.explain("forked"));
    if (!isConfirmed && !this.#permissions.isLifted()) throw new ProblemError(UNCONFIRMED);
  }

  async #run(copy: BookCopy, index: number, signal: AbortSignal): Promise<boolean> {
    const progress = { isStored: false, isReread: false };
    let searchFrom: Position | undefined;
    for (let pauseMs = PAUSE_MS; ; pauseMs *= 2) {
      const step = nextClaimStep({ ...progress, hasAlarm: this.#watch.alarm !== undefined });
      if (step === "pay" || step === "hold") return step === "pay";
      if (step === "store") {
        await sleep(pauseMs, undefined, { signal });
        const snapshot = (await copy.snapshots()).at(-1) ?? NO_SNAPSHOT;
        const known =
          this.#stored?.bookId === copy.id && this.#stored.index > snapshot.index ? this.#stored : snapshot;
        searchFrom ??= known;
        this.#stored = { ...(await copy.endAfter(known)), bookId: copy.id };
        progress.isStored = this.#stored.index >= index;
      } else {
        await this.#watch.compare(new BookNotes(copy.place, copy.id), searchFrom);
        // A leader that has found a fork logs that before it uploads anything more.
        await this.#log.barrier(WAIT_MS);
        progress.isReread = true;
      }
    }
  }
}
