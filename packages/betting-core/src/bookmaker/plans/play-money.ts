// The calls of a book for play money: allowances, credits and seasons.

import { stateOf } from "../../all-features/state-of.ts";
import type { Book } from "../../book.ts";
import { canLevel } from "../../features/club/level.ts";
import { present } from "../../kernel/base/present.ts";
import { SYSTEM } from "../../kernel/base/units.ts";
import { customerAccount } from "../events.ts";
import type { CustomerAccount } from "../plain-values.ts";
import type { Context, Plan } from "../plan.ts";
import { Refusal } from "../refusal.ts";
import { TICK, type Transaction } from "../transaction.ts";

import * as read from "../readers.ts";

const REASON_MAX = 500;

export function claimAllowance(
  before: Context,
  order: unknown,
): Plan<CustomerAccount & { readonly amountCents: number }, "claimAllowance"> {
  const { customer, key } = read.argumentOf("claimAllowance", order, {
    customer: read.customer,
    key: read.key,
  });
  const claim = { type: "claimAllowance", actor: customer, ...present("key", key) } as const;
  // In a book without an allowance the claim is refused, and must not leave a new account behind.
  const opensAccount =
    before.book.account(customer) === undefined && before.book.allowance(customer) !== undefined;
  return {
    commands: opensAccount ? [{ type: "openAccount", actor: customer }, claim] : [claim],
    result: ({ book, now }, { amount }) => ({ ...customerAccount(book, customer, now), amountCents: amount }),
  };
}

export function credit(before: Context, order: unknown): Plan<CustomerAccount> {
  const { customer, amountCents, key, reason } = read.argumentOf("credit", order, {
    customer: read.customer,
    amountCents: read.cents,
    key: read.key,
    reason: (value = "Points", name) => read.text(value, name, REASON_MAX),
  });
  if (before.book.rules().payments !== "none")
    throw new Refusal(
      { code: "not_play_money" },
      "credit needs a book with playMoney: true, or customers could withdraw their points. For real money, call deposit.",
    );
  // Keys belong to the actor, so one key can serve all customers of a round of points.
  const command = {
    type: "creditCustomer",
    actor: customer,
    ...present("key", key),
    userId: customer,
    amount: amountCents,
    reason,
  } as const;
  const isNewcomer = before.book.account(customer) === undefined;
  return {
    commands: isNewcomer ? [{ type: "openAccount", actor: customer }, command] : [command],
    result: ({ book, now }) => customerAccount(book, customer, now),
  };
}

export function startSeason(_before: Context, order: unknown): Plan<number> {
  const { season } = read.argumentOf("startSeason", order, { season: read.count });
  return {
    commands: [{ type: "startSeason", actor: SYSTEM, season }],
    result: ({ book }) => currentSeason(book),
  };
}

export function currentSeason(book: Book): number {
  return Math.max(1, stateOf.get(book)!.seasons.count);
}

/**
 * Each entry resets only a slice of the balances for a new season, or offsets a slice of a correction to an earlier one.
 * Stored logs must replay as they were written, so the ticks that do the rest are transactions of their own.
 *
 * @returns the next of them, or undefined if no work is left
 */
export function seasonTick(book: Book): Transaction | undefined {
  const state = stateOf.get(book)!;
  if (!canLevel(state) || state.freezes.hasTask("tick")) return undefined;
  return { version: book.version, ticksFirst: false, starts: undefined, commands: [TICK] };
}
