import { gzipSync } from "node:zlib";
import { handBackFrame } from "@quorumbook/server-kit";
import { assertNo, testFetch } from "@quorumbook/test-support";
import { expect, it, onTestFinished, vi } from "vitest";
import { gatewayTo, StandIn } from "../support/stand-ins.ts";

it("guests share an answer, while a customer gets their own and sees their bet", async () => {
  // No answer grows old, however slow the machine is.
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const node = new StandIn("node", 1);
  let asked = 0;
  node.onBet = (seen) => (seen.key === "" ? seen.socket.write(handBackFrame(seen.number)) : seen.answer(201));
  node.onRequest = ({ headers }, response) => {
    const body = gzipSync(
      `${++asked} for ${headers.authorization ?? "all"}, with ${node.bets.filter(({ key }) => key !== "").length} bets on Köln`,
    );
    const shared = { etag: 'W/"a"', vary: "accept-encoding", "book-index": 7, "content-encoding": "gzip" };
    response.writeHead(200, { ...shared, "content-length": body.length }).end(body);
  };
  const { url, bet } = await gatewayTo([node]);
  async function read(headers: Record<string, string> = {}): Promise<string> {
    const text = await (await testFetch(`${url}/api/games`, { headers, mayLag: true })).text();
    const owner = / for (ann|bob),/.exec(text)?.[1];
    if (owner !== undefined)
      assertNo("wrongly granted access", () => expect(owner).toBe(headers["authorization"]));
    return text;
  }
  expect([
    await read({ authorization: "ann" }),
    await read(),
    await read({ authorization: "bob" }),
    await read(),
  ]).toEqual([
    "1 for ann, with 0 bets on Köln",
    "2 for all, with 0 bets on Köln",
    "3 for bob, with 0 bets on Köln",
    "2 for all, with 0 bets on Köln",
  ]);
  await bet("a");
  expect([await read(), await read(), await read({ "book-min-index": "8" })]).toEqual([
    "4 for all, with 1 bets on Köln",
    "4 for all, with 1 bets on Köln",
    "5 for all, with 1 bets on Köln",
  ]);
});
