// Tracks each proposed command until it is settled: committed, refused, or of unknown outcome.
import type { Term } from "../units.ts";
import type { ProposalOutcome, RefusedReason } from "./effects.ts";
import type { LogPosition } from "./entry.ts";
import type { Proposal } from "./messages.ts";
import type { RunHead } from "./run.ts";
import { SeqRing } from "./seq-ring.ts";

export type Settlement<Owner> =
  /** The command is committed at `entry`, which this node is applying. */
  | { readonly owner: Owner; readonly outcome: "committed"; readonly entry: RunHead }
  /** The command was not appended and never will be. */
  | { readonly owner: Owner; readonly outcome: "refused"; readonly reason: RefusedReason }
  /** A snapshot has replaced the entries that might contain the command. */
  | { readonly owner: Owner; readonly outcome: "unknown" };

/** The proposer's handle for an unsettled command. */
export interface Pending<Owner> {
  readonly owner: Owner;
}

interface Command<Owner> extends Pending<Owner> {
  readonly data: Uint8Array;
  state: "waiting" | "sent" | "settled";
  /** The sequence number of this attempt; 0 while the command waits for a leader. */
  seq: number;
  /** The term it was sent in. */
  term: Term;
  sentAt: number;
}

/**
 * The unsettled commands of one process. The driver reports the core's outcomes and the applied entries; the tracker
 * returns which commands are settled and which may be sent again.
 *
 * The proposer's own log is enough to settle a command. Suppose that it was sent to the leader of term t.
 *
 * 1. Only that leader can append it, and only in term t. A node in any other term ignores it.
 * 2. Terms never decrease along the log. So once this node applies an entry of a term above t, it has seen every
 *    committed entry of term t.
 * 3. If this node applies its own (session, seq), the command is committed. If it first applies an entry of a higher
 *    term, the command was dropped and can safely be sent with a new seq. If neither happens before the deadline, the
 *    outcome is unknown.
 *
 * A new leader's `noop` has a higher term, so the wait ends whenever a majority is alive. Within term t, the same seq
 * may be sent again: the leader remembers each seq that it has accepted or refused. A restored snapshot with last term
 * T hides entries of terms up to T; it cannot contain a command sent in a later term.
 */
export class ProposalTracker<Owner> {
  readonly session: number;
  /** Commands that are sent and unsettled, by seq. */
  readonly #sent = new SeqRing<Command<Owner>>();
  /** Commands waiting to be sent. May also contain abandoned ones. */
  #waiting: Command<Owner>[] = [];
  #waitingCount = 0;
  #size = 0;
  #appliedTerm = 0 as Term;

  /** @param session must equal the core's session */
  constructor(session: number) {
    this.session = session;
  }

  /** The number of unsettled commands. */
  get size(): number {
    return this.#size;
  }

  /** Whether some commands wait to be sent. */
  get hasWaiting(): boolean {
    return this.#waitingCount > 0;
  }

  /** Every seq below this is settled and will not be sent again. */
  get settledBelow(): number {
    return this.#sent.oldest;
  }

  /** Queues a command for sending. Its settlement will carry `owner`. */
  add(data: Uint8Array, owner: Owner): Pending<Owner> {
    const command: Command<Owner> = { owner, data, state: "waiting", seq: 0, term: 0 as Term, sentAt: 0 };
    this.#size += 1;
    this.#enqueue(command);
    return command;
  }

  /** Numbers and returns all waiting commands. The caller must report the core's outcomes before any other call. */
  takeWaiting(tick: number): Proposal[] {
    const proposals: Proposal[] = [];
    for (const command of this.#waiting) {
      if (command.state !== "waiting") continue;
      command.state = "sent";
      command.seq = this.#sent.push(command);
      command.sentAt = tick;
      proposals.push({ seq: command.seq, data: command.data });
    }
    this.#waiting = [];
    this.#waitingCount = 0;
    return proposals;
  }

  /** Returns the commands sent in `term` by tick `sentBy`, which may be lost, and marks them as sent at `tick`. */
  takeResends(term: Term, sentBy: number, tick: number): Proposal[] {
    const proposals: Proposal[] = [];
    for (const command of this.#sent.values()) {
      if (command.term !== term || command.sentAt > sentBy) continue;
      command.sentAt = tick;
      proposals.push({ seq: command.seq, data: command.data });
    }
    return proposals;
  }

  /** Records the core's outcome for a proposal. Returns a settlement only for a refusal that is not retried. */
  outcome(outcome: ProposalOutcome): Settlement<Owner> | undefined {
    const command = this.#sent.get(outcome.seq);
    if (command === undefined) return undefined;
    if (outcome.outcome === "sent") {
      command.term = outcome.term;
      return undefined;
    }
    // A refusal is valid only for its own term. Each seq belongs to one term, so this check is defensive.
    if (command.term !== 0 && command.term !== outcome.term) return undefined;
    if (outcome.reason === "overloaded" || outcome.reason === "low-space") {
      this.#settle(command);
      return { owner: command.owner, outcome: "refused", reason: outcome.reason };
    }
    this.#requeue(command);
    return undefined;
  }

  /** This node applies `entry`, the next in the log. Returns the settlement if the entry is one of ours. */
  applied(entry: RunHead): Settlement<Owner> | undefined {
    let settlement: Settlement<Owner> | undefined;
    if (entry.session === this.session && entry.type === "command") {
      const command = this.#sent.get(entry.seq);
      if (command !== undefined) {
        this.#settle(command);
        settlement = { owner: command.owner, outcome: "committed", entry };
      }
    }
    if (entry.term > this.#appliedTerm) {
      this.#appliedTerm = entry.term;
      this.#requeueOlderThan(entry.term);
    }
    return settlement;
  }

  /** Records that the machine was restored from a snapshot that ends at `last`. */
  restored(last: LogPosition): Settlement<Owner>[] {
    if (last.term > this.#appliedTerm) this.#appliedTerm = last.term;
    const settlements: Settlement<Owner>[] = [];
    for (const command of this.#sent.values()) {
      if (command.term > last.term) continue;
      this.#settle(command);
      settlements.push({ owner: command.owner, outcome: "unknown" });
    }
    return settlements;
  }

  /** All unsettled commands. Those settled during the iteration may or may not appear. */
  *pending(): IterableIterator<Pending<Owner>> {
    for (const command of this.#waiting) if (command.state === "waiting") yield command;
    yield* this.#sent.values();
  }

  /**
   * Drops a command whose caller has stopped waiting.
   *
   * @returns `refused` if it was never sent or is known to be dropped; `unknown` if it may still take effect; undefined
   *   if it is already settled
   */
  abandon(pending: Pending<Owner>): "refused" | "unknown" | undefined {
    const command = pending as Command<Owner>;
    if (command.state === "settled") return undefined;
    const waited = command.state === "waiting";
    this.#settle(command);
    return waited ? "refused" : "unknown";
  }

  #settle(command: Command<Owner>): void {
    if (command.state === "waiting") this.#waitingCount -= 1;
    else this.#sent.delete(command.seq);
    command.state = "settled";
    this.#size -= 1;
    // Without a leader the list is never emptied, so abandoned commands must not pile up in it.
    if (this.#waiting.length > 2 * this.#waitingCount + ABANDONED_MAX)
      this.#waiting = this.#waiting.filter(({ state }) => state === "waiting");
  }

  #requeueOlderThan(term: Term): void {
    for (const command of this.#sent.values()) if (command.term < term) this.#requeue(command);
  }

  #requeue(command: Command<Owner>): void {
    this.#sent.delete(command.seq);
    command.seq = 0;
    command.term = 0 as Term;
    this.#enqueue(command);
  }

  #enqueue(command: Command<Owner>): void {
    command.state = "waiting";
    this.#waiting.push(command);
    this.#waitingCount += 1;
  }
}

/** How many abandoned commands the waiting list tolerates before a cleanup. */
const ABANDONED_MAX = 64;
