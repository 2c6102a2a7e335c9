// Where a list can mean two things, the import asks.
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { previewImport, readSourceFile } from "@quorumbook/sources";
import { afterAll, expect, test, vi } from "vitest";
import { Collected } from "../../../packages/system/test/operator/support/run-program.ts";
import { bookOnAClock, DAY } from "./book-on-a-clock.ts";

const folder = mkdtempSync(join(tmpdir(), "quorumbook-questions-"));
afterAll(() => rmSync(folder, { recursive: true }));

type Book = Awaited<ReturnType<typeof bookOnAClock>>;

function importRows(book: Book, rows: string[], ...flags: string[]) {
  const file = join(folder, "plan.csv");
  writeFileSync(file, rows.join("\n"));
  return book.run(["import", file, "--zone", "UTC", "--sport", "football", ...flags]);
}

const CUP = [
  "competition,round,start,home,away",
  "Town Cup,Semi-final,2026-11-28 11:00,Hill,Vale",
  "Town Cup,Semi-final,2026-11-28 13:00,Port,Mill",
  "Town Cup,Final,2026-12-05 15:00,Winner SF1,Winner SF2",
];

test.each([[[]], [["--no-model"]], [["--skip-blind-prices"]]])(
  "with %j, a script takes a cup's ties for legs, and says so",
  async (flags) => {
    await using book = await bookOnAClock();
    expect((await importRows(book, CUP, "--dry-run", ...flags)).out).toMatch(
      /one of two legs[^]*add --ties single/,
    );
    expect((await importRows(book, CUP, "--dry-run", "--ties", "legs", ...flags)).out).not.toContain(
      "one of two legs",
    );
    await importRows(book, CUP, ...flags);
    expect(await book.fixture({ q: "Hill" })).toMatchObject({ stage: "cup" });
    expect((await importRows(book, CUP, "--ties", "single", "--dry-run", ...flags)).out).toContain(
      "now decides who goes through",
    );
    await importRows(book, CUP, "--ties", "single", ...flags);
    expect(await book.fixture({ q: "Hill" })).toMatchObject({ stage: "knockOut" });
  },
);

test("two legs that a list shows stay legs, whatever is said of its ties", async () => {
  await using book = await bookOnAClock();
  await importRows(book, [...CUP, "Town Cup,Semi-final,2026-12-01 11:00,Vale,Hill"], "--ties", "single");
  expect(await book.fixture({ q: "Hill" })).toMatchObject({ stage: "series" });
  expect(await book.fixture({ q: "Port" })).toMatchObject({ stage: "knockOut" });
});

const HEAD = "start,home,away";
const FIRST = [HEAD, "2026-11-28 11:00,Hill,Vale", "2026-11-28 11:00,Port,Mill"];
const NEXT = [HEAD, "2026-12-05 11:00,Hill,Port", "2026-12-05 11:00,Vale,Mill"];
const LEAGUE = ["--number-rounds", "--competition", "Office League"];

test("a script stops at unnamed rows of a running league's teams, and at no others", async () => {
  await using book = await bookOnAClock();
  await importRows(book, FIRST, ...LEAGUE);
  expect(String((await importRows(book, NEXT)).error)).toContain(
    "its teams play in Office League. Name it with --competition",
  );
  expect((await importRows(book, [HEAD, "2026-12-05 11:00,Hill,Quay"], "--dry-run")).out).toContain(
    "1 created",
  );
  const mixed = [`${HEAD},league`, "2026-12-05 11:00,Hill,Port,", "2026-12-05 11:00,Moor,Quay,Other"];
  expect((await importRows(book, mixed, "--dry-run")).out).toMatch(
    /may belong to Office League[^]*1 created/,
  );
});

test("a name moves matches out of Matches, into the league's next round", async () => {
  await using book = await bookOnAClock();
  await importRows(book, FIRST, ...LEAGUE);
  await importRows(book, NEXT, "--number-rounds", "--competition", "Matches");
  const stray = await book.fixture({ q: "Hill Port" });
  expect(stray).toMatchObject({ competition: "Matches", round: "Round 1" });
  expect((await importRows(book, NEXT, ...LEAGUE, "--dry-run")).out).toContain("it moves here from Matches");
  await importRows(book, NEXT, ...LEAGUE);
  expect(await book.fixture({ q: "Hill Port" })).toMatchObject({
    id: stray.id,
    competition: "Office League",
    round: "Round 2",
  });
  expect((await importRows(book, NEXT, ...LEAGUE)).out).toContain("0 created, 0 changed, 2 same");
});

async function withStrayRound(book: Book): Promise<number> {
  await importRows(book, FIRST, ...LEAGUE);
  await importRows(book, NEXT, "--number-rounds", "--competition", "Matches");
  return (await book.fixture({ q: "Hill Port" })).id;
}

test("a match leaves Round 1 of Matches when it moves, even without --number-rounds", async () => {
  await using book = await bookOnAClock();
  await withStrayRound(book);
  await importRows(book, NEXT, "--competition", "Office League");
  expect(await book.fixture({ q: "Hill Port" })).toMatchObject({
    competition: "Office League",
    round: "Round 2",
  });
});

test("a match that has begun gets the next round too, and one that is over joins no finished round", async () => {
  await using book = await bookOnAClock();
  const id = await withStrayRound(book);
  book.advance(14 * DAY);
  await book.commands.recordFacts(id, { state: "final", score: [1, 0] }, {});
  expect((await importRows(book, NEXT, ...LEAGUE)).out).toMatch(/0 created, 1 changed/);
  expect(await book.commands.fixture(id)).toMatchObject({ value: { competition: "Matches" } });
  expect(await book.commands.fixture(id + 1)).toMatchObject({
    value: { competition: "Office League", round: "Round 2" },
  });
  expect((await importRows(book, NEXT, ...LEAGUE, "--dry-run", "--json")).out).toContain(
    "it stays in Matches",
  );
});

/** Imports at a terminal, where a person types these answers. */
async function typeAnswers(book: Book, rows: string[], typed: string[], isSeen = true) {
  const input = Object.assign(new PassThrough(), { isTTY: true });
  // Each question begins to listen, and gets the next answer.
  input.on(
    "newListener",
    (event) => event === "end" && setImmediate(() => input.write(`${typed.shift()}\n`)),
  );
  using spies = new DisposableStack();
  spies.use(vi.spyOn(process, "stdin", "get").mockReturnValue(input as never));
  const screen = Object.assign(new Collected(), { isTTY: isSeen });
  spies.use(vi.spyOn(process, "stderr", "get").mockReturnValue(screen as never));
  return { ...(await importRows(book, rows, ...(isSeen ? [] : ["--dry-run"]))), asked: screen.text };
}

test.each([
  [["y"], "Office League"],
  [["", "n", "Friendlies"], "Friendlies"],
  [["n", ""], "Matches"],
])("at a terminal, the answers %j put unnamed rows into %s", async (typed, competition) => {
  await using book = await bookOnAClock();
  await importRows(book, FIRST, ...LEAGUE);
  expect((await typeAnswers(book, NEXT, [...typed, "y"])).asked).toContain("part of Office League?");
  expect(await book.fixture({ q: "Hill Port" })).toMatchObject({ competition });
});

test.each([
  ["y", "knockOut"],
  ["", "cup"],
])("at a terminal, the answer %j gives a cup's first round the stage %s", async (typed, stage) => {
  await using book = await bookOnAClock();
  expect((await typeAnswers(book, CUP, [typed, "y"])).asked).toContain("Are they single matches?");
  expect(await book.fixture({ q: "Hill" })).toMatchObject({ stage });
});

test("a script that was started at a terminal is asked nothing while its output is redirected", async () => {
  await using book = await bookOnAClock();
  expect(await typeAnswers(book, CUP, [], false)).toMatchObject({
    asked: "",
    out: expect.stringContaining("add --ties single"),
  });
});

test("every column that the manual names is read", async () => {
  await using book = await bookOnAClock();
  const columns =
    "name,provisional,inPlay,delayMs,sport,period,tie,leg,bestOf,numbers,season,round,group,stage,neutral,halfTime,overtime,sets,winner,state,order,homeGoals,awayGoals";
  const text = `ref,League,Team 1,Team 2,startsAt,closesAt,Home odds,Draw odds,Away odds,over 2.5,under 2.5,${columns}
m1,League,Hill,Vale,2026-11-28 11:00Z,2026-11-28 13:00Z,2,3.4,3.6,1.9,1.9,,,yes`;
  const preview = await previewImport(book.commands, await readSourceFile(text));
  expect(preview.notes.join()).not.toContain("not read");
  expect((await preview.apply()).rows).toMatchObject([{ result: "created", remarks: [] }]);
  expect(await book.fixture({ q: "Hill" })).toMatchObject({ closesAt: "2026-11-28T13:00:00.000Z" });
});
