import type { PointsGame } from "@quorumbook/client";

export const en = {
  points: (points: string) => `${points} ${points === "1" ? "pt" : "pts"}`,
  pointsShort: "Pts",
  pointsTitle: "Points",
  right: "Correct",
  saved: (count: number, all: number) => `${count} of ${all} saved`,
  missing: (count: number) => `${count} to pick`,
  allPicked: "all picked",
  saving: "saving…",
  notSaved: "Not saved",
  stuck: (count: number) => `${count} not saved yet. Keep this page open while we retry.`,
  unconfirmed: "Pick not confirmed before the match started",
  afterStart: "Your last change was made after the match started, so it does not count.",
  opens: (time: string) => `Picks will open by ${time}`,
  ahead: (time: string) => `You can pick early. The points on offer will be set by ${time}.`,
  elsewhere: (count: number) => `${count} left in other rounds`,
  until: (time: string) => `until ${time}`,
  joker: "Joker",
  jokerLeft: "★ doubles points",
  through: "Who goes through?",
  scoreOf: (side: string) => `${side} score`,
  yourPick: "Your pick",
  noPick: "No pick",
  toCome: "Still to come",
  moved: "Rescheduled matches",
  reopened: (time: string, times: number) =>
    `This match was rescheduled on ${time}${times > 1 ? ` (${times} times in total)` : ""} after picks had closed, so members may have seen each other’s picks.`,
  changedSince: (names: string) => `Pick or joker changed since then: ${names}.`,
  corrected: (time: string, before: string) => `Corrected on ${time}. Previous result: ${before}.`,
  questions: "Season questions",
  noRound: "This season has no matches yet. Its first round will appear here.",
  nobody: "No picks have been scored yet.",
  asItStands: (rank: number, all: number) => `As it stands, you are ranked ${rank} of ${all}`,
  finished: (rank: number, all: number) => `Final position: ${rank} of ${all}`,
  behind: (points: string, name: string) => `${points} behind ${name}`,
  adjustments: "Points adjustments",
  newSeason: (season: number) =>
    `Season ${season} has begun. You have no picks for these matches. If you had made some, they were cleared, so please pick again.`,
  pickStays: "Your pick stands until the match is played or called off.",
  share: "Share as image",
  states: {
    waiting: "Not open yet",
    postponed: "Postponed",
    off: "Called off",
  },
  how: {
    result: ({ cap }: PointsGame) =>
      `Pick a home win (1), a draw (X) or an away win (2). A correct pick earns the points shown, which are based on the odds and capped at ${cap}.`,
    score: ({ exact, difference, winner }: PointsGame) =>
      `You get ${exact} ${exact === 1 ? "point" : "points"} for the exact score, ${difference} for the correct goal difference or ${winner} for the correct winner. A draw with the wrong score earns ${winner}.`,
    extras: ({ through }: PointsGame) =>
      `In a knockout match, a note says which result counts. In football, extra time and penalties do not. Correctly picking who goes through earns ${through} extra ${through === 1 ? "point" : "points"}.`,
    joker: "The joker ★ doubles your points for one match each round.",
    ties: "Ties are broken by the number of rounds won.",
    change: "Your pick stays private and can be changed until the match starts.",
  },
};
