// Teams at their bounds, and in a book that has not entered all names yet.
import { expect, test } from "vitest";
import { logIndex, unixMillis } from "../../src/index.ts";
import { teamIdsOf } from "../../src/features/fixtures/teams-of.ts";
import { internals } from "../../src/invariants.ts";
import { answerOf, command, Desk, deskWith, KICK_OFF, match, reason } from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";
import { deskOf, put, teamIds, teamList } from "./teams-desk.ts";

test.each([
  [{ teamId: 9 }, "teamId"],
  [{ shortName: "x".repeat(25) }, "shortName"],
  [{ colours: ["#000000", "#111111", "#222222"] }, "colours"],
  [{ colours: ["#000000", "#111111"] }, undefined],
  [{ shortName: "N" }, undefined],
])("describing a team with %j is refused at %s", (fields, path) => {
  const refusal = deskOf("North v South").refusal("describeTeam", { teamId: 1, ...fields });
  expect(refusal).toEqual(path && expect.objectContaining({ path }));
});

test("a refused join names the field that was given", () => {
  const desk = deskOf("North v South");
  expect(desk.refusal("joinTeams", { teamId: 1, name: "South", reason })).toMatchObject({ path: "name" });
  expect(desk.refusal("joinTeams", { teamId: 1, otherId: 2, reason })).toMatchObject({ path: "otherId" });
});

test("two teams are not joined if they have met under another name", () => {
  const desk = deskOf("North v South");
  put(desk, "East v West");
  desk.accept("joinTeams", { teamId: 1, name: "East", reason });
  expect(desk.refusal("joinTeams", { teamId: 1, name: "West", reason })).toMatchObject({
    message: expect.stringContaining("is an opponent of North"),
  });
});

test("two teams are not joined if they have met, even with 99 matches since", () => {
  const desk = deskOf("North v South", ...Array.from({ length: 99 }, () => "North v East"));
  expect(desk.refusal("joinTeams", { teamId: 1, name: "South", reason })).toMatchObject({
    message: expect.stringContaining("is an opponent of North"),
  });
});

test("the aliases of the other side count against the bound", () => {
  const desk = deskOf("North v South");
  put(desk, "East v West", { competition: "Cup" });
  const sport = "football";
  for (const id of [1, 2]) {
    for (let at = 0; at < 16; at++) {
      desk.accept("joinTeams", { teamId: 2 * id, name: `Alias ${id} ${at}`, reason });
      desk.accept("setCompetition", { sport, name: `Alias ${id} ${at}`, sameAs: id, reason });
    }
  }
  const crowded = { message: expect.stringContaining("more than 32 aliases") };
  expect(desk.refusal("joinTeams", { teamId: 2, otherId: 4, reason })).toMatchObject(crowded);
  expect(desk.refusal("setCompetition", { sport, name: "Cup", sameAs: 1, reason })).toMatchObject(crowded);
});

test("with a million names the book takes fixtures, and no new name", () => {
  const desk = new Desk();
  put(desk, "North v South");
  const { teams, competitions } = internals(desk.book);
  teams.count = 999_999;
  competitions.count = 1_000_000;
  expect(teamIds(desk, put(desk, "North v East"))).toEqual([1, 1_000_000]);
  const id = put(desk, "North v West", { competition: "Cup" });
  expect([teamIds(desk, id), desk.book.form(id)?.standings]).toEqual([undefined, []]);
  const full = { message: expect.stringContaining("no room") };
  expect(desk.refusal("joinTeams", { teamId: 1, name: "Nord", reason })).toMatchObject(full);
  expect(desk.refusal("partTeam", { teamId: 1, competitionId: 1, reason })).toMatchObject(full);
  expect(desk.refusal("setCompetition", { sport: "football", name: "Cup", reason })).toMatchObject(full);
});

test("until a raised book has entered its names, it shows only the results of teams that it knows", () => {
  const desk = new Desk({ version: 3 });
  put(desk, "North v Old");
  desk.record({ state: "final", score: [1, 0] });
  const digest = desk.book.digestParts().games;
  desk.accept("expire", { actor: "system" });
  expect(desk.book.digestParts().games).toBe(digest);
  const later = match([], {
    competition: "League",
    participants: ["North", "South"],
    startsAt: KICK_OFF + DAY,
  });
  desk.book.apply(command("putFixture", later), {
    index: logIndex(desk.book.index + 1),
    at: desk.book.at,
    version: 4,
  });
  expect(desk.book.form(2)).toEqual({ lastResults: [[], []], standings: [] });
  expect(desk.book.form(1)?.lastResults).toEqual([[], []]);
  desk.tick(desk.now);
  expect(desk.book.form(2)?.lastResults[0]).toMatchObject([{ opponent: { name: "Old" } }]);
});

test("a parted team has none of the other's results, and a result that names no winner counts for nobody", () => {
  const desk = deskWith();
  const play = (sides: string, competition: string, facts: object): void => {
    const fixtureId = put(desk, sides, { competition, sport: "iceHockey" });
    desk.now += DAY;
    desk.accept("recordFacts", { fixtureId, facts: { state: "final", ...facts } });
  };
  play("North v South", "League", { score: [2, 2] });
  play("North v South", "League", { order: [[1, 2]] });
  play("North v South", "Copa", { score: [5, 0] });
  desk.accept("partTeam", { teamId: 1, competitionId: 2, reason });
  const id = put(desk, "North v South", { sport: "iceHockey" });
  expect(desk.book.form(id)?.lastResults[0]).toMatchObject([{ fixtureId: 1, result: "drawn" }]);
});

test("of two aliases with one key, parting takes the one that is spelt so", () => {
  const desk = deskOf("Nord v South", "North FC v East", "North Women v West");
  for (const otherId of [3, 5]) desk.accept("joinTeams", { teamId: 1, otherId, reason });
  expect(desk.accept("partTeam", { teamId: 1, name: "North Women", reason }).partedId).toBe(5);
  expect(teamList(desk)[0]).toBe("Nord = North FC");
});

test("a name that was parted in one competition is not copied to another", () => {
  const desk = deskOf("North v South");
  for (const competition of ["Copa", "Coppa"]) put(desk, "North v Rio", { competition });
  const { partedId: otherId } = desk.accept("partTeam", { teamId: 1, competitionId: 2, reason });
  desk.accept("joinTeams", { teamId: 1, otherId, reason });
  const { partedId } = desk.accept("partTeam", { teamId: 1, competitionId: 3, reason });
  expect(desk.book.team(partedId)).toStrictEqual({
    id: partedId,
    sport: "football",
    name: "North",
    shortName: "North",
    onlyIn: 3,
  });
});

test("a competition is found by the id of any of its names", () => {
  const desk = deskOf("North v South");
  desk.accept("setCompetition", { sport: "football", name: "Liga", sameAs: 1, reason });
  expect([2, 3].map((id) => desk.book.competition(id))).toEqual([
    { id: 1, sport: "football", name: "League", aliases: ["Liga"] },
    undefined,
  ]);
});

test("matches are found under their present names, in the order of their ids", () => {
  const desk = deskOf("North v South", "North v East", "North v West", "East v South");
  put(desk, "North v South v East", { name: "Champion" });
  const { fixtures, teams, competitions } = internals(desk.book);
  expect([...fixtures.byName.of("team", [teams.get(1)!], 9)]).toEqual([1, 2, 3]);
  desk.accept("renameFixture", { fixtureId: 2, participants: ["North", "Quay"], reason });
  expect([...fixtures.byName.of("team", [teams.get(1)!], 2)]).toEqual([2, 3]);
  fixtures.put(3, { ...fixtures.get(3)!, competition: "Cup" });
  fixtures.put(4, { ...fixtures.get(4)!, sport: "tennis" });
  expect([...fixtures.byName.of("competition", [competitions.get(1)!], 9)]).toEqual([1, 2]);
});

test("a match keeps to its sport, and a race that names one has a competition", () => {
  const desk = deskOf("North v South");
  put(desk, "North v South", { sport: "other" });
  put(desk, "A v B v C", { name: "Derby", sport: "racing" });
  expect([
    teamIds(desk, 2),
    desk.book.fixture(2)?.competitionId,
    desk.book.fixture(3)?.competitionId,
  ]).toEqual([[3, 4], 2, 3]);
});

test.each([
  [3, ["North", "Quay"], "accepted"],
  [4, ["North", "Quay"], "invalid_request"],
  [4, ["North FC", "South"], "accepted"],
])("a fixture without teams that has begun, at version %i with %j: %s", (version, participants, status) => {
  const desk = new Desk({ version: 3 });
  desk.accept("putFixture", match([], { participants: ["North", "South"] }));
  desk.tick(KICK_OFF);
  const entry = { index: logIndex(desk.book.index + 1), at: unixMillis(KICK_OFF), version };
  const later = command("putFixture", match([], { participants, startsAt: KICK_OFF + DAY }));
  expect(answerOf(desk.book.apply(later, entry))).toBe(status);
});

test("an outright without a sport has the teams of its competition's sport", () => {
  const desk = deskOf("North v South");
  put(desk, "North v South", { sport: "basketball", competition: "Hoops" });
  const outright = { competition: "Hoops", participants: ["North", "South", "East"] };
  expect(teamIdsOf(internals(desk.book), outright)).toEqual([3, 4, 0]);
});
