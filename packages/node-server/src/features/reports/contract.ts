// The lists that a licence asks an operator to keep (docs/guides/console.md), and what customers were refused.
import { Type } from "typebox";
import { Consistency, paging } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { Amount, closed, Count, Id, pageOf, Time, UserId } from "../../contract/scalars.ts";
import { BreakAnswer } from "../persons/contract.ts";

export const LARGE_WIN_DEFAULT = 100_000;

const LargeWin = closed({
  id: Id,
  userId: UserId,
  placedAt: Time,
  about: Type.String(),
  stake: Count,
  payout: Count,
  status: Type.String({ description: "won, or cashedOut for a cash-out" }),
});
export type LargeWin = Type.Static<typeof LargeWin>;

export const REFUSAL_DAYS_MAX = 31;

const Refusal = closed({
  kind: Type.Enum(["single", "multiple", "cashOut"]),
  code: Type.String({ description: "The code of the error" }),
  hasWaited: Type.Boolean({ description: "The book refused them at the end of their wait in play" }),
  count: Count,
});
export type Refusal = Type.Static<typeof Refusal>;

const read = { access: "admin", scopes: ["read"], staff: ["support"] } as const;

export const CUSTOMER_REPORT_ROUTES = {
  "GET /api/admin/reports/breaks": {
    ...read,
    summary: "The exclusions that hold now, oldest account first",
    query: closed({ cursor: paging.cursor, consistency: Consistency }),
    answer: pageOf(BreakAnswer),
  },
  "GET /api/admin/reports/large-wins": {
    ...read,
    summary: "Singles or accumulators that have paid much more than their stake, newest first",
    description:
      "Cash-outs count too. A request reads 50 000 rows at most, so a page can be empty before the end.",
    query: closed({
      of: Type.Optional(Type.Enum(["bets", "multiples"], { default: "bets" })),
      min: Type.Optional(
        Type.With(Amount, { default: LARGE_WIN_DEFAULT, description: "The least payout beyond the stake" }),
      ),
      from: Type.Optional(Type.With(Time, { description: "Only what was placed since this time" })),
      ...paging,
      consistency: Consistency,
    }),
    answer: pageOf(LargeWin),
  },
  "GET /api/admin/reports/refusals": {
    ...read,
    summary: "How many bets and cash-outs the book has refused, by reason",
    description:
      "Each node counts the requests of the whole book in its memory. After a restart, its count begins " +
      "at its last snapshot. A retried request counts once.",
    query: closed({
      days: Type.Optional(Type.Integer({ minimum: 1, maximum: REFUSAL_DAYS_MAX, default: REFUSAL_DAYS_MAX })),
      consistency: Consistency,
    }),
    answer: closed({
      since: Type.With(Time, { description: "When the count begins" }),
      requests: closed({ single: Count, multiple: Count, cashOut: Count }),
      items: Type.Array(Refusal, { description: "The most frequent first" }),
    }),
  },
} as const satisfies Routes;
