// The observer's record of one node: its log as last seen, and its completed writes.
import type { PersistOp } from "../../core/effects.ts";
import type { RaftCore } from "../../core/raft-core.ts";
import { logIndex } from "../../units.ts";
import { AgreementViolation } from "./cluster-log.ts";

/** The record of one machine, over all its processes. */
export interface NodeRecord {
  /** The record of the previous disk, before a wipe. */
  readonly before?: NodeRecord;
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
  sentTerm: number;
  /** The first index of the last completed write, and the term before it. */
  lastWrite: { readonly from: number; readonly term: number };
  checkedCommit: number;
  /** The term that it leads; 0 if it does not lead. */
  ledTerm: number;
}

export function newNodeRecord(): NodeRecord {
  return {
    seen: [],
    base: 0,
    durable: [],
    durableSnapshot: 0,
    pending: [],
    term: 0,
    votedFor: null,
    sentTerm: 0,
    lastWrite: { from: 0, term: 0 },
    checkedCommit: 0,
    ledTerm: 0,
  };
}

/** Whether storage has confirmed an entry, on this disk or an earlier one. */
export function held(record: NodeRecord | undefined, index: number, term: number): boolean {
  if (record === undefined) return false;
  return (
    record.durableSnapshot >= index || record.durable[index] === term || held(record.before, index, term)
  );
}

/** A write has completed. */
export function perform(record: NodeRecord, op: PersistOp): void {
  const { hardState } = op;
  if (hardState !== undefined) {
    record.term = hardState.currentTerm;
    record.votedFor = hardState.votedFor;
  }
  const from = op.truncateFrom ?? op.entries.at(0)?.index ?? record.durable.length;
  record.lastWrite = { ...record.lastWrite, from: Math.min(record.lastWrite.from, from) };
  if (op.snapshot !== undefined) {
    record.durableSnapshot = Math.max(record.durableSnapshot, op.snapshot.index);
    record.durable.length = 0;
  }
  if (op.truncateFrom !== undefined) record.durable.length = Math.min(record.durable.length, op.truncateFrom);
  for (const { index, term } of op.entries) record.durable[index] = term;
}

/** The first index that this write may change on disk. */
function touchedFrom(op: PersistOp): number {
  if (op.snapshot !== undefined) return 0;
  return op.truncateFrom ?? op.entries.at(0)?.index ?? Number.MAX_SAFE_INTEGER;
}

/** Checks that all completed writes survived, except entries that a write in flight at the crash may have removed. */
export function checkRecovered(node: string, record: NodeRecord, core: RaftCore): void {
  const { log } = core;
  const { snapshotIndex, currentTerm, votedFor } = core.view();
  if (currentTerm < record.sentTerm) {
    throw new AgreementViolation(
      `${node} sent messages in term ${record.sentTerm}, but recovered term ${currentTerm} (§5.1)`,
    );
  }
  const voteLost = currentTerm === record.term && record.votedFor !== null && votedFor !== record.votedFor;
  if (currentTerm < record.term || voteLost) {
    throw new AgreementViolation(
      `${node} lost its term or vote: ${record.term} for ${record.votedFor ?? "nobody"} was durable, ` +
        `it has ${currentTerm} for ${votedFor ?? "nobody"} (§5.1)`,
    );
  }
  const unsure = Math.min(...record.pending.map(touchedFrom), Number.MAX_SAFE_INTEGER);
  if (record.durableSnapshot > snapshotIndex) {
    throw new AgreementViolation(
      `${node} lost its snapshot at ${record.durableSnapshot}; it has ${snapshotIndex}`,
    );
  }
  for (let index = record.durable.length - 1; index > snapshotIndex; index--) {
    if (index >= unsure || record.durable[index] === undefined) continue;
    if (log.termAt(logIndex(index)) === record.durable[index]) continue;
    throw new AgreementViolation(
      `${node} lost entry ${index} of term ${record.durable[index]}, which was durable; ` +
        `it has term ${log.termAt(logIndex(index)) ?? "none"} there, and a snapshot at ${snapshotIndex}`,
    );
  }
}

/** Whether only the last completed write is missing. */
export function onlyLastWriteMissing(record: NodeRecord, core: RaftCore): boolean {
  const { log } = core;
  const { snapshotIndex, currentTerm } = core.view();
  if (snapshotIndex < record.durableSnapshot || currentTerm < record.lastWrite.term) return false;
  for (let index = record.lastWrite.from - 1; index > snapshotIndex; index--) {
    if (log.termAt(logIndex(index)) !== record.durable[index]) return false;
  }
  return true;
}
