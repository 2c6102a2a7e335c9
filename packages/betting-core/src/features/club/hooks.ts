// Where a club's seasons meet the kernel.

import type { BookState } from "../../all-features/book-state.ts";
import type { Command } from "../../all-features/commands.ts";
import type { BookEvent } from "../../all-features/events.ts";
import type { TickWork } from "../../kernel/apply/expire.ts";
import { doTask } from "../../kernel/apply/failed-work.ts";
import { type FollowUp, mayWriteRows } from "../../kernel/apply/follow-ups.ts";
import { orderedEvents } from "../../kernel/apply/order-events.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { canLevel, levelDue } from "./level.ts";

export function refuseWhileLevelling({ seasons }: BookState): Rejection | undefined {
  return seasons.isLevelling ? { code: "season_changing" } : undefined;
}

/** Levels the balances for a new season. */
export const LEVEL_BALANCES: FollowUp<BookState, Command> = {
  followsBets: false,
  isDue: (state, command, applied) => canLevel(state) && mayWriteRows(state, command, applied),
  run(state, _command, applied) {
    state.events = [...applied.events] as BookEvent[];
    doTask(state, "seasons", () => levelDue(state));
    return { ...applied, events: orderedEvents(state) };
  },
};

/** The follow-up of the tick does the work. */
export const FINISH_LEVELLING: TickWork<BookState> = { isDue: canLevel };
