import { readFileSync } from "node:fs";
import { fairChances, fitMatch } from "@quorumbook/betting-core";
import { expect, test } from "vitest";
import { expectedGoalsOf } from "../src/guess/guessed-prices.ts";
import { History } from "../src/guess/history.ts";
import { ratingsFromResults, readRatingsTable, readSourceFile } from "../src/index.ts";

const season = readFileSync(new URL("../../../examples/season/premier-league-2023-24.csv", import.meta.url));

test("prices from earlier results foresee a real season with a log loss of at most 0.98", async () => {
  const listing = await readSourceFile(season, { zone: "UTC", competition: "League" });
  const history = new History(listing);
  const losses = listing.matches.map((match) => {
    const model = { expectedGoals: expectedGoalsOf(history.guessOf(match, match.start!.at)) };
    const [home, away] = match.result!.score!;
    return -Math.log(fairChances(fitMatch(model)!, { type: "1x2" })[1 - Math.sign(home - away)]!);
  });
  expect(losses).toHaveLength(380);
  expect(losses.reduce((sum, loss) => sum + loss) / 380).toBeLessThan(0.98);
});

test("a match's model sees neither its own result nor later ones", async () => {
  const listing = await readSourceFile(season, { zone: "UTC", competition: "League" });
  const { start } = listing.matches[100]!;
  const earlier = { ...listing, matches: listing.matches.filter((match) => match.start!.at < start!.at) };
  const [all, some] = [listing, earlier].map((one) =>
    new History(one).guessOf(listing.matches[100]!, start!.at),
  );
  expect(all).toEqual(some);
});

test("past results rate women apart from men, and leave out a side that has long stopped playing", async () => {
  const rows = [
    "League,2010-01-01,Gone,Lost,1-1",
    "League,2026-01-01,North,South,1-0",
    "Women's League,2026-01-02,North,South,0-3",
  ];
  const text = ["league,date,home,away,score,neutral", ...rows.map((row) => `${row},yes`)].join("\n");
  const ratings = ratingsFromResults(await readSourceFile(text, { zone: "UTC" }), "football", Infinity);
  expect(ratings.map(({ name, points }) => `${name} ${points}`)).toEqual([
    "North 1530",
    "South 1470",
    "North 1448",
    "South 1553",
  ]);
});

test.each([
  ["North;strong", 'row 2: "strong" must be a rating from 0 to 4000'],
  ["North;4001", "must be a rating"],
  ["North;1.650", "must be a rating"],
  ["TBD;1500", "is not the name of a team"],
  ["North;1500\nNorth FC;1600", "row 3: North FC is there a second time"],
])("a table of ratings with %j is refused", async (rows, cause) => {
  await expect(readRatingsTable(Buffer.from(`Team;Elo\n${rows}`))).rejects.toThrow(cause);
});
