import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { ArchiveFolder } from "@quorumbook/node-server/archive";
import { BookCopy, placeOf } from "@quorumbook/node-server/operations";
import { expect, onTestFinished, test } from "vitest";
import { CommandError } from "../../src/lib/command-error.ts";
import { exitCodes } from "../../src/lib/exit-codes.ts";
import { chooseBook } from "../../src/operator/backup/choose-book.ts";
import { ContinuousCopy } from "../../src/operator/backup/continuous-copy.ts";
import { Replay } from "../../src/operator/offline/replay.ts";

const [OLD, NEW] = ["a".repeat(16), "b".repeat(16)];
const DAMAGED = "damaged";

async function newPlace() {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-copy-"));
  onTestFinished(() => rm(folder, { recursive: true }));
  const place = placeOf(folder, {}, "the address");
  const put = (name: string, data: string | Buffer = "{}") =>
    place.put(name, Readable.from([Buffer.from(data)]));
  return { place, put, archive: new ArchiveFolder(join(folder, "work")) };
}

/** A backup with snapshots of the entries 1 and 2, whose objects are not encrypted. */
async function newBackup() {
  const { place, put, archive } = await newPlace();
  const copy = new BookCopy(place, OLD);
  const replay = await Replay.from(undefined, archive);
  const snapshots: { name: string; bytes: Buffer }[] = [];
  for (const index of [1, 2]) {
    replay.book.apply({ type: "deposit", actor: "7", amount: 100 } as never, { index, at: index } as never);
    replay.take({ index, at: index });
    const bytes = await buffer(replay.backup({ clusterId: "c", nodeId: "n" }));
    snapshots.push({ name: copy.snapshotName({ index, at: index, forgotten: 0 }), bytes });
  }
  for (const { name, bytes } of snapshots) await put(name, bytes);
  await put(copy.keysName, JSON.stringify({ clusterId: "c", receiptKey: "k" }));
  await put(copy.accountsName(50));
  async function* open(name: string, data: AsyncIterable<Uint8Array>) {
    const bytes = await buffer(data);
    if (bytes.toString() === DAMAGED) throw new CommandError(`${name} is damaged`, exitCodes.damaged);
    yield bytes;
  }
  return { copy, put, snapshots, reader: new ContinuousCopy(copy, open, archive, () => undefined) };
}

test("a snapshot that was damaged on the leader's disk gives way to the one before it", async () => {
  const { put, snapshots, reader } = await newBackup();
  const { name, bytes } = snapshots[1]!;
  bytes[bytes.length >> 1]! ^= 1;
  await put(name, bytes);
  expect(await reader.stateAt({})).toMatchObject({ index: 1 });
});

test("a damaged receipt key does not veto the book", async () => {
  const { copy, put, reader } = await newBackup();
  await put(copy.keysName, DAMAGED);
  await expect(reader.stateAt({})).rejects.toThrow("without the receipt key, add --accept-gaps");
  expect(await reader.stateAt({ acceptGaps: true })).toMatchObject({ index: 2, keys: undefined });
});

test("accounts that cannot be used are left out only on request", async () => {
  const { copy, put, reader } = await newBackup();
  await expect(reader.stateAt({ accountsTime: 49 })).rejects.toThrow("no usable copy of the accounts up to");
  await put(copy.accountsName(50), DAMAGED);
  await expect(reader.stateAt({})).rejects.toThrow("without accounts, add --accept-gaps");
  expect(await reader.stateAt({ acceptGaps: true })).toMatchObject({ index: 2, accounts: undefined });
});

/** The old book has the entries 1 to 10, and ran from 100 to 200. The new one ends later in both. */
async function chosen(start: number, ranFrom: number): Promise<string> {
  const { place, put } = await newPlace();
  for (const [id, first, last, times] of [
    [OLD, 1, 10, [100, 200]],
    [NEW, start + 1, 20, [ranFrom, 300]],
  ] as const) {
    const copy = new BookCopy(place, id);
    await put(copy.keysName);
    await put(copy.entriesName(first, { index: last, at: last }));
    if (first > 1) await put(copy.snapshotName({ index: first - 1, at: 0, forgotten: 0 }));
    for (const at of times) await put(copy.accountsName(at));
  }
  return (await chooseBook(place, undefined)).id;
}

test("of two books at one address, the newer is taken only if it continues the other", async () => {
  expect(await chosen(10, 250)).toBe(NEW);
  // It began with empty data, is from an earlier entry, or is a rehearsal that ran next to the real book.
  for (const [start, ranFrom] of [
    [0, 250],
    [8, 250],
    [10, 150],
  ] as const)
    await expect(chosen(start, ranFrom)).rejects.toThrow("Choose one with --book");
});
