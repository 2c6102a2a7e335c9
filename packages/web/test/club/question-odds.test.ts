import { expect, test } from "vitest";
import { type Chance, questionOdds } from "../../src/club/question-odds.ts";

test("the odds of a question follow the organiser's opinion, less the overround", () => {
  expect(questionOdds(["outsider", "outsider", "outsider", "outsider"], 100)).toEqual([
    3.96, 3.96, 3.96, 3.96,
  ]);
  expect(questionOdds(["favourite", "contender", "out", "outsider", "longShot"], 0)).toEqual([
    1.32,
    5.31,
    null,
    21.25,
    85,
  ]);
});

test("backing every team never wins, and all odds are within the book's bounds", () => {
  for (let teams = 3; teams <= 32; teams += 1) {
    for (let favourites = 0; favourites <= teams; favourites += 1) {
      const chances = Array.from(
        { length: teams },
        (_, at): Chance => (at < favourites ? "favourite" : "longShot"),
      );
      const odds = questionOdds(chances, 100) as number[];
      expect(odds.reduce((sum, price) => sum + 1 / price, 0)).toBeGreaterThan(1);
      expect(Math.min(...odds) > 1 && Math.max(...odds) <= 1_000).toBe(true);
    }
  }
});
