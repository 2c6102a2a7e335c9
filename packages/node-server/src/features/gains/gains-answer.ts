// Unapproved gains on the wire.
import type { CustomerGains } from "@quorumbook/betting-core";
import { oddsToWire } from "../../contract/odds.ts";
import { timeToWire } from "../../contract/times.ts";

export function customerGainsAnswer({ gains, ...customer }: CustomerGains) {
  return {
    ...customer,
    gains: gains.map(({ at, pricedBy, movedOdds, ...gain }) => ({
      ...gain,
      at: timeToWire(at),
      ...(pricedBy && { pricedBy: [...pricedBy] }),
      ...(movedOdds && {
        movedOdds: { ...movedOdds, odds: oddsToWire(movedOdds.odds), usual: oddsToWire(movedOdds.usual) },
      }),
    })),
  };
}
