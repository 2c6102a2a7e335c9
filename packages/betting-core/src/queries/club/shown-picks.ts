// The picks that members may see of each other. This file alone decides that: `isShown` for a market, and `shownAfter`
// for a bet.

import { present } from "../../kernel/base/present.ts";
import { trusted, type UserId } from "../../kernel/base/units.ts";
import { betsPage } from "../../features/lists/bets-page.ts";
import { isPlayMoney } from "../../features/club/follow-rules.ts";
import { statusAt } from "../../kernel/games/stops.ts";
import type { MultipleRecord } from "../../features/multiples/multiple-record.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { BetMark } from "../../features/results/seasons-table.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { hasReallyBegun } from "../../features/fixtures/pick-times.ts";
import { PAGE_LIMIT_MAX } from "../../features/lists/paging.ts";
import type { BetDetailView } from "../../kernel/views.ts";
import type { ShownPick } from "./club.ts";

/** A match shows this many singles and this many multiples. A member's page looks at as many of that member's. */
const BETS_MAX = PAGE_LIMIT_MAX;

/** Only bets after these are shown. Undefined in a book whose bets are private. */
export function shownAfter(state: BookState): BetMark | undefined {
  return isPlayMoney(state) ? state.picksShown.get(1) : undefined;
}

export function picksOnFixture(state: BookState, fixtureId: number, at: number): ShownPick[] {
  const after = shownAfter(state);
  if (after === undefined) return [];
  const ids = state.fixtures.get(fixtureId)?.gameIds ?? [];
  const games = new Set<number>(ids.filter((id) => isShown(state, id, at)));
  const bets: BetDetailView[] = [];
  for (const gameId of ids) {
    if (games.has(gameId) && bets.length < BETS_MAX)
      bets.push(...betsPage(state, { gameId, limit: BETS_MAX - bets.length }).items);
  }
  const multiples = new Set(
    [...games].flatMap((game) => [...state.multiplesIndex.idsIn(game).subarray(-BETS_MAX)]),
  );
  const legs = [...multiples]
    .filter((id) => id > after.multiple)
    .sort((one, other) => other - one)
    .slice(0, BETS_MAX)
    .flatMap((id) => legsOf(state, state.multiples.held(id), (game) => games.has(game)));
  return [...bets.flatMap((bet) => singleOf(state, bet, after)), ...legs];
}

export function picksOfMember(state: BookState, userId: UserId, at: number): ShownPick[] {
  const after = shownAfter(state);
  if (after === undefined) return [];
  const picks = betsPage(state, { userId, limit: BETS_MAX })
    .items.filter(({ gameId }) => isShown(state, gameId, at))
    .flatMap((bet) => singleOf(state, bet, after));
  let id = state.newestMultiples.get(state.accounts.find(userId))?.id ?? 0;
  for (let left = BETS_MAX; left > 0 && id > after.multiple; left--) {
    const multiple = state.multiples.held(id);
    picks.push(...legsOf(state, multiple, (game) => isShown(state, game, at)));
    id = multiple?.previous ?? 0;
  }
  const startOf = ({ fixtureId }: ShownPick): number => state.fixtures.get(fixtureId)!.startsAt;
  return picks.sort((one, other) => startOf(other) - startOf(one) || other.fixtureId - one.fixtureId);
}

function isShown(state: BookState, gameId: number, at: number): boolean {
  if (state.archive.isGameForgotten(gameId)) return false;
  const game = state.games.get(gameId) as GameRecord;
  const fixture = state.fixtures.of(game);
  if (fixture === undefined || !hasReallyBegun(fixture, at)) return false;
  const status = statusAt(state, game, at);
  return status === "closed" || status === "settled";
}

function singleOf(state: BookState, bet: BetDetailView, after: BetMark): ShownPick[] {
  const { id, userId, gameId, odds, grade, stake, payout, status } = bet;
  if (state.departures.originalOf(id) <= after.bet || bet.replacedBy !== undefined) return [];
  const pick = pickOf(state, userId, gameId, state.bets.outcome.get(id));
  return [{ ...pick, odds, ...present("grade", grade), single: { stake, payout, status } }];
}

/** A multiple that has left memory shows no legs. */
function legsOf(
  state: BookState,
  multiple: MultipleRecord | undefined,
  isWanted: (game: number) => boolean,
): ShownPick[] {
  if (multiple === undefined || multiple.isVoidedByHand) return [];
  const userId = state.accounts.nameOf(multiple.account);
  return multiple.parts[0]!.flatMap(({ odds, picks }) =>
    picks
      .filter(({ game }) => isWanted(game))
      .map(({ game, position, grade }) =>
        Object.assign(
          pickOf(state, userId, game, position),
          present("odds", picks.length === 1 ? odds : undefined),
          present("grade", grade),
        ),
      ),
  );
}

function pickOf({ games }: BookState, userId: UserId, gameId: number, position: number): ShownPick {
  const { text, trading } = games.get(gameId) as GameRecord;
  const label = text.labels[position] as string;
  return { userId, fixtureId: trading!.fixture, gameId: trusted(gameId), position, label };
}
