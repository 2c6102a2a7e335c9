// The schemas of requests and answers about games that a draw decides.
import { Type } from "typebox";
import { closed, Count, Id, orNull, OutcomeKey, Time } from "../../contract/scalars.ts";

export const RevealBody = closed({
  seed: Type.String({ pattern: "^[0-9a-f]{64}$", description: "64 of 0-9 a-f" }),
});

const Hex32 = Type.String({ pattern: "^[0-9a-f]{64}$" });
/** Anyone can repeat the draw from this answer. `closing` is the history when betting ended. */
export const DrawAnswer = closed({
  gameId: Id,
  commitments: Type.Array(Hex32),
  revealBy: Time,
  seeds: Type.Array(orNull(Hex32)),
  weights: Type.Array(Count),
  closing: Type.Union([closed({ size: Count, root: Hex32 }), Type.Null()]),
  winner: Type.Optional(OutcomeKey),
});
export type DrawAnswer = Type.Static<typeof DrawAnswer>;
