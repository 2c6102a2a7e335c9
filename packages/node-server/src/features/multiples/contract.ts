// The routes of multiples: customers place, read and sell them; admins fund, watch and void them.

import { Type } from "typebox";
import { Consistency, IdParams, paging, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import {
  AcceptPolicy,
  Amount,
  BetStatus,
  closed,
  Count,
  Id,
  pageOf,
  Text,
  Time,
  UserId,
} from "../../contract/scalars.ts";
import { CashOutNow, CashOutQuery, InParts, PartToSell, VoidSaleBody } from "../bets/schemas.ts";
import { BookAnswer } from "../house/schemas.ts";
import { ReceiptAnswer } from "../receipts/schemas.ts";
import {
  CustomerMultipleAnswer,
  MultipleAnswer,
  MultipleBody,
  MultipleBookedAnswer,
  MultiplePreviewAnswer,
  MultiplesExposureAnswer,
  SlipBody,
} from "./schemas.ts";

const listFields = { status: Type.Optional(BetStatus), ...paging, consistency: Consistency };
const ownRead = { params: IdParams, query: ReadQuery, access: "user", scopes: ["bets", "read"] } as const;
const ownWrite = { access: "user", scopes: ["bets"], key: "required", secondPerson: "noStaff" } as const;
const adminWrite = { access: "admin", scopes: [], staff: [], key: "optional" } as const;

export const MULTIPLE_ROUTES = {
  "POST /api/multiples": {
    ...ownWrite,
    summary: "Places an accumulator, a system, an each-way bet or a builder; in play it may wait (202)",
    description:
      "The stake is for each line, and `accept` locks the odds of every leg. " +
      "Accumulators have ids of their own. docs/reference/accumulators.md has the rules. Refusals come in this " +
      "order: `invalid_request`, `game_not_found`, `unknown_outcome`, `not_combinable`, " +
      "`betting_closed`, `excluded`, `not_verified`, `outcome_not_offered`, `invalid_odds`, " +
      "`odds_changed`, `season_changing`, `stake_too_small`, `stake_above_cap`, `limit_reached`, " +
      "`insufficient_balance`, `too_many_waiting`. Each refusal is tested for all legs before the next " +
      "one, and `leg` names the first leg that fails, from 0. `odds_changed` adds all `legs` with their " +
      "current odds. The cost counts for limits, the balance and the rule `stakeMin`, and must be below " +
      "the potential payout. The node prices a builder from the markets of its match. If one of these " +
      "changes before the book takes the builder, the response is `odds_changed` with null odds, whatever " +
      "`accept` says. Each builder counts against the rate limit of cash-outs.",
    body: MultipleBody,
    answer: MultipleBookedAnswer,
    status: 201,
    waiting: closed({ waiting: closed({ decideAt: Time }) }),
  },
  "POST /api/multiples/preview": {
    summary: "The current odds, lines and cap of a slip",
    description:
      "With a stake, the response adds `cost` and `potentialPayout`. A preview counts against the rate " +
      "limit of cash-outs, once for each builder if it has several.",
    query: ReadQuery,
    body: SlipBody,
    answer: MultiplePreviewAnswer,
    access: "user",
    scopes: ["bets"],
    preview: true,
    expensive: "cashOut",
  },
  "GET /api/multiples": {
    summary: "Your accumulators, newest first",
    query: closed(listFields),
    answer: pageOf(MultipleAnswer),
    access: "user",
    scopes: ["bets", "read"],
  },
  "GET /api/multiples/:id": { ...ownRead, summary: "One of your accumulators", answer: MultipleAnswer },
  "GET /api/multiples/:id/receipt": {
    ...ownRead,
    summary: "Proof that your accumulator is in the history",
    answer: ReceiptAnswer,
    expensive: "proofs",
  },
  "GET /api/multiples/:id/cash-out": {
    ...ownRead,
    summary: "The cash-out price of your accumulator, or of a part of it",
    query: CashOutQuery,
    answer: closed({ price: Count, inParts: InParts }),
    expensive: "cashOut",
  },
  "POST /api/multiples/:id/cash-out": {
    ...ownWrite,
    summary: "Cashes out your accumulator, or a part of it",
    description:
      "Refusals come in this order: `bet_not_found`, `bet_closed`, `part_not_offered`, `betting_closed` for " +
      "the game of an open leg, `no_cash_out`, `price_changed`.",
    params: IdParams,
    body: closed({
      price: Type.Integer({ minimum: 1, maximum: Number.MAX_SAFE_INTEGER }),
      accept: Type.Optional(AcceptPolicy),
      stake: PartToSell,
      inParts: Type.Optional(
        Type.Boolean({ description: "Ignored, so that a price can be sent back as it came" }),
      ),
    }),
    answer: MultipleBookedAnswer,
    expensive: "cashOut",
  },
  "GET /api/admin/multiples": {
    summary: "The accumulators of all customers, newest first",
    query: closed({ userId: Type.Optional(UserId), gameId: Type.Optional(Id), ...listFields }),
    answer: pageOf(CustomerMultipleAnswer),
    access: "admin",
    scopes: ["read"],
    staff: ["trader", "support"],
  },
  "GET /api/admin/multiples/exposure": {
    summary: "The 20 results and the 20 customers that tie up most of the fund",
    query: ReadQuery,
    answer: MultiplesExposureAnswer,
    access: "admin",
    scopes: ["read"],
    staff: ["trader"],
  },
  "GET /api/admin/multiples/:id": {
    summary: "One accumulator of any customer",
    description: "An open one has `cashOut`: its `price`, or null and the `code` of the refusal.",
    params: IdParams,
    query: ReadQuery,
    answer: closed({ ...CustomerMultipleAnswer.properties, cashOut: CashOutNow }),
    access: "admin",
    scopes: ["read"],
    staff: ["trader", "support"],
  },
  "GET /api/admin/multiples/:id/receipt": {
    summary: "The receipt of any customer's accumulator",
    params: IdParams,
    query: ReadQuery,
    answer: ReceiptAnswer,
    access: "admin",
    scopes: ["read"],
    staff: ["support"],
    expensive: "proofs",
  },
  "POST /api/admin/users/:id/multiples/preview": {
    summary: "What the book would tell this customer about a slip",
    params: closed({ id: UserId }),
    query: ReadQuery,
    body: SlipBody,
    answer: MultiplePreviewAnswer,
    access: "admin",
    scopes: [],
    staff: ["support"],
    preview: true,
    expensive: "cashOut",
  },
  "POST /api/admin/multiples/:id/void": {
    ...adminWrite,
    summary: "Voids an accumulator, also after its end or its cash-out",
    description:
      "Its payout becomes its cost. If the fund would then have less than it reserves, the response is " +
      "`margin_exceeded`, unless you send `force`.",
    params: IdParams,
    body: closed({ reason: Text, publicReason: Type.Optional(Text), force: Type.Optional(Type.Boolean()) }),
    answer: closed({ multiple: CustomerMultipleAnswer }),
    secondPerson: "void",
  },
  "POST /api/admin/multiples/:id/void-sale": {
    ...adminWrite,
    summary: "Takes the price of a cashed-out accumulator back, so that the accumulator stands again",
    description:
      "Refusals come in this order: `bet_not_found`, `bet_closed` if it is final, `no_cash_out` if it is " +
      "not cashed out, `margin_exceeded`. With `force`, the fund may then have less than it reserves.",
    params: IdParams,
    body: VoidSaleBody,
    answer: closed({ multiple: CustomerMultipleAnswer }),
    secondPerson: "void",
  },
  "POST /api/admin/multiples/fund": {
    ...adminWrite,
    summary: "Moves house money into the fund of accumulators; a negative amount moves it back",
    description:
      "Taking out more than the fund has `free` gets `margin_exceeded`. Adding more than the house has " +
      "gets `house_underfunded`.",
    body: closed({ amount: Type.With(Amount, { minimum: -100_000_000_000 }), reason: Text }),
    answer: BookAnswer,
    secondPerson: "bankroll",
  },
} as const satisfies Routes;
