// Opens an account, with the welcome balance paid by the house.

import { fieldsOf } from "../../base/bytes/layout.ts";
import { CAUSE } from "../../base/codes.ts";
import { WELCOME_DEBT_MAX } from "../../base/money.ts";
import type { UserId } from "../../base/units.ts";
import type { Envelope } from "../../base/values.ts";
import type { Declaration } from "../../dispatch/declaration.ts";
import type { BookState } from "../../state/book-state.ts";
import { credit } from "../../state/settlements/write-rows.ts";
import { booked, type Booked, type Changed } from "../../state/views/answers.ts";
import { giftRuleOf } from "./locked-gifts.ts";

/** Opens the actor's account. Any other command of a new user does so implicitly, if it is accepted. */
export interface OpenAccount extends Envelope {
  readonly type: "openAccount";
}

export const openAccount: Declaration<OpenAccount, Booked & Changed, false> = {
  type: "openAccount",
  since: 1,
  actor: "customer",
  body: fieldsOf({}),
  keyLifetime: "day",
  isLeaf: true,
  audited: false,
  houseCause: null,
  subjects: "actor",

  decide(state, command) {
    const existing = state.accounts.find(command.actor);
    const account = existing === 0 ? openAccountFor(state, command.actor) : existing;
    // A repeat rebuilds its answer from the newest ledger row, so that row must be written.
    if (!state.settlements.isEmpty) credit(state, account);
    if (existing === 0) {
      state.emitBalance(account, "welcome");
      state.emitBook();
    }
    return state.accounts.lastPosting.get(account);
  },

  answer: (state, command, decided) => ({
    ...booked(state, command, decided),
    changed: state.ledger.isWrittenBy(decided.reference, decided.index),
  }),
};

/** The user's balance, or the welcome gift if the account is not open yet. */
export function balanceOrWelcome(state: BookState, account: number): number {
  return account === 0 ? welcomeNow(state) : state.balanceOf(account);
}

/**
 * The house pays the gift even if that takes it below zero; it then opens no games. The gift stops only at
 * `WELCOME_DEBT_MAX`, which keeps sums exact.
 */
function welcomeNow({ counters }: BookState): number {
  const { house, welcomeBalance } = counters;
  return house - welcomeBalance < -WELCOME_DEBT_MAX ? 0 : welcomeBalance;
}

/** The caller emits the events. @returns the account's row */
export function openAccountFor(state: BookState, user: UserId): number {
  const welcome = welcomeNow(state);
  const account = state.accounts.open(user);
  const posting = state.post(account, CAUSE.welcome, giftRuleOf(state), welcome, 0);
  state.accounts.opening.set(account, posting);
  state.counters.house -= welcome;
  return account;
}

/** The user's account. Opens it if needed. */
export function accountOf(state: BookState, user: UserId): number {
  const account = state.accounts.find(user);
  return account === 0 ? openAccountFor(state, user) : account;
}

/** The gift of an account, with the log time and index of its opening. It reads no file. */
export function welcomeOf(
  { accounts, archive, ledger }: BookState,
  account: number,
): Readonly<Record<"gift" | "at" | "index", number>> {
  const { gift, openedAt, openedIndex } = archive.accounts;
  if (account <= archive.floor.accounts)
    return { gift: gift.get(account), at: openedAt.get(account), index: openedIndex.get(account) };
  const row = accounts.opening.get(account);
  return { gift: ledger.balance.get(row), at: ledger.at.get(row), index: ledger.index.get(row) };
}
