// A client's first answer is a repeat if the entry point has asked a second node.
import { readProblem } from "@quorumbook/client";
import { testFetch } from "@quorumbook/test-support";
import { expect, onTestFinished, test } from "vitest";
import { gatewayTo, StandIn } from "../../packages/entry-point/test/support/stand-ins.ts";
import {
  type Answer,
  freshKey,
  startMemoryNode,
} from "../../packages/node-server/test/support/memory-node.ts";

test("a refusal whose node has died before it answered has newer facts, and is marked as a repeat", async () => {
  const book = await startMemoryNode({ throughSocket: true });
  onTestFinished(() => book.close());
  const bet = { gameId: await book.openGame(), outcome: "opt1", stake: 100, odds: 1.01 };
  const key = freshKey();
  let lost: Answer | undefined;
  // Both nodes have the same book. The one that is asked first dies, after another bet has moved the odds.
  const nodes = [new StandIn("one", undefined), new StandIn("other", undefined)];
  for (const node of nodes)
    node.onRequest = async (_request, response) => {
      const answer = await book.post("/api/bets", bet, { as: "ann", key });
      if (lost !== undefined) return response.writeHead(answer.status, answer.headers).end(answer.text);
      lost = answer;
      await book.post("/api/bets", { ...bet, accept: "any" }, { as: "bob" });
      return response.destroy();
    };
  const { url } = await gatewayTo(nodes);

  const request = { method: "POST", headers: { "idempotency-key": key }, body: JSON.stringify(bet) };
  expect(await readProblem(await testFetch(`${url}/api/bets`, request))).toMatchObject({
    code: "odds_changed",
    commandIndex: lost?.commandIndex,
    facts: { version: Number(lost?.body["version"]) + 1 },
    isReplay: true,
  });
  expect(lost?.headers).not.toHaveProperty("book-replay");
});
