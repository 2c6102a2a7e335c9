// How teams come into the book, and what they take along to another sport.
import { describe, expect, test } from "vitest";
import { unixMillis } from "../../src/index.ts";
import { command, deskWith, match, reason } from "../contract/desk.ts";
import { entryAfter } from "../freezes/played-log.ts";
import { deskOf, put, teamList } from "./teams-desk.ts";

test("an import enters its teams at once, with the looks that it knows", () => {
  const { book, now } = deskWith(match([], { colours: [["#ef0107"], []] }));
  expect(book.teams().items.map(({ colours }) => colours)).toEqual([["#ef0107"], undefined]);
  expect(book.tickDue(unixMillis(now))).toBe(false);
});

test("a raised book enters its old names with the next tick", () => {
  const desk = deskWith(match([]), { version: 3 });
  desk.book.apply(command("expire", { actor: "system" }), { ...entryAfter(desk.book, desk.now), version: 4 });
  desk.tick(desk.now);
  expect(teamList(desk)).toEqual(["Arsenal", "Chelsea"]);
  expect(desk.book.tickDue(unixMillis(desk.now))).toBe(false);
});

test("3A is a team only in a league", () => {
  const desk = deskOf("1A v 2B");
  put(desk, "3A v 3B", { stage: "league" });
  expect(teamList(desk)).toEqual(["3A", "3B"]);
});

test("a team with 31 aliases can be joined by one more team", () => {
  const desk = deskOf("North v South", "Nord v South");
  for (let count = 1; count <= 31; count++)
    desk.accept("joinTeams", { teamId: 1, name: `N${"o".repeat(count)}`, reason });
  expect(desk.answer("joinTeams", { teamId: 1, otherId: 3, reason })).toBe("accepted");
});

test("a team cannot be joined by its last opponent, however often that has played since", () => {
  const desk = deskOf("North v South", ...Array.from({ length: 100 }, () => "South v East"));
  expect(desk.refusal("joinTeams", { teamId: 1, otherId: 2, reason })).toMatchObject({ path: "otherId" });
});

describe("a fixture that gets another sport", () => {
  const sport = "basketball";

  function known(version = 5) {
    const desk = deskWith(undefined, { version });
    put(desk, "North v South", { teams: [{ shortName: "NTH" }, {}] });
    for (const name of ["Nord", "Norte"]) desk.accept("joinTeams", { teamId: 1, name, reason });
    desk.accept("setCompetition", { sport: "football", name: "Liga", sameAs: 1, reason });
    const moves = (sides: string): string[] => {
      for (const each of ["football", sport]) put(desk, sides, { ref: "moved", name: "Moved", sport: each });
      return teamList(desk).slice(2);
    };
    return { desk, moves };
  }

  test("takes aliases and looks along", () => {
    const { desk, moves } = known();
    expect(moves("North v TBA")).toEqual(["North = Nord = Norte"]);
    expect(desk.book.teams({ sport }).items[0]?.shortName).toBe("NTH");
    expect(desk.book.competitionOf(sport, "Liga")?.name).toBe("League");
  });

  test("leaves alone the names that this sport has", () => {
    const { desk, moves } = known();
    put(desk, "Nord v South", { sport });
    expect(moves("North v South")).toEqual(["Nord", "South", "North = Norte"]);
  });

  test("takes nothing along from an outright, or before version 5", () => {
    expect(known().moves("North v South v East")).toEqual([]);
    expect(known(4).moves("North v South")).toEqual(["North", "South"]);
  });
});
