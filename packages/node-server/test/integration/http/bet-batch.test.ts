import { BET_BATCH, type BatchedAnswer } from "@quorumbook/server-kit";
import { expect, it, onTestFinished } from "vitest";
import { startMemoryNode } from "../../support/memory-node.ts";

it("a batch places each bet under its own token and key, and hands back what the fast path does not take", async () => {
  const node = await startMemoryNode({ throughSocket: true });
  onTestFinished(() => node.close());
  const slip = { gameId: await node.openGame(), outcome: "opt1", stake: 100, odds: 1.01, accept: "any" };
  await node.get("/api/balance", { as: "ann" });
  const token = await node.token("ann");
  const bet = (key: string, body: object = slip, bearer = token) => [
    JSON.stringify(body),
    "application/json",
    `Bearer ${bearer}`,
    key,
    null,
    null,
    "id-1",
  ];
  const send = (batch: unknown) => node.call("POST", BET_BATCH.path, { body: JSON.stringify(batch) });

  expect((await node.get("/readyz")).headers).toHaveProperty(BET_BATCH.header);
  const { text } = await send([
    bet("the-first"),
    bet("too-large", { ...slip, stake: 1e9 }),
    bet("malformed", { ...slip, stake: -1 }),
    bet("no-token-1", slip, "unknown"),
  ]);
  const answers = text
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as BatchedAnswer)
    .sort(([a], [b]) => a - b);
  expect(answers.map(([, status]) => status)).toEqual([201, 422, undefined, undefined]);
  const again = await node.post("/api/bets", slip, { as: "ann", key: "the-first" });
  expect(answers[0]?.[3]).toBe(again.text);
  expect(node.node.services.machine.book.totals().bets).toBe(1);
  for (const malformed of [
    {},
    [],
    [[1]],
    Array.from({ length: BET_BATCH.betsMax + 1 }, () => bet("too-many")),
  ])
    expect((await send(malformed)).status).toBe(400);
});
