// The routes of single bets: customers place, read and sell them, and admins void them.

import { IdParams, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import {
  BetBody,
  BetDetailAnswer,
  BetsPage,
  BetsQuery,
  CashOutBody,
  CashOutQuery,
  CashOutQuoteAnswer,
  PlacedAnswer,
  RefusedBetsAnswer,
  VoidBetBody,
  VoidSaleBody,
  WaitingAnswer,
  WaitingSaleAnswer,
} from "./schemas.ts";

export const BET_ROUTES = {
  "POST /api/bets": {
    summary: "Places a bet; in play it may wait (202)",
    description:
      "`odds` are those that the bettor saw for this stake. Where odds move, a stake gets less than the game shows, " +
      "so read its odds from `GET /api/games/{id}/odds?stake=1000` first, and send those. `accept` says which current odds will do: `exact` (the " +
      "default), `better`, or `any` down to `minOdds`. The book reports the first refusal that " +
      "applies: `game_not_found`, `unknown_outcome`, `betting_closed`, `season_changing`, `excluded`, " +
      "`not_verified`, `outcome_not_offered`, `invalid_odds`, `odds_changed`, `stake_too_small`, " +
      "`stake_above_cap`, `limit_reached`, `insufficient_balance`, `too_many_waiting`.",
    body: BetBody,
    answer: PlacedAnswer,
    status: 201,
    waiting: WaitingAnswer,
    access: "user",
    scopes: ["bets"],
    key: "required",
    secondPerson: "noStaff",
  },
  "GET /api/bets": {
    summary: "Your bets, newest first",
    query: BetsQuery,
    answer: BetsPage,
    access: "user",
    scopes: ["bets", "read"],
  },
  "GET /api/bets/refused": {
    summary: "Your last 20 bets that were refused after waiting, for seven days",
    query: ReadQuery,
    answer: RefusedBetsAnswer,
    access: "user",
    scopes: ["bets", "read"],
  },
  "GET /api/bets/:id": {
    summary: "One of your bets",
    params: IdParams,
    query: ReadQuery,
    answer: BetDetailAnswer,
    access: "user",
    scopes: ["bets", "read"],
  },
  "GET /api/bets/:id/cash-out": {
    summary: "The cash-out price of your bet, or of a part of it",
    params: IdParams,
    query: CashOutQuery,
    answer: CashOutQuoteAnswer,
    access: "user",
    scopes: ["bets", "read"],
    expensive: "cashOut",
  },
  "POST /api/bets/:id/cash-out": {
    summary: "Cashes out your bet or a part of it; with wait it may wait in play (202)",
    description:
      "`price` is the one that the bettor saw, and `accept` says which current price will do: `exact` (the " +
      "default), `better`, or `any`, however low. The book reports the first refusal that applies: " +
      "`bet_not_found`, `bet_closed`, `part_not_offered`, `betting_closed`, `no_cash_out`, " +
      "`price_changed`, `too_many_waiting`. Where bets wait, a cash-out without `wait` gets `no_cash_out`.",
    params: IdParams,
    body: CashOutBody,
    waiting: WaitingSaleAnswer,
    answer: PlacedAnswer,
    access: "user",
    scopes: ["bets"],
    key: "required",
    secondPerson: "noStaff",
    expensive: "cashOut",
  },
  "POST /api/admin/bets/:id/void": {
    summary: "Voids one bet, also a cashed-out one; with odds, takes its stake again at these",
    params: IdParams,
    body: VoidBetBody,
    answer: BetDetailAnswer,
    access: "admin",
    scopes: [],
    staff: [],
    key: "optional",
    secondPerson: "void",
  },
  "POST /api/admin/bets/:id/void-sale": {
    summary: "Takes the price of a cashed-out bet back, so that the bet stands again",
    description:
      "The statement shows an `adjustment`, and the bet lists it in `corrections`. Refusals come in this " +
      "order: `bet_not_found`, `no_cash_out` if it is not cashed out, `drawn_game`, `margin_exceeded`. With " +
      "`force`, the game may then lose more than its limit.",
    params: IdParams,
    body: VoidSaleBody,
    answer: BetDetailAnswer,
    access: "admin",
    scopes: [],
    staff: [],
    key: "optional",
    secondPerson: "void",
  },
} as const satisfies Routes;
