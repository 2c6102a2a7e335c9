// The routes of single bets: customers place, read and sell them, and admins void them.

import {
  BetDetailAnswer,
  BetsPage,
  CashOutQuoteAnswer,
  PlacedAnswer,
  RefusedBetsAnswer,
  WaitingAnswer,
  WaitingSaleAnswer,
} from "../../contract/answers.ts";
import { VoidedBetsAnswer } from "../../contract/market-answers.ts";
import { VoidBetsBody } from "../../contract/market-requests.ts";
import {
  BetBody,
  BetsQuery,
  CashOutBody,
  IdParams,
  ReadQuery,
  VoidBetBody,
} from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, flag } from "../../contract/scalars.ts";

export const BET_ROUTES = {
  "POST /api/bets": {
    summary: "Places a bet; in play it may wait (202)",
    body: BetBody,
    answer: PlacedAnswer,
    status: 201,
    waiting: WaitingAnswer,
    access: "user",
    scopes: ["bets"],
    key: "required",
    secondPerson: null,
  },
  "GET /api/bets": {
    summary: "Own bets, newest first",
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
    summary: "An own bet",
    params: IdParams,
    query: ReadQuery,
    answer: BetDetailAnswer,
    access: "user",
    scopes: ["bets", "read"],
  },
  "GET /api/bets/:id/cash-out": {
    summary: "The cash-out price of your bet",
    params: IdParams,
    query: ReadQuery,
    answer: CashOutQuoteAnswer,
    access: "user",
    scopes: ["bets", "read"],
    expensive: "cashOut",
  },
  "POST /api/bets/:id/cash-out": {
    summary: "Sells your bet; with wait it may wait in play (202)",
    params: IdParams,
    body: CashOutBody,
    waiting: WaitingSaleAnswer,
    answer: PlacedAnswer,
    access: "user",
    scopes: ["bets"],
    key: "required",
    secondPerson: null,
    expensive: "cashOut",
  },
  "POST /api/admin/bets/:id/void": {
    summary: "Voids one bet; with odds, takes its stake again at these",
    params: IdParams,
    body: VoidBetBody,
    answer: BetDetailAnswer,
    access: "admin",
    scopes: [],
    staff: [],
    key: "optional",
    secondPerson: "void",
  },
  "POST /api/games/:id/void-bets": {
    summary: "Voids the bets that were placed in a span of time",
    params: IdParams,
    query: closed({ dryRun: flag("name the bets, and change nothing") }),
    body: VoidBetsBody,
    answer: VoidedBetsAnswer,
    access: "admin",
    scopes: [],
    staff: [],
    key: "optional",
    secondPerson: "void",
  },
} as const satisfies Routes;
