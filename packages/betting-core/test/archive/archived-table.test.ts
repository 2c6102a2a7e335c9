// @module-tag feature
// A table whose rows leave memory, tried with a table of notes that only these tests have.

import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { type Book, restoreBook } from "../../src/index.ts";
import { SECTION } from "../../src/kernel/snapshot/snapshot-header.ts";
import { TAG } from "../../src/kernel/base/tags.ts";
import { ArchivedTable } from "../../src/features/archived-rows/archived-table.ts";
import { BookState } from "../../src/all-features/book-state.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { DAY } from "../fixtures.ts";
import { Random } from "../support/random.ts";
import { ArchivingDesk } from "./archiving-desk.ts";

interface Note {
  readonly text: string;
  readonly at: number;
  readonly endedAt?: number;
}

const tables = new WeakMap<BookState, ArchivedTable<Note>>();
const ownTables = Object.getOwnPropertyDescriptor(BookState.prototype, "storedTables")!;

function notesIn(state: BookState): ArchivedTable<Note> {
  const table =
    tables.get(state) ??
    new ArchivedTable<Note>(state.hasher, state.files, {
      tag: 250,
      section: 251,
      digestPart: "audit",
      endedAt: ({ endedAt }) => endedAt,
      finalAfterMs: 30 * DAY,
    });
  tables.set(state, table);
  return table;
}

const notesOf = (book: Book): ArchivedTable<Note> => notesIn(stateOf.get(book)!);
const spy = vi.spyOn(BookState.prototype, "storedTables", "get");
beforeAll(() => {
  spy.mockImplementation(function (this: BookState) {
    return [...ownTables.get!.call(this), notesIn(this)];
  });
});
afterAll(() => spy.mockRestore());

/** Adds notes over 200 days. Most end at once, some end later, and every 50th stays open. */
function lived(seed: number, afterEach?: (desk: ArchivingDesk) => void) {
  const random = new Random(seed);
  const desk = new ArchivingDesk();
  desk.policy = { rows: 400 };
  const notes = notesOf(desk.book);
  const expected: Note[] = [];
  for (let day = 0; day < 200; day += 10) {
    for (let made = random.below(120); made > 0; made--) {
      const isOpen = (notes.count + 1) % 50 === 0 || random.below(5) === 0;
      const note = { text: `note ${notes.count + 1}`, at: desk.now, ...(!isOpen && { endedAt: desk.now }) };
      expected[notes.add(note) - 1] = note;
    }
    for (const [id, note] of notes.entries()) {
      if (note.endedAt !== undefined || id % 50 === 0 || random.below(3) > 0) continue;
      notes.put(id, (expected[id - 1] = { ...note, endedAt: desk.now }));
    }
    desk.age(10);
    afterEach?.(desk);
  }
  return { desk, notes, expected };
}

test.each([1, 2, 3])("final rows leave memory, open ones stay, and all can be read (seed %i)", (seed) => {
  const { desk, notes, expected } = lived(seed);
  expect(expected.map((_, place) => notes.get(place + 1))).toEqual(expected);
  const away = expected.filter((_, place) => notes.isArchived(place + 1));
  expect(away.length).toBeGreaterThan(expected.length / 2);
  expect(away.filter(({ endedAt = desk.now }) => endedAt + 30 * DAY > desk.now)).toEqual([]);
  expect([...notes.entries()]).toHaveLength(expected.length - away.length);
  expect([notes.get(0), notes.get(expected.length + 1)]).toEqual([undefined, undefined]);
  expect(() => notes.put(expected.indexOf(away[0]!) + 1, away[0]!)).toThrow("cannot change");
});

test("a book that is restored at any time has the same digest and rows", async () => {
  const taken: { snapshot: ReturnType<Book["snapshot"]>; inMemory: unknown[] }[] = [];
  const { desk, expected } = lived(4, ({ book }) => {
    taken.push({ snapshot: book.snapshot(), inMemory: [...notesOf(book).entries()] });
  });
  let restored: Book | undefined;
  for (const { snapshot, inMemory } of taken) {
    restored = await restoreBook(snapshot.encode(), { archive: desk.files });
    expect(restored.snapshot().digest).toBe(snapshot.digest);
    expect([...notesOf(restored).entries()]).toEqual(inMemory);
  }
  expect(expected.map((_, place) => notesOf(restored!).get(place + 1))).toEqual(expected);
  expect(notesOf(restored!).add({ text: "next", at: desk.now })).toBe(expected.length + 1);
});

test("the digest tells rows apart, and an empty table adds nothing to it", () => {
  const [one, other] = [new ArchivingDesk().book, new ArchivingDesk().book];
  expect(notesOf(one).digest).toMatchObject({ low: 0, high: 0 });
  notesOf(one).add({ text: "a", at: 1 });
  notesOf(other).add({ text: "b", at: 1 });
  expect(one.snapshot().digest).not.toBe(other.snapshot().digest);
});

test("no row leaves before it is final, however young the rows that the archive takes", () => {
  const desk = new ArchivingDesk();
  desk.policy = { rows: 1, ageMs: 1 };
  const id = notesOf(desk.book).add({ text: "a", at: desk.now, endedAt: desk.now });
  desk.age(29);
  expect(notesOf(desk.book).isArchived(id)).toBe(false);
  desk.age(2);
  expect(notesOf(desk.book).isArchived(id)).toBe(true);
});

test("a forgotten row is named as forgotten, and an open one outlives its time", () => {
  const { desk, notes, expected } = lived(5);
  desk.age(400);
  desk.accept("forgetArchive", { before: desk.now - 380 * DAY, reason: "old" });
  const first = expected.findIndex((_, place) => notes.isArchived(place + 1)) + 1;
  expect(() => notes.get(first)).toThrow(expect.objectContaining({ code: "ARCHIVE_FORGOTTEN" }));
  expect(notes.get(50)).toEqual(expected[49]);
});

test("each declared table has a tag and a section of its own, and the released ones keep their order", () => {
  const declared = new BookState().storedTables.map(({ declaration }) => declaration);
  const tags = [...Object.values(TAG), ...declared.map(({ tag }) => tag)];
  const sections = [...Object.values(SECTION), ...declared.map(({ section }) => section)];
  expect([new Set(tags).size, new Set(sections).size]).toEqual([tags.length, sections.length]);
  expect(declared.map(({ section }) => section).filter((section) => section < 16)).toEqual([10, 11]);
});
