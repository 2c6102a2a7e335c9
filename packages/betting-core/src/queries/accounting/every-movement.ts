// The whole ledger in one pass, for a program that has its own copy of the book.

import type { BookState } from "../../all-features/book-state.ts";
import { stateOf } from "../../all-features/state-of.ts";
import type { Book } from "../../book.ts";
import { postingOf } from "../../features/lists/transactions-page.ts";
import type { Posting } from "../../kernel/archive/segment-layout.ts";
import type { UserId } from "../../kernel/base/units.ts";
import { Statement } from "../../kernel/ledger/statement.ts";
import { type Movement, movementOf } from "./movement.ts";

/** Lists all rows that were not deleted, in no order. Those that a settlement has only reserved are among them. */
export function* everyMovement(book: Book): Generator<readonly [UserId, Posting, Movement]> {
  const state = stateOf.get(book)!;
  for (const [row, posting] of everyPosting(state))
    yield [state.accounts.nameOf(posting.account), posting, movementOf(state, row, posting)];
}

function* everyPosting(state: BookState): Generator<readonly [number, Posting]> {
  const { accounts, archive, ledger, settlements } = state;
  const lastFinal = settlements.list[0]?.base ?? ledger.count;
  for (let row = archive.segment(archive.forgotten).ledger + 1; row <= lastFinal; row++) {
    const posting = ledger.postingOf(row);
    if (posting !== undefined) yield [row, posting];
  }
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
