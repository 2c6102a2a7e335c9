// Copies what is sound of an archive, and names the rest. Old history must not stand in the way of present money.
import { ArchiveError, type Book, type Segment } from "@quorumbook/betting-core";
import type { ArchiveFolder, SegmentName } from "@quorumbook/node-server/archive";
import { counter } from "../lib/counter.ts";
import { checkFiles } from "./check-files.ts";
import { neededSegments } from "./needed-segments.ts";

/**
 * Puts a segment's file into the folder.
 *
 * @returns why the source has no sound file of it; undefined if it was copied
 */
export type FileSource = (segment: Segment, target: ArchiveFolder) => Promise<string | undefined>;

export interface CopiedArchive {
  readonly folder: string;
  /** How many files the book needs. */
  readonly segments: number;
  /** How many of them were copied now. */
  readonly copied: number;
  /** The numbers of the segments that the folder still lacks, if any. */
  readonly gaps?: readonly number[];
}

/** Copies the book's segments that are missing or damaged in the folder. */
export async function copyArchive(
  book: Book,
  source: FileSource,
  target: ArchiveFolder,
  progress: (line: string) => void,
): Promise<CopiedArchive> {
  const segments = neededSegments(book);
  const { missing, damaged } = await checkFiles(target, segments, progress);
  for (const { what } of damaged) progress(what);
  const wanted = [...damaged.map(({ segment }) => segment), ...missing];
  const count = counter(progress, `copying the archive to ${target.path}`, wanted.length);
  const gaps: number[] = [];
  for (const segment of wanted) {
    count();
    const why = await source(segment, target);
    if (why === undefined) continue;
    progress(why);
    gaps.push(segment.number);
  }
  return {
    folder: target.path,
    segments: segments.length,
    copied: wanted.length - gaps.length,
    ...(gaps.length > 0 && { gaps: gaps.toSorted((a, b) => a - b) }),
  };
}

export function fromFolder(source: ArchiveFolder) {
  return async (
    segment: SegmentName,
    target: Pick<ArchiveFolder, "receive">,
  ): Promise<string | undefined> => {
    try {
      await target.receive(segment, source.pieces(segment));
      return undefined;
    } catch (error) {
      if (error instanceof ArchiveError) return error.message;
      throw error;
    }
  };
}
