import { COMMAND_OVERHEAD_BYTES } from "../../config.ts";
import type { Input, ProposalOutcome, RefusedReason } from "../../core/effects.ts";
import type { LogPosition } from "../../core/entry.ts";
import { type Pending, ProposalTracker, type Settlement } from "../../core/proposals.ts";
import type { Run, RunHead } from "../../core/run.ts";
import { noLeaderError, RaftError } from "../../errors.ts";
import type { Term, UnixMillis } from "../../units.ts";
import { readResult } from "./lazy-result.ts";

/** The callbacks of a command: exactly one of the two is called, once. */
export interface Submitter {
  applied(where: RunHead, result: unknown): void;
  failed(error: RaftError): void;
}

interface Waiter {
  readonly submitter: Submitter;
  readonly bytes: number;
  readonly deadlineMs: number;
}

/**
 * The callers of `submit`, each of which gets exactly one answer: the outcome, or an error that says whether anything
 * may have happened. `ProposalTracker` determines each outcome; this adds callers and deadlines.
 */
export class Submissions {
  readonly #tracker: ProposalTracker<Waiter>;
  readonly #inFlightBytesMax: number;
  readonly #onThrown: (error: unknown) => void;
  #bytes = 0;
  /** No deadline is earlier than this. */
  #earliestMs = Number.POSITIVE_INFINITY;

  /** @param onThrown receives errors thrown by a `failed` callback; the other callbacks still run */
  constructor(session: number, inFlightBytesMax: number, onThrown: (error: unknown) => void) {
    this.#tracker = new ProposalTracker(session);
    this.#inFlightBytesMax = inFlightBytesMax;
    this.#onThrown = onThrown;
  }

  get size(): number {
    return this.#tracker.size;
  }

  /** Bytes of commands that are not settled. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Whether commands wait to be proposed, for the first time or again. */
  get hasWaiting(): boolean {
    return this.#tracker.hasWaiting;
  }

  /** Queues a command for `propose`. It times out at `deadlineMs` on the monotonic clock. */
  add(data: Uint8Array, deadlineMs: number, submitter: Submitter): void {
    const bytes = data.length + COMMAND_OVERHEAD_BYTES;
    if (this.#bytes + bytes > this.#inFlightBytesMax) {
      submitter.failed(
        new RaftError("RAFT_OVERLOADED", `${this.#bytes} bytes of commands are in flight: try again later`),
      );
      return;
    }
    this.#tracker.add(data, { submitter, bytes, deadlineMs });
    this.#bytes += bytes;
    if (deadlineMs < this.#earliestMs) this.#earliestMs = deadlineMs;
  }

  /** All waiting commands, as one input for the core. */
  propose(tick: number, now: UnixMillis): Input {
    const proposals = this.#tracker.takeWaiting(tick);
    return { type: "propose", proposals, settledBelow: this.#tracker.settledBelow, now };
  }

  /** Commands sent in `term` by tick `sentBy`, which may be lost, as one input; undefined if there are none. */
  repeat(term: Term, sentBy: number, tick: number, now: UnixMillis): Input | undefined {
    const proposals = this.#tracker.takeResends(term, sentBy, tick);
    if (proposals.length === 0) return undefined;
    return { type: "propose", proposals, settledBelow: this.#tracker.settledBelow, now, resendIn: term };
  }

  outcomes(outcomes: readonly ProposalOutcome[]): void {
    for (const outcome of outcomes) this.#settle(this.#tracker.outcome(outcome), undefined);
  }

  /** The machine has applied `entry` with this result. */
  applied(entry: RunHead, result: unknown): void {
    this.#settle(this.#tracker.applied(entry), result);
  }

  /** Like `applied`, for a batch of commands. */
  appliedRun(run: Run, results: readonly unknown[]): void {
    // For another proposer's run only the term matters, so its first entry is enough.
    const count = run.session === this.#tracker.session ? run.length : 1;
    for (let offset = 0; offset < count; offset++)
      this.#settle(this.#tracker.applied(run.headAt(offset)), results[offset]);
  }

  restored(last: LogPosition): void {
    for (const settlement of this.#tracker.restored(last)) this.#settle(settlement, undefined);
  }

  /** Fails the commands whose deadline has passed. */
  expire(nowMs: number, leaderKnown: boolean): void {
    // Scan only when a deadline may have passed. With equal time-outs, that is once per time-out.
    if (nowMs < this.#earliestMs) return;
    const due = [];
    this.#earliestMs = Number.POSITIVE_INFINITY;
    for (const pending of this.#tracker.pending()) {
      const { deadlineMs } = pending.owner;
      if (deadlineMs <= nowMs) due.push(pending);
      else if (deadlineMs < this.#earliestMs) this.#earliestMs = deadlineMs;
    }
    for (const pending of due) {
      this.#abandon(pending, () =>
        leaderKnown
          ? new RaftError("RAFT_TIMEOUT", "the command was not accepted before the deadline")
          : noLeaderError(),
      );
    }
  }

  /**
   * Fails all pending commands.
   *
   * @param safeError the error for commands that cannot take effect
   */
  failAll(safeError: RaftError): void {
    for (const pending of this.#tracker.pending()) this.#abandon(pending, () => safeError, safeError.cause);
  }

  #abandon(pending: Pending<Waiter>, safeError: () => RaftError, failure?: unknown): void {
    const outcome = this.#tracker.abandon(pending);
    if (outcome === undefined) return;
    const { owner } = pending;
    this.#bytes -= owner.bytes;
    try {
      owner.submitter.failed(outcome === "refused" ? safeError() : unknownOutcome(failure));
    } catch (error) {
      this.#onThrown(error);
    }
  }

  #settle(settlement: Settlement<Waiter> | undefined, result: unknown): void {
    if (settlement === undefined) return;
    const { submitter, bytes } = settlement.owner;
    this.#bytes -= bytes;
    switch (settlement.outcome) {
      case "committed":
        return submitter.applied(settlement.entry, readResult(result));
      case "refused":
        return submitter.failed(refusalError(settlement.reason));
      case "unknown":
        return submitter.failed(unknownOutcome());
      default:
        settlement satisfies never;
    }
  }
}

function refusalError(reason: RefusedReason): RaftError {
  if (reason === "low-space")
    return new RaftError(
      "RAFT_LOW_SPACE",
      "the disk of the leader or of a majority is nearly full: make room",
    );
  return new RaftError("RAFT_OVERLOADED", "the leader has too many uncommitted bytes: try again later");
}

/** @param cause what has stopped the node, if that is why the outcome is unknown */
function unknownOutcome(cause?: unknown): RaftError {
  const message = "the command was sent to a leader, and may or may not have taken effect";
  return cause instanceof Error
    ? new RaftError("RAFT_OUTCOME_UNKNOWN", `${message}. The node stopped: ${cause.message}`, { cause })
    : new RaftError("RAFT_OUTCOME_UNKNOWN", message);
}
