// The types of market, and the lines and periods that each takes.

import { type Layout, oneOf } from "../base/bytes/layout.ts";

/** All types of market. Commands store a type by its position: append, never reorder. */
export const MARKET_TYPES = [
  "1x2",
  "doubleChance",
  "drawNoBet",
  "total",
  "handicap",
  "europeanHandicap",
  "bothScore",
  "correctScore",
  "halfFull",
  "outright",
  "winner",
] as const;

/** The scores that can grade a market in place of that of regular time. Commands store a period by its position. */
export const PERIODS = ["firstHalf", "withOvertime", "sets"] as const;

/** Which score grades a market. */
export type Period = (typeof PERIODS)[number];

/** What a market asks about its fixture. */
export type MarketType = (typeof MARKET_TYPES)[number];

export const marketTypeLayout: Layout<MarketType> = oneOf(MARKET_TYPES, {
  "1x2": 2,
  doubleChance: 2,
  drawNoBet: 2,
  total: 2,
  handicap: 2,
  europeanHandicap: 2,
  bothScore: 2,
  correctScore: 2,
  halfFull: 2,
  outright: 2,
  winner: 3,
});

/** What tells the markets of one fixture apart. */
export interface MarketKind {
  readonly type: MarketType;
  /** In quarters, for all types: -1 is a handicap of -0.25, and 12 is three places. */
  readonly line?: number;
  /** Absent for regular time. */
  readonly period?: Period;
}

/** A field that cannot be accepted, and why. */
export interface FieldFault {
  readonly path: string;
  readonly message: string;
}

/** Quarters in one goal or one place. */
export const QUARTERS = 4;

const DEFAULT_LINES: Partial<Record<MarketType, number>> = { correctScore: 3 * QUARTERS, outright: QUARTERS };

/** The line in quarters, with the default of the type; 0 for types without a line. */
export function lineOf(kind: MarketKind): number {
  return kind.line ?? DEFAULT_LINES[kind.type] ?? 0;
}

/** The kind as the book stores it: with its default line and without other fields. */
export function normalKind({ type, period, line = DEFAULT_LINES[type] }: MarketKind): MarketKind {
  // Adding 0 turns -0 into 0, as the codec does.
  return { type, ...(line !== undefined && { line: line + 0 }), ...(period !== undefined && { period }) };
}

export function isSameKind(one: MarketKind, other: MarketKind): boolean {
  return one.type === other.type && lineOf(one) === lineOf(other) && one.period === other.period;
}

/** How many outcomes win. */
export function placesOf(kind: MarketKind): number {
  if (kind.type === "outright") return lineOf(kind) / QUARTERS;
  return kind.type === "doubleChance" ? 2 : 1;
}

/** Whether bets can be half won or half lost. */
export function hasQuarterLine(kind: MarketKind): boolean {
  return lineOf(kind) % 2 !== 0;
}

/** The assumed chance that stakes go back, in basis points. A quarter line returns only half of a stake. */
export function defaultPushBp(kind: MarketKind): number {
  if (kind.type !== "drawNoBet" && kind.type !== "total" && kind.type !== "handicap") return 0;
  if (hasQuarterLine(kind)) return 1250;
  return lineOf(kind) % QUARTERS === 0 ? 2500 : 0;
}

/** Why a fixture with so many participants cannot have this market. The path is `type`, `line` or `period`. */
export function kindFault(kind: MarketKind, participants: number): FieldFault | undefined {
  const { type } = kind;
  if (!MARKET_TYPES.includes(type))
    return { path: "type", message: `Must be one of ${MARKET_TYPES.join(", ")}.` };
  if (type !== "outright" && participants !== 2) {
    return { path: "type", message: `The type ${type} needs exactly 2 participants, not ${participants}.` };
  }
  if (kind.period !== undefined && (type === "halfFull" || type === "outright" || type === "winner")) {
    return { path: "period", message: `The type ${type} takes no period.` };
  }
  const rule = brokenLineRule(normalKind(kind), participants);
  return rule === undefined ? undefined : { path: "line", message: `The type ${type} ${rule}.` };
}

function brokenLineRule({ type, line }: MarketKind, participants: number): string | undefined {
  const value = (line ?? Number.NaN) / QUARTERS;
  const within = (least: number, most: number, step: number): string | undefined => {
    if (value >= least && value <= most && value % step === 0) return undefined;
    return `needs a line from ${least} to ${most} in steps of ${step}${line === undefined ? "" : `, not ${value}`}`;
  };
  if (type === "total") return within(0.25, 999.75, 0.25);
  if (type === "handicap") return within(-99.75, 99.75, 0.25);
  if (type === "europeanHandicap") return line === 0 ? "cannot have the line 0: use 1x2" : within(-99, 99, 1);
  if (type === "correctScore") return within(1, 4, 1);
  if (type === "outright") return within(1, participants - 1, 1);
  return line === undefined ? undefined : "takes no line";
}
