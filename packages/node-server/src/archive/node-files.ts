// A node's copy of the archive: its folder, which files of it are sound, and blocks that it borrowed from other members.
import { stat } from "node:fs/promises";
import { ArchiveError, type ArchiveFiles, type Segment } from "@quorumbook/betting-core";
import type { ArchiveFolder } from "../segments/archive-folder.ts";
import { fileNameOf, type SegmentName } from "../segments/segment-file.ts";

/**
 * This many borrowed blocks are held. The book caches a block once it has read it, so each must only last until the
 * query is repeated.
 */
const BORROWED_MAX = 256;

export class NodeFiles implements ArchiveFiles {
  readonly folder: ArchiveFolder;
  /** Segments that queries have missed. They are fetched first. */
  readonly wanted = new Set<number>();
  /** This counter grows whenever an answer of `has` may have changed. */
  changes = 0;
  readonly #onDamage: (message: string) => void;
  #names = new Set<string>();
  /** A damaged file stays until it is replaced: its other blocks may be the last sound copies. */
  readonly #damaged = new Set<string>();
  readonly #borrowed = new Map<string, Uint8Array>();
  /** When the folder had last changed, as the last two scans saw it. */
  #changedAt: readonly (number | undefined)[] = [];

  constructor(folder: ArchiveFolder, onDamage: (message: string) => void) {
    this.folder = folder;
    this.#onDamage = onDamage;
  }

  /** The files that were found or written, damaged ones included. */
  get names(): ReadonlySet<string> {
    return this.#names;
  }

  /** Looks at the folder again, because operators may add and delete files. */
  async scan(): Promise<void> {
    const changedAt = (await stat(this.folder.path).catch(() => undefined))?.mtimeMs ?? Number.NaN;
    // Listing years of files is slow, so an unchanged folder is skipped. It takes two scans to be sure: a change right
    // after the first may leave the folder's time as it was.
    if (this.#changedAt[0] === changedAt && this.#changedAt[1] === changedAt) return;
    const known = new Set(this.#names);
    const found = await this.folder.list();
    // Files may have been added while the folder was read.
    this.#names = new Set([...found, ...[...this.#names].filter((name) => !known.has(name))]);
    this.#changedAt = [this.#changedAt[1], changedAt];
    this.changes++;
  }

  /** Whether the file is here, and no damage is known. */
  has(segment: SegmentName): boolean {
    const name = fileNameOf(segment);
    return this.#names.has(name) && !this.#damaged.has(name);
  }

  add(segment: SegmentName): void {
    this.#names.add(fileNameOf(segment));
    this.#damaged.delete(fileNameOf(segment));
    this.wanted.delete(segment.number);
    this.changes++;
  }

  async remove(name: string): Promise<void> {
    await this.folder.remove(name);
    this.#names.delete(name);
    this.changes++;
  }

  read(segment: Segment, block: number): Uint8Array {
    const borrowed = this.#borrowed.get(`${segment.hash} ${block}`);
    if (borrowed !== undefined) return borrowed;
    try {
      return this.folder.read(segment, block);
    } catch (error) {
      this.noteFailure(segment, error);
      throw error;
    }
  }

  /** Marks a file that could not be read, so that it is fetched again. */
  noteFailure(segment: SegmentName, error: unknown): void {
    if (!(error instanceof ArchiveError)) return;
    this.wanted.add(segment.number);
    if (!this.has(segment)) return;
    this.#damaged.add(fileNameOf(segment));
    this.changes++;
    this.#onDamage(`${error.message}. It will be fetched from other members.`);
  }

  /** Holds a block that another member sent. @param bytes must be checked already */
  lend(segment: SegmentName, block: number, bytes: Uint8Array): void {
    if (this.#borrowed.size === BORROWED_MAX)
      this.#borrowed.delete(this.#borrowed.keys().next().value as string);
    this.#borrowed.set(`${segment.hash} ${block}`, bytes);
  }
}
