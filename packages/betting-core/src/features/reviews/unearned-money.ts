// Whether a customer's money may be play money, or come only from a gift. It reads files, so `apply` must not ask.

import type { BookState } from "../../all-features/book-state.ts";
import { welcomeOf } from "../../kernel/accounts/open-account.ts";
import { lastStepOf, type PaymentRecord } from "../payments/payments-table.ts";

export type OwnPayments = readonly (readonly [id: number, PaymentRecord])[];

/** Newest first. */
export function paymentsOf({ payers, payments }: BookState, account: number): OwnPayments {
  const all: [number, PaymentRecord][] = [];
  for (let id = payers.get(account)?.newest ?? 0; id !== 0; id = all.at(-1)![1].previous)
    all.push([id, payments.get(id)!]);
  return all;
}

/** The net deposits count all money from outside. What the account's payments do not explain, it has moved itself. */
export function hasHeldPlayMoney(
  { allowances, netDeposits }: BookState,
  account: number,
  own: OwnPayments,
): boolean {
  if (allowances.get(account) !== undefined) return true;
  const net = netDeposits.get(account)?.net;
  if (!net) return false;
  const moves = own.flatMap(([, payment]) => movesOf(payment)).filter(({ at }) => at >= net.since);
  const sum = moves.reduce((total, { gain }) => total + gain, 0);
  return sum !== net.amount || moves.every(({ at }) => at !== net.since);
}

/** @param entered the amount of a withdrawal that is not among the payments yet */
export function livesOnGift(state: BookState, account: number, own: OwnPayments, entered = 0): boolean {
  const { gift } = welcomeOf(state, account);
  const payments = own.map(([, payment]) => payment);
  if (gift === 0 || payments.some((one) => one.kind === "deposit" && lastStepOf(one).state === "confirmed"))
    return false;
  const taken = payments.flatMap(movesOf).reduce((total, { gain }) => total - gain, entered);
  // The rules can give the gift itself away.
  return state.rules?.welcome.stakeFirst !== false || taken > gift;
}

function movesOf({ kind, steps }: PaymentRecord): { readonly at: number; readonly gain: number }[] {
  return steps.flatMap(({ state, at, amount }, place) => {
    if (kind !== "withdrawal")
      return state === "confirmed" ? { at, gain: kind === "deposit" ? amount : 0 - amount } : [];
    if (place === 0) return { at, gain: 0 - amount };
    return state === "confirmed" ? [] : { at, gain: amount };
  });
}
