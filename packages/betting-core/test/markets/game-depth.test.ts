import { expect, test } from "vitest";
import { proposedDepth, reserveFor } from "../../src/markets/game-depth.ts";

const HOUSE = { unit: 100, defaultLimit: 200_000, freeMoney: 100_000_000, activeCustomers: 300 };

test.each([
  [{ activeCustomers: 19 }, 2, "few"],
  [{ activeCustomers: 20 }, 2, "room"],
  [{}, 2, "crowd"],
  [{}, 3, "room"],
  [{}, 12, "few"],
  [{ freeMoney: 1_999_990 }, 2, "room"],
  [{ freeMoney: undefined }, 2, "few"],
])("with %j and %i answers, the form proposes the depth %s", (house, answers, depth) => {
  expect(proposedDepth({ ...HOUSE, ...house }, answers)).toBe(depth);
});

test("only a depth that the admin has chosen can exceed the default limit, or a tenth of the free money", () => {
  expect(reserveFor(HOUSE, "few", 12)).toBe(75_000);
  expect(reserveFor(HOUSE, "few", 32)).toBe(200_000);
  expect(reserveFor({ ...HOUSE, freeMoney: 50_000 }, "few", 2)).toBe(5_000);
  expect(reserveFor(HOUSE, "crowd", 12)).toBe(1_700_000);
});

test("a room's games are deep enough for thirty guests, and grow with more", () => {
  const room = { unit: 100, defaultLimit: 1, freeMoney: undefined, activeCustomers: 0 };
  expect(proposedDepth({ ...room, guests: 0 }, 2)).toBe("room");
  expect([0, 30, 45, 300].map((guests) => reserveFor({ ...room, guests }, "room", 2))).toEqual([
    100_000, 100_000, 150_000, 1_000_000,
  ]);
  const scores = [{ result: 300_000 }, { result: -10_000 }];
  expect(reserveFor({ ...room, guests: 30, scores }, "room", 2)).toBe(200_000);
});
