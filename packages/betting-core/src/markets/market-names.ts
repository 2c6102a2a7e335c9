// The question and the outcomes of a market, in words.

import { lineOf, type MarketKind, type MarketType, type Period, QUARTERS } from "./market-kind.ts";
import type { Sport } from "./sport.ts";

const TITLES: Record<MarketType, (line: number, sport: Sport) => string> = {
  "1x2": () => "Result",
  doubleChance: () => "Double chance",
  drawNoBet: () => "Draw no bet",
  total: (line) => `Total ${line}`,
  handicap: (line) => `Handicap ${signed(line)}`,
  europeanHandicap: (line) => `European handicap ${signed(line)}`,
  bothScore: () => "Both score",
  correctScore: () => "Correct score",
  halfFull: () => "Half-time / full-time",
  outright: (places) => (places === 1 ? "Winner" : `Top ${places}`),
  winner: (_, sport) => WINNER_TITLES[sport] ?? "Winner",
};

const WINNER_TITLES: Partial<Record<Sport, string>> = {
  football: "To qualify",
  basketball: "Moneyline",
  americanFootball: "Moneyline",
  iceHockey: "Moneyline",
};

const PERIOD_NAMES: Record<Period, string> = {
  firstHalf: "first half",
  withOvertime: "with overtime",
  sets: "sets",
};

/** Such as `Arsenal – Chelsea: Total 2.5, first half`. */
export function questionOf(kind: MarketKind, fixtureName: string, sport: Sport = "football"): string {
  const title = TITLES[kind.type](lineOf(kind) / QUARTERS, sport);
  return `${fixtureName}: ${title}${kind.period === undefined ? "" : `, ${PERIOD_NAMES[kind.period]}`}`;
}

/** The labels of the outcomes, in the order of their odds and grades. */
export function outcomeNames(kind: MarketKind, participants: readonly string[]): string[] {
  const [home = "", away = ""] = participants;
  const results = [home, "Draw", away];
  const line = lineOf(kind) / QUARTERS;
  switch (kind.type) {
    case "1x2":
      return results;
    case "doubleChance":
      return [`${home} or draw`, `${home} or ${away}`, `Draw or ${away}`];
    case "total":
      return [`Over ${line}`, `Under ${line}`];
    case "handicap":
      return [`${home} ${signed(line)}`, `${away} ${signed(-line)}`];
    case "europeanHandicap":
      return [`${home} ${signed(line)}`, `Draw ${signed(line)}`, `${away} ${signed(-line)}`];
    case "bothScore":
      return ["Yes", "No"];
    case "correctScore":
      return [
        ...pairs(
          Array.from({ length: line + 1 }, (_, goals) => `${goals}`),
          "-",
        ),
        "Any other",
      ];
    case "halfFull":
      return pairs(results, " / ");
    case "drawNoBet":
    case "outright":
    case "winner":
      return [...participants];
    default:
      return kind.type satisfies never;
  }
}

function signed(line: number): string {
  return line > 0 ? `+${line}` : `${line}`;
}

function pairs(names: readonly string[], separator: string): string[] {
  return names.flatMap((first) => names.map((second) => first + separator + second));
}
