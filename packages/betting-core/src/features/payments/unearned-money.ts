// Whether a customer's money may be play money, or come only from a gift. `apply` reads no file, so the book keeps the little
// that it needs of each customer's payments. It can begin that only while all of them are in memory. For a customer whose
// payments were archived before version 10, a node reads the files and reports the hold.

import type { BookState } from "../../all-features/book-state.ts";
import { welcomeOf } from "../../kernel/accounts/open-account.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { hasHadHold } from "./holds.ts";
import { lastStepOf, type MoneyOrigin, type PaymentRecord } from "./payments-table.ts";

type Doubt = "playMoney" | "gift";

/**
 * Why an admin must look at a withdrawal, as far as the book can tell from memory.
 *
 * @param amount that of a withdrawal which is not among the account's payments yet
 */
export function doubtAbout(
  state: BookState,
  withdrawal: Pick<PaymentRecord, "account" | "review">,
  amount: number,
): Doubt | undefined {
  const origin = knownOriginOf(state, withdrawal.account);
  return origin && doubtBy(state, origin, withdrawal, amount);
}

export function doubtBy(
  state: BookState,
  { net, hasDeposited, hasPlayMoney }: MoneyOrigin,
  { account, review }: Pick<PaymentRecord, "account" | "review">,
  amount: number,
): Doubt | undefined {
  if (state.rules?.payments !== "cashier") return undefined;
  if (hasPlayMoney) return "playMoney";
  const { gift } = welcomeOf(state, account);
  // A review of the profit shows the gift.
  if (gift === 0 || hasDeposited || review !== undefined) return undefined;
  // The rules can give the gift itself away.
  return state.rules.welcome.stakeFirst || amount - net > gift ? "gift" : undefined;
}

/** It reads no file. A book with a cashier gives no play money, so none can come after the first answer. */
export function knownOriginOf(state: BookState, account: number): MoneyOrigin | undefined {
  if (state.version < SINCE.holds) return undefined;
  const { payers, payments, rules } = state;
  const stored = payers.get(account)?.origin;
  if (stored !== undefined || rules?.payments !== "cashier") return stored;
  const own = paymentsOf(state, account, (id) => payments.inMemory(id));
  return own && originOf(state, account, own);
}

/** Follows a step of a payment. @param gain what the account gains by it */
export function followOrigin({ payers }: BookState, payment: PaymentRecord, gain: number): void {
  const payer = payers.get(payment.account);
  if (payer?.origin === undefined) return;
  const { net, hasDeposited, hasPlayMoney } = payer.origin;
  const origin = {
    net: net + gain,
    hasDeposited: hasDeposited || isCreditedDeposit(payment),
    hasPlayMoney: hasPlayMoney && !clearsPlayMoney(payment),
  };
  payers.put(payment.account, { ...payer, origin });
}

/** Newest first. Returns undefined if `read` lacks one. */
export function paymentsOf(
  { payers }: BookState,
  account: number,
  read: (id: number) => PaymentRecord | undefined,
): Map<number, PaymentRecord> | undefined {
  const own = new Map<number, PaymentRecord>();
  for (let id = payers.get(account)?.newest ?? 0; id !== 0;) {
    const payment = read(id);
    if (payment === undefined) return undefined;
    own.set(id, payment);
    id = payment.previous;
  }
  return own;
}

export function originOf(
  state: BookState,
  account: number,
  own: ReadonlyMap<number, PaymentRecord>,
): MoneyOrigin {
  const payments = [...own.values()];
  return {
    net: payments.flatMap(movesOf).reduce((total, { gain }) => total + gain, 0),
    hasDeposited: payments.some(isCreditedDeposit),
    hasPlayMoney: hasHeldPlayMoney(state, account, payments) && !payments.some(clearsPlayMoney),
  };
}

function isCreditedDeposit(payment: PaymentRecord): boolean {
  return payment.kind === "deposit" && lastStepOf(payment).state === "confirmed";
}

/** An admin has checked the whole balance for it. */
function clearsPlayMoney(payment: PaymentRecord): boolean {
  return lastStepOf(payment).state === "confirmed" && hasHadHold(payment, "playMoney");
}

/** The net deposits count all money from outside. What the account's payments do not explain, it has moved itself. */
function hasHeldPlayMoney(
  { allowances, netDeposits }: BookState,
  account: number,
  own: readonly PaymentRecord[],
): boolean {
  if (allowances.get(account) !== undefined) return true;
  const net = netDeposits.get(account)?.net;
  if (!net) return false;
  const moves = own.flatMap(movesOf).filter(({ at }) => at >= net.since);
  const sum = moves.reduce((total, { gain }) => total + gain, 0);
  return sum !== net.amount || moves.every(({ at }) => at !== net.since);
}

function movesOf({ kind, steps }: PaymentRecord): { readonly at: number; readonly gain: number }[] {
  return steps.flatMap(({ state, at, amount }, place) => {
    if (kind !== "withdrawal")
      return state === "confirmed" ? { at, gain: kind === "deposit" ? amount : 0 - amount } : [];
    if (place === 0) return { at, gain: 0 - amount };
    return state === "confirmed" ? [] : { at, gain: amount };
  });
}
