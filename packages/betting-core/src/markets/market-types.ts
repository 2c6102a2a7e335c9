// Every type of market, declared once.

import type { MarketType } from "../kernel/games/market-kind.ts";
import type { MarketDeclaration } from "./market-declaration.ts";
import { allGraded, gradeLead, oneWinner, resultPosition } from "./score-grades.ts";
import { SPORT } from "./sport.ts";

const one = (): number => 1;
const notBeforeTheEnd = (): boolean => false;
const eachParticipant = (participants: readonly string[]): string[] => [...participants];

/** The page shows the types of one card in this order. */
export const MARKETS: Readonly<Record<MarketType, MarketDeclaration>> = {
  "1x2": {
    lines: "none",
    title: () => "Result",
    outcomes: results,
    winners: one,
    gradedBy: "score",
    grade: ([home, away]) => oneWinner(3, resultPosition(home - away)),
    canPush: false,
    followsGoals: false,
    isDecided: notBeforeTheEnd,
    isSettled: notBeforeTheEnd,
    inBuilders: "always",
    shown: { tab: "main", card: 1 },
  },
  winner: {
    lines: "none",
    title: (_, sport) => SPORT[sport].winnerTitle,
    outcomes: eachParticipant,
    winners: one,
    gradedBy: "winner",
    grade: ([home, away]) => gradeLead(home - away),
    canPush: false,
    followsGoals: false,
    isDecided: notBeforeTheEnd,
    isSettled: notBeforeTheEnd,
    inBuilders: "never",
    shown: { tab: "main", card: 1 },
  },
  outright: {
    lines: { counts: "places", least: 1, most: (participants) => participants - 1, step: 1, usual: 1 },
    title: (places) => (places === 1 ? "Winner" : `Top ${places}`),
    outcomes: eachParticipant,
    winners: (places) => places,
    gradedBy: "order",
    grade: () => undefined,
    canPush: false,
    followsGoals: false,
    isDecided: notBeforeTheEnd,
    isSettled: notBeforeTheEnd,
    inBuilders: "never",
    shown: { tab: "main", card: 1 },
  },
  doubleChance: {
    lines: "none",
    title: () => "Double chance",
    outcomes: ([home = "", away = ""]) => [`${home} or draw`, `${home} or ${away}`, `Draw or ${away}`],
    winners: () => 2,
    gradedBy: "score",
    grade: ([home, away]) => allGraded(3, "won").with(2 - resultPosition(home - away), "lost"),
    canPush: false,
    followsGoals: false,
    isDecided: notBeforeTheEnd,
    isSettled: notBeforeTheEnd,
    inBuilders: "always",
    shown: { tab: "main", card: 2, inFirstHalf: 1 },
  },
  handicap: {
    lines: { counts: "headStart", least: -99.75, most: () => 99.75, step: 0.25 },
    title: (line) => `Handicap ${signed(line)}`,
    outcomes: ([home = "", away = ""], line) => [`${home} ${signed(line)}`, `${away} ${signed(-line)}`],
    winners: one,
    gradedBy: "score",
    grade: ([home, away], line) => gradeLead(home - away + line),
    canPush: true,
    followsGoals: false,
    isDecided: notBeforeTheEnd,
    isSettled: notBeforeTheEnd,
    inBuilders: "atHalfLines",
    shown: { tab: "handicap", card: 1, inFirstHalf: 2 },
  },
  europeanHandicap: {
    lines: { counts: "headStart", least: -99, most: () => 99, step: 1, atZero: "1x2" },
    title: (line) => `European handicap ${signed(line)}`,
    outcomes: ([home = "", away = ""], line) => [
      `${home} ${signed(line)}`,
      `Draw ${signed(line)}`,
      `${away} ${signed(-line)}`,
    ],
    winners: one,
    gradedBy: "score",
    grade: ([home, away], line) => oneWinner(3, resultPosition(home - away + line)),
    canPush: false,
    followsGoals: false,
    isDecided: notBeforeTheEnd,
    isSettled: notBeforeTheEnd,
    inBuilders: "always",
    shown: { tab: "handicap", card: 2 },
  },
  drawNoBet: {
    lines: "none",
    title: () => "Draw no bet",
    outcomes: eachParticipant,
    winners: one,
    gradedBy: "score",
    grade: ([home, away]) => gradeLead(home - away),
    canPush: true,
    followsGoals: false,
    isDecided: notBeforeTheEnd,
    isSettled: notBeforeTheEnd,
    inBuilders: "never",
    shown: { tab: "handicap", card: 2, inFirstHalf: 1 },
  },
  total: {
    lines: { counts: "goals", least: 0.25, most: () => 999.75, step: 0.25 },
    title: (line) => `Total ${line}`,
    outcomes: (_, line) => [`Over ${line}`, `Under ${line}`],
    winners: one,
    gradedBy: "score",
    grade: ([home, away], line) => gradeLead(home + away - line),
    canPush: true,
    followsGoals: true,
    isDecided: ({ score: [home, away] }, line) => home + away >= line,
    isSettled: ([home, away], line) => home + away > line,
    inBuilders: "atHalfLines",
    shown: { tab: "goals", card: 1, inMain: 1 },
  },
  bothScore: {
    lines: "none",
    title: () => "Both score",
    outcomes: () => ["Yes", "No"],
    winners: one,
    gradedBy: "score",
    grade: ([home, away]) => oneWinner(2, home > 0 && away > 0 ? 0 : 1),
    canPush: false,
    followsGoals: true,
    isDecided: ({ score: [home, away] }) => home > 0 && away > 0,
    isSettled: ([home, away]) => home > 0 && away > 0,
    inBuilders: "always",
    shown: { tab: "goals", card: 2, inFirstHalf: 1 },
  },
  correctScore: {
    lines: { counts: "listedScores", least: 1, most: () => 4, step: 1, usual: 3 },
    title: () => "Correct score",
    outcomes(_, line) {
      const goals = Array.from({ length: line + 1 }, (__, count) => `${count}`);
      return [...pairs(goals, "-"), "Any other"];
    },
    winners: one,
    gradedBy: "score",
    grade([home, away], line) {
      const side = line + 1;
      return oneWinner(side * side + 1, home < side && away < side ? home * side + away : side * side);
    },
    canPush: false,
    followsGoals: true,
    isDecided({ score: [home, away] }, line, position) {
      const side = line + 1;
      if (Math.max(home, away) >= side) return true;
      return position < side * side && (Math.floor(position / side) < home || position % side < away);
    },
    isSettled: ([home, away], line) => Math.max(home, away) > line,
    inBuilders: "always",
    shown: { tab: "scores", card: 1, inMain: 2, inFirstHalf: 2 },
  },
  halfFull: {
    lines: "none",
    title: () => "Half-time / full-time",
    outcomes: (participants) => pairs(results(participants), " / "),
    winners: one,
    gradedBy: "bothScores",
    grade: ([home, away], _, halfTime) =>
      halfTime && oneWinner(9, 3 * resultPosition(halfTime[0] - halfTime[1]) + resultPosition(home - away)),
    canPush: false,
    followsGoals: false,
    isDecided: ({ halfTime }, _, position) =>
      halfTime !== undefined && Math.floor(position / 3) !== resultPosition(halfTime[0] - halfTime[1]),
    isSettled: notBeforeTheEnd,
    inBuilders: "always",
    shown: { tab: "scores", card: 2 },
  },
};

/** The declaration of a type that comes from outside. Undefined for a game without a type, and for an unknown word. */
export function marketNamed(type: string | undefined): MarketDeclaration | undefined {
  return type !== undefined && Object.hasOwn(MARKETS, type) ? MARKETS[type as MarketType] : undefined;
}

function results([home = "", away = ""]: readonly string[]): string[] {
  return [home, "Draw", away];
}

function signed(line: number): string {
  return line > 0 ? `+${line}` : `${line}`;
}

function pairs(names: readonly string[], separator: string): string[] {
  return names.flatMap((first) => names.map((second) => first + separator + second));
}
