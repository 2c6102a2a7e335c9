// A balance has three purses: the welcome gift (gift-purse.ts), money from cash-outs that can still be taken back, and the
// customer's own money. A stake empties them in that order, and only the last one can be withdrawn. The second purse follows
// the rule `pendingMoney` (pending-money.ts), or the older `holdSaleGains` (held-gains.ts). Every payment, stake and sale is
// reported here. An account has a row only while it has a gift to stake or a gain that is held.

import type { BookState } from "../../all-features/book-state.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { giftPurseOf, giftShareOf, lockedIn, withOwnStake } from "./gift-purse.ts";
import { heldGainsOf, HOLD_MS, sumOf, withHold, withoutGain } from "./older-gain-rules/held-gains.ts";
import { followCashOut, followPayment, followStake, pendingIn } from "./pending-money.ts";
import type { HeldGain, Purses, SaleChange, Staked } from "./purses-table.ts";

/** The four add up to the balance, less the stakes of waiting bets. Only `own` can be below 0. */
export interface Split {
  readonly gift: number;
  readonly held: number;
  readonly pending: number;
  readonly own: number;
}

const EMPTY: Purses = { giftResult: 0, ownStakes: [], ownBelow: 0, heldGains: [], free: 0 };

export function splitOf(state: BookState, account: number, at: number): Split {
  const waiting = state.waiting.heldBy(account);
  const gift =
    state.version >= SINCE.purses
      ? lockedIn(giftPurseOf(state, account), 0 - waiting)
      : state.gifts.lockedOf(state, account);
  const cash = state.balanceOf(account) - waiting - gift;
  const pending = pendingIn(state, account, cash, gift, at);
  const own = ownOf(cash - pending, state.purses.get(account) ?? EMPTY, heldGainsOf(state, account, at));
  return { gift, held: cash - pending - own, pending, own };
}

/** Call it once a deposit, withdrawal or chargeback is posted. @param amount what the account has gained */
export function notePaid(state: BookState, account: number, amount: number): void {
  if (state.version < SINCE.purses) return;
  const purses = state.purses.get(account) ?? EMPTY;
  const gift = giftPurseOf(state, account);
  const before = state.balanceOf(account) - amount;
  // A correction or a chargeback may have taken the gift. The deposit does not fill it up again.
  const locked = Math.min(lockedIn(gift), Math.max(0, before));
  const heldGains = heldGainsOf(state, account, state.at);
  store(state, account, gift.unrisked, {
    giftResult: gift.result - Math.max(0, gift.left - locked),
    ownStakes: purses.ownStakes,
    ownBelow: before - locked + amount,
    heldGains,
    free: ownOf(before - locked, purses, heldGains) + amount,
  });
  followPayment(state, account, before, locked, amount);
}

/** Whether `noteStake` needs to hear of a stake. It is all that most bets pay for the purses. */
export function concernsPurses(state: BookState, account: number, stake: number): boolean {
  return mayTakeOwnMoney(state, account, stake) || state.pending.get(account) !== undefined;
}

function mayTakeOwnMoney(state: BookState, account: number, stake: number): boolean {
  const ownBelow = state.purses.ownBelow.get(account);
  return ownBelow > 0 && state.balanceOf(account) - stake < ownBelow;
}

/** Call it before the stake leaves the balance, if `concernsPurses` says so. */
export function noteStake(state: BookState, account: number, of: Staked, stake: number): void {
  const gift = giftPurseOf(state, account);
  const fromGift = lockedIn(gift) - lockedIn(gift, 0 - stake);
  followStake(state, account, { of, stake }, state.balanceOf(account) - lockedIn(gift), stake - fromGift);
  const { unrisked, left } = gift;
  const amount = stake - Math.max(0, left);
  if (amount <= 0 || !mayTakeOwnMoney(state, account, stake)) return;
  const purses = state.purses.get(account) as Purses;
  const ownStakes = withOwnStake(state, purses.ownStakes, { of, amount });
  const heldGains = heldGainsOf(state, account, state.at);
  store(state, account, unrisked, { ...purses, heldGains, ...(ownStakes ? { ownStakes } : { ownBelow: 0 }) });
}

/** Call it once the money of the change is posted, and counted in the sums of results. */
export function noteSale(state: BookState, change: SaleChange): void {
  if (state.version < SINCE.purses) return;
  const { account, position, stake, games } = change;
  const [before, after] = [change.before ?? stake, change.after ?? stake];
  const purses = state.purses.get(account) ?? EMPTY;
  const gift = giftPurseOf(state, account, change);
  const share = giftShareOf(purses, change, after) - giftShareOf(purses, change, before);
  const locked = lockedIn(gift, share);
  const cash = state.balanceOf(account) - locked;
  const gain = Math.max(stake, after) - Math.max(stake, before);
  const earlier = heldGainsOf(state, account, state.at);
  const isHeld = gain > 0 && state.rules?.holdSaleGains === true && state.rules.pendingMoney !== true;
  const hold = { of: position, amount: gain, games, until: state.at + HOLD_MS };
  // What the gift has taken of the gain is not in `cash`.
  const cashGain = gain - (locked - lockedIn(gift));
  store(state, account, gift.unrisked, {
    giftResult: gift.result + share,
    ownStakes: purses.ownStakes,
    ownBelow: Math.max(purses.ownBelow, cash),
    heldGains: isHeld ? withHold(earlier, hold) : withoutGain(earlier, position, Math.max(0, 0 - gain)),
    free: isHeld ? ownOf(cash - cashGain, purses, earlier) : purses.free,
  });
  // The gift's part of the stake was not in the balance while the bet was open.
  const lockedBefore = lockedIn(gift, change.before === null ? giftShareOf(purses, change, 0) : 0);
  followCashOut(state, change, cash, (change.after ?? 0) - (change.before ?? 0) - (locked - lockedBefore));
}

/**
 * A hold is not used up by a stake: whatever that stake brings back is held again. But it never reaches the money that
 * was free before.
 *
 * @param cash the balance without the gift
 */
function ownOf(cash: number, { free }: Purses, holds: readonly HeldGain[]): number {
  return Math.min(cash, Math.max(free, cash - sumOf(holds)));
}

/** Keeps only what can still matter. The fields have a fixed order, because rows are hashed as JSON. */
function store({ purses }: BookState, account: number, unrisked: number, next: Purses): void {
  const { heldGains } = next;
  if (unrisked === 0 && heldGains.length === 0) return purses.remove(account);
  const { giftResult, ownStakes, ownBelow } = unrisked === 0 ? EMPTY : next;
  purses.put(account, { giftResult, ownStakes, ownBelow, heldGains, free: Math.max(0, next.free) });
}
