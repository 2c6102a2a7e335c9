// A claim permits a payout only once the backup has it, and the storage shows no other history afterwards. Each node
// checks that for itself, so it does not matter which one the cashier asks, or whether the leader changes meanwhile.
//
// On slow storage that takes longer than a request may wait. So one run serves all claims, and outlives their requests.
//
// Claims share a read of the storage if it began after the backup had them, and less than a minute ago.
import { setTimeout as sleep } from "node:timers/promises";
import { type Item, itemOf } from "@quorumbook/server-kit";
import type { BettingStateMachine } from "../../replication/book/betting-state-machine.ts";
import type { Deadline } from "../../replication/log/deadline.ts";
import type { ReplicatedLog } from "../../replication/log/replicated-log.ts";
import { type BookCopy, NO_SNAPSHOT, type Position } from "../book-copy.ts";
import { LEASE_MS, type Moment, msSince, thisMoment } from "../lease.ts";
import { BookNotes } from "../succession/notes.ts";
import { confirms } from "./decisions.ts";
import type { HistoryWatch } from "./history-watch.ts";

const WAIT_MS = 3_000;
/** While the leader uploads a claim, the pause between two looks doubles within these bounds. */
const PAUSE_MS = { min: 20, max: 1_000 };
/** A run works on a claim for this long after its last request. */
const WANTED_MS = 30_000;
/** The health report names a claim whose refusals span this long, which an election does not explain. */
const FAILING_MS = 15_000;
/** A claim is forgotten this long after its last request, or when there are too many. Its retry then starts again. */
const KEPT_MS = 300_000;
const CLAIMS_MAX = 10_000;

export interface ClaimGuardOptions {
  readonly watch: HistoryWatch;
  readonly machine: Pick<BettingStateMachine, "listen">;
  readonly log: Pick<ReplicatedLog, "barrier">;
  readonly storageToken: () => string | undefined;
}

/** Its times are monotonic. */
interface Claim {
  /** The claim is at or before this entry. A retry logs a later one, which the backup need not have. */
  readonly index: number;
  askedAt: number;
  refused?: { readonly since: number; readonly until: number } | undefined;
}

/** The work that claims share. It counts only for the leadership, storage and book id that `scope` names. */
interface Shared {
  readonly scope: string;
  check?: { readonly stored: Position; readonly began: Moment };
  /** While there is a run, its current step began then. */
  busySince?: Moment | undefined;
  /** Resolves with true when there is news, and with false when the run has failed. */
  news: PromiseWithResolvers<boolean>;
}

export class ClaimGuard {
  readonly #options: ClaimGuardOptions;
  /** By payment id, in the order of their last requests. */
  readonly #claims = new Map<number, Claim>();
  #shared: Shared | undefined;
  #pauseMs = PAUSE_MS.min;
  #failure: string | undefined;

  constructor(options: ClaimGuardOptions) {
    this.#options = options;
    options.machine.listen({
      // After a release, the next claim of the same withdrawal is a new one.
      onApplied: ({ command, applied: { outcome, replayed } }) => {
        if (this.#claims.size === 0 || !("paymentId" in command) || replayed) return;
        const isRetry = command.type === "claimPayment" && "changed" in outcome && !outcome.changed;
        if (outcome.status === "accepted" && !isRetry) this.#claims.delete(command.paymentId);
      },
      onRestored: () => this.#claims.clear(),
    });
  }

  /** Discards the shared work, because the storage may have lost objects, or the node stops. */
  startOver(): void {
    this.#shared?.news.resolve(true);
    this.#shared = undefined;
  }

  /**
   * Waits up to three seconds for a check of the claim. Call it once this node has applied the claim, also for a retry.
   *
   * @returns a function that says whether the claim is confirmed at that moment. Call it right before the response
   */
  async awaitCheck(paymentId: number, deadline: Deadline): Promise<() => boolean> {
    const { watch } = this.#options;
    const { place, state } = watch;
    if (place === undefined) return () => true;
    const claim = this.#note(paymentId);
    const over = new AbortController();
    const late = sleep(deadline.within(WAIT_MS), false, { signal: over.signal }).catch(() => false);
    while (!this.#isConfirmed(claim) && watch.alarm === undefined && state.bookId !== undefined) {
      const shared = this.#ensureRun(watch.copyIn(place, state.bookId));
      if (!(await Promise.race([late, shared.news.promise])) || this.#claims.get(paymentId) !== claim) break;
    }
    over.abort();
    const now = performance.now();
    claim.refused = this.#isConfirmed(claim) ? undefined : { since: claim.refused?.since ?? now, until: now };
    return () => this.#isConfirmed(claim);
  }

  /** Reports the claims that keep failing. */
  findings(): Item[] {
    const now = performance.now();
    const failing = [...this.#claims.values()].filter(
      ({ refused }) =>
        refused !== undefined && refused.until - refused.since >= FAILING_MS && now < refused.until + KEPT_MS,
    );
    if (failing.length === 0) return [];
    const cause = this.#failure ?? "the backup storage is too slow, or does not get the claims";
    return [
      itemOf(
        "claims-fail",
        `Claims keep failing for ${failing.length} of the waiting withdrawals: ${cause}.`,
        "Remove that cause, and retry each claim within a minute of its refusal. If no other site runs this book, an admin can allow payouts without the storage: quorumbook lift-hold",
      ),
    ];
  }

  get #scope(): string {
    return `${this.#options.watch.tenure} ${this.#options.storageToken()}`;
  }

  #isConfirmed({ index }: Claim): boolean {
    const check = this.#shared?.scope === this.#scope ? this.#shared.check : undefined;
    return (
      check !== undefined && confirms({ storedIndex: check.stored.index, ageMs: msSince(check.began) }, index)
    );
  }

  #note(paymentId: number): Claim {
    const now = performance.now();
    for (const [id, { askedAt }] of this.#claims) {
      if (now < askedAt + KEPT_MS && this.#claims.size < CLAIMS_MAX) break;
      this.#claims.delete(id);
    }
    const claim = this.#claims.get(paymentId) ?? {
      index: this.#options.watch.state.history.index,
      askedAt: now,
    };
    [claim.askedAt, this.#pauseMs] = [now, PAUSE_MS.min];
    this.#claims.delete(paymentId);
    this.#claims.set(paymentId, claim);
    return claim;
  }

  #ensureRun(copy: BookCopy): Shared {
    const { scope, busySince } = this.#shared ?? {};
    // A request to the storage may hang for ever, and a check that outlasts the lease confirms nothing.
    if (scope !== this.#scope || (busySince !== undefined && msSince(busySince) >= LEASE_MS))
      this.startOver();
    const shared = (this.#shared ??= { scope: this.#scope, news: Promise.withResolvers() });
    if (shared.busySince === undefined) void this.#run(shared, copy);
    return shared;
  }

  async #run(shared: Shared, copy: BookCopy): Promise<void> {
    const { watch, log } = this.#options;
    let stored: Position = shared.check?.stored ?? NO_SNAPSHOT;
    let searchFrom: Position | undefined;
    try {
      do {
        shared.busySince = thisMoment();
        await sleep(this.#pauseMs, undefined, { ref: false });
        this.#pauseMs = Math.min(2 * this.#pauseMs, PAUSE_MS.max);
        const snapshot = (await copy.snapshots()).at(-1) ?? NO_SNAPSHOT;
        const known = stored.index > snapshot.index ? stored : snapshot;
        searchFrom ??= known;
        stored = await copy.endAfter(known);
        this.#failure = undefined;
        if (this.#firstWanted(shared) > stored.index) continue;
        const began = (shared.busySince = thisMoment());
        await watch.compare(new BookNotes(copy.place, copy.id), searchFrom);
        // A leader that has found a fork logs that before it uploads anything more.
        await log.barrier(WAIT_MS);
        // An alarm can end without a new id, and the search that raised it must not count then.
        if (watch.alarm !== undefined) break;
        [shared.check, searchFrom] = [{ stored, began }, undefined];
        announce(shared, true);
      } while (this.#firstWanted(shared) < Number.POSITIVE_INFINITY);
      announce(shared, true);
    } catch (error) {
      this.#failure = (error as Error).message;
      announce(shared, false);
    }
    shared.busySince = undefined;
  }

  /** The lowest index of a claim that waits for this run, or infinity. */
  #firstWanted(shared: Shared): number {
    const isCurrent =
      shared === this.#shared && shared.scope === this.#scope && this.#options.watch.alarm === undefined;
    const since = performance.now() - WANTED_MS;
    let first = Number.POSITIVE_INFINITY;
    for (const claim of isCurrent ? this.#claims.values() : [])
      if (claim.askedAt > since && claim.index < first && !this.#isConfirmed(claim)) first = claim.index;
    return first;
  }
}

function announce(shared: Shared, isWell: boolean): void {
  shared.news.resolve(isWell);
  shared.news = Promise.withResolvers();
}
