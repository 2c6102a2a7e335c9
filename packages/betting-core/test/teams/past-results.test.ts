// What the book makes of its results: brackets, tables, and the strengths of teams.
import { describe, expect, test } from "vitest";
import { type Desk, deskWith, type Fields, KICK_OFF, reason } from "../contract/desk.ts";
import { DAY, START } from "../fixtures.ts";
import { deskOf, put } from "./teams-desk.ts";

type More = Partial<Fields<"putFixture">>;
type Facts = Partial<Fields<"recordFacts">["facts"]>;

/** Enters a match that was played so many days after `KICK_OFF`. */
function played(
  desk: Desk,
  sides: string,
  day: number,
  more: More = {},
  facts: Facts = { score: [1, 0] },
): number {
  const startsAt = KICK_OFF + day * DAY;
  desk.now = Math.max(desk.now, startsAt);
  const fixtureId = put(desk, sides, { startsAt, inPlay: true, ...more });
  desk.accept("recordFacts", { fixtureId, facts: { state: "final", ...facts } });
  return fixtureId;
}

describe("a bracket", () => {
  const KNOCK_OUT = { stage: "knockOut" };

  /** Each round as the fixtures of its ties, such as `1+2 3`. */
  const roundsOf = ({ book }: Desk) =>
    book
      .form(1)
      ?.bracket?.map(({ ties }) =>
        ties.map(({ matches }) => matches.map(({ fixtureId }) => fixtureId).join("+")).join(" "),
      );

  test("tells its rounds by the earlier ties, and lists those last whose winner has no next match", () => {
    const desk = deskWith();
    played(desk, "North v Hill", 2, KNOCK_OUT);
    for (const sides of ["East v West", "Lake v River", "North v South", "Town v TBA"])
      played(desk, sides, 1, KNOCK_OUT);
    expect(roundsOf(desk)).toEqual(["4 2 3", "1"]);
  });

  test.each([
    ["knockOut", ["1", "2"], 1],
    ["cup", ["1+2"], undefined],
  ])("shows two meetings at the stage %s as %j", (stage, rounds, through) => {
    const desk = deskWith();
    for (const day of [1, 2]) played(desk, "North v South", day, { stage });
    expect(roundsOf(desk)).toEqual(rounds);
    expect(desk.book.form(1)?.bracket?.[0]?.ties[0]?.through).toBe(through);
  });

  test("keeps matches of one start in the order of their import, under all names of the competition", () => {
    const desk = deskWith();
    played(desk, "North v South", 1, KNOCK_OUT);
    played(desk, "East v West", 1, { ...KNOCK_OUT, competition: "Liga", competitionId: 1 });
    played(desk, "Lake v River", 1, KNOCK_OUT);
    expect(roundsOf(desk)).toEqual(["1 2 3"]);
  });
});

describe("form and tables", () => {
  const tableOf = ({ book }: Desk, id: number) => book.form(id)?.standings.map(({ team }) => team.name);

  test("the last results go by their starts, and then by their import", () => {
    const desk = deskWith();
    played(desk, "North v South", 2);
    for (const home of ["North", "Nord", "North"]) played(desk, `${home} v South`, 1);
    desk.accept("joinTeams", { teamId: 1, name: "Nord", reason });
    const form = desk.book.form(played(desk, "North v South", 3));
    expect(form?.lastResults[0]?.map(({ fixtureId }) => fixtureId)).toEqual([1, 4, 3, 2]);
  });

  test("groups have their own tables, in the order of their names", () => {
    const desk = deskWith();
    for (const group of ["B", "C", "A"]) played(desk, "North v South", 1, { group });
    const standings = [{ won: 1 }, { lost: 1 }];
    expect(desk.book.form(1)?.groups).toMatchObject(["A", "B", "C"].map((name) => ({ name, standings })));
  });

  test("in basketball wins count before points, and of two equal teams the older is first", () => {
    const desk = deskWith();
    const sport = "basketball";
    played(desk, "North v South", 1, { sport }, { score: [90, 50] });
    put(desk, "West v Hill", { sport, competition: "Cup" });
    put(desk, "Hill v West", { sport });
    for (const day of [2, 3]) played(desk, "East v South", day, { sport }, { score: [51, 50] });
    expect(tableOf(desk, 1)).toEqual(["East", "North", "West", "Hill", "South"]);
  });

  test.each([
    [{}, "2024"],
    [{ season: "Summer" }, undefined],
  ])("only matches without a named season carry one through 1 July: %j", (more, season) => {
    const desk = deskWith();
    put(desk, "North v South", { startsAt: Date.UTC(2024, 5, 25) });
    put(desk, "South v North", { startsAt: Date.UTC(2024, 6, 5), ...more });
    expect(desk.book.form(1)?.season).toBe(season);
  });

  test("a named season has its own table, even beside a match of the same start", () => {
    const desk = deskWith();
    played(desk, "North v South", 1, { season: "Autumn" });
    played(desk, "East v West", 1);
    expect(tableOf(desk, 1)).toEqual(["North", "South"]);
  });
});

describe("known results", () => {
  test.each<[Facts, string[]]>([
    [{ order: [[1, 2]] }, ["drawn"]],
    [{ winner: 2 }, ["lost"]],
    [{}, []],
  ])("in cricket do not follow the runs: %j", (facts, results) => {
    const desk = deskWith();
    played(desk, "North v South", 1, { sport: "cricket" }, { score: [300, 200], ...facts });
    expect(desk.book.knownResults("cricket").results.map(({ result }) => result)).toEqual(results);
  });

  test("are those of two known teams", () => {
    const desk = deskOf("North v South", "East v West");
    played(desk, "North v TBA", 1);
    played(desk, "North v South v East", 1, { name: "Title", sport: "football" });
    expect(desk.book.knownResults("football").results).toEqual([]);
  });

  test("name the sport's teams that have a rating or an alias", () => {
    const desk = deskOf("North v South");
    desk.accept("joinTeams", { teamId: 2, name: "Sud", reason });
    for (const sport of ["basketball", "football"])
      desk.accept("rateTeams", { sport, ratings: [{ name: "East", points: 1_600 }] });
    expect(desk.book.knownResults("football").teams.map(({ name }) => name)).toEqual(["South", "East"]);
  });
});

describe("ratings", () => {
  test("count up to their time, which is now at the latest", () => {
    const desk = deskWith();
    const times = [START - 1, START + 1].map((at) => {
      desk.accept("rateTeams", { sport: "football", ratings: [{ name: "North", points: 1_600, at }] });
      return desk.book.knownResults("football").teams[0]?.rating?.at;
    });
    expect(times).toEqual([START - 1, START]);
  });

  test.each([
    [50, "accepted"],
    [51, "invalid_request"],
  ])("for %i teams at once are answered with %s", (length, answer) => {
    const ratings = Array.from({ length }, (_, place) => ({ name: `North${place}`, points: 1_500 }));
    expect(deskWith().answer("rateTeams", { sport: "football", ratings })).toBe(answer);
  });
});
