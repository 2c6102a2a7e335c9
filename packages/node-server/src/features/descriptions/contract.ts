// The routes for what a game's page shows beside the odds: its description, and what others have bet.

import { ADDITIONS_MAX, DESCRIPTION_MAX } from "@quorumbook/betting-core/internal";
import { IfUnchanged } from "@quorumbook/server-kit/edit-schemas";
import { Type } from "typebox";
import { IdParams, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { Amount, closed, Count, Odds, OutcomeKey, Time } from "../../contract/scalars.ts";

const DescriptionBody = closed({
  ifUnchanged: IfUnchanged,
  text: Type.String({
    maxLength: DESCRIPTION_MAX,
    pattern: "^[^\\u0000-\\u0008\\u000b\\u000c\\u000e-\\u001f\\u007f]*$",
    description: "Plain text, which may have several lines",
  }),
  add: Type.Optional(Type.Boolean({ description: "Adds the text instead of replacing the description" })),
});

const GameDetailsAnswer = closed({
  description: Type.Array(closed({ text: Type.String(), addedAt: Type.Optional(Time) }), {
    description: "How the game will be decided. A part that came after the first bet has `addedAt`",
  }),
  hasHadBets: Type.Boolean({ description: "The description can only be added to" }),
  bets: Type.With(Count, { description: "The game's singles, without those that are void or cashed out" }),
  cashedOut: Type.Array(Count, {
    description: "For each outcome, the part of its `staked` that comes from cash-outs and their hedges",
  }),
  latest: Type.Array(closed({ outcome: OutcomeKey, stake: Amount, odds: Odds, placedAt: Time }), {
    description:
      "Up to 8 standing singles, newest first. It is empty for a fixture's market, and with real money",
  }),
  drawChances: Type.Optional(
    Type.Array(Type.Number(), {
      description: "In a virtual game, each outcome's chance to be drawn, from 0 to 1",
    }),
  ),
});
export type GameDetailsAnswer = Type.Static<typeof GameDetailsAnswer>;

export const DESCRIPTION_ROUTES = {
  "GET /api/games/:id/details": {
    summary: "A game's description, its number of bets, and its latest stakes without names",
    params: IdParams,
    query: ReadQuery,
    answer: GameDetailsAnswer,
    access: "anyone",
    shared: true,
  },
  "POST /api/games/:id/description": {
    summary: "Says how a game without a fixture will be decided",
    description:
      "Until the first bet the text can be replaced, and an empty one removes it. From then until the result, " +
      `it takes up to ${ADDITIONS_MAX} additions, which have ${DESCRIPTION_MAX} characters together. A retry changes nothing.`,
    params: IdParams,
    body: DescriptionBody,
    answer: GameDetailsAnswer,
    access: "admin",
    scopes: ["games"],
    staff: ["trader"],
    key: "optional",
    secondPerson: null,
  },
} as const satisfies Routes;
