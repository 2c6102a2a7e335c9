// @module-tag compatibility
// Game nodes of the previous release are replaced one by one while bets are placed. The tests run in order, on one cluster.
import { mkdtempSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { createBackupKey } from "@quorumbook/server-kit";
import { PREVIOUS_RELEASE, unpackRelease } from "@quorumbook/test-support/released";
import { assertNo, testFetch, waitFor } from "@quorumbook/test-support";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { storedText } from "../../../../../test/released/releases.ts";
import { BOOK_VERSIONS } from "../../../src/replication/book-versions.ts";
import { insist, type NodeProcess, PRESENT_PROGRAM, type Reply, TestCluster } from "../support/cluster.ts";

const PATIENCE_MS = 90_000;
/** A test restarts up to four nodes in turn, and each of them may take all of its patience on a busy machine. */
const timeout = 4 * PATIENCE_MS;
const STAKE = 100;
const { version } = JSON.parse(storedText(PREVIOUS_RELEASE, "commands.json")) as { version: number };

async function bookIdOn({ httpPort }: NodeProcess): Promise<string | null> {
  return (await testFetch(`http://127.0.0.1:${httpPort}/healthz`, { method: "HEAD" })).headers.get("book-id");
}

describe(`a cluster of ${PREVIOUS_RELEASE}`, { timeout }, () => {
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-released-"));
  let released = "";
  const bets: { readonly user: string; readonly key: string; readonly body: object; readonly id: number }[] =
    [];
  let cluster: TestCluster;
  let bookId: string | null = null;
  let gameId = 0;
  let keys = 0;
  let betsSent = 0;

  beforeAll(async () => {
    released = join(unpackRelease(PREVIOUS_RELEASE, folder), "node.js");
    const backup = {
      QUORUMBOOK_BACKUP_URL: mkdtempSync(join(folder, "backup-")),
      QUORUMBOOK_BACKUP_KEY: (await createBackupKey()).publicKey,
    };
    cluster = await TestCluster.start({ QUORUMBOOK_SOCKETS: "ws", ...backup }, released);
    const game = {
      question: "Who wins?",
      category: "real",
      outcomes: ["Home", "Away"],
      pricing: { margin: 5_000_000 },
    };
    gameId = (await post("/api/games", "admin", game)).body["id"] as number;
    bookId = await bookIdOn(node(0));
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
    const reply = await insist(() => [node(keys), node(keys + 1), node(keys + 2)], path, user, key, body);
    expect(reply.status, JSON.stringify(reply.body)).toBeLessThan(300);
    return reply;
  }

  async function placeBet(): Promise<void> {
    const key = newKey();
    const user = `bettor${keys % 50}`;
    const body = { gameId, outcome: `opt${1 + (keys % 2)}`, stake: STAKE, odds: 1.01, accept: "any" };
    betsSent += 1;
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
    const acknowledged = bets.length;
    await cluster.commonDigest();
    for (const each of cluster.nodes) {
      expect(await bookIdOn(each)).toBe(bookId);
      const { body } = await each.read(`/api/games/${gameId}?consistency=linearizable`);
      expect(acknowledged, "a failed test has left bets undecided").toBe(betsSent);
      assertNo("lost or doubled write", () => expect(body["totalStaked"]).toBe(STAKE * acknowledged));
    }
    await expectBackupWithoutAlarm();
  }

  /** A leader compares its log with the backup before it uploads, and must not take the other release's objects for a fork. */
  async function expectBackupWithoutAlarm(): Promise<void> {
    const since = performance.now();
    const nodes = await waitFor("the backup has every bet, or a node has an alarm", async () => {
      const waitedMs = performance.now() - since;
      const views = await Promise.all(cluster.nodes.map((each) => each.cluster()));
      const own = views.flatMap((view) => view.nodes.filter(({ nodeId }) => nodeId === view.nodeId));
      return own.some(
        ({ backup, historyAlarm }) =>
          historyAlarm !== undefined || (backup?.ageMs.book ?? Infinity) < waitedMs,
      )
        ? own
        : undefined;
    });
    expect(nodes.flatMap(({ historyAlarm, fork }) => historyAlarm ?? fork ?? [])).toEqual([]);
  }

  async function restart(one: NodeProcess, program: string): Promise<void> {
    await one.end("SIGTERM");
    one.program = program;
    one.start();
    await one.ready();
  }

  /** Repeats an operator's request until it succeeds. */
  function operate(one: NodeProcess, what: string, body: object = {}): Promise<boolean> {
    return waitFor(
      what,
      async () => (await one.ask("POST", `/api/cluster/${what}`, { as: "admin", body })).status < 300,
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

  if (version < BOOK_VERSIONS.max)
    test("the book cannot be raised while a node runs the release, and the refusal names that node", async () => {
      const body = { version: BOOK_VERSIONS.max };
      await expect
        .poll(async () => (await node(0).ask("POST", "/api/cluster/version", { as: "admin", body })).body)
        .toMatchObject({
          code: "membership_invalid",
          detail: expect.stringContaining(`node3 runs ${PREVIOUS_RELEASE}`) as string,
        });
    });

  test("the release can return after all nodes ran the new program, also to its snapshots", () =>
    underBets(async () => {
      await restart(node(2), PRESENT_PROGRAM);
      await operate(node(0), "leader", { nodeId: node(0).nodeId });
      await placeBet();
      await operate(node(0), "snapshot");
      for (const each of cluster.nodes) await restart(each, released);
    }));

  test("the book is raised when all nodes are new", () =>
    underBets(async () => {
      for (const each of cluster.nodes) await restart(each, PRESENT_PROGRAM);
      expect((await node(0).cluster()).bookVersion).toBe(version);
      await operate(node(0), "version", { version: BOOK_VERSIONS.max });
      expect((await node(0).cluster()).bookVersion).toBe(BOOK_VERSIONS.max);
    }));

  test("a request from any stage of the upgrade returns the same bet when it is repeated", async () => {
    assertNo("lost or doubled write", () => expect(new Set(bets.map(({ id }) => id)).size).toBe(bets.length));
    for (const { user, key, body, id } of bets.filter((_, place) => place % 5 === 0)) {
      const repeat = await post("/api/bets", user, body, key);
      assertNo("lost or doubled write", () => expect(betId(repeat)).toBe(id));
    }
  });
});
