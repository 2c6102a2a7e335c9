// A match day from an empty book, by the command line. Each test goes on from the one before.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startSystem, type System } from "@quorumbook/test-support/system";
import { afterAll, beforeAll, expect, it } from "vitest";
import { QuorumbookClient } from "@quorumbook/client";
import { findLeader } from "@quorumbook/system";
import { runProgram } from "../../packages/system/test/operator/support/run-program.ts";
import { inSequence } from "./support/in-sequence.ts";

const MATCHES = Array.from({ length: 40 }, (_, at) => at + 1);
const folder = mkdtempSync(join(tmpdir(), "quorumbook-match-day-"));
const kickOff = new Date(Date.now() - 3_600_000).toISOString();
const assertStillNo = inSequence();
let system: System;
let env: Record<string, string>;
let bettor: QuorumbookClient;

const attempt = (line: string, as = env) => runProgram(line.split(" "), as);
async function run(line: string, as = env) {
  const { error, out } = await attempt(line, as);
  expect(error).toBeUndefined();
  return line.endsWith("--json") ? JSON.parse(out) : out;
}
function saved(name: string, lines: string[]) {
  writeFileSync(join(folder, name), lines.join("\r\n"));
  return join(folder, name);
}
const bet = (gameId: number, odds: number) => bettor.placeBet({ gameId, outcome: "opt1", stake: 100, odds });
async function expectBalance(expected: number): Promise<void> {
  const { balance } = await run("customer show bettor-1 --json");
  assertStillNo("lost or doubled write", () => expect(balance).toBe(expected));
}

beforeAll(async () => {
  system = await startSystem({ QUORUMBOOK_RATE_LIMIT: "1" });
  system.forbidWarnings();
  const { username, password } = await system.createAdmin("trader");
  const admin = new QuorumbookClient({ url: system.origin });
  await admin.login(username, password);
  env = { QUORUMBOOK_URL: system.origin, QUORUMBOOK_TOKEN: (await admin.session.token()) ?? "" };
  bettor = new QuorumbookClient({ url: system.origin });
  await bettor.register("bettor-1", "a long phrase for match days");
});

afterAll(async () => {
  rmSync(folder, { recursive: true });
});

it("imports 40 matches from a spreadsheet's file, once", async () => {
  const file = saved("day.csv", [
    "\uFEFFSaturday",
    "Ref;Competition;Home;Away;Starts at;In play;Type;Line;Odds",
    ...MATCHES.flatMap((n) => [
      `m-${n};Cup;Köln ${n};South ${n};${kickOff};TRUE;1X2;;2,00 3,4 3,8`,
      `m-${n};Cup;Köln ${n};South ${n};${kickOff};TRUE;total;2,75;1,9 1,9`,
    ]),
  ]);
  expect(await run(`import ${file} --dry-run`)).toContain("40 created");
  expect(await run("fixtures")).toContain("No fixtures");
  expect(await run(`import ${file}`)).toContain("40 created");
  expect(await run(`import ${file}`)).toContain("40 same");
  expect(await run("fixtures koln 37", { QUORUMBOOK_URL: system.origin })).toContain("Köln 37 – South 37");
  expect(await run("markets m-1")).toMatch(/Over 2.75 +1.9/);
});

it("names the row and column of a fixture that the book refuses", async () => {
  const header = "ref,competition,home,away,startsAt,type,odds";
  const { out, error } = await attempt(
    `import ${saved("bad.csv", [header, `x,Cup,A,B,${kickOff},1x2,2 3 4`])}`,
  );
  expect(out).toContain("row 2, column startsAt (x): invalid_request");
  expect(String(error)).toContain("1 of 1 fixtures refused");
});

it("says what is wrong in a JSON file", async () => {
  const refusalOf = async (...lines: string[]) =>
    String((await attempt(`import ${saved("bad.json", lines)}`)).error);
  expect(await refusalOf("// Saturday", '{"fixtures": []}')).toContain("is not valid JSON");
  const fixture = { ref: "x", competition: "A\tcup", participants: ["A", "B"], startsAt: kickOff };
  expect(await refusalOf(JSON.stringify([fixture]))).toContain("/0/competition must be text on one line");
});

it("previews which matches of a long file the house cannot back", async () => {
  const rows = MATCHES.map((n) => `big-${n},Cup,A,B,${kickOff},true,1x2,2 3 4,3000000`);
  const file = saved("big.csv", ["ref,competition,home,away,startsAt,inPlay,type,odds,margin", ...rows]);
  expect((await attempt(`import ${file} --dry-run`)).out).toContain(
    "33 created, 0 changed, 0 same, 7 refused",
  );
  expect(String((await attempt("markets big-1")).error)).toContain('no fixture has the ref "big-1"');
});

it("takes bets unless everything is suspended", async () => {
  await run("suspend --all --reason Floodlights");
  expect(await bet(79, 2)).toMatchObject({ problem: { code: "betting_closed" } });
  await run("resume --all");
  for (let game = 1; game <= 80; game++) expect((await bet(game, game % 2 ? 2 : 1.9)).type).toBe("accepted");
  expect(await run("game bets 2")).toMatch(/Over 2.75 +1.00 +1.9 +open/);
});

it("shows the limits of risk, and the matches that have filled some of theirs", async () => {
  expect(await run("risk")).toContain("is off");
  await run('rules set {"risk":{"personMax":90000}} --reason Winners');
  const shown = await run("risk");
  expect(shown).toMatch(/a person wins on a match +900.00/);
  expect(shown).toMatch(/Köln 1 – South 1 +\d+\.\d\d +6.?000.00/);
  expect(shown).not.toContain("Köln 40");
  await run('rules set {"risk":null} --reason Over');
});

it("moves prices with a key, which may do nothing else", async () => {
  const { id, key } = await run("keys create feed --scope prices --json");
  const feed = { ...env, QUORUMBOOK_TOKEN: key };
  expect(await run("game prices 1 1,8 - 4.5 --if-version 1", feed)).toContain("price version 2");
  const { error } = await attempt("score m-1 1-0", feed);
  assertStillNo("wrongly granted access", () => expect(error).toBeDefined());
  expect(String(error)).toContain("m-1: forbidden");
  expect(await run("keys")).toMatch(/feed +prices +trader/);
  await run(`keys end ${id}`);
});

it("settles 40 scores, and skips a match until it has one", async () => {
  const file = saved("scores.csv", [
    "ref,home_goals,away_goals",
    ...MATCHES.map((n) => `m-${n},${n < 40 ? "2,1" : ","}`),
  ]);
  await run(`scores ${file} --dry-run`);
  await expectBalance(2000);
  expect(await run(`scores ${file}`)).toContain("78 settled");
  expect(await run(`scores ${file}`)).toContain("78 same");
  expect(await run("score m-40 2-1")).toContain("Paid: 3.45");
  await expectBalance(2000 + 40 * (200 + 145));
});

it("corrects a score only with a reason, and makes the report from before again", async () => {
  const { index, items } = await run("report --by customer --json");
  assertStillNo("lost or doubled write", () =>
    expect(items.filter(({ bets }: { bets: number }) => bets > 0)).toMatchObject([
      { turnover: 8000, result: -5800, customerFunds: 15_800 },
    ]),
  );
  expect(String((await attempt("score m-1 1-2")).error)).toContain("add --reason");
  expect(await run("score m-1 1-2 --reason Swapped --public-reason Misread")).toContain(
    "1 resettled, 1 same",
  );
  expect(JSON.stringify(await run("customer bets bettor-1 --limit 80 --json"))).toContain(
    '"reason":"Misread"',
  );
  expect(await run("customer statement bettor-1 --limit 1")).toMatch(/adjustment +-2.00 +156.00/);
  const out = join(folder, "report.csv");
  await run(`report --by match --index ${index} --locale de --out ${out}`);
  expect(readFileSync(out, "utf8")).toContain(
    `m-1;Köln 1 – South 1;2;2,00;0,00;3,45;0,00;-1,45;XXX;${index};-1,45;0,00\r\n`,
  );
});

it("runs a race with a withdrawal, late bets, a mistaken void and a wrong price", async () => {
  const markets = [{ type: "outright", pricing: { odds: [3, 2.5, 4, 9] } }];
  const race = {
    ref: "r",
    competition: "Races",
    name: "Sprint",
    participants: ["A", "B", "C", "D"],
    startsAt: kickOff,
    inPlay: true,
    markets,
  };
  await run(`import ${saved("race.json", [JSON.stringify({ fixtures: [race] })])}`);
  await bet(81, 3);
  expect(await run(`game void-bets 81 --from ${kickOff} --reason Late`)).toContain("Refunded: 1.00");
  await run("game close 81");
  await run("game reschedule 81 --reason Delayed");
  await bet(81, 3);
  await run("game withdraw 81 opt3 --deduction rule4 --reason Lame");
  await run("game void 81 --reason Fog");
  await run("game settle 81 opt1 --reason Mistake");
  expect(await run("bet show 82")).toMatch(/3 less 25% +won +2.50/);
  expect(await run("bet void 82 --odds 2 --reason Typo")).toContain("replaced by 83");
  expect(await run("customer bets bettor-1 --limit 1")).toMatch(/83 .* won +2.00/);
});

it("runs a match live by its model, and a race with gaps in its card numbers", async () => {
  const match = {
    ref: "l",
    competition: "Cup",
    participants: ["North", "South"],
    startsAt: kickOff,
    inPlay: true,
  };
  const markets = [{ type: "outright", pricing: { odds: [3, 2.5, 4, 9] } }];
  const card = {
    ...match,
    ref: "c",
    name: "Chase",
    participants: ["Ash", "Birch", "Cedar", "Dune"],
    numbers: [1, 2, 4, 5],
    markets,
  };
  await run(`import ${saved("live.json", [JSON.stringify({ fixtures: [match, card] })])} --no-model`);
  await run("model l --handicap -0.5/1.95/1.95 --total 2.5/1.9/1.95 --pause 0");
  expect((await run("model l --overround 5 --json")).model).toMatchObject({ overroundBp: 500, pauseMs: 0 });
  expect(String((await attempt("live l 1-0")).error)).toContain("give its --minute");
  await run("live l 0-0");
  await run("live l 1-0 --minute 20");
  await run("live l --phase halfTime");
  await run("live l --phase secondHalf");
  expect(await run("control l hand")).toContain("secondHalf 45' 1-0, model, by hand");
  await expect.poll(() => run("markets l")).toMatch(/Result +open +price version \d+, by model/);
  expect(await run("rename l Northend South --reason Spelling")).toContain("Northend – South");
  await run("score l 2-0");
  expect((await run("markets l --json")).facts).toEqual({ state: "final", score: [2, 0], halfTime: [1, 0] });

  expect(await run("withdraw c 4 --deduction rule4 --reason Lame --dry-run")).toMatch(
    /Cedar.*Deduction: 25 %/,
  );
  const { gameIds } = await run("withdraw c birch --reason Lame --json");
  expect(String((await attempt(`game resume ${gameIds[0]}`)).error)).toContain("prices_out_of_date");
  expect(await run(`game resume ${gameIds[0]} --keep-prices`)).toContain("open");
  await run("score c --order 4,1");
  expect(await run("markets c")).toMatch(/Cedar +won/);
});

it("closes the month with a credit in it, and writes the same files again later", async () => {
  const month = new Date().toISOString().slice(0, 7);
  const read = (close: string, file: string): string =>
    readFileSync(join(folder, close, `${file}.csv`), "utf8");
  expect(await run("customer credit bettor-1 12,50 --reason Complaint")).toContain("Credited: 12.50");
  const { index } = await run(`close-month ${month} --locale de --out ${join(folder, "first")} --json`);
  expect(read("first", "close")).toContain(
    `${month}-01;UTC;${index};XXX;credits;12,50;0,00;0,00;-12,50;0,00;;\r\n`,
  );
  expect(read("first", "journal")).toMatch(/^\uFEFFindex;[^\uFEFF]*;credits;'?\d+;;;;12,50;/);

  await run("customer credit bettor-1 1 --reason Another");
  const again = await run(
    `close-month ${month} --index ${index} --locale de --out ${join(folder, "second")}`,
  );
  expect(again).toMatch(/not the whole month.*\ncredits +12.50 /s);
  for (const file of ["close", "journal", "bets", "open-bets"])
    expect(read("second", file)).toBe(read("first", file));
});

it("finds a customer, and sets terms and rules", async () => {
  expect(await run("customer find ttor")).toContain("bettor-1");
  await run("customer terms bettor-1 --stake-max 50,5 --reason Sharp");
  expect(await run("customer show bettor-1")).toMatch(/largest stake +50.50/);
  expect(await run("customer write-off bettor-1 --reason None")).toContain("Written off: 0.00");
  await run('rules set {"shareBp":2500} --reason Shared');
  expect(await run("rules --json")).toMatchObject({ shareBp: 2500 });
});

it("sets and lifts a break, and links two customers by a reference", async () => {
  await run('rules set {"linkAccounts":true} --reason Care');
  for (const name of ["twin-1", "twin-2"]) {
    await new QuorumbookClient({ url: system.origin }).register(name, "a-long-enough-secret");
    await run(`customer reference ${name} AB-123456`);
  }
  await run("customer break twin-1 --until 2099-01-01 --reason Rang");
  expect(await run("customer person twin-2")).toMatch(/exclusion \(staff\) +until 2099-01-01/);
  expect(await run("customer lift-break twin-1 --reason Mistake")).not.toContain("until");
});

it("erases a customer after a preview", async () => {
  await new QuorumbookClient({ url: system.origin }).register("leaver", "a-long-enough-secret");
  expect(await run("customer erase leaver --dry-run")).toContain("a balance of 0.00");
  expect(await run("customer erase leaver --yes")).toContain("is erased");
  expect(await run("customer find leaver")).toContain("No users found");
});

it("reads the day again from a stopped node", async () => {
  const { userId } = await run("customer show bettor-1 --json");
  const { index, items } = await run("report --json");
  // The 40 matches have two markets each, and the two races one. The model has opened those of the live match.
  const games = 82 + (await run("markets l --json")).gameIds.length;
  const leader = await findLeader(system.control);
  await system.control.act("kill", leader);
  const data = join(system.dataDir, leader);
  expect(await run(`verify ${data}`)).toContain(` ${games} games, 83 bets`);
  const fromDisk = (await run(`report --data ${data} --index ${index} --json`)).items;
  assertStillNo("differing digests", () => expect(fromDisk).toEqual(items));
  expect((await run(`replay ${data} --json`)).replayed.bets.taken).toBe(41);
  const log = (await attempt(`log ${data} --json`)).json as { command?: { type: string } }[];
  expect(log.findLast(({ command }) => command?.type === "placeBet")?.command).toMatchObject({
    actor: userId,
    gameId: 81,
    outcome: "opt1",
    odds: 30_000,
  });
});
