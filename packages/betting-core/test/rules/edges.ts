// Helpers for the examples that hold each rule at its boundary.

import { expect } from "vitest";
import type { Book, CommandType } from "../../src/index.ts";
import { restoreBook } from "../../src/index.ts";
import type { BookState } from "../../src/all-features/book-state.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { command, type Desk, type Fields, GIFT } from "../contract/desk.ts";
import { collect } from "../fixtures.ts";

export const alice = { actor: "alice" } as const;
export const bob = { actor: "bob" } as const;

/** Returns the refusal of a request, which must move no money, and must get the same refusal when it is repeated. */
export function refused<Type extends CommandType>(
  desk: Desk,
  type: Type,
  fields: Fields<Type>,
): object | undefined {
  const keyed = { key: `refused-${desk.book.index}`, ...fields };
  const before = desk.book.totals();
  const refusal = desk.refusal(type, keyed);
  expect(refusal, `${type} must be refused`).toBeDefined();
  expect(desk.refusal(type, keyed), "the repeat").toStrictEqual(refusal);
  expect(desk.book.totals()).toEqual(before);
  return refusal;
}

/** Returns the types of a command's events in alphabetical order, with the cause of each new balance. */
export function told<Type extends CommandType>(desk: Desk, type: Type, fields: Fields<Type>): string[] {
  return desk
    .apply(command(type, fields))
    .events.map((event) => (event.type === "balanceChanged" ? `balance ${event.cause}` : event.type))
    .toSorted();
}

/** Sets counters that no test has the time to reach. The book's invariants do not hold afterwards. */
export function pretend(desk: Desk, counters: Partial<BookState["counters"]>): void {
  Object.assign(stateOf.get(desk.book)!.counters, counters);
}

/** Lets the book behave as if its ledger had reached its greatest size. */
export function pretendFull(desk: Desk): void {
  Object.defineProperty(stateOf.get(desk.book), "isFull", { value: true });
}

export async function restored(desk: Desk): Promise<Book> {
  return restoreBook(await collect(desk.book.snapshot().encode()));
}

export function idsOf(page: { readonly items: readonly { readonly id: number }[] }): number[] {
  return page.items.map(({ id }) => id);
}

/** The settings of a desk whose book has an earlier version. A book has version 2 if it has rules and names none. */
export function atVersion(version: 1 | 2 | 3): object {
  if (version === 1) return { version: undefined, rules: undefined, welcomeBalance: GIFT };
  return { version: version === 2 ? undefined : version };
}
