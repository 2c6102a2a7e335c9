// @module-tag long
import { stride } from "@quorumbook/test-support/budget";
import { expect, test } from "vitest";
import { salvageCopy } from "../../src/offline/repair.ts";
import { verifyDataDir } from "../../src/offline/verify-data-dir.ts";
import { decodeSegmentHeader, encodeSegmentHeader, SEGMENT_HEADER_BYTES } from "../../src/storage/segment.ts";
import { countingRandom, entries } from "../storage/fixtures.ts";
import type { MemoryFileSystem } from "../storage/memory-file-system.ts";
import { DATA_DIR, nodeDisk, openNode } from "./node-disk.ts";

const salvage = (fileSystem: MemoryFileSystem) =>
  salvageCopy(DATA_DIR, { fileSystem, random: countingRandom() });
const segmentsOf = (disk: MemoryFileSystem) =>
  [...disk.files.keys()].filter((path) => /\d\.log$/.test(path)).toSorted();

test("a copy whose mark is newer than its segments keeps all that the segments have", async () => {
  const disk = await nodeDisk();
  const { log } = await openNode(disk);
  const copy = disk.clone();
  await log.append([{ entries: entries(25, 25, { term: 3 }) }]);
  await log.close();
  copy.files.set(`${DATA_DIR}/log/mark`, { bytes: disk.bytes(`${DATA_DIR}/log/mark`).slice() });
  await expect(openNode(copy.clone())).rejects.toMatchObject({ code: "RAFT_STORAGE_CORRUPT" });
  expect(await salvage(copy)).toMatchObject({ isShortened: true, last: { index: 24 } });
  expect(await salvage(disk)).toMatchObject({ isShortened: false, last: { index: 25 } });
});

test.each(["flipped", "cut off"])(
  "a log that is %s at any byte gives a sound one, and admits what it has lost",
  async (fault) => {
    const disk = await nodeDisk();
    const ends = new Set<number>();
    for (const [number, path] of segmentsOf(disk).entries())
      for (let at = number === 0 ? SEGMENT_HEADER_BYTES : 0; at < disk.bytes(path).length; at += stride(37)) {
        const fileSystem = disk.clone();
        const bytes = fileSystem.bytes(path);
        if (fault === "flipped") bytes[at]! ^= 1;
        else fileSystem.files.set(path, { bytes: bytes.slice(0, at) });
        const { last, isShortened } = await salvage(fileSystem);
        const report = await verifyDataDir(DATA_DIR, { fileSystem });
        expect(report, `${path} at ${at}`).toMatchObject({ sound: true, last });
        expect(report.log?.hardState.currentTerm).toBeGreaterThanOrEqual(last.term);
        expect(isShortened || last.index === 24).toBe(true);
        ends.add(last.index);
      }
    expect([...ends]).toEqual(expect.arrayContaining([18, 19, 20, 21, 22, 23, 24]));
  },
);

test("a segment of a newer release is not cut off as damage", async () => {
  const disk = await nodeDisk();
  const path = segmentsOf(disk).at(-1)!;
  disk
    .bytes(path)
    .set(encodeSegmentHeader({ ...decodeSegmentHeader(Buffer.from(disk.bytes(path)), path), version: 99 }));
  await expect(salvage(disk)).rejects.toMatchObject({ isUnknownFormat: true });
});
