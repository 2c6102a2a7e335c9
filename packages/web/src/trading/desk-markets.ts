// Markets as traders see them.
import { marketNamed } from "@quorumbook/betting-core/internal";
import type { Game } from "@quorumbook/client";
import { desk } from "../strings/desk.ts";

/** Null stands for an outcome that is not offered. */
type Prices = readonly (number | null)[];

/** The chances that the prices stand for, summed, per place: 1.05 is a book of 105 %. */
export function overround(prices: Prices, places = 1): number {
  return prices.reduce<number>((sum, odds) => sum + (odds === null ? 0 : 1 / odds), 0) / places;
}

/** Whether a bettor who backs every outcome wins for sure. @param prices without those of withdrawn outcomes */
export function allowsSureWin(prices: Prices, places = 1): boolean {
  const certain = prices.map((odds) => odds ?? 1);
  return prices.length > 0 && overround(certain, places) < 1 - 1e-9;
}

/** "Total 2.5, first half" */
export function marketTitle({
  type = "outright",
  line,
  period,
}: Pick<Game, "type" | "line" | "period">): string {
  if (type === "outright" && line !== undefined && line > 1) return desk.top(line);
  const title = `${desk.types[type]} ${lineText({ type, ...(line !== undefined && { line }) })}`.trim();
  return period ? `${title}, ${desk.periods[period]}` : title;
}

export function lineText({ type, line }: Pick<Game, "type" | "line">): string {
  const lines = marketNamed(type)?.lines;
  if (line === undefined || typeof lines !== "object") return "";
  if (lines.counts === "headStart") return line > 0 ? `+${line}` : String(line);
  return lines.counts === "goals" ? String(line) : "";
}

/** What the grades make of the outcomes that do not simply lose: "Over 2.25 (half lost), Under 2.25 (half won)". */
export function gradesText({ outcomes }: Pick<Game, "outcomes">, grades: readonly string[]): string {
  if (grades.every((grade) => grade === "void")) return desk.stakesBack;
  const parts = outcomes.flatMap(({ label }, position) => {
    const grade = grades[position] ?? "lost";
    if (grade === "lost" || grade === "void") return [];
    return grade === "won" ? label : `${label} (${(desk.grades[grade] ?? grade).toLowerCase()})`;
  });
  return parts.join(", ") || desk.nobody;
}

/** The full-time market of that type whose first price is nearest to evens. */
export function mainLine(markets: readonly Game[], type: Game["type"]): Game | undefined {
  const distanceFromEvens = ({ outcomes }: Game): number => Math.abs(1 / (outcomes[0]?.odds ?? 1) - 0.5);
  return markets
    .filter((game) => game.type === type && !game.period)
    .sort((a, b) => distanceFromEvens(a) - distanceFromEvens(b))[0];
}

export function isUndecided({ status }: Pick<Game, "status">): boolean {
  return status !== "settled" && status !== "voided";
}

/** Whether a trader can set its prices now. */
export function isPriceable({ status, priceVersion }: Pick<Game, "status" | "priceVersion">): boolean {
  return priceVersion !== undefined && (status === "open" || status === "suspended");
}
