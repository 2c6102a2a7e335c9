// AppendEntries as a leader sends it (§5.3), pipelined, with bounds on what is under way.
import type { LogIndex, NodeId, Term } from "../units.ts";
import { advanceCommit } from "./commitment.ts";
import type { Input } from "./effects.ts";
import type { LogPart, LogPosition } from "./entry.ts";
import { notePromise, startRound } from "./lease.ts";
import type { AppendEntries, AppendEntriesReply } from "./messages.ts";
import type { Progress } from "./progress.ts";
import type { RaftState } from "./raft-state.ts";
import { bytesOf } from "./run-list.ts";

const BEGINNING: LogPosition = { index: 0 as LogIndex, term: 0 as Term };

/**
 * Sends every follower what it may be sent: entries as far as the bounds allow, or, if there are none, news of the
 * commit index or of a read round. Called once at the end of each step, so that one step makes at most one round
 * of messages.
 */
export function replicate(state: RaftState): void {
  for (const [follower, progress] of state.progress) replicateTo(state, follower, progress);
}

/** Heartbeats go to everybody, whatever is under way (§5.2). In `probe` they are the probe, once more. */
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
  progress.answered = true;
  progress.lowSpace = message.lowSpace;
  notePromise(state, progress, message);
  progress.machineVersion = message.machineVersion;
  progress.ackedRound = Math.max(progress.ackedRound, message.round);
  if (message.success) taken(state, progress, message.matchIndex);
  else refused(state, from, progress, message);
  if (message.success && message.matchIndex === progress.matchIndex) {
    progress.matchRound = Math.max(progress.matchRound, message.round);
  }
}

/** Up to where the log is needed by no follower that answers. */
export function fetchedByAll({ progress, log }: RaftState): LogIndex {
  let fetched: number = log.lastIndex;
  for (const { answers, state, matchIndex, nextIndex, pendingSnapshot } of progress.values()) {
    if (!answers) continue;
    // A probe begins behind the snapshot that the follower was sent, before that is acknowledged.
    const has = state === "probe" ? nextIndex - 1 : Math.max(matchIndex, pendingSnapshot);
    fetched = Math.min(fetched, has);
  }
  return fetched as LogIndex;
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

/** What a follower needed was read, and goes to it unless another way was found meanwhile. */
export function handleEntriesRead(state: RaftState, input: Extract<Input, { type: "entriesRead" }>): void {
  const { to, after, part } = input;
  // It is gone, and what comes before it as well.
  if (part === undefined) state.readableAfter = Math.max(state.readableAfter, after + 1) as LogIndex;
  const progress = state.progress.get(to);
  if (progress === undefined) return;
  progress.awaitsEntries = false;
  if (part === undefined || progress.state === "snapshot" || progress.nextIndex !== after + 1) return;
  sendEntries(state, to, progress, part);
  const { index, term } = part.entries.at(-1) as LogPosition;
  progress.forgotten = { index, term };
}

/** Remembers the positions that heartbeats need, before the log is compacted up to `through`. */
export function rememberPositions({ log, progress }: RaftState, through: LogIndex): void {
  for (const each of progress.values()) {
    const index = (each.nextIndex - 1) as LogIndex;
    const term = index < through ? log.termAt(index) : undefined;
    if (term !== undefined) each.forgotten = { index, term };
  }
}

/** Messages may have been lost: probe the follower before sending more. */
export function handleUnreachable(state: RaftState, follower: NodeId): void {
  const progress = state.progress.get(follower);
  if (progress?.state === "replicate") progress.becomeProbe();
}

function taken(state: RaftState, progress: Progress, matchIndex: LogIndex): void {
  const advanced = progress.acknowledge(matchIndex);
  if (progress.state === "probe" && matchIndex >= progress.nextIndex - 1) progress.becomeReplicate();
  if (progress.state === "snapshot" && matchIndex >= progress.pendingSnapshot) progress.becomeProbe();
  if (advanced) advanceCommit(state);
}

function refused(state: RaftState, from: NodeId, progress: Progress, message: AppendEntriesReply): void {
  const { rejectedIndex, hintIndex, hintTerm, round } = message;
  // Where the log has been forgotten, the terms that the follower is sent with it will show.
  const isHeld = hintIndex >= state.log.base.index;
  const mayAgreeAt = isHeld ? state.log.lastAtMost(hintIndex, hintTerm).index : hintIndex;
  const { matchIndex } = progress;
  // Said after it had acknowledged more than it has now.
  if (progress.state !== "snapshot" && round > progress.matchRound && hintIndex < matchIndex) {
    if (!progress.regressed) state.out.event({ type: "LogRegressed", nodeId: from, matchIndex });
    progress.regress(mayAgreeAt);
  } else {
    progress.reject(rejectedIndex, mayAgreeAt);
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
  const newsOfCommit = progress.state === "replicate" && progress.sentCommit < state.commitIndex;
  if (newsOfCommit || progress.sentRound < state.round) sendEmpty(state, follower, progress);
}

function mayAppend(state: RaftState, follower: NodeId, progress: Progress): boolean {
  if (progress.state === "snapshot") return false;
  if (progress.nextIndex <= state.log.base.index) {
    // It gets what is forgotten here once it shows that it is alive.
    if (progress.active) askStorage(state, follower, progress);
    return false;
  }
  // A probe goes out even if there is nothing to append: that is how the follower's log becomes known.
  return (
    hasRoom(state, progress) && (progress.state === "probe" || progress.nextIndex <= state.log.lastIndex)
  );
}

/** Whether one more message with entries may be under way. */
function hasRoom({ options }: RaftState, progress: Progress): boolean {
  if (progress.state === "probe") return !progress.probeSent;
  return (
    progress.inflightMessages < options.inflightMessagesMax &&
    progress.inflightBytes < options.inflightBytesMax
  );
}

/** What the follower needs next is not in memory any more: it is read from the disk or, if it is gone there, a snapshot is sent (§7). */
function askStorage(state: RaftState, follower: NodeId, progress: Progress): void {
  if (progress.nextIndex > state.readableAfter) {
    if (progress.awaitsEntries || !hasRoom(state, progress)) return;
    progress.awaitsEntries = true;
    state.out.entriesNeeded({ to: follower, after: (progress.nextIndex - 1) as LogIndex });
  } else if (state.snapshot !== undefined) {
    progress.becomeSnapshot(state.snapshot.index);
    state.out.snapshotNeeded(follower);
  }
}

function sendEmpty(state: RaftState, follower: NodeId, progress: Progress): void {
  // If the matching position is unknown, (0, 0) always matches.
  const behindNext = (progress.nextIndex - 1) as LogIndex;
  const { forgotten } = progress;
  const term = forgotten?.index === behindNext ? forgotten.term : state.log.termAt(behindNext);
  const isKnown = progress.state !== "snapshot" && term !== undefined;
  send(state, follower, progress, { after: isKnown ? { index: behindNext, term } : BEGINNING, entries: [] });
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
  state.out.message(follower, message);
}
