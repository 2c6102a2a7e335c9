import { waitFor } from "@quorumbook/test-support";
import { afterEach, describe, expect, test } from "vitest";
import { audit, CLEAN_AUDIT } from "./audit.ts";
import { Cluster } from "./cluster.ts";
import { Writers } from "./writers.ts";
import { expectApplied } from "./safety-checks.ts";

let cluster: Cluster | undefined;
afterEach(async () => {
  await cluster?.stop();
  cluster = undefined;
});

describe("three processes", () => {
  test("lose no acknowledged write and apply none twice while leader after leader is killed", async () => {
    cluster = await Cluster.start();
    const writers = new Writers(cluster, 12, 100);
    for (let round = 0; round < 5; round++) {
      await writers.progress(300);
      const leader = await cluster.leader();
      await cluster.kill(leader);
      await writers.progress(100);
      await cluster.startNode(leader);
    }
    await writers.progress(300);
    await writers.stop();
    expect(await audit(cluster, writers)).toEqual(CLEAN_AUDIT);
  });

  test("come back from their snapshots and logs when all are killed at once", async () => {
    cluster = await Cluster.start({
      snapshotAfterBytes: 200_000,
      trailingLogBytes: 50_000,
      segmentBytes: 128 << 10,
    });
    const writers = new Writers(cluster, 12, 500);
    for (let round = 0; round < 3; round++) {
      await writers.progress(1500);
      const ids = [...cluster.nodes.keys()];
      const killed = cluster;
      await Promise.all(ids.map((id) => killed.kill(id)));
      await Promise.all(ids.map((id) => killed.startNode(id)));
    }
    await writers.progress(100);
    await writers.stop();
    expect(await audit(cluster, writers)).toEqual(CLEAN_AUDIT);
    const { snapshotIndex, lastIndex } = await cluster.node("n1").status();
    expect(snapshotIndex).toBeGreaterThan(1000);
    expect(lastIndex).toBeGreaterThanOrEqual(snapshotIndex);
  });

  test("send a snapshot to a follower that is behind the compacted log", async () => {
    cluster = await Cluster.start({
      snapshotAfterBytes: 200_000,
      trailingLogBytes: 50_000,
      segmentBytes: 128 << 10,
    });
    const writers = new Writers(cluster, 12, 500);
    // A new cluster takes no command until it has all its members.
    await writers.progress(1);
    const leader = await cluster.leader();
    const follower = ["n1", "n2", "n3"].find((id) => id !== leader) as string;
    await cluster.kill(follower);
    await writers.progress(2000);
    const node = await cluster.startNode(follower);
    await waitFor(() => node.events.includes("snapshot-restored"));
    await writers.progress(200);
    await writers.stop();
    expect(await audit(cluster, writers)).toEqual(CLEAN_AUDIT);
  });

  test("continue without a paused leader, which follows when it resumes", async () => {
    cluster = await Cluster.start();
    const writers = new Writers(cluster, 12, 100);
    await writers.progress(200);
    const stopped = await cluster.leader();
    const others = [...cluster.nodes.keys()].filter((id) => id !== stopped);
    cluster.node(stopped).signal("SIGSTOP");
    await cluster.leader(others);
    cluster.node(stopped).signal("SIGCONT");
    await writers.progress(300);
    await cluster.leader();
    await writers.stop();
    expect(await audit(cluster, writers)).toEqual(CLEAN_AUDIT);
  });

  test("detect a killed leader by its closed connections, before the time-out", async () => {
    const electionTimeoutMs = 12_000;
    cluster = await Cluster.start({ electionTimeoutMs });
    const leader = await cluster.leader();
    const others = [...cluster.nodes.keys()].filter((id) => id !== leader);
    const survivor = cluster.node(others[0] as string);
    await survivor.ask({ type: "submit", id: 1, pad: "" });
    const killedAt = performance.now();
    await cluster.kill(leader);
    await survivor.ask({ type: "submit", id: 2, pad: "", timeoutMs: 4 * electionTimeoutMs });
    // No election time-out can expire before then.
    expect(performance.now() - killedAt).toBeLessThan(electionTimeoutMs);
    expectApplied(await survivor.ask({ type: "read" }), [1, 2]);
  });

  test("hand leadership on when the leader is closed, and exit cleanly", async () => {
    cluster = await Cluster.start();
    const leader = await cluster.leader();
    const closing = cluster.node(leader);
    await closing.ask({ type: "submit", id: 1, pad: "" });
    await closing.ask({ type: "close" });
    // The successor has campaigned already, without a time-out. Its votes may still be on their way.
    const others = [...cluster.nodes].filter(([id]) => id !== leader);
    const roleOfEach = () => Promise.all(others.map(async ([, node]) => (await node.status()).role));
    const roles = await roleOfEach();
    expect(roles.filter((role) => role === "leader" || role === "candidate")).toHaveLength(1);
    await expect.poll(roleOfEach).toContain("leader");
    expect(await closing.exited).toBe(0);
  });
});
