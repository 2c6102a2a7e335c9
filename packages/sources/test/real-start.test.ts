// Which start a row may give the book. A real start voids the bets that came after it.
import { expect, test } from "vitest";
import type { Match } from "../src/match.ts";
import type { Fixture } from "../src/sync/book.ts";
import { isTooEarly, latestStartOf, realStartOf } from "../src/sync/real-start.ts";

const AT = Date.UTC(2027, 7, 14);
const [MINUTE, DAY] = [60_000, 86_400_000];
const row = (more: object = {}) => ({ start: { at: AT, isExact: true }, ...more }) as Match;
const fixture = (more: object = {}) => ({ inPlay: false, ...more }) as Fixture;

test("only an exact and firm start of a match that was not offered in play is a real one", () => {
  expect(realStartOf(row(), fixture())).toBe(AT);
  expect(realStartOf(row({ isProvisional: true }), fixture())).toBeUndefined();
  expect(realStartOf(row({ start: { at: AT, isExact: false } }), fixture())).toBeUndefined();
  expect(realStartOf(row({ start: undefined }), fixture())).toBeUndefined();
  expect(realStartOf(row(), fixture({ inPlay: true }))).toBeUndefined();
});

test("a row without a time gives the end of its day once that has come, unless the book knows better", () => {
  const dayOnly = row({ start: { at: AT, isWholeDay: true } });
  const end = AT + DAY;
  expect(latestStartOf(dayOnly, fixture(), end)).toBe(end);
  expect(latestStartOf(dayOnly, fixture(), end - 1)).toBeUndefined();
  expect(latestStartOf(dayOnly, fixture({ inPlay: true }), end)).toBeUndefined();
  expect(latestStartOf(dayOnly, fixture({ realStart: {} }), end)).toBeUndefined();
  expect(latestStartOf(row(), fixture(), end)).toBeUndefined();
});

test.each([
  ["football", 100],
  ["basketball", 60],
  ["americanFootball", 90],
  ["iceHockey", 80],
  ["tennis", 0],
])("a final result in %s needs %i minutes, by the row's sport or else the book's", (sport, minutes) => {
  const result = { state: "final" };
  const end = AT + minutes * MINUTE;
  for (const [match, known] of [
    [row({ result, sport }), fixture({ sport: "racing" })],
    [row({ result }), fixture({ sport })],
  ] as const)
    expect([isTooEarly(match, known, end - 1), isTooEarly(match, known, end)]).toEqual([true, false]);
  expect(isTooEarly(row({ result: { state: "abandoned" }, sport }), fixture(), end - 1)).toBe(false);
});
