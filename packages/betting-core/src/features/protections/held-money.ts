// Whether a waiting decision needs the money of a withdrawal or a stake. It reads no file, so the book's rules can ask it.

import type { BookState } from "../../all-features/book-state.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { eachOwnBet } from "../../kernel/settlement/own-bets.ts";
import type { GradedPick } from "../due/lines.ts";
import { marketsDecidedBy } from "../fixtures/deciding-matches.ts";
import { possibleMultiples } from "../freezes/frozen-money.ts";
import type { Protecting, Protector } from "../inbox/protection.ts";
import { owedToCorrections } from "../multiples/queued-corrections.ts";
import type { Withdrawal } from "../payments/hooks.ts";
import { moneyOfPerson } from "../purses/person-money.ts";
import { heldBy } from "./joint-losses.ts";
import { backedGamesOf, type Loss, lossesOnGames, ownLosses, sumOf, totalOf } from "./losses.ts";
import { Takebacks } from "./takebacks.ts";

/** A stake of money that is about to go back would be a free bet, because its loss only leaves a debt. */
export function disputedMoneyOf(state: BookState, account: number): number {
  if (state.version < SINCE.protections || account === 0) return 0;
  const held = state.protections.money.heldOf(account).total;
  const counted = held > 0 && state.version < SINCE.holds ? heldAtVersion9(state, account, held) : held;
  return counted + state.payments.reviews.failedOf(account);
}

/** Version 9 overlooks the correction of a tie's match for a customer who has bet only on another of its matches. */
function heldAtVersion9(state: BookState, account: number, held: number): number {
  const { money } = state.protections;
  const { losses } = money.heldOf(account);
  if (losses.every(({ match }) => match?.tie === undefined)) return held;
  const concerned = new Set([...money.takebacks.keptGames].filter((id) => !state.games.isArchived(id)));
  if (possibleMultiples(state, account, concerned).next().done !== true) return held;
  const [{ games, firstBet }, own] = [backedGamesOf(state, concerned), new Set<number>()];
  if (games.size > 0) eachOwnBet(state, account, games, firstBet, (_, game) => own.add(game));
  const isSeen = ({ match }: Loss) =>
    match === undefined || marketsDecidedBy(state, match).some((id) => own.has(id));
  return totalOf(state, losses.filter(isSeen));
}

export function isWithdrawalHeld(state: BookState, withdrawal: Withdrawal): boolean {
  return state.version >= SINCE.protections && holdersOfWithdrawal(state, withdrawal).length > 0;
}

/** What a node takes for granted, in place of the book's own list of decisions. */
export interface Supposed {
  /** These protect too, although the book has not stored them. */
  readonly unstored?: readonly Protecting[];
  /** These have ended. */
  readonly hasEnded?: (by: Protector) => boolean;
}

/** Returns the decisions that would reject the withdrawal, or else those that take money which the customer would then lack. */
export function holdersOfWithdrawal(
  state: BookState,
  withdrawal: Withdrawal,
  { unstored = [], hasEnded }: Supposed = {},
): Protector[] {
  const { account } = withdrawal;
  const { money } = state.protections;
  const others = unstored.length === 0 ? undefined : new Takebacks(state, unstored);
  const lasts = (by: Protector): boolean => hasEnded?.(by) !== true;
  if ("paymentId" in withdrawal) {
    const rejecting = [money.takebacks, others].flatMap(
      (each) => each?.rejections.get(withdrawal.paymentId) ?? [],
    );
    if (rejecting.some(lasts)) return rejecting.filter(lasts);
  }
  const ofPerson = moneyOfPerson(state, account);
  const owners = ofPerson === Infinity ? [account] : state.persons.accountsOf(account);
  const held = owners.map((owner) => {
    if (others === undefined && hasEnded === undefined) return money.heldOf(owner);
    const all = [...money.lossesOf(owner), ...lossesBy(state, others, owner)];
    return heldBy(
      state,
      all.filter(({ by }) => lasts(by)),
    );
  });
  const taken = held.map(({ total }) => total);
  if (sumOf(taken) === 0) return [];
  const left = Math.min(state.balanceOf(account) - taken[owners.indexOf(account)]!, ofPerson - sumOf(taken));
  const leaving = "entered" in withdrawal ? withdrawal.entered : 0;
  return left - owedToCorrections(state, account) - leaving < state.payments.reviews.failedOf(account)
    ? [...new Set(held.flatMap(({ losses }) => losses.map(({ by }) => by)))]
    : [];
}

function lossesBy(state: BookState, takebacks: Takebacks | undefined, account: number): Loss[] {
  if (takebacks === undefined) return [];
  const backed = backedGamesOf(state, takebacks.byGame.keys());
  const { all } = lossesOnGames(state, takebacks, account, backed, ({ effect }) => effect());
  return [...all, ...ownLosses(state, takebacks, account)];
}

/** Whether a waiting decision needs this game's bets in memory. */
export function isBeingCorrected(state: BookState, gameId: number): boolean {
  return state.version >= SINCE.protections && state.protections.money.takebacks.keptGames.has(gameId);
}

/** A multiple with such a pick would be cashed out at the wrong result. */
export function isBeingRegraded(state: BookState, picks: readonly GradedPick[]): boolean {
  if (state.version < SINCE.holds) return false;
  const { money } = state.protections;
  const { byGame } = money.takebacks;
  return picks.some(
    ({ game, position, grade, isVoided }) =>
      grade !== undefined &&
      isVoided !== true &&
      byGame
        .get(game)
        ?.some((each) => (money.effectOf(each).facts.grades?.get(game)?.[position] ?? grade) !== grade),
  );
}
