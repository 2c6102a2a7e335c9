// Markets and their outcomes in the reader's language. The servers name them in English.
import { SPORT } from "@quorumbook/betting-core/internal";
import type { Game, Sport } from "@quorumbook/client";
import { strings } from "../strings/first-load.ts";

type Market = Pick<Game, "id" | "question" | "fixtureId" | "type" | "line" | "period">;

/** `Total goals, first half`: what the markets of one type and period have in common. */
export function marketName({ question, type, line = 1, period }: Market): string {
  if (type === undefined) return question;
  const name = type === "outright" && line > 1 ? strings.markets.top(line) : strings.markets.types[type];
  return period === "firstHalf" ? strings.markets.firstHalf(name) : name;
}

/** Which score decides a market: `90 minutes`, `with overtime`. */
export function countedText({ type, period }: Pick<Market, "type" | "period">, sport: Sport): string {
  const words = strings.markets.counts;
  const { counts, decidedBy } = SPORT[sport].score;
  const unit = counts === "games" || counts === "sets" || counts === "maps" ? words[counts] : undefined;
  if (decidedBy === "winner" && period === undefined) return words.official;
  if (type === "outright" || type === "winner")
    return sport === "football"
      ? words.toTheEnd
      : decidedBy === "sets"
        ? words.sets
        : (unit ?? words.withOvertime);
  if (period !== undefined) return words[period];
  return sport === "football" ? words.ninety : (unit ?? words.regularTime);
}

/** `Arsenal – Chelsea`, or the question of a game without a fixture. */
export function matchName({ question, fixtureId }: Pick<Market, "question" | "fixtureId">): string {
  return fixtureId === undefined ? question : question.slice(0, question.lastIndexOf(": "));
}

/** `Arsenal`, or `Yes · Both teams to score` where the outcome alone does not say enough. */
export function pickName(game: Market, label: string): string {
  const { type = "outright", period, line = 1 } = game;
  const speaks =
    ["1x2", "winner", "doubleChance", "total"].includes(type) || (type === "outright" && line === 1);
  const name = outcomeName(game, label);
  return speaks && period !== "firstHalf" ? name : `${name} · ${marketName(game)}`;
}

/** `Result, Arsenal – Chelsea`, or the question of a game without a fixture. */
export function gameName(game: Market): string {
  if (game.fixtureId === undefined) return game.question;
  return `${marketName(game)}, ${matchName(game)}`;
}

export function outcomeName({ type }: Pick<Market, "type">, label: string): string {
  if (type === undefined || type === "outright" || type === "winner") return label;
  const { words } = strings.markets;
  const english = /^(?:Yes|No|Any other)$|^(?:Over|Under)(?= \d)|\b[Dd]raw\b| or /g;
  if (/^\d+-\d+$/.test(label)) return label.replace("-", "–");
  // A line is written as the reader writes odds.
  return label
    .replace(english, (word) => words[word as keyof typeof words])
    .replace(/\d+\.\d+$/, (line) => Number(line).toLocaleString());
}

export function pathOf({ id, fixtureId }: Pick<Market, "id" | "fixtureId">): string {
  return fixtureId === undefined ? `/games/${id}` : `/matches/${fixtureId}`;
}
