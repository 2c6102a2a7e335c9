// The kind of a market: its type, line and period.

import { wrong } from "../kernel/base/arguments.ts";
import type { FieldFault } from "../kernel/base/rejected.ts";
import {
  type GameForm,
  MARKET_TYPES,
  type MarketKind,
  type MarketType,
} from "../kernel/games/market-kind.ts";
import type { Lines } from "./market-declaration.ts";
import { marketNamed, MARKETS } from "./market-types.ts";

/** Quarters in one goal or one place. */
export const QUARTERS = 4;

function usualLine(type: MarketType): number | undefined {
  const lines = marketNamed(type)?.lines;
  return typeof lines === "object" && lines.usual !== undefined ? lines.usual * QUARTERS : undefined;
}

/** The line in quarters, with the default of the type; 0 for types without a line. */
export function lineOf(kind: MarketKind): number {
  return kind.line ?? usualLine(kind.type) ?? 0;
}

/** The kind as the book stores it: with its default line and without other fields. */
export function normalKind({ type, period, line = usualLine(type) }: MarketKind): MarketKind {
  // Adding 0 turns -0 into 0, as the codec does.
  return { type, ...(line !== undefined && { line: line + 0 }), ...(period !== undefined && { period }) };
}

export function isSameKind(one: MarketKind, other: MarketKind): boolean {
  return one.type === other.type && lineOf(one) === lineOf(other) && one.period === other.period;
}

/** How many outcomes win. */
export function placesOf(kind: MarketKind): number {
  return marketNamed(kind.type)?.winners(lineOf(kind) / QUARTERS) ?? 1;
}

/** Whether the order of finish grades the market. A game without a kind is such a field of runners too. */
export function isGradedByOrder(kind: MarketKind | null | undefined): boolean {
  return kind === null || kind === undefined || marketNamed(kind.type)?.gradedBy === "order";
}

/** Whether the market asks who won in the end. In a match, a market on the order of finish asks just that. */
export function asksWhoWon({ type }: MarketKind): boolean {
  const gradedBy = marketNamed(type)?.gradedBy;
  return gradedBy === "winner" || gradedBy === "order";
}

/** Whether the half-time score grades the market, alone or with the final score. */
export function needsHalfTime({ type, period }: MarketKind): boolean {
  return period === "firstHalf" || marketNamed(type)?.gradedBy === "bothScores";
}

/** Whether bets can be half won or half lost. */
export function hasQuarterLine(kind: MarketKind): boolean {
  return lineOf(kind) % 2 !== 0;
}

/** The assumed chance that stakes go back, in basis points. A quarter line returns only half of a stake. */
export function defaultPushBp(kind: MarketKind): number {
  if (marketNamed(kind.type)?.canPush !== true) return 0;
  if (hasQuarterLine(kind)) return 1250;
  return lineOf(kind) % QUARTERS === 0 ? 2500 : 0;
}

/** Why a fixture with so many participants cannot have this market. The path is `type`, `line` or `period`. */
export function kindFault(kind: MarketKind, participants: number): FieldFault | undefined {
  if (kind === undefined || kind === null)
    throw wrong("kind", 'a market, such as { type: "total", line: 10 }', kind);
  const { type } = kind;
  if (!MARKET_TYPES.includes(type))
    return { path: "type", message: `Must be one of ${MARKET_TYPES.join(", ")}.` };
  const { gradedBy, lines } = MARKETS[type];
  if (gradedBy !== "order" && participants !== 2) {
    return { path: "type", message: `The type ${type} needs exactly 2 participants, not ${participants}.` };
  }
  if (kind.period !== undefined && gradedBy !== "score") {
    return { path: "period", message: `The type ${type} takes no period.` };
  }
  const rule = brokenLineRule(lines, normalKind(kind).line, participants);
  return rule === undefined ? undefined : { path: "line", message: `The type ${type} ${rule}.` };
}

function brokenLineRule(
  lines: Lines | "none",
  line: number | undefined,
  participants: number,
): string | undefined {
  if (lines === "none") return line === undefined ? undefined : "takes no line";
  const { least, step, atZero } = lines;
  if (line === 0 && atZero !== undefined) return `cannot have the line 0: use ${atZero}`;
  const most = lines.most(participants);
  const value = (line ?? Number.NaN) / QUARTERS;
  if (value >= least && value <= most && value % step === 0) return undefined;
  return `needs a line from ${least} to ${most} in steps of ${step}${line === undefined ? "" : `, not ${value}`}`;
}

export function formOf(kind: MarketKind): GameForm {
  return { kind, places: placesOf(kind), pushBp: defaultPushBp(kind), hasQuarterLine: hasQuarterLine(kind) };
}
