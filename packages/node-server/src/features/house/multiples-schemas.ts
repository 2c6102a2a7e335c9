// What the house's rules and totals say about multiples.
import { Type } from "typebox";
import { Amount, Balance, closed, Count } from "../../contract/scalars.ts";

export const multipleRuleFields = {
  payoutMax: Amount,
  loadFactor: Type.Integer({ minimum: 1, maximum: 1_000 }),
  builderCutBp: Type.Integer({ minimum: 0, maximum: 5_000 }),
};

export const MultiplesTotals = closed({
  fund: Type.With(Balance, { description: "It is part of `escrow`" }),
  reserved: Count,
  free: Type.With(Balance, {
    description: "The fund less its reserve. Below 0, new accumulators are refused",
  }),
  open: Count,
  staked: Count,
  paid: Count,
  pending: Type.With(Count, {
    description: "Results are paid after their response. At 0, all have been paid",
  }),
});
