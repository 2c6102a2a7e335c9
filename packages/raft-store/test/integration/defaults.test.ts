import { rm } from "node:fs/promises";
import { expect, onTestFinished, test } from "vitest";
import { StoreCluster } from "./store-cluster.ts";

async function begunCluster(): Promise<StoreCluster> {
  const cluster = await StoreCluster.make(["a", "b", "c"]);
  onTestFinished(() => cluster.end());
  await cluster.startAll();
  await cluster.write(1, 1);
  return cluster;
}

test("two members that have lost their directories begin no second history", async () => {
  const cluster = await begunCluster();
  await cluster.stopAll();
  for (const id of ["b", "c"]) {
    await rm(cluster.dataDir(id), { recursive: true });
    await cluster.start(id);
  }
  await expect(cluster.store("b").submit({ id: 2, pad: "" }, { timeoutMs: 3000 })).rejects.toMatchObject({
    retry: "safe",
  });
  expect(cluster.store("b").status().waitsFor).toEqual(["a"]);
});

test("a running cluster gets its first secret in three rolling restarts", async () => {
  const [cluster, secret] = [await begunCluster(), "a new secret"];
  let id = 1;
  for (const options of [{ otherSecret: secret }, { secret, otherSecret: "" }, { secret }])
    for (const member of ["a", "b", "c"]) {
      await cluster.stop(member);
      const store = await cluster.start(member, options);
      await store.readBarrier({ timeoutMs: 60_000 });
      await store.submit({ id: ++id, pad: "" }, { timeoutMs: 60_000 });
    }
  expect(cluster.warnings.filter((warning) => warning.includes("secret"))).toEqual([]);
});
