import { join } from "node:path";
import { afterEach, describe, expect, test } from "vitest";
import { recoverLostMajority } from "../../src/index.ts";
import { StoreCluster } from "./store-cluster.ts";
import { assertNo, freeAddress, waitFor } from "@quorumbook/test-support";
import { expectApplied } from "./safety-checks.ts";

const open: StoreCluster[] = [];
afterEach(async () => {
  await Promise.all(open.splice(0).map((cluster) => cluster.end()));
});

/** A cluster of three in which only "a" survives, with all acknowledged writes. */
async function soleSurvivor(): Promise<StoreCluster> {
  const cluster = await StoreCluster.make(["a", "b", "c"]);
  open.push(cluster);
  await cluster.startAll();
  await cluster.write(1, 30);
  await cluster.store("a").readBarrier();
  await cluster.stopAll();
  return cluster;
}

const ids = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);

describe("the survivor of a lost majority", () => {
  test("keeps its data, leads alone, accepts new members, and refuses the old ones", async () => {
    const cluster = await soleSurvivor();
    const a = cluster.members["a"] as string;
    const forced = await recoverLostMajority({
      dataDir: cluster.dataDir("a"),
      nodeId: "a",
      members: { a },
      acceptDataLoss: true,
    });
    const survivor = await cluster.start("a");
    await cluster.write(31, 35);
    expectApplied(cluster.ledgers.get("a")?.ids, ids(35));
    expect(survivor.status().members.map((member) => member.nodeId)).toEqual(["a"]);
    expect(survivor.status().commitIndex).toBeGreaterThan(forced.index);

    // A lost member returns. It belongs to another history, even if it is added again.
    const lost = await cluster.start("b");
    await survivor.addLearner("b", cluster.members["b"] as string);
    await waitFor(() => cluster.warnings.some((text) => text.includes("another history")));
    await cluster.write(36, 40);
    expect(lost.status().leader).toBeNull();
    assertNo("wrongly granted access", () =>
      expect(cluster.ledgers.get("b")?.ids.length).toBeLessThanOrEqual(30),
    );
    await cluster.stop("b");

    // With an empty directory it may join under its old name.
    const again = await cluster.start("b", { dataDir: join(cluster.directory, "b-again"), join: true });
    await waitFor(() => again.status().ready);
    // The leader learns a round trip later that the learner has what it needs for a vote.
    await waitFor(() =>
      survivor.promote("b").then(
        () => true,
        (error: unknown) => expect(error).toMatchObject({ code: "RAFT_NOT_CAUGHT_UP" }),
      ),
    );
    await cluster.write(41, 45);
    await again.readBarrier();
    expectApplied(cluster.ledgers.get("b")?.ids, ids(45));
  });

  test("may be given new voters at once, which start empty", async () => {
    const cluster = await soleSurvivor();
    const members = { a: cluster.members["a"] as string, d: await freeAddress(), e: await freeAddress() };
    await recoverLostMajority({ dataDir: cluster.dataDir("a"), nodeId: "a", members, acceptDataLoss: true });
    await cluster.start("d", { members, join: true });
    await cluster.start("e", { members, join: true });
    await cluster.start("a", { members });
    await cluster.write(31, 40);
    await Promise.all([...cluster.stores.values()].map((store) => store.readBarrier()));
    for (const id of ["a", "d", "e"]) expectApplied(cluster.ledgers.get(id)?.ids, ids(40));
    await cluster.stop("a");
    await cluster.write(41, 42);
    for (const id of ["d", "e"]) {
      await cluster.stores.get(id)?.readBarrier();
      expectApplied(cluster.ledgers.get(id)?.ids, ids(42));
    }
  });

  test("is not touched without consent, while it runs, or under another name", async () => {
    const cluster = await soleSurvivor();
    const a = cluster.members["a"] as string;
    const options = { dataDir: cluster.dataDir("a"), nodeId: "a", members: { a } };
    const refused = { code: "RAFT_CONFIG_INVALID" };
    await expect(recoverLostMajority({ ...options, acceptDataLoss: false })).rejects.toMatchObject(refused);
    await expect(
      recoverLostMajority({ ...options, nodeId: "b", members: { b: a }, acceptDataLoss: true }),
    ).rejects.toMatchObject(refused);
    await expect(
      recoverLostMajority({ ...options, dataDir: cluster.directory, acceptDataLoss: true }),
    ).rejects.toMatchObject(refused);
    await cluster.start("a");
    await expect(recoverLostMajority({ ...options, acceptDataLoss: true })).rejects.toMatchObject(refused);
    await cluster.start("b");
    await cluster.write(31, 32);
  });
});
