// @module-tag slow
// Three game nodes on three NATS servers. The book has the servers' time, which a test cannot set, so time passes here
// by shortening the week of the present release.
import { join } from "node:path";
import { UPGRADE_DELAY_MS } from "@quorumbook/betting-core/internal";
import { builtPackage } from "@quorumbook/test-support/programs";
import { PREVIOUS_RELEASE, unpackRelease } from "@quorumbook/test-support/released";
import { afterAll, beforeAll, describe, expect } from "vitest";
import {
  insist,
  type NodeProcess,
  TestCluster,
} from "../../../packages/node-server/test/integration/support/cluster.ts";
import {
  hasNats,
  startNats,
  type TestNats,
} from "../../../packages/node-server/test/integration/support/nats.ts";
import { GAME, type Members, STAKE, weekTests } from "./describe-week.ts";

const SETTABLE_WEEK = {
  file: "packages/betting-core/src/kernel/base/versions.ts",
  pattern: "UPGRADE_DELAY_MS: number = .*;",
  replacement: "UPGRADE_DELAY_MS: number = globalThis.weekMs;",
};

const withWeekOf = (ms: number) => [`--import=data:text/javascript,globalThis.weekMs=${ms}`];

describe.skipIf(!hasNats)("three nodes of the previous release on NATS", { timeout: 360_000 }, () => {
  let nats: TestNats;
  let cluster: TestCluster;
  let members: Members;

  beforeAll(async () => {
    nats = await startNats();
    const previous = join(unpackRelease(PREVIOUS_RELEASE, join(nats.folder, "released")), "node.js");
    cluster = await TestCluster.start({ QUORUMBOOK_LOG: nats.servers.url }, previous);
    const present = join(builtPackage([SETTABLE_WEEK]), "dist/node.js");
    const { nodes } = cluster;
    const node = (member: number) => nodes[member] as NodeProcess;
    const post = async (path: string, as: string, key: string, body: object) => {
      const reply = await insist(() => nodes, path, as, key, body);
      expect(reply.status, JSON.stringify(reply.body)).toBe(201);
      return reply.body as { id: number; bet: { id: number } };
    };
    const { id: gameId } = await post("/api/games", "admin", "the-only-game", GAME);
    await post("/api/deposits", "ann", "the-only-deposit", { amount: 1_000_000 });
    const bet = { gameId, outcome: "opt1", stake: STAKE, odds: 1.01, accept: "any" };
    members = {
      async install(member, release) {
        await node(member).end("SIGTERM");
        node(member).program = release === "present" ? present : previous;
        node(member).nodeFlags = withWeekOf(UPGRADE_DELAY_MS);
        node(member).start();
        await node(member).ready();
      },
      now: () => Date.now(),
      async restartAfter(ms) {
        await Promise.all(nodes.map((one) => one.end("SIGTERM")));
        for (const one of nodes) {
          one.nodeFlags = withWeekOf(UPGRADE_DELAY_MS - ms);
          one.start();
        }
        await Promise.all(nodes.map((one) => one.ready()));
      },
      bet: async (key) => (await post("/api/bets", "ann", key, bet)).bet.id,
      totalStaked: async () =>
        (await node(0).read(`/api/games/${gameId}?consistency=linearizable`)).body["totalStaked"] as number,
      cluster: (member) => node(member).cluster(),
    };
  }, 360_000);

  afterAll(async () => {
    await cluster?.stop();
    await nats?.stop();
  });

  weekTests(() => members);
});
