import { leastOdds as oddsWithin } from "@quorumbook/betting-core/internal";
import type { MultipleRequest, Problem } from "@quorumbook/client";

/** A customer who allows small moves still gets the bet if its profit has just fallen by this share. */
const LEEWAY = 0.05;

/** The lowest odds at which a bet is placed that showed these, rounded down to two decimals. */
export function leastOdds(odds: number): number {
  return oddsWithin(odds, LEEWAY);
}

interface MovedLeg {
  readonly odds: number | null;
  readonly place?: { readonly odds: number | null };
}

/** The multiple at the prices that its refusal names, if each is within the leeway of the agreed one. */
export function afterSmallMove(
  agreed: MultipleRequest,
  { code, facts }: Problem,
): MultipleRequest | undefined {
  const now = facts["legs"] as readonly MovedLeg[] | undefined;
  if (code !== "odds_changed" || now === undefined) return undefined;
  const legs = agreed.legs.flatMap((leg, at) => {
    const [odds, toPlace] = [now[at]?.odds ?? 0, now[at]?.place?.odds ?? 0];
    if (odds < leastOdds(leg.odds) || (leg.place && toPlace < leastOdds(leg.place.odds))) return [];
    return { ...leg, odds, ...(leg.place && { place: { ...leg.place, odds: toPlace } }) };
  });
  return legs.length === agreed.legs.length ? { ...agreed, legs } : undefined;
}
