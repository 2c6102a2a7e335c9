// The routes of drawn games: anyone reads a draw, whoever knows a seed reveals it, and with play money the house draws.

import { EmptyBody, IdParams, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { GameAnswer } from "../games/schemas.ts";
import { DrawAnswer, RevealBody } from "./schemas.ts";

export const DRAW_ROUTES = {
  "GET /api/games/:id/draw": {
    summary: "The draw of a virtual game: all that is needed to reproduce it",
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
    scopes: ["games"],
    key: "optional",
    secondPerson: null,
  },
  "POST /api/games/:id/draw": {
    summary: "Closes a virtual game, and lets the house draw its winner",
    description:
      "The server draws by the game's opening chances, and pays the winners. Nobody can verify that, so it " +
      "needs a book that never had a cashier. The game must have neither quoted odds nor commitments. A " +
      "repeat changes nothing.",
    params: IdParams,
    body: EmptyBody,
    answer: GameAnswer,
    access: "admin",
    scopes: ["games"],
    staff: ["trader"],
    key: "optional",
    secondPerson: "settle",
  },
} as const satisfies Routes;
