import { mkdtemp, mkdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { assertNo, freeAddress, waitFor } from "@quorumbook/test-support";
import { afterAll, expect, test } from "vitest";
import { type Sample, unpackSample } from "../../../../test/released/samples/sample.ts";
import { releasedLibrary } from "../../../../test/released/releases.ts";
import { RaftStore, type StateMachine } from "../../src/index.ts";
import { expectApplied, noteCrash } from "./safety-checks.ts";

const directory = await mkdtemp(join(tmpdir(), "raft-store-"));
afterAll(() => rm(directory, { recursive: true, force: true }));

/** Numbers, in the order in which they came; a repeated one counts once. */
class Numbers implements StateMachine<number, number> {
  all = new Set<number>();
  apply({ command }: { readonly command: number }): number {
    return this.all.add(command).size;
  }
  snapshot() {
    const text = JSON.stringify([...this.all]);
    return {
      async *encode() {
        yield Buffer.from(text);
      },
    };
  }
  async restore(chunks: AsyncIterable<Uint8Array>) {
    const text = Buffer.concat(await Array.fromAsync(chunks)).toString();
    this.all = new Set(JSON.parse(text) as number[]);
  }
}

const codec = {
  encode: (command: number) => Buffer.from(`${command}`),
  decode: (bytes: Uint8Array) => Number(Buffer.from(bytes).toString()),
};

test("a rolling upgrade from the previous release works under load, and can be rolled back midway", async () => {
  const { RaftStore: Released } = await releasedLibrary<{ RaftStore: typeof RaftStore }>("raft-store");
  const ids = ["a", "b", "c"] as const;
  const members = Object.fromEntries(await Promise.all(ids.map(async (id) => [id, await freeAddress()])));
  const stores = new Map<string, RaftStore<number, number>>();
  const machines = new Map<string, Numbers>();
  const start = async (id: string, Store: typeof RaftStore): Promise<void> => {
    const machine = new Numbers();
    const options = {
      clusterId: "upgraded",
      nodeId: id,
      dataDir: join(directory, id),
      members,
      machine,
      codec,
    };
    stores.set(id, await Store.open({ ...options, snapshotAfterBytes: 10_000, segmentBytes: 64 << 10 }));
    stores.get(id)?.on(noteCrash);
    machines.set(id, machine);
  };
  const replace = async (id: string, Store: typeof RaftStore): Promise<void> => {
    await stores.get(id)?.close({ transfer: true });
    await start(id, Store);
    await waitFor(() => stores.get(id)?.status().ready);
  };
  await Promise.all(ids.map((id) => start(id, Released)));

  const acknowledged: number[] = [];
  let next = 0;
  const over = new AbortController();
  const write = async (id: string): Promise<void> => {
    while (!over.signal.aborted) {
      const number = next++;
      await waitFor(
        () =>
          stores
            .get(id)
            ?.submit(number, { timeoutMs: 2000 })
            .catch(() => undefined) ?? Promise.resolve(undefined),
      );
      acknowledged.push(number);
    }
  };
  const writers = ids.map(write);
  for (const [id, Store] of [
    ["a", RaftStore],
    ["b", RaftStore],
    ["a", Released],
    ["a", RaftStore],
    ["c", RaftStore],
  ] as const) {
    const before = acknowledged.length;
    await replace(id, Store);
    await waitFor(() => acknowledged.length > before + 20);
  }
  over.abort();
  await Promise.all(writers);

  await Promise.all([...stores.values()].map((store) => store.readBarrier()));
  const [first, ...others] = [...machines.values()].map(({ all }) => [...all]);
  for (const other of others) assertNo("differing digests", () => expect(other).toEqual(first));
  expectApplied(
    first?.toSorted((x, y) => x - y),
    acknowledged.toSorted((x, y) => x - y),
  );
  await Promise.all([...stores.values()].map((store) => store.close()));
});

test("a log that the first release began at version 2 keeps it, whatever `initial` is later", async () => {
  const members = { old: await freeAddress(), joiner: await freeAddress() };
  const open = (nodeId: string, initial: number): Promise<RaftStore<number, number>> =>
    RaftStore.open({
      clusterId: "versioned",
      nodeId,
      dataDir: join(directory, nodeId),
      ...(nodeId === "old" ? { members: { old: members.old } } : { members, join: true }),
      machine: new Numbers(),
      machineVersions: { min: 1, max: 2, initial },
      codec,
      segmentBytes: 64 << 10,
      timeoutMs: 60_000,
    });
  const sample = await readFile(new URL("../upgrade/first-release.json", import.meta.url), "utf8");
  await mkdir(join(directory, "old"));
  unpackSample(JSON.parse(sample) as Sample, join(directory, "old"));
  const upgraded = await open("old", 2);
  await expect.poll(() => upgraded.status().snapshotIndex).toBeGreaterThan(0);
  await upgraded.close();

  const [old, joiner] = [await open("old", 1), await open("joiner", 1)];
  await old.readBarrier();
  await joiner.appliedAtLeast(await old.addLearner("joiner", members.joiner));
  expect([old, joiner].map((store) => store.status().machineVersion)).toEqual([2, 2]);
  await Promise.all([old.close(), joiner.close()]);
});
