// @module-tag long
// Ten customers who know where the odds will close hide among a thousand who do not.
//
// Each has 20 bets on 40 matches. In the six runs of `QUORUMBOOK_NIGHTLY=1`, the highest score of an ordinary customer
// was 4.8.

import { expect, it } from "vitest";
import { atOnce } from "../../src/features/positions/steps.ts";
import { HOUR, START } from "../fixtures.ts";
import { driftingMatches } from "../risk/opponents/drifting-market.ts";
import { type Offered, RISK_RULES, Saturday } from "../risk/opponents/saturday.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";
import { Random } from "../support/random.ts";

const BETS_EACH = 20;
const STAKES = [200, 500, 500, 1_000, 1_000, 1_000, 2_000, 2_000, 5_000];
const SEEDS = Array.from({ length: budget(1, 6) }, (_, seed) => seed + 1);

it.each(SEEDS)(
  "at least 8 of 10 sharp customers are in the first 15 after 20 bets each (seed %i)",
  { timeout: PATIENCE_MS },
  (seed) => {
    const random = new Random(seed);
    const anyOf = <Item>(items: readonly Item[]): Item =>
      items[Math.floor(random.fraction() * items.length)]!;
    const day = new Saturday(driftingMatches(random, 40), RISK_RULES);
    const { desk } = day;
    const markets = day.matches.flat();
    const good = markets.flat().filter(({ value }) => value > 0);
    const ordinary = (): Offered => anyOf(random.fraction() < 0.5 ? anyOf(day.matches)[0]! : anyOf(markets));
    for (let round = 0; round < BETS_EACH; round++) {
      for (let number = 0; number < 1_010; number++, desk.now += 8_000) {
        const isSharp = number % 101 === 0;
        const name = `${isSharp ? "sharp" : "ordinary"}-${number}`;
        while (!day.bet(name, isSharp ? anyOf(good) : ordinary(), anyOf(STAKES)));
      }
    }
    desk.now = START + 47 * HOUR;
    for (const market of markets) {
      const gameId = market[0]!.game;
      desk.accept("setPrices", { gameId, odds: closingOdds(market, desk.game(gameId).outcomes.length) });
    }

    const { items } = atOnce(desk.book.winners.ranking("closing", START, START + 48 * HOUR));
    expect(
      items.slice(0, 15).filter(({ userId }) => userId.startsWith("sharp")).length,
    ).toBeGreaterThanOrEqual(8);
    expect(items.map(({ picks, together }) => [picks, together])).toEqual(
      Array.from({ length: 50 }, () => [BETS_EACH, []]),
    );
  },
);

/** The closing chances, with the overround that the market opened with. */
function closingOdds(market: readonly Offered[], outcomes: number): number[] {
  const overround =
    market.reduce((sum, { odds }) => sum + 10_000 / odds, 0) /
    market.reduce((sum, { chance }) => sum + chance, 0);
  const odds = Array<number>(outcomes).fill(0);
  for (const { position, chance } of market)
    odds[position] = Math.min(10_000_000, Math.max(10_100, 100 * Math.floor(100 / (chance * overround))));
  return odds;
}
