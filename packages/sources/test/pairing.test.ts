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

const [ID, REF, OTHER_REF] = [idOf("7"), { ref: "7" }, { ref: "8" }];
const [ROUND, RUGBY, UNNAMED] = [{ round: "1" }, { sport: "rugby" }, { competition: undefined }] as const;
const ABANDONED = { state: "abandoned" } as const;
const RETITLED = { competition: "Liga" };
const [AC, RACE, ROVERS] = ["Amber v Cedar", "Ace v Bolt v Comet", "Amber Rovers v Birch"];
/** The day of a start at this very moment. */
const PRESENT = -3 * HOUR;

/** A row whose source names no time zone. */
const vague = (match: Match, more: object = {}): Match => ({
  ...match,
  start: { ...match.start!, isExact: false, ...more },
});
const faulty = (about: "match" | "start" | "market") => ({ faults: [{ about, place: "", text: "" }] });
const teams = (name: string, ...aliases: string[]) => ({ teams: [{ id: 5, name, aliases }] as never });

function holds([, book, rows, ofPublisher, ofSheet = ofPublisher]: Case): void {
  expect([meant("published", book, rows), meant("sheet", book, rows)]).toEqual([ofPublisher, ofSheet]);
}

test.for<Case>([
  ["a ref corrects it", [has(AB, 1, REF)], [row(AB, 1, { ...REF, sport: "tennis" })], "1 by id"],
  [
    "unless a source has the fixture",
    [has(AB, 1, { ...REF, ...ID })],
    [row(AB, 1, { ...REF, sport: "tennis" })],
    "new",
  ],
  [
    "football without markets is a default",
    [has(AB, 1, { gameIds: [] })],
    [row(AB, 1, { sport: "tennis" })],
    "1 by day",
  ],
  [
    "so it is with guessed prices",
    [has(AB, 1, { model: { guessed: true } })],
    [row(AB, 1, { sport: "tennis" })],
    "1 by day",
  ],
  ["tennis is no default", [has(AB, 1, { sport: "tennis" })], [row(AB, 1, RUGBY)], "new"],
  [
    "football was never filed elsewhere",
    [has(AB, 1, { sport: "other" })],
    [row(AB, 1, { sport: "football" })],
    "new",
  ],
  [
    "a vague result needs only the day",
    [has(AB, -1)],
    [vague(row(AB, -1 + HOUR, { ...RUGBY, ...WON }))],
    "1 by day",
  ],
  ["an exact result needs the start", [has(AB, -1)], [row(AB, -1 + HOUR, { ...RUGBY, ...WON })], "new"],
  ["so does a vague match to come", [has(AB, 1)], [vague(row(AB, 1 + HOUR, RUGBY))], "new"],
  ["a feed corrects its own fixture", [followed(has(AB, 1))], [row(AB, 1 + HOUR, RUGBY)], "1 by day"],
  ["so does a publisher's id", [has(AB, 1, ID)], [row(AB, 1 + HOUR, { ...RUGBY, ...REF })], "1 by id", "new"],
  ["other sides correct nothing", [has(AB, 1)], [row(AC, 1, RUGBY)], "new"],
])("a fixture's sport: %s", holds);

test.for<Case>([
  [
    "women do not fit a men's fixture",
    [has(AB, 1, { competition: "Matches" })],
    [row(AB, 1, { competition: "Women" })],
    "new",
  ],
  [
    "nor do men fit a women's",
    [has(AB, 1, { competition: "Women", ...ID })],
    [row(AB, 1, { ...RETITLED, ...REF })],
    "new",
  ],
  ["unless it is their feed's", [followed(has(AB, 1, { competition: "Women" }))], [row(AB, 1)], "1 by day"],
  ["a feed's men do not become women", [followed(has(AB, 1))], [row(AB, 1, { competition: "Women" })], "new"],
  [
    "nor do its women become men under a title that they have",
    [followed(has("Amber v Birch", 1, { competition: "Women", competitionId: 1 }))],
    [row(AB, 1)],
    "new",
  ],
  [
    "another feed's fixture keeps its own",
    [has(AB, 1, { feed: { ...followed(has(AB, 1)).feed!, name: "other" } })],
    [row(AB, 1, { competition: "Cup" })],
    "new",
  ],
  [
    "a feed with two titles tells nothing",
    [followed(has(AB, 1, RETITLED))],
    [row(AB, 1), row("C v D", 1, { competition: "Cup" })],
    "new, new",
  ],
  [
    "an unknown one with an id and no date waits",
    [has(AB, 1, ID)],
    [row(AB, undefined, { ...RETITLED, ...REF })],
    "competition_unknown",
  ],
  ["on another day it is new", [has(AB, 1, ID)], [row(AB, 9, { ...RETITLED, ...REF })], "new"],
  [
    "but in the same round it is renamed",
    [has(AB, 1, { ...ID, ...ROUND })],
    [row(AB, 9, { ...RETITLED, ...REF, ...ROUND })],
    "1 by id",
    "new",
  ],
  ["other sides rename none", [has(AB, 1, ID)], [row(AC, 1, { ...RETITLED, ...REF })], "new"],
  [
    "nor does a source that lists both",
    [has(AB, 1, ID)],
    [row(AB, 1, { ...RETITLED, ...REF }), row("C v D", 1)],
    "competition_unknown, new",
  ],
  [
    "most ids decide on a new title",
    [
      has("C v D", 1, { competition: "Cup", ...idOf("0") }),
      has(AB, 1, idOf("1")),
      has("E v F", 1, idOf("2")),
    ],
    ["C v D", AB, "E v F"].map((sides, at) => row(sides, 1, { ...RETITLED, ref: `${at}` })),
    "new, 2 by id, 3 by id",
    "competition_unknown, competition_unknown, competition_unknown",
  ],
  [
    "one of another sport is unknown",
    [has(AB, 1, { ...RUGBY, ...RETITLED })],
    [row(AB, 1, RUGBY)],
    "competition_unknown",
  ],
  [
    "a row with a fixture does not wait with its title",
    [has(AB, 1), has("C v D", 1, RETITLED)],
    [row(AB, 1, RETITLED), row("C v D", 1, RETITLED)],
    "competition_unknown, 2 by day",
  ],
  ["a result does not help an import", [has(AB, -1)], [row(AB, -1, LIGA)], "competition_unknown"],
  [
    "an id chooses between two",
    [has(AB, 1), has(AB, 1, { competition: "Cup", ...ID })],
    [row(AB, 1, { ...UNNAMED, ...REF })],
    "2 by id",
  ],
  [
    "a row that names one takes the nearer start",
    [has(AB, 1 + HOUR, { competition: "Matches" }), has(AB, 1)],
    [row(AB, 1)],
    "2 by day",
  ],
])("competitions: %s", holds);

test.for<Case>([
  ["a changed runner needs the id", [has(RACE, 1)], [row("Ace v Bolt v Dart", 1)], "names_differ"],
  [
    "and a race to come",
    [has(RACE, 1, REF)],
    [row("Ace v Bolt v Dart", 1, { ...REF, ...WON })],
    "names_differ",
  ],
  ["and its day", [has(RACE, 1, REF)], [row("Ace v Bolt v Dart", 3, REF)], "names_differ", "new"],
  ["and a new name", [has(RACE, 1, REF)], [row("Ace v Bolt v Ace", 1, REF)], "sides_swapped"],
  ["two sides are no race", [has(AB, 1, ID)], [row(AC, 1, REF)], "names_differ"],
  ["fewer runners wait for a person", [has(RACE, 1)], [row("Ace v Bolt", 1)], "sides_swapped"],
  ["one side in the other's place is no slip", [has(AB, 1)], [row("Cedar v Amber", 1)], "new"],
  ["a team may play again an hour later", [has(AB, 0)], [row(AC, HOUR)], "new"],
  ["or at an unknown hour", [has(AB, 1)], [vague(row(AC, 1))], "new"],
  ["or in an unknown competition", [has(AB, 1)], [row(ROVERS, 1, UNNAMED)], "new"],
  ["or in place of an abandoned match", [has(AB, 1, ABANDONED)], [row(AC, 1)], "new"],
  ["but not under the same id", [has(AB, 0, ID)], [row(AC, HOUR, REF)], "names_differ"],
  ["nor with a result", [has(AB, -1)], [row(AC, -1 + 3 * HOUR, WON)], "names_differ"],
  ["nor in a publisher's same round", [has(AB, 1, ROUND)], [row(AC, 3, ROUND)], "names_differ", "new"],
  ["the next day's result is another match", [has(AB, -2)], [row(AC, -1, WON)], "new"],
  [
    "a typed id with a result may be a slip",
    [has(AB, -9, ID)],
    [row("Cedar v Amber", -1, { ...REF, ...WON })],
    "new",
    "sides_swapped",
  ],
  [
    "a stand-in may still be listed",
    [has("TBD v Birch", 1, ID)],
    [row(AB, 1, REF), row("TBD v Elm", 9)],
    "1 by id, new",
  ],
  [
    "but not if it is a team",
    [has("TBD v Birch", 1, { ...ID, ...teams("TBD", "Gold") })],
    [row(AB, 1, REF), row("TBD v Elm", 9)],
    "names_differ, new",
  ],
  [
    "unless the source calls it unknown",
    [has("TBD v Birch", 1, { ...ID, ...teams("TBD") })],
    [row(AB, 1, REF), row("TBD v Elm", 9, { hasUnknownSide: true })],
    "1 by id, new",
  ],
  [
    "a numbered name stood in for a publisher's side",
    [has("Seat 1 v Birch", 1, ID)],
    [row(AB, 1, REF)],
    "1 by id",
    "names_differ",
  ],
  ["but only at the same start", [has("Seat 1 v Birch", 1, ID)], [row(AB, 1 + HOUR, REF)], "names_differ"],
])("other sides: %s", holds);

test.for<Case>([
  [
    "without a date, two begun matches leave it open",
    [has(AB, -9), has(AB, -1)],
    [row(AB, undefined, WON)],
    "new",
  ],
  ["so does an unknown id", [has(AB, -1)], [row(AB, undefined, { ...WON, ...REF })], "new"],
  ["and an unreadable date", [has(AB, -1)], [row(AB, undefined, { ...WON, ...faulty("start") })], "new"],
  ["but no unreadable market", [has(AB, -1)], [row(AB, undefined, faulty("market"))], "1 by move"],
  [
    "nor a match that another row has",
    [has(AB, -9), has(AB, -1)],
    [row(AB, -9, WON), row(AB, undefined, WON)],
    "1 by day, 2 by move",
  ],
  ["an unreadable match finds nothing", [has(AB, 1)], [row(AB, 1, faulty("match"))], "new"],
  ["a row of four days ago moves nothing", [has(AB, 9)], [row(AB, PRESENT - 4)], "new"],
  ["nor does a match that was played", [has(AB, 9)], [row(AB, PRESENT, WON)], "new"],
  ["or called off", [has(AB, 9)], [row(AB, 1, { result: ABANDONED })], "new"],
  ["a result before its start does", [has(AB, 9)], [row(AB, 1, WON)], "1 by move"],
  ["a list reaches a week back", [has(AB, 1, ID)], [row(AB, 8, OTHER_REF)], "1 by move", "new"],
  ["and a week ahead", [has(AB, 8, ID)], [row(AB, 1, OTHER_REF)], "1 by move", "new"],
  ["and no further", [has(AB, 9, REF)], [row(AB, 1, OTHER_REF)], "new"],
  [
    "one start in it is enough",
    [{ ...followed(has(AB, 3, ID)), startsAt: timeOf(20) }],
    [row(AB, 1, OTHER_REF)],
    "1 by move",
    "new",
  ],
  ["a ref of names is no other id", [has(AB, 9)], [row(AB, 1, OTHER_REF)], "1 by move"],
  [
    "nor is another source's",
    [has(AB, 9, { ...REF, ...idOf("7", "other") })],
    [row(AB, 1, OTHER_REF)],
    "1 by move",
  ],
  ["a row without an id has no other", [has(AB, 9, ID)], [row(AB, 1)], "1 by move"],
  ["a result reaches four days", [has(AB, -5)], [row(AB, -1, WON)], "1 by move", "new"],
  ["but no match that is over", [has(AB, -5, FINAL)], [row(AB, -1, WON)], "new"],
  ["or in play", [has(AB, -5, { live: {} as never })], [row(AB, -1, WON)], "new"],
  ["sides meet again after a result", [has(AB, -1, FINAL)], [row(AB, 3)], "new"],
  ["or under an id", [has(AB, -1)], [row(AB, 3, REF)], "new"],
  ["unless their feed awaits the result", [followed(has(AB, -1))], [row(AB, 3, REF)], "played", "new"],
  [
    "the old row of a sheet does not offer an abandoned match again",
    [has(AB, -1, { ref: "league/amber/birch/2027-10-21", ...ABANDONED })],
    [row(AB, 20)],
    "new",
    "1 by move",
  ],
  ["a season holds together", [has(AB, 1)], [row(AB, 60)], "1 by move"],
  ["two are one within 30 days", [has(AB, 1, { season: "2026/27" })], [row(AB, 31)], "1 by move"],
  [
    "an id moves a coming match to another round",
    [has(AB, 1, { ...ID, ...ROUND })],
    [row(AB, 9, { ...REF, round: "2" })],
    "1 by id",
  ],
  [
    "an id without sides needs no day",
    [has(AB, -20, { ...ID, ...FINAL })],
    [row("", -1, { ...REF, ...WON })],
    "1 by id",
  ],
  ["an id finds a played match on its day", [has(AB, 0, { ...ID, ...FINAL })], [row(AB, 0, REF)], "1 by id"],
  ["or four days later", [has(AB, PRESENT - 4, { ...ID, ...FINAL })], [row(AB, PRESENT, REF)], "1 by id"],
  ["an abandoned match was not played", [has(AB, -1, { ...ID, ...ABANDONED })], [row(AB, 2, REF)], "1 by id"],
  ["a round moves a coming match", [has(AB, 1, ROUND)], [row(AB, 9, ROUND)], "1 by round"],
  ["another round does not", [has(AB, 1, ROUND)], [row(AB, 2, { round: "2" })], "new"],
])("moves: %s", holds);

test.for<Case>([
  ["a vague start reaches 20 hours", [has(AB, 0, ID)], [vague(row(AB, 20 * HOUR, OTHER_REF))], "1 by day"],
  ["a whole day counts from its noon", [has(AB, 2)], [vague(row(AB, 1), { isWholeDay: true })], "1 by day"],
  [
    "a fixture at midnight has no time",
    [has(AB, 9 * HOUR, ID)],
    [vague(row(AB, 1, OTHER_REF), { isExact: true, midnight: Date.parse(timeOf(9 * HOUR)) })],
    "1 by day",
  ],
  ["two hours are one match", [has(AB, 0, { ...ID, ...FINAL })], [row(AB, 2 * HOUR, OTHER_REF)], "1 by day"],
  ["so are more before it begins", [has(AB, 1)], [row(AB, 1.25)], "1 by day"],
  ["unless a sheet has another id", [has(AB, 1, ID)], [row(AB, 1.25, OTHER_REF)], "1 by day", "ambiguous"],
  [
    "a publisher's round removes the doubt",
    [has(AB, -0.25, { ...ID, ...ROUND })],
    [row(AB, 0, { ...OTHER_REF, ...ROUND })],
    "1 by day",
    "ambiguous",
  ],
  ["a second match needs another id", [has(AB, -0.25, FINAL)], [row(AB, 0)], "1 by day", "ambiguous"],
  [
    "and must be to come",
    [has(AB, -0.25, { ...ID, ...FINAL })],
    [row(AB, 0, { ...OTHER_REF, ...WON })],
    "ambiguous",
  ],
  [
    "one id twice is listed twice",
    [has(AB, 1, ID)],
    [row(AB, 1, REF), row(AB, 1, REF)],
    "1 by id, listed_twice",
  ],
  ["so is one start in two rounds", [], [row(AB, 1, ROUND), row(AB, 1)], "new, listed_twice"],
  ["rows without a date are no twins", [], [row(AB, undefined), row(AB, undefined)], "new, new"],
  ["nor are those without sides", [], [row("", 1, REF), row("", 1, OTHER_REF)], "new, new"],
  [
    "nor two ids on a whole day",
    [],
    [REF, OTHER_REF].map((id) => vague(row(AB, 1, id), { isWholeDay: true })),
    "new, new",
  ],
  [
    "two rows without ids on a whole day are",
    [],
    [1, 1].map((day) => vague(row(AB, day), { isWholeDay: true })),
    "new, listed_twice",
  ],
  ["two races are no twins", [], [row(RACE, 1), row(RACE, 1 + HOUR)], "new, new"],
  [
    "nor short matches ten minutes apart",
    [],
    [0, HOUR / 6].map((day) => row(AB, day, { sport: "other" })),
    "new, new",
  ],
  [
    "without ids, the first twin counts",
    [],
    [row(AB, 1), row(AB, 1, { live: {} as never })],
    "new, listed_twice",
  ],
])("on one day: %s", holds);

test.each<[object, object]>([
  [{ result: ABANDONED }, {}],
  [{ result: { state: "postponed" } }, {}],
  [{}, { markets: [{}] }],
  [{ markets: [{}] }, { live: {} }],
])("of a publisher's twins, %j gives way to %j", (worse, better) => {
  expect(
    meant("published", [], [row(AB, 1, { ...REF, ...worse }), row(AB, 1, { ...OTHER_REF, ...better })]),
  ).toBe("second_id, new");
});

test.for<Case>([
  ["a publisher's round proves it", [has(AB, 1, ROUND)], [row(ROVERS, 3, ROUND)], "1 by round", "new"],
  ["so does its id", [has(AB, 1, ID)], [row(ROVERS, 3, REF)], "1 by id", "new"],
  [
    "a sheet needs the day too",
    [has(AB, 1, { ...ID, ...ROUND })],
    [row(ROVERS, 3, { ...REF, ...ROUND })],
    "1 by id",
    "new",
  ],
  ["the id of a played match does not", [has(AB, -1, { ...ID, ...FINAL })], [row(ROVERS, 3, REF)], "new"],
  ["nor does the next day", [has(AB, 1)], [row(ROVERS, 2)], "new"],
  ["another hour of the day does", [has(AB, 1)], [row(ROVERS, 1.25)], "1 by day", "new"],
  [
    "a name may grow",
    [has("Man Gold v Birch", 1)],
    [row("Old Manchester v Birch", 1)],
    "1 by day",
    "names_differ",
  ],
  ["or shrink", [has("Manchester v Birch", 1)], [row("Man v Birch", 1)], "1 by day", "names_differ"],
  ["but not to two letters", [has(AB, 1)], [row("Am Quay v Birch", 1)], "names_differ"],
  ["two new names must both be alike", [has(AB, 1)], [row("Amberley v Quay", 1)], "new"],
  [
    "a listed alias keeps the old name",
    [has(AB, 1, teams("Amber", "Gold"))],
    [row(ROVERS, 1), row("Gold v Elm", 9)],
    "names_differ, new",
  ],
  [
    "a name that the book has needs more than one match",
    [has(AB, 1), has("Amber Rovers v Elm", 20)],
    [row(ROVERS, 1)],
    "names_differ",
  ],
  [
    "two opponents are enough",
    [has(AB, 1), has(AC, 8), has("Amber Rovers v Elm", 20)],
    [row(ROVERS, 1), row("Amber Rovers v Cedar", 8)],
    "1 by day, 2 by day",
    "names_differ, names_differ",
  ],
  [
    "a row that has its fixture renames nothing",
    [has(AB, 1), has(AC, 8), has(ROVERS, 1), has("Amber Rovers v Cedar", 8)],
    [row(ROVERS, 1), row("Amber Rovers v Cedar", 8)],
    "3 by day, 4 by day",
  ],
  [
    "two clubs do not share a name",
    [has(AB, 1), has("Amberley v Elm", 8), has(AC, 15)],
    [row(ROVERS, 1), row("Amber Rovers v Elm", 8), row("Quay v Cedar", 15)],
    "names_differ, names_differ, names_differ",
  ],
])("a renamed club: %s", holds);

test.each<[string, Partial<Fixture>, Match]>([
  ["another competition", has(AB, 1, { competition: "Cup" }), row(ROVERS, 1)],
  ["a race", has(`${AB} v Cedar`, 1), row("Amberley v Birchwood", 1)],
  ["a row of one side", has(AB, 1), row("Amberley", 1)],
  ["a swapped side", has("Amber v Amberley", 1), row("Amberton v Amber", 1)],
])("%s renames no club", (_, fixture, match) => {
  expect(pairsOf("published", [fixture], [match])[0]?.renamedSides.size).toBe(0);
});

test.each<Case>([
  ["another day", [has(AB, -2)], [vague(row(AB, -1, LIGA))], "new"],
  ["another side", [has(AB, -1)], [row(AC, -1, LIGA)], "new"],
  ["another sport", [has(AB, -1)], [row(AB, -1, { ...LIGA, sport: "tennis" })], "new"],
  ["an abandoned match", [has(AB, -1, ABANDONED)], [row(AB, -1, LIGA)], "new"],
  [
    "another row's doubt",
    [has(AB, -1)],
    [row(AB, -0.75, LIGA), row("C v D", -1, LIGA)],
    "competition_unknown, new",
  ],
])("a result under an unknown title has nothing to do with %s", (_, book, rows, expected) => {
  expect(meant("published", book, rows, pairResultRows)).toBe(expected);
});

test.each<Case>([
  [
    "two rows may name one fixture",
    [has(AB, 1, REF)],
    [row(AB, 1, REF), row(AB, 1, REF)],
    "1 by id, 1 by id",
  ],
  ["an unknown ref moves nothing", [has(AB, 1)], [row(AB, 1, REF)], "new"],
  ["a ref renames no club", [has(AB, 1, REF)], [row(ROVERS, 1, REF)], "names_differ"],
  [
    "a ref names its newest fixture",
    [has(AB, 1, { ...REF, id: 9 }), has(AB, 1, REF)],
    [row(AB, 1, REF)],
    "9 by id",
  ],
  ["a row without a ref is paired as any other", [has(AB, 1)], [row(AB, 1)], "1 by day"],
])("in the book's own format, %s", (_, book, rows, expected) => {
  expect(meant("own", book, rows)).toBe(expected);
});

test("a ref is made only for a new match that has a date and no doubt", () => {
  const rows = [
    row(AB, 1),
    row(AB, 1),
    row(AC, undefined),
    row(RACE, 1, { name: "Derby" }),
    row("E v F", 1, REF),
    row("E v F", 9, REF),
  ];
  expect(pairsOf("own", [has(AB, 1)], rows).map(({ ref }) => ref)).toEqual([
    "f/1",
    "",
    "",
    "league/derby/2027-10-02",
    "7",
    "7",
  ]);
});

test.each<[string, Partial<Match>]>([
  ["without a title", UNNAMED],
  ["of women", { competition: "Women" }],
])("a row %s gives its fixture's competition no new title", (_, more) => {
  const book = [has(AB, 1, { ...ID, competitionId: 1 })];
  expect(pairsOf("published", book, [row(AB, 1, { ...REF, ...more })])[0]?.competitionId).toBeUndefined();
});
