// The matches on which the sharp customer plays. A scenario says what really happens, and what the desk tells the book.
// To add one, list its moments and put it into `SCENARIOS`.

import type { LiveScore, MarketKind, MatchModel } from "@quorumbook/betting-core";
import { stride } from "@quorumbook/test-support/budget";
import type { Fields } from "../../../betting-core/test/contract/desk.ts";
import {
  meanOf,
  NO_GOAL,
  OVER,
  type Shares,
  type TrueScore,
  type ToCome,
  TrueChances,
} from "./true-chances.ts";

/** A moment in play at which the customer may bet and sell. */
export interface Moment {
  readonly name: string;
  /** The truth, which the customer knows. */
  readonly toCome: ToCome;
  /** The desk's live score at that standing. Without one, the book keeps what it was told before. */
  readonly report?: (standing: TrueScore) => LiveScore;
  /** This much time passes before the moment. */
  readonly waitMs?: number;
}

/** A later match, whose picks the customer combines with those of the first. */
export interface SideMatch {
  readonly fields?: Partial<Fields<"putFixture">>;
  /** Its markets, where their odds follow from the first match. By default its own model prices the usual ones. */
  readonly marketsAfter?: (first: MatchModel) => Fields<"putFixture">["markets"];
  /** What its outcomes are worth once the first match has ended so. By default its own model says, whatever the ending. */
  readonly sharesAfter?: (ending: TrueScore, kind: MarketKind) => readonly Shares[];
}

export interface Scenario {
  readonly name: string;
  /** The customer also plays before the first of these moments, and after the result. */
  readonly moments: readonly Moment[];
  readonly fields?: Partial<Fields<"putFixture">>;
  /** By default there are two, which have nothing to do with the first match. */
  readonly sideMatches?: readonly SideMatch[];
  /** A trader types in the odds that the model would give, so the book gets no chances with them. */
  readonly isByHand?: boolean;
}

export const KICK_OFF: ToCome = { first: 0.45, second: 0.55 };

/** The first half has 3 added minutes. */
function firstHalf(minute: number): Moment {
  return {
    name: `minute ${minute}`,
    toCome: { ...KICK_OFF, first: (KICK_OFF.first * (48 - minute)) / 48 },
    report: ({ score }) => ({ phase: "firstHalf", minute, score }),
  };
}

const HALF_TIME: Moment = {
  name: "half-time",
  toCome: { ...KICK_OFF, first: 0 },
  report: (standing) => ({ phase: "halfTime", minute: 45, ...standing }),
};

/** @param added the announced minutes. Until they are announced, everybody expects 6 */
function secondHalf(minute: number, added?: number): Moment {
  return {
    name: `minute ${minute}`,
    toCome: { first: 0, second: (KICK_OFF.second * (90 + (added ?? 6) - minute)) / 51 },
    report: (standing) => ({
      phase: "secondHalf",
      minute,
      ...standing,
      ...(added !== undefined && { added }),
    }),
  };
}

/** @param waitMinutes the time since the moment before */
function unreported(minute: number, waitMinutes: number): Moment {
  const { name, toCome } = secondHalf(minute);
  return { name, toCome, waitMs: waitMinutes * 60_000 };
}

/** From 12 down to 0, so that less of the match is left at each. */
const ADDED_MINUTES = Array.from({ length: 13 }, (_, less) => 12 - less).filter(
  (_, less) => less % stride(11) === 0,
);
const UP_TO_THE_END = [firstHalf(25), HALF_TIME, secondHalf(75)];

/** The chance that the first leg's home side goes through, by its lead after that leg. */
function qualifies({ score: [home, away] }: TrueScore): Shares {
  return { won: 1 / (1 + 4 ** (away - home)), returned: 0 };
}

/** It has only "To qualify", at the true chances before the first leg, and with 6 % overround. */
const SECOND_LEG: SideMatch = {
  fields: { participants: ["Away 0", "Home 0"], tie: { ref: "tie", leg: 2 } },
  marketsAfter(first) {
    const { won } = meanOf(new TrueChances(first).steps(NO_GOAL, KICK_OFF, OVER), qualifies);
    return [
      {
        type: "winner",
        pricing: { odds: [1 - won, won].map((chance) => 100 * Math.floor(100 / 1.06 / chance)) },
      },
    ];
  },
  sharesAfter(ending) {
    const { won } = qualifies(ending);
    return [1 - won, won].map((chance) => ({ won: chance, returned: 0 }));
  },
};

export const SCENARIOS: readonly Scenario[] = [
  { name: "a match that the model prices", moments: [...UP_TO_THE_END, secondHalf(95, 6)] },
  { name: "a match that a trader prices", moments: [...UP_TO_THE_END, secondHalf(95, 6)], isByHand: true },
  {
    name: "every announced added time",
    moments: [HALF_TIME, ...ADDED_MINUTES.map((added) => secondHalf(90, added))],
  },
  {
    name: "an added time that the desk does not report",
    moments: [
      HALF_TIME,
      ...ADDED_MINUTES.map((added) => ({ ...secondHalf(90), toCome: secondHalf(90, added).toCome })),
    ],
  },
  {
    name: "an added time of the first half that the desk does not report",
    moments: ADDED_MINUTES.filter((added) => added > 0).map((added) => ({
      ...firstHalf(45),
      toCome: { ...KICK_OFF, first: (KICK_OFF.first * added) / 48 },
    })),
  },
  {
    name: "the legs of a tie",
    moments: UP_TO_THE_END,
    fields: { tie: { ref: "tie", leg: 1 } },
    sideMatches: [{}, SECOND_LEG],
  },
  {
    name: "a second half that the desk does not report",
    moments: [HALF_TIME, unreported(46, 16), unreported(89, 43)],
  },
];

/** The first scenario for a book of version 3, which takes no added time and prices on without it. */
export const AT_VERSION_3: Scenario = { name: "an older book", moments: [...UP_TO_THE_END, secondHalf(95)] };
