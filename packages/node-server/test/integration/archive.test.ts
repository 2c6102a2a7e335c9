// Three processes that archive all the time: one is away, files are damaged, and a new member takes over.
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { assertNo, waitFor } from "@quorumbook/test-support";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { ArchiveAnswer } from "../../src/features/archive/schemas.ts";
import { freshKey } from "../support/memory-node.ts";
import { insist, type NodeProcess, TestCluster } from "./support/cluster.ts";

const BETS = 40;
let cluster: TestCluster;

beforeAll(async () => {
  cluster = await TestCluster.start({ QUORUMBOOK_ARCHIVE_TEST_ROWS: "16" });
});
afterAll(() => cluster.stop());

async function write(node: NodeProcess, as: string, path: string, body: object) {
  const reply = await insist(() => [node], path, as, freshKey(), body);
  expect(reply.status, JSON.stringify(reply.body)).toBeLessThan(300);
  return reply;
}

/** Plays a game to its end, and then enough to archive it. */
async function playGame(node: NodeProcess): Promise<number> {
  const game = { question: "Who wins?", category: "real", outcomes: ["Home", "Away"] };
  const gameId = (await write(node, "admin", "/api/games", game)).body["id"] as number;
  for (let bet = 0; bet < BETS; bet++)
    await write(node, "ann", "/api/bets", { gameId, outcome: "opt1", stake: 50, odds: 1.01, accept: "any" });
  await write(node, "admin", `/api/games/${gameId}/close`, {});
  await write(node, "admin", `/api/games/${gameId}/settle`, { winner: "opt1" });
  for (let made = 0; made < 33; made++) await write(node, "bob", "/api/deposits", { amount: 1 });
  return gameId;
}

async function segmentsOf(node: NodeProcess): Promise<ArchiveAnswer["segments"]> {
  return ((await node.ask("GET", "/api/cluster/archive", { as: "admin" })).body as ArchiveAnswer).segments;
}

const folderOf = (node: NodeProcess): string => join(node.dataDir, "archive");

async function filesOf(node: NodeProcess): Promise<string[]> {
  const names = (await readdir(folderOf(node))).toSorted();
  return Promise.all(
    names.map(async (name) => `${name} ${(await readFile(join(folderOf(node), name))).toString("hex")}`),
  );
}

async function expectEqualFiles(nodes: readonly NodeProcess[], least: number): Promise<void> {
  await waitFor("all have the same files", async () => {
    const [first = [], ...others] = await Promise.all(nodes.map(filesOf));
    return first.length >= least && others.every((files) => files.join() === first.join());
  });
}

const statementAt = async (node: NodeProcess) =>
  (await node.read("/api/transactions?limit=200", { as: "ann" })).body;

async function commonStatement(one: NodeProcess, other: NodeProcess): Promise<Record<string, unknown>> {
  const [statement, ofOther] = [await statementAt(one), await statementAt(other)];
  assertNo("differing digests", () => expect(ofOther).toEqual(statement));
  return statement;
}

it("two nodes archive without the third, which fetches the same files when it is back", async () => {
  const { leader, followers } = await cluster.roles();
  const away = followers[0]!;
  await away.end("SIGKILL");
  await playGame(leader);
  await waitFor("the game is archived", async () => (await segmentsOf(leader)).length >= 7);
  away.start();
  await away.ready();
  await expectEqualFiles(cluster.nodes, 7);
  const statement = await commonStatement(leader, away);
  assertNo("lost or doubled write", () => expect(statement["items"]).toHaveLength(2 * BETS + 1));
});

it("a node with damaged and deleted files answers right, and mends them", async () => {
  const [victim, other] = cluster.nodes as [NodeProcess, NodeProcess];
  await victim.end("SIGKILL");
  for (const [turn, name] of (await readdir(folderOf(victim))).entries()) {
    const path = join(folderOf(victim), name);
    const bytes = await readFile(path);
    if (turn % 3 === 0) await rm(path);
    else await writeFile(path, turn % 3 === 1 ? bytes.subarray(0, 100) : bytes.with(40, bytes[40]! ^ 1));
  }
  await writeFile(join(folderOf(victim), "left-by-a-crash.unfinished"), "half a file");
  victim.start();
  await victim.ready();
  await commonStatement(victim, other);
  await expectEqualFiles(cluster.nodes, 7);
  expect(victim.output).toMatch(/of the archive cannot be read .* It will be fetched from other members/);
});

it("a member is not removed while too few others would have the archive", async () => {
  const { leader, followers } = await cluster.roles();
  const [leaving, lacking] = followers as [NodeProcess, NodeProcess];
  await lacking.end("SIGKILL");
  const refusal = await leader.ask("DELETE", `/api/cluster/members/${leaving.nodeId}`, { as: "admin" });
  expect(refusal.body).toMatchObject({ status: 409, code: "archive_not_copied" });
  lacking.start();
  await lacking.ready();
});

it("a new member starts from a snapshot, corrects an archived game, and gets all files", async () => {
  const { leader } = await cluster.roles();
  for (const node of cluster.nodes) await write(node, "admin", "/api/cluster/snapshot", {});
  const { node: newcomer, address } = await cluster.startJoining("node4");
  await waitFor("it listens", async () => (await newcomer.ask("GET", "/healthz")).status === 200);
  await write(leader, "admin", "/api/cluster/learners", { nodeId: "node4", address });
  await newcomer.ready();
  await write(newcomer, "admin", "/api/games/1/resettle", {
    winner: "opt2",
    reason: "The appeal",
  });
  const statement = await commonStatement(newcomer, leader);
  assertNo("lost or doubled write", () => expect(statement["items"]).toHaveLength(3 * BETS + 1));
  await expectEqualFiles([...cluster.nodes, newcomer], 7);
  for (const node of [...cluster.nodes, newcomer])
    assertNo("crash", () => expect(node.output).not.toMatch(/cannot be trusted/));
});
