// The schemas of requests and answers about the positions of a span of time.
import { Type } from "typebox";
import { Consistency } from "../../contract/requests.ts";
import {
  closed,
  Count,
  Id,
  Odds,
  OutcomeKey,
  PreviewHash,
  PublicReason,
  Text,
  Time,
  UserId,
} from "../../contract/scalars.ts";

const spanFields = { from: Time, until: Type.Optional(Time) };

export const PositionsQuery = closed({
  ...spanFields,
  from: Type.Optional(spanFields.from),
  consistency: Consistency,
});

export const VoidBetsBody = closed({
  ...spanFields,
  reason: Text,
  publicReason: PublicReason,
  force: Type.Optional(Type.Boolean()),
  previewHash: Type.Optional(PreviewHash),
});

export const VoidFixtureBetsBody = closed({
  ...VoidBetsBody.properties,
  inSlices: Type.Optional(Type.Literal(true, { description: "Void a span of any size" })),
});

const Position = closed({
  kind: Type.Enum(["single", "leg", "waiting", "sale"]),
  at: Time,
  userId: UserId,
  gameId: Id,
  outcome: OutcomeKey,
  stake: Type.With(Count, { description: "An accumulator shows its whole cost, and the odds of its leg" }),
  odds: Odds,
  betId: Type.Optional(Id),
  multipleId: Type.Optional(Id),
  price: Type.Optional(Type.With(Count, { description: "The price of a cash-out" })),
});

const countOf = (description: string) => Type.Optional(Type.With(Count, { description }));

export const VoidedBetsAnswer = closed({
  voided: Type.With(Count, { description: "Singles, whose stakes add up to refunded" }),
  refunded: Count,
  legs: countOf("Legs of accumulators; absent for 0"),
  waiting: countOf("Waiting requests; absent for 0"),
  sales: countOf("Cash-outs; absent for 0"),
  hasMore: Type.Optional(
    Type.Literal(true, {
      description: "Only in a dry run with inSlices: this is the first slice, and more follow",
    }),
  ),
  betIds: Type.Optional(Type.Array(Id, { description: "Only in a dry run" })),
  excess: countOf("Only in a dry run: above 0, the request needs force"),
  positions: Type.Optional(
    Type.Array(Position, { description: "Only in a dry run: up to 1000, oldest first" }),
  ),
  previewHash: Type.Optional(Type.String({ description: "Only in a dry run" })),
});
export type VoidedBetsAnswer = Type.Static<typeof VoidedBetsAnswer>;
