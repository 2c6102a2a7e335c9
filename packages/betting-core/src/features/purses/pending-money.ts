// The rule `pendingMoney`: the price of a cash-out is in the balance at once, but leaves the book only when nobody can be
// expected to take it back. purses.ts reports each payment, stake and cash-out here. `cash` is always the balance without
// the gift.

import type { BookState } from "../../all-features/book-state.ts";
import { type MinorUnits, trusted, type UnixMillis } from "../../kernel/base/units.ts";
import type { PendingMoney, PendingPart } from "./account-view.ts";
import { gainsNow, waitingOf } from "./older-gain-rules/review-wins.ts";
import { gainOfCashOut, gainsAfter } from "./older-gain-rules/unapproved-gains.ts";
import {
  holdsAt,
  isInInbox,
  moneyOf,
  moneyOfAll,
  PENDING_MS,
  winsOutside,
  withCashOut,
  withoutPrice,
  withStake,
} from "./pending-holds.ts";
import { type Hold, NOTHING_PENDING, type PendingStake, sumOfGains } from "./pending-table.ts";
import type { SaleChange } from "./purses-table.ts";

/** How much of the cash is pending at that time. @param gift a gain that waits may be locked as a part of the gift */
export function pendingIn(state: BookState, account: number, cash: number, gift: number, at: number): number {
  const row = state.pending.get(account) ?? NOTHING_PENDING;
  const waiting = waitingOf(state, account);
  if (row === NOTHING_PENDING && waiting === 0) return 0;
  const held = cash - ownOf(state, account, cash, row.free, holdsAt(state, row, at));
  return Math.max(held, Math.min(cash, waiting - gift));
}

/** Says why that amount is pending. */
export function pendingView(state: BookState, account: number, amount: number, at: number): PendingMoney {
  const row = state.pending.get(account) ?? NOTHING_PENDING;
  const holds = holdsAt(state, row, at);
  const forResult = holds.filter((hold) => !isInInbox(state, hold, at) && moneyOf(state, hold, holds) > 0);
  const approval = Math.min(amount, waitingOf(state, account));
  const awaited = forResult.reduce((sum, hold) => sum + moneyOf(state, hold, holds), 0);
  const result = Math.min(amount - approval, awaited);
  const until = trusted<UnixMillis>((forResult.at(-1)?.at ?? at) + PENDING_MS);
  const parts: PendingPart[] = [
    { reason: "result", amount: trusted(result), until },
    { reason: "review", amount: trusted(amount - approval - result) },
    { reason: "approval", amount: trusted(approval) },
  ];
  return { amount: trusted<MinorUnits>(amount), parts: parts.filter((part) => part.amount > 0) };
}

/** @param balance before the payment, when `gift` of it was locked */
export function followPayment(
  state: BookState,
  account: number,
  balance: number,
  gift: number,
  amount: number,
): void {
  const row = state.pending.get(account);
  if (row === undefined) return;
  const holds = holdsAt(state, row, state.at);
  const free = ownOf(state, account, balance - gift, row.free, holds) + amount;
  const gone = row.gone + Math.max(0, waitingOf(state, account) - Math.max(0, balance));
  state.pending.store(account, { ...row, holds, free, gone });
}

/** @param cash before the stake, which takes `fromCash` of it */
export function followStake(
  state: BookState,
  account: number,
  bet: Omit<PendingStake, "part">,
  cash: number,
  fromCash: number,
): void {
  const row = state.pending.get(account);
  if (row === undefined || row.holds.length === 0) return;
  const lasting = holdsAt(state, row, state.at);
  const own = ownOf(state, account, cash, row.free, lasting);
  const stakeable = cash - own - waitingOf(state, account);
  const { holds, taken } = withStake(state, lasting, bet, Math.min(fromCash, stakeable));
  state.pending.store(account, { ...row, holds, free: own - (fromCash - taken) });
}

/** @param cash after the change, which has added `toCash` to it */
export function followCashOut(state: BookState, change: SaleChange, cash: number, toCash: number): void {
  const { account, position } = change;
  const row = state.pending.get(account) ?? NOTHING_PENDING;
  const paid = (change.after ?? 0) - (change.before ?? 0);
  const lasting = holdsAt(state, row, state.at);
  const gains = gainsAfter(state, row.gains, gainOfCashOut(change));
  if (paid <= 0 || state.rules?.pendingMoney !== true) {
    const holds = withoutPrice(lasting, position, Math.max(0, 0 - paid));
    return state.pending.store(account, { ...row, holds, gains });
  }
  const waiting = sumOfGains(gains, true) - sumOfGains(row.gains, true);
  const holds = withCashOut(state, lasting, change, { price: paid, amount: toCash, waiting });
  const free = Math.min(
    cash - toCash,
    ownOf(state, account, cash, lasting.length === 0 ? 0 : row.free, holds),
  );
  state.pending.store(account, { ...row, holds, gains, free });
}

/** Whatever else takes money from the account, such as a correction, takes the pending money before `free`. */
function ownOf(
  state: BookState,
  account: number,
  cash: number,
  free: number,
  holds: readonly Hold[],
): number {
  const wins = Math.min(waitingOf(state, account), winsOutside(holds, gainsNow(state, account)));
  return Math.min(cash, Math.max(free, cash - moneyOfAll(state, holds) - wins));
}
