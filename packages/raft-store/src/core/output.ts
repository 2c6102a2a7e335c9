// Collects the effects of one step, and holds messages back until the term and vote are durable.
import { assertInvariant } from "../errors.ts";
import type { LogIndex, NodeId, Term } from "../units.ts";
import type {
  CoreEvent,
  Effects,
  EntriesNeeded,
  Envelope,
  MembershipOutcome,
  PersistOp,
  ProposalOutcome,
  ReadOutcome,
} from "./effects.ts";
import type { EntryList, HardState, SnapshotMeta } from "./entry.ts";
import type { Message } from "./messages.ts";
import type { Run } from "./run.ts";
import { EntryRuns, runsOf } from "./run-list.ts";

interface PendingOp {
  readonly opId: number;
  /** The last index that this operation and those before it make durable; lowered when a suffix is truncated later. */
  lastIndex: LogIndex;
  readonly issuedAt: number;
  /** On a leader: the tick by which another voter had synced the same entries. */
  copiedAt: number | undefined;
}

export class Output {
  /** The current log is on this node's disk up to this index. */
  durableIndex = 0 as LogIndex;

  #opId = 0;
  #pending: PendingOp[] = [];
  #hardStateOp = 0;
  #completedOp = 0;
  #held: { readonly after: number; readonly envelope: Envelope }[] = [];

  // The effects of the current step.
  #messages: Envelope[] = [];
  #released: Envelope[] = [];
  #hardState: HardState | undefined;
  #snapshot: SnapshotMeta | undefined;
  #truncateFrom: LogIndex | undefined;
  #runs: Run[] = [];
  #proposals: ProposalOutcome[] = [];
  #reads: ReadOutcome[] = [];
  #membership: MembershipOutcome[] = [];
  #snapshotsNeeded: NodeId[] = [];
  #entriesNeeded: EntriesNeeded[] = [];
  #events: CoreEvent[] = [];

  message(to: NodeId, message: Message): void {
    this.#messages.push({ to, message });
  }

  hardState(hardState: HardState): void {
    this.#hardState = hardState;
  }

  append(entries: EntryList): void {
    // No spread: a hundred thousand arguments would overflow the stack.
    for (const run of runsOf(entries)) this.#runs.push(run);
  }

  /** Records a truncation from `index` on. Pending writes of those entries will not count as durable. */
  truncate(index: LogIndex): void {
    assertInvariant(this.#runs.length === 0, "truncation comes before appending", { index });
    this.#truncateFrom = index;
    const before = (index - 1) as LogIndex;
    this.#capDurableIndex(before);
  }

  /** The snapshot replaces the log. Only committed entries of the old log still count as durable. */
  snapshot(snapshot: SnapshotMeta, committed: LogIndex): void {
    this.#snapshot = snapshot;
    this.#capDurableIndex(committed);
  }

  proposal(outcome: ProposalOutcome): void {
    this.#proposals.push(outcome);
  }

  read(outcome: ReadOutcome): void {
    this.#reads.push(outcome);
  }

  membership(outcome: MembershipOutcome): void {
    this.#membership.push(outcome);
  }

  snapshotNeeded(by: NodeId): void {
    this.#snapshotsNeeded.push(by);
  }

  entriesNeeded(needed: EntriesNeeded): void {
    this.#entriesNeeded.push(needed);
  }

  event(event: CoreEvent): void {
    this.#events.push(event);
  }

  /** Whether the latest term and vote are on disk. */
  get hardStateDurable(): boolean {
    return this.#hardState === undefined && this.#hardStateOp <= this.#completedOp;
  }

  /** The oldest unfinished write. */
  get oldestPending(): Readonly<PendingOp> | undefined {
    return this.#pending[0];
  }

  /** Records that another voter has synced the log up to `index`. */
  noteCopied(index: number, tick: number): void {
    for (const op of this.#pending) if (op.lastIndex <= index) op.copiedAt ??= tick;
  }

  /** Records that all operations up to `opId` are durable, and releases the messages of `term` that waited for them. */
  persisted(opId: number, term: Term, lastIndex: LogIndex): void {
    assertInvariant(opId > this.#completedOp && opId <= this.#opId, "operations complete in order, once", {
      opId,
      completed: this.#completedOp,
      issued: this.#opId,
    });
    this.#completedOp = opId;
    while (this.#pending[0] !== undefined && this.#pending[0].opId <= opId) {
      const durable = Math.min(this.#pending[0].lastIndex, lastIndex) as LogIndex;
      if (durable > this.durableIndex) this.durableIndex = durable;
      this.#pending.shift();
    }
    const waiting = this.#held;
    this.#held = [];
    for (const held of waiting) {
      if (held.after > opId) this.#held.push(held);
      // Messages of a past term are dropped. A PreVote carries a future term.
      else if (held.envelope.message.term >= term) this.#released.push(held.envelope);
    }
  }

  /**
   * Ends the step: numbers its write, if any, and releases its messages unless the hard state is still being written.
   */
  finish(
    term: Term,
    lastIndex: LogIndex,
    tick: number,
    committed: EntryList,
    restore?: SnapshotMeta,
  ): Effects {
    const persist = this.#persistOp(term, lastIndex, tick);
    if (this.#hardStateOp > this.#completedOp) {
      // §5.1: term and vote are durable before any message of that term leaves.
      for (const envelope of this.#messages) this.#held.push({ after: this.#hardStateOp, envelope });
      this.#messages = [];
    }
    const effects: Effects = {
      persist,
      send: this.#released.length === 0 ? this.#messages : [...this.#released, ...this.#messages],
      restore,
      committed,
      proposals: this.#proposals,
      reads: this.#reads,
      membership: this.#membership,
      snapshotsNeeded: this.#snapshotsNeeded,
      entriesNeeded: this.#entriesNeeded,
      events: this.#events,
    };
    this.#messages = [];
    this.#released = [];
    this.#proposals = [];
    this.#reads = [];
    this.#membership = [];
    this.#snapshotsNeeded = [];
    this.#entriesNeeded = [];
    this.#events = [];
    return effects;
  }

  #persistOp(term: Term, lastIndex: LogIndex, tick: number): PersistOp | undefined {
    const hardState = this.#hardState;
    const snapshot = this.#snapshot;
    const truncateFrom = this.#truncateFrom;
    const entries = new EntryRuns(this.#runs);
    if (!hardState && !snapshot && truncateFrom === undefined && entries.length === 0) return undefined;
    const opId = ++this.#opId;
    this.#pending.push({ opId, lastIndex, issuedAt: tick, copiedAt: undefined });
    if (hardState) this.#hardStateOp = opId;
    this.#hardState = undefined;
    this.#snapshot = undefined;
    this.#truncateFrom = undefined;
    this.#runs = [];
    return { opId, term, hardState, snapshot, truncateFrom, entries };
  }

  #capDurableIndex(after: LogIndex): void {
    this.durableIndex = Math.min(this.durableIndex, after) as LogIndex;
    // A pending write may contain truncated entries. Its completion must not mark their replacements as durable (the
    // ABA problem of asynchronous log writes).
    for (const op of this.#pending) op.lastIndex = Math.min(op.lastIndex, after) as LogIndex;
  }
}
