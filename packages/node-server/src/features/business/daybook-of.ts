// Each book has one daybook, which is made when staff first ask for figures.
import type { Book } from "@quorumbook/betting-core";
import { Daybook } from "@quorumbook/betting-core/internal";
import { dayReader, zoneNamed } from "../club/weeks.ts";

/** Every time zone changes its day at a multiple of this. */
const QUARTER_HOUR_MS = 900_000;

interface Kept {
  readonly daybook: Daybook;
  readonly timeZone: string;
  readonly basis: string;
}

const kept = new WeakMap<Book, Kept>();

/** The count starts again when the time zone changes, or when an operator deletes old records. */
export function daybookOf(book: Book): Kept {
  const { timeZone: rule = "UTC" } = book.rules();
  const basis = `${rule} ${book.archive.forgotten}`;
  if (kept.get(book)?.basis !== basis) {
    const dayOf = dayReader(rule);
    const daybook = new Daybook(book, (at) => dayOf(Math.floor(at / QUARTER_HOUR_MS) * QUARTER_HOUR_MS));
    kept.set(book, { daybook, timeZone: zoneNamed(rule) ?? "UTC", basis });
  }
  return kept.get(book)!;
}
