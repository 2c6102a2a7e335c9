// @module-tag long
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Entry } from "../../src/core/entry.ts";
import { EntryRuns } from "../../src/core/run-list.ts";
import { importMutated } from "../../src/mutants/import-mutated.ts";
import { SegmentLog } from "../../src/storage/segment-log.ts";
import { logIndex, term } from "../../src/units.ts";
import { countingRandom, entries, plain, run } from "./fixtures.ts";
import { MemoryFileSystem } from "./memory-file-system.ts";

const KIB = 1 << 10;

/** Counts the bytes that are read. */
class CountingDisk extends MemoryFileSystem {
  readBytes = 0;

  override async open(...given: Parameters<MemoryFileSystem["open"]>): ReturnType<MemoryFileSystem["open"]> {
    const file = await super.open(...given);
    return {
      ...file,
      read: (into, position) => {
        this.readBytes += into.length;
        return file.read(into, position);
      },
    };
  }
}

async function opened(fileSystem: MemoryFileSystem, segmentBytes: number, Log = SegmentLog) {
  const log = new Log({ fileSystem, directory: "/log", random: countingRandom(), segmentBytes });
  await log.open();
  return log;
}

/** Reads as a leader does for a follower, and checks the position before each part. */
async function readAll(log: SegmentLog, base = { index: 0, term: 0 }, bytesMax = 500): Promise<Entry[]> {
  const read: Entry[] = [];
  for (;;) {
    const { index, term: lastTerm } = read.at(-1) ?? base;
    const part = await log.read(logIndex(index), bytesMax);
    if (part === undefined) return read;
    expect(part.after).toEqual({ index, term: lastTerm });
    read.push(...part.entries);
  }
}

/** A log of one segment with 2 000 entries of 1 KiB. */
async function longLog(entriesPerWrite: number): Promise<{ disk: CountingDisk; log: SegmentLog }> {
  const disk = new CountingDisk();
  const log = await opened(disk, 2200 * KIB);
  for (let first = 1; first <= 2000; first += entriesPerWrite) {
    const written = run(first, first + entriesPerWrite - 1, { data: "x".repeat(KIB) });
    await log.append([{ entries: new EntryRuns([written]) }]);
  }
  return { disk, log };
}

describe("reads for a lagging follower", () => {
  test("take a small part of a segment from the disk", async () => {
    const { disk, log } = await longLog(100);
    const part = await log.read(logIndex(1234), 10 * KIB);
    expect(part?.entries.at(0)?.index).toBe(1235);
    expect(disk.readBytes).toBeLessThan(400 * KIB);
  });

  test.each([100, 2000])("take each byte once, with %i entries in a record", async (entriesPerWrite) => {
    const { disk, log } = await longLog(entriesPerWrite);
    expect(await readAll(log, undefined, 100 * KIB)).toHaveLength(2000);
    expect(disk.readBytes).toBeLessThan(2200 * KIB);
  });

  test("report a record that was damaged after it was written", async () => {
    const { disk, log } = await longLog(100);
    disk.bytes("/log/000000000001.log").fill(0, 1000 * KIB, 1001 * KIB);
    await expect(readAll(log, undefined, 100 * KIB)).rejects.toMatchObject({ code: "RAFT_STORAGE_CORRUPT" });
  });

  test("return the present entries after any appends, truncations, resets and restarts", async () => {
    const kinds = fc.constantFrom("append", "append", "append", "truncate", "reset", "restart");
    const steps = fc.array(fc.tuple(kinds, fc.integer({ min: 1, max: 8 })), {
      size: "medium",
      maxLength: 30,
    });
    await fc.assert(
      fc.property(steps, async (drawn) => {
        const disk = new MemoryFileSystem();
        let log = await opened(disk, 2 * KIB);
        let base = { index: logIndex(0), term: term(0) };
        let expected: Entry[] = [];
        for (const [step, [kind, count]] of drawn.entries()) {
          const last = base.index + expected.length;
          if (kind === "append") {
            const added = entries(last + 1, last + count, { term: step + 1 });
            await log.append([{ entries: added }]);
            expected.push(...added);
          } else if (kind === "truncate") {
            expected = expected.slice(0, -count);
            await log.append([{ truncateFrom: logIndex(base.index + expected.length + 1), entries: [] }]);
          } else if (kind === "reset") {
            base = { index: logIndex(base.index + count), term: term(step + 1) };
            expected = [];
            await log.append([{ reset: base, entries: [] }]);
          } else {
            await log.close();
            log = await opened(disk, 2 * KIB);
          }
        }
        expect(plain(await readAll(log, base))).toEqual(plain(expected));
      }),
    );
  });

  test("would return replaced entries with the bug cut-entry-read", async () => {
    const url = new URL("../../src/storage/segment-log.ts", import.meta.url).href;
    const bug = await importMutated<{ SegmentLog: typeof SegmentLog }>(url, ["cut-entry-read"]);
    const termsRead = async (Log: typeof SegmentLog): Promise<number[]> => {
      const log = await opened(new MemoryFileSystem(), 2 * KIB, Log);
      await log.append([{ entries: entries(1, 3) }]);
      await log.append([{ truncateFrom: logIndex(2), entries: entries(2, 3, { term: 2 }) }]);
      return Array.from((await log.read(logIndex(1), KIB))?.entries ?? [], (entry) => entry.term);
    };
    expect(await termsRead(SegmentLog)).toEqual([2, 2]);
    expect(await termsRead(bug.SegmentLog)).toEqual([1, 1]);
  });
});
