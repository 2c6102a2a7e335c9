// The shapes that refusals quote: a match's facts, a leg of a multiple, the state of a payment. They are plain data, and
// the kernel only passes them on.

import type { GameId, Odds } from "./units.ts";

/** Goals of the home side and of the away side. */
export type Score = readonly [number, number];

/** Commands store a state by its position: append, never reorder. */
export const FACTS_STATES = ["halfTime", "final", "abandoned", "postponed"] as const;

/** What happened in a fixture. */
export interface Facts {
  readonly state: (typeof FACTS_STATES)[number];
  /** The score of regular time. In tennis it counts games. */
  readonly score?: Score;
  readonly halfTime?: Score;
  /** The order of finish: participants by their number from 1 on, with those who tie in one group. */
  readonly order?: readonly (readonly number[])[];
  /** The score with extra time or overtime. Without it, `score` counts. */
  readonly scoreAfterOvertime?: Score;
  /** The sets of a tennis match. */
  readonly sets?: Score;
  /** The side that won in the end, 1 or 2, also by a shoot-out or a retirement. */
  readonly winner?: number;
  /** With `final`: a person confirms a score that the sport does not allow, such as 2-2 in volleyball. From version 6 on. */
  readonly confirmed?: boolean;
  /** With `final`: a cricket match had fewer overs than planned, so undecided markets on runs are void. From version 6 on. */
  readonly shortened?: boolean;
}

/** Commands store a phase by its position: append, never reorder. A sport without halves has `playing` and `break`. */
export const PHASES = ["firstHalf", "halfTime", "secondHalf", "ended", "playing", "break"] as const;

/** The part of a match that is under way. */
export type Phase = (typeof PHASES)[number];

/** `scheduled`, or the state of the fixture's facts. */
export type FixtureState = "scheduled" | Facts["state"];

/** An outcome of a quoted market of a fixture. */
export interface SlipPick {
  readonly gameId: GameId;
  readonly outcome: string;
}

/** A leg has one pick. A builder is a leg with 2 to 6 picks of one match. */
export interface SlipLeg<Price = Odds> {
  readonly picks: readonly SlipPick[];
  readonly odds: Price;
  /** An each-way bet also backs the same outcome in an `outright` of the same fixture that pays more places. */
  readonly place?: { readonly gameId: GameId; readonly odds: Price };
}

/** A payment is requested until it is confirmed, fails or is cancelled. */
export type PaymentState = "requested" | "confirmed" | "failed" | "cancelled";
