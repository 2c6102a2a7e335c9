import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { type RaftError, RaftStore, type RaftStoreOptions } from "../../src/index.ts";
import { Ledger } from "./ledger.ts";
import { freeAddress, waitFor } from "@quorumbook/test-support";
import { expectApplied, noteCrash } from "./safety-checks.ts";

type Command = { id: number; pad: string };
type Store = RaftStore<Command, number>;

let directory = "";
let members: Record<string, string> = {};
const open = new Map<string, Store>();

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), "raft-store-"));
  members = { a: await freeAddress(), b: await freeAddress(), c: await freeAddress() };
});

afterEach(async () => {
  await Promise.all([...open.values()].map((store) => store.close()));
  open.clear();
  await rm(directory, { recursive: true, force: true });
});

async function start(
  nodeId: string,
  { mayCrash = false, ...options }: Partial<RaftStoreOptions<Command, number>> & { mayCrash?: boolean } = {},
): Promise<Store> {
  const store = await RaftStore.open<Command, number>({
    clusterId: "test",
    nodeId,
    dataDir: join(directory, nodeId),
    members,
    machine: new Ledger(),
    segmentBytes: 64 << 10,
    ...options,
  });
  if (!mayCrash) store.on(noteCrash);
  open.set(nodeId, store);
  return store;
}

async function stop(nodeId: string): Promise<void> {
  await open.get(nodeId)?.close();
  open.delete(nodeId);
}

const startAll = (): Promise<Store[]> => Promise.all(["a", "b", "c"].map((id) => start(id)));

describe("a store", () => {
  test("with one member commits alone, and recovers everything after a restart", async () => {
    members = { a: members["a"] as string };
    const first = await start("a");
    expectApplied((await first.submit({ id: 1, pad: "" })).result, 1);
    await stop("a");
    const ledger = new Ledger();
    const second = await start("a", { machine: ledger });
    await second.readBarrier();
    expectApplied(ledger.ids, [1]);
  });

  test("answers from any node, with one order of results and times that do not go back", async () => {
    const stores = await startAll();
    const answers = [];
    for (let i = 0; i < 9; i++) answers.push(await (stores[i % 3] as Store).submit({ id: i, pad: "" }));
    expectApplied(
      answers.map(({ result }) => result),
      [1, 2, 3, 4, 5, 6, 7, 8, 9],
    );
    const times = answers.map(({ at }) => Number(at));
    expect(times).toEqual(times.toSorted((x, y) => x - y));
  });

  test("becomes ready, and reports its members and their progress", async () => {
    const stores = await startAll();
    await waitFor(() => stores.every((store) => store.status().ready));
    const leader = stores.find((store) => store.status().role === "leader") as Store;
    const { index } = await leader.submit({ id: 1, pad: "" });
    await waitFor(async () => {
      // The entry that binds the members may follow the command.
      const { members: seen, lastIndex } = leader.status();
      return seen.every((member) => member.reachable && member.matchIndex === lastIndex && member.lagMs === 0)
        ? true
        : undefined;
    });
    await Promise.all(stores.map((store) => store.appliedAtLeast(index)));
  });

  test("without a majority distinguishes safe failures from unknown outcomes", async () => {
    const stores = await startAll();
    await (stores[0] as Store).submit({ id: 1, pad: "" });
    const leader = stores.find((store) => store.status().role === "leader") as Store;
    for (const id of ["a", "b", "c"]) if (open.get(id) !== leader) await stop(id);
    await expect(leader.submit({ id: 2, pad: "" }, { timeoutMs: 300 })).rejects.toMatchObject({
      code: "RAFT_OUTCOME_UNKNOWN",
      retry: "same-key",
    });
    await waitFor(() => leader.status().leader === null);
    await expect(leader.submit({ id: 3, pad: "" }, { timeoutMs: 100 })).rejects.toMatchObject({
      code: "RAFT_NO_LEADER",
      retry: "safe",
    });
    await expect(leader.readBarrier({ timeoutMs: 100 })).rejects.toMatchObject({ code: "RAFT_NO_LEADER" });
    await expect(leader.appliedAtLeast(1_000_000, { timeoutMs: 50 })).rejects.toMatchObject({
      code: "RAFT_REPLICA_BEHIND",
    });
    await leader.close();
    await expect(leader.submit({ id: 4, pad: "" })).rejects.toMatchObject({ code: "RAFT_SHUTDOWN" });
  });

  test("takes no more commands once it is closing, and lets those in flight finish", async () => {
    const store = (await startAll())[0] as Store;
    await store.submit({ id: 0, pad: "" });
    // A client that never stops would else keep the node from closing, and be left with commands of unknown outcome.
    const outcomes: (string | number)[] = [];
    let id = 0;
    const client = async (): Promise<void> => {
      while (outcomes.at(-1) !== "RAFT_SHUTDOWN") {
        id += 1;
        outcomes.push(
          await store.submit({ id, pad: "" }).then(
            ({ result }) => result,
            (error: RaftError) => error.code,
          ),
        );
      }
    };
    const clients = Array.from({ length: 8 }, client);
    await waitFor(() => outcomes.length > 20);
    await store.close();
    await Promise.all(clients);
    expect(new Set(outcomes.filter((outcome) => typeof outcome === "string"))).toEqual(
      new Set(["RAFT_SHUTDOWN"]),
    );
  });

  test("stops and fails all callers when a time-out callback throws", async () => {
    const store = await start("a", { mayCrash: true });
    const fatal = new Promise<string>((resolve) => {
      store.on((event) => event.type === "fatal" && resolve(event.error.message));
    });
    const failed = () => {
      throw new Error("a bug of the submitter's");
    };
    store.submitWith({ id: 1, pad: "" }, { applied: () => {}, failed }, { timeoutMs: 50 });
    const other = store.submit({ id: 2, pad: "" }, { timeoutMs: 60_000 });
    await expect(other).rejects.toMatchObject({ code: "RAFT_SHUTDOWN" });
    expect(await fatal).toBe("a bug of the submitter's");
  });

  test("refuses a directory that is open, another node's, or damaged", async () => {
    await start("a");
    await expect(start("a")).rejects.toThrow("in use by another process");
    await stop("a");
    await expect(start("b", { dataDir: join(directory, "a") })).rejects.toMatchObject({
      code: "RAFT_CONFIG_INVALID",
    });
    await expect(start("a", { clusterId: "other" })).rejects.toMatchObject({ code: "RAFT_CONFIG_INVALID" });
    members = { ...members, a: members["b"] as string };
    await start("b");
    await expect(start("a")).rejects.toMatchObject({
      code: "RAFT_CONFIG_INVALID",
      message: expect.stringMatching(/^cannot listen on/) as string,
    });
    await stop("b");
    await expect(start("x")).rejects.toMatchObject({ code: "RAFT_CONFIG_INVALID" });
    const log = join(directory, "a", "log");
    const segment = join(log, (await readdir(log)).findLast((name) => name.endsWith(".log")) as string);
    const bytes = await readFile(segment);
    bytes[70] = (bytes[70] as number) ^ 1;
    await writeFile(segment, bytes);
    await expect(start("a")).rejects.toMatchObject({ code: "RAFT_STORAGE_CORRUPT" });
  });

  test("refuses a node that has lost its disk and reuses its id", async () => {
    await startAll();
    await (open.get("a") as Store).submit({ id: 1, pad: "" });
    await waitFor(() =>
      [...open.values()].every((store) => store.status().members.every((member) => member.reachable)),
    );
    await stop("c");
    await rm(join(directory, "c"), { recursive: true });
    const warnings: string[] = [];
    (open.get("a") as Store).on((event) => {
      if (event.type === "warning") warnings.push(event.message);
    });
    const wiped = await start("c");
    await waitFor(() => warnings.some((each) => each.includes("must join again")));
    expectApplied((await (open.get("b") as Store).submit({ id: 2, pad: "" })).result, 2);
    expect(wiped.status()).toMatchObject({ ready: false, leader: null, lastIndex: 0 });
  });
});
