import { mkdtemp, readdir, rm, stat } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { assertNo, freeAddress, waitFor } from "@quorumbook/test-support";
import { type RaftEvent, RaftStore, type RaftStoreOptions, type StateMachine } from "../../src/index.ts";
import { nodeFileSystem } from "../../src/storage/node-file-system.ts";
import { expectApplied, noteCrash } from "./safety-checks.ts";

type Store = RaftStore<unknown, number>;

/** Counts what it is given, whatever that is. */
class Counter implements StateMachine<unknown, number> {
  count = 0;
  apply = (): number => (this.count += 1);
  snapshot(): { encode(): AsyncIterable<Uint8Array> } {
    const { count } = this;
    return {
      async *encode() {
        yield Buffer.from(String(count));
      },
    };
  }
  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    this.count = Number(Buffer.concat(await Array.fromAsync(chunks)));
  }
}

let dataDir = "";
let members: Record<string, string> = {};
let store: Store | undefined;
let events: RaftEvent[] = [];

beforeEach(async () => {
  dataDir = await mkdtemp(join(tmpdir(), "raft-store-"));
  members = { a: await freeAddress() };
});
afterEach(async () => {
  await store?.close();
  await rm(dataDir, { recursive: true, force: true });
});

async function open(options: Partial<RaftStoreOptions<unknown, number>> = {}): Promise<Store> {
  const given = { clusterId: "test", nodeId: "a", dataDir, members, machine: new Counter(), ...options };
  store = await RaftStore.open<unknown, number>(given);
  events = [];
  store.on((event) => events.push(event));
  return store;
}

const nested = (levels: number): unknown => JSON.parse("[".repeat(levels) + "]".repeat(levels)) as unknown;

test("a command that cannot be read again never gets into the log, where it would stop every node", async () => {
  const first = await open();
  first.on(noteCrash);
  await first.submit("one");
  await expect(first.submit(nested(1001))).rejects.toThrow(RangeError);
  expectApplied((await first.submit(nested(1000))).result, 2);
  await first.close();
  expectApplied((await (await open()).submit("three")).result, 3);
  await store!.close();
  const codec = { encode: () => Uint8Array.of(1), decode: () => JSON.parse("") as unknown };
  const other = await open({ codec, dataDir: `${dataDir}/other` });
  await expect(other.submit("four")).rejects.toThrow("the codec cannot read what it has written");
  assertNo("crash", () => expect(events.filter(({ type }) => type === "fatal")).toEqual([]));
});

test("a command above the in-flight limit is refused as too large, not as retryable", async () => {
  const only = await open({ inFlightBytesMax: 10_000 });
  await expect(only.submit("x".repeat(9_800))).rejects.toThrow(/longer than the 9744 allowed/);
  expectApplied((await only.submit("x".repeat(9_700))).result, 1);
});

test("each command of a list gets its result or its error, and an invalid one stops the whole list", async () => {
  const only = await open({ inFlightBytesMax: 10_000 });
  await expect(only.submitAll(["one", "x".repeat(9_800)])).rejects.toThrow(RangeError);
  const large = "x".repeat(6_000);
  expect(await only.submitAll([large, large, "small"])).toMatchObject([
    { result: 1 },
    { code: "RAFT_OVERLOADED", retry: "safe" },
    { result: 2 },
  ]);
  expect(await only.submitAll([])).toEqual([]);
});

test("a snapshot failure is attributed to the machine, and the node continues", async () => {
  class Unwritable extends Counter {
    override snapshot(): never {
      throw new TypeError("a field is missing");
    }
  }
  const only = await open({ machine: new Unwritable() });
  await only.submit("one");
  await expect(only.takeSnapshot()).rejects.toMatchObject({ code: "RAFT_MACHINE_FAILED", retry: "no" });
  expectApplied((await only.submit("two")).result, 2);
  expect(events).toContainEqual({
    type: "warning",
    message: expect.stringContaining("a field is missing") as string,
  });
});

test("a snapshot that cannot be read back replaces neither the one before nor the log", async () => {
  const read: string[] = [];
  class Unreadable extends Counter {
    override snapshot() {
      const verify = async (chunks: AsyncIterable<Uint8Array>): Promise<void> => {
        for await (const chunk of chunks) read.push(Buffer.from(chunk).toString());
        if (read.length > 1) throw new Error("a chunk is too long");
      };
      return { ...super.snapshot(), verify };
    }
  }
  const first = await open({ machine: new Unreadable() });
  await first.submit("one");
  const index = await first.takeSnapshot();
  await first.submit("two");
  await expect(first.takeSnapshot()).rejects.toThrow("it cannot be read back: a chunk is too long");
  expect(read).toEqual(["1", "2"]);
  await first.close();
  const second = await open();
  expect(second.status().snapshotIndex).toBe(index);
  expectApplied((await second.submit("three")).result, 3);
});

test("a startup warning reaches the first listener", async () => {
  await (await open()).submit("one");
  await store?.close();
  members = { ...members, b: await freeAddress() };
  await open();
  await waitFor(() => events.some(({ type }) => type === "warning"));
  const late: RaftEvent[] = [];
  store?.on((event) => late.push(event));
  await expect(store?.submit("two", { timeoutMs: 50 })).rejects.toMatchObject({ retry: "safe" });
  expect(late.filter(({ type }) => type === "warning")).toEqual([]);
});

test("an asynchronous apply stops the node before a command is acknowledged", async () => {
  const only = await open({ machine: Object.assign(new Counter(), { apply: async () => 1 }) });
  await expect(only.submit("one")).rejects.toMatchObject({ code: "RAFT_OUTCOME_UNKNOWN" });
  expect(events.find((event) => event.type === "fatal")?.error.message).toContain("apply returned a promise");
});

test("a relative data directory stays the same when the process changes its working directory", async () => {
  const before = process.cwd();
  onTestFinished(() => process.chdir(before));
  process.chdir(dataDir);
  const only = await open({ dataDir: "data" });
  process.chdir(before);
  const { index } = await only.submit("one");
  expect(await only.takeSnapshot()).toBeGreaterThanOrEqual(index);
});

test("only the owner can read the data", async () => {
  const only = await open({ dataDir: join(dataDir, "data") });
  await only.submit("one");
  await only.takeSnapshot();
  await only.close();
  const names = await readdir(dataDir, { recursive: true });
  expect(names.length).toBeGreaterThan(6);
  for (const name of names) {
    const { mode } = await stat(join(dataDir, name));
    assertNo("wrongly granted access", () => expect(mode & 0o077, name).toBe(0));
  }
});

test("a start on a full disk names the directory", async () => {
  const full = vi
    .spyOn(nodeFileSystem, "open")
    .mockRejectedValue(Object.assign(new Error("no space"), { code: "ENOSPC" }));
  onTestFinished(() => full.mockRestore());
  await expect(open()).rejects.toMatchObject({
    code: "RAFT_STORAGE_FAILED",
    message: expect.stringContaining(`${dataDir} is full`) as string,
  });
});
