import { ArchiveError, type Segment } from "@quorumbook/betting-core";
import { type ArchiveFolder, fileNameOf } from "@quorumbook/node-server/archive";
import { counter } from "../lib/counter.ts";

export interface CheckedFiles {
  readonly missing: readonly Segment[];
  readonly damaged: readonly { readonly segment: Segment; readonly what: string }[];
}

/** Reads every byte of the segments' files. */
export async function checkFiles(
  folder: ArchiveFolder,
  segments: readonly Segment[],
  progress: (line: string) => void,
): Promise<CheckedFiles> {
  const missing = await missingFiles(folder, segments);
  const absent = new Set(missing);
  const present = segments.filter((segment) => !absent.has(segment));
  const count = counter(progress, "checking the archive", present.length);
  const damaged: CheckedFiles["damaged"][number][] = [];
  for (const segment of present) {
    count();
    await folder.check(segment).catch((error: unknown) => {
      if (!(error instanceof ArchiveError)) throw error;
      damaged.push({ segment, what: error.message });
    });
  }
  return { missing, damaged };
}

async function missingFiles(folder: ArchiveFolder, segments: readonly Segment[]): Promise<Segment[]> {
  const names = new Set(segments.length === 0 ? [] : await folder.list());
  return segments.filter((segment) => !names.has(fileNameOf(segment)));
}
