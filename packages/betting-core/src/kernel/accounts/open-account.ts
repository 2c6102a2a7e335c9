// Opens an account, with the welcome balance paid by the house.

import { type Booked, booked, type Changed } from "../apply/answers.ts";
import type { KernelDeclaration } from "../apply/declaration.ts";
import { fieldsOf } from "../base/bytes/layout.ts";
import { CAUSE } from "../base/codes.ts";
import { WELCOME_DEBT_MAX } from "../base/money.ts";
import type { UserId } from "../base/units.ts";
import type { Envelope } from "../base/values.ts";
import { SINCE } from "../base/versions.ts";
import { type Part, partOf } from "../keys/parts.ts";
import { credit } from "../settlement/write-rows.ts";
import type { KernelState } from "../state.ts";

/** Opens the actor's account. Any other command of a new user does so implicitly, if it is accepted. */
export interface OpenAccount extends Envelope, Part {
  readonly type: "openAccount";
}

export const openAccount: KernelDeclaration<OpenAccount, Booked & Changed, false> = {
  type: "openAccount",
  since: 1,
  actor: "customer",
  body: fieldsOf({ partOf }),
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
export function balanceOrWelcome(state: KernelState, account: number): number {
  return account === 0 ? welcomeNow(state) : state.balanceOf(account);
}

/**
 * The house pays the gift even if that takes it below zero; it then opens no games. The gift stops only at
 * `WELCOME_DEBT_MAX`, which keeps sums exact.
 */
function welcomeNow({ counters }: KernelState): number {
  const { house, welcomeBalance } = counters;
  return house - welcomeBalance < -WELCOME_DEBT_MAX ? 0 : welcomeBalance;
}

/** The caller emits the events. @returns the account's row */
export function openAccountFor(state: KernelState, user: UserId): number {
  const welcome = welcomeNow(state);
  const account = state.accounts.open(user);
  const posting = state.post(account, CAUSE.welcome, giftRuleOf(state), welcome, 0);
  state.accounts.opening.set(account, posting);
  state.counters.house -= welcome;
  return account;
}

/** The user's account. Opens it if needed. */
export function accountOf(state: KernelState, user: UserId): number {
  const account = state.accounts.find(user);
  return account === 0 ? openAccountFor(state, user) : account;
}

/** The gift of an account, with the log time and index of its opening. It reads no file. */
export function welcomeOf(
  { accounts, archive, ledger }: KernelState,
  account: number,
): Readonly<Record<"gift" | "at" | "index", number>> {
  const { gift, openedAt, openedIndex } = archive.accounts;
  if (account <= archive.floor.accounts)
    return { gift: gift.get(account), at: openedAt.get(account), index: openedIndex.get(account) };
  const row = accounts.opening.get(account);
  return { gift: ledger.balance.get(row), at: ledger.at.get(row), index: ledger.index.get(row) };
}

/** The `reference` of a welcome's ledger row says what frees its gift. With 0 the gift is free. */
export const GIFT = {
  /** Before version 3, every stake frees as much of the gift when it is placed. */
  stakeFirst: 1,
  /** From version 3 on, only the stakes of won and lost bets free it. Sold, void and open bets have risked nothing. */
  riskFirst: 2,
} as const;

/** The `reference` for the gift of an account that is opened now. */
function giftRuleOf({ rules, version }: KernelState): number {
  if (rules?.welcome.stakeFirst !== true) return 0;
  return version < SINCE.giftIsRiskedFirst ? GIFT.stakeFirst : GIFT.riskFirst;
}
