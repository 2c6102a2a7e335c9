// Equal logs make equal states only if the machine is deterministic and its memory is not corrupted. So the voters
// report digests of their machines to the leader, which writes the majority's into the log. A replica that differs
// stops, even the leader.
import { RaftError } from "../errors.ts";
import { logIndex, type LogIndex, type NodeId, type UnixMillis } from "../units.ts";
import type { Input } from "./effects.ts";
import { appendOwnEntry } from "./own-entry.ts";
import { majority } from "./quorum.ts";
import type { RaftState } from "./raft-state.ts";
import { isStranded } from "./stranded-members.ts";

/** How many digests a node keeps while it waits for the majority's. */
export const DIGESTS_KEPT = 64;

/** The digest that the machine had once `index` was applied. */
export interface StateDigest {
  readonly index: LogIndex;
  readonly digest: Uint8Array;
}

/** The body of a `digest` entry: the index (8 bytes, little-endian), then the digest. */
export function encodeStateDigest({ index, digest }: StateDigest): Uint8Array {
  const data = new Uint8Array(8 + digest.length);
  new DataView(data.buffer).setBigUint64(0, BigInt(index), true);
  data.set(digest, 8);
  return data;
}

/** @throws RaftError `RAFT_STORAGE_CORRUPT` if the bytes are not a valid digest entry */
export function decodeStateDigest(data: Uint8Array): StateDigest {
  if (data.length < 8) throw new RaftError("RAFT_STORAGE_CORRUPT", "a digest entry cannot be read");
  const index = new DataView(data.buffer, data.byteOffset, 8).getBigUint64(0, true);
  return { index: logIndex(Number(index)), digest: data.subarray(8) };
}

export function sameDigest(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}

/** Reports a local digest to the leader. A lost report is not resent: the next digest shows the same divergence. */
export function proposeDigest(
  state: RaftState,
  { digest, now }: Extract<Input, { type: "proposeDigest" }>,
): void {
  if (state.role === "leader") countDigest(state, state.nodeId, digest, now);
  else if (state.leader !== null)
    state.out.message(state.leader, { type: "DigestReport", term: state.currentTerm, ...digest });
}

/** The leader counts a voter's digest, and writes it once a majority has it. */
export function countDigest(state: RaftState, from: NodeId, report: StateDigest, now: UnixMillis): void {
  const { index, digest } = report;
  const { voters } = state;
  if (state.role !== "leader" || state.transfer !== undefined) return;
  if (index <= state.digestedIndex || !voters.includes(from)) return;
  const digests = reportsAt(state, index).set(from, digest.slice());
  const reported = voters.flatMap((voter) => digests.get(voter) ?? []);
  const agreeing = reported.filter((other) => sameDigest(other, digest)).length;
  if (agreeing >= majority(voters.length)) {
    state.digestedIndex = index;
    appendOwnEntry(state, "digest", encodeStateDigest(report), now);
  } else if (
    agreeing < reported.length &&
    voters.every((voter) => digests.has(voter) || isSilent(state, voter))
  ) {
    // Nothing is written: a wrong digest in the log would stop the healthy replicas again at every start.
    state.out.event({ type: "DigestsTied", index, digests });
  }
}

function reportsAt({ digests }: RaftState, index: LogIndex): Map<NodeId, Uint8Array> {
  const reports = digests.get(index) ?? new Map<NodeId, Uint8Array>();
  digests.set(index, reports);
  if (digests.size > DIGESTS_KEPT) digests.delete(Math.min(...digests.keys()) as LogIndex);
  return reports;
}

function isSilent(state: RaftState, voter: NodeId): boolean {
  return state.progress.get(voter)?.recentlyActive === false || isStranded(state, voter);
}
