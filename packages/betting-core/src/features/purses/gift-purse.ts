// How much of a balance is the welcome gift. A stake takes the gift first, so the gift that is left follows from sums that
// the book has anyway:
//
//   the gift − stakes that were won or lost − its part of the open stakes + its result of sales
//
// A void lowers the open stakes, and so returns the gift by itself. Only the stakes that took a customer's own money are
// listed. So neither a bet from the gift nor a result has any work to do for it.

import { mulDiv } from "../../kernel/base/numbers/mul-div.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { lossOfEarlierSales } from "./earlier-sales.ts";
import { isOpenBet, openShareOf } from "./is-open.ts";
import { isSame, type OwnStake, type Purses, type SaleChange } from "./purses-table.ts";

/** Further open stakes count as the gift's. That frees the gift's part of the balance sooner, and never more of it. */
export const OWN_STAKES_MAX = 16;

export interface GiftPurse {
  /** So much must still be staked, and won or lost. No more than this is ever locked. */
  readonly unrisked: number;
  /** What the next stakes take from the gift. It may be below 0, or above `unrisked`. */
  readonly left: number;
  readonly result: number;
}

const FREED: GiftPurse = { unrisked: 0, left: 0, result: 0 };

/** @param change a sale that has just reached the sums of results, and not yet the purses */
export function giftPurseOf(state: BookState, account: number, change?: SaleChange): GiftPurse {
  const standing = state.gifts.standingOf(state, account);
  const { unrisked, openStake } = standing;
  if (unrisked === 0) return FREED;
  const purses = state.purses.get(account);
  const result = purses?.giftResult ?? lossOfEarlierSales(state, account, standing, change);
  let ownOpen = 0;
  for (const { of, amount } of purses?.ownStakes ?? []) ownOpen += openShareOf(state, of, amount);
  return { unrisked, left: unrisked - Math.max(0, openStake - ownOpen) + result, result };
}

/** How much of the balance is locked. @param change what is about to enter the purse, or to leave it */
export function lockedIn({ unrisked, left }: GiftPurse, change = 0): number {
  return Math.max(0, Math.min(unrisked, left + change));
}

/** Returns the gift's share of what a sale has gained or lost. */
export function giftShareOf(
  { ownStakes }: Purses,
  { position, stake, wholeStake }: SaleChange,
  price: number,
): number {
  const own = ownStakes.find(({ of }) => isSame(of, position))?.amount ?? 0;
  const ofGift = stake - mulDiv(own, stake, wholeStake);
  return mulDiv(price, ofGift, stake) - ofGift;
}

/** Returns undefined if the list is full. A stake that has ended stays while there is room, because its sale may be undone. */
export function withOwnStake(
  state: BookState,
  stakes: readonly OwnStake[],
  added: OwnStake,
): OwnStake[] | undefined {
  if (stakes.length < OWN_STAKES_MAX) return [...stakes, added];
  const ended = stakes.findIndex(({ of }) => !isOpenBet(state, of));
  return ended < 0 ? undefined : [...stakes.toSpliced(ended, 1), added];
}
