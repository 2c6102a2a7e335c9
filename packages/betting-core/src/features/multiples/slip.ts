// A slip is the multiple that a customer asks for. This file checks its shape.

import type { SlipPick } from "../../kernel/base/refusal-details.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { AMOUNT_MAX, type GameId, type MinorUnits } from "../../kernel/base/units.ts";
import { linesOf } from "../due/lines.ts";

/** The price of a builder. It holds while the games that it was made from keep these versions of their prices. */
export interface BuilderPrice {
  readonly leg: number;
  /** The odds are in ten-thousandths, and 0 if there is no price. */
  readonly odds: number;
  readonly versions: readonly { readonly gameId: GameId; readonly priceVersion: number }[];
}

/** A multiple that need not have a stake or odds yet. */
export interface Slip {
  /** Each line has this stake. */
  readonly stake?: MinorUnits;
  /** A fold is the number of legs in a line. The folds ascend, and the default is one line of all legs. */
  readonly folds?: readonly number[];
  readonly legs: readonly {
    readonly picks: readonly SlipPick[];
    readonly place?: { readonly gameId: GameId };
  }[];
}

const LEG_PICKS_MAX = 6;
const PICKS_MAX = 32;
const LEGS_MAX = 20;
const SYSTEM_LEGS_MAX = 12;

export function foldsOf({ folds, legs }: Slip): readonly number[] {
  return folds ?? [legs.length];
}

/** Counts the lines, with those of the places in an each-way bet. */
export function linesOfSlip(slip: Slip): number {
  return linesOf(slip.legs.length, foldsOf(slip)) * (slip.legs[0]!.place === undefined ? 1 : 2);
}

/** Returns a refusal if no book could take a slip of this shape. */
export function slipFault(slip: Slip): Rejection | undefined {
  const { legs, stake = 1 } = slip;
  if (stake < 1 || stake > AMOUNT_MAX) return invalid("stake", `must be 1 to ${AMOUNT_MAX}`);
  if (legs.length === 0 || legs.length > LEGS_MAX) return invalid("legs", `must have 1 to ${LEGS_MAX} legs`);
  const isEachWay = legs.some(({ place }) => place !== undefined);
  let picks = 0;
  for (const [number, leg] of legs.entries()) {
    if (leg.picks.length === 0 || leg.picks.length > LEG_PICKS_MAX) {
      return invalid(`legs.${number}.picks`, `must have 1 to ${LEG_PICKS_MAX} picks`);
    }
    if (isEachWay && (leg.place === undefined || leg.picks.length > 1)) {
      return invalid(`legs.${number}`, "must have one pick and a place, as every leg of an each-way bet");
    }
    picks += leg.picks.length + (isEachWay ? 1 : 0);
  }
  if (picks < 2 || picks > PICKS_MAX) {
    return invalid("legs", `must have 2 to ${PICKS_MAX} picks, places included, not ${picks}`);
  }
  const folds = foldsOf(slip);
  const isAscending = folds.every((fold, at) => Number.isInteger(fold) && fold > (folds[at - 1] ?? 0));
  if (folds.length === 0 || !isAscending || folds.at(-1)! > legs.length) {
    return invalid("folds", `must be different numbers from 1 to ${legs.length}, in ascending order`);
  }
  if (legs.length > SYSTEM_LEGS_MAX && folds[0] !== legs.length) {
    return invalid("legs", `must have at most ${SYSTEM_LEGS_MAX} legs in a system, not ${legs.length}`);
  }
  return undefined;
}
