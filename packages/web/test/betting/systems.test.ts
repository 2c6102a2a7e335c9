import { linesOf } from "@quorumbook/betting-core";
import { expect, test } from "vitest";
import { systemName, systemsOf } from "../../src/betting/systems.ts";

const named = (legs: number) =>
  systemsOf(legs).map((folds) => `${systemName(legs, folds) ?? folds.join()} ${linesOf(legs, folds)}`);

test("systems have the names and the numbers of bets that the trade gives them", () => {
  expect(named(3)).toEqual(["2 3", "Trixie 4", "Patent 7"]);
  expect(named(5)).toEqual(["2 10", "3 10", "4 5", "Canadian 26", "Lucky 31 31"]);
  expect(named(8).at(-1)).toBe("Goliath 247");
  expect(named(9).at(-1)).toBe("2,3,4,5,6,7,8,9 502");
});

test("other folds have no name", () => {
  expect([systemName(3, [1, 2]), systemName(2, [2]), systemName(1, [1])]).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});
