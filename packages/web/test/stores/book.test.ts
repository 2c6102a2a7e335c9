import { expect, test } from "vitest";
import { BookStore } from "../../src/stores/book.ts";

const figures = (index: number) => ({ index, house: 1000 - index, escrow: index, exposure: index });

test("older figures of the house never replace newer ones", () => {
  const book = new BookStore();
  book.put(figures(7));
  expect(book.book.value).toEqual(figures(7));
  book.put(figures(6));
  expect(book.book.value).toEqual(figures(7));
  book.put(figures(8));
  expect(book.book.value).toEqual(figures(8));
});
