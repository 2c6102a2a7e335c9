// Leadership transfer (thesis §3.10).
import type { NodeId } from "../units.ts";
import { isVoter } from "./configuration.ts";
import { mostCaughtUp } from "./membership.ts";
import type { RaftState } from "./raft-state.ts";

/** Starts a transfer. Proposals are refused meanwhile, so that the target can catch up. */
export function beginTransfer(state: RaftState, wanted: NodeId | undefined): void {
  if (state.role !== "leader") return;
  const to = wanted ?? mostCaughtUp(state);
  if (to === undefined || to === state.nodeId || !isVoter(state.configuration, to)) {
    state.out.event({ type: "TransferEnded", to: to ?? state.nodeId, reason: "impossible" });
    return;
  }
  // Without a deadline, an unreachable target would block writes forever.
  state.transfer = { to, expiresAt: state.ticks + state.options.electionTicks, sent: false };
}

/** Once at the end of each step: the target campaigns as soon as it holds our whole log. */
export function advanceTransfer(state: RaftState): void {
  const { transfer } = state;
  if (state.role !== "leader" || transfer === undefined || transfer.sent) return;
  if (state.progress.get(transfer.to)?.matchIndex !== state.log.lastIndex) return;
  transfer.sent = true;
  state.timeoutNowSent = true;
  state.out.message(transfer.to, { type: "TimeoutNow", term: state.currentTerm });
}

/** After a failed transfer, this leader takes writes again. */
export function expireTransfer(state: RaftState): void {
  if (state.transfer === undefined || state.ticks < state.transfer.expiresAt) return;
  state.out.event({ type: "TransferEnded", to: state.transfer.to, reason: "expired" });
  state.transfer = undefined;
}
