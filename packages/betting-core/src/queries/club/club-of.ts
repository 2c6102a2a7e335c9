// Answers the queries of `club.ts`.

import { present } from "../../kernel/base/present.ts";
import { type BetId, trusted, type UnixMillis, type UserId } from "../../kernel/base/units.ts";
import { betsPage } from "../../features/lists/bets-page.ts";
import { isPlayMoney } from "../../features/club/follow-rules.ts";
import { isPointsOnly, keepsPicks } from "../../features/club/season-game.ts";
import { gamesWithOpenBets, levelOf, seasonRefusal } from "../../features/club/start-season.ts";
import { picksOf } from "../../features/multiples/multiple-record.ts";
import { pointsOf } from "../../features/points/points-of.ts";
import { seasonTable } from "../../features/leaderboards/season-table.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { stands } from "../../kernel/games/standing.ts";
import { groupOf } from "../../features/results/count-in-season.ts";
import { matchOf } from "../../features/results/count-result.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { PAGE_LIMIT_MAX } from "../../features/lists/paging.ts";
import { ClubMatches } from "./club-matches.ts";
import type { Club } from "./club.ts";
import { lastResultAt } from "./last-result-at.ts";
import { overdueResults } from "./overdue-results.ts";
import { picksOfMember, picksOnFixture, shownAfter } from "./shown-picks.ts";
import { tableStamp } from "./table-stamp.ts";

const OPEN_PAGES_MAX = 5;

export function clubOf(state: BookState): Club {
  const { seasons, seasonSums, results } = state;
  const matches = new ClubMatches(state);
  return {
    points: pointsOf(state),
    seasons: () =>
      Array.from(seasons.entries(), ([number, { startedAt }]) => ({
        number,
        startedAt: trusted<UnixMillis>(startedAt),
        endedAt: number === seasons.count ? null : trusted<UnixMillis>(seasons.get(number + 1)!.startedAt),
      })),
    nextSeason() {
      const number = Math.max(1, seasons.count) + 1;
      return { number, level: levelOf(state), ...present("refusal", seasonRefusal(state, number)) };
    },
    openBets: (most) => ({ singles: openSingles(state, most), multiples: openMultiples(state, most) }),
    get isPlayMoney() {
      return isPlayMoney(state);
    },
    get keepsPicks() {
      return keepsPicks(state);
    },
    get isPointsOnly() {
      return isPointsOnly(state);
    },
    get isPrivate() {
      return state.rules?.membersOnly === true;
    },
    disabledMembers: () =>
      Array.from(state.disabledMembers.entries(), ([account]) => state.accounts.nameOf(account)),
    overdue: (at) => overdueResults(state, matches.all(), Math.max(at, state.at)),
    get isLevelling() {
      return seasons.isLevelling;
    },
    matches: () => matches.all(),
    calendarStamp: () => matches.calendarStamp,
    lastResultAt: (fixtureIds, startedBy) => lastResultAt(state, fixtureIds, startedBy),
    beingPaid() {
      const games = [...state.settlements.list.map(({ game }) => game), ...state.multiplesIndex.queue];
      return new Set(games.map((id) => fixtureOf(state, id)));
    },
    get revision() {
      return results.revision + seasons.count + state.coupons.revision + state.adjustments.count;
    },
    tableStamp: (season, query = {}) => tableStamp(state, season, query),
    table: (season, query = {}) => seasonTable(state, season, query),
    hasResults: (season, fixtureId) => seasonSums.has(groupOf(season, fixtureId)),
    openMatchesOf: (id) => openMatchesOf(state, id),
    hasBetOn(id, fixtureIds) {
      const open = openMatchesOf(state, id);
      return fixtureIds.some((fixtureId) => open.has(fixtureId));
    },
    get showsPicks() {
      return shownAfter(state) !== undefined;
    },
    picksOn: (fixtureId, at) => picksOnFixture(state, fixtureId, Math.max(at, state.at)),
    picksOf: (id, at) => picksOfMember(state, id, Math.max(at, state.at)),
  };
}

function fixtureOf({ games }: BookState, gameId: number): number {
  return matchOf(games.get(gameId) as GameRecord);
}

function openSingles(state: BookState, most: number): BetId[] {
  const open: BetId[] = [];
  for (const game of [...gamesWithOpenBets(state)].sort((one, other) => one.text.id - other.text.id)) {
    for (let bet = game.lastBet; bet !== 0; bet = state.bets.previousOfGame.get(bet)) {
      if (open.length === most) return open;
      if (stands(state, game, bet)) open.push(trusted(bet));
    }
  }
  return open;
}

function openMultiples({ accounts, multiplesIndex }: BookState, most: number): number[] {
  const open: number[] = [];
  for (let account = 1; account <= accounts.count && open.length < multiplesIndex.count; account++) {
    for (const id of multiplesIndex.open.of(account)) {
      if (open.length === most) return open;
      open.push(id);
    }
  }
  return open;
}

function openMatchesOf(state: BookState, userId: UserId): Set<number> {
  const account = state.accounts.find(userId);
  const games: number[] = [];
  let cursor: number | null | undefined;
  for (let pages = 0; pages < OPEN_PAGES_MAX && cursor !== null; pages++) {
    const query = { userId, status: "open", limit: PAGE_LIMIT_MAX, ...present("cursor", cursor) } as const;
    const page = betsPage(state, query);
    games.push(...page.items.map(({ gameId }) => gameId));
    cursor = page.nextCursor;
  }
  const multiples = state.multiplesIndex.open.of(account);
  for (const id of multiples.slice(-OPEN_PAGES_MAX * PAGE_LIMIT_MAX))
    for (const { game, grade } of picksOf(state.multiples.held(id)!))
      if (grade === undefined) games.push(game);
  return new Set(games.map((id) => fixtureOf(state, id)));
}
