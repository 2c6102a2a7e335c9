import { copyFile, open, readdir, readFile, rm, stat, truncate, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { recoverLostMajority, verifyDataDir } from "../../src/index.ts";
import { nodeFileSystem } from "../../src/storage/node-file-system.ts";
import { StoreCluster } from "./store-cluster.ts";
import { expectApplied } from "./safety-checks.ts";

const SOUND = "Everything can be read as it was written.";
const PATIENT = { interval: 10 };
/** A segment holds a few commands. */
const SMALL = { segmentBytes: 4096, timeoutMs: 60_000, tickMs: 5 };
/** A snapshot deletes the segments before it. */
const COMPACTING = { ...SMALL, trailingLogBytes: 1 };

const padOf = (id: number): string => `<command ${id}>`.padEnd(600);
const ids = (to: number): number[] => Array.from({ length: to }, (_, at) => at + 1);

async function clusterOf(members: string[], options: object) {
  const cluster = await StoreCluster.make(members, options);
  onTestFinished(() => cluster.end());
  await cluster.startAll();
  const files = async (id: string, folder: string, ending: string): Promise<string[]> => {
    const directory = join(cluster.dataDir(id), folder);
    const names = (await readdir(directory)).filter((name) => name.endsWith(ending));
    return names.sort().map((name) => join(directory, name));
  };
  const segments = (id: string) => files(id, "log", ".log");
  const snapshot = async (id: string) => (await files(id, "snapshots", ".snapshot")).at(-1) as string;
  return {
    cluster,
    segments,
    snapshot,
    write: async (id: string, from: number, to: number): Promise<void> => {
      for (let n = from; n <= to; n++) await cluster.store(id).submit({ id: n, pad: padOf(n) });
    },
    takeSnapshot: async (id: string): Promise<string> => {
      await cluster.store(id).readBarrier();
      await cluster.store(id).takeSnapshot();
      return snapshot(id);
    },
    spoilCommand: async (id: string, command: number, length = 1): Promise<void> => {
      for (const path of await segments(id)) {
        const at = (await readFile(path)).indexOf(padOf(command));
        if (at >= 0) return overwrite(path, at, Buffer.alloc(length, 0xfe));
      }
      throw new Error("nothing to spoil");
    },
    copyTo: (id: string, path: string) =>
      copyFile(path, join(cluster.dataDir(id), "snapshots", basename(path))),
    warned: (text: string) => expect.poll(() => cluster.warnings.join(), PATIENT).toContain(text),
    /** The commands that a node has after a start. */
    restarted: async (id: string): Promise<number[] | undefined> => {
      await cluster.stop(id);
      await (await cluster.start(id)).readBarrier();
      return cluster.ledgers.get(id)?.ids;
    },
  };
}

/** A node with ten commands before its snapshot and ten after it. */
async function nodeWith(options: object) {
  const node = await clusterOf(["a"], options);
  await node.write("a", 1, 10);
  await node.takeSnapshot("a");
  await node.write("a", 11, 20);
  return node;
}

async function overwrite(path: string, at: number, bytes: Uint8Array): Promise<void> {
  const file = await open(path, "r+");
  await file.write(bytes, 0, bytes.length, at);
  await file.close();
}

const HARMS = {
  "a flipped bit": async (path: string) =>
    overwrite(path, 100, Uint8Array.of(((await readFile(path))[100] as number) ^ 4)),
  "a zeroed start": (path: string) => overwrite(path, 0, Buffer.alloc(128)),
  "a cut": async (path: string) => truncate(path, (await stat(path)).size - 8),
  "its deletion": (path: string) => rm(path),
};
const eachHarm = test.each(Object.entries(HARMS));

describe("a node that starts", () => {
  test.each([
    ["one byte", 3, 1],
    ["several records", 3, 900],
    ["the last entry of the snapshot", 10, 1],
  ])("passes over damage to %s that its snapshot covers, and keeps its term", async (_, id, length) => {
    const { cluster, spoilCommand, restarted } = await nodeWith(SMALL);
    const { term, lastIndex } = cluster.store("a").status();
    await cluster.stop("a");
    await spoilCommand("a", id, length);
    expect(await verifyDataDir(cluster.dataDir("a"))).toMatchObject({
      sound: true,
      last: { index: lastIndex },
      log: { hardState: { currentTerm: term, votedFor: "a" } },
    });
    expectApplied(await restarted("a"), ids(20));
    expect(cluster.warnings.join()).toContain("The snapshot covers it");
    await cluster.stop("a");
    expect((await verifyDataDir(cluster.dataDir("a"))).advice).toBe(SOUND);
  });

  test("refuses damage after the snapshot, and names the safe ways back", async () => {
    const { cluster, spoilCommand } = await nodeWith(SMALL);
    await cluster.stop("a");
    await spoilCommand("a", 11);
    await expect(cluster.start("a")).rejects.toThrow(/copy that file.*remove this member.*recover.*restore/);
  });

  eachHarm("does without a snapshot after %s, if it has the whole log", async (_, harm) => {
    const { cluster, snapshot, restarted } = await nodeWith(SMALL);
    await cluster.stop("a");
    await harm(await snapshot("a"));
    expect((await verifyDataDir(cluster.dataDir("a"))).advice).not.toContain("remove this member");
    expectApplied(await restarted("a"), ids(20));
    await cluster.stop("a");
    expect((await verifyDataDir(cluster.dataDir("a"))).advice).toBe(SOUND);
  });

  eachHarm("refuses a snapshot after %s if the log is compacted, and advises a copy", async (_, harm) => {
    const { cluster, snapshot } = await nodeWith(COMPACTING);
    await cluster.stop("a");
    await harm(await snapshot("a"));
    const { advice } = await verifyDataDir(cluster.dataDir("a"));
    expect(advice).toContain("copy that file");
    await expect(cluster.start("a")).rejects.toThrow(advice);
  });

  test("goes back to an older snapshot that its log continues", async () => {
    const { cluster, snapshot, takeSnapshot, restarted } = await nodeWith(COMPACTING);
    await cluster.stop("a");
    const [older, bytes] = [await snapshot("a"), await readFile(await snapshot("a"))];
    await cluster.start("a", { trailingLogBytes: 1 << 20 });
    const newer = await takeSnapshot("a");
    await cluster.stop("a");
    await writeFile(older, bytes);
    await HARMS["a cut"](newer);
    expectApplied(await restarted("a"), ids(20));
    expect(cluster.warnings.join()).toContain("The log covers it");
  });

  test("does not drop its log for an older snapshot of another history", async () => {
    const [own, other] = [await nodeWith(SMALL), await clusterOf(["a"], SMALL)];
    await other.write("a", 1, 1);
    await other.restarted("a");
    const foreign = await other.takeSnapshot("a");
    await own.cluster.stop("a");
    await HARMS["a cut"](await own.snapshot("a"));
    await own.copyTo("a", foreign);
    await expect(own.cluster.start("a")).rejects.toMatchObject({ code: "RAFT_STORAGE_CORRUPT" });
  });

  test("keeps its own snapshot if a copied one is incomplete", async () => {
    const { cluster, snapshot } = await nodeWith(COMPACTING);
    await cluster.stop("a");
    const own = await snapshot("a");
    await writeFile(own.replace(/\d{3}-/, "999-"), "");
    await expect(cluster.start("a")).rejects.toThrow("999-");
    await stat(own);
  });
});

describe("a copy of a sound member's snapshot", () => {
  test.each([
    ["snapshots", "the same entry", 10],
    ["snapshots", "a later entry than their logs have", 15],
    ["last entries", "a later entry than their logs have", 15],
  ])("repairs the %s of two members if it is of %s", async (what, _, commands) => {
    const { cluster, write, takeSnapshot, snapshot, spoilCommand, copyTo } = await clusterOf(
      ["a", "b", "c"],
      COMPACTING,
    );
    await write("c", 1, 9);
    for (const id of ["a", "b"]) await takeSnapshot(id);
    await write("a", 10, 10);
    await cluster.stop("a");
    await write("b", 11, commands);
    await cluster.store("b").readBarrier();
    const sound = await takeSnapshot("c");
    await cluster.stopAll();
    for (const id of ["a", "b"]) {
      if (what === "snapshots") await HARMS["a cut"](await snapshot(id));
      else await spoilCommand(id, id === "a" ? 10 : commands);
      await expect(cluster.start(id)).rejects.toThrow("copy that file from its snapshots directory");
      await copyTo(id, sound);
    }
    for (const store of [await cluster.start("a"), await cluster.start("b")]) await store.readBarrier();
    for (const id of ["a", "b"]) expectApplied(cluster.ledgers.get(id)?.ids, ids(commands));
  });

  test("brings its term along, so that the node can be recovered from", async () => {
    const { cluster, write, takeSnapshot, copyTo, restarted } = await clusterOf(["a", "b", "c"], SMALL);
    await write("a", 1, 2);
    await cluster.stop("a");
    for (const id of ["b", "c", "b"]) await (await cluster.leader()).transferLeadership(id);
    await write("b", 3, 4);
    await copyTo("a", await takeSnapshot("b"));
    await cluster.stopAll();
    const members = { a: cluster.members["a"] as string };
    await recoverLostMajority({ dataDir: cluster.dataDir("a"), nodeId: "a", members, acceptDataLoss: true });
    expectApplied(await restarted("a"), ids(4));
  });
});

describe("a running node", () => {
  const CHECKING = { ...COMPACTING, checkEveryMs: 10 };

  describe.each(["first segment", "middle segment", "open segment", "snapshot", "identity"])(
    "replaces its %s",
    (file) => {
      eachHarm("after %s", async (_, harm) => {
        const { cluster, segments, snapshot, warned, restarted } = await nodeWith(CHECKING);
        const log = await segments("a");
        const paths: Record<string, string | undefined> = {
          "first segment": log[0],
          "middle segment": log[1],
          "open segment": log.at(-1),
          snapshot: await snapshot("a"),
          identity: join(cluster.dataDir("a"), "identity.json"),
        };
        expect(log.length).toBeGreaterThan(2);
        await harm(paths[file] as string);
        await warned("check this disk");
        await cluster.stop("a");
        expect((await verifyDataDir(cluster.dataDir("a"))).advice).toBe(SOUND);
        expectApplied(await restarted("a"), ids(20));
      });
    },
  );

  test("does not call damage replaced that it cannot commit, and begins only one segment for it", async () => {
    const { cluster, write, segments, spoilCommand, warned } = await clusterOf(["a", "b"], {
      ...CHECKING,
      segmentBytes: 64 << 10,
    });
    await write("a", 1, 2);
    await cluster.stopAll();
    await cluster.start("a", { electionTimeoutMs: 100, heartbeatMs: 20, tickMs: 10 });
    await spoilCommand("a", 2);
    await expect
      .poll(() => cluster.warnings.filter((text) => text.includes("do not restart")).length, PATIENT)
      .toBeGreaterThan(1);
    expect(cluster.warnings.join()).not.toContain("has replaced it");
    expect(await segments("a")).toHaveLength(2);
    await cluster.start("b");
    await warned("has replaced it");
  });

  test("waits for room before it repairs", async () => {
    const { cluster, write, segments, warned, restarted } = await nodeWith(CHECKING);
    const freeBytes = vi.spyOn(nodeFileSystem, "freeBytes").mockResolvedValue(4096);
    onTestFinished(() => freeBytes.mockRestore());
    const before = await segments("a");
    await HARMS["a zeroed start"](before.at(-1) as string);
    await warned("do not restart this node: the disk has no room");
    expect(await segments("a")).toEqual(before);
    freeBytes.mockRestore();
    await warned("has replaced it");
    await write("a", 21, 21);
    expectApplied(await restarted("a"), ids(21));
    expect(cluster.warnings.at(-1)).toContain("has replaced it");
  });

  test("brings a follower up to date although its snapshot is deleted", async () => {
    const { cluster, write, takeSnapshot, restarted } = await clusterOf(["a", "b", "c"], COMPACTING);
    await write("a", 1, 1);
    await cluster.stop("c");
    await write("a", 2, 15);
    // A leader keeps a follower's entries until the second snapshot.
    for (const id of ["a", "b"]) await takeSnapshot(id);
    await write("a", 16, 20);
    for (const id of ["a", "b"]) await rm(await takeSnapshot(id));
    expectApplied(await restarted("c"), ids(20));
    await write("a", 21, 21);
    await write("b", 22, 22);
  });

  test("completes no backup of a damaged snapshot", async () => {
    const { cluster, snapshot } = await nodeWith(SMALL);
    const path = await snapshot("a");
    for (const harm of [HARMS["a cut"], HARMS["a flipped bit"], () => truncate(path, 0)]) {
      await harm(path);
      const backup = await cluster.store("a").backup();
      await expect(Array.fromAsync(backup?.data ?? [])).rejects.toMatchObject({
        code: "RAFT_STORAGE_CORRUPT",
      });
    }
  });
});

test("an uncached file gives the same bytes at any place", async () => {
  const path = import.meta.filename;
  const [whole, file] = [await readFile(path), await nodeFileSystem.openUncached!(path)];
  onTestFinished(() => file.close());
  for (const at of [0, 1, 4095, 4096, whole.length - 3, whole.length, whole.length + 9]) {
    const into = Buffer.alloc(5000);
    expect(into.subarray(0, await file.read(into, at))).toEqual(whole.subarray(at, at + 5000));
  }
});

test("a place that the kernel cannot read counts as damage, with file and offset", async () => {
  // Nothing is mapped at the start of a process's memory, so this read fails with EIO.
  const file = await nodeFileSystem.open("/proc/self/mem", "read");
  onTestFinished(() => file.close());
  await expect(file.read(Buffer.alloc(8), 16)).rejects.toMatchObject({
    code: "RAFT_STORAGE_CORRUPT",
    offset: 16,
  });
});

test("the log stays bounded if each run ends with a snapshot before it has filled the trailing log", async () => {
  const trailingLogBytes = 5_000;
  const { cluster, segments, write, takeSnapshot, restarted } = await clusterOf(["a"], {
    ...SMALL,
    trailingLogBytes,
  });
  for (let last = 5; last <= 30; last += 5) {
    await write("a", last - 4, last);
    await takeSnapshot("a");
    expectApplied(await restarted("a"), ids(last));
  }
  await cluster.stop("a");
  const log = Buffer.concat(await Promise.all((await segments("a")).map((path) => readFile(path))));
  expect([5, 25].map((command) => log.includes(padOf(command)))).toEqual([false, true]);
});
