import { freeAddress, waitFor } from "@quorumbook/test-support";
import { afterEach, expect, test } from "vitest";
import { StoreCluster } from "./store-cluster.ts";

let cluster: StoreCluster | undefined;
afterEach(async () => {
  await cluster?.end();
  cluster = undefined;
});

const ids = ["a", "b", "c"];

/** The addresses of the members as one node's configuration has them. */
const written = (nodes: StoreCluster, id: string): Record<string, string> =>
  Object.fromEntries(
    nodes
      .store(id)
      .status()
      .members.map(({ nodeId, address }) => [nodeId, address]),
  );

/** Three nodes with a snapshot, which names their addresses. */
async function settled(): Promise<StoreCluster> {
  cluster = await StoreCluster.make(ids);
  await cluster.startAll();
  await cluster.write(1, 5);
  for (const store of cluster.stores.values()) {
    await store.readBarrier();
    await store.takeSnapshot();
  }
  return cluster;
}

test("a cluster may be started at other addresses, which its log then names", async () => {
  const nodes = await settled();
  await nodes.stopAll();
  const members = Object.fromEntries(await Promise.all(ids.map(async (id) => [id, await freeAddress()])));
  await Promise.all(ids.map((id) => nodes.start(id, { members })));
  await nodes.write(6, 10);
  for (const id of ids) {
    await waitFor(() => JSON.stringify(written(nodes, id)) === JSON.stringify(members));
  }
});

test("a member can restart at an address that is not in the others' options", async () => {
  const nodes = await settled();
  await nodes.stop("c");
  const moved = { ...nodes.members, c: await freeAddress() };
  const c = await nodes.start("c", { members: moved });
  await waitFor(() => c.status().ready);
  await waitFor(() => written(nodes, "a")["c"] === moved.c);
  await nodes.write(6, 10);
});

test("a member that was down during replacements elects a leader with the new members", async () => {
  const nodes = await settled();
  await nodes.stop("a");
  const d = await freeAddress();
  const joined = await nodes.start("d", { join: true, members: { ...nodes.members, d } });
  const b = nodes.store("b");
  await waitFor(() => b.addLearner("d", d).catch(() => undefined));
  await waitFor(() => b.promote("d").catch(() => undefined));
  await waitFor(() => b.removeMember("c").catch(() => undefined));
  await waitFor(() => joined.status().members.length === 3);
  await nodes.stop("c");
  await nodes.stop("b");
  await nodes.start("a");
  await nodes.write(6, 10);
  expect(Object.keys(written(nodes, "a"))).toEqual(["a", "b", "d"]);
});
