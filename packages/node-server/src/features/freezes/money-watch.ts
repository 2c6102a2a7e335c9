// Counts the book's money while the node runs, and stops payouts if it does not add up. It never mends anything.
import { setImmediate as nextTurn } from "node:timers/promises";
import { type Book, SYSTEM } from "@quorumbook/betting-core";
import type { Job } from "@quorumbook/server-kit";
import type { Permissions } from "../../permissions/permissions.ts";
import type { ReplicatedLog } from "../../replication/log/replicated-log.ts";
import { moneyFaultText } from "./freeze-answers.ts";

const LOOK_EVERY_MS = 1_000;
/** A book that changes is counted after so many looks, if no snapshot comes first. */
const LOOKS_PER_COUNT = 60;
const COMMIT_WAIT_MS = 4_000;

export interface Watched {
  readonly log: Pick<ReplicatedLog, "status" | "submit">;
  readonly book: () => Book;
  readonly permissions: Permissions;
  /** The book is in its past while it is rebuilt. */
  readonly isRebuilding: () => boolean;
  readonly onFault: (message: string) => void;
}

export class MoneyWatch {
  /** Which sums differed at the last count. */
  fault: string | undefined;
  readonly #watched: Watched;
  #counted = { index: 0, snapshotIndex: -1 };
  #looks = 0;
  readonly job: Job = {
    name: "money",
    purpose: "check the book's balances",
    subject: "payments",
    everyMs: LOOK_EVERY_MS,
    isLong: true,
    run: () => this.look(),
  };

  constructor(watched: Watched) {
    this.#watched = watched;
  }

  async look(): Promise<void> {
    const { log, book } = this.#watched;
    const { ready, snapshotIndex } = log.status();
    const { index } = book();
    if (!ready || this.#watched.isRebuilding()) return;
    const isDue = ++this.#looks >= LOOKS_PER_COUNT || snapshotIndex !== this.#counted.snapshotIndex;
    if (isDue && index !== this.#counted.index) {
      [this.#counted, this.#looks] = [{ index, snapshotIndex }, 0];
      await this.#count();
    }
    if (this.fault !== undefined) await this.#stopPayouts(this.fault);
  }

  async #count(): Promise<void> {
    const steps = this.#watched.book().countMoney();
    let step = steps.next();
    for (; step.done !== true; step = steps.next()) await nextTurn();
    if (step.value !== undefined && this.fault === undefined)
      this.#watched.onFault(moneyFaultText(step.value));
    this.fault = step.value;
  }

  /** Tells the book, so that every node stops payouts, also one that has not counted yet. The next look tries again. */
  async #stopPayouts(reason: string): Promise<void> {
    const { log, book, permissions } = this.#watched;
    const isKnown = book()
      .freezes()
      .some(({ command }) => command === "stopPayouts");
    if (isKnown || !permissions.allows("jobs")) return;
    await log.submit({ type: "stopPayouts", actor: SYSTEM, reason }, COMMIT_WAIT_MS);
  }
}
