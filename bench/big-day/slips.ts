// The matches of the big day, and the bets on them. They are the same in each run.
import { type GameId, gameId, type Odds, odds, outcomeKey, type SlipLeg } from "@quorumbook/betting-core";
import { Dice } from "../years/dice.ts";

export const MATCHES = 40;
/** The fixture on which most bets have a pick. */
export const FINAL = 1;
/** Every match has these. A builder combines the first two or three. */
export const MARKETS = [
  { kind: { type: "1x2" }, prices: [19_500, 36_000, 41_000] },
  { kind: { type: "total", line: 10 }, prices: [19_500, 19_000] },
  { kind: { type: "bothScore" }, prices: [18_500, 19_500] },
  { kind: { type: "handicap", line: -2 }, prices: [19_500, 19_000] },
] as const;

/** These are equally likely. Their mean is five, and a tenth are ten or more. */
const LEG_COUNTS = [2, 2, 2, 3, 3, 3, 3, 4, 4, 4, 4, 5, 5, 5, 6, 7, 7, 9, 10, 12];
const BUILDER_SHARE = 0.2;
/** Every bet accepts any odds. */
const LEAST_ODDS = odds(10_100);

export type Slip = { readonly stake: number; readonly accept: "any" } & (
  | { readonly gameId: GameId; readonly outcome: string; readonly odds: Odds }
  | { readonly legs: readonly SlipLeg[] }
);

export class Slips {
  /** This part of the bets has a pick in the final. */
  finalShare = 0.8;
  /** The bets are on the next day's matches, which have the ids after those of the big day. */
  isNextDay = false;
  readonly #dice = new Dice();

  /** Half of the slips are multiples. */
  next(): Slip {
    const dice = this.#dice;
    const first = dice.next() < this.finalShare ? FINAL : this.#otherMatch();
    if (dice.below(2) === 0)
      return { stake: 100 + dice.skewed(4_000), accept: "any", ...this.#pick(first), odds: LEAST_ODDS };
    const matches = new Set([first]);
    const count = LEG_COUNTS[dice.below(LEG_COUNTS.length)]!;
    while (matches.size < count) matches.add(this.#otherMatch());
    const hasBuilder = dice.next() < BUILDER_SHARE;
    const legs = [...matches].map((match) => ({
      picks: hasBuilder && match === first ? this.#builder(match) : [this.#pick(match)],
      odds: LEAST_ODDS,
    }));
    return { stake: 100 + dice.skewed(2_000 / count), accept: "any", legs };
  }

  #otherMatch(): number {
    return FINAL + 1 + this.#dice.skewed(MATCHES - 1);
  }

  /** Only a match with many goals gets the third pick, so that all picks can win together. */
  #builder(match: number): SlipLeg["picks"] {
    const [result, total] = [this.#pick(match, 0), this.#pick(match, 1)];
    return total.outcome === outcomeKey(0) ? [result, total, this.#pick(match, 2, 0)] : [result, total];
  }

  #pick(
    match: number,
    market = this.#dice.skewed(MARKETS.length),
    position = this.#dice.skewed(MARKETS[market]!.prices.length),
  ): SlipLeg["picks"][number] {
    const fixture = this.isNextDay ? MATCHES + match : match;
    return { gameId: gameId((fixture - 1) * MARKETS.length + market + 1), outcome: outcomeKey(position) };
  }
}
