import { freeAddress } from "@quorumbook/test-support";
import { expect, onTestFinished, test } from "vitest";
import { Ledger } from "./ledger.ts";
import { StoreCluster } from "./store-cluster.ts";

async function oneNode() {
  const cluster = await StoreCluster.make(["a"]);
  onTestFinished(() => cluster.end());
  return cluster;
}

test("addMember grows a cluster from one voter to three", async () => {
  const cluster = await oneNode();
  await cluster.startAll();
  await cluster.write(1, 20);
  for (const [id, caller] of [
    ["b", "a"],
    ["c", "b"],
  ] as const) {
    const address = (cluster.members[id] = await freeAddress());
    await cluster.start(id, { join: true });
    await cluster.store(caller).addMember(id, address);
  }
  expect(
    cluster
      .store("b")
      .status()
      .members.map(({ voter }) => voter),
  ).toEqual([true, true, true]);
});

test("a snapshot that blocks for longer than the election timeout gets a warning", async () => {
  const cluster = await oneNode();
  const machine = new Ledger();
  const snapshot = machine.snapshot.bind(machine);
  const store = await cluster.start("a", { machine, electionTimeoutMs: 300 });
  await cluster.write(1, 1);
  await store.takeSnapshot();
  expect(cluster.warnings.join()).not.toContain("blocked");
  machine.snapshot = () => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 320);
    return snapshot();
  };
  await cluster.write(2, 2);
  await store.takeSnapshot();
  expect(cluster.warnings.join()).toMatch(
    /blocked this node for \d+ ms, longer than the election timeout of 300 ms/,
  );
});
