// The routes of results: a customer's by week, the house's by day, and the club's table and allowance.
import { Type } from "typebox";
import { Consistency, EmptyBody, paging, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { Amount, Balance, closed, Count, Id, Time, UserId } from "../../contract/scalars.ts";

export const WEEKS_MAX = 13;

const Day = Type.String({ minLength: 10, maxLength: 40, description: "a UTC date such as 2027-08-14" });
const span = { from: Type.Optional(Day), to: Type.Optional(Day), consistency: Consistency };
const tally = { result: Balance, staked: Count, bets: Count };
const Standing = closed({ rank: Type.Union([Id, Type.Null()]), userId: UserId, ...tally });
const ownRead = { access: "user", scopes: ["bets", "read"] } as const;

export const RESULT_ROUTES = {
  "GET /api/results": {
    ...ownRead,
    summary: "Own results by week, newest first",
    query: closed({
      weeks: Type.Optional(Type.Integer({ minimum: 1, maximum: WEEKS_MAX, default: WEEKS_MAX })),
      consistency: Consistency,
    }),
    answer: closed({ items: Type.Array(closed({ week: Day, ...tally })) }),
  },
  "GET /api/admin/results": {
    summary: "The house's result of decided bets, by day and match",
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
  "GET /api/table": {
    ...ownRead,
    summary: "The club's table, the best first",
    query: closed({ ...span, ...paging }),
    answer: closed({
      items: Type.Array(Standing),
      nextCursor: Type.Union([Type.String(), Type.Null()]),
      own: Standing,
    }),
  },
  "GET /api/allowance": {
    ...ownRead,
    summary: "What the allowance would give, and when",
    query: ReadQuery,
    answer: closed({
      amount: Amount,
      everyDays: Count,
      missing: Count,
      dueAt: Type.Union([Time, Type.Null()]),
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
