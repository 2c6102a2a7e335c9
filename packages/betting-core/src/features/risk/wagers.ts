// What a single, a leg or a waiting request counts for on its match.

import { payoutOf } from "../../kernel/base/money.ts";
import { CERTAIN, ODDS_SCALE, trusted } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import {
  factorOf,
  type Fraction,
  gradeOfLeg,
  type Leg,
  linesOf,
  ONE,
  paidAt,
  paidOn,
  priceAfterCut,
  returnOf,
  type StakedLegs,
} from "../due/lines.ts";
import { unsoldOf } from "../due/unsold.ts";
import { postedCashOutsOf, standingStakeOf } from "../../kernel/games/standing.ts";
import type { WaitingRecord } from "../in-play/waiting-table.ts";
import type { MultipleCashOut, MultipleRecord } from "../multiples/multiple-record.ts";

/** Money on one outcome, as its owner sees it. */
export interface Wager {
  readonly game: number;
  readonly position: number;
  /** The owner gains this much if the outcome wins. */
  readonly win: number;
  /** The house is sure to keep this much if it loses. */
  readonly stake: number;
  /** The owner has put this much on it, whether it was sold since or not. */
  readonly cost: number;
  /** Cash-outs have paid this much above their stakes. It may be negative. */
  readonly gain: number;
  /** The results of earlier legs have added this much to `win`. A lost leg makes it negative. */
  readonly luck?: number;
}

const NOTHING: Wager = { game: 0, position: 0, win: 0, stake: 0, cost: 0, gain: 0, luck: 0 };

export type Shape = Omit<StakedLegs, "stake">;

export function winOf(stake: number, odds: number): number {
  return payoutOf(trusted(stake), trusted(odds)) - stake;
}

export function wagerOfBet(state: BookState, bet: number): Wager {
  const { bets } = state;
  const stake = standingStakeOf(state, bet);
  let [cost, gain] = [stake, 0];
  for (const sale of postedCashOutsOf(state, bet)) {
    cost += sale.stake;
    gain += sale.price - sale.stake;
  }
  const win = winOf(stake, bets.odds.get(bet));
  return { game: bets.game.get(bet), position: bets.outcome.get(bet), win, stake, cost, gain };
}

export function wagersOfMultiple(multiple: MultipleRecord): Wager[] {
  const isLost = multiple.status === "lost";
  const wagers = isLost || multiple.status === "open" ? wagersOfLegs(unsoldOf(multiple), isLost) : [];
  for (const cashOut of multiple.cashOuts) wagers.push(...wagersOfCashOut(multiple, cashOut));
  return wagers;
}

/**
 * An open leg counts like a single of the money that rides on it. Another leg may lose first, so the house cannot count on
 * the stake. A builder wins only if its first open pick does, and counts there.
 */
function wagersOfLegs({ stake, folds, parts }: StakedLegs, isLost = false): Wager[] {
  const placed = stake * linesWithLeg({ folds, parts });
  const wagers: Wager[] = [];
  for (const legs of parts) {
    const isAsPlaced = legs.every((leg) => gradeOfLeg(leg) === undefined);
    const cost = isLost ? 0 : isAsPlaced ? placed : ridingOnOpenLeg(stake, folds, legs.map(factorOf));
    for (const { odds, picks } of legs) {
      const pick = picks.find(({ grade }) => grade === undefined);
      if (pick === undefined) continue;
      const win = paidAt(cost, odds) - cost;
      const luck = cost === placed ? 0 : win - (paidAt(placed, odds) - placed);
      wagers.push({ game: pick.game, position: pick.position, win, stake: 0, cost, gain: 0, luck });
    }
  }
  return wagers;
}

/** Returns what must be added to the first wagers to get the second. */
export function differenceOf(before: readonly Wager[], after: readonly Wager[]): Wager[] {
  const changes = after.slice();
  for (const old of before) {
    const { game, position } = old;
    const at = changes.findIndex((each) => each.game === game && each.position === position);
    const { win, stake, cost, gain, luck = 0 } = at < 0 ? NOTHING : changes[at]!;
    changes[at < 0 ? changes.length : at] = {
      game,
      position,
      win: win - old.win,
      stake: stake - old.stake,
      cost: cost - old.cost,
      gain: gain - old.gain,
      luck: luck - (old.luck ?? 0),
    };
  }
  return changes.filter(
    ({ win, stake, cost, gain, luck = 0 }) => (win || stake || cost || gain || luck) !== 0,
  );
}

/** Each leg that was open counts like a single that was cashed out. So a match answers only for the move of its own price. */
function wagersOfCashOut({ folds, parts }: Shape, { stake, price, worths, cutBp }: MultipleCashOut): Wager[] {
  if (price === null) return [];
  return parts.flatMap((legs, part) => {
    const factors = legs.map((leg, at) =>
      typeof worths[part]![at] === "number" ? undefined : (factorOf(leg) ?? ONE),
    );
    const cost = ridingOnOpenLeg(stake, folds, factors);
    return legs.flatMap(({ picks }, at) => {
      const { game, position, isVoided } = picks[0]!;
      const worth = worths[part]![at];
      if (typeof worth !== "number" || isVoided === true) return [];
      const gain = Math.max(0, priceAfterCut(cost, [BigInt(worth), BigInt(CERTAIN)], cutBp) - cost);
      return { game, position, win: 0, stake: 0, cost, gain };
    });
  });
}

/**
 * Sums the stakes of the lines with one open leg, each multiplied by its settled legs. Counting the bare stake would let a
 * customer back both sides of an earlier match, and get the room of the losing side again.
 *
 * @param factors undefined for each open leg
 */
function ridingOnOpenLeg(
  stake: number,
  folds: readonly number[],
  factors: readonly (Fraction | undefined)[],
): number {
  const open = factors.indexOf(undefined);
  if (open < 0) return 0;
  const others = factors.toSpliced(open, 1).map((factor) => factor ?? ONE);
  const shorter = folds.map((fold) => fold - 1);
  return paidOn(stake, returnOf(shorter, [others]));
}

/** A request that waits may go either way. So the house can count neither on a new stake nor on one that is being cashed out. */
export function wagersOfWaiting(record: WaitingRecord): Wager[] {
  if (record.type === "placeMultiple") return wagersOfLegs(record.claim);
  if (record.type === "requestCashOut") {
    if (record.counted === undefined) return [];
    const { position, stake } = record.counted;
    return [{ game: record.gameId, position, win: 0, stake: 0 - stake, cost: 0, gain: 0 }];
  }
  if (record.countedOdds === undefined) return [];
  const { gameId: game, position, stake: cost, countedOdds } = record;
  return [{ game, position, win: winOf(cost, countedOdds), stake: 0, cost, gain: 0 }];
}

/** Multiplies the number of lines that have this leg by the leg's odds less 1, in ten-thousandths. */
export function loadPerStake(shape: Shape, { odds }: Leg): number {
  return linesWithLeg(shape) * (odds - ODDS_SCALE);
}

export function linesWithLeg({ folds, parts }: Shape): number {
  if (folds[0] === parts[0]!.length) return 1;
  return linesOf(
    parts[0]!.length - 1,
    folds.map((fold) => fold - 1),
  );
}
