// The routes of results: a customer's by week, and the house's by day.
import { Type } from "typebox";
import { Consistency } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { Balance, closed, Count, Id } from "../../contract/scalars.ts";

export const WEEKS_MAX = 13;

const Day = Type.String({ minLength: 10, maxLength: 40, description: "a UTC date such as 2027-08-14" });
export const span = { from: Type.Optional(Day), to: Type.Optional(Day), consistency: Consistency };
export const tally = { result: Balance, staked: Count, bets: Count };

export const RESULT_ROUTES = {
  "GET /api/results": {
    summary: "Your results by week, newest first",
    description: "It counts like the club's leaderboard, but needs no rule.",
    query: closed({
      weeks: Type.Optional(Type.Integer({ minimum: 1, maximum: WEEKS_MAX, default: WEEKS_MAX })),
      consistency: Consistency,
    }),
    answer: closed({ items: Type.Array(closed({ week: Day, ...tally })) }),
    access: "user",
    scopes: ["bets", "read"],
  },
  "GET /api/admin/results": {
    summary: "The house's result of decided bets, by day and match",
    description:
      "It counts like the club's leaderboard, but needs no rule. It spans the UTC days with `from` ≤ day < " +
      "`to`: today by default, and 13 weeks at most.",
    query: closed(span),
    answer: closed({
      ...tally,
      items: Type.Array(
        closed({
          day: Day,
          ...tally,
          matches: Type.Array(closed({ fixtureId: Id, name: Type.String(), ...tally })),
          games: closed(tally),
          multiples: closed(tally),
        }),
      ),
    }),
    access: "admin",
    scopes: ["read"],
    staff: ["trader"],
  },
} as const satisfies Routes;
