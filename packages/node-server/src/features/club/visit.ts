// GET /api/visit: what has happened to a member since some time, and what they can do next.
import type { Book, UnixMillis, UserId } from "@quorumbook/betting-core";
import type { Static } from "typebox";
import { timeToWire } from "../../contract/times.ts";
import { marketName, roundAnswer, seasonAnswer } from "./answers.ts";
import { currentRound, hasResults, nextRound, type Round, roundsOf } from "./rounds.ts";
import type { VisitAnswer } from "./schemas.ts";
import { movementIn, rowOf, seasonTable } from "./tables.ts";

type Visit = Static<typeof VisitAnswer>;

/** So many of the newest singles, and of the newest multiples, are looked at. */
const BETS_MAX = 200;
const ITEMS_MAX = 5;
const LACKING_MAX = 30;

export function visitAnswer(book: Book, userId: UserId, since: number, now: UnixMillis): Visit {
  const seasons = book.club.seasons();
  const rounds = roundsOf(book, now);
  const table = seasonTable(book, seasons.length);
  const current = currentRound(book, rounds);
  const last = rounds.findLast((round) => round.state === "over" && hasResults(book, round));
  const next = nextRound(rounds);
  const own = rowOf(table, userId);
  const lastSeason = seasons.at(-2);
  return {
    at: timeToWire(now),
    season: seasons.length,
    members: table.length,
    own: {
      ...own,
      seasonRank: own.rank,
      moved: current === undefined ? null : movementIn(book, rounds, current, true)(userId).moved,
    },
    decided: decidedSince(book, userId, since),
    lastRound: last === undefined ? null : roundAnswer(book, last),
    lastSeason: lastSeason === undefined ? null : seasonAnswer(book, lastSeason),
    nextRound: next === undefined ? null : roundAnswer(book, next),
    ...lackingOf(book, userId, rounds, now),
  };
}

/** Counts the bets that a result has won or lost. A member knows of their own cash-outs. */
function decidedSince(book: Book, userId: UserId, since: number): Visit["decided"] {
  const isDecided = ({ status }: { readonly status: string }): boolean =>
    status === "won" || status === "lost";
  const singles = book.bets({ userId, limit: BETS_MAX }).items.flatMap((bet) => {
    const { gameId, label, payout, stake } = bet;
    const game = isDecided(bet) ? book.game(gameId) : undefined;
    if (game?.settledAt === undefined || game.settledAt <= since) return [];
    return [{ at: game.settledAt, item: { game: marketName(game), label, result: (payout ?? 0) - stake } }];
  });
  const multiples = book.multiples.list({ userId, limit: BETS_MAX }).items.flatMap((multiple) => {
    const { legs, payout, cost, settledAt } = multiple;
    const at = isDecided(multiple) ? (settledAt ?? 0) : 0;
    return at > since ? [{ at, item: { legs: legs.length, result: (payout ?? 0) - cost } }] : [];
  });
  const items = [...singles, ...multiples].sort((one, other) => other.at - one.at).map(({ item }) => item);
  return {
    won: items.filter(({ result }) => result > 0).length,
    lost: items.filter(({ result }) => result < 0).length,
    result: items.reduce((sum, { result }) => sum + result, 0),
    items: items.slice(0, ITEMS_MAX),
  };
}

/** The matches that take bets and have none of the member, up to the end of the next match's round. */
function lackingOf(
  book: Book,
  userId: UserId,
  rounds: readonly Round[],
  now: number,
): Pick<Visit, "isBettingOpen" | "lacking"> {
  const coming = book.club
    .matches()
    .filter(({ state, startsAt }) => state === "scheduled" && startsAt > now)
    .sort((one, other) => one.startsAt - other.startsAt);
  const picked = book.club.openMatchesOf(userId);
  const lacking: Visit["lacking"] = [];
  let until: number | undefined;
  for (const { id, startsAt } of coming) {
    if (startsAt > (until ?? startsAt) || lacking.length === LACKING_MAX) break;
    const fixture = book.fixture(id);
    if (fixture?.main?.status !== "open") continue;
    until ??= Math.max(startsAt, rounds.find(({ fixtureIds }) => fixtureIds.includes(id))?.lastStartsAt ?? 0);
    if (!picked.has(id)) lacking.push({ fixtureId: id, match: fixture.name, startsAt: timeToWire(startsAt) });
  }
  return { isBettingOpen: until !== undefined, lacking };
}
