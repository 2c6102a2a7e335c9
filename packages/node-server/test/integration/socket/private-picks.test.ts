// Before a match has begun, no route and no message names another member beside a pick.
import { assertNo } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";
import type { Route } from "../../../src/contract/route.ts";
import { ROUTE_LIST } from "../../../src/features/route-list.ts";
import { leastValueOf } from "../../support/least-value.ts";
import { HOUR, MatchDay } from "../../support/match-day.ts";
import { freshKey, startMemoryNode, type TestNode } from "../../support/memory-node.ts";
import { SocketClient } from "../support/socket-client.ts";

const OTHER = "other-member";
const IDS = ["1", "2", "3", "4", "5", "6", OTHER];
const ROUTES = ROUTE_LIST.flatMap((routes) => Object.entries<Route>(routes));

/** Asks every route about every id, as a guest and as a member. Returns the answers that name the other member. */
async function answersNamingHim(node: TestNode): Promise<Record<string, string>> {
  const { items: rounds } = (await node.get("/api/rounds", { as: "eve" })).body as {
    items: { id: string }[];
  };
  const queries: Record<string, string[]> = {
    userId: [OTHER],
    gameId: IDS,
    fixtureId: IDS,
    round: rounds.map(({ id }) => id),
  };
  const naming: Record<string, string> = {};
  for (const [name, route] of ROUTES) {
    const [method = "", path = ""] = name.split(" ");
    const querySchema: { properties?: object } | undefined = route.query;
    const taken = Object.keys(querySchema?.properties ?? {});
    const asked = [
      "",
      ...taken.flatMap((field) => queries[field]?.map((value) => `?${field}=${value}`) ?? []),
    ];
    const urls = new Set(IDS.flatMap((id) => asked.map((query) => path.replaceAll(/:\w+/g, id) + query)));
    // Eve's own writes would change the book between two readings, and name only her.
    if (method !== "GET" && !("preview" in route) && route.access === "user" && !path.includes(":")) continue;
    for (const url of urls) {
      for (const as of [undefined, "eve"]) {
        const body = route.body && leastValueOf(route.body);
        const { status, text } = await node.call(method, url, { ...(as && { as }), body, key: freshKey() });
        expect(status, text).not.toBe(503);
        // A refusal may repeat the address.
        const told = status < 400 ? text.replace(/^{"at":"[^"]+"/, "") : text.replaceAll(url, "");
        if (told.includes(OTHER)) naming[`${as ?? "guest"} ${method} ${url}`] = told;
      }
    }
  }
  return naming;
}

it("what names another member does not change with their bets, until the match begins", async () => {
  const node = await startMemoryNode({ rules: { payments: "none", table: true, showPicks: true } });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const match = (hours: number) =>
    day.open({
      participants: [`Home ${hours}`, `Away ${hours}`],
      startsAt: day.time(hours * HOUR),
      round: `${hours}`,
    });
  const [past, next, later] = [await match(1), await match(2), await match(3)];
  await day.admin("POST", "/api/admin/multiples/fund", { amount: 100_000, reason: "A test" });
  await day.bet(OTHER, past.result);
  await day.pass(HOUR);
  await day.admin("POST", `${past.path}/facts`, { facts: { state: "final", score: [1, 0] } });
  await node.catchUp();
  const before = await answersNamingHim(node);
  expect(Object.keys(before)).toContain("eve GET /api/standings");

  const [guest, eve] = [
    await SocketClient.connect(await node.port()),
    await SocketClient.connect(await node.port()),
  ];
  const heard: string[] = [];
  await eve.ask({ type: "authenticate", token: await node.token("eve"), from: 0 }, "authenticated");
  await eve.expectDenied({ type: "watch", bets: { userId: OTHER } }, "forbidden");
  await eve.ask({ type: "subscribe", games: "all", from: 0 }, "subscribed");
  await guest.ask({ type: "subscribe", games: "all" }, "subscribed");
  const legs = [next, later].map(({ result }) => ({
    picks: [{ gameId: result, outcome: "opt1" }],
    odds: 1.95,
  }));
  const placed = [
    await day.bet(OTHER, next.result, "opt2"),
    await day.bet(OTHER, later.total),
    await node.post("/api/multiples", { stake: 100, legs }, { as: OTHER, key: freshKey() }),
  ];
  expect(placed.map(({ status }) => status)).toEqual([201, 201, 201]);
  // A closed market is not enough.
  expect((await day.admin("POST", `/api/games/${later.total}/close`, {})).status).toBe(200);
  const after = await answersNamingHim(node);
  assertNo("wrongly granted access", () => expect(after).toEqual(before));

  await day.pass(HOUR);
  const begun = await answersNamingHim(node);
  expect(Object.keys(begun).filter((asked) => begun[asked]?.includes("Home 2"))).toEqual([
    `eve GET /api/members/${OTHER}`,
    `eve GET ${next.path}/picks`,
  ]);
  assertNo("wrongly granted access", () => expect(Object.values(begun).join()).not.toContain("Away 3: "));
  for (const client of [guest, eve]) {
    await expect.poll(() => client.of("oddsChanged").length).toBeGreaterThan(0);
    await client.ask({ type: "ping" }, "pong");
    heard.push(JSON.stringify(client.heard));
    client.terminate();
  }
  assertNo("wrongly granted access", () => expect(heard.join()).not.toContain(OTHER));
});
