import { expect, test } from "vitest";
import {
  type Book,
  BOOK_VERSION,
  type Command,
  createBook,
  type Entry,
  minorUnits,
  restoreBook,
  subjectOfFailure,
} from "../../src/index.ts";

const NOW = 1_900_000_000_000;
const GAME = { type: "createGame", actor: "admin", question: "Who?", category: "real", outcomes: ["A", "B"] };
const BET = {
  type: "placeBet",
  actor: "ann",
  gameId: 1,
  outcome: "opt1",
  stake: 100,
  odds: 20_000,
  accept: "any",
} as Command;

test.each<[string, (book: Book, entry: Entry) => unknown]>([
  ["apply", (book, entry) => book.apply(BET, entry)],
  ["applyAll", (book, entry) => book.applyAll([BET], entry)],
  ["setAside", (book, entry) => book.setAside(BET, entry, subjectOfFailure(new Error("a bug")))],
])("%s drops the fraction of a millisecond, so the snapshot opens", async (_name, enter) => {
  const [whole, odd] = [NOW + 999, NOW + 999.75].map((at) => {
    const book = createBook({ openingBankroll: minorUnits(100_000_000), version: BOOK_VERSION });
    book.apply(
      { ...GAME, pricing: { odds: [20_000, 19_000] } } as unknown as Command,
      { index: 1, at: NOW } as Entry,
    );
    enter(book, { index: 2, at } as Entry);
    return book;
  });
  const restored = await restoreBook(odd!.snapshot().encode());
  expect([restored.at, restored.digest()]).toEqual([NOW + 999, whole!.digest()]);
});
