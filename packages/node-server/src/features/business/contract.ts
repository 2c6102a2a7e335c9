// The routes that show how the business is doing: see docs/guides/reports.md.
import { REPORT_FIGURES, type ReportFigure } from "@quorumbook/betting-core/internal";
import { Type } from "typebox";
import { Consistency, paging } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import {
  Balance,
  closed,
  Count,
  Id,
  Index,
  OPEN_LIST,
  orNull,
  pageOf,
  Time,
  UserId,
} from "../../contract/scalars.ts";
import { Currency } from "../house/schemas.ts";

export const RECENT_DAYS = 30;

const Day = Type.String({ pattern: "^\\d{4}-\\d\\d-\\d\\d$", description: "a date such as 2027-08-14" });
const Days = Type.Optional(Type.Integer({ minimum: 1, maximum: 3_660 }));
const CustomerState = Type.Enum(["active", "unverified", "onBreak", "blocked", "inDebt", "limited"]);

const progress = Type.Number({
  minimum: 0,
  maximum: 1,
  description:
    "While this is below 1, the node is still adding up the ledger. Repeat the request to continue",
});
const total = Type.With(Count, { description: "How many rows all pages have" });
const sorted = {
  order: Type.Optional(Type.Enum(["desc", "asc"], { default: "desc" })),
  cursor: Type.Optional(
    Type.String({
      pattern: "^-?[0-9]{1,16}_-?[0-9]{1,10}$",
      description: "the nextCursor of the previous page",
    }),
  ),
  consistency: Consistency,
};
const figures = {
  bets: Count,
  turnover: Type.With(Count, { description: "The stakes of the bets that were placed" }),
  settled: Type.With(Balance, {
    description: "The stakes that were settled or cashed out, and not just returned",
  }),
  result: Type.With(Balance, { description: "What the house has won on those, with corrections" }),
  deposits: Type.With(Balance, { description: "Deposits less chargebacks" }),
  withdrawals: Type.With(Balance, { description: "Requested withdrawals less failed ones" }),
};
const customers = Type.With(Count, { description: "How many customers placed a bet on that day" });
const ofLedger = Object.fromEntries(REPORT_FIGURES.map((name) => [name, Balance])) as Record<
  ReportFigure,
  typeof Balance
>;
const admins = { access: "admin", scopes: ["read"], staff: [] } as const;

export const BUSINESS_ROUTES = {
  "GET /api/admin/today": {
    ...admins,
    summary: "The figures of the last 30 days, and what open bets can cost the house",
    description:
      "Days follow the rule `timeZone`, and today comes last. There are none until `progress` is 1.",
    query: closed({ consistency: Consistency }),
    answer: closed({
      progress,
      timeZone: Type.String(),
      days: Type.Array(closed({ day: Day, ...figures, customers })),
      liability: closed({
        singles: Type.With(Count, { description: "The loss if every market ends at its worst" }),
        multiples: Count,
        largest: Type.Array(
          closed({ of: Type.Enum(["match", "game"]), id: Id, name: Type.String(), loss: Count }),
        ),
      }),
    }),
  },
  "GET /api/admin/reports/betting": {
    ...admins,
    summary: "Turnover and result by day, sport, competition, match, type of bet or customer",
    description:
      "It spans the days from `from` to `to`, both included, by the rule `timeZone`. The default is the last 30 days. " +
      "Only days and customers have payments. There are no rows until `progress` is 1. To read all pages while " +
      "customers bet, sort by `age`, which moves no row.",
    query: closed({
      by: Type.Optional(
        Type.Enum(["day", "sport", "competition", "match", "type", "customer"], { default: "day" }),
      ),
      from: Type.Optional(Day),
      to: Type.Optional(Day),
      sort: Type.Optional(
        Type.Enum(["age", "bets", "turnover", "settled", "result", "netDeposits"], { default: "age" }),
      ),
      limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 2_000, default: 50 })),
      ...sorted,
    }),
    answer: closed({
      progress,
      timeZone: Type.String(),
      from: Day,
      to: Day,
      deletedUntil: Type.Optional(
        Type.With(Time, {
          description: "The period lacks the records up to this time, which an operator has deleted",
        }),
      ),
      sum: orNull(closed(figures)),
      total,
      ...pageOf(
        closed({
          key: Type.String({ description: "A date, sport, type or id, or else multiples or otherGames" }),
          name: Type.Optional(Type.String()),
          ...figures,
          customers: Type.Optional(customers),
        }),
      ).properties,
    }),
  },
  "GET /api/admin/customers": {
    ...admins,
    staff: ["support", "cashier"],
    summary: "Customers with their state and figures, sorted and filtered",
    description:
      "Staff are left out. `result` is what the house has won. A cashier gets null there, and cannot sort by it. " +
      "Until `progress` is 1, the last three fields of a row " +
      "are null, and a list that is sorted or filtered by them is empty.",
    query: closed({
      sort: Type.Optional(
        Type.Enum(["opened", "balance", "netDeposits", "result", "lastBet"], { default: "opened" }),
      ),
      state: Type.Optional(CustomerState),
      betWithinDays: Days,
      noBetForDays: Days,
      limit: paging.limit,
      ...sorted,
    }),
    answer: closed({
      progress,
      total,
      ...pageOf(
        closed({
          userId: UserId,
          state: Type.With(CustomerState, { description: OPEN_LIST }),
          balance: Balance,
          openedAt: Time,
          netDeposits: orNull(Balance),
          result: orNull(Balance),
          lastBetAt: orNull(Time),
        }),
      ).properties,
    }),
  },
  "GET /api/admin/reports/days": {
    ...admins,
    summary: "The ledger's sums and the customers' funds by day, as `quorumbook report` writes them",
    description:
      "The node reads the ledger back to `from`, which is by default `to`, or else the day of the book's newest entry. " +
      "There are no items until `progress` is 1: repeat the request with " +
      "the `index` of the first response. `quorumbook report --help` explains the figures.",
    query: closed({
      from: Type.Optional(Day),
      to: Type.Optional(Day),
      timeZone: Type.Optional(Type.String({ minLength: 1, maxLength: 64, default: "UTC" })),
      index: Type.Optional(Index),
      consistency: Consistency,
    }),
    answer: closed({
      progress,
      waits: Type.Optional(
        Type.Literal(true, {
          description: "A large result is still being written to the ledger. Ask again in a second",
        }),
      ),
      index: Type.With(Index, { description: "The last log entry that counts" }),
      currency: Currency,
      bookTimeZone: Type.String(),
      hasPayments: Type.Boolean({ description: "The book has payments of a cashier" }),
      recordsFrom: Type.Optional(Type.With(Time, { description: "Older records were deleted" })),
      items: Type.Array(closed({ day: Day, ...ofLedger })),
    }),
  },
} as const satisfies Routes;
