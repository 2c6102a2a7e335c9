// Proposals: the leader appends them, and other nodes forward them to the leader.
import type { LogIndex, NodeId, UnixMillis } from "../units.ts";
import type { Input } from "./effects.ts";
import { ENTRY_OVERHEAD_BYTES } from "./entry.ts";
import { lacksSpace } from "./low-space.ts";
import type { Forward, ForwardRejected, ForwardRejectedReason, Proposal } from "./messages.ts";
import type { RaftState } from "./raft-state.ts";
import { appendAsLeader } from "./roles.ts";
import { Run } from "./run.ts";
import { EntryRuns } from "./run-list.ts";
import { SeenSeqs } from "./seen-seqs.ts";

/** Well below the frame size that every node accepts, however many commands this node may have in flight. */
const FORWARD_BYTES_MAX = 16 << 20;

/** Handles local proposals. `proposals.ts` explains the outcomes `sent` and `refused`. */
export function propose(state: RaftState, input: Extract<Input, { type: "propose" }>): void {
  const { proposals, settledBelow, now, resendIn } = input;
  if (resendIn !== undefined && resendIn !== state.currentTerm) return;
  const term = state.currentTerm;
  const { session } = state.options;
  if (state.role === "leader") {
    const { accepted, refused, reason } = appendProposals(state, session, settledBelow, proposals, now);
    for (const seq of accepted) state.out.proposal({ seq, outcome: "sent", term });
    for (const seq of refused) state.out.proposal({ seq, outcome: "refused", term, reason });
  } else if (state.leader !== null) {
    for (const batch of batchesOf(proposals))
      state.out.message(state.leader, { type: "Forward", term, session, settledBelow, proposals: batch });
    for (const { seq } of proposals) state.out.proposal({ seq, outcome: "sent", term });
  } else if (resendIn === undefined) {
    for (const { seq } of proposals) {
      state.out.proposal({ seq, outcome: "refused", term, reason: "no-leader" });
    }
  }
}

/** Cuts the proposals into lists that fit in one message. A longer command travels alone. */
function batchesOf(proposals: readonly Proposal[]): Proposal[][] {
  const batches: Proposal[][] = [];
  let bytesLeft = 0;
  for (const proposal of proposals) {
    const bytes = proposal.data.length + ENTRY_OVERHEAD_BYTES;
    if (bytes > bytesLeft) {
      batches.push([]);
      bytesLeft = FORWARD_BYTES_MAX;
    }
    batches.at(-1)?.push(proposal);
    bytesLeft -= bytes;
  }
  return batches;
}

/**
 * Handles a follower's commands. Only the leader of the message's term accepts or refuses them, because only it can
 * detect duplicates. Other nodes do not reply; the sender learns the outcome from its own log.
 */
export function handleForward(state: RaftState, from: NodeId, message: Forward, now: UnixMillis): void {
  if (state.role !== "leader" || message.term !== state.currentTerm) return;
  // A removed node keeps its connection, and may not have learned of its removal.
  if (!state.progress.has(from)) return;
  const { session, settledBelow, proposals } = message;
  const { refused, reason } = appendProposals(state, session, settledBelow, proposals, now);
  const seen = state.sessions.get(session);
  for (const seq of refused) seen?.refuse(seq, reason);
  if (seen?.hasRefused !== true) return;
  // Repeat earlier refusals too: a resend means that the sender did not receive them.
  const refusals = Map.groupBy(proposals, ({ seq }) => seen.refusalOf(seq));
  for (const [refusal, group] of refusals) {
    if (refusal === undefined) continue;
    const seqs = group.map(({ seq }) => seq);
    state.out.message(from, {
      type: "ForwardRejected",
      term: state.currentTerm,
      session,
      seqs,
      reason: refusal,
    });
  }
}

export function handleForwardRejected(state: RaftState, message: ForwardRejected): void {
  if (message.session !== state.options.session) return;
  const { term, reason } = message;
  for (const seq of message.seqs) state.out.proposal({ seq, outcome: "refused", term, reason });
}

interface AppendResult {
  readonly accepted: number[];
  readonly refused: number[];
  readonly reason: ForwardRejectedReason;
}

function appendProposals(
  state: RaftState,
  session: number,
  settledBelow: number,
  proposals: readonly Proposal[],
  now: UnixMillis,
): AppendResult {
  const fresh = deduplicate(state, session, settledBelow, proposals);
  const seqs = fresh.map((proposal) => proposal.seq);
  // In both cases the proposer keeps the commands and sends them again.
  if (state.transfer !== undefined || !state.hasBegun)
    return { accepted: [], refused: seqs, reason: "transferring" };
  if (lacksSpace(state)) return { accepted: [], refused: seqs, reason: "low-space" };
  if (state.uncommittedBytes > state.options.uncommittedBytesMax) {
    return { accepted: [], refused: seqs, reason: "overloaded" };
  }
  const at = Math.max(now, state.log.lastAt ?? state.snapshot?.at ?? 0) as UnixMillis;
  for (let from = 0; from < fresh.length;) {
    const to = endOfRun(fresh, from);
    const head = {
      index: (state.log.lastIndex + 1) as LogIndex,
      term: state.currentTerm,
      at,
      type: "command",
      session,
      seq: (fresh[from] as Proposal).seq,
    } as const;
    appendAsLeader(
      state,
      new EntryRuns([
        Run.joining(
          head,
          fresh.slice(from, to).map(({ data }) => data),
        ),
      ]),
    );
    from = to;
  }
  return { accepted: seqs, refused: [], reason: "overloaded" };
}

/** The end (exclusive) of the proposals with consecutive seqs that start at `from`. */
function endOfRun(proposals: readonly Proposal[], from: number): number {
  const first = (proposals[from] as Proposal).seq;
  let to = from + 1;
  while (proposals[to]?.seq === first + to - from) to += 1;
  return to;
}

/**
 * Drops proposals already seen in this term. Refused proposals count as seen: a later copy must not be appended after
 * its sender has received the refusal.
 */
function deduplicate(
  state: RaftState,
  session: number,
  settledBelow: number,
  proposals: readonly Proposal[],
): readonly Proposal[] {
  let seen = state.sessions.get(session);
  if (seen === undefined) {
    seen = new SeenSeqs();
    state.sessions.set(session, seen);
  }
  seen.settle(settledBelow);
  const fresh: Proposal[] = [];
  for (const proposal of proposals) if (seen.add(proposal.seq)) fresh.push(proposal);
  return fresh;
}
