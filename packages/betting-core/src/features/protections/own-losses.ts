// What a waiting decision about one bet or one payment would take from its customer now. A gain is a negative loss.
// A void that the book would refuse has none.

import type { BookState } from "../../all-features/book-state.ts";
import { closedToVoids } from "../corrections/voiding.ts";
import { REVERSIBLE_MS } from "../credits/credits-table.ts";
import type { Debit, Item } from "../inbox/protection.ts";
import { isChangeable, recordOf } from "../multiples/multiple-row.ts";
import { findByReference } from "../payments/lasting-ids.ts";
import { lastStepOf } from "../payments/payments-table.ts";
import { inMemory } from "./effects.ts";
import { gainOfVoidedBet, gainOfVoidedMultiple } from "./gains-of-decision.ts";

export function lossByVoidedBet(state: BookState, voided: Item<"voidedBets">): number | undefined {
  const [game] = inMemory(state, [state.bets.game.get(voided.id)]);
  return game === undefined || closedToVoids(state, game) !== undefined
    ? undefined
    : 0 - gainOfVoidedBet(state, voided);
}

export function lossByVoidedMultiple(
  state: BookState,
  { id, onlyCashOuts }: Item<"voidedMultiples">,
): number | undefined {
  const row = state.multiples.inMemory(id);
  if (row === undefined || !isChangeable(row, state.at)) return undefined;
  return 0 - gainOfVoidedMultiple(state, recordOf(row), onlyCashOuts);
}

export function lossByDebit(state: BookState, { amount, reference, depositId, creditId }: Debit): number {
  if (reference !== undefined && findByReference(state, reference) !== 0) return 0;
  if (depositId !== undefined) {
    const deposit = state.payments.reviews.get(depositId);
    // A deposit that has failed under its own reference is held already.
    if (deposit === undefined || deposit.review?.reference === lastStepOf(deposit).reference) return 0;
  }
  if (creditId === undefined) return amount;
  const credit = state.credits.inMemory(creditId);
  const isLeft = credit !== undefined && "left" in credit && amount <= credit.left;
  return isLeft && state.at < credit.at + REVERSIBLE_MS ? amount : 0;
}
