import { expect, test } from "vitest";
import { shortNameOf } from "../../src/features/teams/looks.ts";
import { competitionKeyOf, readLeague, readSide, seasonOf, teamKeyOf } from "../../src/markets/name-keys.ts";
import { DAY } from "../fixtures.ts";

// Books find their teams by these keys, so a released row of these tables never changes.
test.each([
  ["Aston Villa FC", "", "aston villa", ""],
  ["A.F.C.  Bournemouth", "", "bournemouth", ""],
  ["Brighton & Hove Albion", "", "brighton hove albion", ""],
  ["Brighton and Hove Albion", "", "brighton hove albion", ""],
  ["Atlético–Madrid", "", "atletico madrid", ""],
  ["BRØNDBY", "", "brondby", ""],
  ["Newell’s Old Boys", "", "newells old boys", ""],
  ["ΠΑΟΚ", "", "παοκ", ""],
  ["浦和レッズ", "", "浦和レッズ", ""],
  ["Bayern II", "", "bayern ii", ""],
  ["FC", "", "fc", ""],
  ["???", "", "???", ""],
  ["Arsenal Women FC", "", "arsenal", "women"],
  ["Arsenal (W)", "", "arsenal", "women"],
  ["W Connection", "", "w connection", ""],
  ["Arsenal", "Women's Super League", "arsenal", "women"],
  ["Arsenal", "WSL 2027/28", "arsenal", "women"],
  ["Arsenal U-21", "", "arsenal", "u21"],
  ["Arsenal", "Under 18s Cup", "arsenal", "u18"],
  ["Arsenal U19", "Youth League", "arsenal", "u19"],
  ["Arsenal Youth", "", "arsenal", "youth"],
  ["Wolfsburg U17", "Frauen-Pokal", "wolfsburg", "women u17"],
])("the side %s in %j has the key %s in the group %j", (name, competition, key, group) => {
  expect(teamKeyOf(name, competition)).toEqual({ key, group });
});

test.each([
  ["Premier League 2027/28", "premier league", "", "2027/28"],
  ["1. Fußball-Bundesliga 2027/2028", "1 fussball bundesliga", "", "2027/28"],
  ["Euro 2028", "euro", "", "2028"],
  ["2027–28 Liga F", "liga f", "women", "2027/28"],
  ["2028", "2028", "", "2028"],
  ["Ligue 1", "ligue 1", "", "1969/70"],
])("the competition %s has the key %s in the group %j, and the season %s", (name, key, group, season) => {
  expect(competitionKeyOf(name)).toEqual({ key, group });
  expect(seasonOf({ competition: name, startsAt: 0 })).toBe(season);
});

test.each([
  ["Women Stars FC", "stars", true, ""],
  ["Youth Stars", "stars", false, "youth"],
  ["Stars U19", "stars", false, "u19"],
  ["F.C.", "fc", false, ""],
  ["???", "???", false, ""],
])("the side %s says %s by itself", (name, key, isWomen, age) => {
  expect(readSide(name)).toEqual({ key, isWomen, age });
});

test.each([
  ["Women Cup", "women cup", true],
  ["NWSL", "nwsl", true],
  ["Cup!", "cup", false],
  ["???", "???", false],
])("the competition %s says %s by itself", (name, key, isWomen) => {
  expect(readLeague(name)).toMatchObject({ key, isWomen });
});

test("a season that nobody names begins on the first of July, in every year until 2100", () => {
  for (let year = 1970; year < 2100; year++) {
    const july = Date.UTC(year, 6, 1);
    const firstYears = [july - 1, july, july + 200 * DAY].map((startsAt) =>
      Number.parseInt(seasonOf({ competition: "Cup", startsAt })),
    );
    expect(firstYears).toEqual([year - 1, year, year]);
  }
});

test("a season that was given counts before the competition's name", () => {
  const fixture = { competition: "Cup 2020", startsAt: 0 };
  expect(seasonOf({ ...fixture, season: "2027-2028" })).toBe("2027/28");
  expect(seasonOf({ ...fixture, season: "Spring" })).toBe("Spring");
});

test.each([
  ["Manchester United FC", "Man Utd"],
  ["Manchester City", "Man City"],
  ["Manchester City Women", "Man City Women"],
  ["Brighton & Hove Albion FC", "Brighton"],
  ["Wolverhampton Wanderers FC", "Wolverhampton"],
  ["AFC Bournemouth", "Bournemouth"],
  ["RCD Espanyol de Barcelona", "Espanyol"],
  ["Real Madrid CF", "Real Madrid"],
  ["Bayer 04 Leverkusen", "B. Leverkusen"],
  ["Los Angeles Lakers", "L. A. Lakers"],
  ["Leeds United", "Leeds United"],
  ["AFC Wimbledon", "AFC Wimbledon"],
  ["Newcastle United", "Newcastle Utd"],
  ["Leeds United FC", "Leeds United"],
  ["Wigan Albion FC", "Wigan Albion"],
  ["St Johnstone Rovers", "St J. Rovers"],
  ["Rio Grande Valley", "R. G. Valley"],
  ["FC Barcelona", "FC Barcelona"],
  ["Panathinaikosssss", "Panathinaikosssss"],
])("%s is %s for short", (name, short) => {
  expect(shortNameOf(name)).toBe(short);
});

test.each([
  ["Czech Republic", "Czechia"],
  ["Korea Republic Women", "South Korea Women"],
  ["Solomon Islands", "Solomon Is."],
  ["Faroe Islands", "Faroe Islands"],
  ["Bosnia and Herzegovina", "Bosnia"],
])("the country %s is not abbreviated like a club", (name, short) => {
  expect(shortNameOf(name)).toBe(short);
});
