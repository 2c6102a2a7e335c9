// Unapproved gains on the wire.
import type { CustomerGains } from "@quorumbook/betting-core";
import { timeToWire } from "../../contract/times.ts";

export function customerGainsAnswer({ gains, ...customer }: CustomerGains) {
  return {
    ...customer,
    gains: gains.map(({ at, pricedBy, ...gain }) => ({
      ...gain,
      at: timeToWire(at),
      ...(pricedBy && { pricedBy: [...pricedBy] }),
    })),
  };
}
