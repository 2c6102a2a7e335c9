// A node whose book came out of a snapshot when it started, as after a restart.
import { amount, gameId, odds, userId } from "@quorumbook/betting-core";
import pino from "pino";
import { afterEach, describe, expect, it } from "vitest";
import { createGameNode, type GameNode } from "../../src/game-node.ts";
import { receiptKeyFor } from "../../src/security/receipt-key.ts";
import { MemoryLog } from "../../src/replication/log/memory-log.ts";
import { startMemoryNode } from "../support/memory-node.ts";
import { createTokenIssuer } from "../support/token-issuer.ts";

const now = (): number => Date.parse("2026-11-22T12:00:00Z");
const failures: unknown[] = [];
let node: GameNode;

afterEach(async () => {
  await node.close();
  expect(failures).toEqual([]);
});

/** A node started on a snapshot of another's book, in which somebody has bet; and the index of that. */
async function restarted(lastIndex = 0): Promise<number> {
  const before = await startMemoryNode();
  const id = await before.openGame();
  const placed = await before.post(
    "/api/bets",
    { gameId: id, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" },
    { as: "ann" },
  );
  expect(placed.status, placed.text).toBe(201);
  const { machine } = before.node.services;
  const { index } = machine.book;
  const snapshot = machine.snapshot();
  const { fetchKeys } = await createTokenIssuer(now);
  node = await createGameNode({
    openLog: async (fresh) => {
      await fresh.restore(snapshot.encode());
      const log = new MemoryLog(fresh, now);
      log.lead(false);
      const status = log.status();
      return Object.assign(log, { status: () => ({ ...status, lastIndex }) });
    },
    peerUrls: new Map(),
    jwksUrl: new URL("http://auth.invalid/jwks.json"),
    fetchKeys,
    issuer: "quorumbook",
    audience: "quorumbook",
    bankroll: 100_000_000,
    rateLimit: 0,
    clusterId: "memory",
    receiptKey: receiptKeyFor("memory", "hush"),
    logger: pino({ level: "silent" }),
    onFatal: (error) => failures.push(error),
  });
  await before.close();
  return index;
}

describe("the feed of a node that started from a snapshot", () => {
  it("does not claim to hold what happened before", async () => {
    const index = await restarted();
    const { feed } = node.broadcaster;
    const ann = userId("ann");
    expect(feed.publicSince(index - 1)).toBeUndefined();
    expect(feed.personalSince(ann, index - 1, node.services.machine.book)).toBeUndefined();
    expect([...(feed.publicSince(index) ?? ["undefined"])]).toEqual([]);
    expect([...(feed.personalSince(ann, index, node.services.machine.book) ?? ["undefined"])]).toEqual([]);
  });

  it("skips the events of a long log up to its last 100 000 entries", async () => {
    await restarted(100_050);
    const { broadcaster, services } = node;
    const terms = { gameId: gameId(1), outcome: "opt1", stake: amount(100), odds: odds(10_100) };
    const command = { type: "placeBet", actor: userId("ann"), ...terms, accept: "any" } as const;
    for (const index of [49, 50, 51])
      services.machine.apply({ index, at: now(), version: services.machine.version, command });
    const since = (index: number) =>
      broadcaster.feed.personalSince(command.actor, index, services.machine.book)?.map((item) => item.index);
    expect(since(49)).toBeUndefined();
    expect(since(50)).toEqual([51, 51]);
  });

  it("gives a snapshot of all games that one may resume from", async () => {
    const index = await restarted();
    expect(node.broadcaster.feed.lastPublicIndex).toBe(index);
  });
});
