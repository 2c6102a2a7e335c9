// Which part of its archive a book still has.
import { dirname, join } from "node:path";
import type { Book, Segment } from "@quorumbook/betting-core";
import { ARCHIVE_FOLDER, ArchiveFolder } from "@quorumbook/node-server/archive";

/** The segments whose files the book needs, oldest first. */
export function neededSegments({ archive }: Book): readonly Segment[] {
  return archive.segments.slice(archive.forgotten);
}

/** Undefined if the book has all its records. */
export function lastForgotten({ archive }: Book): Segment | undefined {
  return archive.segments[archive.forgotten - 1];
}

/** The time at which the records begin, if older ones were deleted. */
export function recordsFrom(book: Book): { readonly recordsFrom?: string } {
  const last = lastForgotten(book);
  return last === undefined ? {} : { recordsFrom: new Date(last.at).toISOString() };
}

export function archiveIn(dataDir: string): ArchiveFolder {
  return new ArchiveFolder(join(dataDir, ARCHIVE_FOLDER));
}

/** All backups in a folder share one archive. */
export function archiveBeside(backup: string): ArchiveFolder {
  return archiveIn(dirname(backup));
}

/** Such as `1–3, 7`. */
export function numbersOf(segments: readonly (number | { readonly number: number })[]): string {
  const runs: [number, number][] = [];
  for (const segment of segments) {
    const number = typeof segment === "number" ? segment : segment.number;
    const run = runs.at(-1);
    if (run?.[1] === number - 1) run[1] = number;
    else runs.push([number, number]);
  }
  return runs.map(([first, last]) => (first === last ? first : `${first}–${last}`)).join(", ");
}
