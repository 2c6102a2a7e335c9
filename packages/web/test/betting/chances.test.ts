import { expect, test } from "vitest";
import { chancesOf } from "../../src/betting/chances.ts";
import { leastOdds } from "../../src/betting/least-odds.ts";

test("chances leave out the commission, and a long shot does not inherit the chance of an unpriced favourite", () => {
  expect(chancesOf([1.9, 1.9])).toEqual([0.5, 0.5]);
  expect(chancesOf([null, 200])).toEqual([null, 0.005]);
});

test("the chances of a market with two winners add up to 2", () => {
  expect(chancesOf([1.6, 1.6, 1.6, 1.6], 2)).toEqual([0.5, 0.5, 0.5, 0.5]);
});

test("a bet gives up at most a twentieth of its profit, to the next hundredth", () => {
  expect([1.91, 10.5, 1.01, 1.005].map((odds) => leastOdds(odds))).toEqual([1.86, 10.02, 1.01, 1.005]);
});
