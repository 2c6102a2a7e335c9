// Which matches should have a result by now, and how much of a member's money waits for them.

import { sportOf } from "../../markets/sport.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { openCostOf } from "../due/unsold.ts";
import { standingStakeOf, stands } from "../../kernel/games/standing.ts";
import { matchOf } from "../results/count-result.ts";
import { isOver } from "../fixtures/fixtures-table.ts";
import { gamesWithOpenBets } from "./start-season.ts";

const FOOTBALL_MS = 2 * 3_600_000;
/** For other sports, and while a live score says that play continues. */
const LONG_MATCH_MS = 4 * 3_600_000;

/** Whether the match should have ended, and has no result. A question for the season is never overdue. */
export function isOverdue({ fixtures, games }: BookState, fixtureId: number, at: number): boolean {
  const fixture = fixtureId === 0 ? undefined : fixtures.get(fixtureId);
  if (fixture?.participants.length !== 2 || isOver(fixture) || fixture.facts?.state === "postponed")
    return false;
  const { startsAt, live, gameIds } = fixture;
  const isLong = sportOf(fixture) !== "football" || (live !== undefined && live.phase !== "ended");
  if (at < startsAt + (isLong ? LONG_MATCH_MS : FOOTBALL_MS)) return false;
  const waitsForScore = (id: number): boolean => {
    const game = games.isArchived(id) ? undefined : games.get(id);
    return game?.result === null && game.trading?.kind?.type !== "outright";
  };
  return gameIds.length === 0 || gameIds.some(waitsForScore);
}

/** The account's open stakes on overdue matches. One overdue leg is enough for a multiple, which may be lost already. */
export function overdueStakeOf(state: BookState, account: number, at: number): number {
  const { bets, games, multiples, multiplesIndex } = state;
  let sum = 0;
  for (const game of gamesWithOpenBets(state)) {
    if (!isOverdue(state, matchOf(game), at)) continue;
    for (let bet = game.lastBet; bet !== 0; bet = bets.previousOfGame.get(bet))
      if (state.ownerOf(bet) === account && stands(state, game, bet)) sum += standingStakeOf(state, bet);
  }
  for (const id of multiplesIndex.open.of(account)) {
    const multiple = multiples.held(id)!;
    const open = multiple.parts
      .flat()
      .flatMap(({ picks }) => picks.filter(({ grade }) => grade === undefined));
    if (open.some(({ game }) => isOverdue(state, matchOf(games.get(game)!), at))) sum += openCostOf(multiple);
  }
  return sum;
}
