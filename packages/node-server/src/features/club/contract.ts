// The routes of a club that plays for play money: its tables, seasons, picks and allowance.
import { Type } from "typebox";
import { Consistency, EmptyBody, IdParams, paging, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { Amount, Balance, closed, Count, Id, orNull, Text, Time, UserId } from "../../contract/scalars.ts";
import { span } from "../profit-by-day/contract.ts";
import {
  MovedStanding,
  PickAnswer,
  RoundAnswer,
  RoundId,
  SeasonAnswer,
  SeasonEnd,
  SeasonNumber,
  Standing,
  VisitAnswer,
} from "./schemas.ts";

const ownRead = { access: "user", scopes: ["bets", "read"] } as const;

export const CLUB_ROUTES = {
  "GET /api/table": {
    ...ownRead,
    summary: "The club's leaderboard, best first",
    description:
      "It needs the rule `table`, and counts the UTC days with `from` ≤ day < `to`. `own` is the " +
      "caller's row. docs/guides/seasons.md says how `result` is counted. With `competition`, it counts the singles on " +
      "the games and fixtures of that name, on all days.",
    scopes: ["bets", "read", "site"],
    query: closed({ ...span, competition: Type.Optional(Text), ...paging }),
    answer: closed({
      items: Type.Array(Standing),
      nextCursor: orNull(Type.String()),
      own: Standing,
    }),
  },
  "GET /api/allowance": {
    ...ownRead,
    summary: "What the allowance would give, and when",
    description: "`missing` is what it would give, and `dueAt` when the wait ends.",
    query: ReadQuery,
    answer: closed({
      amount: Amount,
      everyDays: Count,
      missing: Count,
      dueAt: orNull(Time),
    }),
  },
  "POST /api/allowance": {
    summary: "Fills your play money up to the allowance",
    body: EmptyBody,
    answer: closed({ amount: Count, balance: Balance, seq: Count }),
    access: "user",
    scopes: [],
    key: "optional",
    secondPerson: null,
  },
} as const satisfies Routes;

const season = Type.Optional(Type.With(SeasonNumber, { description: "The default is the present season" }));

export const SEASON_ROUTES = {
  "GET /api/seasons": {
    ...ownRead,
    summary: "The club's seasons with their winners, newest first",
    description: "It needs the rule `table`.",
    query: ReadQuery,
    answer: closed({ items: Type.Array(SeasonAnswer) }),
  },
  "GET /api/rounds": {
    ...ownRead,
    summary: "The rounds of a season with their winners, earliest first",
    description:
      "It needs the rule `table`. `current` is the last round with a result. Without one, it is the " +
      "running or the next round.",
    query: closed({ season, consistency: Consistency }),
    answer: closed({ season: Id, current: orNull(RoundId), items: Type.Array(RoundAnswer) }),
    compressed: true,
  },
  "GET /api/standings": {
    ...ownRead,
    summary: "The leaderboard of a season or a round, best first",
    description:
      "It needs the rule `table`. `own` is the caller's row. `seasonRank` is a member's rank in the season " +
      "after that round, and `moved` how far the member rose in it.",
    query: closed({ season, round: Type.Optional(RoundId), ...paging, consistency: Consistency }),
    answer: closed({
      items: Type.Array(MovedStanding),
      nextCursor: orNull(Type.String()),
      own: MovedStanding,
    }),
  },
  "GET /api/members/:id": {
    ...ownRead,
    summary: "A member's form, titles and picks",
    description: "It needs the rule `table`. `form` has the last ten rounds.",
    params: closed({ id: UserId }),
    query: ReadQuery,
    answer: closed({
      standing: Standing,
      roundsWon: Count,
      seasonsWon: Type.Array(Id),
      form: Type.Array(closed({ round: RoundAnswer, standing: Standing })),
      picks: Type.Array(PickAnswer),
    }),
  },
  "GET /api/fixtures/:id/picks": {
    ...ownRead,
    summary: "Who picked what, once the match has begun and the market is closed",
    description:
      "It needs play money and the rule `showPicks`. It lists the newest 200 singles and 200 accumulators, " +
      "and no leg of an archived accumulator. Only a single shows its stake, payout and status.",
    params: IdParams,
    query: ReadQuery,
    answer: closed({ items: Type.Array(PickAnswer) }),
  },
  "GET /api/visit": {
    ...ownRead,
    summary: "What you won and lost since a time, your rank, and the matches that lack your bet",
    description:
      "It needs the rule `table`. `decided` counts your newest 200 singles and 200 accumulators. `members` is " +
      "the number of ranked members.",
    query: closed({ since: Type.Optional(Time), consistency: Consistency }),
    answer: VisitAnswer,
  },
  "GET /api/admin/missing-picks": {
    summary: "How many open matches of a round lack each member's pick",
    description:
      "It takes the next round with open matches, unless `round` has some. In a season for money, it counts " +
      "matches without a bet.",
    query: closed({
      members: Type.Optional(
        Type.String({
          pattern: "^[^,]{1,128}(,[^,]{1,128}){0,49}$",
          description: "up to 50 ids, with commas",
        }),
      ),
      round: Type.Optional(RoundId),
      consistency: Consistency,
    }),
    answer: closed({
      round: orNull(RoundAnswer),
      matches: Count,
      nextStartsAt: orNull(Time),
      items: Type.Array(closed({ userId: UserId, missing: Count })),
    }),
    access: "admin",
    scopes: ["read"],
    staff: [],
  },
  "GET /api/admin/seasons/next": {
    summary: "What a new season would do",
    description:
      "`level` is the balance with which every member would begin. `end` says how the present season would end.",
    query: ReadQuery,
    answer: closed({
      season: Id,
      level: Count,
      isPossible: Type.Boolean(),
      openBets: Count,
      end: Type.Optional(SeasonEnd),
    }),
    access: "admin",
    scopes: ["read"],
    staff: [],
  },
  "POST /api/admin/seasons": {
    summary: "Starts a season, in which all balances begin level",
    description:
      "A retry with the same `season` changes nothing. No bet may be open. `voidOpen` voids up to " +
      "4 000 first; with more, send the request again. One log entry levels 1 024 accounts. Until all " +
      "are done, a bet gets `season_changing`. A season with the same kind of pick " +
      "takes over the picks and jokers on matches that have not begun.",
    body: closed({
      season: Type.With(SeasonNumber, { description: "The new season's number" }),
      voidOpen: Type.Optional(Type.Boolean({ description: "Voids the open bets first" })),
      clearPicks: Type.Optional(
        Type.Boolean({ description: "Clears the picks on matches that have not begun" }),
      ),
    }),
    answer: closed({ season: Id, changed: Type.Boolean() }),
    access: "admin",
    scopes: [],
    staff: [],
    key: "optional",
    secondPerson: "bankroll",
  },
} as const satisfies Routes;
