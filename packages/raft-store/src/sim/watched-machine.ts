// The observer's record of one node: its log as last seen, and its completed writes.
import type { PersistOp } from "../core/effects.ts";
import type { RaftCore } from "../core/raft-core.ts";
import { logIndex } from "../units.ts";
import { AgreementViolation } from "./cluster-log.ts";

/** The record of one machine, over all its processes. */
export interface Watched {
  /** The record of the previous disk, before a wipe. */
  readonly before?: Watched;
  /** Terms by index, as last seen in memory, so that only changes need checking. */
  seen: number[];
  /** The log's base. Earlier elements of `seen` may belong to a log that a snapshot has replaced. */
  base: number;
  /** Terms by index that storage has confirmed; with `snapshot` covering what is before. */
  durable: number[];
  durableSnapshot: number;
  /** Issued and not completed. */
  pending: PersistOp[];
  /** Term and vote that storage has confirmed. */
  term: number;
  votedFor: string | null;
  /** The highest term in which the node has sent a message. */
  spokenTerm: number;
  /** The first index of the last completed write, and the term before it. */
  lastWrite: { readonly from: number; readonly term: number };
  checkedCommit: number;
  /** The term that it leads; 0 if it does not lead. */
  ledTerm: number;
}

export function newWatched(): Watched {
  return {
    seen: [],
    base: 0,
    durable: [],
    durableSnapshot: 0,
    pending: [],
    term: 0,
    votedFor: null,
    spokenTerm: 0,
    lastWrite: { from: 0, term: 0 },
    checkedCommit: 0,
    ledTerm: 0,
  };
}

/** Whether storage has confirmed an entry, on this disk or an earlier one. */
export function held(watched: Watched | undefined, index: number, term: number): boolean {
  if (watched === undefined) return false;
  return (
    watched.durableSnapshot >= index || watched.durable[index] === term || held(watched.before, index, term)
  );
}

/** A write has completed. */
export function perform(watched: Watched, op: PersistOp): void {
  const { hardState } = op;
  if (hardState !== undefined) {
    watched.term = hardState.currentTerm;
    watched.votedFor = hardState.votedFor;
  }
  const from = op.truncateFrom ?? op.entries.at(0)?.index ?? watched.durable.length;
  watched.lastWrite = { ...watched.lastWrite, from: Math.min(watched.lastWrite.from, from) };
  if (op.snapshot !== undefined) {
    watched.durableSnapshot = Math.max(watched.durableSnapshot, op.snapshot.index);
    watched.durable.length = 0;
  }
  if (op.truncateFrom !== undefined)
    watched.durable.length = Math.min(watched.durable.length, op.truncateFrom);
  for (const { index, term } of op.entries) watched.durable[index] = term;
}

/** The first index that this write may change on disk. */
function touchedFrom(op: PersistOp): number {
  if (op.snapshot !== undefined) return 0;
  return op.truncateFrom ?? op.entries.at(0)?.index ?? Number.MAX_SAFE_INTEGER;
}

/** Checks that all completed writes survived, except entries that a write in flight at the crash may have removed. */
export function checkRecovered(node: string, watched: Watched, core: RaftCore): void {
  const { log } = core;
  const { snapshotIndex, currentTerm, votedFor } = core.view();
  if (currentTerm < watched.spokenTerm) {
    throw new AgreementViolation(
      `${node} has spoken in term ${watched.spokenTerm}, and remembers term ${currentTerm} (§5.1)`,
    );
  }
  const voteLost = currentTerm === watched.term && watched.votedFor !== null && votedFor !== watched.votedFor;
  if (currentTerm < watched.term || voteLost) {
    throw new AgreementViolation(
      `${node} lost its term or vote: ${watched.term} for ${watched.votedFor ?? "nobody"} was durable, ` +
        `it has ${currentTerm} for ${votedFor ?? "nobody"} (§5.1)`,
    );
  }
  const unsure = Math.min(...watched.pending.map(touchedFrom), Number.MAX_SAFE_INTEGER);
  if (watched.durableSnapshot > snapshotIndex) {
    throw new AgreementViolation(
      `${node} lost its snapshot at ${watched.durableSnapshot}; it has ${snapshotIndex}`,
    );
  }
  for (let index = watched.durable.length - 1; index > snapshotIndex; index--) {
    if (index >= unsure || watched.durable[index] === undefined) continue;
    if (log.termAt(logIndex(index)) === watched.durable[index]) continue;
    throw new AgreementViolation(
      `${node} lost entry ${index} of term ${watched.durable[index]}, which was durable; ` +
        `it has term ${log.termAt(logIndex(index)) ?? "none"} there, and a snapshot at ${snapshotIndex}`,
    );
  }
}

/** Whether only the last completed write is missing. */
export function onlyLastWriteMissing(watched: Watched, core: RaftCore): boolean {
  const { log } = core;
  const { snapshotIndex, currentTerm } = core.view();
  if (snapshotIndex < watched.durableSnapshot || currentTerm < watched.lastWrite.term) return false;
  for (let index = watched.lastWrite.from - 1; index > snapshotIndex; index--) {
    if (log.termAt(logIndex(index)) !== watched.durable[index]) return false;
  }
  return true;
}
