// The fields of each refusal. OpenAPI describes them, and the tests check every refusal that they get against them.
import { FieldErrors, type ProblemFacts } from "@quorumbook/server-kit";
import { CHANGED_FACTS } from "@quorumbook/server-kit/edit-schemas";
import { Type } from "typebox";
import { Facts } from "../features/fixtures/schemas.ts";
import { resultFields } from "../features/games/schemas.ts";
import { legsWith } from "../features/multiples/schemas.ts";
import { PaymentState } from "../features/payments/schemas.ts";
import type { ProblemCode } from "../contract/problem-codes.ts";
import {
  Balance,
  BetStatus,
  Count,
  FixtureState,
  GameStatus,
  Id,
  Index,
  OddsOrNull,
  orNull,
  Phase,
  PreviewHash,
  Time,
} from "../contract/scalars.ts";

const outcome = Type.String({ description: "The key of the outcome, as it was sent" });
const leg = Type.Optional(
  Type.Integer({ description: "Of an accumulator: its first leg that fails, from 0" }),
);
const next = {
  nextCall: Type.Optional(
    Type.String({ description: "The request that would work, such as `close`. A release may add values" }),
  ),
  advice: Type.Optional(Type.String({ description: "The part of `detail` that describes that request" })),
};
const nextOfGame = { gameId: Type.Optional(Id), ...next };

export const PROBLEM_FACTS = {
  invalid_request: {
    errors: Type.Optional(FieldErrors),
    row: Type.Optional(Type.Integer({ description: "Of a CSV file" })),
    column: Type.Optional(Type.String({ description: "Of a CSV file" })),
  },
  invalid_odds: { tick: Type.Number(), leg },
  unauthenticated: {
    keyEndedAt: Type.Optional(Type.With(Time, { description: "The API key has expired or was revoked" })),
  },
  forbidden: {
    role: Type.Optional(Type.String()),
    scope: Type.Optional(Type.String()),
    requestEnded: Type.Optional(
      Type.Enum(["gone", "outdated", "replaced", "refused"], {
        description: "Why a request of the inbox cannot be approved",
      }),
    ),
  },
  second_person_required: {
    approval: Type.String({ description: "Another admin sends the request with this as Book-Approval" }),
    inboxId: Type.Optional(Type.Integer({ description: "The id of its entry in the inbox, if it has one" })),
    replaces: Type.Optional(
      Type.Literal(true, { description: "It has taken the place of an equal request that waited" }),
    ),
    mayBeOnlyAdmin: Type.Optional(Type.Literal(true, { description: "The book may have no other admin" })),
    ...next,
  },
  set_aside: {
    isKept: Type.Optional(
      Type.Literal(true, {
        description: "The request is protective, so the release of the freeze carries it out",
      }),
    ),
  },
  already_done: {
    sameRequest: Type.Optional(
      Type.Boolean({
        description: "True if the write had this path and body. It is absent if the node cannot tell",
      }),
    ),
  },
  limit_reached: {
    limit: Type.Enum(["deposit", "stake", "loss"]),
    window: Type.Enum(["day", "week", "month"]),
    remaining: Balance,
  },
  cursor_outdated: {
    fromIndex: Type.With(Index, {
      description: "The items that you have read from this index on are not in this book",
    }),
    cursor: Type.String({ description: "Resume from here" }),
  },
  excluded: { excludedUntil: Time },
  game_not_found: { gameId: Id, leg },
  fixture_not_found: { fixtureId: Id },
  betting_closed: {
    gameStatus: GameStatus,
    leg,
    awaitsCorrection: Type.Optional(
      Type.Literal(true, {
        description: "Of an accumulator's cash-out: a waiting correction would change one of its results",
      }),
    ),
  },
  odds_changed: {
    currentOdds: OddsOrNull,
    shownOdds: Type.Optional(
      Type.With(OddsOrNull, {
        description: "What the game shows, if that would do and the stake itself moves the odds below it",
      }),
    ),
    version: Count,
    leg,
    legs: Type.Optional(legsWith(OddsOrNull)),
  },
  wrong_status: {
    gameStatus: Type.Optional(GameStatus),
    state: Type.Optional(FixtureState),
    phase: Type.Optional(Phase),
    ...nextOfGame,
  },
  already_settled: { ...resultFields, facts: Type.Optional(Facts), ...nextOfGame },
  drawn_game: nextOfGame,
  outcome_withdrawn: { outcome },
  bet_closed: { betStatus: BetStatus },
  payment_closed: { state: PaymentState },
  reference_used: { paymentId: Id },
  allowance_not_due: { dueAt: Time },
  price_changed: { currentPrice: orNull(Count) },
  part_not_offered: { stakeLeft: Count },
  prices_changed: { priceVersion: Count },
  book_version: { version: Count, needs: Count },
  margin_exceeded: { excess: Count },
  reveal_too_late: { revealBy: Time },
  preview_stale: { previewHash: PreviewHash },
  changed_meanwhile: CHANGED_FACTS,
  unknown_outcome: { outcome, leg },
  outcome_not_offered: { outcome, leg },
  not_combinable: { leg },
  stake_too_small: { stake: Count, stakeMin: Type.Optional(Count) },
  stake_above_cap: { cap: Count },
  insufficient_balance: {
    balance: Balance,
    withdrawable: Type.Optional(Count),
    held: Type.Optional(Count),
    unapproved: Type.Optional(Count),
    disputed: Type.Optional(Count),
  },
  house_underfunded: { house: Balance, margin: Count },
} satisfies ProblemFacts<ProblemCode>;
