// A multiple as its table, snapshots and the archive hold it: one list of numbers.
//
//   the numbers of `HEAD`, the count of folds, each fold, the count of parts, the count of legs,
//   and for each leg of each part: its odds, the count of its picks, and for each pick its game and its state

import { BET, BET_STATUSES } from "../../kernel/base/codes.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { Moment } from "../../kernel/bets/bet-history.ts";
import { type Grade, partOf } from "../../kernel/settlement/grade.ts";
import { type GradedPick, gradeOfLeg, type Leg } from "../due/lines.ts";
import {
  FINAL_AFTER_MS,
  type MultipleCashOut,
  type MultipleCorrection,
  type MultipleRecord,
  type MultipleSale,
} from "./multiple-record.ts";

/** A multiple as the book stores it. It is plain data, and never changed in place. */
export interface MultipleRow {
  readonly numbers: readonly number[];
  readonly corrections?: readonly MultipleCorrection[];
  /** Version 4 stores a cash-out as `sale`, and later ones have `cashOuts`. */
  readonly sale?: MultipleSale;
  readonly cashOuts?: readonly MultipleCashOut[];
  readonly partRows?: MultipleRecord["partRows"];
  readonly match?: number;
  readonly movedLegs?: MultipleRecord["movedLegs"];
}

/** These are the places of a row's first numbers. */
export const HEAD = {
  account: 0,
  stake: 1,
  cost: 2,
  potentialPayout: 3,
  anchorLeg: 4,
  ifVoid: 5,
  previous: 6,
  placedAt: 7,
  index: 8,
  leaf: 9,
  firstRow: 10,
  lastRow: 11,
  status: 12,
  payout: 13,
  changedAt: 14,
  isVoidedByHand: 15,
  endedAt: 16,
  keyId: 17,
} as const;
const HEAD_LENGTH = 18;
/** This number stands for null. */
const NONE = -1;

/** A grade's code is its place here. That of a part n/m is n × 64 + m. */
const GRADES: readonly (Grade | undefined)[] = [undefined, "won", "lost", "void", "halfWon", "halfLost"];
/** This is the code of a pick whose leg an admin has voided. */
const VOIDED = GRADES.length;
const PART = 64;
/** A pick's state has 5 bits for its position, then 7 for its deduction, and then the code of its grade. */
const DEDUCTION_AT = 5;
const GRADE_AT = 12;

/** @param version that of the book, which decides how cash-outs are stored */
export function rowOf(multiple: MultipleRecord, version: number): MultipleRow {
  const { anchor, folds, parts, corrections, cashOuts, partRows, match, movedLegs } = multiple;
  const numbers = [
    multiple.account,
    multiple.stake,
    multiple.cost,
    multiple.potentialPayout,
    anchor?.leg ?? NONE,
    anchor?.ifVoid ?? 0,
    multiple.previous,
    multiple.placedAt,
    multiple.index,
    multiple.leaf,
    multiple.firstRow,
    multiple.lastRow,
    BET[multiple.status],
    multiple.payout,
    multiple.changedAt ?? NONE,
    multiple.isVoidedByHand ? 1 : 0,
    multiple.endedAt ?? NONE,
    multiple.keyId ?? NONE,
    folds.length,
  ];
  for (const fold of folds) numbers.push(fold);
  numbers.push(parts.length, parts[0]!.length);
  for (const part of parts) {
    for (const { odds, picks } of part) {
      numbers.push(odds, picks.length);
      for (const pick of picks) numbers.push(pick.game, packedPick(pick));
    }
  }
  const row = corrections.length === 0 ? { numbers } : { numbers, corrections };
  const sold = cashOuts.length === 0 ? row : { ...row, ...storedCashOuts(cashOuts, version) };
  const parted = partRows === undefined ? sold : { ...sold, partRows };
  const marked = movedLegs === undefined ? parted : { ...parted, movedLegs };
  return match === undefined ? marked : { ...marked, match };
}

function storedCashOuts(cashOuts: readonly MultipleCashOut[], version: number): Partial<MultipleRow> {
  if (version >= SINCE.dueFromFacts) return { cashOuts };
  const { at, cutBp, worths, lastGame, fixedPrice } = cashOuts[0]!;
  return fixedPrice === undefined
    ? { sale: { at, cutBp, worths: worths as MultipleSale["worths"], lastGame } }
    : {};
}

const NO_CASH_OUTS: readonly MultipleCashOut[] = [];

/** An older sale took the whole stake, and has no log index. One of version 3 has not changed since it was made. */
function cashOutsOf(
  { numbers, sale, cashOuts }: MultipleRow,
  parts: MultipleRecord["parts"],
): readonly MultipleCashOut[] {
  if (cashOuts !== undefined || numbers[HEAD.status] !== BET.cashedOut) return cashOuts ?? NO_CASH_OUTS;
  const made = { index: 0, stake: numbers[HEAD.stake]!, price: numbers[HEAD.payout]! };
  if (sale !== undefined) return [{ ...made, ...sale }];
  const worths = parts.map((part) => part.map((leg) => (gradeOfLeg(leg) === undefined ? 0 : null)));
  return [{ ...made, at: numbers[HEAD.changedAt]!, cutBp: 0, worths, lastGame: 0, fixedPrice: made.price }];
}

/** Returns the times of a sold multiple's cash-outs, whether or not they count. This makes no record. */
export function cashOutTimesOf({ numbers, sale, cashOuts }: MultipleRow): number[] {
  return cashOuts?.map(({ at }) => at) ?? [sale?.at ?? numbers[HEAD.changedAt]!];
}

export function placingOf({ numbers }: MultipleRow): Moment {
  return { at: numbers[HEAD.placedAt]!, index: numbers[HEAD.index]! };
}

/** Whether the multiple is neither final nor voided by an admin. This makes no record: a caller may pass over a season's. */
export function isChangeable({ numbers }: MultipleRow, at: number): boolean {
  if (numbers[HEAD.isVoidedByHand] === 1) return false;
  return numbers[HEAD.status] === BET.open || at < numbers[HEAD.changedAt]! + FINAL_AFTER_MS;
}

/** Whether the row stores its pick in that game as voided by an admin. This makes no record either. */
export function isVoidedIn(row: MultipleRow, game: number): boolean {
  return hasPick(row, (picked, state) => picked === game && state >> GRADE_AT === VOIDED);
}

/** Whether a pick that has no stored grade passes the test. */
export function hasUngradedPick(
  row: MultipleRow,
  test: (game: number, position: number) => boolean,
): boolean {
  return hasPick(row, (game, state) => state >> GRADE_AT === 0 && test(game, state & 31));
}

export function hasPick({ numbers }: MultipleRow, test: (game: number, state: number) => boolean): boolean {
  let at = HEAD_LENGTH + numbers[HEAD_LENGTH]! + 3;
  while (at < numbers.length) {
    const end = at + 2 + 2 * numbers[at + 1]!;
    for (at += 2; at < end; at += 2) if (test(numbers[at]! >>> 0, numbers[at + 1]!)) return true;
  }
  return false;
}

const NO_CORRECTIONS: readonly MultipleCorrection[] = [];

export function recordOf(row: MultipleRow): MultipleRecord {
  const { numbers, corrections = NO_CORRECTIONS, partRows, match, movedLegs } = row;
  let at = HEAD_LENGTH + 1 + numbers[HEAD_LENGTH]!;
  const folds = numbers.slice(HEAD_LENGTH + 1, at);
  const parts = Array<Leg[]>(numbers[at++]!);
  const legCount = numbers[at++]!;
  for (let part = 0; part < parts.length; part++) {
    const legs = (parts[part] = Array<Leg>(legCount));
    for (let leg = 0; leg < legCount; leg++) {
      const odds = numbers[at++]!;
      const picks = Array<GradedPick>(numbers[at++]!);
      for (let pick = 0; pick < picks.length; pick++) picks[pick] = pickOf(numbers[at++]!, numbers[at++]!);
      legs[leg] = { odds, picks };
    }
  }
  const anchorLeg = numbers[HEAD.anchorLeg]!;
  const changedAt = numbers[HEAD.changedAt]!;
  return {
    account: numbers[HEAD.account]!,
    stake: numbers[HEAD.stake]!,
    folds,
    parts,
    cost: numbers[HEAD.cost]!,
    potentialPayout: numbers[HEAD.potentialPayout]!,
    anchor: anchorLeg === NONE ? null : { leg: anchorLeg, ifVoid: numbers[HEAD.ifVoid]! },
    previous: numbers[HEAD.previous]!,
    placedAt: numbers[HEAD.placedAt]!,
    index: numbers[HEAD.index]!,
    leaf: numbers[HEAD.leaf]!,
    firstRow: numbers[HEAD.firstRow]!,
    lastRow: numbers[HEAD.lastRow]!,
    status: BET_STATUSES[numbers[HEAD.status]!]!,
    payout: numbers[HEAD.payout]!,
    endedAt: changedAt === NONE ? null : numbers[HEAD.endedAt]!,
    changedAt: changedAt === NONE ? null : changedAt,
    isVoidedByHand: numbers[HEAD.isVoidedByHand] === 1,
    keyId: numbers[HEAD.keyId] === NONE ? null : numbers[HEAD.keyId]!,
    corrections,
    cashOuts: cashOutsOf(row, parts),
    partRows,
    match,
    movedLegs,
  };
}

export function packedPick({ position, grade, deduction, isVoided }: GradedPick): number {
  if (grade === undefined) return position | (deduction << DEDUCTION_AT);
  let code = isVoided === true ? VOIDED : GRADES.indexOf(grade);
  if (code < 0) {
    const [shares, tied] = partOf(grade)!;
    code = shares * PART + tied;
  }
  return position | (deduction << DEDUCTION_AT) | (code << GRADE_AT);
}

export function pickOf(game: number, state: number): GradedPick {
  const code = state >> GRADE_AT;
  if (code === VOIDED)
    return { game: game >>> 0, position: state & 31, grade: "void", deduction: 0, isVoided: true };
  return {
    // This makes it a small integer again, which needs no memory of its own.
    game: game >>> 0,
    position: state & 31,
    grade: code < PART ? GRADES[code] : `${Math.floor(code / PART)}/${code % PART}`,
    deduction: (state >> DEDUCTION_AT) & 127,
  };
}
