// Money that a frozen subject has paid may still have to be taken back, so it cannot be withdrawn.

import type { BookState } from "../../all-features/book-state.ts";
import { ownBetsOn } from "../../kernel/settlement/own-bets.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { betView } from "../../kernel/bets/bet-view.ts";
import { isResting } from "./failing-often.ts";
import type { FrozenSubject } from "../../kernel/apply/freezes-table.ts";

/** The games of a subject that are in memory. */
export function gamesOf({ fixtures, games }: BookState, subject: FrozenSubject): GameRecord[] {
  const ids =
    subject.kind === "match"
      ? fixtures.get(subject.id)?.gameIds
      : subject.kind === "market"
        ? [subject.id]
        : [];
  return (ids ?? []).flatMap((id) => (games.isArchived(id) ? [] : (games.get(id) ?? [])));
}

export function frozenGames(state: BookState): Set<GameRecord> {
  return new Set(state.freezes.all.flatMap(({ subject }) => gamesOf(state, subject)));
}

/** The part of an account's balance that must stay in the book until its subjects are released. */
export function frozenMoneyOf(state: BookState, account: number): number {
  const { freezes, accounts, multiples, multiplesIndex, order, payments } = state;
  if (freezes.isEmpty || account === 0) return 0;
  const balance = Math.max(0, state.balanceOf(account));
  if (freezes.has({ kind: "account", userId: accounts.nameOf(account) })) return balance;
  let frozen = 0;
  // While ticks leave multiples alone, a corrected result has not taken its payouts back.
  const games = new Set(isResting(freezes, "multiple", state.at) ? multiplesIndex.queue : []);
  for (const { text } of frozenGames(state)) {
    games.add(text.id);
    if (order.countOf(text.id) === 0) continue;
    const own = ownBetsOn(state, account, text.id, order.firstOf(text.id), accounts.lastPosting.get(account));
    for (const bet of own) {
      const { payout, cashOuts = [] } = betView(state, bet);
      // An open bet has no payout yet, but parts of it may have been cashed out.
      frozen += payout ?? cashOuts.reduce((sum, { price }) => sum + price, 0);
    }
  }
  for (const id of new Set([...freezes.idsOf("multiple"), ...possibleMultiples(state, account, games)])) {
    const multiple = multiples.held(id);
    if (multiple?.account === account) frozen += multiple.payout;
  }
  for (const id of freezes.idsOf("payment")) {
    const payment = payments.inMemory(id);
    const step =
      payment?.account === account && payment.kind === "deposit" ? payment.steps.at(-1) : undefined;
    if (step?.state === "confirmed") frozen += step.amount;
  }
  return frozen;
}

/**
 * Lists the account's multiples in these games, and perhaps some old ones of others. A game may have millions, so this
 * follows the account's own chain. That ends at one which has left memory, and only the games know those before it.
 */
export function* possibleMultiples(
  state: BookState,
  account: number,
  games: ReadonlySet<number>,
): Generator<number> {
  const { multiples, multiplesIndex, newestMultiples } = state;
  const lists = [...games].flatMap((game) => multiplesIndex.byGame.get(game)?.ids ?? []);
  if (lists.length === 0) return;
  let id = newestMultiples.get(account)?.id ?? 0;
  for (let own = multiples.held(id); own !== undefined; own = multiples.held(id)) {
    if (own.parts.flat().some(({ picks }) => picks.some(({ game }) => games.has(game)))) yield id;
    id = own.previous;
  }
  for (const ids of lists) yield* ids.all.subarray(0, ids.countUpTo(id));
}

/** Whether a freeze keeps back a withdrawal that has been requested. Its money has left the balance already. */
export function isPayoutFrozen(state: BookState, paymentId: number): boolean {
  const { freezes, accounts, payments } = state;
  if (freezes.isEmpty) return false;
  if (freezes.stopsPayouts || freezes.hasId("payment", paymentId)) return true;
  const account = payments.inMemory(paymentId)?.account;
  if (account === undefined) return false;
  if (freezes.has({ kind: "account", userId: accounts.nameOf(account) })) return true;
  return frozenMoneyOf(state, account) > Math.max(0, state.balanceOf(account));
}
