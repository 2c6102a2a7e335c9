// The leader's side of AppendEntries (§5.3), with pipelining and flow control.
import type { LogIndex, NodeId, Term } from "../units.ts";
import { advanceCommit } from "./commitment.ts";
import type { Input } from "./effects.ts";
import type { LogPart, LogPosition } from "./entry.ts";
import { recordPromisedVote, startRound } from "./lease.ts";
import type { AppendEntries, AppendEntriesReply } from "./messages.ts";
import type { Progress } from "./progress.ts";
import type { RaftState } from "./raft-state.ts";
import { bytesOf } from "./run-list.ts";

const LOG_START: LogPosition = { index: 0 as LogIndex, term: 0 as Term };

/**
 * Sends each follower as many entries as flow control allows. Without entries, an empty append carries a new commit
 * index or round. Runs once at the end of each step, so a step sends at most one batch of messages.
 */
export function replicate(state: RaftState): void {
  for (const [follower, progress] of state.progress) replicateTo(state, follower, progress);
}

/** Heartbeats go to all followers and bypass flow control (§5.2). In `probe` they repeat the probe. */
export function heartbeat(state: RaftState): void {
  startRound(state);
  for (const [follower, progress] of state.progress) {
    if (progress.state === "probe") progress.probeSent = false;
    sendEmpty(state, follower, progress);
  }
}

export function handleAppendEntriesReply(state: RaftState, from: NodeId, message: AppendEntriesReply): void {
  const progress = state.progress.get(from);
  if (state.role !== "leader" || progress === undefined) return;
  progress.active = true;
  progress.hasReplied = true;
  progress.lowSpace = message.lowSpace;
  recordPromisedVote(state, progress, message);
  progress.machineVersion = message.machineVersion;
  progress.ackedRound = Math.max(progress.ackedRound, message.round);
  if (message.success) handleAccepted(state, progress, message.matchIndex);
  else handleRejected(state, from, progress, message);
  if (message.success && message.matchIndex === progress.matchIndex) {
    progress.matchRound = Math.max(progress.matchRound, message.round);
  }
}

/** The index that all responsive followers have reached. */
export function slowestFollowerIndex({ progress, log }: RaftState): LogIndex {
  let slowest: number = log.lastIndex;
  for (const { recentlyActive, state, matchIndex, nextIndex, pendingSnapshot } of progress.values()) {
    if (!recentlyActive) continue;
    // After a snapshot is sent, probing starts at its end, before `matchIndex` reflects it.
    const reached = state === "probe" ? nextIndex - 1 : Math.max(matchIndex, pendingSnapshot);
    slowest = Math.min(slowest, reached);
  }
  return slowest as LogIndex;
}

/** The stream of a snapshot to `to` has ended (§7). */
export function handleSnapshotSent(state: RaftState, to: NodeId, index: LogIndex, ok: boolean): void {
  const progress = state.progress.get(to);
  if (progress === undefined || progress.state !== "snapshot") return;
  progress.pendingSnapshot = ok ? index : (0 as LogIndex);
  progress.becomeProbe();
  // After a failed stream, the follower must answer before another one starts.
  if (!ok) progress.active = false;
}

/** Sends entries that were read from disk, if the follower still needs them. */
export function handleEntriesRead(state: RaftState, input: Extract<Input, { type: "entriesRead" }>): void {
  const { to, after, part } = input;
  // The entry has been deleted, and so have all before it.
  if (part === undefined) state.readableAfter = Math.max(state.readableAfter, after + 1) as LogIndex;
  const progress = state.progress.get(to);
  if (progress === undefined) return;
  progress.awaitsEntries = false;
  if (part === undefined || progress.state === "snapshot" || progress.nextIndex !== after + 1) return;
  sendEntries(state, to, progress, part);
  const { index, term } = part.entries.at(-1) as LogPosition;
  progress.compactedPrev = { index, term };
}

/** Remembers the positions that heartbeats need, before the log is compacted up to `through`. */
export function savePrevPositions({ log, progress }: RaftState, through: LogIndex): void {
  for (const each of progress.values()) {
    const index = (each.nextIndex - 1) as LogIndex;
    const term = index < through ? log.termAt(index) : undefined;
    if (term !== undefined) each.compactedPrev = { index, term };
  }
}

/** Messages may have been lost: probe the follower before sending more. */
export function handleUnreachable(state: RaftState, follower: NodeId): void {
  const progress = state.progress.get(follower);
  if (progress?.state === "replicate") progress.becomeProbe();
}

function handleAccepted(state: RaftState, progress: Progress, matchIndex: LogIndex): void {
  const advanced = progress.acknowledge(matchIndex);
  if (progress.state === "probe" && matchIndex >= progress.nextIndex - 1) progress.becomeReplicate();
  if (progress.state === "snapshot" && matchIndex >= progress.pendingSnapshot) progress.becomeProbe();
  if (advanced) advanceCommit(state);
}

function handleRejected(
  state: RaftState,
  from: NodeId,
  progress: Progress,
  message: AppendEntriesReply,
): void {
  const { rejectedIndex, hintIndex, hintTerm, round } = message;
  // If the hint is compacted from memory, use it as it is. The follower checks the term of the next append.
  const isInMemory = hintIndex >= state.log.base.index;
  const matchHint = isInMemory ? state.log.lastAtMost(hintIndex, hintTerm).index : hintIndex;
  const { matchIndex } = progress;
  // The rejection is newer than the acknowledgement of `matchIndex`, so the follower has lost entries.
  if (progress.state !== "snapshot" && round > progress.matchRound && hintIndex < matchIndex) {
    if (!progress.regressed) state.out.event({ type: "LogRegressed", nodeId: from, matchIndex });
    progress.regress(matchHint);
  } else {
    progress.reject(rejectedIndex, matchHint);
  }
}

function replicateTo(state: RaftState, follower: NodeId, progress: Progress): void {
  while (mayAppend(state, follower, progress)) {
    const entries = state.log.slice(
      progress.nextIndex,
      state.log.lastIndex,
      Math.min(state.options.appendBytesMax, state.options.inflightBytesMax - progress.inflightBytes),
    );
    const index = (progress.nextIndex - 1) as LogIndex;
    const term = state.log.termAt(index) as Term;
    sendEntries(state, follower, progress, { after: { index, term }, entries });
    if (entries.length === 0) break;
  }
  const hasNewCommit = progress.state === "replicate" && progress.sentCommit < state.commitIndex;
  if (hasNewCommit || progress.sentRound < state.round) sendEmpty(state, follower, progress);
}

function mayAppend(state: RaftState, follower: NodeId, progress: Progress): boolean {
  if (progress.state === "snapshot") return false;
  if (progress.nextIndex <= state.log.base.index || startsFromSnapshot(state, progress)) {
    // Compacted entries are fetched only for a follower that is alive.
    if (progress.active) requestFromStorage(state, follower, progress);
    return false;
  }
  // A probe is sent even without entries, to find the match point.
  return (
    hasWindow(state, progress) && (progress.state === "probe" || progress.nextIndex <= state.log.lastIndex)
  );
}

/**
 * A member without entries gets the snapshot, even while the whole log is there. The first entries may need more than the
 * log has: the version that the first release left out, or data with which the first members' machines began.
 */
function startsFromSnapshot(state: RaftState, progress: Progress): boolean {
  return progress.nextIndex === 1 && state.snapshot !== undefined;
}

/** Whether flow control allows another append. */
function hasWindow({ options }: RaftState, progress: Progress): boolean {
  if (progress.state === "probe") return !progress.probeSent;
  return (
    progress.inflightMessages < options.inflightMessagesMax &&
    progress.inflightBytes < options.inflightBytesMax
  );
}

/** The follower's next entries are not in memory. Requests them from disk, or a snapshot if they are deleted (§7). */
function requestFromStorage(state: RaftState, follower: NodeId, progress: Progress): void {
  if (progress.nextIndex > state.readableAfter && !startsFromSnapshot(state, progress)) {
    if (progress.awaitsEntries || !hasWindow(state, progress)) return;
    progress.awaitsEntries = true;
    state.out.entriesNeeded({ to: follower, after: (progress.nextIndex - 1) as LogIndex });
  } else if (state.snapshot !== undefined) {
    progress.becomeSnapshot(state.snapshot.index);
    state.out.snapshotNeeded(follower);
  }
}

function sendEmpty(state: RaftState, follower: NodeId, progress: Progress): void {
  // If the matching position is unknown, (0, 0) always matches.
  const prevIndex = (progress.nextIndex - 1) as LogIndex;
  const { compactedPrev } = progress;
  const term = compactedPrev?.index === prevIndex ? compactedPrev.term : state.log.termAt(prevIndex);
  const isKnown = progress.state !== "snapshot" && term !== undefined;
  send(state, follower, progress, { after: isKnown ? { index: prevIndex, term } : LOG_START, entries: [] });
}

function sendEntries(state: RaftState, follower: NodeId, progress: Progress, part: LogPart): void {
  send(state, follower, progress, part);
  progress.sent((part.after.index + part.entries.length) as LogIndex, bytesOf(part.entries));
}

function send(state: RaftState, follower: NodeId, progress: Progress, { after, entries }: LogPart): void {
  const message: AppendEntries = {
    type: "AppendEntries",
    term: state.currentTerm,
    prevLogIndex: after.index,
    prevLogTerm: after.term,
    leaderCommit: state.commitIndex,
    round: state.round,
    entries,
  };
  progress.sentCommit = state.commitIndex;
  progress.sentRound = state.round;
  state.out.message(
    follower,
    progress.state === "replicate" ? message : { ...message, leaderships: state.leaderships },
  );
}
