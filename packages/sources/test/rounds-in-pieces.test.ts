// @module-tag feature
// Delivers a competition's list in pieces, as its matches become known, and compares the rounds with those of one import.
import * as fc from "fast-check";
import { expect, test } from "vitest";
import type { Fixture, FixtureToImport } from "@quorumbook/client";
import type { Listing, Match } from "../src/match.ts";
import { proposedRounds } from "../src/rounds/proposed-rounds.ts";
import { withTournamentRounds } from "../src/rounds/tournament-rounds.ts";
import { withShape } from "../src/shape/with-shape.ts";

const [HOUR, DAY] = [3_600_000, 86_400_000];
/** So the knock-out stages cross 1 July. */
const BEGIN = Date.parse("2027-06-12T12:00Z");

interface Row {
  readonly at: number;
  readonly sides: readonly string[];
  readonly round?: string | undefined;
  readonly group?: string;
}

/** The steps of an import that decide about rounds, on a book that only keeps what it is given. */
function newBook(choices: { numberRounds?: boolean; tournamentRounds?: boolean }) {
  const fixtures = new Map<string, FixtureToImport & Fixture>();
  const send = (rows: readonly Row[], { numberRounds, tournamentRounds = false } = choices) => {
    const matches = rows.map(
      ({ at, sides, round, group }): Match => ({
        place: "",
        competition: "Open",
        participants: sides,
        start: { at, day: new Date(at).toISOString().slice(0, 10), isExact: true, isWholeDay: false },
        round,
        group,
      }),
    );
    const shelf = { fixtures: [...fixtures.values()], competitions: [] };
    const file: Listing = { format: "", origin: "sheet", matches, hasHalfTime: false, notes: [] };
    const { listing, notes } = withTournamentRounds(withShape(file, 0), shelf, tournamentRounds);
    const added = [];
    for (const { participants, start, round, group, hasUnknownSide } of listing.matches) {
      if (hasUnknownSide) continue;
      const [startsAt, key] = [new Date(start!.at).toISOString(), `${start!.at} ${participants.join()}`];
      const fixture =
        fixtures.get(key) ??
        ({ competition: "Open", participants, startsAt, group } as FixtureToImport & Fixture);
      if (!fixtures.has(key)) added.push(fixture);
      fixtures.set(key, Object.assign(fixture, round === undefined ? {} : { round }));
    }
    const awaited = listing.matches
      .filter(({ hasUnknownSide }) => hasUnknownSide)
      .map(({ start }) => ({ competition: "Open", at: start!.at }));
    if (numberRounds)
      for (const [fixture, round] of proposedRounds(added, awaited, shelf, 0))
        Object.assign(fixture, { round });
    return notes.join("\n");
  };
  const rounds = () => Object.fromEntries([...fixtures].map(([key, { round }]) => [key, round]));
  const sizes = () =>
    Array.from(Map.groupBy(Object.values(rounds()), String), ([name, all]) => `${name}: ${all.length}`);
  return { send, rounds, sizes };
}

const teamName = (number: number) =>
  `${["Nor", "Sud", "Ost", "Wes"][number % 4]}${"ania bria cia dor eland frica gal hama".split(" ")[number >> 2]}`;

/** Each of the teams plays once in a round. */
function pairsOf(teams: number, round: number): string[][] {
  const seat = (place: number) => (place === 0 ? teams - 1 : (place + round) % (teams - 1));
  return Array.from({ length: teams / 2 }, (_, place) =>
    [seat(place), seat(teams - 1 - place)].map(teamName),
  );
}

/** Five rounds from Friday to Monday. The list is cut at any matches, and one match of each round may come later. */
const leagues = fc
  .record({
    teams: fc.constantFrom(6, 10, 18),
    hours: fc.array(fc.nat(71), { minLength: 45, maxLength: 45 }),
    cuts: fc.array(fc.nat(45), { maxLength: 10 }),
    delays: fc.array(fc.nat(3), { minLength: 5, maxLength: 5 }),
  })
  .map(({ teams, hours, cuts, delays }) =>
    [0, 1, 2, 3, 4].flatMap((round) =>
      pairsOf(teams, round)
        .map((sides, place) => ({
          at: BEGIN + (63 + 7 * round) * DAY + hours[9 * round + place]! * HOUR,
          sides,
        }))
        .sort((one, other) => one.at - other.at)
        .map(({ at, sides }, place) => {
          const piece = cuts.filter((cut) => cut <= 9 * round + place).length;
          return { at, sides, piece: piece + (place === 1 ? delays[round]! : 0) };
        }),
    ),
  );

test("a league in pieces gets the rounds of one import", async () => {
  await fc.assert(
    fc.property(leagues, fc.boolean(), (rows, isGrowing) => {
      const [whole, pieces] = [newBook({ numberRounds: true }), newBook({ numberRounds: true })];
      whole.send(rows);
      for (let at = 0; at < 14; at++)
        pieces.send(rows.filter(({ piece }) => (isGrowing ? piece <= at : piece === at)));
      expect(pieces.rounds()).toEqual(whole.rounds());
      expect(whole.sizes()).toHaveLength(5);
    }),
    { numRuns: 30 },
  );
});

/** Groups of four, and a knock-out stage of their first two. A match is known once the matches before it have ended. */
function tournamentOf(groups: number, isLabelled: boolean, winners: readonly boolean[], perDay = 4) {
  const rows: (Row & { knownAt: number })[] = [];
  let slot = 0;
  const nextStart = () => BEGIN + Math.floor(slot / perDay) * DAY + (slot++ % perDay) * HOUR;
  const lastStarts = new Map<string, number>();
  for (const round of [0, 1, 2])
    for (let group = 0; group < groups; group++)
      for (const pair of pairsOf(4, round)) {
        const sides = pair.map((name) => teamName(4 * group + [0, 1, 2, 3].map(teamName).indexOf(name)));
        const at = nextStart();
        const day = isLabelled && { round: `Matchday ${1 + Math.floor((at - BEGIN) / DAY)}` };
        rows.push({ at, sides, group: `Group ${"ABCDEFGH"[group]}`, knownAt: 0, ...day });
        for (const side of sides) lastStarts.set(side, at);
      }
  let teams = Array.from({ length: 2 * groups }, (_, at) =>
    teamName(4 * (((at + 1) >> 1) % groups) + (at % 2)),
  );
  for (
    ;
    teams.length > 1;
    teams = teams.filter((_, at) => at % 2 === Number(winners[rows.length - (at >> 1)] ?? false))
  ) {
    slot = perDay * Math.ceil(slot / perDay + 1);
    const name = { 16: "Round of 16", 8: "Quarter-final", 4: "Semi-final", 2: "Final" }[teams.length];
    for (let at = 0; at < teams.length; at += 2, slot++) {
      const sides = teams.slice(at, at + 2);
      const knownAt = Math.max(...sides.map((side) => lastStarts.get(side)!)) + 2 * HOUR;
      const row = { at: nextStart(), sides, knownAt, ...(isLabelled && { round: name }) };
      rows.push(row);
      for (const side of sides) lastStarts.set(side, row.at);
    }
  }
  return rows;
}

const tournaments = fc.record({
  groups: fc.constantFrom(2, 4, 8),
  isLabelled: fc.boolean(),
  winners: fc.array(fc.boolean(), { minLength: 70, maxLength: 70 }),
  hasPlaceholders: fc.boolean(),
  keepsChoice: fc.boolean(),
  everyDays: fc.integer({ min: 1, max: 3 }),
});

test("a tournament in pieces gets the rounds of one import, also if only the first import has the choice", async () => {
  await fc.assert(
    fc.property(tournaments, ({ groups, isLabelled, winners, hasPlaceholders, keepsChoice, everyDays }) => {
      const rows = tournamentOf(groups, isLabelled, winners, Math.min(4, groups));
      const [whole, pieces] = [newBook({ tournamentRounds: true }), newBook({ tournamentRounds: true })];
      whole.send(rows);
      for (let now = BEGIN - DAY; now < BEGIN + 40 * DAY; now += everyDays * DAY) {
        const waiting = rows.map((row, at) => ({ ...row, sides: [`W${at}`, `L${at}`] }));
        const known = rows.flatMap((row, at) =>
          row.knownAt <= now ? row : hasPlaceholders ? waiting[at]! : [],
        );
        pieces.send(known, { tournamentRounds: keepsChoice || now < BEGIN });
      }
      expect(pieces.rounds()).toEqual(whole.rounds());
      const sizes = whole.sizes().map((size) => Number(size.split(": ")[1]));
      expect(sizes).toEqual([
        2 * groups,
        2 * groups,
        2 * groups,
        ...[8, 4, 2, 1].filter((size) => size <= groups),
      ]);
    }),
    { numRuns: 20 },
  );
});

test("a tournament that the book has keeps its rounds, whatever is chosen later", () => {
  const rows = tournamentOf(4, true, []);
  const book = newBook({});
  book.send(rows.slice(0, 24));
  book.send(rows, { tournamentRounds: true });
  expect(book.sizes().slice(0, 7)).toEqual(
    [1, 2, 3, 4, 5, 6].map((day) => `Matchday ${day}: 4`).concat("Quarter-final: 4"),
  );
});

test("a source's numbered knock-out matches make one round", () => {
  const rows = tournamentOf(4, true, []).map((row, at) =>
    row.group ? row : { ...row, round: `${row.round} ${(at % 4) + 1}` },
  );
  const book = newBook({ tournamentRounds: true });
  book.send(rows);
  expect(book.sizes().slice(3)).toEqual(["Quarter-final: 4", "Semi-final: 2", "Final: 1"]);
});

const on = (day: number, ...pairs: string[]): Row[] =>
  pairs.map((pair) => ({
    at: BEGIN + (63 + day) * DAY,
    sides: pair.split("").map((team) => teamName(Number(team))),
  }));

test.each([
  ["joins a round within three days", on(3, "45"), ["Round 1: 3"]],
  ["does not join a round that is further away", on(4, "45"), ["Round 1: 2", "Round 2: 1"]],
  ["does not join a round in which its team plays", on(1, "15"), ["Round 1: 2", "Round 2: 1"]],
  [
    "does not make a round last a week",
    [...on(3, "45"), ...on(5, "67"), ...on(7, "89")],
    ["Round 1: 4", "Round 2: 1"],
  ],
  ["of the next season begins at 1 again", on(365, "02"), ["Round 1: 3"]],
])("a new match %s", (_, rows, sizes) => {
  const book = newBook({ numberRounds: true });
  book.send(on(0, "01", "23"));
  book.send(rows);
  expect(book.sizes()).toEqual(sizes);
});

test("a lone match on a Wednesday takes nothing of the next weekend along", () => {
  const book = newBook({ numberRounds: true });
  book.send(on(0, "01"));
  book.send(on(3, "23", "45", "06", "17"));
  expect(book.sizes()).toEqual(["Round 1: 1", "Round 2: 4"]);
});

/** One match a week from this day on. */
const weekly = (day: string, ...pairs: string[]): Row[] =>
  pairs.map((pair, week) => ({
    at: Date.parse(day) + 7 * week * DAY,
    sides: pair.split("").map((team) => teamName(Number(team))),
  }));
const spring = (year: number) => weekly(`${year}-05-02`, "01", "02");
const autumn = (year: number, ...pairs: string[]) => weekly(`${year}-08-01`, "10", "20", ...pairs);

test.each([
  ["in one list", [[...spring(2027), ...autumn(2027, "01")]], "1 2 3 4 5"],
  ["in one year, without a repeated pairing", [spring(2027), autumn(2027)], "1 2 3 4"],
  ["with a repeated pairing", [spring(2027), autumn(2027, "01")], "1 2 1 2 3"],
  [
    "after a season that began in the year before",
    [[...weekly("2026-09-01", "03"), ...spring(2027)], autumn(2027)],
    "1 2 3 1 2",
  ],
  [
    "in one list of more than a year",
    [[...spring(2027), ...autumn(2027), ...weekly("2028-05-09", "03")]],
    "1 2 1 2 3",
  ],
  ["in two summers", [2027, 2028].map((year) => [...spring(year), ...autumn(year)]), "1 2 3 4 1 2 3 4"],
  [
    "in a second summer whose spring would share a round with the autumn before",
    [
      [...spring(2027), ...autumn(2027)],
      [...weekly("2028-04-25", "03"), ...spring(2028), ...autumn(2028)],
    ],
    "1 2 3 4 5 6 7 8 9",
  ],
  [
    "whose numbers have begun again already",
    [spring(2027), [{ ...autumn(2027)[0]!, round: "Round 1" }], autumn(2027)],
    "1 2 1 2",
  ],
])("a break around 1 July %s", (_, lists, numbers) => {
  const book = newBook({ numberRounds: true });
  for (const rows of lists) book.send(rows);
  expect(Object.values(book.rounds()).join(" ").replaceAll("Round ", "")).toBe(numbers);
});

/** Two groups, with four matches in each of three rounds. */
const sheet = (nameOf: (round: number, place: number) => string) =>
  tournamentOf(2, false, [])
    .slice(0, 12)
    .map((row, place) => ({ ...row, round: nameOf(1 + (place >> 2), place) }));
const KEPT = ["Round 1: 4", "Round 2: 4", "Round 3: 4"];

test.each([
  [
    "renames its rounds",
    sheet((round) => `Matchday ${round}`),
    KEPT.map((one) => one.replace("Round", "Matchday")),
  ],
  ["corrects one row", sheet(() => "Round 2").slice(0, 1), ["Round 2: 5", "Round 1: 3", "Round 3: 4"]],
  ["names days", sheet((_, place) => `Matchday ${1 + (place >> 1)}`), KEPT],
  ["names only the first day", sheet(() => "Matchday 1").slice(0, 2), KEPT],
  ["has one name for all", sheet(() => "Group stage"), KEPT],
])("a tournament's later list that %s", (_, rows, sizes) => {
  const book = newBook({});
  book.send(sheet((round) => `Round ${round}`));
  const notes = book.send(rows);
  expect(book.sizes()).toEqual(sizes);
  expect(notes).toContain(
    `${sizes === KEPT ? "in Round 1, and not in" : "from Round 1 to"} ${rows[0]!.round}`,
  );
});

test("knock-out matches that come one by one under their days' numbers stay in one round", () => {
  const rows = tournamentOf(2, false, []).map((row, place) => ({ ...row, round: `Matchday ${place + 1}` }));
  const book = newBook({});
  book.send(rows.slice(0, 12), { tournamentRounds: true });
  for (const row of rows.slice(12)) book.send([row]);
  expect(book.sizes()).toEqual([...KEPT, "Round 4: 2", "Round 5: 1"]);
});

test("the preview names the group in which a misspelt team prevents the regrouping", () => {
  const rows = tournamentOf(2, true, []);
  rows[0] = { ...rows[0]!, sides: ["Misspelt", rows[0]!.sides[1]!] };
  expect(newBook({ tournamentRounds: true }).send(rows)).toMatch(/group A do not all meet once: Misspelt, /);
});
