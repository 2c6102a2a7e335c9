import { createReadStream } from "node:fs";
import type { ArchiveFolder } from "@quorumbook/node-server/archive";
import { loadBackup } from "../offline/load-book.ts";
import { type ClusterApi, Refused } from "../online/api.ts";
import { fetchFiles, type Patience, patiently } from "./fetch-files.ts";
import { keptSegments } from "./kept-segments.ts";

export interface CopiedArchive {
  readonly folder: string;
  /** How many files the backup needs. */
  readonly segments: number;
  /** How many of them were not in the folder yet. */
  readonly copied: number;
}

/**
 * Puts the files that a backup needs into a folder.
 *
 * @returns undefined if the cluster has archived nothing
 */
export async function backUpArchive(
  api: ClusterApi,
  backup: { readonly file: string; readonly index: number },
  folder: ArchiveFolder,
  patience: Patience,
): Promise<CopiedArchive | undefined> {
  // A book without an archive can be too large to load here.
  if (!(await patiently("the archive's list", patience, () => hasArchive(api, backup.index))))
    return undefined;
  // Only the backup knows what it needs: the cluster may have forgotten segments since.
  const { book } = await loadBackup(createReadStream(backup.file), folder);
  const copied = await fetchFiles(api, book, folder, patience);
  return { folder: folder.path, segments: keptSegments(book).length, copied };
}

async function hasArchive(api: ClusterApi, minIndex: number): Promise<boolean> {
  try {
    const { forgotten, segments } = await api.archive(minIndex);
    return forgotten + segments.length > 0;
  } catch (error) {
    // A node of an older release has no such route.
    if (error instanceof Refused && error.code === "not_found") return false;
    throw error;
  }
}
