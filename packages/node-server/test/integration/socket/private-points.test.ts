// Before a match has begun, no route and no message tells anybody else a member's pick, not even an admin.
import { assertNo } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";
import type { Route } from "../../../src/contract/route.ts";
import { ROUTE_LIST } from "../../../src/features/route-list.ts";
import { HOUR, MatchDay } from "../../support/match-day.ts";
import { startMemoryNode, type TestNode } from "../../support/memory-node.ts";
import { SocketClient } from "../support/socket-client.ts";

const READS = ROUTE_LIST.flatMap((routes) => Object.entries<Route>(routes))
  .filter(
    ([name, route]) =>
      name.startsWith("GET ") && !("exported" in route && route.exported === "backup_downloaded"),
  )
  .flatMap(([name]) => ["1", "ann"].map((id) => name.slice(4).replaceAll(/:\w+/g, id)));
/** Ann's score, or the code under which the book stores it, or her joker. */
const TELLING = /\b987\D{1,3}654\b|\b2962965\b|"joker":true,"points"|setPick|setJoker/;

async function telling(node: TestNode): Promise<string[]> {
  const found: string[] = [];
  for (const url of new Set(READS)) {
    for (const as of [undefined, "ann", "eve", "admin"])
      if (TELLING.test((await node.get(url, { ...(as && { as }) })).text)) found.push(`${as} ${url}`);
  }
  return found;
}

it("only the member reads a pick until its match begins", async () => {
  const node = await startMemoryNode({ rules: { payments: "none", table: true, points: { pick: "score" } } });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const { path } = await day.open();
  const admin = await SocketClient.connect(await node.port());
  onTestFinished(() => admin.terminate());
  await admin.ask({ type: "authenticate", token: await node.token("admin"), from: 0 }, "authenticated");
  await admin.ask({ type: "subscribe", games: "all", from: 0 }, "subscribed");
  const post = async (part: string, body: object) =>
    (await node.post(`${path}/${part}`, body, { as: "ann" })).status;
  await expect.poll(() => post("pick", { score: [987, 654] })).toBe(200);
  expect(await post("joker", { joker: true })).toBe(200);
  const own = ["ann /api/round", "ann /api/points/grid"];
  const told = await telling(node);
  assertNo("wrongly granted access", () =>
    expect(told.filter((read) => !read.startsWith("ann "))).toEqual([]),
  );
  expect(told).toEqual(own);
  await admin.ask({ type: "ping" }, "pong");
  assertNo("wrongly granted access", () => expect(JSON.stringify(admin.heard)).not.toMatch(TELLING));
  await day.pass(HOUR);
  expect(await telling(node)).toEqual([...own, "eve /api/points/grid", "admin /api/points/grid"]);
});
