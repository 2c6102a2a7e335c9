// A replicated key-value store. It shows writes on any node, linearizable reads, reading your own writes, a repeated
// write, a restart from disk, and replacing a member. Here all nodes share one process; in production each has its own
// machine.
// Run it: node examples/replicated-kv/main.ts (see ../README.md)
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { RaftError, RaftStore } from "quorumbook/raft-store";
import { type KvCommand, KvMachine, type KvResult } from "./kv-machine.ts";

interface Node {
  readonly machine: KvMachine;
  readonly store: RaftStore<KvCommand, KvResult>;
}

const directory = await mkdtemp(join(tmpdir(), "replicated-kv-"));
const members = { a: await freeAddress(), b: await freeAddress(), c: await freeAddress() };

async function start(nodeId: string, addresses: Record<string, string>, joins = false): Promise<Node> {
  const machine = new KvMachine();
  const dataDir = join(directory, nodeId);
  const options = { clusterId: "kv", nodeId, dataDir, members: addresses, machine, join: joins };
  return { machine, store: await RaftStore.open(options) };
}

let [a, b, c] = await Promise.all([start("a", members), start("b", members), start("c", members)]);

// Any node takes a write. A linearizable read on another: ask for the read point, then look at the machine.
await a.store.submit({ client: "x", seq: 1, type: "put", key: "colour", value: "red" });
await c.store.readBarrier();
console.log(`linearizable on c: colour is ${c.machine.get("colour")}`);
assert.equal(c.machine.get("colour"), "red");

// To read its own write on any node, a client passes the index of that write. Other reads are local.
const { index } = await b.store.submit({ client: "x", seq: 2, type: "put", key: "size", value: "7" });
await c.store.appliedAtLeast(index);
console.log(`own write on c: size is ${c.machine.get("size")}`);
assert.equal(c.machine.get("size"), "7");

// After RAFT_OUTCOME_UNKNOWN, send the same write again. The machine detects the repeat by its number.
const once = {
  client: "x",
  seq: 3,
  type: "compare-and-set",
  key: "size",
  expected: "7",
  value: "8",
} as const;
const [first, again] = [await submitSafely(b, once), await submitSafely(c, once)];
console.log(`sent twice: ${JSON.stringify(first)} and ${JSON.stringify(again)}`);
assert.deepEqual(again, first);

// A copy that was delayed in the network may arrive after later writes. It must not undo them.
const late = await submitSafely(a, { client: "x", seq: 2, type: "put", key: "size", value: "7" });
console.log(`a late copy: ${JSON.stringify(late)}`);
assert.equal(a.machine.get("size"), "8");

// Stop all nodes and restart them from their directories.
await Promise.all([a, b, c].map(({ store }) => store.close()));
[a, b, c] = await Promise.all([start("a", members), start("b", members), start("c", members)]);
await b.store.readBarrier();
console.log(`after a restart: size is ${b.machine.get("size")}`);
assert.equal(b.machine.get("size"), "8");

// Replace a by d: d joins, catches up and becomes a voter; then a is removed.
const newcomer = await freeAddress();
const d = await start("d", { ...members, d: newcomer }, true);
await b.store.replaceMember("a", "d", newcomer);
await a.store.close();
await d.store.readBarrier();
console.log(
  `members now: ${d.store
    .status()
    .members.map(({ nodeId }) => nodeId)
    .join(" ")}; d knows ${d.machine.get("size")}`,
);
assert.equal(d.machine.get("size"), "8");

await Promise.all([b, c, d].map(({ store }) => store.close()));
await rm(directory, { recursive: true });

/** Retries a command. That is always safe, because the machine detects repeats. */
async function submitSafely({ store }: Node, command: KvCommand): Promise<KvResult> {
  let undecided: RaftError | undefined;
  for (let attempt = 1; ; attempt++) {
    try {
      return (await store.submit(command)).result;
    } catch (error) {
      if (error instanceof RaftError && error.retry === "same-key") undecided = error;
      // A later error may say that nothing was done, but an earlier attempt can still take effect.
      if (!(error instanceof RaftError) || error.retry === "no" || attempt === 5) throw undecided ?? error;
    }
  }
}

async function freeAddress(): Promise<string> {
  const server = createServer().listen(0, "127.0.0.1");
  await new Promise((resolve) => server.once("listening", resolve));
  const address = server.address();
  await new Promise((resolve) => server.close(resolve));
  if (address === null || typeof address === "string") throw new Error("no port");
  return `127.0.0.1:${address.port}`;
}
