import { describe, expect, test } from "vitest";
import { Pacer } from "../../src/driver/snapshots/pacer.ts";
import { type InboxRoom, SnapshotInbox } from "../../src/driver/snapshots/snapshot-inbox.ts";
import { SnapshotSpace } from "../../src/driver/snapshots/snapshot-space.ts";
import { SnapshotSender, type SnapshotSenderContext } from "../../src/driver/snapshots/snapshot-sender.ts";
import { FileSnapshotStore } from "../../src/storage/file-snapshot-store.ts";
import type { File } from "../../src/storage/file-system.ts";
import type {
  SnapshotReceiver,
  SnapshotSource,
  SnapshotStore,
  StagedSnapshot,
} from "../../src/storage/snapshot-store.ts";
import type { SnapshotAck, SnapshotChunk } from "../../src/transport/snapshot-messages.ts";
import { logIndex, nodeId, type NodeId, term } from "../../src/units.ts";
import { snapshotMeta } from "../storage/fixtures.ts";
import { MemoryFileSystem } from "../storage/memory-file-system.ts";
import { ManualRuntime } from "./manual-runtime.ts";

const leader = nodeId("a");
const follower = nodeId("b");
const STATE = "0123456789".repeat(70_000);

async function storeWith(
  text: string | undefined,
  fileSystem = new MemoryFileSystem(),
): Promise<FileSnapshotStore> {
  const store = new FileSnapshotStore(fileSystem, "/snapshots");
  await store.open();
  if (text !== undefined) {
    const staged = await store.stage(
      snapshotMeta(10),
      (async function* chunks() {
        yield Buffer.from(text);
      })(),
    );
    await staged.publish();
  }
  return store;
}

/** Unlimited disk space. */
const SPACIOUS: InboxRoom = {
  has: () => true,
  recheck: async () => undefined,
  ranOut: () => undefined,
  succeeded: () => undefined,
};

function contextOf(runtime: ManualRuntime): SnapshotSenderContext {
  let streams = 0;
  return { runtime, pacer: new Pacer(Number.POSITIVE_INFINITY), nextStream: () => ++streams };
}

/** A leader that streams to a follower over wires that a test may cut. */
async function stream(
  alter: (chunk: SnapshotChunk, count: number) => SnapshotChunk | undefined = (chunk) => chunk,
): Promise<{
  runtime: ManualRuntime;
  sender: SnapshotSender;
  inbox: SnapshotInbox;
  target: FileSnapshotStore;
  ended: boolean[];
  received: StagedSnapshot[];
  warnings: string[];
}> {
  const runtime = new ManualRuntime();
  const target = await storeWith(undefined);
  const ended: boolean[] = [];
  const received: StagedSnapshot[] = [];
  const warnings: string[] = [];
  const failed = (error: unknown): void => {
    throw error;
  };
  let chunks = 0;
  const sender: SnapshotSender = new SnapshotSender(follower, term(3), contextOf(runtime), {
    send: (_to, chunk) => {
      chunks += 1;
      const altered = alter(chunk, chunks);
      // A network takes at least a turn.
      if (altered !== undefined) runtime.scheduler.endOfTurn(() => void inbox.take(leader, altered));
    },
    refused: () => undefined,
    ended: (_to, _index, ok) => ended.push(ok),
    failed,
  });
  const inbox: SnapshotInbox = new SnapshotInbox(target, SPACIOUS, {
    send: (_to, ack: SnapshotAck) => sender.take(ack),
    received: (_from, _term, staged) => received.push(staged),
    warn: (message) => warnings.push(message),
    failed,
  });
  await sender.start(await storeWith(STATE));
  return { runtime, sender, inbox, target, ended, received, warnings };
}

async function turns(runtime: ManualRuntime, until: () => boolean): Promise<void> {
  while (!until()) await runtime.endTurn();
}

describe("a snapshot's stream", () => {
  test("arrives in chunks, whole, and is answered when it was installed", async () => {
    const { runtime, inbox, target, ended, received } = await stream();
    await turns(runtime, () => received.length > 0);
    expect(ended).toEqual([]);
    await received[0]?.publish();
    inbox.settle(true);
    await turns(runtime, () => ended.length > 0);
    expect(ended).toEqual([true]);
    expect(Buffer.concat(await Array.fromAsync(target.read())).toString()).toBe(STATE);
  });

  test("continues after a chunk was lost", async () => {
    const { runtime, received } = await stream((chunk, count) => (count === 2 ? undefined : chunk));
    await runtime.endTurn();
    while (received.length === 0) {
      runtime.advance(1000);
      await runtime.endTurn();
    }
    expect(received[0]?.meta.index).toBe(10);
  });

  test("takes a repeated chunk once", async () => {
    const repeated: SnapshotChunk[] = [];
    const { runtime, inbox, received } = await stream((chunk) => {
      repeated.push(chunk);
      return chunk;
    });
    while (received.length === 0) {
      for (const chunk of repeated.splice(0)) await inbox.take(leader, chunk);
      await runtime.endTurn();
    }
    expect(received).toHaveLength(1);
  });

  test("fails when the bytes are damaged, and nothing is staged", async () => {
    const { runtime, ended, received, warnings } = await stream((chunk, count) => {
      if (count !== 2) return chunk;
      const data = Uint8Array.from(chunk.data);
      data[0] = (data[0] as number) ^ 1;
      return { ...chunk, data };
    });
    await turns(runtime, () => warnings.length > 0);
    // The failure is delayed, so that the leader can check and replace its own copy.
    expect(ended).toEqual([]);
    runtime.advance(1000);
    expect(ended).toEqual([false]);
    expect(received).toEqual([]);
    expect(warnings[0]).toContain("damaged");
  });

  test("fails exactly once when the follower stays silent", async () => {
    const { runtime, sender, ended } = await stream(() => undefined);
    while (ended.length === 0) {
      runtime.advance(1000);
      await runtime.endTurn();
    }
    sender.cancel();
    expect(ended).toEqual([false]);
  });
});

/** A stub store with a snapshot of the given size, and a receiver that ignores the data. */
function storeOf(bytes: number): SnapshotStore {
  const receive = async (): Promise<SnapshotReceiver> => {
    let received = 0;
    return {
      get received() {
        return received;
      },
      write: async (chunk) => void (received += chunk.length),
      finish: async () => ({ meta: snapshotMeta(10) }) as StagedSnapshot,
      abort: async () => undefined,
    };
  };
  const read = async (from: number, length: number) => new Uint8Array(Math.min(length, bytes - from));
  const openSource = async () => ({ meta: snapshotMeta(10), bytes, read, close: async () => undefined });
  return { receive, openSource } as Partial<SnapshotStore> as SnapshotStore;
}

interface Link {
  readonly roundTripMs: number;
  readonly bytesPerMs: number;
  /** Answers arrive at multiples of this. */
  readonly answersEveryMs?: number;
}

/** The transfer time over a link, and the longest queueing delay, in milliseconds. */
async function overLink(
  bytes: number,
  { roundTripMs, bytesPerMs, answersEveryMs = 1 }: Link,
  takes = (inbox: SnapshotInbox, chunk: SnapshotChunk) => inbox.take(leader, chunk),
): Promise<{ tookMs: number; waitedMsMax: number }> {
  const runtime = new ManualRuntime();
  const store = storeOf(bytes);
  const received: StagedSnapshot[] = [];
  let freeAtMs = 0;
  let waitedMsMax = 0;
  const failed = (error: unknown): void => {
    throw error;
  };
  const sender: SnapshotSender = new SnapshotSender(follower, term(3), contextOf(runtime), {
    send: (_to, chunk) => {
      waitedMsMax = Math.max(waitedMsMax, freeAtMs - runtime.nowMs);
      freeAtMs = Math.max(runtime.nowMs, freeAtMs) + chunk.data.length / bytesPerMs;
      const arrivesInMs = freeAtMs - runtime.nowMs + roundTripMs / 2;
      runtime.scheduler.after(arrivesInMs, () => void takes(inbox, chunk));
    },
    refused: () => undefined,
    ended: () => undefined,
    failed,
  });
  const inbox: SnapshotInbox = new SnapshotInbox(store, SPACIOUS, {
    send: (_to, ack) => {
      const atMs = Math.ceil((runtime.nowMs + roundTripMs / 2) / answersEveryMs) * answersEveryMs;
      runtime.scheduler.after(atMs - runtime.nowMs, () => sender.take(ack));
    },
    received: (_from, _term, staged) => received.push(staged),
    warn: () => undefined,
    failed,
  });
  await sender.start(store);
  while (received.length === 0 && runtime.nowMs < 60_000) {
    runtime.advance(1);
    await runtime.endTurn();
  }
  return { tookMs: runtime.nowMs, waitedMsMax };
}

describe("a snapshot over a high-latency link", () => {
  test("travels at more than 20 MB a second, though each answer takes 50 ms", async () => {
    const { tookMs } = await overLink(16_000_000, { roundTripMs: 50, bytesPerMs: 1_000_000 });
    expect(tookMs).toBeLessThan(800);
  });

  test("saturates a slow link without building a queue that would delay the log", async () => {
    const { tookMs, waitedMsMax } = await overLink(16_000_000, { roundTripMs: 20, bytesPerMs: 8_000 });
    expect(tookMs).toBeLessThan(2_800);
    expect(waitedMsMax).toBeLessThan(250);
  });

  test("continues when many answers come at once", async () => {
    const { tookMs } = await overLink(16_000_000, {
      roundTripMs: 2,
      bytesPerMs: 30_000,
      answersEveryMs: 120,
    });
    expect(tookMs).toBeLessThan(1_500);
  });

  test("arrives though the follower's program takes one chunk at a time", async () => {
    let writing = false;
    const { tookMs } = await overLink(
      2_000_000,
      { roundTripMs: 2, bytesPerMs: 1_000_000 },
      async (to, chunk) => {
        if (writing) return;
        writing = true;
        for (let turn = 0; turn < 3; turn++) await new Promise((resolve) => setImmediate(resolve));
        writing = false;
        await to.take(leader, chunk);
      },
    );
    expect(tookMs).toBeLessThan(10_000);
  });
});

/** One follower, and streams to it from whoever leads; each may be cut off after some chunks with data. */
class Follower {
  readonly runtime = new ManualRuntime();
  readonly received: { from: NodeId; staged: StagedSnapshot }[] = [];
  readonly senders = new Map<NodeId, SnapshotSender>();
  readonly inbox: SnapshotInbox;
  /** Bytes of each stream that arrived. */
  readonly carried: number[] = [];
  readonly ended: boolean[] = [];
  streams = 0;

  constructor(store: FileSnapshotStore, room: InboxRoom = SPACIOUS) {
    this.inbox = new SnapshotInbox(store, room, {
      send: (to, ack) => this.senders.get(to)?.take(ack),
      received: (from, _term, staged) => this.received.push({ from, staged }),
      warn: () => {},
      failed: (error) => {
        throw error;
      },
    });
  }

  async stream(
    from: NodeId,
    store: FileSnapshotStore,
    options: { term?: number; chunks?: number; bytesPerSecond?: number } = {},
  ): Promise<void> {
    const stream = this.carried.push(0);
    let left = options.chunks ?? Number.POSITIVE_INFINITY;
    const world = {
      runtime: this.runtime,
      pacer: new Pacer(options.bytesPerSecond ?? Number.POSITIVE_INFINITY),
      nextStream: () => ++this.streams,
    };
    const sender = new SnapshotSender(follower, term(options.term ?? 3), world, {
      send: (_to, chunk) => {
        if (left <= 0) return;
        if (chunk.data.length > 0) left -= 1;
        this.carried[stream - 1] = (this.carried[stream - 1] as number) + chunk.data.length;
        this.runtime.scheduler.endOfTurn(() => void this.inbox.take(from, chunk));
      },
      refused: () => undefined,
      ended: (_to, _index, ok) => this.ended.push(ok),
      failed: (error) => {
        throw error;
      },
    });
    this.senders.set(from, sender);
    await sender.start(store);
  }

  async settle(): Promise<void> {
    for (let i = 0; i < 20; i++) await this.runtime.endTurn();
  }
}

describe("an interrupted snapshot transfer", () => {
  test("resumes when the same leader resends it, even after a restart", async () => {
    const target = await storeWith(undefined);
    const at = new Follower(target);
    const source = await storeWith(STATE);
    await at.stream(leader, source, { chunks: 1 });
    await at.settle();
    at.senders.get(leader)?.cancel();
    await at.stream(leader, source, { term: 5 });
    await turns(at.runtime, () => at.received.length > 0);
    const whole = (await source.openSource())?.bytes as number;
    expect(at.carried[0]).toBe(256 << 10);
    expect(at.carried[0] as number).toBe(whole - (at.carried[1] as number));
    await at.received[0]?.staged.publish();
    expect(Buffer.concat(await Array.fromAsync(target.read())).toString()).toBe(STATE);
  });

  test("restarts with a new leader, and ignores the old leader's chunks", async () => {
    const target = await storeWith(undefined);
    const at = new Follower(target);
    await at.stream(leader, await storeWith(STATE), { chunks: 1 });
    await at.settle();
    const other = nodeId("c");
    const theirs = STATE.replaceAll("7", "x");
    await at.stream(other, await storeWith(theirs), { term: 4, chunks: 1 });
    await at.settle();
    await at.stream(leader, await storeWith(STATE), { term: 3 });
    await at.settle();
    expect(at.received).toEqual([]);
    await at.stream(other, await storeWith(theirs), { term: 4 });
    await turns(at.runtime, () => at.received.length > 0);
    expect(at.received[0]?.from).toBe(other);
    expect(at.carried[3]).toBeLessThan(theirs.length - (200 << 10));
    await at.received[0]?.staged.publish();
    expect(Buffer.concat(await Array.fromAsync(target.read())).toString()).toBe(theirs);
  });

  test("completes although the leader takes a newer snapshot, whose transfer starts from zero", async () => {
    const target = await storeWith(undefined);
    const at = new Follower(target);
    const source = await storeWith(STATE);
    await at.stream(leader, source, { bytesPerSecond: 256 << 10 });
    await at.settle();
    const newer = (async function* newer() {
      yield Buffer.from(STATE.replaceAll("1", "2"));
    })();
    await (await source.stage(snapshotMeta(20), newer)).publish();
    while (at.received.length === 0) {
      at.runtime.advance(500);
      await at.settle();
    }
    await at.received[0]?.staged.publish();
    at.inbox.settle(true);
    expect(Buffer.concat(await Array.fromAsync(target.read())).toString()).toBe(STATE);
    await at.stream(leader, source);
    await turns(at.runtime, () => at.received.length > 1);
    expect(at.received[1]?.staged.meta.index).toBe(20);
    expect(at.carried[1]).toBeGreaterThan(STATE.length);
  });

  test("obeys the rate limit, counting repeated chunks", async () => {
    const at = new Follower(await storeWith(undefined));
    const source = await storeWith(STATE);
    const whole = (await source.openSource())?.bytes as number;
    await at.stream(leader, source, { bytesPerSecond: 100_000 });
    let elapsedMs = 0;
    while (at.received.length === 0) {
      at.runtime.advance(100);
      elapsedMs += 100;
      await at.settle();
    }
    const chunks = Math.ceil(whole / (256 << 10));
    expect(elapsedMs).toBeGreaterThanOrEqual((((chunks - 1) * (256 << 10)) / 100_000) * 1000);
    expect(elapsedMs).toBeLessThan(((chunks * (256 << 10)) / 100_000) * 1000);
  });
});

/** Counts open files, and removes files with a delay, like the thread pool. */
class BusyFileSystem extends MemoryFileSystem {
  openFiles = 0;

  override async open(path: string, mode: "read" | "create" | "create-synced"): Promise<File> {
    const file = await super.open(path, mode);
    this.openFiles += 1;
    const close = async (): Promise<void> => {
      this.openFiles -= 1;
    };
    return { ...file, close };
  }

  override async remove(path: string): Promise<void> {
    for (let turn = 0; turn < 3; turn++) await new Promise((resolve) => setImmediate(resolve));
    await super.remove(path);
  }
}

describe("the files of a snapshot's stream", () => {
  test("a sent file is closed after its last read, and an error of that read is ignored", async () => {
    const runtime = new ManualRuntime();
    const happened: string[] = [];
    let endRead = (): void => undefined;
    const source: SnapshotSource = {
      meta: snapshotMeta(10),
      bytes: 10,
      read: () =>
        new Promise((_, reject) => {
          endRead = () => reject(new Error(`read ended, ${happened.join()}`));
        }),
      close: async () => void happened.push("closed"),
    };
    const sender = new SnapshotSender(follower, term(3), contextOf(runtime), {
      refused: () => undefined,
      send: () => happened.push("sent"),
      ended: () => happened.push("ended"),
      failed: (error) => happened.push(`failed: ${(error as Error).message}`),
    });
    await sender.start({ openSource: async () => source } as unknown as SnapshotStore);
    sender.take({ type: "SnapshotAck", term: term(3), stream: 1, received: 0, state: "receiving" });
    await runtime.endTurn();
    sender.cancel();
    await runtime.endTurn();
    expect(happened).toEqual(["sent", "ended"]);
    endRead();
    await runtime.endTurn();
    expect(happened).toEqual(["sent", "ended", "closed"]);
  });

  test("a refused file is removed before the next one with its name is created", async () => {
    const target = await storeWith(undefined, new BusyFileSystem());
    const at = new Follower(target);
    await at.stream(leader, await storeWith(STATE));
    await turns(at.runtime, () => at.received.length > 0);
    at.inbox.settle(false);
    await at.stream(nodeId("c"), await storeWith(STATE), { term: 4 });
    while (at.received.length === 1) {
      at.runtime.advance(1000);
      await at.settle();
    }
    expect(await at.received[1]?.staged.publish()).toBe(true);
    expect(Buffer.concat(await Array.fromAsync(target.read())).toString()).toBe(STATE);
  });

  test("a partial file is removed when the disk is full", async () => {
    const disk = new BusyFileSystem();
    let shortages = 0;
    const room = {
      ...SPACIOUS,
      has: (bytes: number) => bytes < 10_000_000,
      ranOut: () => void shortages++,
    };
    const at = new Follower(await storeWith(undefined, disk), room);
    await at.stream(leader, await storeWith("x".repeat(10_000_000)));
    await at.settle();
    expect([at.carried, disk.openFiles, disk.files.size]).toEqual([[0], 0, 0]);
    disk.onWrite = () => {
      throw Object.assign(new Error("no space left on device"), { code: "ENOSPC" });
    };
    await at.stream(leader, await storeWith(STATE));
    await at.settle();
    expect([shortages, disk.openFiles, disk.files.size]).toEqual([1, 0, 0]);
    expect(at.received).toEqual([]);
  });

  test.each([1000, 60_000])(
    "a snapshot that just fits is taken %i ms after each one that ran out",
    async (pauseMs) => {
      const disk = new MemoryFileSystem();
      const usedBytes = (): number =>
        [...disk.files.values()].reduce((sum, { bytes }) => sum + bytes.length, 0);
      const space = {
        get snapshotBytesMax(): number {
          return STATE.length + 1000 - usedBytes();
        },
        measureSnapshotBytesMax: async (): Promise<number> => space.snapshotBytesMax,
      };
      const time = new ManualRuntime();
      const at = new Follower(
        await storeWith(undefined, disk),
        new SnapshotSpace(space, time.clock, () => {}),
      );
      const source = await storeWith(STATE);
      for (const round of [1, 2]) {
        disk.onWrite = () => {
          if (usedBytes() > STATE.length / 2) throw Object.assign(new Error("no space"), { code: "ENOSPC" });
        };
        await at.stream(leader, source);
        await at.settle();
        expect(at.received).toHaveLength(round - 1);

        disk.onWrite = () => {};
        time.advance(pauseMs);
        await at.stream(leader, source);
        await at.settle();
        expect(at.received).toHaveLength(round);
        at.inbox.settle(false);
      }
    },
  );

  test("a partial file is closed and removed when the node stops or catches up", async () => {
    const disk = new BusyFileSystem();
    const at = new Follower(await storeWith(undefined, disk));
    await at.stream(leader, await storeWith(STATE), { chunks: 1 });
    await at.settle();
    expect(disk.openFiles).toBe(1);
    at.inbox.reached(logIndex(9));
    await at.settle();
    expect(disk.openFiles).toBe(1);
    at.inbox.reached(logIndex(10));
    await at.settle();
    expect([disk.openFiles, disk.files.size]).toEqual([0, 0]);
    // If it is sent anyway, the follower reports it as received.
    await at.stream(leader, await storeWith(STATE), { term: 4 });
    await at.settle();
    expect([at.ended, disk.openFiles]).toEqual([[true], 0]);
    at.inbox.reached(logIndex(9));
    await at.stream(leader, await storeWith(STATE), { chunks: 1, term: 5 });
    await at.settle();
    expect(disk.openFiles).toBe(1);
    await at.inbox.stop();
    expect([disk.openFiles, disk.files.size]).toEqual([0, 0]);
  });
});
