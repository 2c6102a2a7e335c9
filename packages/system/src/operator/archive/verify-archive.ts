import { type Book, checkArchive } from "@quorumbook/betting-core";
import { type ArchiveFolder, fileNameOf } from "@quorumbook/node-server/archive";
import { checkFiles } from "./check-files.ts";
import { neededSegments, numbersOf } from "./needed-segments.ts";

export interface VerifiedArchive {
  /** With the names of files. */
  readonly json: { readonly segments: number; readonly missing: string[]; readonly damaged: string[] };
  /** No line if the book needs no file. */
  readonly lines: readonly string[];
}

/** Checks each file that the book names. If all are sound, it also checks their rows against the book. */
export async function verifyArchive(
  book: Book,
  folder: ArchiveFolder,
  progress: (line: string) => void,
  place = folder.path,
): Promise<VerifiedArchive> {
  const segments = neededSegments(book);
  const { missing, damaged } = await checkFiles(folder, segments, progress);
  const lines = damaged.map(({ what }) => what);
  if (missing.length > 0)
    lines.push(`${place} lacks ${missing.length} of ${segments.length} segments: ${numbersOf(missing)}`);
  if (lines.length > 0) lines.push("the archived rows were not checked against the book");
  else if (segments.length > 0) {
    checkArchive(book);
    lines.push(`the archive is consistent: segments ${numbersOf(segments)} in ${place}`);
  }
  const json = {
    segments: segments.length,
    missing: missing.map((segment) => fileNameOf(segment)),
    damaged: damaged.map(({ segment }) => fileNameOf(segment)),
  };
  return { json, lines };
}
