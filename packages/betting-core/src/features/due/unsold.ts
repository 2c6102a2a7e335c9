// What cash-outs have left of a multiple.

import { mulDivCeil } from "../../kernel/base/numbers/mul-div.ts";
import type { FundClaim, MultipleRecord } from "../multiples/multiple-record.ts";

type Sold = FundClaim & Partial<Pick<MultipleRecord, "cashOuts">>;

/** Returns the claim of the stake that no cash-out has taken. Its bounds are rounded up. */
export function unsoldOf(multiple: Sold): FundClaim {
  const { stake: whole, cost, potentialPayout, anchor, cashOuts } = multiple;
  let stake = whole;
  if (cashOuts !== undefined) for (const each of cashOuts) if (each.price !== null) stake -= each.stake;
  if (stake === whole) return multiple;
  return {
    ...multiple,
    stake,
    cost: (cost / whole) * stake,
    potentialPayout: mulDivCeil(potentialPayout, stake, whole),
    anchor: anchor && { leg: anchor.leg, ifVoid: mulDivCeil(anchor.ifVoid, stake, whole) },
  };
}

/** What the multiple adds to its owner's open stake. */
export function openCostOf(multiple: Sold & Pick<MultipleRecord, "status">): number {
  return multiple.status === "open" ? unsoldOf(multiple).cost : 0;
}
