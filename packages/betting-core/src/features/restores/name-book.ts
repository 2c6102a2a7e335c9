// Tells the book its `Book-Id`. Every restore and every recovery changes that id, so a second name means that the book has
// forgotten something. The leader logs this before it takes any request.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import { fieldsOf, label, listOf, number, oneOf, time, word } from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import { trusted, type UnixMillis } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { BOOK_ID, type Opening } from "../../kernel/house/open-book.ts";
import { doubtWithdrawals } from "../payments/claim-payment.ts";
import { beginSweep } from "../sweeps/sweep.ts";
import { SWEEP } from "../sweeps/sweeps-table.ts";
import type { Dropped } from "./book-names-table.ts";
import { AFTER_A_RESTORE } from "./restore-sweep.ts";

/** If the book lacks more than this, customers may know results that it does not. */
const HARMLESS_MS = 60_000;
export const DROPPED_MAX = 200;

/** Gives the book its `Book-Id`. If it had another one, it notes a restore. */
export interface NameBook extends Envelope {
  readonly type: "nameBook";
  /** 16 lower-case hexadecimal digits. */
  readonly bookId: string;
  /** The book has everything that happened until this time. */
  readonly completeUntil: UnixMillis;
  /** These are the first 200 of `droppedCount`. */
  readonly dropped: readonly Dropped[];
  readonly droppedCount: number;
}

const dropped = fieldsOf<Dropped>({
  kind: oneOf(["exclusion", "limits", "result"], { exclusion: 4, limits: 4, result: 4 }),
  at: time,
  subject: word,
  detail: label,
});

export const nameBook: Declaration<NameBook, Changed> = {
  type: "nameBook",
  since: 4,
  actor: "any",
  body: fieldsOf({
    bookId: word,
    completeUntil: time,
    dropped: listOf(dropped, DROPPED_MAX),
    droppedCount: number,
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  subjects: "book",

  decide(state, command) {
    const { bookNames, index, at } = state;
    const { type, actor, bookId } = command;
    if (!BOOK_ID.test(bookId)) return invalid("bookId", "must be 16 lower-case hexadecimal digits");
    const before = bookNames.present?.bookId;
    if (before === bookId) return 0;
    if (before === undefined) {
      bookNames.begin(bookId, index);
      return 1;
    }
    const lacksFrom = trusted<UnixMillis>(Math.min(command.completeUntil, at));
    const restore = {
      lacksFrom,
      lacksUntil: at,
      suspended: 0,
      // The fields get a fixed order, because rows are hashed as JSON.
      dropped: command.dropped.map(({ kind, at, subject, detail }) => ({ kind, at, subject, detail })),
      droppedCount: command.droppedCount,
      comparedAt: null,
    };
    bookNames.put(bookNames.count + 1, { bookId, index, payments: state.payments.count, restore });
    if (state.version >= SINCE.leaderships) {
      // The old book may have continued the current leadership. A lifted marker gives a book the same id again.
      const id = state.hasher
        .start(state.leaderships.declaration.tag)
        .text(`${bookId} ${index} ${at}`)
        .finish()
        .hex();
      state.leaderships.begin(state, id, 0);
    }
    if (at - lacksFrom > HARMLESS_MS) beginSweep(state, AFTER_A_RESTORE, state.games.count);
    doubtWithdrawals(state);
    // While ticks go on suspending, only the restore itself can have the number.
    const isCounted = state.sweeps.get(SWEEP.restore) === undefined;
    const suspended = isCounted ? bookNames.present?.restore?.suspended : undefined;
    state.note(type, {
      actor,
      before: { bookId: before },
      after: { bookId, lacksFrom, ...present("suspended", suspended) },
    });
    return 1;
  },

  answer: changedOrNot,
};

export function nameFirstBook({ bookNames, index }: BookState, { bookId }: Opening<unknown>): void {
  if (bookId !== undefined && bookNames.count === 0) bookNames.begin(bookId, index);
}
