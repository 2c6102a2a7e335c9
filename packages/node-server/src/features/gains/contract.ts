// The routes for gains that nobody has approved: see docs/reference/withdrawal-checks.md.
import { APPROVED_CUSTOMERS_MAX } from "@quorumbook/betting-core/internal";
import { Type } from "typebox";
import { ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Count, Id, Odds, Time, UserId } from "../../contract/scalars.ts";

export const CustomerGains = closed({
  userId: UserId,
  upTo: Type.Integer({ minimum: 0, description: "The log index of the newest gain" }),
  waiting: Type.Integer({ minimum: 0, description: "The sum of the gains that wait" }),
  gains: Type.Array(
    closed({
      betId: Type.Optional(Id),
      multipleId: Type.Optional(Id),
      cashOuts: Type.Integer({ minimum: 0, description: "Above 1, the item includes earlier cash-outs" }),
      wins: Type.Integer({ minimum: 0, description: "The same for bets that have won. One of the two is 0" }),
      at: Time,
      stake: Count,
      gain: Count,
      waits: Type.Boolean({ description: "The customer can neither stake nor withdraw it" }),
      pricedBy: Type.Optional(
        Type.Array(UserId, { description: "Who had a hand in the prices; absent if anybody may have" }),
      ),
      movedOdds: Type.Optional(
        closed(
          { gameId: Id, odds: Odds, usual: Odds },
          { description: "It is unusual: the bet took `odds` on an outcome that also stood at `usual`" },
        ),
      ),
      streak: Type.Optional(
        Type.Integer({
          minimum: 0,
          description: "It is unusual: the person had already made this profit within seven days",
        }),
      ),
    }),
  ),
});

export const GAINS_ROUTES = {
  "GET /api/admin/gains": {
    summary: "The gains that one person could have caused, and that nobody has approved",
    description:
      "A book counts them under `reviewGains`, and under `pendingMoney` if `bankroll` needs two admins and `reviewProfit` is off. " +
      "The gains that do not wait add up to `allowed`, and one that would take this sum above `limit` waits. The list " +
      "has up to 200 customers, and first those whose gains wait.",
    query: ReadQuery,
    answer: closed({ limit: Count, allowed: Count, customers: Type.Array(CustomerGains) }),
    access: "admin",
    scopes: ["read"],
    staff: [],
  },
  "POST /api/admin/gains/approve": {
    summary: "Approves the gains of these customers",
    description:
      "It frees the gains that wait, and takes the others out of `allowed`. For `upTo`, send the highest " +
      "one of the customers that you have read, so that no later gain is covered. If `bankroll` needs two admins, " +
      "so does an unusual gain, or one whose prices the caller may have made. To refuse a gain, void its bet or cash-out.",
    body: closed({
      userIds: Type.Array(UserId, { minItems: 1, maxItems: APPROVED_CUSTOMERS_MAX }),
      upTo: Count,
    }),
    answer: closed({ changed: Type.Boolean() }),
    access: "admin",
    scopes: [],
    staff: [],
    key: "optional",
    secondPerson: "ifRisky",
  },
} as const satisfies Routes;
