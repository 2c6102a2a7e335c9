import { expect, test } from "vitest";
import { type Listing, type Match, readSourceFile } from "../src/index.ts";
import { withShape } from "../src/shape/with-shape.ts";
import { withTies } from "../src/shape/with-ties.ts";

const DAY = 86_400_000;
const BEGIN = Date.parse("2030-06-01T18:00:00Z");
const GROUPS = ["Ash,Elm", "Bay,Cove", "Elm,Oak", "Cove,Dune", "Oak,Ash", "Dune,Bay"];

/** Each row is `home,away,round,group,stage,neutral,state,league`, and is played a day after the one before. */
async function shaped(
  rows: readonly string[],
  day = -1,
  origin: Listing["origin"] = "sheet",
): Promise<readonly Match[]> {
  const lines = rows.map((row, at) => `${new Date(BEGIN + at * DAY).toISOString()},${row}`);
  const listing = await readSourceFile(
    ["start,home,away,round,group,stage,neutral,state,league", ...lines].join("\n"),
  );
  return withTies(withShape({ ...listing, origin }, BEGIN + day * DAY), []).matches;
}

const unknownIn = async (rows: readonly string[], day?: number) =>
  (await shaped(rows, day))
    .filter(({ hasUnknownSide }) => hasUnknownSide)
    .map(({ participants }) => participants.join());

test("a plan without any labels shows its groups, its final and its neutral ground", async () => {
  const matches = await shaped([...GROUPS, "Ash,Bay"]);
  expect(matches.map(({ stage, group = stage }) => group).join(" ")).toBe("1 2 1 2 1 2 cup");
  expect(matches.every(({ isNeutral }) => isNeutral)).toBe(true);
});

test("a group stage shows its groups before any later match is listed", async () => {
  const matches = await shaped(GROUPS.map((sides) => `${sides},Gruppenphase`));
  expect(matches.map(({ group }) => group).join(" ")).toBe("1 2 1 2 1 2");
});

test("groups that play at home and away are not on neutral ground", async () => {
  const back = GROUPS.map((sides) => sides.split(",").toReversed().join());
  const matches = await shaped([...GROUPS, ...back].map((sides, at) => `${sides},,Gruppe ${"AB"[at % 2]}`));
  expect(new Set(matches.map(({ group, isNeutral }) => `${group} ${isNeutral}`))).toEqual(
    new Set(["A undefined", "B undefined"]),
  );
});

test.each([
  "מנצחת בית 1,מנצחת בית 2",
  "A組1位,B組1位",
  "Lohkon voittaja,Toisen lohkon voittaja",
  "Ash,Vítěz skupiny B",
  "A1,B1",
])("after the groups, %s waits for its sides, even once the groups are over", async (sides) => {
  expect(await unknownIn([...GROUPS, sides])).toEqual([sides]);
  expect(await unknownIn([...GROUPS, sides], 5.5)).toEqual([sides]);
});

test("a cup without groups waits for its later sides, with or without names of rounds", async () => {
  const final = "Zwycięzca meczu 1,Zwycięzca meczu 2";
  expect(await unknownIn(["Ash,Elm", "Bay,Cove", final])).toEqual([final]);
  expect(await unknownIn(["Ash,Elm,Semi-final", "Bay,Cove,Semi-final", "Ash,Galip 2,Final"], 0.5)).toEqual([
    "Ash,Galip 2",
  ]);
  expect(await unknownIn(["Ash,Play-off D,1,A", "QF1,QF2"])).toHaveLength(2);
});

test.each([
  [["3A,3B", "3B,4A", "4A,3A", "3A,4A,Final"]],
  [["Team 1,Team 2,Semi-final", "Team 3,Team 4,Semi-final", "Team 1,Team 4,Final"]],
  [["Ash,Elm", "Ash,Town 2", "Town 3,Ash"]],
  [["Ash,Elm,Quarter-final", "Oak,Schalke 04,Semi-final", "Bay,1860 München,Semi-final"]],
  [["Team Void,Elm"]],
])("the sides of %j are teams", async (rows) => {
  const matches = await shaped(rows);
  expect(matches.filter(({ hasUnknownSide, isUnplayed }) => hasUnknownSide === true || isUnplayed)).toEqual(
    [],
  );
});

test("a league that is called play-offs has no knock-out match", async () => {
  const rows = ["Ash,Elm", "Oak,Bay", "Ash,Oak", "Elm,Bay", "Ash,Bay", "Elm,Oak"];
  const matches = await shaped([...rows.map((sides) => `${sides},Play-offs`), "Elm,Ash,Final round"]);
  expect(matches.filter(({ stage }) => stage !== undefined)).toEqual([]);
});

test("sides that meet twice in a round play one tie, and a leg alone decides nothing", async () => {
  const matches = await shaped([
    "Ash,Elm,Semi-final",
    "Elm,Ash,Semi-final",
    "Oak,Bay,Semi-final 2nd leg",
    "Ash,Oak,Final",
  ]);
  expect(matches.map(({ stage, foundTie }) => `${stage} ${foundTie?.leg ?? "-"}`)).toEqual([
    "series 1",
    "series 2",
    "series -",
    "cup -",
  ]);
  expect(matches[0]?.foundTie?.ref).toBe(matches[1]?.foundTie?.ref);
});

test("stand-ins that share their names do not form another group", async () => {
  const rest = ["Birinci,İkinci", "Birinci,Üçüncü", "İkinci,İkinci", "Galip 7,Galip 8"];
  expect(await unknownIn([...GROUPS, ...rest])).toEqual(rest);
});

const EARLIER = ["Ash,Fir,1", "Elm,Yew,1"];
const SEMI = "Ash,Elm,Semi-final";
const QUARTERS = ["Ash,Elm", "Oak,Bay", "Cove,Dune", "Lea,Moor"].map((sides) => `${sides},Quarter-final`);

test.each([
  ["alone", [SEMI], "cup", "cup"],
  ["alone in a final", ["Ash,Elm,Final"], "cup", "cup"],
  ["at the end of a list", [...EARLIER, SEMI], "cup", "cup"],
  ["at its start", [SEMI, "TBD,TBD,Final"], "cup", "cup"],
  ["in a stage that is called Knockout", [`${SEMI},,Knockout`], "cup", "cup"],
  ["again under another label", [...EARLIER, SEMI, "Elm,Ash,Return", "TBD,TBD,Final"], "cup", "cup"],
  ["before a postponed leg", [SEMI, "Elm,Ash,Semi-final,,,,postponed"], "series", "series"],
  ["twice in play-offs", ["Ash,Elm,Playoffs Matchday 1", "Elm,Ash,Playoffs Matchday 2"], "series", "series"],
  ["in the first round of a national cup", ["Ash,Elm,1. Runde,,,,,DFB-Pokal"], "cup", "cup"],
  ["in a whole plan", [...EARLIER, SEMI, "TBD,TBD,Final"], "knockOut", "knockOut"],
  ["with the stage knockOut", [`${SEMI},,knockOut`], "knockOut", "knockOut"],
  ["on neutral ground", [`${SEMI},,,yes`], "knockOut", "knockOut"],
  ["in the final of a season", [...EARLIER, "Ash,Elm,Final"], "cup", "knockOut"],
  ["early in a cup of single matches", [...EARLIER, ...QUARTERS], "cup", "knockOut"],
])("a match is a whole tie only by evidence: sides that meet %s", async (_, rows, inSheet, published) => {
  const at = rows.findIndex((row) => row.startsWith("Ash,Elm"));
  expect((await shaped(rows))[at]?.stage).toBe(inSheet);
  expect((await shaped(rows, -1, "published"))[at]?.stage).toBe(published);
});

test.each(["round", "stage", "group"])(
  "a knock-out round under %s may have had extra time",
  async (column) => {
    const { matches } = await readSourceFile(
      `home,away,score,${column}\nAsh,Elm,2-1,Octavos\nOak,Bay,2-1,Grupo A`,
    );
    expect(matches.map(({ counts }) => counts)).toEqual(["perhapsExtraTime", undefined]);
  },
);
