import type { Fixture } from "@quorumbook/client";
import { expect, test } from "vitest";
import { bearerOf, crestOf } from "../../src/colours/crest.ts";
import { shortNameOf, withShortNames } from "../../src/matches/play.ts";

function match(participants: string[], ...teams: object[]): Fixture {
  return { participants, ...(teams.length > 0 && { teams }) } as unknown as Fixture;
}

test("labels get the short names, also where one name is a part of the other", () => {
  const derby = match(["Dundee", "Dundee United"], { shortName: "Dee" }, { shortName: "Dundee Utd" });
  expect(withShortNames("Dundee or Dundee United", derby)).toBe("Dee or Dundee Utd");
  expect(withShortNames("Dundee -1.5", match(["Dundee", "Perth"]))).toBe("Dundee -1.5");
});

test("two sides with one short name keep their full names", () => {
  const sisters = match(
    ["Karolina Pliskova", "Kristyna Pliskova"],
    { shortName: "K. Pliskova" },
    { shortName: "K. Pliskova" },
  );
  expect([0, 1].map((side) => shortNameOf(sisters, side))).toEqual(sisters.participants);
});

test("a team has one crest under all its names, in its own colours if it has some", () => {
  const team = { name: "Tottenham Hotspur" };
  const crests = ["Spurs", "Tottenham"].map((name) => crestOf(bearerOf(match([name, "Fulham"], team), 0)));
  expect(crests).toEqual([crestOf(team), crestOf(team)]);
  expect(crestOf({ ...team, colours: ["#123456"] }).field).toBe("#123456");
});
