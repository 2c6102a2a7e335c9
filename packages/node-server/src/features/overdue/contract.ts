// The routes by which a club's members supply the results that its source lacks.
import { Type } from "typebox";
import { IdParams, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, UserId } from "../../contract/scalars.ts";
import { Facts, FixtureAnswer } from "../fixtures/schemas.ts";

export const OVERDUE_ROUTES = {
  "GET /api/overdue-results": {
    summary: "The matches that lack their result, and what members propose",
    description:
      "It lists up to 50 matches: those with a proposal first, and then the latest. The result that most " +
      "members propose comes first. The list is empty unless the book has play money.",
    query: ReadQuery,
    answer: closed({
      items: Type.Array(
        closed({
          fixture: FixtureAnswer,
          proposals: Type.Array(closed({ facts: Facts, userIds: Type.Array(UserId) })),
        }),
      ),
    }),
    access: "user",
    scopes: ["bets", "read"],
    compressed: true,
  },
  "PUT /api/fixtures/:id/proposal": {
    summary: "Proposes the result of an overdue match",
    description:
      "It needs play money, and replaces your earlier proposal. Nothing is settled until an admin records the facts.",
    params: IdParams,
    body: closed({ facts: Type.Omit(Facts, ["startsAt", "partial"], { additionalProperties: false }) }),
    answer: closed({ changed: Type.Boolean() }),
    access: "user",
    scopes: [],
    key: "optional",
    secondPerson: null,
  },
} as const satisfies Routes;
