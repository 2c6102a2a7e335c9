// @module-tag feature
// Suspending and resuming all markets of a fixture.
import { expect, test } from "vitest";
import { command, deskWith, KICK_OFF, market, match, reason, RESULT, TOTAL } from "../contract/desk.ts";
import { inPlay, secondHalf } from "../contract/live-desk.ts";
import { entryAfter } from "../freezes/played-log.ts";
import { atVersion, told } from "./edges.ts";

const SUSPEND = { fixtureId: 1, to: "suspended" };
const RESUME = { fixtureId: 1, to: "open" };
const KEEP = { ...RESUME, keepPrices: true };

test("keepPrices renews no market that is decided, stopped by hand, or closed by the final whistle", () => {
  const desk = inPlay([RESULT, market("bothScore", [1.9, 1.9]), market("total", [1.1, 6], 0.5), TOTAL]);
  desk.accept("closeGame", { gameId: 2, reason });
  desk.accept("suspendGame", { gameId: 4, reason });
  desk.accept("setLive", secondHalf([1, 0], [0, 0]));
  const others = () => [2, 3, 4].map((id) => desk.game(id));
  const before = others();
  desk.accept("changeFixture", KEEP);
  expect(desk.game(1).status).toBe("open");
  expect(others()).toEqual(before);
  desk.accept("setLive", secondHalf([2, 0], [0, 0], { phase: "ended" }));
  expect(told(desk, "changeFixture", KEEP)).toEqual([]);
});

test("keepPrices renews the prices of a suspended fixture only if they are out of date", () => {
  const desk = deskWith(match([RESULT], { inPlay: true }));
  desk.accept("changeFixture", SUSPEND);
  expect(told(desk, "changeFixture", KEEP)).toEqual(["fixtureChanged", "gameResumed"]);
  desk.accept("changeFixture", SUSPEND);
  desk.tick(KICK_OFF);
  expect(told(desk, "changeFixture", KEEP)).toEqual([
    "fixtureChanged",
    "gameResumed",
    "gameSuspended",
    "oddsChanged",
  ]);
});

test("prices can be kept between the start and its tick", () => {
  const desk = deskWith(match([RESULT], { inPlay: true }));
  desk.now = KICK_OFF;
  desk.accept("changeFixture", KEEP);
  desk.tick(KICK_OFF);
  expect(desk.statuses()).toEqual(["open"]);
});

test.each([
  [2, "Rain"],
  [3, "Snow"],
] as const)(
  "at version %i, a match that is suspended for rain and then for snow shows %s",
  (version, shown) => {
    const desk = deskWith(match([RESULT]), atVersion(version));
    for (const cause of ["Rain", "Snow"]) desk.accept("changeFixture", { ...SUSPEND, reason: cause });
    expect(desk.game(1).reason).toBe(shown);
  },
);

test("the suspension of a closed market can be lifted from version 3 on", () => {
  const desk = deskWith(match([RESULT]), atVersion(2));
  desk.accept("changeFixture", SUSPEND);
  desk.tick(KICK_OFF);
  expect(desk.accept("changeFixture", RESUME).changed).toBe(false);
  desk.book.apply(command("expire", { actor: "system" }), { ...entryAfter(desk.book, desk.now), version: 3 });
  expect(desk.accept("changeFixture", RESUME).changed).toBe(true);
});
