import { expect, test } from "vitest";
import { warningsOnZone } from "../../src/config/env-file.ts";

test("a start warns of an ambiguous time zone in the first rules, and of no other", () => {
  const warningsOn = (timeZone: string) =>
    warningsOnZone({ QUORUMBOOK_RULES: JSON.stringify({ timeZone }, undefined, 2) });
  expect(warningsOn("BST")).toEqual([expect.stringMatching(/QUORUMBOOK_RULES.*BST.*Asia\/Dhaka/)]);
  expect(["UTC", "Europe/London"].flatMap(warningsOn)).toEqual([]);
  expect(warningsOnZone({})).toEqual([]);
});
