// What the facts say about a multiple: the grades of its legs, and the prices of its cash-outs.

import { CERTAIN } from "../../kernel/base/units.ts";
import type { Moment } from "../../kernel/bets/bet-history.ts";
import type { MultipleCashOut, MultipleRecord } from "../multiples/multiple-record.ts";
import { deductionOn, gradeUnder } from "../../kernel/settlement/payout-rule.ts";
import { isWithdrawn } from "../../kernel/games/standing.ts";
import type { Reading } from "./due.ts";
import type { Facts } from "./facts.ts";
import {
  factorOf,
  type Fraction,
  type GradedPick,
  type Leg,
  ONE,
  priceAfterCut,
  returnOf,
  type StakedLegs,
  standingOf,
} from "./lines.ts";
import { spanOver, spanOverLeg, type VoidedSpan } from "./voided-spans.ts";

type Parts = MultipleRecord["parts"];

const SURE = BigInt(CERTAIN);

export function readMultiple(bet: MultipleRecord, facts: Facts): Reading<MultipleCashOut> & { parts: Parts } {
  const { stake, folds, cost } = bet;
  const parts = bet.isVoidedByHand ? bet.parts : gradedParts(bet, facts);
  return {
    parts,
    lines: cost / stake,
    // A multiple is void leg by leg.
    isLate: false,
    priceOf: (cashOut) => {
      const graded = { ...bet, parts };
      return isUndone(graded, cashOut, facts) ? null : priceOf(graded, cashOut);
    },
    resultOn: (unsold) => standingOf({ stake: unsold, folds, parts }),
  };
}

/** Returns the parts with their present grades. Unchanged legs and picks keep their objects, and so does an unchanged whole. */
export function gradedParts({ parts, index, placedAt }: MultipleRecord, facts: Facts): Parts {
  const placed = { at: placedAt, index };
  let graded: Leg[][] | undefined;
  for (let number = 0; number < parts[0]!.length; number++) {
    const isVoided = isLate(parts, number, placed, facts);
    for (let part = 0; part < parts.length; part++) {
      const { odds, picks } = parts[part]![number]!;
      let changed: GradedPick[] | undefined;
      for (let at = 0; at < picks.length; at++) {
        const pick = isVoided ? voidedPick(picks[at]!) : gradedPick(picks[at]!, index, facts);
        if (pick !== picks[at]) (changed ??= picks.slice())[at] = pick;
      }
      if (changed !== undefined)
        (graded ??= parts.map((legs) => legs.slice()))[part]![number] = { odds, picks: changed };
    }
  }
  return graded ?? parts;
}

/** A leg is voided as a whole: all picks of a builder, and the place together with the win. */
function isLate(parts: Parts, leg: number, placed: Moment, facts: Facts): boolean {
  for (const part of parts) {
    for (const { game } of part[leg]!.picks) {
      const spans = facts.spansOf(game);
      if (spans.length > 0 && spanOverLeg(spans, placed) !== undefined) return true;
    }
  }
  return false;
}

/** Returns the span that undoes a cash-out: one over its time, in the game of a leg that was open then. */
export function spanOverCashOut(
  { parts }: Pick<MultipleRecord, "parts">,
  cashOut: MultipleCashOut,
  facts: Facts,
): VoidedSpan | undefined {
  return spanOver(
    gamesOpenAt(parts, cashOut).flatMap((game) => facts.spansOf(game)),
    cashOut,
  );
}

/** The games whose odds went into the price of a cash-out. */
export function gamesOpenAt(parts: Parts, { worths }: MultipleCashOut): number[] {
  return parts.flatMap((legs, part) =>
    legs.flatMap(({ picks }, leg) => (typeof worths[part]![leg] === "number" ? [picks[0]!.game] : [])),
  );
}

/** What a cash-out fetches, with the legs as they are graded now. */
export function priceOf({ folds, parts }: StakedLegs, cashOut: MultipleCashOut): number {
  const { stake, cutBp, fixedPrice } = cashOut;
  return fixedPrice ?? priceAfterCut(stake, returnOf(folds, factorsOf(parts, cashOut)), cutBp);
}

function isUndone(bet: MultipleRecord, cashOut: MultipleCashOut, facts: Facts): boolean {
  if (spanOverCashOut(bet, cashOut, facts) !== undefined) return true;
  const voided = bet.parts.flat().flatMap(({ picks }) => picks.filter(({ isVoided }) => isVoided));
  const placed = { at: bet.placedAt, index: bet.index };
  // An older book has decided at once what its spans do to a sale.
  if (!voided.some(({ game }) => spanOver(facts.spansOf(game), placed) !== undefined)) return false;
  // Without any leg, the cash-out would only take its cut from a stake that goes back.
  return cashOut.fixedPrice !== undefined || factorsOf(bet.parts, cashOut).flat().every(isVoidFactor);
}

function isVoidFactor(factor: Fraction): boolean {
  return factor === ONE;
}

/** A leg that had no result at the cash-out keeps what it was worth then. One that had a result follows its correction. */
function factorsOf(parts: Parts, { worths }: MultipleCashOut): Fraction[][] {
  return parts.map((legs, part) =>
    legs.map((leg, number): Fraction => {
      const worth = worths[part]![number] ?? null;
      if (worth === "void" || leg.picks[0]!.isVoided === true) return ONE;
      // Version 4 did not tell a voided leg from one with a result, so such a leg may be open again.
      return worth === null ? (factorOf(leg) ?? ONE) : [BigInt(worth), SURE];
    }),
  );
}

function voidedPick(pick: GradedPick): GradedPick {
  const { game, position, isVoided } = pick;
  return isVoided === true ? pick : { game, position, grade: "void", deduction: 0, isVoided: true };
}

/** @param placedIndex the multiple's log index; only later withdrawals deduct, as for a single bet */
function gradedPick(pick: GradedPick, placedIndex: number, facts: Facts): GradedPick {
  const { game, position } = pick;
  let { grade, deduction } = pick;
  if (facts.mayHaveChanged(game)) {
    const record = facts.gameOf(game);
    const byResult = record.result === null ? undefined : gradeUnder(record.result, position);
    grade = isWithdrawn(record, position) ? "void" : byResult;
    deduction = deductionOn(record, position, placedIndex);
  }
  grade = facts.grades?.get(game)?.[position] ?? grade;
  if (grade === pick.grade && deduction === pick.deduction && pick.isVoided !== true) return pick;
  return { game, position, grade, deduction };
}
