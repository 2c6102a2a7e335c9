// Writes a multiple that has passed all tests: its row, its money and its leaf.

import { CAUSE } from "../../kernel/base/codes.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { multipleLeaf } from "../history/multiple-leaf.ts";
import { historySize, leafHashOf } from "../history/tree.ts";
import { concernsPurses, noteStake } from "../purses/purses.ts";
import { countLoads } from "./loads.ts";
import type { FundClaim, MultipleRecord } from "./multiple-record.ts";
import { storeMultiple } from "./store-multiple.ts";

/** @returns the id of the new multiple */
export function acceptMultiple(
  state: BookState,
  claim: FundClaim,
  { key, keyId }: { readonly key?: string | undefined; readonly keyId?: number },
): number {
  const { multiples, newestMultiples, index, at } = state;
  const { account, stake, folds, parts, cost, potentialPayout, anchor } = claim;
  const id = multiples.count + 1;
  if (concernsPurses(state, account, cost)) noteStake(state, account, { multiple: id }, cost);
  const row = state.post(account, CAUSE.multipleStake, id, -cost, cost);
  // It has the fields of `recordOf` in their order, so that the engine sees one shape.
  const multiple: MultipleRecord = {
    account,
    stake,
    folds,
    parts,
    cost,
    potentialPayout,
    anchor,
    previous: newestMultiples.get(account)?.id ?? 0,
    placedAt: at,
    index,
    leaf: historySize(state),
    firstRow: row,
    lastRow: row,
    status: "open",
    payout: 0,
    endedAt: null,
    changedAt: null,
    isVoidedByHand: false,
    keyId: keyId ?? null,
    corrections: [],
    cashOuts: [],
    partRows: undefined,
    match: undefined,
    movedLegs: undefined,
  };
  const userId = state.accounts.nameOf(account);
  const record = storeMultiple(state, id, undefined, multiple);
  newestMultiples.put(account, { id });
  countLoads(state, multiple, 1);
  if (state.rules?.risk !== undefined) state.dayWins.add(account, at, potentialPayout - cost);
  state.multiplesFund.add({ staked: cost });
  state.history.append(state.bets.count, leafHashOf(multipleLeaf(state, id, multiple).leaf));
  state.events.push({
    type: "multiplePlaced",
    userId,
    multipleId: id,
    record,
    ...(key !== undefined && { key }),
  });
  state.emitBalance(account, "stake");
  state.emitBook();
  return id;
}
