import { expect, test } from "vitest";
import { parseOdds, parsePercent, parseScore } from "../../src/input/typed-figures.ts";

test("odds are read with a point, a comma or as a fraction", () => {
  expect(["1.85", " 1,85 ", "１.８５", "5/6", "3"].map(parseOdds)).toEqual([1.85, 1.85, 1.85, 1.83, 3]);
});

test.each(["", "1", "0.5", "-2", "1e3", "1.23456", "5/0", "0/0", "1.2.3", "99999999"])(
  "“%s” is not a price",
  (text) => {
    expect(parseOdds(text)).toBeNull();
  },
);

test("a percentage becomes basis points", () => {
  expect(["6,5 %", "0", "100", "101", "", "1.234"].map(parsePercent)).toEqual([
    650,
    0,
    10_000,
    null,
    null,
    null,
  ]);
});

test("a score has two numbers with any usual separator", () => {
  for (const text of ["2-1", "2:1", "2 – 1", " 2 1", "2.1"]) expect(parseScore(text)).toEqual([2, 1]);
  for (const text of ["21", "2-", "2-1-0", "-2-1"]) expect(parseScore(text)).toBeNull();
});
