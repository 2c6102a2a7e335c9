// What a game stores of its market: the type, the line and the period. `markets/` says what they mean.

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

/** What a market asks about its fixture. This is an open list: a release may add to it. */
export type MarketType = (typeof MARKET_TYPES)[number];

/** The scores that can grade a market in place of that of regular time. Commands store a period by its position. */
export const PERIODS = ["firstHalf", "withOvertime", "sets"] as const;

/** Which score grades a market. This is an open list: a release may add to it. */
export type Period = (typeof PERIODS)[number];

/** What tells the markets of one fixture apart. */
export interface MarketKind {
  readonly type: MarketType;
  /** In quarters, for all types: -1 is a handicap of -0.25, and 12 is three places. */
  readonly line?: number;
  /** Absent for regular time. */
  readonly period?: Period;
}

/** Each type comes with the first version of the book that knows it. */
export const marketTypeLayout: Layout<MarketType> = oneOf(MARKET_TYPES, {
  "1x2": 2,
  winner: 3,
  outright: 2,
  doubleChance: 2,
  handicap: 2,
  europeanHandicap: 2,
  drawNoBet: 2,
  total: 2,
  bothScore: 2,
  correctScore: 2,
  halfFull: 2,
});

/** What the kernel must know about a kind of market to price a game of it. */
export interface GameForm {
  readonly kind: MarketKind | null;
  /** How many outcomes win. */
  readonly places: number;
  /** The assumed chance that stakes go back, in basis points. */
  readonly pushBp: number;
  /** Whether bets can be half won or half lost. */
  readonly hasQuarterLine: boolean;
}

/** One outcome wins, and all others lose. */
export const ONE_WINNER: GameForm = { kind: null, places: 1, pushBp: 0, hasQuarterLine: false };
