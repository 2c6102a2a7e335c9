import { expect, test } from "vitest";
import { seasonsOfStarts } from "../../src/markets/calendar.ts";
import { type Desk, deskWith, type Fields, reason } from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";
import { put } from "./teams-desk.ts";

type Facts = Partial<Fields<"recordFacts">["facts"]>;

function play(desk: Desk, sides: string, facts: Facts, more: Partial<Fields<"putFixture">> = {}): number {
  const fixtureId = put(desk, sides, { season: "2030", ...more });
  desk.now += DAY;
  desk.accept("recordFacts", { fixtureId, facts: { state: "final", ...facts } });
  return fixtureId;
}

function lastResults({ book }: Desk, id: number): string[][] {
  return book
    .form(id)!
    .lastResults.map((results) =>
      results.map(({ result, score = [], isHome, opponent }) =>
        [result, ...score, isHome ? "v" : "at", opponent.name].join(" "),
      ),
    );
}

function table({ book }: Desk, id: number): string[] {
  return book
    .form(id)!
    .standings.map(({ team, won, drawn, lost, scored, conceded, points = "-" }) =>
      [team.name, won, drawn, lost, scored, conceded, points].join(" "),
    );
}

test("a side's last results are its five newest before the match, under all its names and in all competitions", () => {
  const desk = deskWith();
  for (let goals = 0; goals < 4; goals++) play(desk, "North v East", { score: [goals, 1] });
  play(desk, "West v Nord", { score: [1, 1], winner: 1 }, { competition: "Cup" });
  play(desk, "South v North", { score: [0, 0], scoreAfterOvertime: [2, 1] }, { competition: "Cup" });
  play(desk, "North v West", { state: "abandoned" });
  play(desk, "North v South", { score: [9, 0] }, { competition: "Women" });
  const id = play(desk, "North v South", { score: [5, 5] });
  play(desk, "North v West", { score: [7, 7] });
  desk.accept("joinTeams", { teamId: 1, name: "Nord", reason });
  expect(lastResults(desk, id)).toEqual([
    ["lost 1 2 at South", "drawn 1 1 at West", "won 3 1 v East", "won 2 1 v East", "drawn 1 1 v East"],
    ["won 2 1 v North"],
  ]);
  const { partedId } = desk.accept("partTeam", { teamId: 2, competitionId: 1, reason });
  expect(desk.book.form(id)?.lastResults[0]?.[2]?.opponent.id).toBe(partedId);
  desk.accept("partTeam", { teamId: 1, competitionId: 2, reason });
  expect(lastResults(desk, id)[0]).toHaveLength(4);
});

test("the standings count one season of one competition, by points, difference and goals, and follow a correction", () => {
  const desk = deskWith();
  const id = put(desk, "Idle v A", { season: "2030" });
  expect(table(desk, id)).toEqual([]);
  play(desk, "A v B", { score: [1, 0] });
  play(desk, "C v D", { score: [2, 1] });
  play(desk, "E v F", { score: [2, 0] });
  const last = play(desk, "F v G", { score: [0, 0] });
  play(desk, "A v B", { score: [0, 9] }, { season: "2029" });
  play(desk, "A v B", { score: [0, 9] }, { competition: "Cup" });
  play(desk, "A v Gone", { state: "abandoned" });
  play(desk, "A v A FC", { score: [1, 0] });
  expect(table(desk, id)).toEqual([
    "E 1 0 0 2 0 3",
    "C 1 0 0 2 1 3",
    "A 1 0 0 1 0 3",
    "G 0 1 0 0 0 1",
    "F 0 1 1 0 2 1",
    "Idle 0 0 0 0 0 0",
    "D 0 0 1 1 2 0",
    "B 0 0 1 0 1 0",
  ]);
  desk.accept("recordFacts", { fixtureId: last, facts: { state: "final", score: [0, 4] }, reason });
  expect(table(desk, id)[0]).toBe("G 1 0 0 4 0 3");
  desk.accept("renameFixture", { fixtureId: last, competition: "Cup", reason });
  expect(table(desk, id)[0]).toBe("E 1 0 0 2 0 3");
});

test("other sports have no points and no draws, and count sets", () => {
  const desk = deskWith();
  const tennis = { sport: "tennis" } as const;
  play(desk, "Ann v Bea", { sets: [0, 2] }, tennis);
  play(desk, "Bea v Cyd", { winner: 1 }, tennis);
  play(desk, "Cyd v Bea", { score: [3, 3], winner: 2 }, tennis);
  const id = put(desk, "Bea v Ann", { ...tennis, season: "2030" });
  expect(lastResults(desk, id)[0]).toEqual(["won 3 3 at Cyd", "won v Cyd", "won 2 0 at Ann"]);
  expect(table(desk, id)).toEqual(["Bea 3 0 0 5 3 -", "Ann 0 0 1 0 2 -", "Cyd 0 0 2 3 3 -"]);
});

test("a race has no form, and a competition of more than 64 teams no standings", () => {
  const desk = deskWith();
  play(desk, "Home 0 v Away 0", { score: [1, 0] });
  const race = put(desk, "Home 0 v Away 0 v C", { name: "Race", season: "2030" });
  expect(desk.book.form(race)).toEqual({ lastResults: [], standings: [] });
  for (let at = 1; at < 32; at++) put(desk, `Home ${at} v Away ${at}`, { season: "2030" });
  expect(table(desk, 1)).toHaveLength(64);
  put(desk, "Home 0 v One more", { season: "2030" });
  expect([table(desk, 1), desk.book.form(99)]).toEqual([[], undefined]);
});

test("a knock-out match names who went through once the facts do, and follows a correction", () => {
  const desk = deskWith();
  const fixtureId = play(desk, "A v B", { score: [1, 1] }, { stage: "knockOut" });
  const after = (facts: Facts) => {
    desk.accept("recordFacts", { fixtureId, facts: { state: "final", ...facts }, reason });
    return desk.book.fixture(fixtureId)?.knockOut;
  };
  expect(desk.book.fixture(fixtureId)?.knockOut).toEqual({});
  expect(after({ score: [1, 1], winner: 2 })).toEqual({ through: 2 });
  expect(after({ score: [1, 1], scoreAfterOvertime: [2, 1] })).toEqual({ through: 1 });
  const others = [
    play(desk, "C v D", { score: [3, 0] }),
    play(desk, "E v F", { score: [3, 0] }, { tie: { ref: "semi", leg: 1 } }),
    play(desk, "F v E", { score: [1, 0] }, { tie: { ref: "semi", leg: 2 } }),
  ];
  expect(others.map((id) => desk.book.fixture(id)?.knockOut)).toEqual([undefined, undefined, { through: 2 }]);
});

test("each group has its table, and knock-out matches form a bracket instead of giving points", () => {
  const desk = deskWith();
  const first = play(desk, "3A v B", { score: [1, 0] }, { stage: "league", group: "10" });
  play(desk, "C v D", { score: [2, 2] }, { group: "9" });
  play(desk, "3A v C", { score: [0, 0], winner: 1 }, { stage: "knockOut", round: "Semi" });
  play(desk, "B v D", { score: [0, 3] }, { tie: { ref: "semi", leg: 1 }, round: "Semi" });
  play(desk, "D v B", { score: [0, 1] }, { tie: { ref: "semi", leg: 2 } });
  const final = put(desk, "D v 3A", { season: "2030", stage: "knockOut" });
  expect([table(desk, first), table(desk, final)]).toEqual([["3A 1 0 0 1 0 3", "B 0 0 1 0 1 0"], []]);
  const { groups = [], bracket = [] } = desk.book.form(final)!;
  expect(groups.map(({ name }) => name)).toEqual(["9", "10"]);
  const lines = bracket.flatMap(({ name = "-", ties }) =>
    ties.map(({ teams, matches, through = "?" }) =>
      [
        name,
        ...teams.map((team) => team.name),
        ...matches.flatMap(({ score }) => score?.join(":") ?? []),
        through,
      ].join(" "),
    ),
  );
  expect(lines).toEqual(["Semi B D 0:3 1:0 2", "Semi 3A C 0:0 1", "- D 3A ?"]);
});

test.each([
  [
    "a winter league",
    "2027-08-14 2027-12-01 2028-03-01 2028-05-28 2028-07-25",
    "2027/28 2027/28 2027/28 2027/28 2028/29",
  ],
  ["a summer league", "2027-06-12 2027-07-10 2027-08-01 2028-04-01", "2027 2027 2027 2028"],
  ["a pause of 42 days", "2027-06-01 2027-07-13", "2027 2027"],
  ["a pause of 43 days", "2027-06-01 2027-07-14", "2026/27 2027/28"],
  ["a late end", "2019-08-10 2020-06-20 2020-07-26 2020-09-12", "2019/20 2019/20 2019/20 2020/21"],
])("the seasons of %s follow its own calendar", (_, days, seasons) => {
  expect([...seasonsOfStarts(days.split(" ").map(Date.parse)).values()].join(" ")).toBe(seasons);
});

test("a rating belongs to all names of a team, and a wrong list changes nothing", () => {
  const desk = deskWith();
  play(desk, "USA v Wales", { score: [2, 1] }, { neutral: true });
  play(desk, "Ann v Bea", { winner: 1 }, { sport: "tennis" });
  const [sport, wales] = ["football", { name: "Wales", points: 1 }] as const;
  for (const ratings of [
    [],
    [wales, wales],
    [wales, { name: "TBD", points: 1 }],
    [wales, { name: "USA", points: 4001 }],
  ])
    expect(desk.refusal("rateTeams", { sport, ratings })).toMatchObject({ code: "invalid_request" });
  const ratings = [{ name: "United States", points: 4000, at: desk.now - DAY }];
  expect([1, 2].map(() => desk.accept("rateTeams", { sport, ratings }).changed)).toEqual([true, false]);
  desk.accept("joinTeams", { teamId: 1, name: "United States", reason });
  const { teams, results } = desk.book.knownResults(sport);
  expect(teams.map(({ name, rating }) => [name, rating?.points])).toEqual([
    ["USA", 4000],
    ["Wales", undefined],
  ]);
  expect(results).toMatchObject([{ teamIds: [1, 2], score: [2, 1], result: "won", neutral: true }]);
});
