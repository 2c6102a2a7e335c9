import type { Entry, EntryList } from "./entry.ts";
import { Run } from "./run.ts";

/** Entries stored as runs. Entry objects are created on demand. */
export abstract class RunList implements EntryList {
  abstract readonly length: number;

  /** The entries at offsets [from, to), as runs. */
  abstract runs(from?: number, to?: number): readonly Run[];

  at(offset: number): Entry | undefined {
    const from = offset < 0 ? offset + this.length : offset;
    return from < 0 || from >= this.length ? undefined : this.runs(from, from + 1)[0]?.entryAt(0);
  }

  slice(from = 0, to = this.length): EntryRuns {
    return new EntryRuns(this.runs(from, Math.min(to, this.length)));
  }

  *[Symbol.iterator](): Generator<Entry, void, void> {
    for (const run of this.runs())
      for (let offset = 0; offset < run.length; offset++) yield run.entryAt(offset);
  }
}

/** Consecutive runs as an `EntryList`. */
export class EntryRuns extends RunList {
  readonly #runs: readonly Run[];
  readonly length: number;

  constructor(runs: readonly Run[]) {
    super();
    this.#runs = runs;
    let length = 0;
    for (const run of runs) length += run.length;
    this.length = length;
  }

  runs(from = 0, to = this.length): readonly Run[] {
    if (from === 0 && to === this.length) return this.#runs;
    const found: Run[] = [];
    let before = 0;
    for (const run of this.#runs) {
      const first = Math.max(0, from - before);
      const end = Math.min(run.length, to - before);
      if (first < end) found.push(run.cut(first, end));
      before += run.length;
      if (before >= to) break;
    }
    return found;
  }
}

/** Collects the runs that cover the indexes `from` through `through`. */
export function runsBetween(
  source: { runAt(from: number, through: number): Run },
  from: number,
  through: number,
): Run[] {
  const runs: Run[] = [];
  for (let index = from; index <= through;) {
    const run = source.runAt(index, through);
    runs.push(run);
    index += run.length;
  }
  return runs;
}

/** Converts any entry list to runs. */
export function runsOf(entries: EntryList): readonly Run[] {
  return entries.runs?.() ?? Array.from(entries, (entry) => Run.of(entry));
}

/** Converts any entry list to an array. */
export function entriesOf(entries: EntryList): Entry[] {
  const all: Entry[] = [];
  for (const run of runsOf(entries)) {
    for (let offset = 0; offset < run.length; offset++) all.push(run.entryAt(offset));
  }
  return all;
}

/** The size of the entries for byte limits. */
export function bytesOf(entries: EntryList): number {
  let bytes = 0;
  for (const run of runsOf(entries)) bytes += run.bytes;
  return bytes;
}
