import { expect, test } from "vitest";
import type { CommitRecord } from "../../src/core/fork.ts";
import { LEADERSHIPS_MAX } from "../../src/core/leaderships.ts";
import { CommitRecorder } from "../../src/driver/disk/commit-recorder.ts";
import { CommitFile } from "../../src/storage/commit-file.ts";
import { logIndex, nodeId, term, unixMillis } from "../../src/units.ts";
import { MemoryFileSystem } from "./memory-file-system.ts";

const recordAt = (index: number): CommitRecord => ({
  index: logIndex(index),
  term: term(3),
  knownInTerm: term(4),
  leaderships: [{ index: logIndex(1), term: term(3), previousTerm: term(0), id: 77 }],
});

function open() {
  const disk = new MemoryFileSystem();
  return { disk, file: new CommitFile(disk, "/data", "one") };
}

test("a commit file of version 1 has these bytes, and holds for one incarnation", async () => {
  const { disk, file } = open();
  await file.write(recordAt(9), true);
  const slot =
    '3583ae29{"version":1,"incarnation":"one","index":9,"term":3,"knownInTerm":4,"leaderships":[[1,3,0,77]]}';
  expect(Buffer.from(disk.bytes("/data/committed")).toString()).toBe(slot.padEnd(4096).repeat(2));
  expect(await file.read()).toEqual(recordAt(9));
  expect(await new CommitFile(disk, "/data", "two").read()).toBeUndefined();
});

test("a torn write leaves the synced record, and damage to both leaves none", async () => {
  const { disk, file } = open();
  await file.write(recordAt(9), true);
  await file.write(recordAt(12), false);
  expect(await file.read()).toEqual(recordAt(12));
  disk.bytes("/data/committed")[5000] = 0;
  expect(await file.read()).toEqual(recordAt(9));
  disk.bytes("/data/committed")[20] = 0;
  expect(await file.read()).toBeUndefined();
});

test("the largest record is read back", async () => {
  const { file } = open();
  const id = Number.MAX_SAFE_INTEGER;
  const position = { index: logIndex(id), term: term(id) };
  const record = {
    ...position,
    knownInTerm: term(id),
    leaderships: Array.from({ length: LEADERSHIPS_MAX }, () => ({ ...position, previousTerm: term(id), id })),
    fork: { leader: nodeId("n".repeat(63)), commitIndex: logIndex(id), lastAt: unixMillis(id) },
  };
  await file.write(record, true);
  expect(await file.read()).toEqual(record);
});

test("a thousand commits in ten seconds cost three syncs, and an idle node none", async () => {
  const { disk, file } = open();
  let [syncs, index] = [0, 0];
  disk.syncDirectory = async () => void syncs++;
  const recorder = new CommitRecorder(
    file,
    () => recordAt(index),
    (error) => expect.fail(String(error)),
  );
  for (let nowMs = 0; nowMs < 30_000; nowMs += 100) {
    if (nowMs < 10_000) index += 10;
    recorder.tick(nowMs);
    await new Promise(setImmediate);
    expect((await file.read())?.index).toBe(index);
  }
  await recorder.close(true);
  expect(syncs).toBe(3);
});
