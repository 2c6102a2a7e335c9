// The routes of a customer's own account: balance, payments, statement and limits.

import { ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { PaymentBookedAnswer } from "../payments/schemas.ts";
import {
  AmountBody,
  BalanceAnswer,
  BookedAnswer,
  LimitsAnswer,
  LimitsBody,
  LimitsQuery,
  TransactionsPage,
  TransactionsQuery,
} from "./schemas.ts";

export const ACCOUNT_ROUTES = {
  "GET /api/balance": {
    summary: "Your balance",
    description:
      "A user's first request opens the account with the welcome gift. docs/reference/betting-rules.md " +
      "says what is `withdrawable`. If withdrawing all of that would need a review, `withoutReview` is the most that needs none.",
    query: ReadQuery,
    answer: BalanceAnswer,
    access: "user",
    scopes: ["bets", "read"],
  },
  "POST /api/deposits": {
    summary: "Pays in; with a cashier it waits (202)",
    description:
      "A book accepts 4 × 10¹⁵ minor units in deposits. Beyond half of that, one account may deposit " +
      "0.01 % of the rest in 24 hours.",
    body: AmountBody,
    answer: BookedAnswer,
    waiting: PaymentBookedAnswer,
    status: 201,
    access: "user",
    scopes: [],
    key: "required",
    secondPerson: null,
  },
  "POST /api/withdrawals": {
    summary: "Pays out; with a cashier it waits (202)",
    description:
      "With a cashier, the money leaves the balance at once, and the customer can cancel only during a review, " +
      "or never under the rule `finalWithdrawals`. Where the " +
      "rule `payments` is `none`, withdrawals and deposits get `payments_off`.",
    body: AmountBody,
    answer: BookedAnswer,
    waiting: PaymentBookedAnswer,
    status: 201,
    access: "user",
    scopes: [],
    key: "required",
    secondPerson: null,
  },
  "GET /api/transactions": {
    summary: "Your ledger, newest first",
    description:
      "`seq` numbers the postings, and grows over all accounts. The rows of a new season have the " +
      "`cause` `welcome`, and may be negative. Their `season` is `start` where they level the " +
      "balance, and `offset` where they undo a correction of an earlier season.",
    query: TransactionsQuery,
    answer: TransactionsPage,
    access: "user",
    scopes: ["bets", "read"],
  },
  "GET /api/limits": {
    summary: "Your limits",
    description:
      "`remaining` is the tightest limit for a bet. Its `growsAt` says when more will be left, unless bets or results come first.",
    query: LimitsQuery,
    answer: LimitsAnswer,
    access: "user",
    scopes: ["bets", "read"],
  },
  "PUT /api/limits": {
    summary: "Replaces the limits: tighter at once, looser after 24 h",
    body: LimitsBody,
    answer: LimitsAnswer,
    access: "user",
    scopes: [],
    key: "optional",
    secondPerson: null,
    expensive: "limits",
  },
} as const satisfies Routes;
