// Under the rule `oddsLadder`, the model's long odds are round numbers.

import { expect, test } from "vitest";
import { onLadder } from "../../src/features/matches/odds-ladder.ts";
import { deskWith, match, prices, reason } from "../contract/desk.ts";
import { lead, MODEL, oddsOf } from "../contract/live-desk.ts";

test("odds go down to the next step, and those below 10 stay", () => {
  expect(prices(9.99, 10, 10.49, 13.01, 19.99, 20.99, 67.08, 99.99, 104.99, 1_000).map(onLadder)).toEqual(
    prices(9.99, 10, 10, 13, 19.5, 20, 67, 99, 100, 1_000),
  );
});

test("the rule rounds the prices that the model sends", () => {
  const [plain, rounded] = [false, true].map((oddsLadder) => {
    const desk = deskWith(match([{ type: "correctScore", pricing: {} }], { model: MODEL }));
    desk.accept("setRules", { oddsLadder, reason });
    lead(desk);
    return oddsOf(desk, 1);
  });
  expect(rounded).toEqual(plain!.map((odds) => odds && onLadder(Math.round(10_000 * odds)) / 10_000));
  expect(rounded).not.toEqual(plain);
});
