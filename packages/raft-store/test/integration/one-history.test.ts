import { createReadStream, createWriteStream } from "node:fs";
import { rm } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { pipeline } from "node:stream/promises";
import { freeAddress, noteViolation } from "@quorumbook/test-support";
import { expect, onTestFinished, test } from "vitest";
import { recoverLostMajority, restoreBackup } from "../../src/index.ts";
import { parseAddress } from "../../src/transport/tcp-options.ts";
import { StoreCluster } from "./store-cluster.ts";

async function clusterOf(...ids: string[]): Promise<StoreCluster> {
  const cluster = await StoreCluster.make(ids, { begin: "all", timeoutMs: 60_000 });
  onTestFinished(() => cluster.end());
  return cluster;
}

test("a history keeps its name over restarts and snapshots, and each restore and recovery gives a new one", async () => {
  const cluster = await clusterOf("a");
  const { members } = cluster;
  const dataDir = cluster.dataDir("a");
  const file = `${dataDir}.backup`;
  const nameAfterStart = async (clusterId?: string): Promise<string | undefined> => {
    const store = await cluster.start("a", clusterId === undefined ? {} : { clusterId });
    await store.readBarrier();
    await store.takeSnapshot();
    if (clusterId === undefined) await pipeline((await store.backup())!.data, createWriteStream(file));
    const { history } = store.status();
    await cluster.stop("a");
    return history;
  };
  const names = [await nameAfterStart()];
  expect(await nameAfterStart()).toBe(names[0]);
  for (let turn = 0; turn < 2; turn++) {
    await rm(dataDir, { recursive: true });
    await restoreBackup({
      source: createReadStream(file),
      dataDir,
      clusterId: "again",
      nodeId: "a",
      members,
    });
    names.push(await nameAfterStart("again"));
  }
  await recoverLostMajority({ dataDir, nodeId: "a", members, acceptDataLoss: true });
  names.push(await nameAfterStart("again"));
  expect(new Set(names.filter(Boolean)).size).toBe(4);
});

test("members that lost their disks do not show their empty state to a linearizable read", async () => {
  const cluster = await clusterOf("a", "b", "c");
  await Promise.all([cluster.start("a"), cluster.start("b")]);
  const leader = await cluster.leader();
  const read = leader
    .readBarrier({ timeoutMs: 500 })
    .then(() => noteViolation("lost or doubled write", "a read was answered from the empty state"));
  await expect(read).rejects.toThrow();
  expect(leader.status()).toMatchObject({ ready: false, history: undefined });
  await cluster.start("c");
  await leader.readBarrier();
});

test("a cluster of one does not serve with a list of members that it never had", async () => {
  const cluster = await clusterOf("a", "b", "c");
  const alone = { members: { a: cluster.members["a"] as string } };
  await (await cluster.start("a", alone)).submit({ id: 1, pad: "" });
  await cluster.stop("a");
  const listed = await cluster.start("a", { electionTimeoutMs: 100, heartbeatMs: 20 });
  await expect(listed.submit({ id: 2, pad: "" }, { timeoutMs: 1_000 })).rejects.toMatchObject({
    retry: "safe",
  });
  expect(cluster.warnings.join()).toContain("began as a cluster of one");
  await cluster.stop("a");
  await (await cluster.start("a", alone)).submit({ id: 2, pad: "" });
});

test("a node is known by the address that it advertises", async () => {
  const cluster = await clusterOf("a", "b");
  const [inner, outer] = [parseAddress(cluster.members["b"] as string), await freeAddress()];
  const nat = createServer((socket) => {
    const inside = connect(inner.port, inner.host);
    pipeline(socket, inside).catch(() => undefined);
    pipeline(inside, socket).catch(() => undefined);
  }).listen(parseAddress(outer).port, inner.host);
  onTestFinished(() => void nat.close());
  const a = await cluster.start("a", { members: { ...cluster.members, b: outer } });
  const b = await cluster.start("b", { advertise: outer });
  await a.submit({ id: 1, pad: "" });
  expect(b.status().members.map(({ address }) => address)).toEqual([cluster.members["a"], outer]);
});
