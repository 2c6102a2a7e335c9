// @module-tag feature
// What the start does to a market in play whose odds follow the stakes.

import { expect, test } from "vitest";
import { deskWith, KICK_OFF, match, reason, RESULT, TOTAL } from "../contract/desk.ts";
import { firstHalf } from "../contract/live-desk.ts";

const MATCH = match([{ ...TOTAL, pricing: { strategy: "lmsr", prior: [5_000, 5_000] } }, RESULT], {
  inPlay: true,
});

test("it takes bets before and after the start's tick, and can be resumed, until a live score arrives", () => {
  const desk = deskWith(MATCH);
  desk.now = KICK_OFF;
  for (let ticks = 0; ticks < 2; ticks++) {
    expect(desk.answer("placeBet", desk.slip(1, 1, 100, { accept: "any" }))).toBe("accepted");
    for (const keepPrices of [false, true])
      expect(desk.answer("resumeGame", { gameId: 1, keepPrices })).toBe("accepted");
    desk.tick(KICK_OFF);
  }
  expect(desk.statuses()).toEqual(["open", "suspended"]);
  desk.accept("setLive", firstHalf([1, 0]));
  expect(desk.statuses()).toEqual(["suspended", "suspended"]);
});

test("under the rule inPlay it is suspended", () => {
  const desk = deskWith(MATCH);
  desk.accept("setRules", { inPlay: {}, reason });
  desk.tick(KICK_OFF);
  expect(desk.statuses()).toEqual(["suspended", "suspended"]);
});
