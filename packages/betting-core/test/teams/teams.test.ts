import { expect, test } from "vitest";
import { checkBook, logIndex, restoreBook, unixMillis } from "../../src/index.ts";
import { internals } from "../../src/invariants.ts";
import { teamIdsOf } from "../../src/features/fixtures/teams-of.ts";
import { command, Desk, deskWith, KICK_OFF, match, reason, RESULT } from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";
import { Random } from "../support/random.ts";
import { deskOf, put, teamIds, teamList } from "./teams-desk.ts";

test("teams and competitions arise from names, and other sports, women and youths have their own", () => {
  const desk = deskOf("North FC v South", "SOUTH v north");
  put(desk, "North v South", { competition: "Cup 2027/28" });
  put(desk, "North v South", { competition: "Women's League" });
  put(desk, "North Ladies v South U19", { competition: "Cup" });
  put(desk, "North v South", { sport: "basketball" });
  expect([1, 2, 3, 4, 5, 6].map((id) => teamIds(desk, id))).toEqual([
    [1, 2],
    [2, 1],
    [1, 2],
    [3, 4],
    [3, 5],
    [6, 7],
  ]);
  expect(desk.book.team(3)).toEqual({
    id: 3,
    sport: "football",
    name: "North",
    shortName: "North",
    group: "women",
  });
  expect([1, 2, 3, 4, 5, 6].map((id) => desk.book.fixture(id)?.competitionId)).toEqual([1, 1, 2, 3, 2, 4]);
  expect(desk.book.fixtures({ competitionId: 2 }).items.map(({ id }) => id)).toEqual([3, 5]);
  expect(desk.book.teams({ q: "nor", sport: "football" }).items.map(({ id }) => id)).toEqual([1, 3]);
  expect(desk.book.teams({ cursor: 5, limit: 1 })).toMatchObject({ items: [{ id: 6 }], nextCursor: 6 });
});

test("an outright finds the teams of matches, and brings none", () => {
  const desk = deskOf("North v South");
  const id = put(desk, "South FC v East v North", { name: "Champion" });
  put(desk, "A v B v C", { name: "Derby", competition: "Ascot" });
  const state = internals(desk.book);
  expect(teamIdsOf(state, state.fixtures.get(id)!)).toEqual([2, 0, 1]);
  expect(desk.book.fixture(id)).toMatchObject({ competitionId: 1 });
  expect(desk.book.fixture(id)?.teams).toBeUndefined();
  expect(desk.book.fixture(id + 1)?.competitionId).toBeUndefined();
  expect(teamList(desk)).toEqual(["North", "South"]);
});

test("a corrected name is another team, unless the import says which team it means", () => {
  const desk = deskOf("North v South");
  desk.accept("renameFixture", { fixtureId: 1, participants: ["North", "Quay"], reason });
  put(desk, "Nord v Port", { teams: [{ id: 1 }, {}], competition: "Liga", competitionId: 1 });
  expect(teamList(desk)).toEqual(["North = Nord", "South", "Quay", "Port"]);
  expect(desk.book.competitionOf("football", "LIGA 2030")).toMatchObject({ id: 1, aliases: ["Liga"] });
});

test("an import never joins teams that the book has, nor those of other sports and groups", () => {
  const desk = deskOf("North v South");
  const teams = [{ id: 1 }, { id: 99 }];
  put(desk, "South v East", { teams });
  put(desk, "Nord Women v East", { teams });
  put(desk, "Norte v East", { teams, sport: "tennis" });
  expect(desk.book.team(1)?.aliases).toBeUndefined();
});

test("an import makes no side an alias of its opponent", () => {
  const desk = deskOf("North v South");
  put(desk, "Quay v North", { teams: [{ id: 1 }, {}] });
  put(desk, "Nord v Port", { teams: [{ id: 1 }, { id: 1 }] });
  expect(teamList(desk)).toEqual(["North = Nord", "South", "Quay", "Port"]);
});

test("a team keeps the first short name and colours that imports bring, until the desk sets others", () => {
  const desk = deskWith();
  put(desk, "North v South", { colours: [[], ["#0000ff"]] });
  put(desk, "North v South", { colours: [["#ff0000"], ["#ffffff"]], teams: [{ shortName: "N" }, {}] });
  put(desk, "North v South", { teams: [{ shortName: "Other" }, {}] });
  expect(desk.book.fixture(1)?.teams).toMatchObject([
    { shortName: "N", colours: ["#ff0000"] },
    { shortName: "South", colours: ["#0000ff"] },
  ]);
  expect(
    desk.mending(
      "describeTeam",
      { teamId: 9, shortName: "x".repeat(25), colours: ["red"] },
      { teamId: 1 },
      { shortName: "x".repeat(24) },
      { colours: ["#00ff00"] },
    ),
  ).toEqual(["invalid_request", "invalid_request", "invalid_request", "accepted"]);
  expect(desk.accept("describeTeam", { teamId: 1 }).changed).toBe(false);
  expect(desk.book.team(1)).toMatchObject({ shortName: "x".repeat(24), colours: ["#00ff00"] });
});

test.each([
  [{ season: "" }, "season"],
  [{ source: { name: "a", id: "" } }, "source.id"],
  [{ teams: [{}] }, "teams"],
  [{ teams: [{}, {}], participants: ["A", "B", "C"], name: "Race" }, "teams"],
  [{ teams: [{ shortName: "" }, {}] }, "teams.0.shortName"],
])("an import with %j is refused", (fields, path) => {
  expect(deskWith().refusal("putFixture", match([], fields))).toMatchObject({ path });
});

test("a fixture keeps its first season, its newest round, and the newest id of its last eight sources", () => {
  const desk = deskWith(match([]));
  const again = (more: object) => desk.accept("putFixture", match([], more)).result;
  expect(again({ season: "2030" })).toBe("same");
  again({ round: "1" });
  expect(desk.book.fixture(1)).toMatchObject({ season: "2030", round: "1" });
  for (const name of "abcdefghi") again({ season: "2031", round: "2", source: { name, id: "1" } });
  again({ source: { name: "c", id: "2" } });
  again({ source: { name: "b", id: "1" } });
  desk.record({ state: "abandoned" });
  again({ round: "3" });
  const { season, round, sourceIds = [] } = desk.book.fixture(1)!;
  expect([season, round]).toEqual(["2030", "2"]);
  expect(sourceIds.map(({ name, id }) => name + id).join()).toBe("b1,d1,e1,f1,g1,h1,i1,c2");
});

test("other teams under the ref of a match that has begun do not open it again", () => {
  const later = (participants: string[], more = {}) => {
    const desk = deskWith(match([RESULT]));
    put(desk, "Fulham v Everton");
    desk.accept("joinTeams", { teamId: 2, name: "The Blues", reason });
    desk.place(1, 1, 100);
    desk.tick(KICK_OFF);
    desk.answer("putFixture", match([], { participants, startsAt: KICK_OFF + DAY, ...more }));
    return desk.game(1).status;
  };
  expect(later(["Arsenal", "Fulham"])).toBe("closed");
  expect(later(["Arsenal", "Quay"])).toBe("closed");
  expect(later(["Arsenal FC", "The Blues"])).toBe("open");
  expect(later(["Arsenal", "Quay"], { teams: [{}, { id: 2 }] })).toBe("open");
});

test("other teams can take a ref before the start, after a postponement, and with a start that has passed", () => {
  const participants = ["Arsenal", "Quay"];
  const moved = match([], { participants, startsAt: KICK_OFF + DAY });
  expect(deskWith(match([])).answer("putFixture", moved)).toBe("accepted");
  const [postponed, begun] = [deskWith(match([])), deskWith(match([]))];
  postponed.record({ state: "postponed" });
  expect(postponed.answer("putFixture", moved)).toBe("accepted");
  begun.tick(KICK_OFF);
  expect(begun.refusal("putFixture", moved)).toMatchObject({ path: "participants" });
  expect(begun.answer("putFixture", match([], { participants }))).toBe("accepted");
});

test("joining makes two teams one in all their matches, and parting undoes it", () => {
  const desk = deskOf("North v South", "Nord v East");
  desk.accept("joinTeams", { teamId: 3, name: "Norte", reason });
  desk.accept("joinTeams", { teamId: 1, otherId: 3, reason });
  expect(teamList(desk)).toEqual(["North = Nord = Norte", "South", "East"]);
  expect([teamIds(desk, 2), desk.book.team(3)?.id]).toEqual([[1, 4], 1]);
  expect(desk.accept("joinTeams", { teamId: 3, name: "north", reason }).changed).toBe(false);
  expect(desk.accept("partTeam", { teamId: 1, name: "NORD", reason }).partedId).toBe(3);
  expect(teamList(desk)).toEqual(["North = Norte", "South", "Nord", "East"]);
  expect(desk.book.audit().items.slice(0, 2)).toMatchObject([
    { action: "partTeam", before: { team: "North" }, after: { team: "Nord" } },
    { action: "joinTeams", before: { team: "Nord" }, after: { team: "North" } },
  ]);
});

test("two clubs with one name are parted by competition, and can be joined again", () => {
  const desk = deskOf("North v South");
  desk.accept("joinTeams", { teamId: 1, name: "Nord", reason });
  put(desk, "North v Rio", { competition: "Copa" });
  put(desk, "Nord v Rio", { competition: "Copa" });
  const part = { teamId: 1, competitionId: 2, reason };
  const { partedId } = desk.accept("partTeam", part);
  const homes = () => [1, 2, 3].map((id) => teamIds(desk, id)?.[0]);
  expect(homes()).toEqual([1, partedId, partedId]);
  expect(desk.book.team(partedId)).toMatchObject({ name: "North", aliases: ["Nord"], onlyIn: 2 });
  for (const teamId of [1, partedId])
    expect(desk.refusal("partTeam", { ...part, teamId })).toMatchObject({ path: "competitionId" });
  desk.accept("joinTeams", { teamId: 1, otherId: partedId, reason });
  expect(homes()).toEqual([1, 1, 1]);
  expect(desk.accept("partTeam", part).partedId).toBe(partedId);
  expect(homes()).toEqual([1, partedId, partedId]);
});

test.each([
  ["joinTeams", { teamId: 9, otherId: 1 }, "is not the id of a team"],
  ["joinTeams", { teamId: 1, otherId: 9 }, "is not the id of a team"],
  ["joinTeams", { teamId: 1 }, "give either"],
  ["joinTeams", { teamId: 1, otherId: 2, name: "South" }, "give either"],
  ["joinTeams", { teamId: 1, name: "South" }, "is an opponent of North"],
  ["joinTeams", { teamId: 1, otherId: 3 }, "another sport"],
  ["partTeam", { teamId: 9, name: "A" }, "is not the id of a team"],
  ["partTeam", { teamId: 1 }, "give either"],
  ["partTeam", { teamId: 1, name: "North" }, "is not an alias"],
  ["partTeam", { teamId: 1, competitionId: 2 }, "in the sport of North"],
  ["setCompetition", { sport: "football", name: "" }, "must not be empty"],
  ["setCompetition", { sport: "football", name: "Cup", sameAs: 2 }, "in this sport"],
  ["setCompetition", { sport: "football", name: "Women", sameAs: 1 }, "other sides"],
] as const)("%s refuses %j", (type, fields, words) => {
  const desk = deskOf("North v South");
  put(desk, "Ann v Bea", { sport: "tennis" });
  const before = desk.book.digestParts().games;
  expect(desk.refusal(type, { ...fields, reason })).toMatchObject({
    message: expect.stringContaining(words),
  });
  expect(desk.book.digestParts().games).toBe(before);
});

test("a team and a competition have at most 32 aliases, and a name at most 32 other teams", () => {
  const desk = deskOf("North v South");
  const answers = Array.from({ length: 33 }, (_, at) => {
    put(desk, `South v Guest ${at}`, { competition: `Cup ${at}` });
    const competitionId = desk.book.competitionOf("football", `Cup ${at}`)!.id;
    return [
      desk.answer("joinTeams", { teamId: 1, name: `North ${at}`, reason }),
      desk.answer("setCompetition", { sport: "football", name: `League ${at}`, sameAs: 1, reason }),
      desk.answer("partTeam", { teamId: 2, competitionId, reason }),
    ].join();
  });
  expect(answers.slice(31)).toEqual(["accepted", "invalid_request"].map((one) => `${one},${one},${one}`));
  put(desk, "Nord v South", { teams: [{ id: 1 }, {}] });
  expect(desk.book.team(1)?.aliases).toHaveLength(32);
});

test("a name is a competition of its own or an alias, as the desk last said", () => {
  const desk = deskOf("North v South");
  const set = (name: string, sameAs?: number) =>
    desk.accept("setCompetition", { sport: "football", name, ...(sameAs && { sameAs }), reason }).changed;
  expect([set("Liga"), set("Liga"), set("League", 1)]).toEqual([true, false, false]);
  const id = put(desk, "East v West", { competition: "Liga 2030" });
  expect([set("Liga", 1), set("Liga", 1), desk.book.fixture(id)?.competitionId]).toEqual([true, false, 1]);
  expect([set("Liga"), desk.book.fixture(id)?.competitionId]).toEqual([true, 2]);
});

test("a raised book enters the names of its fixtures in bounded ticks, also across a restore", async () => {
  const desk = new Desk({ version: 3 });
  for (let at = 0; at < 250; at++) put(desk, `Home ${at % 20} v Away ${at}`);
  expect(desk.book.fixture(1)).not.toHaveProperty("season");
  expect([teamList(desk), desk.book.tickDue(unixMillis(desk.now))]).toEqual([[], false]);
  const tick = command("expire", { actor: "system" });
  desk.book.apply(tick, { index: logIndex(desk.book.index + 1), at: desk.book.at, version: 4 });
  expect([teamIds(desk, 100), teamIds(desk, 101)]).toEqual([[39, 120], undefined]);
  expect(teamIds(desk, put(desk, "Home 0 v Away 249"))).toEqual([1, 121]);
  const replica = await restoreBook(desk.book.snapshot().encode());
  let ticks = 0;
  for (; desk.book.tickDue(desk.book.at); ticks++) {
    desk.apply(tick);
    replica.apply(tick, { index: desk.book.index, at: desk.book.at });
  }
  expect([ticks, teamIds(desk, 250), replica.digest()]).toEqual([2, [19, 121], desk.book.digest()]);
  put(desk, "New v Newer");
  expect(desk.book.tickDue(desk.book.at)).toBe(false);
  checkBook(desk.book);
});

test("after random joins and partings, two names are one team exactly if a plain list says so", async () => {
  const names = "ABCDEFGH".split("");
  for (let seed = 1; seed <= 6; seed++) {
    const random = new Random(seed);
    const desk = deskOf(...names.map((name) => `${name} v Guest`));
    const mainOf = new Map(names.map((name) => [name, name]));
    const idOf = (name: string) => teamIds(desk, names.indexOf(name) + 1)![0]!;
    for (let step = 0; step < 30; step++) {
      const [one, name] = [random.pick(names), random.pick(names)];
      const [main, other] = [mainOf.get(one)!, mainOf.get(name)!];
      if (random.below(3) === 0) {
        desk.accept("joinTeams", { teamId: idOf(one), name, reason });
        for (const each of names) if (mainOf.get(each) === other) mainOf.set(each, main);
      } else {
        const isAlias = other === main && name !== main;
        expect(desk.answer("partTeam", { teamId: idOf(one), name, reason }) === "accepted").toBe(isAlias);
        if (isAlias) mainOf.set(name, name);
      }
      expect(names.map((each) => desk.book.team(idOf(each))?.name)).toEqual([...mainOf.values()]);
    }
    expect((await restoreBook(desk.book.snapshot().encode())).teams()).toEqual(desk.book.teams());
  }
});

test("an import warns of the same sides within a day, unless they are the women's", () => {
  const desk = deskWith(match([]));
  const duplicateOf = (competition: string, later: number) => {
    const fields = match([], { ref: "other", competition, startsAt: KICK_OFF + later });
    return desk.book.importWarnings()(command("putFixture", fields) as never).duplicateOf;
  };
  desk.accept("putFixture", match([], { ref: "later", startsAt: KICK_OFF + 4 * DAY }));
  expect([DAY, DAY + 1, 5 * DAY, 3 * DAY].map((later) => duplicateOf("Cup", later))).toEqual([
    "epl-1",
    undefined,
    "later",
    "later",
  ]);
  expect(duplicateOf("Women", 0)).toBeUndefined();
});
