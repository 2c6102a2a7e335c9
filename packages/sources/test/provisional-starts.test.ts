import { expect, test } from "vitest";
import { readSourceFile } from "../src/index.ts";

const sheet = (...times: string[]) =>
  ["date,time,home,away", ...times.map((time, at) => `2027-08-14,${time},A${at},B${at}`)].join("\n");
const event = (lines: string, at: number) => `BEGIN:VEVENT\nSUMMARY:A${at} v B${at}\n${lines}\nEND:VEVENT`;
const calendar = (...events: string[]) =>
  ["BEGIN:VCALENDAR", ...events.map(event), "END:VCALENDAR"].join("\n");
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
const wholeDay = "DTSTART;VALUE=DATE:20270814";

test.each([
  ["a row without a time, if another row has one", sheet("", "15:00"), sheet("", "")],
  ["only that row", sheet("", "15:00"), sheet("15:00", "")],
  ["a sheet with TBC", sheet("TBC"), sheet("00:00")],
  ["a tentative event", calendar(`${timed}\nSTATUS:TENTATIVE`), calendar(`${timed}\nSTATUS:CONFIRMED`)],
  ["an event of a whole day, if another has a time", calendar(wholeDay, timed), calendar(wholeDay, wholeDay)],
  ["openfootball without a time", openfootball(), openfootball("15:00")],
  ["football-data.org's SCHEDULED", footballData("SCHEDULED"), footballData("TIMED")],
  ["API-Football's TBD", apiFootball("TBD"), apiFootball("NS")],
  ["ESPN's invalid time", espn(false), espn(true)],
])("a start is provisional in %s", async (_, ...files) => {
  const texts = files.map((file) => (typeof file === "string" ? file : JSON.stringify(file)));
  const listings = await Promise.all(texts.map((text) => readSourceFile(text, { zone: "UTC" })));
  expect(listings.map(({ matches }) => matches[0]?.isProvisional)).toEqual([true, undefined]);
});
