// The work that follows an entry. Work that would make one entry take long is done here, a slice at a time.

import type { Command } from "../commands.ts";
import type { NumberedBet } from "../features/bets/numbered-bet.ts";
import { canLevel, levelDue } from "../features/club/level.ts";
import { doTask } from "../features/freezes/failed-work.ts";
import { hashBeforeClosing } from "../features/games/note-closing.ts";
import { noteHand } from "../features/hands/note-hand.ts";
import type { Applied } from "../outcomes.ts";
import type { BookState } from "../state/book-state.ts";
import { givesWayTo, writeDueRows } from "../state/settlements/write-rows.ts";
import { orderEvents } from "./order-events.ts";

interface FollowUp {
  /** If so, every bet pays for `isDue`, which must then be quick and allocate nothing. */
  readonly followsBets: boolean;
  isDue(state: BookState, command: Command | NumberedBet, applied: Applied): boolean;
  /** @returns the entry's answer, with any events that the work has added */
  run(state: BookState, command: Command | NumberedBet, applied: Applied): Applied;
}

/** Their order is a rule of the book. */
const FOLLOW_UPS: readonly FollowUp[] = [
  // Note who has touched the prices of a match.
  {
    followsBets: false,
    isDue: (_state, _command, applied) => !applied.replayed,
    run(state, command, applied) {
      if (command.type !== "placeBet" && applied.outcome.status === "accepted")
        noteHand(state, command, applied.outcome);
      return applied;
    },
  },
  // Hash the history, which a draw will need when its betting closes.
  {
    followsBets: true,
    isDue: ({ draws }) => draws.open.size > 0,
    run(state, _command, applied) {
      doTask(state, "history", () => hashBeforeClosing(state));
      return applied;
    },
  },
  // Write the ledger rows of settled bets.
  {
    followsBets: true,
    isDue: (state, command, applied) =>
      !state.settlements.isEmpty && (mayWriteRows(command, applied) || isWaitingBet(state, command, applied)),
    run(state, { type }, applied) {
      doTask(state, "settlements", () => writeDueRows(state, type));
      return applied;
    },
  },
  // Level the balances for a new season.
  {
    followsBets: false,
    isDue: (state, command, applied) => canLevel(state) && mayWriteRows(command, applied),
    run(state, _command, applied) {
      state.events = [...applied.events];
      doTask(state, "seasons", () => levelDue(state));
      return { ...applied, events: orderEvents(state.events) };
    },
  },
];
const AFTER_A_BET = FOLLOW_UPS.filter(({ followsBets }) => followsBets);

export function followUp(state: BookState, command: Command | NumberedBet, applied: Applied): Applied {
  let answer = applied;
  for (const work of command.type === "placeBet" ? AFTER_A_BET : FOLLOW_UPS)
    if (work.isDue(state, command, answer)) answer = work.run(state, command, answer);
  return answer;
}

/**
 * A refusal and a repeat change nothing. The archive's commands only move rows, so that the ledger and the history are
 * the same with and without an archive.
 */
function mayWriteRows({ type }: Command | NumberedBet, { replayed, outcome }: Applied): boolean {
  return !replayed && outcome.status === "accepted" && type !== "storeSegment" && type !== "recallGame";
}

/** A bet in play is accepted by a later tick, but settling gives way when it arrives. */
function isWaitingBet(
  state: BookState,
  { type }: Command | NumberedBet,
  { replayed, outcome }: Applied,
): boolean {
  return !replayed && outcome.status === "waiting" && givesWayTo(state, type);
}
