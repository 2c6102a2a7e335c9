// Takes wins to the list of unapproved gains. A result reads no bet, so a single is reviewed when its money is written to
// its account. Until then readers review it for themselves, as they do for the balance, and so it is never free in between.

import { BET } from "../../../kernel/base/codes.ts";
import { mulDiv } from "../../../kernel/base/numbers/mul-div.ts";
import { ODDS_SCALE } from "../../../kernel/base/units.ts";
import type { BookState } from "../../../all-features/book-state.ts";
import { paidByRule } from "../../../kernel/settlement/payout-rule.ts";
import { ownBetsOn } from "../../../kernel/settlement/own-bets.ts";
import type { Owed, PendingSettlement } from "../../../kernel/settlement/pending-settlements.ts";
import { stakeCovered } from "../../../kernel/settlement/settlement.ts";
import { owedTo } from "../../../kernel/settlement/unwritten-rows.ts";
import { peopleBehind } from "../../pricers/pricers-table.ts";
import { type MovedOdds, movedOddsOfBet, widestMoveOf } from "./moved-odds.ts";
import { type Gain, NOTHING_PENDING, sumOfGains } from "../pending-table.ts";
import { type GainChange, gainsAfter, streakOf } from "./unapproved-gains.ts";

/** A reader reviews so many bets of an account on one market. More count as one win, at the market's widest move. */
export const REVIEWED_AT_ONCE = 256;

/** Corrections still lower the gains that were counted before the rule ended. */
export function reviewsWins({ rules }: BookState): boolean {
  return rules?.reviewGains !== undefined;
}

/** Call it before the sums of results count the change. @returns whether it has stored anything */
export function reviewWin(state: BookState, change: GainChange): boolean {
  return (
    change.amount !== 0 &&
    storeGains(state, change.account, gainsAfter(state, storedGains(state, change.account), change))
  );
}

/** @param amount how much more the bet's result pays above this stake than before */
export function winOfBet(state: BookState, bet: number, stake: number, amount: number): GainChange {
  const game = state.bets.game.get(bet);
  return {
    account: state.ownerOf(bet),
    position: { bet, game },
    wins: 1,
    index: state.bets.index.get(bet),
    stake,
    games: [game],
    amount,
    moved: movedOddsOfBet(state, bet),
    uncounted: 0,
  };
}

/** Returns what reviews each bet that a settlement writes, or undefined if none can be unusual. */
export function reviewerOf(
  state: BookState,
  settlement: PendingSettlement,
): ((bet: number) => boolean) | undefined {
  if (!reviewsWins(state) || !isByPeople(state, settlement)) return undefined;
  return (bet) => {
    const win = winIn(state, settlement, bet);
    return win !== undefined && reviewWin(state, win);
  };
}

/** Call it before an account is credited early. The settlements then pass its bets by. */
export function reviewOwed(state: BookState, account: number): void {
  if (reviewsWins(state)) storeGains(state, account, gainsNow(state, account));
}

/** How much of the account's balance waits for approval. Every bet asks for this. */
export function waitingOf(state: BookState, account: number): number {
  const stored = state.pending.waitingOf(account);
  if (state.settlements.isEmpty || account === 0 || !reviewsWins(state)) return stored;
  const more = sumOfGains(gainsNow(state, account), true) - sumOfGains(storedGains(state, account), true);
  return Math.max(0, stored + more);
}

/** The account's gains, with those that pending settlements owe to it. */
export function gainsNow(state: BookState, account: number): readonly Gain[] {
  let gains = storedGains(state, account);
  if (state.settlements.isEmpty || !reviewsWins(state)) return gains;
  const ofOthers = state.pending.allowed - sumOfGains(gains, false);
  let earlier = 0;
  for (const owed of owedTo(state, account)) {
    let uncounted = earlier;
    for (const win of mayBeUnusual(state, account, owed, earlier) ? winsIn(state, account, owed) : []) {
      gains = gainsAfter(state, gains, { ...win, uncounted }, ofOthers + sumOfGains(gains, false));
      uncounted += win.amount;
    }
    earlier += owed.gain - owed.released;
  }
  return gains;
}

/**
 * Spares most customers the walk along their bets. The history rules nothing out if it has left out prices, or if a bet
 * has departed, whose stake may have been taken again at other odds.
 */
function mayBeUnusual(
  state: BookState,
  account: number,
  { settlement, gain }: Owed,
  earlier: number,
): boolean {
  const isCorrection = settlement.before !== null;
  if ((gain === 0 && !isCorrection) || !isByPeople(state, settlement)) return false;
  return (
    isCorrection ||
    (state.games.get(settlement.game)!.quotes?.stride ?? 1) > 1 ||
    state.departures.ofGame(settlement.game).length > 0 ||
    moveOfWinners(state, settlement) !== undefined ||
    streakOf(state, account, earlier + gain) !== null
  );
}

function moveOfWinners(
  { games }: BookState,
  { game, effects }: PendingSettlement,
  taken?: number,
): MovedOdds | undefined {
  return effects
    .map((effect, position) =>
      effect?.after.status === BET.won ? widestMoveOf(games.get(game)!, position, taken) : undefined,
    )
    .find((move) => move !== undefined);
}

/** The account's wins that the settlement has not written yet, oldest first. */
function winsIn(state: BookState, account: number, { settlement, gain, released }: Owed): GainChange[] {
  const from = state.order.betAt(settlement.game, settlement.done + 1);
  const bets: number[] = [];
  for (const bet of ownBetsOn(state, account, settlement.game, from, state.accounts.lastPosting.get(account)))
    if (bets.push(bet) > REVIEWED_AT_ONCE) break;
  const wins = bets.toReversed().flatMap((bet) => winIn(state, settlement, bet) ?? []);
  if (bets.length <= REVIEWED_AT_ONCE || gain === released) return wins;
  if (gain < released)
    return settlement.before === null ? wins : [...wins, restTakenBack(state, bets, wins, gain)];
  const moved = moveOfWinners(state, settlement, released > 0 ? mulDiv(gain, ODDS_SCALE, released) : 0);
  const all = winOfBet(state, bets[0]!, released, gain - released);
  return [{ ...all, wins: bets.length, index: state.bets.index.get(from), moved }];
}

/** What a correction takes back for the bets that were not read. They are in a joined gain, if in any. */
function restTakenBack(
  state: BookState,
  bets: readonly number[],
  read: readonly GainChange[],
  gain: number,
): GainChange {
  const rest = read.reduce((left, { amount }) => left - amount, gain);
  return winOfBet(state, bets.at(-1)!, 0, Math.min(0, rest));
}

function winIn(state: BookState, settlement: PendingSettlement, bet: number): GainChange | undefined {
  const effect = settlement.effects[state.bets.outcome.get(bet)];
  const stake = effect === undefined ? 0 : stakeCovered(state, settlement, bet);
  if (effect === undefined || stake === 0) return undefined;
  const before = settlement.before === null ? 0 : paidByRule(state, effect.before, bet, stake);
  const amount = Math.max(stake, paidByRule(state, effect.after, bet, stake)) - Math.max(stake, before);
  return amount === 0 ? undefined : winOfBet(state, bet, stake, amount);
}

function isByPeople(state: BookState, { game }: PendingSettlement): boolean {
  return peopleBehind(state, [game])?.length !== 0;
}

function storedGains({ pending }: BookState, account: number): readonly Gain[] {
  return (pending.get(account) ?? NOTHING_PENDING).gains;
}

function storeGains({ pending }: BookState, account: number, gains: readonly Gain[]): boolean {
  const row = pending.get(account) ?? NOTHING_PENDING;
  if (gains === row.gains) return false;
  pending.store(account, { ...row, gains });
  return true;
}
