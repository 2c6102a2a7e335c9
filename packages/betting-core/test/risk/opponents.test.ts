// @module-tag long
// Customers who know the closing odds play against the real book. `opponents/main.ts` prints the figures.

import { expect, test } from "vitest";
import { checkBook } from "../../src/index.ts";
import { Dice } from "../properties/replicas/dice.ts";
import { budget } from "../support/budget.ts";
import { shareTaken } from "./opponents/crowd.ts";
import { driftingMatches } from "./opponents/drifting-market.ts";
import { asGroup, marketByMarket } from "./opponents/informed.ts";
import { RISK_RULES, RULES_OF_0_3, Saturday } from "./opponents/saturday.ts";

test("one informed customer expects at most a tenth of what one bet a market gave without the rule, and ten at most a fifth", () => {
  const dice = new Dice(1);
  const sums = { before: 0, one: 0, ten: 0 };
  // A few matches give much of the gain, so a smaller sample says little.
  for (let day = budget(12, 60, 12); day > 0; day--) {
    const matches = driftingMatches(dice, 10);
    sums.before += marketByMarket(new Saturday(matches, RULES_OF_0_3)).gain;
    sums.one += asGroup(new Saturday(matches, RISK_RULES), 1, 1);
    sums.ten += asGroup(new Saturday(matches, RISK_RULES), 10, 1);
  }
  expect(sums.one).toBeGreaterThan(0);
  expect(sums.one).toBeLessThan(sums.before / 10);
  expect(sums.ten).toBeLessThan(sums.before / 5);
});

test("99 % of the ordinary bets are taken after ten informed accounts have filled the old prices", () => {
  const dice = new Dice(2);
  const day = new Saturday(driftingMatches(dice, 30), RISK_RULES);
  asGroup(day, 10, 3);
  expect(shareTaken(day, dice, 150)).toBeGreaterThan(0.99);
  checkBook(day.desk.book);
});
