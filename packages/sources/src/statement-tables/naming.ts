// How a row names its payment, and how far that can be trusted.
import type { Book } from "@quorumbook/betting-core";
import type { Header } from "./header.ts";
import { LASTING_ID } from "./words.ts";

/** A program fills the columns with such titles, and a person those with the others. */
const OF_A_PROGRAM = /lasting|metadata|merchant|invoice|external|order|custom(?!er)|id$/;
const OF_A_PERSON = /^(note|subject|hinweis|betreff)$/;

export interface Naming {
  readonly lastingId: string | undefined;
  /** A pay reference names its customer. */
  readonly userId?: string;
  /**
   * What a person has typed. A pay reference is `checked`, but a slip in an `unchecked` lasting id makes that of another
   * payment. A row may also have `several` references that disagree.
   */
  readonly typed?: "checked" | "unchecked" | "several" | undefined;
}

/** A reference can be in any column, and amid other text. */
export function namingOf(book: Book, { keys, known }: Header, row: readonly string[]): Naming {
  const lastingId = LASTING_ID.exec(row.join(" "))?.[0].toLowerCase();
  const isFreeText = (key = ""): boolean =>
    known === undefined || known.isOfBank ? !OF_A_PROGRAM.test(key) : OF_A_PERSON.test(key);
  if (row.some((cell, at) => LASTING_ID.test(cell) && !isFreeText(keys[at]))) return { lastingId };
  const referred = row.flatMap((cell) => book.readPayReferences(cell));
  const [first] = referred;
  if (first === undefined) return { lastingId, ...(lastingId !== undefined && { typed: "unchecked" }) };
  const agree = referred.every((each) => each.lastingId === (lastingId ?? first.lastingId));
  return { ...first, typed: agree ? "checked" : "several" };
}

export function namesPayment(book: Book, cell: string): boolean {
  return LASTING_ID.test(cell) || book.readPayReferences(cell).length > 0;
}

/** A column with a pay reference holds the texts of the transfers, whatever its title is. */
export function placesOfTexts(book: Book, rows: readonly (readonly string[])[]): Set<number> {
  return new Set(
    rows.flatMap((row) => row.flatMap((cell, at) => (book.readPayReferences(cell).length > 0 ? at : []))),
  );
}
