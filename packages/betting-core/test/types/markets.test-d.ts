// A new type of market, or a new stored word, must not compile until each decision is made. The compiler is the runner.

import { oneOf } from "../../src/kernel/base/bytes/layout.ts";
import type { MarketDeclaration } from "../../src/markets/market-declaration.ts";
import { MARKETS } from "../../src/markets/market-types.ts";
import type { MarketType } from "../../src/kernel/games/market-kind.ts";
import { oneWinner } from "../../src/markets/score-grades.ts";

type WithTrial = Record<MarketType | "cleanSheet", MarketDeclaration>;

const cleanSheet: MarketDeclaration = {
  lines: "none",
  title: () => "Home clean sheet",
  outcomes: () => ["Yes", "No"],
  winners: () => 1,
  gradedBy: "score",
  grade: ([, away]) => oneWinner(2, away === 0 ? 0 : 1),
  canPush: false,
  followsGoals: true,
  isDecided: ({ score: [, away] }) => away > 0,
  isSettled: ([, away]) => away > 0,
  inBuilders: "always",
  shown: { tab: "goals", card: 2 },
};

export const declared: WithTrial = { ...MARKETS, cleanSheet };

// @ts-expect-error: a type that is only listed
export const listed: WithTrial = MARKETS;

/** The decisions that a declaration could leave out. */
type Skippable = {
  [Name in keyof MarketDeclaration]-?: Omit<MarketDeclaration, Name> extends MarketDeclaration ? Name : never;
}[keyof MarketDeclaration];

export const noneIsSkippable: [Skippable] extends [never] ? true : Skippable = true;

// @ts-expect-error: a type in no tab
export const hidden: MarketDeclaration = { ...cleanSheet, shown: { card: 1 } };

// @ts-expect-error: a stored word without its version
export const word = oneOf(["hand", "feed", "model"], { hand: 3, feed: 3 });
