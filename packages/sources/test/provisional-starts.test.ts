import { expect, test } from "vitest";
import { readSourceFile } from "../src/index.ts";

const sheet = (time: string) => `date,time,home,away\n2027-08-14,${time},A,B`;
const calendar = (lines: string) =>
  `BEGIN:VCALENDAR\nBEGIN:VEVENT\nSUMMARY:A v B\n${lines}\nEND:VEVENT\nEND:VCALENDAR`;
const openfootball = (time?: string) => ({ matches: [{ date: "2027-08-14", time, team1: "A", team2: "B" }] });
const date = "2027-08-14T15:00:00Z";
const footballData = (status: string) => ({ id: 1, utcDate: date, status });
const apiFootball = (short: string) => ({
  get: "fixtures",
  response: [{ fixture: { id: 1, date, status: { short } } }],
});
const espn = (timeValid: boolean) => ({
  leagues: [{ uid: "s:600~l:1" }],
  events: [{ id: 1, date, competitions: [{ timeValid }] }],
});
const timed = "DTSTART:20270814T150000Z";

test.each([
  ["a sheet without a time", sheet(""), sheet("15:00")],
  ["a sheet with TBC", sheet("TBC"), sheet("00:00")],
  ["a tentative event", calendar(`${timed}\nSTATUS:TENTATIVE`), calendar(`${timed}\nSTATUS:CONFIRMED`)],
  ["an event of a whole day", calendar("DTSTART;VALUE=DATE:20270814"), calendar(timed)],
  ["openfootball without a time", openfootball(), openfootball("15:00")],
  ["football-data.org's SCHEDULED", footballData("SCHEDULED"), footballData("TIMED")],
  ["API-Football's TBD", apiFootball("TBD"), apiFootball("NS")],
  ["ESPN's invalid time", espn(false), espn(true)],
])("a start is provisional in %s", async (_, ...files) => {
  const texts = files.map((file) => (typeof file === "string" ? file : JSON.stringify(file)));
  const listings = await Promise.all(texts.map((text) => readSourceFile(text, { zone: "UTC" })));
  expect(listings.map(({ matches }) => matches[0]?.isProvisional)).toEqual([true, undefined]);
});
