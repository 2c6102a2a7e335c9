// The route of the match model: see docs/reference/match-model.md.

import { Type } from "typebox";
import { ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { closed, Line, MarketType, Odds, OddsOrNull, Period } from "../../contract/scalars.ts";
import { AddedMinutes, Score } from "../fixtures/schemas.ts";

const kindFields = { type: MarketType, line: Type.Optional(Line), period: Type.Optional(Period) };

export const MATCH_MODEL_ROUTES = {
  "POST /api/admin/model": {
    summary: "Prices the markets of a football match from two of them",
    description:
      "`now` asks for prices in play. Its `halfTime` says that the first half is over. An import takes the " +
      "response's `markets` as they are. Prices that no football match has get `no_fit`. " +
      "docs/reference/match-model.md explains the model.",
    query: ReadQuery,
    body: closed({
      from: Type.Array(closed({ ...kindFields, odds: Type.Array(Odds, { minItems: 2, maxItems: 3 }) }), {
        minItems: 1,
        maxItems: 2,
        description: "Prices from before the match: 1x2 and a total, a handicap and a total, or 1x2 alone",
      }),
      markets: Type.Array(closed(kindFields), { minItems: 1, maxItems: 64 }),
      overroundBp: Type.Integer({ minimum: 0, maximum: 5_000 }),
      now: Type.Optional(
        closed({
          minute: Type.Integer({ minimum: 0, maximum: 200 }),
          score: Score,
          halfTime: Type.Optional(Score),
          added: Type.Optional(AddedMinutes),
          redCards: Type.Optional(
            Type.Array(Type.Integer({ minimum: 0 }), {
              minItems: 2,
              maxItems: 2,
              description: "The players sent off, home side first. The model allows for one in all",
            }),
          ),
        }),
      ),
    }),
    answer: closed({
      model: closed({ home: Type.Number(), away: Type.Number(), closeness: Type.Number() }),
      markets: Type.Array(closed({ ...kindFields, pricing: closed({ odds: Type.Array(OddsOrNull) }) })),
    }),
    access: "admin",
    scopes: ["prices"],
    staff: ["trader"],
    preview: true,
  },
} as const satisfies Routes;
