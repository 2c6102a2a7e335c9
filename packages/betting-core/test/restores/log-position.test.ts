import * as fc from "fast-check";
import { expect, test } from "vitest";
import { restoreBook } from "../../src/index.ts";
import {
  comparePosition,
  type History,
  historyOf,
  LEADERSHIPS_MAX,
  positionIn,
} from "../../src/internal/index.ts";
import { command, Desk, deskWith } from "../contract/desk.ts";
import { A, B, C, name, named } from "./restore-desk.ts";

/** A log is the leadership of each entry. */
const historyFrom = (log: readonly string[]): History => ({
  index: log.length,
  leaderships: log.flatMap((id, after) => (id === (log[after - 1] ?? "") ? [] : [{ id, after }])),
});

function grown(log: readonly string[], site: string, elections: readonly boolean[]): string[] {
  const longer = [...log];
  for (const elects of elections) longer.push(elects ? site + longer.length : (longer.at(-1) ?? ""));
  return longer;
}

test("comparing positions gives the same result as comparing whole logs", async () => {
  const steps = fc.array(fc.boolean(), { maxLength: 4 });
  await fc.assert(
    fc.property(steps, steps, steps, (before, here, there) => {
      const image = grown([], "image", before);
      const [own, other] = [grown(image, "own", here), grown(image, "other", there)];
      const at = other.findIndex((id, place) => id !== own[place]);
      const expected =
        at === -1 ? { is: "contained" } : at === own.length ? { is: "ahead" } : { is: "diverged", at };
      const theirs = historyFrom(other);
      expect(comparePosition(historyFrom(own), positionIn(theirs), theirs.leaderships)).toEqual(expected);
      expect(comparePosition(historyFrom(own), positionIn(theirs)).is === "contained").toBe(at === -1);
    }),
    { seed: 1, numRuns: 500 },
  );
});

test("an index that a restart has spent on Raft's own entry does not count for the previous leadership", () => {
  const desk = deskWith();
  desk.accept("beginLeadership", { id: A, term: 1 });
  const { index, at } = desk.book;
  desk.book.apply(command("beginLeadership", { id: B, term: 2 }), { index: index + 2, at } as never);
  const compared = [index, index + 1].map((index) =>
    comparePosition(historyOf(desk.book), { leadership: A, index }),
  );
  expect(compared).toEqual([{ is: "contained" }, { is: "diverged", at: index }]);
});

test("a leadership needs version 8 and a new, well-formed id", () => {
  const desk = deskWith();
  expect([1, 2].map((term) => desk.accept("beginLeadership", { id: A, term }).changed)).toEqual([
    true,
    false,
  ]);
  expect(desk.refusal("beginLeadership", { id: "a", term: 1 })).toMatchObject({ path: "id" });
  expect(new Desk({ version: 7 }).answer("beginLeadership", { id: A, term: 1 })).toBe("book_version");
});

test("a restore ends the current leadership", () => {
  const desk = named();
  desk.accept("beginLeadership", { id: C, term: 1 });
  const at = desk.book.index;
  name(desk, B);
  expect(comparePosition(historyOf(desk.book), { leadership: C, index: at + 1 })).toEqual({
    is: "diverged",
    at,
  });
});

test("the list is bounded, survives a snapshot and leaves the digest alone", async () => {
  const { book } = deskWith();
  const digest = book.digest();
  const positions = Array.from({ length: LEADERSHIPS_MAX + 1 }, (_, term) => {
    const id = String(term).padStart(16, "0");
    book.apply(
      { type: "beginLeadership", actor: "system", id, term } as never,
      { index: book.index + 1, at: book.at } as never,
    );
    return positionIn(historyOf(book));
  });
  const history = historyOf(await restoreBook(book.snapshot().encode()));
  expect(history.leaderships).toHaveLength(LEADERSHIPS_MAX);
  expect(positions.slice(0, 2).map((one) => comparePosition(history, one).is)).toEqual([
    "expired",
    "contained",
  ]);
  expect(book.digest()).toBe(digest);
});
