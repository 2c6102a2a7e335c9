// Markets and their outcomes in the reader's language. The servers name them in English.
import type { Game } from "@quorumbook/client";
import { strings } from "../strings.ts";

type Market = Pick<Game, "id" | "question" | "fixtureId" | "type" | "line" | "period">;

/** `Total goals, first half`: what the markets of one type and period have in common. */
export function marketName({ question, type, line = 1, period }: Market): string {
  if (type === undefined) return question;
  const name = type === "outright" && line > 1 ? strings.markets.top(line) : strings.markets.types[type];
  return period === undefined ? name : strings.markets.firstHalf(name);
}

/** `Result, Arsenal – Chelsea`, or the question of a game without a fixture. */
export function gameName(game: Market): string {
  if (game.fixtureId === undefined) return game.question;
  return `${marketName(game)}, ${game.question.slice(0, game.question.lastIndexOf(": "))}`;
}

export function outcomeName({ type }: Pick<Market, "type">, label: string): string {
  if (type === undefined || type === "outright") return label;
  const { words } = strings.markets;
  const english = /^(?:Yes|No|Any other)$|^(?:Over|Under)(?= \d)|\b[Dd]raw\b| or /g;
  return label.replace(english, (word) => words[word as keyof typeof words]);
}

export function pathOf({ id, fixtureId }: Pick<Market, "id" | "fixtureId">): string {
  return fixtureId === undefined ? `/games/${id}` : `/matches/${fixtureId}`;
}
