// The daybook reads open stakes back from old rows. This law watches them as they change, and compares.

import { deepEqual } from "node:assert/strict";
import { ArchiveError, type Book } from "../../../src/index.ts";
import { Daybook } from "../../../src/queries/daybook/daybook.ts";
import { CUSTOMERS, MINUTE, type Stage, type Watcher } from "./stage.ts";

/** A life is short, so its days are too. */
const dayOf = (at: number): number => Math.floor(at / MINUTE);

export function reportsAddUp(stage: Stage): Watcher {
  const results = new Map<number, number>();
  const add = (at: number, amount: number) => results.set(dayOf(at), (results.get(dayOf(at)) ?? 0) + amount);
  const following = new WeakMap<Book, Daybook>();
  let wasOpen = 0;
  return {
    afterEntry({ entry }) {
      const { book } = stage;
      const open = CUSTOMERS.reduce((sum, user) => sum + (book.account(user)?.openStake ?? 0), 0);
      add(entry.at, wasOpen - open);
      wasOpen = open;
      if (!following.has(book)) following.set(book, new Daybook(book, dayOf));
      Array.from(following.get(book)!.cover(dayOf(entry.at)));
    },
    atEnd() {
      const { book } = stage;
      for (const user of CUSTOMERS)
        for (
          let page = book.transactions(user);
          ;
          page = book.transactions(user, { cursor: page.nextCursor })
        ) {
          for (const { at, amount, betId, multipleId, subsidy } of page.items)
            if ((betId ?? multipleId ?? subsidy) !== undefined) add(at, 0 - amount);
          if (page.nextCursor === null) break;
        }
      const fresh = new Daybook(book, dayOf);
      const followed = following.get(book) ?? fresh;
      coverDespiteOutages(stage, fresh);
      const resumed = resumedFrom(followed, book);
      deepEqual(resumed.days, followed.days, "the days that were saved");
      for (const daybook of [followed, resumed]) Array.from(daybook.cover(0));
      deepEqual(resumed.days, fresh.days, "the days that were counted on from saved ones");
      deepEqual(resumed.lifetimes.save(), fresh.lifetimes.save(), "the customers' sums that were saved");
      deepEqual(followed.days, fresh.days, "the days that were counted as they came");
      for (const [day, result] of results)
        deepEqual([day, fresh.days.get(day)?.total.result ?? 0], [day, result]);
    },
  };
}

function resumedFrom(daybook: Daybook, book: Book): Daybook {
  const resumed = new Daybook(book, dayOf);
  function* copy() {
    yield* resumed.resume(yield* daybook.save());
  }
  Array.from(copy());
  return resumed;
}

/** Files are missing when they are first asked for, as on a new member, and each read is dropped after one step. */
function coverDespiteOutages({ files }: Stage, daybook: Daybook): void {
  daybook.state.files.clear();
  for (let isDone = false; !isDone; files.isReadable = isDone || !files.isReadable) {
    try {
      const counting = daybook.cover(0);
      isDone = counting.next().done === true;
      counting.next();
    } catch (error) {
      if (files.isReadable || !(error instanceof ArchiveError)) throw error;
    }
  }
}
