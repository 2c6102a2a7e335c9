// What the book reads from the names of teams, and from the dates of a competition.

import { describe, expect, test } from "vitest";
import { seasonsOfStarts } from "../../src/markets/calendar.ts";
import { readLeague, readSide, teamKeyOf } from "../../src/markets/name-keys.ts";
import { isPlaceholder } from "../../src/markets/placeholders.ts";

describe("names", () => {
  test("a side is the men's first team, unless its name or its competition says otherwise", () => {
    expect(teamKeyOf("North", "League").group).toBe("");
    expect(teamKeyOf("North U19", "League").group).toBe("u19");
    expect(teamKeyOf("North", "WSL").group).toBe("women");
  });

  test.each(["", "?"])("the name %j has no words, so it is its own key", (name) => {
    expect(readSide(name).key).toBe(name);
    expect(readLeague(name).key).toBe(name);
  });

  test("a name has the same key when it is first read as when it is remembered", () => {
    // Keys are remembered for the life of the process, so the name must be new in each run.
    const number = process.hrtime.bigint();
    expect(teamKeyOf(`North ${number} FC`).key).toBe(`north ${number}`);
    expect(teamKeyOf(`North ${number} FC`).key).toBe(`north ${number}`);
  });

  test("an empty name, TBD and W49 stand for teams that are not known yet", () => {
    expect(["", "TBD", "W49", "Wales"].filter(isPlaceholder)).toEqual(["", "TBD", "W49"]);
  });
});

describe("seasons", () => {
  test("a league that never pauses plays through one 1 July, and begins a new season on the next", () => {
    const monthly = Array.from({ length: 14 }, (_, month) => Date.UTC(2027, 5 + month, 1));
    const seasons = seasonsOfStarts(monthly);
    const days = ["2027-06-01", "2027-07-01", "2028-06-01", "2028-07-01"];
    expect(days.map((day) => seasons.get(Date.parse(day)))).toEqual([
      "2027/28",
      "2027/28",
      "2027/28",
      "2028/29",
    ]);
  });

  test("two seasons in one year have different names", () => {
    const starts = ["2027-06-12", "2027-07-10", "2027-09-18"].map(Date.parse);
    expect([...seasonsOfStarts(starts).values()]).toEqual(["2027", "2027", "2027 (2)"]);
  });
});
