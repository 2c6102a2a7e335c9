import { mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Level } from "level";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { assertNo } from "@quorumbook/test-support";
import { recoverLostMajority, verifyDataDir } from "../../src/index.ts";
import { LevelLog } from "../../src/storage/level-log.ts";
import { logIndex, nodeId, term } from "../../src/units.ts";
import { entries } from "../storage/fixtures.ts";
import { testLogStorage } from "../storage/log-storage-contract.ts";
import { MemoryFileSystem } from "../storage/memory-file-system.ts";
import { StoreCluster } from "./store-cluster.ts";

const folder = mkdtempSync(join(tmpdir(), "raft-level-"));
const db = new Level(folder);
let places = 0;
const newPlace = () => db.sublevel<string, Buffer>(`log${++places}`, { valueEncoding: "buffer" });
const disk = new MemoryFileSystem();
const logIn = (place: ReturnType<typeof newPlace>, hasBegun: boolean, clusterId = "c") =>
  new LevelLog(place, {
    clusterId,
    nodeId: "a",
    hasBegun,
    fileSystem: disk,
    directory: `/${clusterId}${place.prefix}`,
  });
const keyOf = (index: number) => `raft/entry/${String(index).padStart(16, "0")}`;

afterAll(async () => {
  await db.close();
  await rm(folder, { recursive: true });
});

testLogStorage("LevelLog", () => {
  const place = newPlace();
  let starts = 0;
  return { log: () => logIn(place, starts++ > 0) };
});

type Spoil = (place: ReturnType<typeof newPlace>, stale: Buffer) => Promise<void>;

test.each<[string, Spoil]>([
  [
    "a flipped bit",
    async (place) =>
      place.put(
        keyOf(2),
        Buffer.from((await place.get(keyOf(2)))!.map((byte, at) => (at === 20 ? byte ^ 1 : byte))),
      ),
  ],
  ["a missing entry", (place) => place.del(keyOf(2))],
  ["a missing end", (place) => place.del(keyOf(5))],
  ["an entry that had been replaced", (place, stale) => place.put(keyOf(3), stale)],
  ["a missing state", (place) => place.del("raft/state")],
  ["nothing at all", (place) => place.clear()],
])("a log with %s is refused", async (_, spoil) => {
  const place = newPlace();
  const log = logIn(place, false);
  await log.open();
  await log.append([{ entries: entries(1, 4) }]);
  const stale = (await place.get(keyOf(3)))!;
  await log.append([{ truncateFrom: logIndex(3), entries: entries(3, 5, { term: 2 }) }]);
  await spoil(place, stale);
  await expect(logIn(place, true).open()).rejects.toMatchObject({ code: "RAFT_STORAGE_CORRUPT" });
});

test("a database that has gone back by one vote is refused", async () => {
  const place = newPlace();
  const log = logIn(place, false);
  await log.open();
  await log.append([{ entries: entries(1, 4) }]);
  const earlier = (await place.get("raft/state"))!;
  await log.append([{ hardState: { currentTerm: term(2), votedFor: nodeId("b") }, entries: [] }]);
  await log.close();
  await place.put("raft/state", earlier);
  await expect(logIn(place, true).open()).rejects.toThrow("only 2 of the log's 3 writes");
});

test("of two logs that open the same keys at once, the second is refused", async () => {
  const place = newPlace();
  const other = logIn(place, false, "d");
  expect(await Promise.allSettled([logIn(place, false).open(), other.open()])).toMatchObject([
    { status: "fulfilled" },
    {
      reason: {
        code: "RAFT_CONFIG_INVALID",
        message: expect.stringContaining("a sublevel of its own") as string,
      },
    },
  ]);
});

test("a log leaves the program's own keys alone", async () => {
  const place = newPlace();
  const own = ["base", "entry/0000000000000001", "state", "users"];
  for (const key of own) await place.put(key, Buffer.from(key));
  const log = logIn(place, false);
  await log.open();
  await log.append([{ entries: entries(1, 4) }]);
  await log.compact(logIndex(3));
  expect((await logIn(place, true).open()).entries).toHaveLength(1);
  expect((await place.getMany(own)).map(String)).toEqual(own);
});

test("a cluster on level keeps its commands over a snapshot, a restart and a recovery", async () => {
  const cluster = await StoreCluster.make(["a", "b", "c"], { timeoutMs: 60_000 });
  onTestFinished(() => cluster.end());
  const levels = { a: newPlace(), b: newPlace(), c: newPlace() };
  await Promise.all(Object.entries(levels).map(([id, level]) => cluster.start(id, { level })));
  await cluster.write(1, 5);
  await cluster.store("a").readBarrier();
  await cluster.store("a").takeSnapshot();
  await cluster.write(6, 10);
  const index = await cluster.store("a").readBarrier();
  await cluster.stopAll();
  await expect(cluster.start("a")).rejects.toThrow("the log is missing");
  await expect(cluster.start("a", { level: levels.b })).rejects.toThrow("another data directory");
  expect(await verifyDataDir(cluster.dataDir("a"), { level: levels.a })).toMatchObject({
    sound: true,
    last: { index },
  });
  const members = { a: cluster.members["a"] as string };
  await recoverLostMajority({
    dataDir: cluster.dataDir("a"),
    level: levels.a,
    nodeId: "a",
    members,
    acceptDataLoss: true,
  });
  const recovered = await (await cluster.start("a", { level: levels.a })).readBarrier();
  assertNo("lost or doubled write", () => expect(recovered).toBeGreaterThan(index));
});
