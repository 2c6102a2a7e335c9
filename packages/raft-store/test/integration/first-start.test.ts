import { readdir, rm } from "node:fs/promises";
import { expect, onTestFinished, test } from "vitest";
import { StoreCluster } from "./store-cluster.ts";

async function clusterOf(...ids: string[]): Promise<StoreCluster> {
  const cluster = await StoreCluster.make(ids, { begin: "all", timeoutMs: 60_000 });
  onTestFinished(() => cluster.end());
  return cluster;
}

test("a node that began with a wrong list is refused, and the others take no command until it is corrected", async () => {
  const cluster = await clusterOf("a", "b", "c");
  const alone = await cluster.start("a", { members: { a: cluster.members["a"] as string } });
  await alone.readBarrier();
  await cluster.stop("a");
  await cluster.startAll();
  await expect.poll(() => cluster.warnings.join("\n")).toContain("a has [a], b has [a, b, c]");
  await cluster.stop("a");
  const leader = await cluster.leader();
  await expect.poll(() => leader.status().waitsFor).toEqual(["a"]);
  await expect(leader.submit({ id: 1, pad: "" }, { timeoutMs: 200 })).rejects.toThrow();

  const waiting = leader.submit({ id: 2, pad: "" });
  await rm(cluster.dataDir("a"), { recursive: true });
  await cluster.start("a");
  await waiting;
  expect(leader.status().waitsFor).toEqual([]);
});

test("a node keeps the record of its longest promise until it has waited that long", async () => {
  const cluster = await clusterOf("a");
  const promises = async (): Promise<string[]> =>
    (await readdir(cluster.dataDir("a"))).filter((name) => name.startsWith("promise"));
  await cluster.start("a", { leaseReads: true, electionTimeoutMs: 600 });
  await cluster.stop("a");
  expect(await promises()).toEqual(["promise-600ms"]);
  await cluster.start("a", { leaseReads: true, electionTimeoutMs: 200 });
  await expect.poll(promises).toEqual(["promise-200ms"]);
});
