import { expect, test } from "vitest";
import { readZone, startOfDay, zoneNamed } from "../src/text/zones.ts";

const HOUR = 3_600_000;
const JULY = Date.UTC(2027, 6);

test.each(["Singapore", "japan", "Israel", "Turkey", "Poland", "NZ", "GB", "MET", "EST5EDT", "+15:00"])(
  "%s means in a file what it means as the book's zone",
  (name) => expect(readZone(name)!(JULY)).toBe(readZone(zoneNamed(name)!)!(JULY)),
);

test("a file keeps its usual abbreviations, and other ones are no zone", () => {
  const hours = ["BST", "CEST", "Singapore", "IST", "EST"].map((name) => readZone(name)?.(JULY));
  expect(hours).toEqual([HOUR, 2 * HOUR, 8 * HOUR, undefined, undefined]);
});

test.each(["Singapore", "met", "GB"])("the word %s of a sentence is no zone", (word) => {
  expect(readZone(word, { isAmongWords: true })).toBeUndefined();
});

test.each([
  ["America/Santiago", "2028-09-02", "2028-09-02T04:00Z"],
  // The clocks go from 00:00 to 01:00.
  ["America/Santiago", "2028-09-03", "2028-09-03T04:00Z"],
  ["America/Santiago", "2028-09-04", "2028-09-04T03:00Z"],
  // The clocks go from 01:00 back to 00:00.
  ["America/Havana", "2027-11-07", "2027-11-07T04:00Z"],
])("in %s, %s begins at %s", (name, day, start) => {
  expect(startOfDay(Date.parse(day), readZone(name)!)).toBe(Date.parse(start));
});
