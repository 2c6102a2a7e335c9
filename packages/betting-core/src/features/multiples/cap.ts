// The largest stake of a multiple and its anchor. All tests are linear in the stake, so each is solved exactly.

import { AMOUNT_MAX, BASIS_POINTS, ODDS_SCALE } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { type Fraction, type Leg, linesOf, oddsFactor, paidAt, paidOn, returnOf } from "../due/lines.ts";
import { termsOfPerson } from "../customers/terms.ts";
import { multipleRulesOf } from "./rules.ts";
import { largestOnMatch, surelyFitsMatch, winLeftToday } from "../risk/largest-stake.ts";
import { freshnessOf } from "../risk/price-age.ts";
import { linesWithLeg, loadPerStake, type Shape } from "../risk/wagers.ts";
import { hasOneWinner } from "./combinable.ts";
import { loadMaxOf, loadsIn } from "./loads.ts";
import type { Anchor, FundClaim } from "./multiple-record.ts";

/** Computes the cap and the claim of a multiple at known odds, for any stake. */
export class Risk {
  readonly lines: number;
  readonly #state: BookState;
  readonly #shape: Shape;
  /** A stake of 1 returns this if all legs win. */
  readonly #return: Fraction;
  /** These legs could be the anchor. */
  readonly #anchors: readonly number[];

  constructor(state: BookState, shape: Shape) {
    const { folds, parts } = shape;
    const legs = parts[0]!;
    this.#state = state;
    this.#shape = shape;
    this.lines = linesOf(legs.length, folds) * parts.length;
    this.#return = returnOf(
      folds,
      parts.map((part) => part.map(({ odds }) => oddsFactor(odds))),
    );
    const canAnchor = ({ picks }: Leg): boolean =>
      picks.length === 1 && hasOneWinner(state.games.get(picks[0]!.game)!);
    this.#anchors = this.lines === 1 ? legs.map((_, leg) => leg).filter((leg) => canAnchor(legs[leg]!)) : [];
  }

  potentialPayout(stake: number): number {
    return paidOn(stake, this.#return);
  }

  /**
   * @param waits whether the cost enters the fund only later
   * @param stake If this fits, the result may be any number from it on. That spares most bets the dearest tests.
   */
  cap(account: number, waits: boolean, at: number, stake?: number): number {
    const state = this.#state;
    const free = state.multiplesFund.free;
    if (free < 0 || state.isFull) return 0;
    const accounts = state.rules?.risk === undefined ? [account] : state.persons.accountsOf(account);
    const open = accounts.reduce((sum, each) => sum + state.multiplesIndex.reserves.byAccount.get(each), 0);
    const byPayout = largestStake(this.#return, 0, multipleRulesOf(state).payoutMax - open);
    const terms = termsOfPerson(state, account);
    const shareBp = terms?.shareBp ?? state.rules?.shareBp ?? BASIS_POINTS;
    const shareOf = (cap: number): number => Math.floor((cap * shareBp) / BASIS_POINTS);
    const byFund = this.#byFund(free, waits, (cap) => stake !== undefined && shareOf(cap) >= stake);
    const byTerms = Math.floor((terms?.stakeMax ?? AMOUNT_MAX) / this.lines);
    return Math.min(
      shareOf(Math.min(byFund, byPayout, this.#byLoads())),
      byTerms,
      this.#byRisk(account, at, stake),
    );
  }

  /** @param anchorLeg the anchor that a waiting multiple got on arrival */
  claim(account: number, stake: number, anchorLeg?: number): FundClaim {
    const { folds, parts } = this.#shape;
    const potentialPayout = this.potentialPayout(stake);
    const anchorAt = this.#anchorsFor(stake);
    const anchor =
      anchorLeg === undefined ? this.#cheapestAnchor(anchorAt, potentialPayout) : anchorAt(anchorLeg);
    return { account, stake, folds, parts, cost: stake * this.lines, potentialPayout, anchor };
  }

  /** The best anchor counts, or the first that is good enough. */
  #byFund(free: number, waits: boolean, isEnough: (cap: number) => boolean): number {
    const paidIn = waits ? 0 : this.lines;
    if (this.#anchors.length === 0) return largestStake(this.#return, paidIn, free);
    let best = Number.NEGATIVE_INFINITY;
    for (const leg of this.#anchors) {
      const room = this.#roomAt(leg);
      const ifWon = largestStake(this.#return, paidIn, free + room.ifWon);
      const ifVoid = largestStake(this.#returnIfVoid(leg), paidIn, free + room.ifVoid - 1);
      best = Math.max(best, Math.min(ifWon, ifVoid));
      if (isEnough(best)) break;
    }
    return best;
  }

  /** Chooses the anchor that raises the reserve least. At a tie it takes the longest odds, and then the first leg. */
  #cheapestAnchor(anchorAt: (leg: number) => Anchor, potentialPayout: number): Anchor | null {
    let best: { anchor: Anchor; raise: number; odds: number } | undefined;
    for (const leg of this.#anchors) {
      const anchor = anchorAt(leg);
      const room = this.#roomAt(leg);
      const raise = Math.max(0, potentialPayout - room.ifWon, anchor.ifVoid - room.ifVoid);
      const { odds } = this.#shape.parts[0]![leg]!;
      if (best === undefined || raise < best.raise || (raise === best.raise && odds > best.odds)) {
        best = { anchor, raise, odds };
      }
    }
    return best?.anchor ?? null;
  }

  /** A void leg divides the payout by its odds. Rounding down before that division changes nothing, and is done once. */
  #anchorsFor(stake: number): (leg: number) => Anchor {
    const scaled = (BigInt(stake) * BigInt(ODDS_SCALE) * this.#return[0]) / this.#return[1];
    return (leg) => ({ leg, ifVoid: Number(scaled / BigInt(this.#shape.parts[0]![leg]!.odds)) + 1 });
  }

  #roomAt(leg: number): { readonly ifWon: number; readonly ifVoid: number } {
    return this.#state.multiplesIndex.reserves.roomAt(this.#shape.parts[0]![leg]!.picks[0]!);
  }

  /** This holds only for a multiple of one line, whose return is a product. */
  #returnIfVoid(leg: number): Fraction {
    const [odds, scale] = oddsFactor(this.#shape.parts[0]![leg]!.odds);
    return [this.#return[0] * scale, this.#return[1] * odds];
  }

  /** The rule `risk`. Each leg has a match of its own, on which its win and its place count together. */
  #byRisk(account: number, at: number, stake: number | undefined): number {
    const state = this.#state;
    const rules = state.rules?.risk;
    if (rules === undefined) return AMOUNT_MAX;
    const shape = this.#shape;
    let cap = largestStake(this.#return, this.lines, winLeftToday(state, rules, account, at));
    for (let number = 0; number < shape.parts[0]!.length; number++) {
      const legs = shape.parts.map((part) => part[number]!);
      const lines = legs.length * linesWithLeg(shape);
      let load = 0;
      let freshness = 1;
      for (const leg of legs) {
        load += loadPerStake(shape, leg);
        for (const { game } of leg.picks)
          freshness = Math.min(freshness, freshnessOf(state, state.games.get(game)!, at));
      }
      const picks = legs.map(({ picks: all }) => ({
        game: state.games.get(all[0]!.game)!,
        position: all[0]!.position,
      }));
      if (stake !== undefined) {
        // A match that has no room left takes no stake, even one that would win nothing on it.
        const asked = { win: Math.max(1, paidAt(stake, load)), cost: stake * lines, freshness };
        if (surelyFitsMatch(state, rules, account, picks[0]!.game, asked)) continue;
      }
      const stakeToWin = (win: number): number => largestAt(load, win);
      cap = Math.min(cap, largestOnMatch(state, rules, account, { picks, freshness, lines, stakeToWin }));
    }
    return cap;
  }

  #byLoads(): number {
    const state = this.#state;
    let cap = AMOUNT_MAX;
    for (const part of this.#shape.parts) {
      for (const leg of part) {
        const perStake = loadPerStake(this.#shape, leg);
        for (const { game, position } of leg.picks) {
          const limit = loadMaxOf(state, state.games.get(game)!);
          if (limit === undefined) continue;
          const load = loadsIn(state, game)?.[position] ?? 0;
          cap = Math.min(cap, largestAt(perStake, limit - load));
        }
      }
    }
    return cap;
  }
}

/** Works like `largestStake` for a rate in ten-thousandths, which seldom needs big integers. */
function largestAt(rate: number, room: number): number {
  const scaled = (room + 1) * ODDS_SCALE;
  return room >= 0 && Number.isSafeInteger(scaled)
    ? Math.min(AMOUNT_MAX, Math.floor((scaled - 1) / rate))
    : largestStake(oddsFactor(rate), 0, room);
}

/** Returns the largest stake s with ⌊s × rate⌋ − s × paidIn ≤ room. The rate must be above `paidIn`. */
function largestStake([numerator, denominator]: Fraction, paidIn: number, room: number): number {
  if (room < 0) return 0;
  const largest = (BigInt(room + 1) * denominator - 1n) / (numerator - BigInt(paidIn) * denominator);
  return Math.min(AMOUNT_MAX, Number(largest));
}
