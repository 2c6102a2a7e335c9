// A visit brings one multiple up to date. It can be repeated, so a corrected result needs no code of its own.

import { BET } from "../../kernel/base/codes.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { type Facts, factsOf } from "../due/facts.ts";
import { spanOverCashOut } from "../due/read-multiple.ts";
import { spanOverLeg, START_CORRECTED } from "../due/voided-spans.ts";
import { isWithdrawn } from "../../kernel/games/standing.ts";
import { asDue, changeMultiple, type Correction, repricedBy } from "./change-multiple.ts";
import { type MultipleRecord, picksOf } from "./multiple-record.ts";
import { HEAD, isChangeable, type MultipleRow } from "./multiple-row.ts";
import { storeMultiple } from "./store-multiple.ts";
import { workOn } from "../../kernel/apply/failed-work.ts";
import { withMovedLegs } from "../purses/older-gain-rules/moved-legs.ts";

/** A multiple follows results unless it is voided by an admin, final, or was sold before version 4. */
export function followsResults(row: MultipleRow, at: number): boolean {
  return (
    (row.numbers[HEAD.status] !== BET.cashedOut || (row.sale ?? row.cashOuts) !== undefined) &&
    isChangeable(row, at)
  );
}

/** Gives a multiple what it is due. The caller takes the result out of the fund. @returns what the owner gains */
export function visitMultiple(state: BookState, id: number, multiple: MultipleRecord): number {
  // A frozen multiple catches up when it is released.
  if (state.freezes.hasId("multiple", id)) return 0;
  return workOn(state, { kind: "multiple", id }, () => regrade(state, id, multiple));
}

function regrade(state: BookState, id: number, multiple: MultipleRecord): number {
  const facts = factsOf(state);
  const due = asDue(multiple, facts);
  if (
    due.status !== multiple.status ||
    due.payout !== multiple.payout ||
    repricedBy(multiple, due).length > 0
  )
    return changeMultiple(state, id, multiple, due, correctionOf(state, multiple, due, facts));
  if (due.parts !== multiple.parts) storeMultiple(state, id, multiple, withMovedLegs(state, due));
  return 0;
}

/**
 * Every change of a cash-out is a correction, and so is every change after the first end. So is a void that comes from a
 * voided leg or game, or a non-runner.
 */
function correctionOf(
  state: BookState,
  before: MultipleRecord,
  due: MultipleRecord,
  facts: Facts,
): Correction | undefined {
  const repriced = repricedBy(before, due);
  const wasPaid = before.endedAt !== null || repriced.length > 0;
  if (!wasPaid && due.status !== "void") return undefined;
  const stored = picksOf(before);
  const changed = picksOf(due).filter((pick, at) => pick !== stored[at]);
  const placed = { at: before.placedAt, index: before.index };
  const span = [
    ...changed.map(({ game }) => spanOverLeg(facts.spansOf(game), placed)),
    ...repriced.map(({ cashOut }) => spanOverCashOut(due, cashOut, facts)),
  ].find((each) => each !== undefined);
  if (span !== undefined) return { reason: span.reason };
  if (repriced.some((each) => each.before === null)) return { reason: START_CORRECTED };
  const causes = changed.map(({ game, position }) => ({ game: state.games.get(game)!, position }));
  const wasVoided = causes.some(
    ({ game, position }) => game.result?.type === "void" || isWithdrawn(game, position),
  );
  if (!wasPaid && !wasVoided) return undefined;
  return {
    reason: causes.map(({ game }) => game.rulings.at(-1)?.reason).find((text) => text !== undefined) ?? null,
  };
}
