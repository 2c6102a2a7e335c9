// When the prices of a market go out of date, and what its watchers hear of that.

import { describe, expect, test } from "vitest";
import { deskWith, KICK_OFF, market, match, prices, RESULT, TOTAL } from "../contract/desk.ts";
import { firstHalf, inPlay, lead, MODEL, oddsOf, secondHalf } from "../contract/live-desk.ts";
import { DAY, START } from "../fixtures.ts";
import { raise } from "../positions/positions-desk.ts";
import { atVersion, told } from "../rules/edges.ts";
import { oddsEvent, QUOTED } from "./games-desk.ts";

const gameId = 1;
const KEEP = { gameId, keepPrices: true };

describe("the start of a match in play", () => {
  test("ends its prices before the tick comes, unless a person keeps them", () => {
    const desk = deskWith(match([RESULT], { inPlay: true }));
    desk.accept("suspendGame", { gameId });
    desk.now = KICK_OFF;
    const late = { gameId, ...QUOTED, ifPriceVersion: 1 };
    expect(desk.refusal("setPrices", late)).toEqual({ code: "prices_changed", priceVersion: 2 });
    expect(desk.answer("resumeGame", { gameId })).toBe("prices_out_of_date");
    expect(told(desk, "resumeGame", KEEP)).not.toContain("fixtureChanged");
    desk.tick(KICK_OFF);
    expect(desk.statuses()).toEqual(["open"]);
  });

  test.each([
    [true, true],
    [false, undefined],
  ])("ends its prices also if it comes early (in play: %s)", (isInPlay, pricesOutOfDate) => {
    const desk = deskWith(match([RESULT], { inPlay: isInPlay }));
    desk.accept("putFixture", match([], { inPlay: isInPlay, startsAt: START }));
    expect(desk.game(1).pricesOutOfDate).toBe(pricesOutOfDate);
  });
});

describe("a live score", () => {
  test("that only moves the clock touches neither the markets nor the preview of a result", () => {
    const desk = inPlay([RESULT]);
    const preview = () => desk.book.previewFacts(1, { state: "final", score: [0, 0] });
    desk.accept("setLive", secondHalf([0, 0], [0, 0]));
    expect(told(desk, "setPrices", { gameId, ...QUOTED })).toEqual(["gameResumed", "oddsChanged"]);
    const before = preview();
    expect(told(desk, "setLive", secondHalf([0, 0], [0, 0], { minute: 71 }))).toEqual(["fixtureChanged"]);
    expect(preview()).toEqual(before);
  });

  test("with a goal tells which outcomes are decided, and that no stake is taken", () => {
    const desk = inPlay([market("correctScore", [9, 9, 9, 9, 1.5], 1)]);
    const event = oddsEvent(desk, "setLive", firstHalf([1, 0]));
    expect(event).toMatchObject({ pricesOutOfDate: true, decided: [0, 1], caps: [0, 0, 0, 0, 0] });
    expect(event).not.toHaveProperty("pricedBy");
    desk.accept("setPrices", { gameId, odds: prices(0, 0, 9, 9, 1.5) });
    expect(desk.accept("setPrices", { gameId, odds: prices(7, 7, 9, 9, 1.5) }).changed).toBe(false);
  });

  test("leaves a market alone that has its result", () => {
    const desk = inPlay([RESULT]);
    desk.accept("voidGame", { gameId });
    expect(told(desk, "setLive", firstHalf([1, 0]))).toEqual(["fixtureChanged"]);
  });

  test.each([false, true])("that runs out is news only before the result (over: %s)", (isOver) => {
    const desk = inPlay([RESULT]);
    desk.accept("setLive", secondHalf([0, 0], [0, 0], { validMs: 60_000 }));
    if (isOver) desk.record({ state: "final", score: [0, 0] });
    expect(desk.tick(KICK_OFF + 60_000).some(({ type }) => type === "fixtureChanged")).toBe(!isOver);
  });
});

test("a half-time score from version 2 decides outcomes only with the first prices after the raise", () => {
  const desk = deskWith(match([TOTAL], { inPlay: true }), atVersion(2));
  desk.record({ state: "halfTime", halfTime: [3, 0] });
  const asked = { gameId, odds: prices(1.1, 7) };
  desk.accept("setPrices", asked);
  expect(oddsOf(desk, 1)).toEqual([1.1, 7]);
  raise(desk);
  expect(oddsEvent(desk, "setPrices", asked)).toMatchObject({ decided: [0, 1] });
});

test("in version 2, a change of the fixture leaves the closing of its markets to the tick", () => {
  const desk = deskWith(match([RESULT]), atVersion(2));
  desk.record({ state: "halfTime", halfTime: [0, 0] });
  expect(desk.tick(KICK_OFF)).toMatchObject([{ type: "gameClosed" }]);
});

describe("prices that a person keeps", () => {
  test("still end when their sender said", () => {
    const desk = inPlay([RESULT]);
    desk.accept("setPrices", { gameId, ...QUOTED, validMs: 1_000 });
    desk.accept("setLive", firstHalf([1, 0]));
    desk.accept("resumeGame", KEEP);
    expect(desk.statuses()).toEqual(["open"]);
    desk.tick(KICK_OFF + 1_000);
    expect(desk.statuses()).toEqual(["suspended"]);
  });

  test.each([
    [3, 0],
    [4, 1],
  ])("are replaced by the model from version 4 on (version %i)", (version, priced) => {
    const desk = deskWith(match([{ type: "1x2", pricing: {} }], { model: MODEL }), { version });
    desk.accept("setPrices", { actor: "system", gameId, ...QUOTED, validMs: 1_000 });
    desk.tick(START + 1_000);
    desk.accept("resumeGame", KEEP);
    expect(lead(desk)).toBe(priced);
  });
});

test.each([
  [4, "suspended"],
  [5, "open"],
])("in version %i, a market on a tie is %s at the old start of a leg that was put off", (version, status) => {
  const leg = (number: number, startsAt: number) => ({
    ref: `leg-${number}`,
    startsAt,
    tie: { ref: "semi", leg: number },
  });
  const desk = deskWith(match([], leg(1, KICK_OFF)), { version });
  desk.accept("putFixture", match([market("winner", [1.9, 1.9])], leg(2, KICK_OFF + 9 * DAY)));
  desk.accept("putFixture", match([], leg(1, KICK_OFF + DAY)));
  desk.tick(KICK_OFF);
  expect(desk.game(1).status).toBe(status);
});
