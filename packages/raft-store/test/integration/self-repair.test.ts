import { copyFile, open, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { verifyDataDir } from "../../src/index.ts";
import { StoreCluster } from "./store-cluster.ts";

const padOf = (id: number): string => `<command ${id}>`;

/** A node with ten commands before its snapshot and two after it. */
async function nodeWith(options: object) {
  const cluster = await StoreCluster.make(["a"], { timeoutMs: 60_000 });
  onTestFinished(() => cluster.end());
  const store = await cluster.start("a", options);
  for (let id = 1; id <= 12; id++) {
    await store.submit({ id, pad: padOf(id) });
    if (id === 10) await store.takeSnapshot();
  }
  const spoil = async (folder: string, find: (bytes: Buffer) => number, length = 1): Promise<void> => {
    const directory = join(cluster.dataDir("a"), folder);
    for (const name of await readdir(directory)) {
      const at = find(await readFile(join(directory, name)));
      if (at < 0) continue;
      const file = await open(join(directory, name), "r+");
      await file.write(Buffer.alloc(length, 0xfe), 0, length, at);
      return await file.close();
    }
    throw new Error("nothing to spoil");
  };
  return { cluster, store, spoil };
}

test.each([
  ["one byte", 3, 1],
  ["several records", 3, 300],
  ["the last entry of the snapshot", 10, 1],
])("a node starts with damage to %s that its snapshot covers, and keeps its term", async (_, id, length) => {
  const { cluster, store, spoil } = await nodeWith({});
  const { term, lastIndex } = store.status();
  await cluster.stop("a");
  await spoil("log", (bytes) => bytes.indexOf(padOf(id)), length);
  expect(await verifyDataDir(cluster.dataDir("a"))).toMatchObject({
    sound: true,
    last: { index: lastIndex },
    log: { hardState: { currentTerm: term, votedFor: "a" } },
  });
  expect(await (await cluster.start("a")).readBarrier()).toBe(lastIndex + 1);
  expect(cluster.warnings.join()).toContain("The snapshot covers it");
  await cluster.stop("a");
  expect((await verifyDataDir(cluster.dataDir("a"))).advice).toContain("Everything can be read");
});

test("damage after the snapshot is refused, with the safe ways back", async () => {
  const { cluster, spoil } = await nodeWith({});
  await cluster.stop("a");
  await spoil("log", (bytes) => bytes.indexOf(padOf(11)));
  await expect(cluster.start("a")).rejects.toThrow(/remove this member.*recover.*restore/);
});

test.each([
  ["the same entry", 10],
  ["a later entry than their logs have", 15],
])("two members with damaged snapshots start with the third one's snapshot of %s", async (_, commands) => {
  const cluster = await StoreCluster.make(["a", "b", "c"], { timeoutMs: 60_000 });
  onTestFinished(() => cluster.end());
  const snapshotOf = async (id: string): Promise<string> => {
    const store = cluster.store(id);
    await store.readBarrier();
    await store.takeSnapshot();
    const names = await readdir(join(cluster.dataDir(id), "snapshots"));
    return names.findLast((name) => name.endsWith(".snapshot")) ?? "";
  };
  const pathOf = (id: string, name: string) => join(cluster.dataDir(id), "snapshots", name);
  const write = async (from: number, to: number) => {
    for (let id = from; id <= to; id++) await cluster.store("c").submit({ id, pad: "" });
  };
  await cluster.startAll();
  await write(1, 10);
  const damaged = { a: await snapshotOf("a"), b: await snapshotOf("b") };
  await cluster.stop("a");
  await write(11, commands);
  const sound = await snapshotOf("c");
  await cluster.stopAll();

  for (const [id, name] of Object.entries(damaged)) {
    const bytes = await readFile(pathOf(id, name));
    await writeFile(pathOf(id, name), bytes.fill(0xfe, bytes.length - 30, bytes.length - 29));
    await expect(cluster.start(id)).rejects.toThrow("copy that file from its snapshots directory");
    await copyFile(pathOf("c", sound), pathOf(id, sound));
  }
  for (const store of [await cluster.start("a"), await cluster.start("b")]) await store.readBarrier();
  for (const id of ["a", "b"]) expect(cluster.ledgers.get(id)).toEqual(cluster.ledgers.get("c"));
});

test.each([
  ["log", (bytes: Buffer) => bytes.indexOf(padOf(11))],
  ["snapshots", (bytes: Buffer) => bytes.length - 30],
])("a running node replaces its damaged %s", async (folder, find) => {
  const { cluster, store, spoil } = await nodeWith({ checkEveryMs: 20 });
  const { lastIndex } = store.status();
  await spoil(folder, find);
  await expect
    .poll(() => cluster.warnings.join(), { timeout: 60_000 })
    .toContain("A new snapshot has replaced it");
  await cluster.stop("a");
  expect(await verifyDataDir(cluster.dataDir("a"))).toMatchObject({
    advice: "Everything can be read as it was written.",
    last: { index: lastIndex },
  });
});
