// Game nodes of the previous release are replaced one by one while bets are placed. The tests run in order, on one cluster.
import { mkdtemp, readFile, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { gunzipSync } from "node:zlib";
import { afterAll, beforeAll, expect, test } from "vitest";
import {
  eventually,
  insist,
  type NodeProcess,
  PRESENT_PROGRAM,
  type Reply,
  TestCluster,
} from "../support/cluster.ts";

const PATIENCE_MS = 90_000;
const STAKE = 100;
const folder = await mkdtemp(join(tmpdir(), "quorumbook-released-"));
const released = join(folder, "node.mjs");
const bets: { readonly user: string; readonly key: string; readonly body: object; readonly id: number }[] =
  [];
let cluster: TestCluster;
let gameId = 0;
let keys = 0;

beforeAll(async () => {
  await writeFile(released, gunzipSync(await readFile(new URL("released-node.js.gz", import.meta.url))));
  await symlink(new URL("../../../../../node_modules", import.meta.url), join(folder, "node_modules"));
  cluster = await TestCluster.start({ QUORUMBOOK_SOCKETS: "ws" }, released);
  const game = {
    question: "Who wins?",
    category: "real",
    outcomes: ["Home", "Away"],
    pricing: { margin: 5_000_000 },
  };
  gameId = (await post("/api/games", "admin", game)).body["id"] as number;
});

afterAll(async () => {
  await cluster.stop();
  await rm(folder, { recursive: true, force: true });
});

const newKey = (): string => `rolling-upgrade-${++keys}`;
const node = (place: number): NodeProcess => cluster.nodes[place % 3] as NodeProcess;
const betId = ({ body }: Reply): number => (body["bet"] as { id: number }).id;

/** Sends a request to one node after another until it succeeds. */
async function post(path: string, user: string, body: object, key = newKey()): Promise<Reply> {
  const reply = await insist(
    () => [node(keys), node(keys + 1), node(keys + 2)],
    path,
    user,
    key,
    body,
    PATIENCE_MS,
  );
  expect(reply.status, JSON.stringify(reply.body)).toBeLessThan(300);
  return reply;
}

async function placeBet(): Promise<void> {
  const key = newKey();
  const user = `bettor${keys % 50}`;
  const body = { gameId, outcome: `opt${1 + (keys % 2)}`, stake: STAKE, odds: 1.01, accept: "any" };
  bets.push({ user, key, body, id: betId(await post("/api/bets", user, body, key)) });
}

/** Places bets before, during and after the work. Then every node must have each bet once, and the same digest. */
async function underBets(work: () => Promise<void>): Promise<void> {
  const done = new AbortController();
  const bettor = async (): Promise<void> => {
    while (!done.signal.aborted) await Promise.all([placeBet(), sleep(100)]);
    for (let i = 0; i < 3; i++) await placeBet();
  };
  await placeBet();
  await Promise.all([bettor(), bettor(), work().finally(() => done.abort())]);
  await cluster.commonDigest();
  for (const each of cluster.nodes) {
    await expect
      .poll(async () => (await each.ask("GET", `/api/games/${gameId}`)).body["totalStaked"])
      .toBe(STAKE * bets.length);
  }
}

async function restart(one: NodeProcess, program: string): Promise<void> {
  await one.end("SIGTERM");
  one.program = program;
  one.start();
  await one.ready();
}

/** Repeats an operator's request until it succeeds. */
function operate(one: NodeProcess, what: string, body: object = {}): Promise<void> {
  return eventually(
    what,
    async () => (await one.ask("POST", `/api/cluster/${what}`, { as: "admin", body })).status < 300,
    PATIENCE_MS,
  );
}

test("a new node replays the released node's log, and leads the released nodes", () =>
  underBets(async () => {
    await restart(node(0), PRESENT_PROGRAM);
    await operate(node(0), "leader", { nodeId: node(0).nodeId });
  }));

test("a new node starts from the released node's snapshot, and follows a released leader", () =>
  underBets(async () => {
    await operate(node(1), "snapshot");
    await restart(node(1), PRESENT_PROGRAM);
    await operate(node(2), "leader", { nodeId: node(2).nodeId });
  }));

test("the released program can return while one node still runs it, also to a new node's snapshot", () =>
  underBets(async () => {
    const raised = await node(0).ask("POST", "/api/cluster/version", { as: "admin", body: { version: 2 } });
    expect(raised.status).toBeGreaterThanOrEqual(400);
    await operate(node(0), "snapshot");
    await restart(node(0), released);
  }));

test("the book is raised to version 2 when all nodes are new", () =>
  underBets(async () => {
    await restart(node(0), PRESENT_PROGRAM);
    await restart(node(2), PRESENT_PROGRAM);
    await operate(node(0), "version", { version: 2 });
  }));

test("a request from any stage of the upgrade returns the same bet when it is repeated", async () => {
  expect(new Set(bets.map(({ id }) => id)).size).toBe(bets.length);
  for (const { user, key, body, id } of bets.filter((_, place) => place % 5 === 0))
    expect(betId(await post("/api/bets", user, body, key))).toBe(id);
});
