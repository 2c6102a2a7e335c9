// The routes of drawn games: anyone reads a draw, and whoever knows a seed reveals it.

import { IdParams, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { DrawAnswer, RevealBody } from "./schemas.ts";

export const DRAW_ROUTES = {
  "GET /api/games/:id/draw": {
    summary: "The draw of a virtual game: all that it takes to repeat it",
    params: IdParams,
    query: ReadQuery,
    answer: DrawAnswer,
    access: "anyone",
  },
  "POST /api/games/:id/reveal": {
    summary: "Reveals a seed of a closed game's draw; the last one draws the result",
    params: IdParams,
    body: RevealBody,
    answer: DrawAnswer,
    access: "user",
    scopes: [],
    key: "optional",
    secondPerson: null,
  },
} as const satisfies Routes;
