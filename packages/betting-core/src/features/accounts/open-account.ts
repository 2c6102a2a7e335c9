// Opens an account, with the welcome balance paid by the house.

import type { OpenAccount } from "../../commands.ts";
import { WELCOME_DEBT_MAX } from "../../base/money.ts";
import type { AcceptedOutcome } from "../../outcomes.ts";
import { credit } from "../../state/settlements/write-rows.ts";
import type { BookState } from "../../state/book-state.ts";
import { CAUSE } from "../../base/codes.ts";
import { type MinorUnits, type Sequence, trusted, type UserId } from "../../base/units.ts";
import { STAKE_FIRST } from "./locked-gifts.ts";

export function openAccount(state: BookState, command: OpenAccount): AcceptedOutcome<"openAccount"> {
  const existing = state.accounts.find(command.actor);
  const account = existing === 0 ? openAccountFor(state, command.actor) : existing;
  // A repeat rebuilds its answer from the newest ledger row, so that row must be written.
  if (!state.settlements.isEmpty) credit(state, account);
  if (existing === 0) {
    state.emitBalance(account, "welcome");
    state.emitBook();
  }
  const seq = state.accounts.lastPosting.get(account);
  state.reference = seq;
  return {
    status: "accepted",
    type: "openAccount",
    balance: trusted<MinorUnits>(state.accounts.balance.get(account)),
    seq: trusted<Sequence>(seq),
    changed: existing === 0,
  };
}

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
  const posting = state.post(
    account,
    CAUSE.welcome,
    state.rules?.welcome.stakeFirst === true ? STAKE_FIRST : 0,
    welcome,
    0,
  );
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
