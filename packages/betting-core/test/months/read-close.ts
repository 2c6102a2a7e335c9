// A month's close with its lists, read in small pages.

import type { Book } from "../../src/index.ts";
import { MonthBets } from "../../src/queries/accounting/month-bets.ts";
import { type Month, MonthClose } from "../../src/queries/accounting/month-close.ts";
import { journalPage } from "../../src/queries/accounting/month-journal.ts";
import type { Counting } from "../../src/queries/in-steps.ts";

const PAGE_ROWS = 7;

export function readClose(book: Book, month: Month) {
  const close = MonthClose.begin(book, month)!;
  finished(close.count());
  const { index, opening, lines, closing, result } = close;
  const lists = { journal: journalOf(close), bets: betsOf(close, false), openBets: betsOf(close, true) };
  return { index, opening, lines: Object.fromEntries(lines), closing, result, ...lists };
}

function journalOf(close: MonthClose) {
  const pages = [finished(journalPage(close, [], PAGE_ROWS))];
  for (const { next } of pages)
    if (next !== undefined) pages.push(finished(journalPage(close, next, PAGE_ROWS)));
  return pages.flatMap(({ items }) => items);
}

/** Two walks take turns, as two nodes would. */
function betsOf(close: MonthClose, onlyOpen: boolean) {
  const walks = [new MonthBets(close), new MonthBets(close)];
  const pages = [finished(walks[0]!.page(close.lastRow, PAGE_ROWS, onlyOpen))];
  for (const { next } of pages)
    if (next !== undefined) pages.push(finished(walks[pages.length % 2]!.page(next, PAGE_ROWS, onlyOpen)));
  return pages.flatMap(({ items }) => items);
}

function finished<Answer>(counting: Counting<Answer>): Answer {
  for (;;) {
    const step = counting.next();
    if (step.done === true) return step.value;
  }
}
