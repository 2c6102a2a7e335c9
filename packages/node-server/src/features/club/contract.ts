// The routes of a club that plays for play money: its table and its allowance.
import { Type } from "typebox";
import { EmptyBody, paging, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { Amount, Balance, closed, Count, Id, orNull, Time, UserId } from "../../contract/scalars.ts";
import { span, tally } from "../results/contract.ts";

const Standing = closed({ rank: orNull(Id), userId: UserId, ...tally });
const ownRead = { access: "user", scopes: ["bets", "read"] } as const;

export const CLUB_ROUTES = {
  "GET /api/table": {
    ...ownRead,
    summary: "The club's table, the best first",
    query: closed({ ...span, ...paging }),
    answer: closed({
      items: Type.Array(Standing),
      nextCursor: orNull(Type.String()),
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
