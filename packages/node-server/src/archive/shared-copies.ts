// On NATS, nodes get the archive from the object store, so that must stay whole. Every node puts back the files that are
// lost or damaged there, because it may have the only sound copy. It also deletes the forgotten ones.
import { createHash } from "node:crypto";
import type { Book, Segment } from "@quorumbook/betting-core";
import type { SharedFiles } from "../replication/log/replicated-log.ts";
import type { NodeFiles } from "./node-files.ts";
import { fileNameOf, numberInName } from "../segments/segment-file.ts";

/** Listing this many files holds up requests for some milliseconds. A larger archive is listed less often. */
const LISTED_PER_ROUND = 5_000;
/** A node asks for a file for some seconds. It gets one answer in this time. */
const ANSWER_MS = 6_000;

export interface SharedCopiesOptions {
  readonly shared: SharedFiles;
  readonly book: () => Book;
  readonly files: NodeFiles;
  /** The time between two listings. */
  readonly roundMs: number;
  readonly onWarning: (message: string) => void;
}

export class SharedCopies {
  readonly #options: SharedCopiesOptions;
  /** The object store lacks the files of these segments. */
  #missing = new Set<number>();
  /** This node has yet to compare these segments with the object store. */
  readonly #suspects = new Set<number>();
  /** All times are monotonic milliseconds. */
  #listed = { at: Number.NEGATIVE_INFINITY, forgotten: 0 };
  readonly #answeredAt = new Map<string, number>();

  constructor(options: SharedCopiesOptions) {
    this.#options = options;
  }

  /** How many files the object store lacks, as far as this node knows. */
  get missing(): number {
    return this.#missing.size;
  }

  /** Has a file read back from the object store soon. */
  check({ number }: Segment): void {
    this.#suspects.add(number);
  }

  /** @returns whether it found something to do */
  async work(): Promise<boolean> {
    const { book, files } = this.#options;
    await this.#listIfDue();
    const number = this.#nextAsked() ?? this.#suspects.values().next().value;
    if (number === undefined) return false;
    this.#suspects.delete(number);
    const { segments, forgotten } = book().archive;
    const segment = segments[number - 1];
    if (segment === undefined || number <= forgotten || !files.has(segment)) return true;
    await this.#putBack(segment).catch((error: unknown) => {
      files.noteFailure(segment, error);
      throw error;
    });
    return true;
  }

  async #listIfDue(): Promise<void> {
    const { shared, book, roundMs } = this.#options;
    const { forgotten } = book().archive;
    const pauseMs = roundMs * Math.max(1, (book().archive.segments.length - forgotten) / LISTED_PER_ROUND);
    if (forgotten === this.#listed.forgotten && performance.now() < this.#listed.at + pauseMs) return;
    // Segments that are stored during the listing may not be in it.
    const segments = book().archive.segments.slice(forgotten);
    if (segments.length + forgotten === 0) return;
    const stored = await shared.list();
    const missing = segments.flatMap((each) => (stored.get(fileNameOf(each)) === true ? [] : each.number));
    this.#missing = new Set(missing);
    // Each node begins at a random file, so that they rarely send the same one at once.
    const start = Math.floor(Math.random() * missing.length);
    for (const number of [...missing.slice(start), ...missing.slice(0, start)]) this.#suspects.add(number);
    for (const name of stored.keys())
      if ((numberInName(name) ?? Number.POSITIVE_INFINITY) <= forgotten) await shared.remove(name);
    this.#listed = { at: performance.now(), forgotten };
  }

  #nextAsked(): number | undefined {
    const now = performance.now();
    for (const [name, at] of this.#answeredAt) if (now - at > ANSWER_MS) this.#answeredAt.delete(name);
    const name = this.#options.shared.askedFor().find((each) => !this.#answeredAt.has(each));
    if (name === undefined) return undefined;
    this.#answeredAt.set(name, now);
    return numberInName(name);
  }

  async #putBack(segment: Segment): Promise<void> {
    const { shared, files, onWarning } = this.#options;
    const name = fileNameOf(segment);
    const isSound =
      (await shared.has(name)) &&
      (await hashOf(shared.get(name))) === (await hashOf(files.folder.pieces(segment)));
    if (!isSound) {
      this.#missing.add(segment.number);
      await shared.put(name, files.folder.pieces(segment));
      onWarning(`${name} was missing or damaged on the NATS servers, and this node has put it back`);
    }
    this.#missing.delete(segment.number);
  }
}

async function hashOf(data: AsyncIterable<Uint8Array>): Promise<string> {
  const hash = createHash("sha256");
  for await (const piece of data) hash.update(piece);
  return hash.digest("hex");
}
