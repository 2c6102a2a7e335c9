// The books that a release's unit tests made. Each must replay for ever as it did with that release.

import { createHash, hash as hashOf } from "node:crypto";
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type * as Core from "@quorumbook/betting-core";
import type { Noted } from "./recorder.ts";
import { releasesWith, storedText } from "./releases.ts";

type Library = Pick<typeof Core, "createBook" | "decodeLogged">;

/** Index, time, version and the command in hex. */
type Logged = readonly [index: number, at: number, version: number, hex: string];

export interface RecordedBook {
  /** The test that made the book. */
  readonly name: string;
  readonly config?: Core.BookConfig | undefined;
  readonly log: readonly Logged[];
  /** One hash over the answer to each entry and the book's digest after it. */
  readonly digest: string;
}

type Unplayed = Omit<RecordedBook, "digest">;

const newBooks = new Map<string, RecordedBook[]>();

/**
 * The books of a release, without those that an earlier release has with the same input and responses. An equal digest is
 * not enough: most such books open at another version, and so run other rules.
 */
export function booksNewIn(release: string): RecordedBook[] {
  if (newBooks.size === 0) {
    const seen = new Set<string>();
    const isNew = ({ config, log, digest }: RecordedBook): boolean =>
      seen.size < seen.add(hashOf("sha256", JSON.stringify([config, log, digest]))).size;
    for (const each of releasesWith("books.json.br"))
      newBooks.set(each, (JSON.parse(storedText(each, "books.json.br")) as RecordedBook[]).filter(isNew));
  }
  return newBooks.get(release) ?? [];
}

/** Reads what the recorder has noted, and replays it with the release's library. */
export function booksNotedIn(folder: string, released: Library): RecordedBook[] {
  const books = globSync("*.jsonl", { cwd: folder }).flatMap((file) => {
    const lines = readFileSync(join(folder, file), "utf8").trim().split("\n");
    const noted = lines.map((line) => JSON.parse(line) as Noted);
    return [...Map.groupBy(noted, ({ book }) => book).values()].map((each) => bookOf(each, released));
  });
  // In this order, a log that another one repeats or continues stands right before that one.
  const texts = new Map(books.map((book) => [book, `${JSON.stringify(book.config)} ${book.log.join(" ")} `]));
  books.sort((one, other) => (texts.get(one)! < texts.get(other)! ? -1 : 1));
  return books
    .filter((book, at) => book.log.length > 0 && !texts.get(books[at + 1]!)?.startsWith(texts.get(book)!))
    .map((book) => ({ ...book, digest: digestOf(book, released) }));
}

/** Leaves out the entries that no log could hold: tests of mistakes send malformed commands and wrong indexes. */
function bookOf([opening, ...rest]: readonly Noted[], released: Library): Unplayed {
  const { name, config } = opening as Extract<Noted, { name: string }>;
  const log = (rest as Extract<Noted, { hex: string }>[]).map(
    ({ entry, hex }): Logged => [entry.index, entry.at, entry.version ?? 1, hex],
  );
  for (;;) {
    const faulty = [...steps({ name, config, log }, released)].findIndex((step) => step.startsWith("throws"));
    if (faulty < 0) return { name, config, log };
    log.splice(faulty, 1);
  }
}

export function digestOf(book: Unplayed, library: Library): string {
  const hash = createHash("sha256");
  for (const step of steps(book, library)) hash.update(step);
  return hash.digest("hex").slice(0, 16);
}

/** Replays the first half of the log, and the rest on a book that is restored from the snapshot of that half. */
export async function digestThroughSnapshot(
  { config, log }: Unplayed,
  library: Library & Pick<typeof Core, "restoreBook">,
): Promise<string> {
  const hash = createHash("sha256");
  let book = library.createBook(config);
  for (const [place, logged] of log.entries()) {
    hash.update(stepOf(book, logged, library));
    if (place === log.length >> 1) book = await library.restoreBook(book.snapshot().encode());
  }
  return hash.digest("hex").slice(0, 16);
}

export function replayed({ config, log }: Unplayed, library: Library): Core.Book {
  const book = library.createBook(config);
  for (const logged of log) stepOf(book, logged, library);
  return book;
}

/** Names the first entry at which today's book parts from the released one. */
export function firstDifference(book: RecordedBook, released: Library, present: Library): string {
  const [before, now] = [[...steps(book, released)], [...steps(book, present)]];
  const at = before.findIndex((step, place) => step !== now[place]);
  const [index, , , hex] = book.log[at]!;
  const command = JSON.stringify(released.decodeLogged(Buffer.from(hex, "hex")));
  const [was, is] = [partsAfter(book, at, released), partsAfter(book, at, present)];
  const parts = Object.keys(was).filter((part) => was[part] !== is[part]);
  return [
    book.name,
    `entry ${index}: ${command.slice(0, 400)}`,
    `was ${before[at]}`,
    `is  ${now[at]}`,
    `parts of the digest that differ: ${parts.join(", ") || "none"}`,
  ].join("\n  ");
}

function partsAfter(book: Unplayed, last: number, library: Library): Record<string, string> {
  return { ...replayed({ ...book, log: book.log.slice(0, last + 1) }, library).digestParts() };
}

/** Yields the answer to each entry and the digest after it. An entry that throws is the last. */
function* steps({ config, log }: Unplayed, library: Library): Generator<string> {
  const book = library.createBook(config);
  for (const logged of log) {
    const step = stepOf(book, logged, library);
    yield step;
    if (step.startsWith("throws")) return;
  }
}

function stepOf(book: Core.Book, [index, at, version, hex]: Logged, library: Library): string {
  try {
    const command = library.decodeLogged(Buffer.from(hex, "hex"));
    const { outcome } = book.applyAll([command], { index, at, version } as Core.Entry)[0]!;
    return `${outcome.status === "rejected" ? outcome.rejection.code : outcome.status}, digest ${book.digest()}`;
  } catch (error) {
    return `throws ${error instanceof Error ? error.stack : String(error)}`;
  }
}
