// The largest stake of a multiple and its anchor. All tests are linear in the stake, so each is solved exactly.

import { AMOUNT_MAX, BASIS_POINTS, ODDS_SCALE } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import {
  type Fraction,
  type GradedPick,
  type Leg,
  linesOf,
  oddsFactor,
  paidOn,
  returnOf,
} from "../due/lines.ts";
import { termsOfPerson } from "../customers/terms.ts";
import { multipleRulesOf } from "./rules.ts";
import { largestOnMatch, winLeftToday } from "../risk/largest-stake.ts";
import { freshnessOf } from "../risk/price-age.ts";
import { matchOf } from "../risk/risk-index.ts";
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
    this.#anchors = this.lines === 1 ? [...legs.keys()].filter((leg) => canAnchor(legs[leg]!)) : [];
  }

  potentialPayout(stake: number): number {
    return paidOn(stake, this.#return);
  }

  /** @param waits whether the cost enters the fund only later */
  cap(account: number, waits: boolean, at: number): number {
    const state = this.#state;
    const free = state.multiplesFund.free;
    if (free < 0 || state.isFull) return 0;
    const paidIn = waits ? 0 : this.lines;
    const byAnchor = this.#anchors.map((leg) => {
      const room = this.#roomAt(leg);
      return Math.min(
        largestStake(this.#return, paidIn, free + room.ifWon),
        largestStake(this.#returnIfVoid(leg), paidIn, free + room.ifVoid - 1),
      );
    });
    const byFund = byAnchor.length === 0 ? largestStake(this.#return, paidIn, free) : Math.max(...byAnchor);
    const accounts = state.rules?.risk === undefined ? [account] : state.persons.accountsOf(account);
    const open = accounts.reduce(
      (sum, each) => sum + (state.multiplesIndex.reserves.byAccount.get(each) ?? 0),
      0,
    );
    const byPayout = largestStake(this.#return, 0, multipleRulesOf(state).payoutMax - open);
    const cap = Math.min(byFund, byPayout, this.#byLoads());
    const terms = termsOfPerson(state, account);
    const shareBp = terms?.shareBp ?? state.rules?.shareBp ?? BASIS_POINTS;
    const byTerms = Math.floor((terms?.stakeMax ?? AMOUNT_MAX) / this.lines);
    return Math.min(Math.floor((cap * shareBp) / BASIS_POINTS), byTerms, this.#byRisk(account, at));
  }

  /** @param anchorLeg the anchor that a waiting multiple got on arrival */
  claim(account: number, stake: number, anchorLeg?: number): FundClaim {
    const { folds, parts } = this.#shape;
    const potentialPayout = this.potentialPayout(stake);
    const anchor =
      anchorLeg === undefined
        ? this.#cheapestAnchor(stake, potentialPayout)
        : this.#anchorAt(anchorLeg, stake);
    return { account, stake, folds, parts, cost: stake * this.lines, potentialPayout, anchor };
  }

  /** Chooses the anchor that raises the reserve least. At a tie it takes the longest odds, and then the first leg. */
  #cheapestAnchor(stake: number, potentialPayout: number): Anchor | null {
    let best: { anchor: Anchor; raise: number; odds: number } | undefined;
    for (const leg of this.#anchors) {
      const anchor = this.#anchorAt(leg, stake);
      const room = this.#roomAt(leg);
      const raise = Math.max(0, potentialPayout - room.ifWon, anchor.ifVoid - room.ifVoid);
      const { odds } = this.#shape.parts[0]![leg]!;
      if (best === undefined || raise < best.raise || (raise === best.raise && odds > best.odds)) {
        best = { anchor, raise, odds };
      }
    }
    return best?.anchor ?? null;
  }

  #anchorAt(leg: number, stake: number): Anchor {
    return { leg, ifVoid: paidOn(stake, this.#returnIfVoid(leg)) + 1 };
  }

  #roomAt(leg: number): { readonly ifWon: number; readonly ifVoid: number } {
    return this.#state.multiplesIndex.reserves.roomAt(this.#shape.parts[0]![leg]!.picks[0]!);
  }

  /** This holds only for a multiple of one line, whose return is a product. */
  #returnIfVoid(leg: number): Fraction {
    const [odds, scale] = oddsFactor(this.#shape.parts[0]![leg]!.odds);
    return [this.#return[0] * scale, this.#return[1] * odds];
  }

  /** The rule `risk`. The win and the place of an each-way leg count on their match together. */
  #byRisk(account: number, at: number): number {
    const [state, shape] = [this.#state, this.#shape];
    const rules = state.rules?.risk;
    if (rules === undefined) return AMOUNT_MAX;
    const pickOf = ({ game, position }: GradedPick) => ({ game: state.games.get(game)!, position });
    const byMatch = Map.groupBy(shape.parts.flat(), ({ picks }) => matchOf(pickOf(picks[0]!).game));
    const caps = [...byMatch.values()].map((legs) => {
      const load = legs.reduce((sum, leg) => sum + loadPerStake(shape, leg)[0], 0n);
      const priced = legs.flatMap(({ picks }) => picks.map(pickOf));
      return largestOnMatch(state, rules, account, {
        picks: legs.map(({ picks }) => pickOf(picks[0]!)),
        freshness: Math.min(...priced.map(({ game }) => freshnessOf(state, game, at))),
        lines: legs.length * linesWithLeg(shape),
        stakeToWin: (win) => largestStake([load, BigInt(ODDS_SCALE)], 0, win),
      });
    });
    return Math.min(...caps, largestStake(this.#return, this.lines, winLeftToday(state, rules, account, at)));
  }

  #byLoads(): number {
    const state = this.#state;
    let cap = AMOUNT_MAX;
    for (const leg of this.#shape.parts.flat()) {
      const perStake = loadPerStake(this.#shape, leg);
      for (const { game, position } of leg.picks) {
        const limit = loadMaxOf(state, state.games.get(game)!);
        if (limit === undefined) continue;
        const load = loadsIn(state, game)?.[position] ?? 0;
        cap = Math.min(cap, largestStake(perStake, 0, limit - load));
      }
    }
    return cap;
  }
}

/** Returns the largest stake s with ⌊s × rate⌋ − s × paidIn ≤ room. The rate must be above `paidIn`. */
function largestStake([numerator, denominator]: Fraction, paidIn: number, room: number): number {
  if (room < 0) return 0;
  const largest = (BigInt(room + 1) * denominator - 1n) / (numerator - BigInt(paidIn) * denominator);
  return Math.min(AMOUNT_MAX, Number(largest));
}
