// The routes that list and void all that was staked or sold in a span of time, and preview results for multiples.

import { IdParams, PreviewQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, flag } from "../../contract/scalars.ts";
import { ManyFactsBody } from "../fixtures/schemas.ts";
import { MultiplesEffect, MultiplesUncounted } from "../games/schemas.ts";
import { PositionsQuery, VoidBetsBody, VoidedBetsAnswer, VoidFixtureBetsBody } from "./schemas.ts";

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
    summary: "Voids the bets, legs, waiting requests and cash-outs of a span of time",
    description:
      "The span is `from` ≤ time < `until`. A request that covers more than 1000 singles is refused, and a " +
      "cash-out counts as four. A game keeps at most 100 spans with legs, waiting requests or cash-outs. Legs have " +
      "no limit: the request changes 256 accumulators, and the rest follow shortly. The test of the fund is " +
      "exact for the first 256 accumulators, and counts each further accumulator at the most that it could pay. " +
      "Beyond 4096 legs all accumulators of the game count that way, and `legs` may include some that are " +
      "void or final. With the `previewHash` of a dry run, the request gets `preview_stale` if it would " +
      "void something else.",
    ...VOIDING,
  },
  "POST /api/fixtures/:id/void-bets": {
    summary: "Voids the bets, legs, waiting requests and cash-outs of a span of time, in all markets",
    description:
      "It works like `POST /api/games/{id}/void-bets`, and changes all markets or none. It passes over " +
      "void markets. With `inSlices`, it voids a long span oldest first, in several log entries. `previewHash` then " +
      "covers the first slice, and each slice must keep within the margins. If it stops halfway, send it again.",
    ...VOIDING,
    body: VoidFixtureBetsBody,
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
    summary: "What these results would do to accumulators together; changes nothing",
    description:
      "It takes the body of `POST /api/facts`. Record the results in one such request, which tests all " +
      "hashes before the first result.",
    query: PreviewQuery,
    body: ManyFactsBody,
    answer: closed({ multiples: MultiplesEffect, multiplesUncounted: MultiplesUncounted }),
    access: "admin",
    scopes: ["results", "feed"],
    staff: ["trader"],
    preview: true,
  },
} as const satisfies Routes;
