// Helpers for tests of positions. Match n has the games 3n − 2 (2, 3.5, 4), 3n − 1 (1.9, 1.9) and 3n (1.9, 2).

import { expect } from "vitest";
import {
  BOOK_VERSION,
  type Book,
  logIndex,
  restoreBook,
  type VoidBetsPreview,
  type VoidBetsQuery,
} from "../../src/index.ts";
import { command, type Desk, type Plain } from "../contract/desk.ts";
import { collect } from "../fixtures.ts";
import { type Choice, legOf, multiple, type Order, place, preview } from "../multiples/multiples-desk.ts";

/** Both home sides win, at 2.00 each. */
export const HOMES: Choice[] = [
  [1, 1],
  [4, 1],
];

export function double(desk: Desk, stake = 1_000, more: Partial<Order> = {}): number {
  return place(desk, stake, HOMES, more);
}

/** A double of a builder in match 1 (home win and over), and the home side of match 2. */
export function builder(desk: Desk, stake = 1_000): number {
  const { legs } = preview(desk, { legs: [legOf(desk, [1, 1], [2, 1]), legOf(desk, [4, 1])] });
  const builders = desk.book.multiples.priceBuilders({ legs }, desk.now);
  return desk.accept("placeMultiple", { actor: "alice", stake, legs, accept: "exact", builders }).multipleId;
}

export function previewVoids(desk: Desk, query: Plain<VoidBetsQuery>): Required<VoidBetsPreview> {
  return desk.book.previewVoidBets(query as VoidBetsQuery) as Required<VoidBetsPreview>;
}

/** Such as `won 2000`. */
export function standing(desk: Desk, id: number): string {
  const { status, payout } = multiple(desk, id);
  return `${status} ${payout ?? 0}`;
}

export function gradesOf(desk: Desk, id: number): (string | undefined)[] {
  return multiple(desk, id).legs.flatMap(({ picks, place }) =>
    [...picks, ...(place ? [place] : [])].map(({ grade }) => grade),
  );
}

export function raise({ book }: Desk): void {
  const entry = { index: logIndex(book.index + 1), at: book.at, version: BOOK_VERSION };
  book.apply(command("expire", { actor: "system" }), entry);
}

export async function restored({ book }: Desk): Promise<Book> {
  const copy = await restoreBook(await collect(book.snapshot().encode()));
  expect(copy.digest()).toBe(book.digest());
  return copy;
}
