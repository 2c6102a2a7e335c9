// The routes that list and void all that was staked or sold in a span of time, and preview results for multiples.

import { IdParams, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, flag } from "../../contract/scalars.ts";
import { ManyFactsBody } from "../fixtures/schemas.ts";
import { MultiplesEffect } from "../games/schemas.ts";
import { PositionsQuery, VoidBetsBody, VoidedBetsAnswer } from "./schemas.ts";

const VOIDING = {
  params: IdParams,
  query: closed({ dryRun: flag("name the bets, and change nothing") }),
  body: VoidBetsBody,
  answer: VoidedBetsAnswer,
  access: "admin",
  scopes: [],
  staff: [],
  key: "optional",
  secondPerson: "void",
} as const;

export const POSITION_ROUTES = {
  "POST /api/games/:id/void-bets": {
    summary: "Voids the bets, legs, waiting requests and sales of a span of time",
    ...VOIDING,
  },
  "POST /api/fixtures/:id/void-bets": {
    summary: "Voids the bets, legs, waiting requests and sales of a span of time, in all markets",
    ...VOIDING,
  },
  "GET /api/admin/fixtures/:id/positions": {
    summary: "What a fixture took in a span of time, as the dry run of its void-bets lists it",
    params: IdParams,
    query: PositionsQuery,
    answer: VoidedBetsAnswer,
    access: "admin",
    scopes: ["read"],
    staff: ["trader"],
  },
  "POST /api/facts/preview": {
    summary: "What these results would do to multiples together; changes nothing",
    query: ReadQuery,
    body: ManyFactsBody,
    answer: closed({ multiples: MultiplesEffect }),
    access: "admin",
    scopes: ["results", "feed"],
    staff: ["trader"],
    preview: true,
  },
} as const satisfies Routes;
