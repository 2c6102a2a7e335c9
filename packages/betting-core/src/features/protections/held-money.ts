// Whether a waiting decision needs the money of a withdrawal or a stake. It reads no file, so the book's rules can ask it.

import type { BookState } from "../../all-features/book-state.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { decisionFor } from "../../kernel/settlement/decision.ts";
import { readGrade } from "../../kernel/settlement/grade.ts";
import { eachOwnBet } from "../../kernel/settlement/own-bets.ts";
import { marketsDecidedBy } from "../fixtures/deciding-matches.ts";
import { possibleMultiples } from "../freezes/frozen-money.ts";
import { owedToCorrections } from "../multiples/queued-corrections.ts";
import type { Withdrawal } from "../payments/hooks.ts";
import { moneyOfPerson } from "../purses/person-money.ts";
import { gainOfAccount, type NewResult, newResultsOf } from "./gains-of-results.ts";
import type { Holds, MatchResult, Protecting, Protector } from "../inbox/protection.ts";

/** A stake of money that is about to go back would be a free bet, because its loss only leaves a debt. */
export function disputedMoneyOf(state: BookState, account: number): number {
  if (state.version < SINCE.protections || account === 0) return 0;
  const known = state.protections.debitsOf(account) + state.payments.reviews.failedOf(account);
  return state.protections.hasCorrections ? known + takenByCorrections(state, account) : known;
}

/** Every bet asks this while a correction waits, so it grades only the matches that the account has bets on. */
function takenByCorrections(state: BookState, account: number): number {
  const { games, fixtures } = state;
  const all = state.protections.all().map(({ protection }) => protection);
  const corrections = all.flatMap((each) => each.corrections ?? []);
  const regrades = all.flatMap((each) => each.regrades ?? []);
  const marketsOf = ({ fixtureId }: MatchResult): readonly number[] => {
    const match = fixtures.get(fixtureId);
    return match === undefined ? [] : marketsDecidedBy(state, match);
  };
  const concerned = [...corrections.flatMap(marketsOf), ...regrades.map(({ gameId }) => gameId)];
  const backed = gamesBackedBy(
    state,
    account,
    concerned.filter((id) => !games.isArchived(id)),
  );
  if (backed.size === 0) return 0;
  const holds = {
    corrections: corrections.filter((result) => marketsOf(result).some((id) => backed.has(id))),
    regrades: regrades.filter(({ gameId }) => backed.has(gameId)),
  };
  const bySubject = new Map<string | undefined, number>();
  for (const [subject, loss] of lossesOf(state, holds, account))
    bySubject.set(subject, Math.max(bySubject.get(subject) ?? 0, loss));
  return sumOf([...bySubject.values()]);
}

/** Returns those of the games on which the account has a single. A multiple on one of them counts for all. */
function gamesBackedBy(state: BookState, account: number, ids: readonly number[]): ReadonlySet<number> {
  const all = new Set(ids);
  if (possibleMultiples(state, account, all).next().done !== true) return all;
  const withBets = new Set(ids.filter((id) => (state.games.get(id)?.lastBet ?? 0) !== 0));
  const backed = new Set<number>();
  if (withBets.size === 0) return backed;
  const from = [...withBets].reduce((first, id) => Math.min(first, state.order.firstOf(id)), Infinity);
  eachOwnBet(state, account, withBets, from, (_, game) => backed.add(game));
  return backed;
}

export function isWithdrawalHeld(state: BookState, withdrawal: Withdrawal): boolean {
  return (
    state.version >= SINCE.protections &&
    holderOfWithdrawal(state, withdrawal, state.protections.all()) !== undefined
  );
}

/**
 * Returns the first decision that would reject the withdrawal, or that takes money which the customer would then lack.
 * Any of the decisions may be approved, so their debits add up, and none offsets another.
 */
export function holderOfWithdrawal(
  state: BookState,
  withdrawal: Withdrawal,
  all: readonly Protecting[],
): Protector | undefined {
  const { account } = withdrawal;
  if ("paymentId" in withdrawal) {
    const rejecting = all.find(({ protection }) => protection.withdrawals?.includes(withdrawal.paymentId));
    if (rejecting !== undefined) return rejecting.by;
  }
  const ofPerson = moneyOfPerson(state, account);
  const owners = ofPerson === Infinity ? [account] : state.persons.accountsOf(account);
  let holder: Protector | undefined;
  const takenFrom = (owner: number): number => {
    // A request and two feeds may all ask for one correction, and a match has only one result.
    const bySubject = new Map<string, number>();
    for (const [place, { by, protection }] of all.entries()) {
      for (const [subject = `${place}`, loss] of lossesOf(state, protection, owner)) {
        if (loss > 0) holder ??= by;
        bySubject.set(subject, Math.max(bySubject.get(subject) ?? 0, loss));
      }
    }
    return sumOf([...bySubject.values()]);
  };
  const taken = new Map(owners.map((owner) => [owner, takenFrom(owner)]));
  if (holder === undefined) return undefined;
  const left = Math.min(
    state.balanceOf(account) - taken.get(account)!,
    ofPerson - sumOf([...taken.values()]),
  );
  const leaving = "entered" in withdrawal ? withdrawal.entered : 0;
  return left - owedToCorrections(state, account) - leaving < state.payments.reviews.failedOf(account)
    ? holder
    : undefined;
}

function lossesOf(
  state: BookState,
  { corrections = [], regrades = [], debits = [] }: Holds,
  account: number,
): (readonly [subject: string | undefined, loss: number])[] {
  const { games, fixtures } = state;
  const userId = state.accounts.nameOf(account);
  const lossBy = (results: readonly NewResult[]): number => 0 - gainOfAccount(state, results, account);
  return [
    [undefined, sumOf(debits.filter((each) => each.userId === userId).map(({ amount }) => amount))],
    ...corrections.map((result) => {
      const match = fixtures.get(result.fixtureId);
      const isHere = match !== undefined && !match.gameIds.some((id) => games.isArchived(id));
      return [
        `match ${result.fixtureId}`,
        isHere ? lossBy(newResultsOf(state, result, state.at)) : 0,
      ] as const;
    }),
    ...regrades.map(({ gameId, grades: texts }) => {
      const game = games.isArchived(gameId) ? undefined : games.get(gameId);
      const grades = texts.flatMap((text) => readGrade(text) ?? []);
      const fits = game?.staked.length === grades.length;
      return [`game ${gameId}`, fits ? lossBy([{ game, result: decisionFor(game, grades) }]) : 0] as const;
    }),
  ];
}

/** Whether a waiting correction needs this game's bets in memory. */
export function isBeingCorrected(state: BookState, gameId: number): boolean {
  if (state.version < SINCE.protections) return false;
  return state.protections.all().some(
    ({ protection: { corrections = [], regrades = [] } }) =>
      regrades.some((each) => each.gameId === gameId) ||
      corrections.some(({ fixtureId }) => {
        const match = state.fixtures.get(fixtureId);
        return match !== undefined && marketsDecidedBy(state, match).includes(gameId);
      }),
  );
}

function sumOf(amounts: readonly number[]): number {
  return amounts.reduce((sum, amount) => sum + amount, 0);
}
