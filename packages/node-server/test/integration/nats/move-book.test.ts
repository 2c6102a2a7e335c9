// A book that the previous release began on NATS is raised, archived, and moved to a new stream, to raft-store and back.
import { join } from "node:path";
import { assertNo } from "@quorumbook/test-support";
import { PREVIOUS_RELEASE, unpackRelease } from "@quorumbook/test-support/released";
import { expect, onTestFinished, test } from "vitest";
import { runProgram } from "../../../../system/test/operator/support/run-program.ts";
import { BOOK_VERSIONS } from "../../../src/replication/book-versions.ts";
import { freshKey } from "../../support/memory-node.ts";
import { insist, type NodeProcess, PRESENT_PROGRAM, TestCluster } from "../support/cluster.ts";
import { hasNats, startNats } from "../support/nats.ts";

test.skipIf(!hasNats)("its answers stay the same", { timeout: 450_000 }, async () => {
  const nats = await startNats();
  onTestFinished(() => nats.stop());
  const settings = {
    QUORUMBOOK_LOG: nats.servers.url,
    QUORUMBOOK_SOCKETS: "ws",
    QUORUMBOOK_ARCHIVE_TEST_ROWS: "4",
  };
  const cluster = await TestCluster.start(
    settings,
    join(unpackRelease(PREVIOUS_RELEASE, join(nats.folder, "released")), "node.js"),
  );
  onTestFinished(() => cluster.stop());
  const [first, second] = cluster.nodes as [NodeProcess, NodeProcess];
  const post = (on: NodeProcess, path: string, as: string, body: object = {}) =>
    insist(() => [on], path, as, freshKey(), body);
  const run = async (...words: string[]) => {
    const { error, out } = await runProgram(words, {
      QUORUMBOOK_TOKEN: await cluster.issuer.token("admin", "admin"),
    });
    // This cluster has no auth server, so its backups have no accounts.
    expect((error as { exitCode: number } | undefined)?.exitCode).toBe(words[0] === "backup" ? 3 : undefined);
    return out;
  };
  const urlOf = ({ httpPort }: NodeProcess) => `--url=http://127.0.0.1:${httpPort}`;
  const answersOf = (node: NodeProcess) =>
    Promise.all(
      ["/api/bets", "/api/bets/1", "/api/transactions", "/api/balance", "/api/games/1"].map(
        async (path) => (await node.read(`${path}?consistency=linearizable`, { as: "ann" })).body,
      ),
    );

  await post(first, "/api/games", "admin", {
    question: "Who wins?",
    category: "real",
    outcomes: ["Home", "Away"],
  });
  for (let bet = 0; bet < 12; bet++)
    await post(first, "/api/bets", "ann", {
      gameId: 1,
      outcome: `opt${1 + (bet % 2)}`,
      stake: 100,
      odds: 1.01,
      accept: "any",
    });
  await post(first, "/api/games/1/close", "admin");
  await post(first, "/api/games/1/settle", "admin", { winner: "opt1" });
  for (const node of cluster.nodes) {
    if (node === second)
      expect(
        (await post(first, "/api/cluster/version", "admin", { version: BOOK_VERSIONS.max })).body["code"],
      ).toBe("membership_invalid");
    await node.end("SIGTERM");
    node.program = PRESENT_PROGRAM;
    node.start();
    await node.ready();
  }
  expect(await run("raise-version", urlOf(first))).toContain(`the book is at version ${BOOK_VERSIONS.max}`);
  const archived = async () =>
    JSON.stringify((await first.ask("GET", "/api/cluster/archive", { as: "admin" })).body["segments"]).split(
      '"hash"',
    ).length - 1;
  await expect.poll(archived).toBeGreaterThanOrEqual(3);
  const withoutIndexes = (answers: unknown) => JSON.stringify(answers).replaceAll(/XXX,\d+/g, "");
  const expected = withoutIndexes(await answersOf(first));
  const report = withoutIndexes(await run("report", urlOf(first)));
  expect(expected).toContain('"status":"won"');
  await run("backup", join(nats.folder, "a/book.backup"), urlOf(first));
  await Promise.all(cluster.nodes.map((node) => node.end("SIGKILL")));

  let members = "";
  const onRaft = await cluster.stranger("r", (address) => ({
    QUORUMBOOK_LOG: "raft-store",
    QUORUMBOOK_CLUSTER_ID: "raft",
    QUORUMBOOK_PEERS: (members = `r=${address}`),
  }));
  await run(
    "restore",
    join(nats.folder, "a/book.backup"),
    "--data",
    onRaft.dataDir,
    "--node=r",
    "--cluster=raft",
    "--members",
    members,
  );
  const onNats = await cluster.stranger("n", () => ({ QUORUMBOOK_CLUSTER_ID: "back" }));
  const empty = await cluster.stranger("e", () => ({ QUORUMBOOK_CLUSTER_ID: "back" }));
  const moved = await cluster.stranger("m", () => ({ QUORUMBOOK_CLUSTER_ID: "moved" }));
  await run("restore", join(nats.folder, "a/book.backup"), "--data", moved.dataDir, "--node=m", "--nats");
  for (const node of [moved, onRaft, onNats, empty]) {
    node.start();
    await node.ready();
    const answers = withoutIndexes(await answersOf(node));
    assertNo("lost or doubled write", () => expect(answers, node.nodeId).toBe(expected));
    expect(withoutIndexes(await run("report", urlOf(node))), node.nodeId).toBe(report);
    if (node === onRaft) {
      await run("backup", join(nats.folder, "b/book.backup"), urlOf(node));
      await run(
        "restore",
        join(nats.folder, "b/book.backup"),
        "--data",
        onNats.dataDir,
        "--node=n",
        "--nats",
      );
    }
    // The last node has no other to ask.
    await node.end("SIGTERM");
  }
  expect(String((await runProgram(["verify", empty.dataDir])).error)).toContain("not_on_nats");
});
