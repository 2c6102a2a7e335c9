// What a list of goals proves, at the edges of each half. `1:0@90p` is a penalty in minute 90.
import { expect, test } from "vitest";
import { contradictsHalfTime, provenResult } from "../src/formats/openligadb-goals.ts";
import type { Score } from "../src/match.ts";

function matchOf(list: string) {
  const goals = list.split(" ").map((goal) => {
    const [scoreTeam1, scoreTeam2, matchMinute] = (goal.match(/\d+/g) ?? []).map(Number);
    return { scoreTeam1, scoreTeam2, matchMinute, isPenalty: goal.endsWith("p") };
  });
  return { goals };
}

test.each<[string, Score, boolean]>([
  ["0:1@45", [0, 0], true],
  ["0:1@46", [0, 0], false],
  ["0:1@59", [0, 1], false],
  ["0:1@60", [0, 1], true],
  ["0:0@60", [0, 1], false],
])("%s contradicts %j at half time: %s", (goals, score, expected) => {
  expect(contradictsHalfTime(matchOf(goals), score)).toBe(expected);
});

test.each<[string, Score, boolean]>([
  ["1:0@90 2:0@90p", [2, 0], true],
  ["1:0@89p 2:0@90p", [2, 0], true],
  ["1:0@90p 2:0@90p", [2, 0], false],
  ["1:0@90 2:0@10", [2, 0], true],
  ["1:0@10 2:0", [1, 0], false],
  ["1:0@10", [2, 0], false],
  ["1:0@10 0:2@20", [0, 2], false],
])("%s proves %j after 90 minutes: %s", (goals, score, isProven) => {
  expect(provenResult(matchOf(goals), score, [])?.score).toEqual(isProven ? score : undefined);
});

test.each([
  ["1:0@105 2:0@110", [0, 0]],
  ["1:0@104 2:0@110", undefined],
  ["1:0@115 2:0@110", undefined],
])("with extra time, %s proves %j after 90 minutes", (goals, score) => {
  const later = [{ resultName: "nach Verlängerung", pointsTeam1: 2, pointsTeam2: 0 }];
  expect(provenResult(matchOf(goals), [2, 0], later)?.score).toEqual(score);
});
