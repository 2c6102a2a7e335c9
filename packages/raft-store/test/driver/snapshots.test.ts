import { expect, test } from "vitest";
import { Snapshots, type SnapshotsHandler } from "../../src/driver/snapshots/snapshots.ts";
import type { StorageQueue } from "../../src/driver/disk/storage-queue.ts";
import { FileSnapshotStore } from "../../src/storage/file-snapshot-store.ts";
import type { WireMessage } from "../../src/transport/message-codec.ts";
import { logIndex, nodeId, term } from "../../src/units.ts";
import { snapshotMeta } from "../storage/fixtures.ts";
import { MemoryFileSystem } from "../storage/memory-file-system.ts";
import { ManualRuntime } from "./manual-runtime.ts";

const ROOM = {
  has: () => true,
  recheck: async () => undefined,
  ranOut: () => undefined,
  succeeded: () => undefined,
};
const MEGABYTE = new Uint8Array(1 << 20);

function noSpace(): Error {
  return Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
}

/** The snapshots of a node on a disk that a test may fill, and the handler calls. */
async function snapshotsOn(disk: MemoryFileSystem) {
  const store = new FileSnapshotStore(disk, "/snapshots");
  await store.open();
  const events: string[] = [];
  const sent: WireMessage[] = [];
  const runtime = new ManualRuntime();
  const handler: SnapshotsHandler = {
    send: (_to, message) => sent.push(message),
    received: () => undefined,
    sent: (to, index, ok) => events.push(`${to} has ${ok ? "" : "not "}got ${index}`),
    taken: ({ index }) => events.push(`taken ${index}`),
    outOfSpace: () => events.push("lacked room"),
    machineFailed: (error) => events.push(error.message),
    damaged: (error) => events.push(error.message),
    installed: () => undefined,
    warn: (message) => events.push(message),
    failed: (error) => events.push(`failed: ${(error as Error).message}`),
  };
  const queue = { task: (run: () => Promise<void>) => void run() } as StorageQueue;
  const snapshots = new Snapshots(store, queue, runtime, Number.POSITIVE_INFINITY, ROOM, handler);
  /** Takes a snapshot of so many megabytes; `at` is called before each. */
  const take = async (
    index: number,
    megabytes = 1,
    at: (megabyte: number) => void = () => {},
    bytesMax = Number.POSITIVE_INFINITY,
  ) => {
    const eventsBefore = events.length;
    const encode = async function* (): AsyncGenerator<Uint8Array> {
      for (let megabyte = 0; megabyte < megabytes; megabyte++) {
        at(megabyte);
        yield MEGABYTE;
      }
    };
    snapshots.take(snapshotMeta(index), () => ({ encode }), bytesMax);
    while (events.length === eventsBefore) await runtime.endTurn();
    return events.at(-1);
  };
  return { snapshots, take, runtime, events, sent };
}

test("a snapshot for which there is no room leaves nothing behind, and the node continues", async () => {
  const disk = new MemoryFileSystem();
  const { snapshots, take } = await snapshotsOn(disk);
  disk.onWrite = () => {
    throw noSpace();
  };
  expect(await take(5)).toBe("lacked room");
  expect([...disk.files.keys()]).toEqual([]);
  expect(snapshots.taking).toBe(false);
  disk.onWrite = () => {};
  expect(await take(6)).toBe("taken 6");
});

test("any other disk failure stops the node", async () => {
  const disk = new MemoryFileSystem();
  const { take } = await snapshotsOn(disk);
  disk.onWrite = () => {
    throw Object.assign(new Error("i/o error"), { code: "EIO" });
  };
  expect(await take(5)).toBe("failed: i/o error");
});

test("a failing machine is not reported as a failing disk, and the node continues", async () => {
  const disk = new MemoryFileSystem();
  const { take } = await snapshotsOn(disk);
  const events = await take(5, 3, (megabyte) => {
    if (megabyte === 1) throw new TypeError("no such field");
  });
  expect(events).toBe("the machine failed to make a snapshot: no such field");
  expect([...disk.files.keys()]).toEqual([]);
  expect(await take(6)).toBe("taken 6");
});

test("a running snapshot is aborted to leave the remaining space to the log", async () => {
  const disk = new MemoryFileSystem();
  const { snapshots, take } = await snapshotsOn(disk);
  let written = 0;
  const events = await take(5, 100, (megabyte) => {
    written = megabyte;
    if (megabyte === 10) snapshots.abortForSpace();
  });
  expect(events).toBe("lacked room");
  expect(written).toBeLessThan(13);
  expect([...disk.files.keys()]).toEqual([]);
  expect(await take(6, 2)).toBe("taken 6");
});

test("a snapshot that outgrows the available space is aborted before the disk is full", async () => {
  const disk = new MemoryFileSystem();
  const { take } = await snapshotsOn(disk);
  let written = 0;
  const events = await take(5, 100, (megabyte) => void (written = megabyte), 20 << 20);
  expect(events).toBe("lacked room");
  expect(written).toBe(20);
});

test("a transfer is cancelled when the log grows faster", async () => {
  const { snapshots, take, runtime, events } = await snapshotsOn(new MemoryFileSystem());
  await take(5, 3);
  snapshots.sendTo(nodeId("b"), term(1), 1000 << 20);
  await runtime.endTurn();
  snapshots.cancelSlowTransfers(1003 << 20, 1 << 20);
  snapshots.cancelSlowTransfers(1009 << 20, 10 << 20);
  expect(snapshots.neededFrom).toBe(5);
  snapshots.cancelSlowTransfers(1004 << 20, 1 << 20);
  expect(events.slice(1)).toEqual([
    "the log grows faster than b takes a snapshot: it is sent a later one",
    "b has not got 5",
  ]);
  expect(snapshots.neededFrom).toBe(Number.POSITIVE_INFINITY);
});

test("a refused snapshot is verified, and replaced if corrupt, even at the same index", async () => {
  const disk = new MemoryFileSystem();
  const { snapshots, take, runtime, events, sent } = await snapshotsOn(disk);
  const refuse = async (stream: number): Promise<void> => {
    snapshots.sendTo(nodeId("b"), term(1), 0);
    await runtime.endTurn();
    const ack = { type: "SnapshotAck", term: term(1), stream, received: 0, state: "failed" } as const;
    snapshots.onAck(nodeId("b"), ack);
    for (let turn = 0; turn < 20; turn++) await runtime.endTurn();
    runtime.advance(1000);
  };
  await take(5, 2);
  await refuse(1);
  expect(events.slice(1)).toEqual(["b has not got 5"]);
  await take(6, 2);
  const [name] = disk.files.keys() as Iterable<string> as [string];
  const bytes = disk.bytes([...disk.files.keys()].find((path) => path.includes("6-")) ?? name);
  bytes[1_000_000] = 1;
  await refuse(2);
  expect(events.slice(3)).toEqual([expect.stringContaining("damaged"), "b has not got 6"]);
  expect(await take(logIndex(6), 2)).toBe("taken 6");
  await refuse(3);
  expect(events.at(-2)).toBe("taken 6");
  expect(sent).toHaveLength(3);
});

test.each([
  [0, 1],
  [16, 4],
  [400, 8],
])("after %i ms of other work, a turn encodes for %i ms", async (otherMs, encodingMs) => {
  const { snapshots, runtime, events } = await snapshotsOn(new MemoryFileSystem());
  const encode = async function* (): AsyncGenerator<Uint8Array> {
    for (let piece = 0; piece < 24; piece++) {
      runtime.nowMs++;
      yield MEGABYTE.subarray(0, 64 << 10);
    }
  };
  snapshots.take(snapshotMeta(1), () => ({ encode }));
  let longestMs = 0;
  while (events.length === 0) {
    const began = (runtime.nowMs += otherMs);
    await runtime.endTurn();
    longestMs = Math.max(longestMs, runtime.nowMs - began);
  }
  expect([longestMs, events]).toEqual([encodingMs, ["taken 1"]]);
});
