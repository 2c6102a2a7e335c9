// What a source says, and we do not understand, waits for a person.
import type { Commands, Fixture } from "@quorumbook/client";
import { expect, test } from "vitest";
import { Connection, SourceError } from "../src/feed/connection.ts";
import { SERVICES } from "../src/feed/services.ts";
import { currentSeason } from "../src/feed/current-season.ts";
import { type Listing, readSourceFile, tableAsText } from "../src/index.ts";
import { withBookSports, withSports } from "../src/sports/with-sports.ts";
import { factsOf } from "../src/sync/facts.ts";

const first = async (json: object) =>
  (await readSourceFile(JSON.stringify(json), { zone: "UTC" })).matches[0]!;
const [date, goals] = ["2027-02-13T15:00:00Z", { home: 2, away: 1 }];
const ofOpenfootball = (more: object) => ({
  matches: [{ team1: "A", team2: "B", date: "2027-02-13", ...more }],
});
const ofFootballData = (more: object) => ({
  utcDate: date,
  homeTeam: { name: "A" },
  awayTeam: { name: "B" },
  ...more,
});

test.each([
  ["football-data.org", ofFootballData({ status: "ODD", score: { fullTime: goals } })],
  ["openfootball", ofOpenfootball({ status: "ODD", score: { ft: [2, 1] } })],
  ["API-Football", { response: [{ fixture: { date, status: { short: "ODD" } }, teams: {}, goals }] }],
  [
    "ESPN",
    {
      leagues: [{ uid: "s:600~l:1" }],
      events: [
        {
          date,
          status: { type: { name: "ODD", state: "post" } },
          competitions: [
            {
              competitors: [
                { homeAway: "home", score: "2" },
                { homeAway: "away", score: "1" },
              ],
            },
          ],
        },
      ],
    },
  ],
])("a score under an unknown status is no result, and the status is quoted: %s", async (_, json) => {
  const { result, faults } = await first(json);
  expect(result).toBeUndefined();
  expect(faults?.[0]?.text).toBe('the source has 2-1 under the unknown status "ODD"');
});

test("a match that openfootball calls cancelled may still be played", async () => {
  const match = await first(ofOpenfootball({ status: "cancelled" }));
  expect([match.result, match.isUnplayed, match.faults?.[0]?.text]).toEqual([
    undefined,
    true,
    "the match was cancelled",
  ]);
});

test("a shoot-out after a win counts only in a second leg", async () => {
  const match = await first(ofOpenfootball({ score: { ft: [1, 0], p: [2, 4] } }));
  const factsIn = (more: object) =>
    factsOf({} as Commands, match, match.result!, {
      participants: ["A", "B"],
      state: "scheduled",
      ...more,
    } as unknown as Fixture);
  expect(await factsIn({})).toMatchObject({ code: "contradiction", text: expect.stringContaining("B won") });
  expect(await factsIn({ tie: { ref: "t", leg: 2 } })).toMatchObject({ facts: { winner: 2 } });
});

test("with real money, a competition's name does not tell the sport of other sides", async () => {
  const listing = await readSourceFile(`league,start,home,away\nBundesliga,${date},Kiel,Magdeburg`);
  const competitions = [{ id: 1, name: "Bundesliga", sport: "football" as const }];
  const shelf = { fixtures: [], competitions };
  expect(withSports(listing, shelf, undefined).matches[0]?.sport).toBe("football");
  expect(() => withSports(listing, shelf, undefined, true)).toThrow("does not name the sport of Bundesliga");
  expect(withBookSports(listing, shelf).matches[0]?.sport).toBeUndefined();
  const known = {
    competition: "Bundesliga",
    competitionId: 1,
    participants: ["Kiel", "Berlin"],
    sport: "handball",
  };
  expect(
    withBookSports(listing, { competitions, fixtures: [known as unknown as Fixture] }).matches[0]?.sport,
  ).toBe("handball");
});

test.each([
  ["2027-06-25", true, false, 2026],
  ["2027-06-25", true, true, 2027],
  ["2027-07-02", true, false, 2026],
  ["2027-07-20", true, false, 2027],
  ["2027-08-20", false, false, 2026],
  ["2027-03-01", true, true, 2026],
])(
  "on %s, with the next season published (%s) and at a first look (%s), a feed reads %i",
  async (day, isOut, isFirst, year) => {
    const starts: Record<number, string> = { 2026: "2027-05-23", ...(isOut && { 2027: "2027-08-14" }) };
    const read = async (asked: number) => {
      if (starts[asked] === undefined) throw new SourceError("it answers 404", 0, 404);
      return {
        format: String(asked),
        matches: [{ start: { at: Date.parse(starts[asked]) } }],
      } as unknown as Listing;
    };
    expect((await currentSeason(read, Date.parse(day), isFirst)).format).toBe(String(year));
  },
);

test.each([
  ["its answer is nested more than 64 levels deep", "[".repeat(65) + "]".repeat(65)],
  ["its answer has more than 2 million names and values", `[${"0,".repeat(2_000_001)}0]`],
])("a response has the limits of a file: %s", async (message, body) => {
  await expect(new Connection(async () => ({ status: 200, headers: {}, body })).get("list")).rejects.toThrow(
    message,
  );
});

test("a response with too many matches is not called a file", async () => {
  const matches = Array.from({ length: 50_001 }, () => ({ team1: "A", team2: "B" }));
  const service = SERVICES.find(({ name }) => name === "openfootball")!;
  const asked = { competition: "2026-27/en.1", key: "", zone: undefined, now: 0, wantsScores: true };
  await expect(service.ask(async () => ({ matches }), asked)).rejects.toThrow(
    /^the list has more than 50 000 matches$/,
  );
});

test("an XML file is read in the encoding that it declares", async () => {
  const xml = '<?xml version="1.0" encoding="ISO-8859-1"?><a>Müller</a>';
  expect(await tableAsText(Buffer.from(xml, "latin1"))).toBe(xml);
});
