import { describe, expect, test } from "vitest";
import {
  configuration,
  type Configuration,
  encodeConfiguration,
  NO_MEMBERS,
} from "../../src/core/configuration.ts";
import { Admission } from "../../src/driver/members/admission.ts";
import { openDataDirectory } from "../../src/driver/disk/recover.ts";
import { type Identity, readIdentity, writeIdentity } from "../../src/storage/identity.ts";
import { SegmentLog } from "../../src/storage/segment-log.ts";
import { nodeId, term } from "../../src/units.ts";
import { countingRandom, entries, entry, members } from "./fixtures.ts";
import { MemoryFileSystem } from "./memory-file-system.ts";
import { importMutated } from "../../src/mutants/import-mutated.ts";

const identity: Identity = {
  clusterId: "c",
  nodeId: nodeId("a"),
  incarnation: "one",
  epoch: "",
  begun: true,
  peers: {},
};

function open(
  fileSystem: MemoryFileSystem,
  options: { clusterId?: string; nodeId?: string; bootstrap?: Configuration } = {},
): ReturnType<typeof openDataDirectory> {
  return openDataDirectory({
    fileSystem,
    directory: "/data",
    random: countingRandom(),
    clusterId: options.clusterId ?? "c",
    nodeId: nodeId(options.nodeId ?? "a"),
    bootstrap: options.bootstrap ?? members,
    segmentBytes: 2048,
  });
}

describe("a data directory", () => {
  test("has an identity from its first opening on, and keeps it", async () => {
    const disk = new MemoryFileSystem();
    const first = await open(disk);
    await first.log.close();
    expect((await open(disk)).identity).toEqual(first.identity);
  });

  test("of another node or another cluster is refused", async () => {
    const disk = new MemoryFileSystem();
    await (await open(disk)).log.close();
    await expect(open(disk, { nodeId: "b" })).rejects.toMatchObject({ code: "RAFT_CONFIG_INVALID" });
    await expect(open(disk, { clusterId: "other" })).rejects.toMatchObject({ code: "RAFT_CONFIG_INVALID" });
  });

  test("with a log and no identity is refused, as is an identity that was altered", async () => {
    const disk = new MemoryFileSystem();
    await (await open(disk)).log.close();
    const altered = disk.clone();
    const path = "/data/identity.json";
    altered.files.set(path, {
      bytes: Buffer.from(Buffer.from(disk.bytes(path)).toString().replace('"a"', '"b"')),
    });
    await expect(open(altered)).rejects.toMatchObject({ code: "RAFT_STORAGE_CORRUPT" });
    await disk.remove(path);
    await expect(open(disk)).rejects.toMatchObject({ code: "RAFT_STORAGE_CORRUPT" });
  });

  test("with a gap between snapshot and log is refused", async () => {
    const disk = new MemoryFileSystem();
    const first = await open(disk);
    await first.log.append([{ reset: { index: 10 as never, term: 1 as never }, entries: entries(11, 12) }]);
    await first.log.close();
    await expect(open(disk)).rejects.toThrow("the log begins after entry 10, the snapshot ends at 0");
  });

  test("with a snapshot ahead of the log completes the installation by dropping the log", async () => {
    const disk = new MemoryFileSystem();
    const first = await open(disk);
    await first.log.append([{ entries: entries(1, 3) }]);
    await first.log.close();
    const { snapshots } = await open(disk);
    const meta = {
      index: 9 as never,
      term: 2 as never,
      at: 5 as never,
      configuration: members,
      configurationIndex: 0 as never,
    };
    await (await snapshots.stage(meta, noChunks())).publish();
    const { recovered } = await open(disk);
    expect(recovered.base).toEqual({ index: 9, term: 2 });
    expect(recovered.entries).toHaveLength(0);
    const log = new SegmentLog({
      fileSystem: disk,
      directory: "/data/log",
      random: countingRandom(),
      segmentBytes: 2048,
    });
    expect((await log.open()).base).toEqual({ index: 9, term: 2 });
  });
});

describe("the first members", () => {
  /** Opens the directory, and has the node give its vote in a term. */
  const vote = async (disk: MemoryFileSystem, bootstrap = members): Promise<void> => {
    const { log } = await open(disk, { bootstrap });
    await log.append([{ hardState: { currentTerm: term(1), votedFor: nodeId("a") }, entries: [] }]);
    await log.close();
  };
  const five = configuration(
    ["a", "b", "c", "d", "e"].map((id) => ({ nodeId: nodeId(id), address: `${id}:2`, voter: true })),
  );

  test("are fixed when the directory is created, whatever list is given later", async () => {
    const disk = new MemoryFileSystem();
    await vote(disk);
    const { bootstrap, warning } = await open(disk, { bootstrap: five });
    expect(bootstrap.members).toEqual(five.members.slice(0, 3));
    expect(warning).toMatch(/created with the members a, b, c,.*ignores the list a, b, c, d, e:.*addLearner/);
    expect((await open(disk)).warning).toBeUndefined();
  });

  test("can be corrected until the node has a term or an entry", async () => {
    const disk = new MemoryFileSystem();
    await (await open(disk)).log.close();
    await (await open(disk, { bootstrap: five })).log.close();
    await vote(disk, five);
    expect((await open(disk)).bootstrap.members).toHaveLength(5);
  });

  test("may be dropped by a node that was meant to join", async () => {
    const disk = new MemoryFileSystem();
    await (await open(disk)).log.close();
    expect((await open(disk, { bootstrap: NO_MEMBERS })).identity).toMatchObject({
      epoch: null,
      firstList: undefined,
    });
  });

  test("may move", async () => {
    const disk = new MemoryFileSystem();
    await (await open(disk)).log.close();
    const moved = { members: five.members.slice(0, 3) };
    expect((await open(disk, { bootstrap: moved })).bootstrap).toEqual(moved);
  });

  test("are not replaced by a configuration entry, which may still be truncated", async () => {
    const disk = new MemoryFileSystem();
    const { log } = await open(disk);
    const data = Buffer.from(encodeConfiguration(five)).toString();
    await log.append([{ entries: [entry(1, { type: "config", data })] }]);
    await log.close();
    const { bootstrap } = await open(disk, { bootstrap: five });
    expect(bootstrap.members).toEqual(five.members.slice(0, 3));
  });

  test("are empty for a joining node, which cannot become a voter by changing its options", async () => {
    const disk = new MemoryFileSystem();
    await (await open(disk, { bootstrap: NO_MEMBERS })).log.close();
    await expect(open(disk)).rejects.toThrow("created to join a cluster");
    expect((await open(disk, { bootstrap: NO_MEMBERS })).bootstrap).toEqual(NO_MEMBERS);
  });

  test("are recorded at the next start of an older directory", async () => {
    const disk = new MemoryFileSystem();
    await (await open(disk)).log.close();
    const text = JSON.stringify({ version: 2, crc: 3_757_092_579, identity });
    disk.files.set("/data/identity.json", { bytes: Buffer.from(text) });
    await (await open(disk)).log.close();
    expect((await readIdentity(disk, "/data"))?.firstMembers).toEqual({ a: "a:1", b: "b:1", c: "c:1" });
  });
});

async function* noChunks(): AsyncIterable<Uint8Array> {
  yield Buffer.from("state");
}

describe("a peer", () => {
  test("is admitted, and after a restart of ours too", async () => {
    const disk = new MemoryFileSystem();
    await writeIdentity(disk, "/data", identity);
    const peer = { nodeId: nodeId("b"), incarnation: "two" };
    expect(await new Admission(disk, "/data", identity).admit(peer, members)).toBeUndefined();
    const found = (await readIdentity(disk, "/data")) as Identity;
    expect(found.peers).toEqual({ b: "two" });
    expect(await new Admission(disk, "/data", found).admit(peer, members)).toBeUndefined();
  });

  test("is recorded before close returns, and none is admitted afterwards", async () => {
    const disk = new MemoryFileSystem();
    const admission = new Admission(disk, "/data", identity);
    const admitted = admission.admit({ nodeId: nodeId("b"), incarnation: "two" }, members);
    await admission.close();
    expect((await readIdentity(disk, "/data"))?.peers).toEqual({ b: "two" });
    expect(await admitted).toBeUndefined();
    expect(await admission.admit({ nodeId: nodeId("c"), incarnation: "three" }, members)).toMatch(/closing/);
    expect((await readIdentity(disk, "/data"))?.peers).toEqual({ b: "two" });
  });

  test("that comes back under its id with another data directory is refused", async () => {
    const disk = new MemoryFileSystem();
    const admission = new Admission(disk, "/data", identity);
    await admission.admit({ nodeId: nodeId("b"), incarnation: "two" }, members);
    expect(await admission.admit({ nodeId: nodeId("b"), incarnation: "three" }, members)).toMatch(
      /must join again/,
    );
    expect(await admission.admit({ nodeId: nodeId("b"), incarnation: "two" }, members)).toBeUndefined();
  });

  test("that is not a member yet is admitted, and remembered once it is one", async () => {
    const disk = new MemoryFileSystem();
    const admission = new Admission(disk, "/data", identity);
    const joiner = { nodeId: nodeId("d"), incarnation: "four" };
    expect(await admission.admit({ ...joiner, incarnation: "three" }, members)).toBeUndefined();
    expect(await admission.admit(joiner, members)).toBeUndefined();
    const more = configuration([...members.members, { nodeId: nodeId("d"), address: "d:1", voter: true }]);
    await admission.membersChanged(more);
    expect((await readIdentity(disk, "/data"))?.peers).toEqual({ d: "four" });
    expect(await admission.admit({ ...joiner, incarnation: "five" }, more)).toMatch(/must join again/);
  });

  test("is refused by a committed binding, even if it was never met, but not by an uncommitted one", async () => {
    const bound = new Map([
      [nodeId("a"), "one"],
      [nodeId("b"), "two"],
    ]);
    const latest = { ...members, cluster: { bound, begun: true } };
    const other = { nodeId: nodeId("b"), incarnation: "three" };
    const disk = new MemoryFileSystem();
    const admission = new Admission(disk, "/data", identity);
    expect(await admission.admit(other, latest)).toBeUndefined();
    await admission.committed(latest);
    expect(await admission.admit(other, latest)).toContain("known as two");
    expect((await readIdentity(disk, "/data"))?.peers).toEqual({ b: "two" });

    const url = new URL("../../src/driver/members/admission.ts", import.meta.url).href;
    const bug = await importMutated<{ Admission: typeof Admission }>(url, ["uncommitted-binding-refuses"]);
    expect(await new bug.Admission(disk, "/data", identity).admit(other, latest)).toBeDefined();
  });

  test("with another epoch is refused, whichever side was restored", async () => {
    const disk = new MemoryFileSystem();
    const peer = { nodeId: nodeId("b"), incarnation: "two" };
    const first = new Admission(disk, "/data", identity);
    expect(await first.admit({ ...peer, epoch: "restored" }, members)).toMatch(/another history/);
    const restored = new Admission(disk, "/data", { ...identity, epoch: "restored" });
    expect(await restored.admit(peer, members)).toMatch(/another history/);
    expect(await restored.admit({ ...peer, epoch: "restored again" }, members)).toMatch(/another history/);
    expect(await restored.admit({ ...peer, epoch: "restored" }, members)).toBeUndefined();
  });

  test("permanently sets the epoch of a joining node that meets it first", async () => {
    const disk = new MemoryFileSystem();
    const joining = new Admission(disk, "/data", { ...identity, epoch: null });
    expect(
      await joining.admit({ nodeId: nodeId("b"), incarnation: "two", epoch: "restored" }, members),
    ).toBeUndefined();
    expect((await readIdentity(disk, "/data"))?.epoch).toBe("restored");
    expect(await joining.admit({ nodeId: nodeId("c"), incarnation: "three" }, members)).toMatch(
      /another history/,
    );
  });
});
