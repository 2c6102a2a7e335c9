// The text of a cursor. The released API allows a book id and three or four numbers of up to 15 digits.
//
// Up to version 7 it is BOOK-INDEX-LEDGER-AUDIT[-SEARCHED]. From the first leadership on, four full groups hold 60 digits:
// index, ledger, audit and the count of searched rows; the entry's leadership; the stamps of the search, if any, and of the
// time; and, while they fit, each earlier leadership's distance and id. Zeros fill the rest.
// Beyond 10^10 rows the stamp of the time may be cut short. All before it fits up to 10^12 rows.

import type { Leadership } from "../../features/restores/log-position.ts";
import type { Position } from "./change.ts";

const GROUP_DIGITS = 15;
const DIGITS = 4 * GROUP_DIGITS;
const ID_DIGITS = 8;
const STAMP_DIGITS = 6;
/** A prime, so that times which differ by round amounts get different stamps. */
const STAMP_MODULUS = 999_983;

export interface Cursor {
  readonly bookId: string;
  readonly position: Position;
  /** The stamp of the leadership during the search for the next row. */
  readonly searchedIn: string;
  /** The stamp of the entry's time. Empty or zeros if that is unknown. */
  readonly at: string;
  /** Oldest first, with short ids. Empty up to version 7. The text omits where the oldest one began. */
  readonly ancestry: readonly Leadership[];
}

export function shortId(leadership: Leadership | undefined): string {
  const id = Number.parseInt(leadership?.id.slice(-9) ?? "0", 16);
  return String(id).padStart(ID_DIGITS, "0").slice(-ID_DIGITS);
}

/** A few digits that tell numbers apart. Only 0 gives zeros. */
export function stampOf(value: number): string {
  return String(value === 0 ? 0 : (value % STAMP_MODULUS) + 1).padStart(STAMP_DIGITS, "0");
}

export function plainCursor(bookId: string, { index, ledger, audit, searched }: Position): string {
  const head = `${bookId}-${index}-${ledger}-${audit}`;
  return searched === undefined ? head : `${head}-${searched}`;
}

export function packedCursor({ bookId, position, searchedIn, at, ancestry }: Cursor): string {
  const { index, ledger, audit, searched = ledger } = position;
  const skipped = Math.max(0, searched - ledger);
  let digits = [index, ledger, audit, skipped].map(withLength).join("");
  // A leadership that the book's list has dropped gets zeros, and only the time then identifies the entry.
  digits += `${ancestry.at(-1)?.id ?? "0".repeat(ID_DIGITS)}${skipped > 0 ? searchedIn : ""}${at}`;
  for (let place = ancestry.length - 1; place > 0; place--) {
    const parent = withLength(index - ancestry[place]!.after) + ancestry[place - 1]!.id;
    if (digits.length + parent.length > DIGITS) break;
    digits += parent;
  }
  const full = digits.padEnd(DIGITS, "0");
  const groups = [0, 1, 2, 3].map((group) => full.slice(group * GROUP_DIGITS, (group + 1) * GROUP_DIGITS));
  return `${bookId}-${groups.join("-")}`;
}

export function parseCursor(text: string): Cursor {
  const [bookId = "", ...groups] = text.split("-");
  const digits = groups.join("");
  if (digits.length === DIGITS) return unpack(bookId, digits);
  const [index = 0, ledger = 0, audit = 0, searched = 0] = groups.map(Number);
  const position = { index, ledger, audit, ...(searched > 0 && { searched }) };
  return { bookId, position, searchedIn: "", at: "", ancestry: [] };
}

function unpack(bookId: string, digits: string): Cursor {
  let offset = 0;
  const take = (count: number): string => {
    offset += count;
    return digits.slice(offset - count, offset);
  };
  const takeNumber = (): number => Number(take(2 * Number(take(1))));
  const [index, ledger, audit, skipped] = [takeNumber(), takeNumber(), takeNumber(), takeNumber()];
  let id = take(ID_DIGITS);
  const searchedIn = skipped > 0 ? take(STAMP_DIGITS) : "";
  const at = take(STAMP_DIGITS);
  const later: Leadership[] = [];
  for (let distance = takeNumber(); distance > 0 && distance <= index; distance = takeNumber()) {
    later.unshift({ id, after: index - distance });
    id = take(ID_DIGITS);
  }
  const position = { index, ledger, audit, ...(skipped > 0 && { searched: ledger + skipped }) };
  return { bookId, position, searchedIn, at, ancestry: [{ id, after: 0 }, ...later] };
}

/** The first digit counts the pairs of digits that follow. */
function withLength(value: number): string {
  if (value === 0) return "0";
  const pairs = Math.ceil(String(value).length / 2);
  return `${pairs}${String(value).padStart(2 * pairs, "0")}`;
}
