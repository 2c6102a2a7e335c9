// A field is not believed if another field of the same answer contradicts it.
import { expect, test } from "vitest";
import { readSourceFile, resultInWords } from "../src/index.ts";

const date = "2027-07-01T19:00:00Z";
const goals = (home: number, away: number) => ({ home, away });
const footballData = (score: object) => ({
  utcDate: date,
  status: "FINISHED",
  score: { duration: "REGULAR", fullTime: goals(3, 2), ...score },
});
const apiFootball = (short: string, score: object, teams = {}) => ({
  response: [{ fixture: { date, status: { short } }, teams, goals: goals(3, 2), score }],
});
const espn = (period: number, winner: boolean) => {
  const competitors = [
    { homeAway: "home", score: "3" },
    { homeAway: "away", score: "2", winner },
  ];
  const status = { period, type: { name: "STATUS_FULL_TIME", completed: true } };
  return { leagues: [{ uid: "s:600~l:1" }], events: [{ date, status, competitions: [{ competitors }] }] };
};
const openfootball = (minute: number) => ({
  matches: [{ team1: "A", date: "2027-07-01", score: { ft: [1, 0] }, goals1: [{ minute }] }],
});
const openLigaDb = (scoreTeam1: number) => ({
  matchID: 1,
  matchDateTimeUTC: date,
  matchIsFinished: true,
  matchResults: [{ resultTypeID: 2, pointsTeam1: 3, pointsTeam2: 2 }],
  goals: [{ scoreTeam1, scoreTeam2: 2 }],
});
const EXTRA_TIME = "final 2-2, 3-2 with overtime";

test.each([
  ["an extra-time goal in a match called regular", footballData({ extraTime: goals(1, 0) }), EXTRA_TIME],
  ["such a goal that no draw explains", footballData({ extraTime: goals(0, 1) }), "extra_time"],
  ["parts that do not add up", footballData({ regularTime: goals(2, 2) }), "contradiction"],
  ["a draw at 3-2", footballData({ winner: "DRAW" }), "contradiction"],
  [
    "a winner who lost the shoot-out",
    footballData({ regularTime: goals(0, 0), penalties: goals(3, 2), winner: "AWAY_TEAM" }),
    "contradiction",
  ],
  [
    "full time with extra time",
    apiFootball("FT", { fulltime: goals(2, 2), extratime: goals(1, 0) }),
    EXTRA_TIME,
  ],
  [
    "a goal in both parts",
    apiFootball("AET", { fulltime: goals(3, 2), extratime: goals(1, 0) }),
    "contradiction",
  ],
  [
    "a winner with fewer goals",
    apiFootball("FT", { fulltime: goals(3, 2) }, { away: { winner: true } }),
    "contradiction",
  ],
  ["full time after two periods", espn(2, false), "final 3-2"],
  ["full time after four", espn(4, false), "extra_time"],
  ["a scoreboard's winner with fewer goals", espn(2, true), "contradiction"],
  ["a goal in added time", openfootball(97), "final 1-0"],
  ["a goal in minute 118 of 90", openfootball(118), "contradiction"],
  ["a list of goals that ends early", openLigaDb(2), "final 3-2"],
  ["one that goes beyond the result", openLigaDb(4), "contradiction"],
])("%s is read as its parts allow", async (_, json, read) => {
  const [{ result, faults } = {}] = (await readSourceFile(JSON.stringify(json))).matches;
  expect(result ? resultInWords(result, []) : faults?.[0]?.code).toBe(read);
});

const RESULT_NAMES = ["Halbzeit", "Endergebnis", "nach Verlängerung", "nach Elfmeterschießen"];

// A goal is its score and its minute, with p for a penalty.
test.each([
  ["1-0 2-1", "2-1@88 1-0@10 1-1@50", { score: [2, 1], halfTime: [1, 0] }],
  ["0-1 0-2", "0-1@74 0-2@81", { score: [0, 2] }],
  ["1-0 2-0", "1-0@6 2-0@26", { score: [2, 0] }],
  ["1-0 1-0 1-0 1-0", "1-0@47", { score: [1, 0], halfTime: [1, 0] }],
  ["- 0-0 1-0", "1-0@95", { score: [0, 0], scoreAfterOvertime: [1, 0] }],
  ["- 1-0 1-0", "1-0@110", { score: [0, 0], scoreAfterOvertime: [1, 0] }],
  ["- 3-4 0-0 3-4", "1-0@0p", { score: [0, 0], winner: 2 }],
  ["- 1-0 1-0 4-3", "1-0@5", { score: [1, 0] }],
  ["- 1-0 1-0", "1-0@95", undefined],
  ["- 1-0", "1-0@110", undefined],
  ["- 1-0", "1-0@0", undefined],
  ["- 2-0", "2-0@30", undefined],
  ["- 2-0", "1-0@90p 2-0@90p", undefined],
  ["- 3-0 1-0", "1-0@30", undefined],
])("OpenLigaDB's cup results %s with the goals %s prove %j", async (results, scored, proven) => {
  const match = {
    ...openLigaDb(0),
    group: { groupName: "Achtelfinale" },
    matchResults: results.split(" ").flatMap((score, at) => {
      const [pointsTeam1, pointsTeam2] = score.split("-").map(Number);
      return score === "-"
        ? []
        : { resultTypeID: at + 1, resultName: RESULT_NAMES[at], pointsTeam1, pointsTeam2 };
    }),
    goals: scored.split(" ").map((goal) => {
      const [scoreTeam1, scoreTeam2, matchMinute] = goal.split(/\D/).map(Number);
      return { scoreTeam1, scoreTeam2, matchMinute, isPenalty: goal.endsWith("p") };
    }),
  };
  const [{ result, counts } = {}] = (await readSourceFile(JSON.stringify(match))).matches;
  expect(counts === undefined ? result : undefined).toEqual(proven && { state: "final", ...proven });
});
