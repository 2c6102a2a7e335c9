// The work that follows an entry. Work that would make one entry take long is done here, a slice at a time.

import { SINCE } from "../base/versions.ts";
import type { NumberedBet } from "../bets/numbered-bet.ts";
import { writeDueRows } from "../settlement/write-rows.ts";
import type { KernelState } from "../state.ts";
import type { AnyApplied } from "./applied.ts";
import type { AnyCommand } from "./declaration.ts";
import { doTask } from "./failed-work.ts";

export interface FollowUp<State = KernelState, Command = AnyCommand> {
  /** If so, every bet pays for `isDue`, which must then be quick and allocate nothing. */
  readonly followsBets: boolean;
  isDue(state: State, command: Command | NumberedBet, applied: AnyApplied): boolean;
  /** @returns the entry's answer, with any events that the work has added */
  run(state: State, command: Command | NumberedBet, applied: AnyApplied): AnyApplied;
}

export function followUp(
  state: KernelState,
  command: AnyCommand | NumberedBet,
  applied: AnyApplied,
): AnyApplied {
  const isBet = command.type === "placeBet";
  let answer = applied;
  for (const work of state.features.followUps)
    if ((work.followsBets || !isBet) && work.isDue(state, command, answer))
      answer = work.run(state, command, answer);
  return answer;
}

/** Writes the ledger rows of settled bets. */
export const WRITE_SETTLED_ROWS: FollowUp = {
  followsBets: true,
  isDue: (state, command, applied) =>
    !state.settlements.isEmpty &&
    (mayWriteRows(state, command, applied) || isWaitingBet(state, command, applied)),
  run(state, command, applied) {
    doTask(state, "settlements", () =>
      writeDueRows(state, command.type === "expire", givesWayTo(state, command)),
    );
    return applied;
  },
};

/** A refusal and a repeat change nothing, and housekeeping only moves rows. */
export function mayWriteRows(
  { features }: KernelState,
  command: AnyCommand | NumberedBet,
  { replayed, outcome }: AnyApplied,
): boolean {
  return !replayed && outcome.status === "accepted" && features.commands.countsAs(command) !== "housekeeping";
}

/** A bet in play is accepted by a later tick, but settling gives way when it arrives. */
function isWaitingBet(
  state: KernelState,
  command: AnyCommand | NumberedBet,
  { replayed, outcome }: AnyApplied,
): boolean {
  return !replayed && outcome.status === "waiting" && givesWayTo(state, command);
}

function givesWayTo({ version, features }: KernelState, command: AnyCommand | NumberedBet): boolean {
  return version >= SINCE.settlingGivesWay && features.commands.countsAs(command) === "bet";
}
