// The ledger in one pass, back from its newest row.

import type { BookState } from "../../all-features/book-state.ts";
import { postingOf } from "../../features/lists/transactions-page.ts";
import type { Posting } from "../../kernel/archive/segment-layout.ts";
import { Statement } from "../../kernel/ledger/statement.ts";
import { type Counting, inSteps } from "../in-steps.ts";
import { type Movement, movementOf } from "./movement.ts";

/**
 * Visits the rows that the book has at the first step, back to the first one that is too early or was deleted. If a
 * settlement has only reserved some rows, that step visits them as they will be, and reads every account for it.
 */
export function* visitMovements(
  state: BookState,
  isTooEarly: (at: number) => boolean,
  visit: (posting: Posting, movement: Movement) => void,
): Counting<void> {
  const { archive, ledger, settlements } = state;
  let row = settlements.list[0]?.base ?? ledger.count;
  for (const [later, posting] of postingsAfter(state, row)) visit(posting, movementOf(state, later, posting));
  let floor =
    archive.segments.findLast(({ at, number }) => number <= archive.forgotten || isTooEarly(at))?.ledger ?? 0;
  const readNext = (): void => {
    const posting = ledger.postingOf(row);
    if (posting === undefined) row--;
    else if (isTooEarly(posting.at)) floor = row;
    else visit(posting, movementOf(state, row--, posting));
  };
  yield* inSteps(state, row - floor, () => row - floor, readNext);
}

function* postingsAfter(state: BookState, lastFinal: number): Generator<readonly [number, Posting]> {
  const { accounts, ledger, settlements } = state;
  if (settlements.isEmpty) return;
  for (let account = 1; account <= accounts.count; account++) {
    const statement = new Statement(state, account);
    for (let row = statement.newest; row > lastFinal; row = statement.before(row)) {
      const coming = statement.coming(row);
      yield [
        row,
        coming ? { ...postingOf(coming), account, previous: coming.previous } : ledger.postingOf(row)!,
      ];
    }
  }
}
