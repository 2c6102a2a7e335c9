import { expect, it } from "vitest";
import { cardNumbersOf } from "../src/sync/card-numbers.ts";

it("numbers in all names are those of the card, unless the race has its own", () => {
  const participants = ["1. Amber", "2. Birch", "4) Cedar"];
  expect(cardNumbersOf({ participants, numbers: [1, 2, 3] })).toEqual([1, 2, 4]);
  expect(cardNumbersOf({ participants, numbers: [7, 8, 9] })).toEqual([7, 8, 9]);
  expect(cardNumbersOf({ participants: ["1. FC North", "1. FC South", "East"] })).toEqual([1, 2, 3]);
});
