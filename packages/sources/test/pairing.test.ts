// The laws of the one rule, each on a book of a few fixtures. Days count from today, and starts are at 15:00.
import { expect, test } from "vitest";
import type { Listing, Match } from "../src/match.ts";
import { pairResultRows, pairRows } from "../src/pairing/pair-rows.ts";
import type { Competition, Fixture } from "../src/sync/book.ts";

const DAY = 86_400_000;
const HOUR = 1 / 24;
const NOW = Date.parse("2027-10-01T12:00:00Z");
const FEED = "feed";
const WON = { result: { state: "final", score: [1, 0] } } as const;
const FINAL = { state: "final" } as const;

const timeOf = (day: number): string => new Date(NOW + (day + 3 * HOUR) * DAY).toISOString();
const idOf = (id: string, name = "source") => ({ sourceIds: [{ name, id }] });

function row(sides: string, day: number | undefined, more: Partial<Match> = {}): Match {
  const time = timeOf(day ?? 0);
  const start = { at: Date.parse(time), day: time.slice(0, 10), isExact: true, isWholeDay: false };
  const participants = sides === "" ? [] : sides.split(" v ");
  return {
    place: "a row",
    competition: "League",
    participants,
    ...(day !== undefined && { start }),
    ...more,
  };
}

function has(sides: string, day: number, more: Partial<Fixture> = {}): Partial<Fixture> {
  return {
    competition: "League",
    participants: sides.split(" v "),
    name: sides,
    startsAt: timeOf(day),
    ...more,
  };
}

function followed(fixture: Partial<Fixture>): Partial<Fixture> {
  return {
    ...fixture,
    feed: { name: FEED, startsAt: fixture.startsAt!, participants: fixture.participants!, byHand: [] },
  };
}

function pairsOf(origin: Listing["origin"], book: Partial<Fixture>[], matches: Match[], pair = pairRows) {
  const fixtures = book.map(
    (one, at) =>
      ({
        id: at + 1,
        ref: `f/${at + 1}`,
        state: "scheduled",
        sport: "football",
        season: "2027/28",
        gameIds: [at + 1],
        ...one,
      }) as Fixture,
  );
  const competitions = ["League", "Cup"].map(
    (name, at): Competition => ({ id: at + 1, sport: "football", name }),
  );
  const listing = { format: "", origin, source: "source", matches, hasHalfTime: true, notes: [] };
  return matches.map(pair(listing, { fixtures, competitions }, NOW, FEED));
}

/** For each row: the fixture's number with the proof, the code of the doubt, or `new`. */
function meant(...given: Parameters<typeof pairsOf>): string {
  return pairsOf(...given)
    .map(({ fixture, proof, doubt }) => doubt?.code ?? (fixture ? `${fixture.id} by ${proof}` : "new"))
    .join(", ");
}

type Case = [law: string, book: Partial<Fixture>[], rows: Match[], ofPublisher: string, ofSheet?: string];
const AB = "Amber v Birch";

test.each<Case>([
  ["spelling does not count", [has(AB, 1)], [row("AMBER FC v Bírch", 1)], "1 by day"],
  [
    "an alias is its team",
    [has(AB, 1, { teams: [{ name: "Amber", aliases: ["Gold"] }] as never })],
    [row("Gold v Birch", 1)],
    "1 by day",
  ],
  ["another competition is another match", [has(AB, 1)], [row(AB, 1, { competition: "Cup" })], "new"],
  ["also with its id", [has(AB, 1, idOf("7"))], [row(AB, 1, { competition: "Cup", ref: "7" })], "new"],
  ["another sport is another match", [has(AB, 1)], [row(AB, 1, { sport: "tennis" })], "new"],
  ["women are other teams", [has(AB, 1)], [row(AB, 1, { competition: "Women" })], "new"],
  [
    "a youth side is another team",
    [has("Amber U19 v Birch U19", 1)],
    [row(AB, 1, { competition: undefined })],
    "new",
  ],
  [
    "a row without a competition fits any",
    [has(AB, 1, { competition: "Women" })],
    [row(AB, 1, { competition: undefined })],
    "1 by day",
  ],
  [
    "but not two",
    [has(AB, 1), has(AB, 1, { competition: "Cup" })],
    [row(AB, 1, { competition: undefined })],
    "ambiguous",
  ],
  [
    "a fixture without a competition fits any",
    [has(AB, 1, { competition: "Matches" })],
    [row(AB, 1)],
    "1 by day",
  ],
  [
    "an unknown competition waits as a whole",
    [has(AB, 1)],
    [row(AB, 1, { competition: "Liga" }), row("C v D", 9, { competition: "Liga" })],
    "competition_unknown, competition_unknown",
  ],
  ["unless no row clashes", [has(AB, 1)], [row(AB, 2, { competition: "Liga" })], "new"],
  [
    "or the source lists both",
    [followed(has(AB, 1))],
    [row(AB, 1, { competition: "Liga" }), row(AB, 1)],
    "new, 1 by day",
  ],
  [
    "a feed's new title is its competition",
    [followed(has(AB, 1))],
    [row(AB, 1, { competition: "Liga" })],
    "1 by day",
  ],
  [
    "so is that of a publisher's ids",
    [has(AB, 1, idOf("7"))],
    [row(AB, 1, { competition: "Liga", ref: "7" })],
    "1 by id",
    "competition_unknown",
  ],

  ["an id follows its match", [has(AB, 1), has(AB, 2, idOf("7"))], [row(AB, 1, { ref: "7" })], "2 by id"],
  [
    "an id of another source says nothing",
    [has(AB, -9, { ref: "7", ...idOf("7", "other") })],
    [row(AB, -2, { ref: "7", ...WON })],
    "new",
    "1 by id",
  ],
  [
    "an id with other sides is another match",
    [has(AB, -1, idOf("7"))],
    [row("Amber v Cedar", 6, { ref: "7" })],
    "names_differ",
    "new",
  ],
  [
    "an id with the return match is another match",
    [has(AB, -1, { ...idOf("7"), ...FINAL })],
    [row("Birch v Amber", 6, { ref: "7" })],
    "new",
  ],
  [
    "an id in another round is another match",
    [has(AB, -1, { ...idOf("7"), round: "1" })],
    [row(AB, 6, { ref: "7", round: "2" })],
    "new",
  ],
  ["an id in another season is another match", [has(AB, -1, idOf("7"))], [row(AB, 360, { ref: "7" })], "new"],
  ["an id carries a match that was put off", [has(AB, -1, idOf("7"))], [row(AB, 6, { ref: "7" })], "1 by id"],
  [
    "an id fills in the sides that were drawn",
    [has("Winner A v TBD", 1, { ref: "7" })],
    [row(AB, 1, { ref: "7" })],
    "1 by id",
  ],
  [
    "an id carries one changed runner",
    [has("A v B v C", 1, { ref: "7" })],
    [row("A v B v D", 1, { ref: "7" })],
    "1 by id",
  ],
  ["an id alone is enough", [has(AB, -1, idOf("7"))], [row("", undefined, { ref: "7", ...WON })], "1 by id"],
  [
    "unless two fixtures have it",
    [has(AB, -8, { ref: "7" }), has("C v D", -1, idOf("7"))],
    [row("", undefined, { ref: "7", ...WON })],
    "ambiguous",
  ],
  ["an unknown id falls back on the day", [has(AB, 1, idOf("7"))], [row(AB, 1, { ref: "8" })], "1 by day"],
  [
    "and on the round",
    [has(AB, -20, { ...idOf("7"), round: "Matchday 3" })],
    [row(AB, -1, { ref: "8", round: "3. Round", ...WON })],
    "1 by round",
  ],
  ["and on a move, in a whole list", [has(AB, 1, idOf("7"))], [row(AB, 5, { ref: "8" })], "1 by move", "new"],
  ["but not beyond the list's weeks", [has(AB, 1, idOf("7"))], [row(AB, 9, { ref: "8" })], "new"],

  ["a match that has not begun moves", [has(AB, 1)], [row(AB, 30)], "1 by move"],
  ["not to another round", [has(AB, 1, { round: "1" })], [row(AB, 30, { round: "5" })], "new"],
  ["not for a row that is long past", [has(AB, 1)], [row(AB, -5)], "new"],
  [
    "a publisher's result finds a match that was played days later",
    [has(AB, -5)],
    [row(AB, -2, WON)],
    "1 by move",
    "new",
  ],
  ["but not weeks later", [has(AB, -9)], [row(AB, -2, WON)], "new"],
  [
    "a round with two meetings proves nothing",
    [has(AB, -20, { round: "1" })],
    [-9, -1].map((day) => row(AB, day, { round: "1", ...WON })),
    "new, new",
  ],
  [
    "an abandoned match is offered again",
    [has(AB, -3, { round: "1", state: "abandoned" })],
    [row(AB, 3, { round: "1" })],
    "new",
  ],
  [
    "a result without a date is the one match that has begun",
    [has(AB, -1), has(AB, 9)],
    [row(AB, undefined, WON)],
    "1 by move",
  ],

  [
    "a played match does not open by its id",
    [has(AB, -1, { ...idOf("7"), ...FINAL })],
    [row(AB, 2, { ref: "7" })],
    "played",
  ],
  [
    "nor weeks later, where a sheet means another",
    [has(AB, -1, { ...idOf("7"), ...FINAL })],
    [row(AB, 20, { ref: "7" })],
    "played",
    "new",
  ],
  [
    "nor by its round",
    [has(AB, -1, { round: "1", live: {} as never })],
    [row(AB, 9, { round: "1" })],
    "played",
  ],
  [
    "nor by an old file",
    [has(AB, -1, { ref: "league/amber/birch/2027-10-21", ...FINAL })],
    [row(AB, 20)],
    "played",
  ],
  [
    "only a whole list puts off a match by its round",
    [has(AB, -1, { round: "1" })],
    [row(AB, 9, { round: "1" })],
    "1 by round",
    "played",
  ],
  ["without a round, nobody knows", [has(AB, -1)], [row(AB, 3)], "played", "new"],
  [
    "a later start on the day may be a second match",
    [has(AB, -5 * HOUR)],
    [row(AB, 3 * HOUR)],
    "1 by day",
    "ambiguous",
  ],
  [
    "so may one with another id",
    [has(AB, -5 * HOUR, idOf("7"))],
    [row(AB, 3 * HOUR, { ref: "8" })],
    "ambiguous",
  ],
  [
    "after the first one's result it is",
    [has(AB, -5 * HOUR, { ...idOf("7"), ...FINAL })],
    [row(AB, 3 * HOUR, { ref: "8" })],
    "new",
  ],

  ["two rows never share a fixture", [has(AB, 1)], [row(AB, 1 + 5 * HOUR), row(AB, 1)], "new, 1 by day"],
  [
    "nor with one id",
    [has(AB, 1, idOf("7"))],
    [8, 1].map((day) => row(AB, day, { ref: "7" })),
    "new, 1 by id",
  ],
  ["a row that is listed twice counts once", [], [row(AB, 1), row(AB, 1)], "new, listed_twice"],
  [
    "with two results it does not count",
    [has(AB, -1)],
    [row(AB, -1, WON), row(AB, -1)],
    "listed_twice, listed_twice",
  ],
  [
    "a second id within the shortest match is the same",
    [],
    [row(AB, 1 + 1.5 * HOUR, { ref: "8" }), row(AB, 1, { ref: "7" })],
    "second_id, new",
    "listed_twice, new",
  ],
  [
    "in a shorter sport it is another",
    [],
    [0, 1.5].map((hours) => row(AB, 1 + hours * HOUR, { ref: `${hours}`, sport: "esports" })),
    "new, new",
  ],
  [
    "and so it is in another round",
    [],
    [0, 1].map((hours) => row(AB, 1 + hours * HOUR, { round: `${hours}` })),
    "new, new",
  ],
  [
    "the result may come under the second id",
    [has(AB, -1, idOf("7"))],
    [row(AB, -1, { ref: "7" }), row(AB, -1 + HOUR / 15, { ref: "8", ...WON })],
    "second_id, 1 by day",
    "listed_twice, listed_twice",
  ],
  [
    "two ids with two results wait",
    [has(AB, -1)],
    [row(AB, -1, { ref: "7", ...WON }), row(AB, -1, { ref: "8", result: { state: "final", score: [0, 1] } })],
    "listed_twice, second_id",
    "listed_twice, listed_twice",
  ],
  [
    "twins that are both on offer each get their result",
    [has(AB, -1, idOf("7")), has(AB, -1, idOf("8"))],
    ["7", "8"].map((ref) => row(AB, -1, { ref, ...WON })),
    "1 by id, 2 by id",
  ],
  [
    "a fixture under other is found in its own sport",
    [has(AB, 1, { sport: "other" })],
    [row(AB, 1, { sport: "rugby" })],
    "1 by day",
  ],
  ["so is one under football", [has(AB, 1)], [row(AB, 1, { sport: "handball" })], "1 by day"],
  ["but not at another hour", [has(AB, 1)], [row(AB, 1 + HOUR, { sport: "handball" })], "new"],
  ["swapped sides wait", [has(AB, 1)], [row("Birch v Amber", 1)], "sides_swapped"],

  [
    "a publisher's similar name is the club",
    [has(AB, 1)],
    [row("Amber Rovers v Birch", 1)],
    "1 by day",
    "names_differ",
  ],
  [
    "a sheet needs an id for that",
    [has(AB, 1, idOf("7"))],
    [row("Amber Rovers v Birch", 1, { ref: "7" })],
    "1 by id",
  ],
  [
    "and no result",
    [has(AB, -1, idOf("7"))],
    [row("Amber Rovers v Birch", -1, { ref: "7", ...WON })],
    "1 by id",
    "names_differ",
  ],
  ["both clubs can be renamed at once", [has(AB, 1)], [row("Real Amber v Birchwood", 1)], "1 by day", "new"],
  [
    "another number is another team",
    [has("Team 13 v Birch", 1)],
    [row("Team 14 v Birch", 1)],
    "names_differ",
  ],
  ["a second team is not the first", [has(AB, 1)], [row("Amber II v Birch", 1)], "names_differ"],
  [
    "a common word is no likeness",
    [has("Amber City v Birch", 1)],
    [row("Cedar City v Birch", 1)],
    "names_differ",
  ],
  [
    "a club that is still listed is not renamed",
    [has(AB, 1)],
    [row("Amberley v Birch", 1), row("Amber v Cedar", 1)],
    "names_differ, names_differ",
  ],
  [
    "a new name in matches to come may be a replacement",
    [has(AB, 1), has("Cedar v Amber", 8)],
    [row("Quay v Birch", 1), row("Cedar v Quay", 8)],
    "names_differ, names_differ",
  ],
  [
    "in a played match it is a rename",
    [has(AB, -6, FINAL), has("Cedar v Amber", 8)],
    [row("Quay v Birch", -6, WON), row("Cedar v Quay", 8)],
    "1 by day, 2 by day",
    "names_differ, names_differ",
  ],
  [
    "one name does not become two",
    [has(AB, 1), has("Cedar v Amber", 8)],
    [row("Amber Town v Birch", 1), row("Cedar v Amber City", 8)],
    "names_differ, names_differ",
  ],
])("%s", (_law, book, rows, ofPublisher, ofSheet = ofPublisher) => {
  expect([meant("published", book, rows), meant("sheet", book, rows)]).toEqual([ofPublisher, ofSheet]);
});

test("a new match gets its id as its ref if that is free, and otherwise a ref of its own", () => {
  const rows = [
    row(AB, 1, { ref: "7" }),
    row(AB, 1 + 5 * HOUR),
    row("C v D", 1, { ref: "8" }),
    row("E v F", 1, { ref: "8" }),
  ];
  expect(pairsOf("sheet", [has("X v Y", -1, { ref: "7" })], rows).map(({ ref }) => ref)).toEqual([
    "league/amber/birch/2027-10-02",
    "league/amber/birch/271002~2",
    "8",
    "league/e/f/2027-10-02",
  ]);
});

test("a new match of a renamed club, under a new title, names the book's team and competition", () => {
  const known = followed(has(AB, 1, { competitionId: 1, teams: [{ id: 5, name: "Amber" }] as never }));
  const rows = [row("Real Amber v Birch", 1), row("Cedar v Real Amber", 8), row("Cedar v Birch", 15)];
  const retitled = [...rows, row("Dune v Elm", 1)].map((one) => ({ ...one, competition: "Liga" }));
  const [, next] = pairsOf(
    "published",
    [known, followed(has("Dune v Elm", 1, { competitionId: 1 }))],
    retitled,
  );
  expect(next).toMatchObject({ fixture: undefined, renamedSides: new Map([[1, 5]]), competitionId: 1 });
});

test("in the book's own format a ref means its fixture, and no other", () => {
  const book = [has(AB, 1, { ref: "a" })];
  expect(meant("own", book, [row(AB, 1, { ref: "b" }), row(AB, 99, { ref: "a", competition: "Cup" })])).toBe(
    "new, 1 by id",
  );
});

const LIGA = { competition: "Liga", ...WON };

test.each<Case>([
  ["the same sides and start are that match", [has(AB, -1)], [row(AB, -1, LIGA)], "1 by day"],
  ["so is its id", [has(AB, -1, idOf("7"))], [row(AB, undefined, { ...LIGA, ref: "7" })], "1 by id"],
  [
    "a later hour may be a second match",
    [has(AB, -1)],
    [row(AB, -1 + 5 * HOUR, LIGA)],
    "competition_unknown",
  ],
  [
    "a cup may have taken the league's place",
    [has(AB, -1)],
    [row(AB, -1, { ...LIGA, competition: "Pokal" })],
    "competition_unknown",
  ],
  [
    "two fixtures leave it open",
    [has(AB, -1), has(AB, -1, { competition: "Reserves' Day" })],
    [row(AB, -1, LIGA)],
    "competition_unknown",
  ],
  [
    "a file that has both names means two competitions",
    [has(AB, -1), has("C v D", -1)],
    [row(AB, -1, LIGA), row("C v D", -1, WON)],
    "competition_unknown, 2 by day",
  ],
  ["a known competition is another one", [has(AB, -1, { competition: "Liga" })], [row(AB, -1, WON)], "new"],
  [
    "only a final score is taken",
    [has(AB, -1)],
    [row(AB, -1, { ...LIGA, result: { state: "abandoned" } })],
    "competition_unknown",
  ],
])("in a file of results that calls the competition otherwise, %s", (_, book, rows, expected) => {
  expect(meant("published", book, rows, pairResultRows)).toBe(expected);
});

test.each([
  ["the feed's day", -20, "1 by day"],
  ["the person's day", -2, "1 by day"],
  ["a day near the feed's", -18, "1 by move"],
  ["a day near the person's", -4, "1 by move"],
  ["a day far from both", -11, "new"],
])("a match that a person has moved has two starts: a result on %s", (_, day, expected) => {
  const moved = { ...followed(has(AB, -20)), startsAt: timeOf(-2) };
  expect(meant("published", [moved], [row(AB, day, WON)])).toBe(expected);
});

test.each([
  ["2027/28", "1 by id"],
  ["2026/27", "new"],
])(
  "a sheet's result of 2027/28 with the id and round of a match that was played in %s",
  (season, expected) => {
    const played = has(AB, -20, { ...FINAL, ...idOf("7"), round: "5", season });
    expect(meant("sheet", [played], [row(AB, -1, { ...WON, ref: "7", round: "5" })])).toBe(expected);
  },
);

test.each([
  [12, "1 by day"],
  [13, "1 by move"],
])("an exact start that is %i hours later is paired as %s", (hours, expected) => {
  expect(meant("published", [has(AB, 1)], [row(AB, 1 + hours * HOUR)])).toBe(expected);
});
