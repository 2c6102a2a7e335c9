// A sure win must hold at every ending that can still happen. Odds of 0 are not offered.

import { describe, expect, test } from "vitest";
import type { Period } from "../../src/kernel/games/market-kind.ts";
import type { MarketType } from "../../src/kernel/games/market-kind.ts";
import { allowsSureWin, type Offer } from "../../src/markets/sure-win-together.ts";

function offer(type: MarketType, odds: readonly number[], line = 0): Offer {
  return { kind: { type, line: 4 * line }, odds: odds.map((decimal) => decimal * 10_000) };
}

const during = (period: Period, { kind, odds }: Offer): Offer => ({ kind: { ...kind, period }, odds });

// At 10.00, a few bets are a sure win unless some ending lets none of them win.
const over = (line: number) => offer("total", [10, 0], line);
const under = (line: number) => offer("total", [0, 10], line);
const homeWith = (headStart: number) => offer("handicap", [10, 0], headStart);

test("one market alone is left to its own check", () => {
  expect(allowsSureWin([offer("total", [10, 10], 2.5)])).toBe(false);
});

test("an over and an under are a sure win unless a total lies between them", () => {
  expect(allowsSureWin([over(2.5), under(3.5)])).toBe(true);
  expect(allowsSureWin([over(3.5), under(2.5)])).toBe(false);
});

test("goals in overtime can beat an under, without helping the over of regular time", () => {
  expect(allowsSureWin([over(2.5), during("withOvertime", under(2.5))])).toBe(false);
});

test("a bet on who goes through can lose after a draw, so the draw must be covered in full", () => {
  const homeQualifies = offer("winner", [2, 0]);
  // 1/2 + 1/5 + 1/3 is above 1, and 1/2 + 1/7 + 1/3 is below.
  expect(allowsSureWin([homeQualifies, offer("1x2", [0, 5, 3])])).toBe(false);
  expect(allowsSureWin([homeQualifies, offer("1x2", [0, 7, 3])])).toBe(true);
});

describe("the first half", () => {
  test("can have all goals of the match, but no more", () => {
    expect(allowsSureWin([during("firstHalf", under(1.5)), over(1.5)])).toBe(true);
    expect(allowsSureWin([during("firstHalf", under(1.5)), over(2.5)])).toBe(false);
  });

  test("can end in any way until its score is known", () => {
    const levelAtHalfTime = [offer("halfFull", [0, 0, 0, 10, 10, 10, 0, 0, 0]), over(2.5)];
    expect(allowsSureWin(levelAtHalfTime)).toBe(false);
    expect(allowsSureWin(levelAtHalfTime, { score: [0, 0], halfTime: [0, 0] })).toBe(true);
  });
});

describe("high scores", () => {
  test.each([
    ["0-7", [homeWith(6.5), over(7.5)]],
    ["9-0", [offer("bothScore", [10, 0]), under(8.5)]],
    ["1-31", [offer("bothScore", [0, 10]), homeWith(29.5)]],
  ])("bets that all lose at %s are no sure win", (_, offers) => {
    expect(allowsSureWin(offers)).toBe(false);
  });

  test("a match with 41 goals cannot be a draw", () => {
    const noDraw = offer("1x2", [10, 0, 10]);
    expect(allowsSureWin([noDraw, under(40.5), over(41.5)])).toBe(true);
    expect(allowsSureWin([noDraw, under(41.5), over(42.5)])).toBe(false);
  });

  test("once the home side has three goals, it takes 14 in all for it to lose by eight", () => {
    const offers = [homeWith(7.5), over(10.5)];
    expect(allowsSureWin(offers, { score: [0, 0], halfTime: [0, 0] })).toBe(false);
    expect(allowsSureWin(offers, { score: [3, 0], halfTime: [0, 0] })).toBe(true);
  });
});

test("markets with too many endings to search get no warning", () => {
  const ladders = (lines: number): Offer[] =>
    Array.from({ length: lines }, (_, step) => [
      under(200.5 + step),
      homeWith(step - 7.5),
      during("firstHalf", offer("total", [10, 10], 100.5 + step)),
      during("firstHalf", homeWith(step - 7.5)),
    ]).flat();
  expect(allowsSureWin(ladders(1))).toBe(true);
  expect(allowsSureWin(ladders(16))).toBe(false);
});
