// Calls that only plain JavaScript allows, and events by name.
import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import * as library from "../../src/index.ts";

const { RaftStore } = library;

const machine = {
  apply({ command }: { command: unknown }) {
    if (command === "break") throw new Error("the machine broke");
    return command;
  },
  snapshot: () => ({
    async *encode() {
      yield Buffer.from("state");
    },
  }),
  restore: async () => undefined,
};

let folder = "";
let store: library.RaftStore<unknown, unknown> | undefined;
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), "raft-store-"));
});
afterEach(async () => {
  await store?.close();
  vi.restoreAllMocks();
  await rm(folder, { recursive: true, force: true });
});

async function open(changes: object = {}) {
  const options = {
    clusterId: "test",
    nodeId: "a",
    dataDir: join(folder, "a"),
    members: { a: "127.0.0.1:0" },
    machine,
  };
  store = await RaftStore.open<unknown, unknown>({ ...options, ...changes });
  return store;
}

test.each<[object, string]>([
  [{ clusterId: undefined }, "clusterId is missing"],
  [{ nodeId: 1 }, "nodeId must be a string"],
  [{ nodeId: "b" }, "take a nodeId of a"],
  [{ dataDir: undefined }, "dataDir is missing"],
  [{ members: ["127.0.0.1:7000"] }, "ids and addresses"],
  [{ members: new Map([["a", "127.0.0.1:0"]]) }, "not a Map"],
  [{ members: { a: 7000 } }, "members.a: 7000 is not an address"],
  [{ members: { a: "http://127.0.0.1:7000" } }, "write host:port"],
  [{ machine: undefined }, "machine is missing"],
  [{ machine: Map }, "new MyMachine()"],
  [{ machine: { ...machine, apply: undefined } }, "needs the method apply("],
  [{ codec: JSON }, "codec needs the methods"],
  [{ electionTimeoutMs: "half a second" }, "electionTimeoutMs must be of the type number"],
  [{ join: "no" }, "join must be of the type boolean"],
])("open names the mistake in case %#, and writes nothing", async (changes, words) => {
  await expect(open(changes)).rejects.toMatchObject({
    code: "RAFT_CONFIG_INVALID",
    message: expect.stringContaining(words),
  });
  expect(existsSync(join(folder, "a"))).toBe(false);
});

test("an unknown option is refused", async () => {
  await expect(open({ electionTimeout: 900 })).rejects.toThrow("Did you mean electionTimeoutMs?");
  await expect(open({ clusterSecret: "shared" })).rejects.toThrow("Did you mean secret?");
  await expect(open({ ssl: {} })).rejects.toThrow("Did you mean tls?");
  await expect(open({ colour: "red" })).rejects.toThrow('no option "colour". Leave it out');
  await expect((await open()).submit(1, { timeout: 5 } as never)).rejects.toThrow('no option "timeout"');
});

test("a node beyond loopback needs a secret, and a decision about TLS", async () => {
  // A lone node only announces this address.
  const advertise = "node.invalid:7000";
  for (const options of [{ advertise }, { advertise, secret: "", tls: false }, { members: { a: advertise } }])
    await expect(open(options)).rejects.toThrow("give all members the same secret");
  await expect(open({ advertise, secret: "a secret" })).rejects.toThrow("write tls: false");
  expect((await (await open({ advertise, secret: "a secret", tls: false })).submit(1)).result).toBe(1);
});

test.each(["readBarrier", "submit"] as const)(
  "a machine's state cannot be read while it loads, but after %s",
  async (call) => {
    for (const sum of [0, 5]) {
      const counter: library.PlainMachine<{ sum: number }, number, number> = library.createMachine({
        initial: { sum: 0 },
        apply: (state, { command }) => (state.sum = counter.state.sum + command),
      });
      const node = await open({ machine: counter });
      expect(() => counter.state).toThrow("still loading");
      await (call === "submit" ? node.submit(0) : node.readBarrier());
      expect(counter.state.sum).toBe(sum);
      await node.submit(5);
      await node.close();
    }
  },
);

test.each(["snapshot", "restore"])(
  "a machine without %s gets a warning, and keeps its log",
  async (method) => {
    const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
    const node = await open({ machine: { ...machine, [method]: undefined } });
    expect(warn.mock.calls).toEqual([[expect.stringContaining(`${method}(`)]]);
    await node.submit(1);
    await expect(node.takeSnapshot()).rejects.toThrow("the log will grow for ever");
    expect((await node.submit(2)).result).toBe(2);
  },
);

test("a failure that no submitter takes becomes a warning", async () => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
  const node = await open();
  await node.close();
  node.submitWith(1, { applied() {} } as never);
  expect(warn.mock.calls).toEqual([[expect.stringContaining("lacks the method failed")]]);
});

test("a wrong call is named, and the node goes on", async () => {
  const node = await open();
  const calls: [string, unknown[], string][] = [
    ["submit", [() => 1], "not a function"],
    ["submit", [Promise.resolve(1)], "await it"],
    ["submit", [1, () => undefined], "the result is a promise"],
    ["submit", [1, { timeoutMs: "5" }], "timeoutMs must be a number"],
    ["submitAll", [1], "must be a list"],
    ["submitWith", [1, () => undefined], "applied and failed"],
    ["appliedAtLeast", [{ index: 1 }], "the index that submit gave"],
    ["addLearner", ["b"], "write host:port"],
    ["promote", [], "not a node id"],
    ["ask", ["a", "text"], "Uint8Array"],
    ["on", ["error", () => undefined], 'emits "fatal"'],
    ["on", ["fatal"], "the handler of fatal is missing"],
  ];
  for (const [method, values, words] of calls)
    await expect(async () => Reflect.apply(Reflect.get(node, method), node, values)).rejects.toThrow(words);
  expect(() => Reflect.construct(RaftStore, [{}])).toThrow("RaftStore.open");
  expect((await node.submit(7)).result).toBe(7);
});

test.each<[string, object, string]>([
  ["no view", { snapshot: () => Buffer.from("state") }, "gave no view"],
  ["a promise", { snapshot: async () => machine.snapshot() }, "remove async"],
  ["no generator", { snapshot: () => ({ encode: async () => Buffer.from("state") }) }, "must be a generator"],
  ["text", { snapshot: () => ({ encode: () => ["state"] }) }, "must yield bytes"],
])("a snapshot that gives %s is explained", async (_, changes, words) => {
  const node = await open({ machine: { ...machine, ...changes } });
  await node.submit(1);
  await expect(node.takeSnapshot()).rejects.toThrow(words);
});

test.each([
  "readLog",
  "readSnapshot",
  "readBackup",
  "encodeBackup",
  "restoreBackup",
  "recoverLostMajority",
  "verifyDataDir",
] as const)("%s says what it lacks", async (name) => {
  const call = async () => {
    const result = await Reflect.apply(Reflect.get(library, name), undefined, []);
    await result.next();
  };
  await expect(call()).rejects.toThrow("is missing. It must be");
});

test("a handler of fatal gets the error, also a late one, and each later call names the cause", async () => {
  const node = await open();
  const errors: string[] = [];
  const removed = () => errors.push("removed");
  node.on("fatal", ({ message }) => errors.push(message));
  node.on("fatal", removed);
  node.off("fatal", removed);
  node.on("fatal", removed)();
  await node.submit(1);
  await node.submit("break").catch(() => undefined);
  const late = await new Promise<Error>((resolve) => node.once("fatal", resolve));
  expect(late.message).toContain("the machine broke");
  expect(errors).toEqual([late.message]);
  await expect(node.submit(2)).rejects.toThrow("the machine broke");
});

test.each<[string, object, string]>([
  ["throws", machine, "the machine broke"],
  ["is async", { ...machine, apply: async () => 1 }, "remove async"],
])("if apply %s, the submit of that command names the cause", async (_, given, words) => {
  const node = await open({ machine: given });
  await expect(node.submit("break")).rejects.toMatchObject({
    code: "RAFT_OUTCOME_UNKNOWN",
    message: expect.stringContaining(words),
    cause: expect.any(Error),
  });
});

test("a node that runs without the others says that it needs a majority", async () => {
  const node = await open({ members: { a: "127.0.0.1:0", b: "127.0.0.2:0", c: "127.0.0.3:0" } });
  await expect(node.submit(1, { timeoutMs: 1 })).rejects.toThrow("a majority of the members must run");
  await expect(node.readBarrier({ timeoutMs: 1 })).rejects.toThrow("a majority of the members must run");
});

test("once takes one event, and ready reaches a handler that comes after it", async () => {
  const node = await open();
  await new Promise((resolve) => node.once("ready", resolve));
  expect(await new Promise((resolve) => node.once("ready", resolve))).toMatchObject({ type: "ready" });
  const counts = { once: 0, on: 0 };
  node.once("snapshot-taken", () => counts.once++);
  node.on("snapshot-taken", () => counts.on++);
  for (const command of [1, 2]) {
    await node.submit(command);
    await node.takeSnapshot();
  }
  await expect.poll(() => counts).toEqual({ once: 1, on: 2 });
});
