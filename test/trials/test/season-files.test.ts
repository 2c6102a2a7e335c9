import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { readSeason } from "../season/read-season.ts";
import { gradesOf } from "../season/season-markets.ts";

const HEADER = "date,home,away,home_goals,away_goals\n";
const MATCH = "2023-08-11,Köln,Mainz";

function read(results: string, chances = "4000,3000,3000") {
  const folder = mkdtempSync(join(tmpdir(), "season-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, "results.csv"), results);
  writeFileSync(
    join(folder, "prior.csv"),
    `date,home,away,p_home_bp,p_draw_bp,p_away_bp\n${MATCH},${chances}`,
  );
  return readSeason(join(folder, "results.csv"), join(folder, "prior.csv"));
}

it("a season saved by a spreadsheet reads like the plain file", async () => {
  const saved =
    '\uFEFFResults\r\n\r\nAway;Home;Date;Away goals;Home goals;Crowd\r\nMainz;"Köln";2023-08-11;1;2;50000\r\n';
  expect(await read(saved)).toEqual(await read(`${HEADER}${MATCH},2,1`));
  expect(await read(saved)).toMatchObject([{ home: "Köln", score: [2, 1], winner: "opt1" }]);
});

it.each([
  [`${MATCH},,`, /results.csv: row 2, column home_goals: .*not played/],
  [`${MATCH},P,P`, /row 2, column home_goals: .*"P"/],
  [`${MATCH},1,-1`, /row 2, column away_goals/],
  [`${MATCH},1,1\n${MATCH},1,1`, /row 3: .*listed twice/],
  ["2023-02-30,Köln,Mainz,1,1", /row 2, column date/],
  ["Total,,,1,1", /row 2, column date/],
  ["2023-08-11,Köln,,1,1", /row 2: .*two different teams/],
  ["2023-08-11,Mainz,Köln,1,1", /row 2: Mainz v Köln .* missing in .*prior.csv/],
  ["", /no rows/],
])("the results %j are refused with place and cause", async (rows, message) => {
  await expect(read(HEADER + rows)).rejects.toThrow(message);
});

it("chances must sum to 10000", async () => {
  await expect(read(`${HEADER}${MATCH},2,1`, "40,30,30")).rejects.toThrow(/prior.csv: row 2: .*sum to 10000/);
});

it("the season's markets have wins, losses, pushes and halves", async () => {
  const grades = (await readSeason()).flatMap((match) =>
    [2, 2.25].flatMap((line) => gradesOf({ type: "total", line }, match)),
  );
  expect(new Set(grades)).toEqual(new Set(["won", "lost", "void", "halfWon", "halfLost"]));
});
