// The routes for gains of cash-outs that nobody has approved: see docs/rules/pending-money.md.
import { APPROVED_CUSTOMERS_MAX } from "@quorumbook/betting-core/internal";
import { Type } from "typebox";
import { ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Count, Id, Time, UserId } from "../../contract/scalars.ts";

export const CustomerGains = closed({
  userId: UserId,
  upTo: Type.Integer({ minimum: 0, description: "The log index of the newest gain" }),
  waiting: Type.Integer({ minimum: 0, description: "The sum of the gains that wait" }),
  gains: Type.Array(
    closed({
      betId: Type.Optional(Id),
      multipleId: Type.Optional(Id),
      cashOuts: Type.Integer({ minimum: 1, description: "Above 1, the item includes earlier cash-outs" }),
      at: Time,
      stake: Count,
      gain: Count,
      waits: Type.Boolean({ description: "The customer can neither stake nor withdraw it" }),
      pricedBy: Type.Optional(
        Type.Array(UserId, { description: "Who had a hand in the prices; absent if anybody may have" }),
      ),
    }),
  ),
});

export const GAINS_ROUTES = {
  "GET /api/admin/gains": {
    summary: "The gains of cash-outs that one person could have caused, and that nobody has approved",
    description:
      "A book counts them under the rule `pendingMoney`, if `bankroll` needs two admins. The gains that " +
      "do not wait add up to `allowed`, and one that would take this sum above `limit` waits. The list " +
      "has up to 200 customers, and first those whose gains wait.",
    query: ReadQuery,
    answer: closed({ limit: Count, allowed: Count, customers: Type.Array(CustomerGains) }),
    access: "admin",
    scopes: ["read"],
    staff: [],
  },
  "POST /api/admin/gains/approve": {
    summary: "Approves the gains of these customers' cash-outs",
    description:
      "It frees the gains that wait, and takes the others out of `allowed`. For `upTo`, send the highest " +
      "one of the customers that you have read, so that no later cash-out is covered. An admin who may " +
      "have had a hand in the prices needs a second one. To refuse a gain, void its cash-out.",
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
