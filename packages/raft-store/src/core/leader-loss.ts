// Explains to the operator why a node has lost its leader. No rule of Raft depends on it.
import type { Input } from "./effects.ts";
import type { RaftState } from "./raft-state.ts";

/** Why a leadership has ended, as one node saw it. */
export type LeaderLoss =
  /** All connections to the leader have closed. */
  | "disconnected"
  /** The leader has sent nothing for an election time-out, or its pulses have stopped too. */
  | "silent"
  /** The leader has handed over. */
  | "transfer"
  /** Another node has begun a newer term, and only that node knows why. */
  | "newer-term"
  /** This node has fenced itself. */
  | "fenced"
  /** This node led, and a majority did not respond. */
  | "no-quorum"
  /** This node led, and its disk was much slower than another voter's. */
  | "slow-disk"
  /** This node led, and was removed as a voter. */
  | "removed";

/** The timers of a node before a step, which a change of role resets. */
interface Timers {
  readonly silentTicks: number;
  readonly wasGone: boolean;
}

/** Why the step with this input has ended a leadership. */
export function leaderLossOf(state: RaftState, input: Input, before: Timers): LeaderLoss {
  if (state.resignedFor !== undefined) return state.resignedFor;
  if (state.fork !== undefined) return "fenced";
  const message = input.type === "message" ? input.message : undefined;
  if (message?.type === "TimeoutNow" || (message?.type === "RequestVote" && message.transfer))
    return "transfer";
  if (input.type === "gone" || before.wasGone) return state.goneAs;
  return input.type === "tick" || before.silentTicks >= state.options.electionTicks ? "silent" : "newer-term";
}
