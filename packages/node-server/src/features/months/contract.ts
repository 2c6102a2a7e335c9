// The routes of a month's close: see docs/guides/month.md.
import { CLOSE_LINES } from "@quorumbook/betting-core/internal";
import { Type } from "typebox";
import { Consistency } from "../../contract/requests.ts";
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

const Month = Type.String({ pattern: "^2\\d{3}-(0[1-9]|1[0-2])$", description: "a month such as 2027-08" });
const TimeZone = Type.String({ minLength: 1, maxLength: 64, description: "a time zone such as Europe/Rome" });
const Line = Type.Enum([...CLOSE_LINES], { description: OPEN_LIST });

const amounts = {
  balances: Type.With(Balance, { description: "The customers' balances, less their debts" }),
  unpaidWithdrawals: Balance,
  openStakes: Balance,
  house: Type.With(Balance, { description: "What the house has earned, without its bankroll" }),
  bank: Type.With(Balance, {
    description: "What customers have paid in and not got back. It is the sum of the other four",
  }),
};
const Balances = closed({
  ...amounts,
  debts: Count,
  owedToCustomers: Type.With(Count, { description: "The positive balances and the unpaid withdrawals" }),
});
const counting = {
  progress: Type.Number({
    minimum: 0,
    maximum: 1,
    description:
      "While this is below 1, the node is still adding up the ledger. Repeat the request to continue",
  }),
  waits: Type.Optional(
    Type.Literal(true, {
      description: "A large result is still being written to the ledger. Ask again in a second",
    }),
  ),
};
const ofClose = {
  timeZone: TimeZone,
  index: Index,
  cursor: Type.Optional(
    Type.String({
      pattern: "^[0-9]{1,15}(_[0-9]{1,10})?$",
      description: "the nextCursor of the previous page",
    }),
  ),
  limit: Type.Optional(Type.Integer({ minimum: 1, maximum: 2_000, default: 50 })),
  consistency: Consistency,
};
const ofMonth = { params: closed({ month: Month }), access: "admin", scopes: ["read"], staff: [] } as const;
const PAGES =
  "Pass the `timeZone` and `index` of the close. A page counts only if its `progress` is 1, and it may be empty before the end.";

export const MONTH_ROUTES = {
  "GET /api/admin/months/:month": {
    ...ofMonth,
    summary: "A month's close: opening balances, movements and closing balances",
    description:
      "It changes nothing. By default, the month follows the rule `timeZone`. Pass the `timeZone` and `index` of an " +
      "earlier close to get that again. The response is `archive_forgotten` if the month needs records that were deleted.",
    query: closed({
      timeZone: Type.Optional(TimeZone),
      index: Type.Optional(Index),
      consistency: Consistency,
    }),
    answer: closed({
      ...counting,
      close: orNull(
        closed({
          month: Month,
          timeZone: TimeZone,
          index: Type.With(Index, { description: "The month's last log entry that moved money, or 0" }),
          isFinal: Type.Boolean({ description: "The month is over, and `index` leaves nothing of it out" }),
          opening: Balances,
          movements: Type.Array(closed({ line: Line, ...amounts })),
          closing: Balances,
          result: Type.With(Balance, {
            description: "What the house has won on settled bets, with corrections",
          }),
        }),
      ),
    }),
  },
  "GET /api/admin/months/:month/journal": {
    ...ofMonth,
    summary: "Every movement of a month, oldest first",
    description: PAGES,
    query: closed(ofClose),
    answer: closed({
      ...counting,
      ...pageOf(
        closed({
          index: Index,
          at: Time,
          line: Line,
          userId: UserId,
          betId: Type.Optional(Id),
          multipleId: Type.Optional(Id),
          paymentId: Type.Optional(Id),
          ...amounts,
        }),
      ).properties,
    }),
    exported: "book_exported",
  },
  "GET /api/admin/months/:month/bets": {
    ...ofMonth,
    summary: "The bets of a month as they stood at its end, newest first",
    description: `It lists all that the month has placed, paid, corrected or left open. ${PAGES}`,
    query: closed({ ...ofClose, status: Type.Optional(Type.Enum(["open"])) }),
    answer: closed({
      ...counting,
      ...pageOf(
        closed({
          kind: Type.Enum(["single", "multiple"]),
          id: Id,
          userId: UserId,
          placedAt: Time,
          picks: Type.String({ description: "Market, outcome and odds of each leg, such as 12/opt1 @ 2.5" }),
          status: Type.Enum(["open", "won", "lost", "void", "cashedOut", "settled"], {
            description: "An accumulator is open or settled",
          }),
          stake: Count,
          openStake: Balance,
          paid: Type.With(Balance, { description: "All that its owner had got by the month's end" }),
          result: Type.With(Balance, { description: "What the house has won on it in this month" }),
          markets: Type.Optional(Type.String({ description: "The current names of the picks" })),
          settledAt: Type.Optional(Type.With(Time, { description: "When it was last settled or corrected" })),
        }),
      ).properties,
    }),
    exported: "book_exported",
  },
} as const satisfies Routes;
