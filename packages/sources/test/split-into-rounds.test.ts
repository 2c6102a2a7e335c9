import { readFileSync } from "node:fs";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { splitIntoRounds } from "../src/shape/split-into-rounds.ts";

const DAY = 86_400_000;

test("a real season without its rounds gets at least 28 whole matchdays", () => {
  const text = readFileSync(
    new URL("../../../examples/season/premier-league-2023-24.csv", import.meta.url),
    "utf8",
  );
  const matches = text
    .trim()
    .split("\n")
    .slice(1)
    .map((line) => {
      const [day = "", home = "", away = ""] = line.split(",");
      return { at: Date.parse(day), sides: [home, away] };
    });
  const sizes = splitIntoRounds(matches).map((round) => round.length);
  expect(sizes.filter((size) => size === 10).length).toBeGreaterThanOrEqual(28);
});

test("a match that was moved to a Wednesday takes nothing of the next weekend along", () => {
  const on = (day: number, ...pairs: string[]) =>
    pairs.map((pair) => ({ at: day * DAY, sides: pair.split("") }));
  const rounds = splitIntoRounds([...on(0, "ab", "cd", "ef"), ...on(4, "ae"), ...on(7, "bc", "af", "de")]);
  expect(rounds.map((round) => round.length)).toEqual([3, 1, 3]);
});

test("every match is in one round, which is shorter than a week, and in which no team plays twice", async () => {
  const match = fc.record({
    at: fc.nat(30).map((day) => day * DAY),
    sides: fc.uniqueArray(fc.constantFrom(..."abcdefgh".split("")), { minLength: 2, maxLength: 2 }),
  });
  await fc.assert(
    fc.property(fc.array(match, { maxLength: 40 }), (matches) => {
      const rounds = splitIntoRounds(matches);
      expect(rounds.flat()).toEqual(matches.toSorted((one, other) => one.at - other.at));
      for (const round of rounds) {
        expect(new Set(round.flatMap(({ sides }) => sides)).size).toBe(2 * round.length);
        expect(round.at(-1)!.at - round[0]!.at).toBeLessThan(7 * DAY);
      }
    }),
    { seed: 1 },
  );
});
