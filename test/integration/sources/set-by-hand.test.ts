// What a person has set stays until the source itself changes.
import type { Facts } from "@quorumbook/client";
import { previewImport, previewResults, readSourceFile, type SourceOptions } from "@quorumbook/sources";
import { budget } from "@quorumbook/test-support/budget";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { BEGIN, bookOnAClock, DAY, HOUR } from "./book-on-a-clock.ts";

type Book = Awaited<ReturnType<typeof bookOnAClock>>;
interface Row {
  readonly id: number;
  readonly at: number;
  readonly goals?: number;
  readonly state?: "postponed" | "abandoned";
}

const iso = (at: number) => new Date(at).toISOString();
const SIDES = [
  ["Hill", "Vale"],
  ["Port", "Mill"],
  ["Oak", "Elm"],
] as const;
const START = BEGIN + 5 * DAY;
const cells = ({ id, at, goals, state }: Row) =>
  `League,${SIDES[id]?.join()},${iso(at)},${goals ?? ""},${goals === undefined ? "" : 0},${state ?? ""}`;
const COLUMNS = "competition,home,away,startsAt,homeGoals,awayGoals,state";
const FORMATS = {
  sheet: (rows: readonly Row[]) => [COLUMNS, ...rows.map(cells)].join("\n"),
  withRefs: (rows: readonly Row[]) =>
    [`ref,${COLUMNS}`, ...rows.map((row) => `m${row.id},${cells(row)}`)].join("\n"),
  published: (rows: readonly Row[]) =>
    JSON.stringify({
      competition: { name: "League" },
      matches: rows.map(({ id, at, goals, state }) => ({
        id: id + 1,
        utcDate: iso(at),
        status: state
          ? { postponed: "POSTPONED", abandoned: "CANCELLED" }[state]
          : goals === undefined
            ? "TIMED"
            : "FINISHED",
        homeTeam: { name: SIDES[id]?.[0] },
        awayTeam: { name: SIDES[id]?.[1] },
        score: goals === undefined ? {} : { fullTime: { home: goals, away: 0 } },
      })),
    }),
  json: (rows: readonly Row[]) =>
    JSON.stringify({
      fixtures: rows.map(({ id, at }) => ({
        ref: `m${id}`,
        competition: "League",
        participants: SIDES[id],
        startsAt: iso(at),
      })),
    }),
  calendar: (rows: readonly Row[]) =>
    [
      "BEGIN:VCALENDAR",
      ...rows.flatMap(({ id, at }) => [
        "BEGIN:VEVENT",
        `UID:m${id}`,
        `DTSTART:${iso(at).replaceAll(/[-:]|\.000/g, "")}`,
        `SUMMARY:${SIDES[id]?.join(" - ")}`,
        "END:VEVENT",
      ]),
      "END:VCALENDAR",
    ].join("\n"),
};

/** Imports a file, and then records its results. */
async function take(
  book: Book,
  text: string,
  options: SourceOptions & { name?: string; isReviewed?: boolean } = {},
) {
  const listing = await readSourceFile(text, { name: options.name ?? "league", sport: "football" });
  const matches = await (await previewImport(book.commands, listing, options)).apply(options);
  const results = await (await previewResults(book.commands, listing, options)).apply({
    ...options,
    reason: "The list",
  });
  const remarks = [...matches.rows, ...results.rows].flatMap((row) => row.remarks);
  return { codes: remarks.map(({ code }) => code), texts: remarks.map((remark) => remark.text) };
}

const matchOf = (book: Book, id: number) => book.fixture({ q: SIDES[id]?.join(" ") ?? "" });

async function moveByHand(book: Book, id: number, at: number) {
  const { ref, competition, participants } = await matchOf(book, id);
  await book.commands.importFixtures([{ ref, competition, participants, startsAt: iso(at) }]);
}

async function recordByHand(book: Book, id: number, facts: Facts) {
  await book.commands.recordFacts((await matchOf(book, id)).id, facts, { reason: "The referee's report" });
}

async function stateOf(book: Book) {
  const listed = await book.commands.fixtures({});
  if (!listed.ok) throw new Error(listed.problem.detail);
  return listed.value.items
    .toSorted((one, other) => one.id - other.id)
    .map(({ startsAt, state, facts }) => ({ startsAt, state, goals: facts?.score?.[0] }));
}

const steps = <Kind extends string>(...kinds: Kind[]) =>
  fc.array(fc.record({ kind: fc.constantFrom(...kinds), id: fc.nat(2), value: fc.nat(3) }), {
    minLength: 6,
    maxLength: 14,
  });

test.each(Object.keys(FORMATS) as (keyof typeof FORMATS)[])(
  "an unchanged file never changes the book, and its own changes arrive: %s",
  async (format) => {
    const hasResults = format !== "json" && format !== "calendar";
    const before = steps("sourceMoves", "personMoves", "personPostpones", "sourcePostpones", "import");
    const after = steps("sourceScores", "personScores", "personAbandons", "sourceAbandons", "import");
    const life = fc.property(before, after, async (early, late) => {
      await using book = await bookOnAClock();
      const rows: Row[] = SIDES.map((_, id) => ({ id, at: START }));
      /** Changes a row and imports the file. No other match may change, and this one only if its row has. */
      const importWith = async (row: Row, expected: object) => {
        const [old, isNews] = [await stateOf(book), cells(row) !== cells(rows[row.id] as Row)];
        rows[row.id] = row;
        await take(book, FORMATS[format](rows));
        expect(await stateOf(book)).toEqual(
          old.map((one, id) => (isNews && id === row.id ? { ...one, ...expected } : one)),
        );
      };
      await take(book, FORMATS[format](rows));
      for (const { kind, id, value } of early) {
        const [row, at, now] = [
          rows[id] as Row,
          START + ([0, -2, 3, 48][value] as number) * HOUR,
          (await stateOf(book))[id],
        ];
        if (kind === "personMoves") await moveByHand(book, id, at);
        else if (kind === "personPostpones") await recordByHand(book, id, { state: "postponed" });
        else if (kind === "sourceMoves" && at !== row.at)
          await importWith(
            { id, at },
            iso(at) === now?.startsAt ? {} : { startsAt: iso(at), state: "scheduled" },
          );
        else if (kind === "sourcePostpones" && hasResults && iso(row.at) === now?.startsAt)
          await importWith({ ...row, state: "postponed" }, { state: "postponed" });
        else await importWith(row, {});
      }
      // Each match gets a last date, on which it is played.
      for (const id of SIDES.keys()) {
        const at = START + 50 * HOUR;
        await importWith({ id, at }, { startsAt: iso(at), state: "scheduled" });
      }
      book.advance(8 * DAY);
      for (const { id, at } of hasResults ? [...rows] : [])
        await importWith({ id, at, goals: 1 }, { state: "final", goals: 1 });
      for (const { kind, id, value: goals } of late) {
        const row = rows[id] as Row;
        if (kind === "personScores")
          await recordByHand(book, id, { state: "final", score: [goals, 0], partial: true });
        else if (kind === "personAbandons") await recordByHand(book, id, { state: "abandoned" });
        else if (kind === "import" || !hasResults) await importWith(row, {});
        else if (kind === "sourceScores")
          await importWith({ id, at: row.at, goals }, { state: "final", goals });
        else
          await importWith({ id, at: row.at, state: "abandoned" }, { state: "abandoned", goals: undefined });
      }
    });
    await fc.assert(life, { seed: 1, numRuns: budget(12, 200, 4) });
  },
);

test("a match that a person has brought forward stays closed, until a person overrules that", async () => {
  await using book = await bookOnAClock();
  const file = FORMATS.sheet([{ id: 0, at: START }]);
  await take(book, file);
  await moveByHand(book, 0, START - 2 * HOUR);
  book.advance(5 * DAY - HOUR);
  await book.node.catchUp();
  expect((await take(book, file)).texts).toContain(
    "it keeps the start 2026-11-27 10:00 UTC, which was set after the file said 2026-11-27 12:00 UTC",
  );
  expect((await take(book, file, { name: "league (1)" })).codes).toContain("kept");
  const { main, ref } = await matchOf(book, 0);
  expect(main?.status).toBe("closed");
  await take(book, file, { overrule: [ref] });
  await book.node.catchUp();
  expect(await matchOf(book, 0)).toMatchObject({ startsAt: iso(START), main: { status: "open" } });
});

test("a preview that is confirmed late does not undo a move in between", async () => {
  await using book = await bookOnAClock();
  const file = FORMATS.sheet([{ id: 0, at: START }]);
  await take(book, file);
  const preview = await previewImport(book.commands, await readSourceFile(file, { name: "league" }));
  await moveByHand(book, 0, START - HOUR);
  await preview.apply();
  expect((await matchOf(book, 0)).startsAt).toBe(iso(START - HOUR));
});

test("an old result stays away after more corrections than the book lists, and a correction says what it replaces", async () => {
  await using book = await bookOnAClock();
  await take(book, FORMATS.sheet([{ id: 0, at: START }]));
  book.advance(6 * DAY);
  const file = (goals: number) => FORMATS.sheet([{ id: 0, at: START, goals }]);
  await take(book, file(1));
  for (let goals = 2; goals <= 12; goals++)
    await recordByHand(book, 0, { state: "final", score: [goals, 0], partial: true });
  expect((await take(book, file(1))).texts).toContain(
    "it keeps final 12-0, which was set after the file said final 1-0",
  );
  expect((await take(book, file(2))).texts).toContain("it replaces final 12-0");
  expect(await stateOf(book)).toMatchObject([{ goals: 2 }]);
});

test("a difference from a match that no file has listed waits, until a person has seen it", async () => {
  await using book = await bookOnAClock();
  await take(book, FORMATS.json([{ id: 0, at: START }]), { isTyped: true });
  const file = FORMATS.sheet([{ id: 0, at: START + HOUR }]);
  expect((await take(book, file)).codes).toContain("differs");
  expect((await take(book, file, { isReviewed: true })).codes).toContain("differs");
  expect((await take(book, file)).codes).toContain("kept");
  expect(await stateOf(book)).toMatchObject([{ startsAt: iso(START) }]);
  await take(book, FORMATS.sheet([{ id: 0, at: START + 2 * HOUR }]));
  expect(await stateOf(book)).toMatchObject([{ startsAt: iso(START + 2 * HOUR) }]);
});

test("a new row joins the competition of the recognised ones, and waits if they have two", async () => {
  await using book = await bookOnAClock();
  const sheet = (...sides: string[]) =>
    ["start,home,away", ...sides.map((two) => `${iso(START)},${two}`)].join("\n");
  const run = async (text: string, competition?: string) =>
    (await previewImport(book.commands, await readSourceFile(text, { competition }))).apply();
  await run(sheet("Hill,Vale"), "Sunday League");
  await run(sheet("Hill,Vale", "Port,Mill"));
  expect((await matchOf(book, 1)).competition).toBe("Sunday League");
  await run(sheet("North,South"), "Saturday League");
  expect((await run(sheet("Hill,Vale", "North,South", "Oak,Elm"))).rows[0]).toMatchObject({
    name: "Oak – Elm",
    remarks: [{ code: "ambiguous" }],
  });
});

test("a sheet that comes under two names in turn undoes nothing", async () => {
  await using book = await bookOnAClock();
  const file = (at: number, goals?: number) => FORMATS.sheet([{ id: 0, at, ...(goals && { goals }) }]);
  await take(book, file(START));
  await take(book, file(START + HOUR), { name: "league (1)" });
  await moveByHand(book, 0, START - HOUR);
  expect((await take(book, file(START + HOUR))).codes).toContain("differs");
  expect(await stateOf(book)).toMatchObject([{ startsAt: iso(START - HOUR) }]);
  book.advance(6 * DAY);
  await take(book, file(START - HOUR, 1));
  await take(book, file(START - HOUR, 2), { name: "league (1)" });
  await recordByHand(book, 0, { state: "final", score: [3, 0], partial: true });
  expect((await take(book, file(START - HOUR, 2))).codes).toContain("differs");
  expect(await stateOf(book)).toMatchObject([{ goals: 3 }]);
});

test.each([
  ["an old copy under another name", "file", START, "league (1)"],
  ["an old copy under the same name", "file", START, "league"],
  ["the same sheet in another zone", "person", START + HOUR, "league"],
])("only a person reopens a match that has begun: %s", async (_, mover, at, name) => {
  await using book = await bookOnAClock();
  await take(book, FORMATS.sheet([{ id: 0, at: START }]));
  if (mover === "person") await moveByHand(book, 0, START - HOUR);
  else await take(book, FORMATS.sheet([{ id: 0, at: START - HOUR }]));
  book.advance(5 * DAY - HOUR / 2);
  await book.node.catchUp();
  const file = FORMATS.sheet([{ id: 0, at }]);
  expect((await take(book, file, { name })).codes).toContain("differs");
  expect((await matchOf(book, 0)).main?.status).toBe("closed");
  await take(book, file, { name, overrule: ["all"] });
  expect((await matchOf(book, 0)).startsAt).toBe(iso(at));
});
