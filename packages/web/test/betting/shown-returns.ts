// The page's figures, for the node's test that compares every shown return with the payout.
export { shownOdds } from "../../src/betting/pool.ts";
export {
  multipleReturn,
  singleReturn,
  slipMultipleReturn,
  slipSinglesReturn,
} from "../../src/betting/potential-return.ts";
