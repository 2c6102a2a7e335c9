// Raft assumes that a server keeps its disk. A cluster entry makes that checkable: it binds each voter's id to the
// incarnation of its data directory, and a voter that returns with another directory counts toward no majority.
//
// The first cluster entry needs an answer from every member, so that it binds them all. With
// `beginsWithAll`, commands wait until every member has it on disk. Then no node counts the vote of a member that has
// lost a command.
import type { NodeId, UnixMillis } from "../units.ts";
import { bindsOtherIncarnation, UNNAMED, type Cluster } from "./configuration.ts";
import type { Sender } from "./effects.ts";
import type { Message } from "./messages.ts";
import { appendConfiguration } from "./own-entry.ts";
import { Progress } from "./progress.ts";
import type { RaftState } from "./raft-state.ts";

/** Messages that count toward a majority. */
const QUORUM_MESSAGES: ReadonlySet<Message["type"]> = new Set([
  "PreVoteReply",
  "RequestVoteReply",
  "AppendEntriesReply",
  "DigestReport",
]);

/** Like a no-op, these entries take the time of the entry before them. */
const NO_TIME = 0 as UnixMillis;

/** Runs at the end of each leader step: names a restored history, binds the voters, then opens the cluster for commands. */
export function advanceCluster(state: RaftState): void {
  const { members, cluster, history } = state.configuration;
  if (cluster?.begun === true || state.transfer !== undefined || !state.mayChangeConfiguration) return;
  // No other history has this leader's data directory, so its incarnation serves as a name.
  const { incarnation } = state.options;
  const named = incarnation !== undefined &&
    (history === UNNAMED || (cluster === undefined && !state.hasBegun)) && { history: incarnation };
  const next = cluster === undefined ? firstEntry(state) : begunEntry(state, cluster);
  if (next !== undefined) appendConfiguration(state, { members, cluster: next, ...named }, NO_TIME);
  else if (history === UNNAMED && named) appendConfiguration(state, { members, ...named }, NO_TIME);
}

/** Adds bindings for these voters, each to the incarnation that has replied to this leader. */
export function bindVoters(state: RaftState, { bound, begun }: Cluster, voters: readonly NodeId[]): Cluster {
  const all = new Map(bound);
  for (const voter of voters) {
    const incarnation =
      voter === state.nodeId ? state.options.incarnation : state.progress.get(voter)?.sender?.incarnation;
    if (incarnation !== undefined && !all.has(voter)) all.set(voter, incarnation);
  }
  return { bound: all, begun };
}

/** Whether the message must be ignored: it would count for a voter, but comes from another data directory. */
export function isImpostor(
  state: RaftState,
  from: NodeId,
  sender: Sender | undefined,
  message: Message,
): boolean {
  return (
    QUORUM_MESSAGES.has(message.type) && bindsOtherIncarnation(state.configuration, from, sender?.incarnation)
  );
}

/** Records which process replies for a member. A learner with a new data directory has its progress reset. */
export function recordSender(state: RaftState, from: NodeId, sender: Sender | undefined): void {
  let progress = state.progress.get(from);
  if (progress === undefined) return;
  if (progress.hasReplied && progress.sender?.incarnation !== sender?.incarnation) {
    progress = new Progress(state.log.lastIndex);
    state.progress.set(from, progress);
  }
  progress.sender = sender;
}

function firstEntry(state: RaftState): Cluster | undefined {
  if (state.options.incarnation === undefined) return undefined;
  if (!everyFollower(state, ({ isAlive, sender }) => isAlive && sender !== undefined)) return undefined;
  // A log of the first release has commands, but no cluster entry yet.
  return bindVoters(state, { bound: new Map(), begun: state.hasBegun }, state.voters);
}

function begunEntry(state: RaftState, cluster: Cluster): Cluster | undefined {
  const { index } = state.latestConfiguration;
  const isDurableOnAll =
    state.out.durableIndex >= index && everyFollower(state, ({ matchIndex }) => matchIndex >= index);
  return isDurableOnAll ? { ...cluster, begun: true } : undefined;
}

function everyFollower(state: RaftState, predicate: (progress: Progress) => boolean): boolean {
  return [...state.progress.values()].every(predicate);
}
