// Which sport a file is of, and what becomes of fixtures that were stored under another.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { previewImport, readSourceFile } from "@quorumbook/sources";
import { afterAll, expect, test } from "vitest";
import { bookOnAClock, DAY } from "./book-on-a-clock.ts";

const folder = mkdtempSync(join(tmpdir(), "quorumbook-sports-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** All its matches start two days after the clock begins. */
function sheetText(columns: string, ...rows: string[]): string {
  return [`start,league,home,away,${columns}`, ...rows.map((row) => `2026-11-24 15:00Z,${row}`)].join("\n");
}

function sheet(columns: string, ...rows: string[]): string {
  const file = join(folder, "plan.csv");
  writeFileSync(file, sheetText(columns, ...rows));
  return file;
}

test("a script imports football and says so, but stops where the file shows another sport", async () => {
  await using book = await bookOnAClock();
  const preview = (row: string) => book.run(["import", sheet("score", row), "--dry-run"]);
  expect((await preview("League,Rugby Town,Vale")).out).toContain("are taken for football");
  expect(String((await preview("Handball-Liga,Hill,Vale")).error)).toContain(
    "suggests handball. Name it with --sport",
  );
  expect(String((await preview("League,Hill CC,Vale CC")).error)).toContain("clubs of another sport");
  expect(String((await preview("League,Hill,Vale,28-25")).error)).toContain("too high for football");
});

test("no guess from a name keeps a match with its own odds from being offered", async () => {
  await using book = await bookOnAClock();
  const priced = ["Futsal League,Hill,Vale", "Club,B1,B2", "Club,TBD,Moor"].map((row) => `${row},2,3.4,3.6`);
  const { out } = await book.run([
    "import",
    sheet("1,X,2", ...priced, "Futsal League,Port,Mill"),
    "--dry-run",
  ]);
  expect(out).toContain("2 created, 0 changed, 0 same, 1 refused, 1 skipped");
  expect(out).toMatch(/row 5.*sport_unknown.*Name it with --sport/);
});

test("two scores stop the results and the guessed prices, but not a sheet's own odds", async () => {
  await using book = await bookOnAClock();
  const run = (command: string, odds: string, ...more: string[]) =>
    book.run([command, sheet("score,FT,1,X,2", `League,Hill,Vale,2-1,1-1,${odds}`), ...more]);
  expect(String((await run("import", "")).error)).toContain("two ways");
  expect((await run("import", "2,3.4,3.6")).out).toContain("1 created");
  book.advance(3 * DAY);
  expect(String((await run("scores", "")).error)).toContain("two ways");
  await run("scores", "", "--column", "FT=score");
  expect(await book.fixture({ q: "Hill" })).toMatchObject({ main: { winner: "opt2" } });
});

test("a person is asked once for each competition, and its sides tell two of one name apart", async () => {
  await using book = await bookOnAClock();
  const preview = async (row: string, sport: "ask" | "rugby" | "football" = "ask") =>
    previewImport(book.commands, await readSourceFile(sheetText("sport", row)), { sport });
  await expect(preview("League,Hill,Vale")).rejects.toMatchObject({ needs: "sport" });
  await (await preview("League,Hill,Vale", "rugby")).apply();
  expect((await preview("League,Port,Mill")).notes).toContain("The matches are read as rugby.");
  await (await preview("League,Port,Mill,Fußball")).apply();
  expect((await preview("League,Port,Moor")).notes).toContain("The matches are read as football.");
  expect((await preview("League,Hill,Moor")).notes).toContain("The matches are read as rugby.");
  await expect(preview("League,Moor,Quay")).rejects.toMatchObject({ needs: "sport" });
});

test("two prices make a two-way market, unless they leave room for a draw", async () => {
  await using book = await bookOnAClock();
  const rows = ["A,Hill,Vale,tennis,2,2", "B,Port,Mill,football,1.5,2.6", "C,Moor,Quay,rugby,2,2.01"];
  const { out } = await book.run(["import", sheet("sport,1,2", ...rows), "--dry-run"]);
  expect(out).toMatch(/Hill.*winner at 2 2/);
  expect(out).toMatch(/Port.*drawNoBet at 1.5 2.6/);
  expect(out).toContain("leave room for a draw: their chances sum to 99.7 %");
  expect(out).toContain("2 created, 0 changed, 0 same, 1 refused");
});

test("cricket that was sold as football keeps its fixture, its teams and its bets, and loses its goal prices", async () => {
  await using book = await bookOnAClock();
  await book.run(["import", sheet("result", "League,Hill,Vale")]);
  await book.run(["team", "Hill", "--join", "Summit", "--reason", "A sponsor"]);
  await book.run(["team", "Hill", "--short-name", "HIL"]);
  await book.node.catchUp();
  const { main } = await book.fixture({ q: "Hill" });
  const body = { gameId: main?.id, outcome: "opt3", odds: main?.outcomes[2]?.odds, stake: 100 };
  expect(
    await book.node.call("POST", "/api/bets", { as: "ann", body, key: crypto.randomUUID() }),
  ).toMatchObject({ status: 201 });

  const { out } = await book.run([
    "import",
    sheet("1,2", "League,Summit,Vale,1.5,2.6"),
    "--sport",
    "cricket",
  ]);
  expect(out).toContain("0 created, 1 changed");
  const moved = await book.fixture({ q: "Hill" });
  expect(moved).toMatchObject({ id: 1, sport: "cricket", main: { type: "winner" } });
  expect(moved.teams?.[0]).toMatchObject({ sport: "cricket", shortName: "HIL", aliases: ["Summit"] });
  expect(moved.games.filter(({ status }) => status === "open").map(({ type }) => type)).toEqual(["winner"]);

  book.advance(3 * DAY);
  await book.run(["scores", sheet("result", "League,Summit,Vale,Vale won by 7 runs")]);
  expect((await book.node.call("GET", "/api/bets", { as: "ann" })).body).toMatchObject({
    items: [{ status: "won" }],
  });
});

test("a score is read as its sport means it", async () => {
  await using book = await bookOnAClock();
  const results = [
    ["handball", "0:0", "scheduled"],
    ["volleyball", "2:2", "scheduled"],
    ["volleyball", "2:1 (25:23 10:25 15:13)", "won lost"],
    ["tennis", "1-2", "lost won"],
    ["cricket", "Match drawn", "void void"],
    ["iceHockey", "2-3 SO", "lost won"],
    ["basketball", "20-19 20-19 20-19 10-30", "scheduled"],
  ];
  const file = sheet(
    "ref,sport,score,1,2",
    ...results.map(([sport, score], at) => `League,Hill ${at},Vale ${at},m${at},${sport},${score},1.9,1.9`),
  );
  await book.run(["import", file]);
  book.advance(3 * DAY);
  await book.run(["scores", file]);
  for (const [at, [sport, score, expected]] of results.entries()) {
    const { state, main } = await book.fixture({ ref: `m${at}` });
    const found = state === "final" ? main?.grades?.join(" ") : state;
    expect([sport, score, found]).toEqual([sport, score, expected]);
  }
});

test("a match that The Odds API lists under two ids is offered once, and settled by either", async () => {
  await using book = await bookOnAClock();
  const outcomes = ["Hill", "Vale"].map((name) => ({ name, price: 1.9 }));
  const event = (id: string, minute: number) => ({
    id,
    sport_key: "rugbyleague_nrl",
    commence_time: `2026-11-24T15:0${minute}:00Z`,
    home_team: "Hill",
    away_team: "Vale",
    bookmakers: [{ markets: [{ key: "h2h", outcomes }] }],
  });
  const run = (command: string, more = {}) => {
    writeFileSync(join(folder, "odds.json"), JSON.stringify([event("a", 0), { ...event("b", 4), ...more }]));
    return book.run([command, join(folder, "odds.json")]);
  };
  expect((await run("import")).out).toContain("1 created, 0 changed, 0 same, 0 refused, 1 skipped");
  book.advance(3 * DAY);
  await run("scores", {
    completed: true,
    scores: outcomes.map(({ name }, side) => ({ name, score: 6 + side })),
  });
  expect(await book.fixture({ q: "Hill" })).toMatchObject({
    id: 1,
    sport: "rugby",
    main: { winner: "opt2" },
  });
});

test("a line in the wrong unit is left out, and a score that the sport does not allow waits for a person", async () => {
  await using book = await bookOnAClock();
  const rows = ["winner,", "total,180.5"].map((market) => `A,Hill,Vale,volleyball,m,${market},1.9 1.9`);
  const { out } = await book.run(["import", sheet("sport,ref,type,line,odds", ...rows)]);
  expect(out).toContain('"Under 180.5" cannot lose');
  expect((await book.fixture({ ref: "m" })).gameIds).toHaveLength(1);
  book.advance(3 * DAY);
  expect((await book.run(["score", "m", "4-0"])).out).toContain(
    "1 market waits for a person to correct or confirm",
  );
  await book.run(["score", "m", "4-0", "--confirmed"]);
  expect(await book.fixture({ ref: "m" })).toMatchObject({ main: { winner: "opt1" } });
});

test.each([
  ["a flag", () => ["score", "m", "160-90", "--winner", "away", "--shortened"]],
  ["a column", () => ["scores", sheet("ref,score,winner,method", "A,Hill,Vale,m,160-90,Vale,D/L")]],
  ["a note", () => ["scores", sheet("ref,score,winner", "A,Hill,Vale,m,160-90,Vale won by 4 runs (DLS)")]],
])("%s says that rain has shortened a cricket match, which voids its open total", async (_, command) => {
  await using book = await bookOnAClock();
  await book.run(["import", sheet("sport,ref,type,line,odds", "A,Hill,Vale,cricket,m,total,300.5,1.9 1.9")]);
  book.advance(3 * DAY);
  await book.run(command());
  expect(await book.fixture({ ref: "m" })).toMatchObject({ main: { grades: ["void", "void"] } });
});

test("a well-known league suggests football, and still leaves the answer to a person", async () => {
  await using book = await bookOnAClock();
  const ask = async (league: string) =>
    await previewImport(book.commands, await readSourceFile(sheetText("score", `${league},Hill,Vale`)), {
      sport: "ask",
    });
  await expect(ask("Premier League 2026/27")).rejects.toMatchObject({
    needs: "sport",
    suggestion: "football",
  });
  await expect(ask("Lanka Premier League")).rejects.toMatchObject({ needs: "sport", suggestion: undefined });
});

const OWN_FIXTURE = {
  ref: "m1",
  competition: "League",
  participants: ["Hill", "Vale"],
  startsAt: "2027-08-14T15:00:00Z",
  markets: [{ type: "winner", pricing: { odds: [1.9, 1.9] } }],
};

test.each([
  ["a sheet", "ref,competition,home,away,startsAt,1,2\nm1,League,Hill,Vale,2027-08-14T15:00Z,1.9,1.9"],
  ["JSON", JSON.stringify({ fixtures: [OWN_FIXTURE] })],
])(
  "real money asks for the sport of %s in the book's own format, until the book has its sides",
  async (_, file) => {
    await using book = await bookOnAClock({ rules: { payments: "cashier" } });
    const preview = async (sport?: "basketball") =>
      previewImport(book.commands, await readSourceFile(file), { sport });
    await expect(preview()).rejects.toThrow("does not name the sport of League");
    await (await preview("basketball")).apply();
    expect(await book.fixture({ ref: "m1" })).toMatchObject({ sport: "basketball" });
    expect((await preview()).rows).toMatchObject([{ result: "same" }]);
  },
);
