// Sheets whose columns, names or prices can be misread.
import { expect, test } from "vitest";
import { type FileOptions, readSourceFile, UnclearForm, withForm } from "../src/index.ts";
import { isPlaceholder } from "@quorumbook/betting-core/internal";
import { readPrices } from "../src/text/odds.ts";

const first = async (file: string, options?: FileOptions) => (await readSourceFile(file, options)).matches[0];
const SIDES = ["North", "South"];

test("a person says what columns hold, and that holds for the next sheet with this header", async () => {
  const sheet = "Our season\nWhen;Team;Team;Home;Tip\n2027-08-14 15:00Z;North;South;Park;2-1";
  const error = await readSourceFile(sheet).catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(UnclearForm);
  expect((error as UnclearForm).form.header?.map(({ name, example }) => `${name} ${example}`)).toEqual([
    "When 2027-08-14 15:00Z",
    "#2 North",
    "#3 South",
    "Home Park",
    "Tip 2-1",
  ]);
  const { form, matches } = await readSourceFile(sheet, {
    columns: { when: "starts at", "#2": "home", "#3": "away" },
  });
  expect(matches).toMatchObject([{ participants: SIDES, start: { day: "2027-08-14" }, result: undefined }]);
  const knownForms = withForm([], form ?? { key: "" });
  expect(await first(sheet, { knownForms, columns: { Tip: "score" } })).toMatchObject({
    participants: SIDES,
    result: { score: [2, 1] },
  });
  expect(await first(sheet, { knownForms, columns: { Home: "home" } })).toMatchObject({
    participants: ["Park", "South"],
  });
  await expect(first(sheet.replace("Tip", "Pitch"), { knownForms })).rejects.toThrow(UnclearForm);
  expect(withForm(knownForms, { key: form?.key ?? "", columns: {} })).toEqual([]);
});

test.each<[string, string, FileOptions?]>([
  ['has no column "Gests"', "home,away\nA,B", { columns: { Gests: "away" } }],
  ['cannot hold "guests"', "home,away\nA,B", { columns: { away: "guests" } }],
  ["only one column can hold date", "home,away,a,b\nA,B", { columns: { a: "date", b: "date" } }],
  ["only a calendar has titles", "home,away\nA,B", { titles: ["{home} v {away}"] }],
  ["without a header", "2027-08-14,A,B\n2027-08-15,C,D", { columns: { "#2": "home", "#3": "away" } }],
  ["Take the same season as JSON", "= League 2027/28\n\n» Matchday 1\n  15.30  A v B"],
  ["scoreboard of all leagues", '{"leagues":[{}],"events":[{"competitions":[]}]}'],
])("the refusal says: %s", async (message, file, options) => {
  await expect(first(file, options)).rejects.toThrow(message);
});

test.each<[string, object]>([
  ["Home Team,Away Team,Home,Draw,Away\nNorth,South,1.95,3.6,4.1", { markets: [{ odds: [1.95, 3.6, 4.1] }] }],
  ["Home Team,Home,Away,Away Team\nNorth,2,1,South", { markets: [], result: undefined }],
  ["home,away,1,X,2\nNorth,South,-1000,900,2000", { markets: [{ odds: [1.1, 10, 21] }] }],
  [
    "Div,Date,HT,AT,FTHG,FTAG\nG1,21/09/02,North,South,2,1",
    { result: { score: [2, 1], halfTime: undefined } },
  ],
  [
    "home,away,BbAHh,BbAvAHH,BbAvAHA\nNorth,South,-0.5,1.9,2",
    { markets: [{ type: "handicap", line: -0.5 }] },
  ],
  [
    "date_GMT,status,home_team_name,away_team_name,home_team_goal_count,away_team_goal_count\nAug 14 2027 - 7:00pm,incomplete,North,South,0,0",
    { start: { at: Date.parse("2027-08-14T19:00Z"), isExact: true }, result: undefined },
  ],
  ["home,away\n[Postponed] North,South", { result: { state: "postponed" } }],
  ["home,away,score\nNorth,South (w/o),3-0", { isUnplayed: true, result: undefined }],
  ["home,away,score,notes\nNorth,South,3-0,Awarded by the league", { isUnplayed: true, result: undefined }],
  ["home,away,notes\nNorth,South,postponed", { faults: [{ about: "match", place: "row 2, column notes" }] }],
  ["home,away,notes\nNorth,South,Postponed from May", { faults: [], result: undefined }],
])("%j is North against South", async (file, fields) => {
  expect(await first(file)).toMatchObject({ participants: SIDES, ...fields });
});

test("odds never become a side", async () => {
  expect((await first("Match,Home,Draw,Away\nA v B,1.95,3.6,4.1"))?.faults?.[0]?.text).toContain(
    "the name of a side",
  );
});

test.each([
  ["notes\nA,B,2-1,after extra time", true],
  ["notes\nA,B,2-1,two penalty kicks", false],
  ["aet\nA,B,2-1,yes", true],
  ["extra_time,round\nA,B,2-1,0,Final", false],
  ["round\nA,B,2-1,Semi-final", true],
  ["round,overtime\nA,B,2-1,Final,", false],
  ["round,sport\nA,B,2-1,Final,tennis", false],
  ["round\nA,B,2-1,1\nC,D,,1\nA,C,,2\nA,E,,Final", true],
  ["round\nA,B,2-1,1\nC,D,,1\nA,C,,2\nB,D,,2\nA,D,,Final", false],
])("with %j, that a score may count extra time is %s", async (rest, may) => {
  expect((await first(`home,away,score,${rest}`))?.counts).toBe(may ? "perhapsExtraTime" : undefined);
});

test.each([
  ["150 250 200", [2.5, 3.5, 3]],
  ["- 900 2000", [null, 10, 21]],
  ["+150 250 200", [2.5, 3.5, 3]],
  ["1.01 21 101", [1.01, 21, 101]],
  ["- - 101 251", [null, null, 101, 251]],
  ["1/100 100/1", [1.01, 101]],
  ["2 5/2 6/4", undefined],
])("the prices %s are read together", (texts, odds) => {
  expect(readPrices(texts.split(" "))).toEqual(odds);
});

test("placeholders are told from teams", () => {
  const open = [
    "Erster Gruppe E",
    "3rd Group A/B/C",
    "2º Grupo B",
    "Winner Match 3",
    "W49",
    "3ABCD",
    "BYE",
    "?",
    "North or South",
  ];
  const teams = ["Group 4 Falck", "Poole Town", "1860", "A", "Schalke 04", "Winner FC", "Côte d'Or"];
  expect([...open, ...teams].filter(isPlaceholder)).toEqual(open);
});

test("an old result of OpenLigaDB is found by its name", async () => {
  const result = (resultName: string, pointsTeam1: number) => ({
    resultName,
    resultTypeID: 0,
    pointsTeam1,
    pointsTeam2: 1,
  });
  const matchResults = [result("Halbzeit", 0), result("Endergebnis", 3)];
  const match = { matchID: 1, matchDateTimeUTC: "2002-08-10T13:30:00Z", matchIsFinished: true, matchResults };
  expect((await first(JSON.stringify(match)))?.result).toEqual({
    state: "final",
    score: [3, 1],
    halfTime: [0, 1],
  });
});
