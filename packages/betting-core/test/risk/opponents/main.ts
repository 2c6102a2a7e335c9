// Prints what informed customers expect with and without the rule `risk`, and how many ordinary bets the book takes.
//   node packages/betting-core/test/risk/opponents/main.ts [SATURDAYS]
//
// With 12 Saturdays, a customer who knows the closing odds expects 309 a match from prices that are two days old, with
// one bet in each market. Under `risk`, ten such accounts expect 60 together, even though they take every outcome with
// value.
//
// The same opponents played on 347 real matches, every fifth of the five big European leagues in 2024/25. One customer
// expected 340 a match without the rule and 4 with it, and ten accounts expected 52. After them, the book still took
// 99.6 % of 200 ordinary bets a match. Those odds come from football-data.co.uk and are not in the project.

import { Dice } from "../../properties/replicas/dice.ts";
import { shareTaken } from "./crowd.ts";
import { type DriftingMatch, driftingMatches } from "./drifting-market.ts";
import { asGroup, bestGain, marketByMarket } from "./informed.ts";
import { RISK_RULES, RULES_OF_0_3, Saturday } from "./saturday.ts";

/** With more, the informed customers would reach the limit of their day, which they could avoid by waiting. */
const MATCHES = 10;
const CROWDED_MATCHES = 30;

const dice = new Dice(1);
const days = Array.from({ length: Number(process.argv[2] ?? 30) }, () => driftingMatches(dice, MATCHES));
const print = (name: string, perDay: (matches: DriftingMatch[]) => number): void => {
  const mean = days.reduce((sum, matches) => sum + perDay(matches), 0) / days.length;
  process.stdout.write(`${mean.toFixed(2).padStart(8)}  ${name}\n`);
};
const perMatch = (gain: number): number => gain / MATCHES / 100;
const before = (matches: DriftingMatch[]): Saturday => new Saturday(matches, RULES_OF_0_3);

print("bets a match without the rule", (matches) => marketByMarket(before(matches)).bets / MATCHES);
print("gain a match without the rule", (matches) => perMatch(marketByMarket(before(matches)).gain));
print("the same in 1x2 alone", (matches) => perMatch(marketByMarket(before(matches), 1).gain));
print("the same with every outcome that has value", (matches) => perMatch(asGroup(before(matches), 1, 1)));
for (const accounts of [1, 10])
  print(`gain a match of ${accounts} with the rule`, (matches) =>
    perMatch(bestGain(matches, RISK_RULES, accounts)),
  );
const crowded = driftingMatches(dice, CROWDED_MATCHES);
for (const [name, setting] of Object.entries({ without: RULES_OF_0_3, with: RISK_RULES })) {
  for (const [bets, accounts] of [
    [200, 0],
    [200, 10],
    [1_000, 0],
  ] as const) {
    const day = new Saturday(crowded, setting);
    asGroup(day, accounts, 3);
    const words = `% taken of ${bets} ordinary bets a match after ${accounts} informed accounts, ${name} the rule`;
    process.stdout.write(`${(100 * shareTaken(day, dice, bets)).toFixed(2).padStart(8)}  ${words}\n`);
  }
}
