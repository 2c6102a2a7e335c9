// Ends a club's season and starts the next one. `level.ts` moves the money.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { added, fieldsOf, flag, number } from "../../kernel/base/bytes/layout.ts";
import { WELCOME_DEBT_MAX } from "../../kernel/base/money.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { isWithdrawn } from "../../kernel/games/standing.ts";
import { SEASONS_MAX } from "../results/seasons-table.ts";
import { beginFirstSeason, isPlayMoney, newestBets } from "./follow-rules.ts";
import { isLevellingDue } from "./level.ts";
import { carryPicks, chooseGame, dropUnplayed, keepsPicks } from "./season-game.ts";

/** Every balance becomes the welcome gift, debts too, and every allowance is due again. No bet may be open. */
export interface StartSeason extends Envelope {
  readonly type: "startSeason";
  /** The number of the new season, so that a second press starts no third. A book begins in season 1. */
  readonly season: number;
  /** Clears the picks on matches that have not begun. A new season of the same game otherwise takes them over. */
  readonly clearPicks?: boolean;
}

export const startSeason: Declaration<StartSeason, Changed> = {
  type: "startSeason",
  since: SINCE.seasons,
  actor: "any",
  body: fieldsOf({ season: number, clearPicks: added(SINCE.keptPicks, flag) }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: "welcome",
  subjects: "book",

  hasTrial: true,
  decide(state, { type, actor, season, clearPicks }, trialAt) {
    const { seasons, accounts } = state;
    const next = Math.max(1, seasons.count) + 1;
    if (season < next && season > 1) return 0;
    const refusal = seasonRefusal(state, season);
    if (refusal !== undefined) return refusal;
    if (isBusy(state) || !gamesWithOpenBets(state).next().done) return { code: "bets_open" };
    if (trialAt !== undefined) return 0;
    beginFirstSeason(state);
    const keeps = clearPicks !== true && keepsPicks(state);
    const dropped = dropUnplayed(state);
    const level = levelOf(state);
    seasons.put(season, { startedAt: state.at, after: newestBets(state), level, unlevelled: accounts.count });
    chooseGame(state);
    if (keeps) carryPicks(state, dropped);
    state.note(type, { actor, after: { season, level } });
    return 1;
  },

  answer: changedOrNot,
};

/** Why the season cannot start, even when no bet is open. */
export function seasonRefusal(state: BookState, season: number) {
  const { seasons, accounts, counters } = state;
  const next = Math.max(1, seasons.count) + 1;
  if (!isPlayMoney(state)) return { code: "not_play_money" } as const;
  if (season !== next) return invalid("season", `must be ${next}, the number of the next season`);
  if (season > SEASONS_MAX) return invalid("season", `must be at most ${SEASONS_MAX}`);
  // Gifts stop where the house's debt would make its sums inexact.
  return counters.house + counters.balances - levelOf(state) * accounts.count < -WELCOME_DEBT_MAX
    ? invalid("season", "would cost more than the house can owe. Lower the welcome gift")
    : undefined;
}

/** What a member has at the start of a season: the same as a new member. */
export function levelOf({ counters, rules }: BookState): number {
  return counters.welcomeBalance || (rules?.allowance?.amount ?? 0);
}

/** Yields the games on which a single is open, in no fixed order. */
export function* gamesWithOpenBets({ games }: BookState): Generator<GameRecord> {
  for (const id of games.withBets) {
    const game = games.get(id) as GameRecord;
    if (game.betCounts.some((count, at) => count > 0 && !isWithdrawn(game, at))) yield game;
  }
}

/** Whether a multiple is open, a request waits, a subsidy is out, or a result is still being paid. */
function isBusy(state: BookState): boolean {
  const { multiplesIndex, settlements, subsidies, waiting } = state;
  const [request] = waiting.all();
  return (
    multiplesIndex.count + multiplesIndex.queue.length > 0 ||
    request !== undefined ||
    [...subsidies.entries()].some(([, { end }]) => end === undefined) ||
    !settlements.isEmpty ||
    isLevellingDue(state)
  );
}
