// @module-tag long
// A customer who sees goals and red cards early plays against the real book.

import { expect, test } from "vitest";
import { Dice } from "../properties/replicas/dice.ts";
import { budget } from "../support/budget.ts";
import { randomIncident, spectatorsGain, valuesIfNothingHappens } from "./opponents/spectator.ts";

const RULES = { risk: {}, inPlay: {} };

test.each([
  ["at once after a goal", "goal", 0, true],
  ["at once after a red card", "card", 0, true],
  ["a minute after a red card", "card", 60_000, true],
  ["two minutes after a red card, at the new prices", "card", 120_000, true],
  ["after a red card that the feed never reports", "card", 60_000, false],
] as const)("under the rule inPlay, nothing is gained by betting %s", (_, kind, afterMs, hasCards) => {
  const dice = new Dice(1);
  const slow = { ...randomIncident(dice, kind), lagMs: 89_999 };
  expect(spectatorsGain(slow, { risk: {} }, afterMs, false)).toBeGreaterThan(10_000);
  const others = Array.from({ length: budget(4, 100, 0) }, () => randomIncident(dice, kind));
  for (const incident of [slow, ...others])
    expect(spectatorsGain(incident, RULES, afterMs, hasCards)).toBe(0);
});

test.each([90_000, 300_000])("a wait of %i ms gives no value to a bet that nothing happens", (feedLagMs) => {
  const before = { minute: 84, score: [0, 0], halfTime: [0, 0] } as const;
  const incident = { ...randomIncident(new Dice(1), "goal"), before };
  const values = valuesIfNothingHappens(incident, { ...RULES, inPlay: { feedLagMs } });
  expect(values.length).toBeGreaterThan(20);
  expect(Math.max(...values)).toBeLessThan(0);
});
