// @module-tag feature
// A book with another history, and a book whose time is in the future.
import { afterAll, beforeAll, expect, it } from "vitest";
import { bookTimeJob } from "../../src/replication/book/book-time.ts";
import { expectProblem, startMemoryNode, type TestNode } from "../support/memory-node.ts";

const HOUR_MS = 3_600_000;
let node: TestNode;

beforeAll(async () => {
  node = await startMemoryNode({ throughSocket: true });
});
afterAll(() => node.close());

const newBet = async () => ({
  gameId: await node.openGame(),
  outcome: "opt1",
  stake: 100,
  odds: 1.5,
  accept: "any",
});

it("refuses reads and bets that are meant for another book, and names its own", async () => {
  const bet = await newBet();
  const own = { "book-id": (await node.get("/api/balance", { as: "ann" })).headers["book-id"] ?? "" };
  expect(await node.post("/api/bets", bet, { as: "ann", headers: own })).toMatchObject({
    status: 201,
    headers: own,
  });
  const before = node.digest();
  expectProblem(
    await node.post("/api/bets", bet, { as: "ann", headers: { "book-id": "old" } }),
    409,
    "history_changed",
  );
  const read = await node.get("/api/games", { headers: { "book-id": "old", "book-min-index": "900000" } });
  expect(read).toMatchObject({ status: 409, headers: own });
  expect(node.digest()).toBe(before);
});

it("reads an Idempotency-Key in quotes as the same key", async () => {
  const bet = await newBet();
  const first = await node.post("/api/bets", bet, { as: "ann", key: "0123456789" });
  const again = await node.post("/api/bets", bet, { as: "ann", key: '"0123456789"' });
  expect([again.status, again.commandIndex]).toEqual([201, first.commandIndex]);
});

it("names the clock in refusals, metrics and the log after it was six hours ahead", async () => {
  const { services } = node.node;
  const closesAt = new Date(node.log.now() + HOUR_MS).toISOString();
  node.advance(6 * HOUR_MS);
  await node.openGame();
  node.advance(-6 * HOUR_MS);
  const game = { question: "Tonight?", category: "real", outcomes: ["yes", "no"], closesAt };
  expect((await node.post("/api/games", game, { as: "admin" })).body["detail"]).toContain("360 min ahead");
  expect(await services.metrics.text()).toContain("quorumbook_log_time_ahead_seconds 21600");
  const reports: string[] = [];
  const job = bookTimeJob(services, (message) => reports.push(message));
  for (let count = 0; count < 5; count++) job.run(new AbortController().signal);
  expect(reports).toEqual([expect.stringContaining("360 min ahead")]);
});
