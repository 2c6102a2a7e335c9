import type { Odds, SlipLeg } from "@quorumbook/betting-core";

/** Shows the legs of a preview or a refusal, with their current odds. */
export function legsAnswer<Price extends Odds | null, Shown>(
  legs: readonly SlipLeg<Price>[],
  show: (odds: Price) => Shown,
): { picks: { gameId: number; outcome: string }[]; odds: Shown; place?: { gameId: number; odds: Shown } }[] {
  return legs.map(({ picks, odds, place }) => ({
    picks: [...picks],
    odds: show(odds),
    ...(place && { place: { gameId: place.gameId, odds: show(place.odds) } }),
  }));
}
