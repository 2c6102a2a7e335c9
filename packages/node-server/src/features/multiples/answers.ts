// Multiples as clients see them.
import { type MultipleView, potentialReturnOf } from "@quorumbook/betting-core";
import type { Static } from "typebox";
import { oddsToWire } from "../../contract/odds.ts";
import { timeToWire } from "../../contract/times.ts";
import { partsSoldAnswer } from "../bets/bet-answer.ts";
import type { CustomerMultipleAnswer, MultipleAnswer } from "./schemas.ts";

export function multipleAnswer(multiple: MultipleView): Static<typeof MultipleAnswer> {
  const { id, stake, folds, lines, cost, potentialPayout, status, payout, index } = multiple;
  const { placedAt, settledAt, legs, keyId, corrections } = multiple;
  const agreed = multiple.potentialPayoutLeft ?? potentialPayout;
  const potentialReturn = status === "open" ? potentialReturnOf(multiple) : agreed;
  return {
    id,
    stake,
    folds: [...folds],
    lines,
    cost,
    potentialPayout,
    ...(potentialReturn !== agreed && { potentialReturn }),
    status,
    payout,
    index,
    placedAt: timeToWire(placedAt),
    settledAt: settledAt === null ? null : timeToWire(settledAt),
    legs: legs.map(({ picks, odds, place }) => ({
      picks: [...picks],
      odds: oddsToWire(odds),
      ...(place && { place: { ...place, odds: oddsToWire(place.odds) } }),
    })),
    ...(keyId !== undefined && { keyId: String(keyId) }),
    ...partsSoldAnswer(multiple),
    ...(multiple.underReview && { underReview: true }),
    ...(corrections && {
      corrections: corrections.map(({ at, amount, reason }) => ({ at: timeToWire(at), amount, reason })),
    }),
  };
}

export function customerMultipleAnswer(multiple: MultipleView): Static<typeof CustomerMultipleAnswer> {
  return { ...multipleAnswer(multiple), userId: multiple.userId };
}

export function picksText({ legs }: MultipleView): string {
  return legs.flatMap(({ picks }) => picks.map(({ label }) => label)).join(", ");
}
