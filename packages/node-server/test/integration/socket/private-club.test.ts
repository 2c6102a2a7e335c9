// Under the rule `membersOnly`, no route and no message tells a stranger of the club's matches.
import { assertDenied, assertNo } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";
import type { Route } from "../../../src/contract/route.ts";
import { ROUTE_LIST } from "../../../src/features/route-list.ts";
import { MatchDay } from "../../support/match-day.ts";
import { startMemoryNode } from "../../support/memory-node.ts";
import { SocketClient } from "../support/socket-client.ts";

const ROUTES = ROUTE_LIST.flatMap((routes) => Object.entries<Route>(routes));

async function club() {
  const node = await startMemoryNode({ rules: { payments: "none", table: true } });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  await day.open();
  const setPrivate = async (membersOnly: boolean) =>
    expect((await day.admin("PUT", "/api/admin/rules", { membersOnly, reason: "A test" })).status).toBe(200);
  return { node, day, setPrivate };
}

it("every route but the rules and the cluster refuses a stranger, and a member reads what a guest could", async () => {
  const { node, setPrivate } = await club();
  const answered = async (as?: string) => {
    const statuses: Record<string, number> = {};
    for (const [name, { access }] of ROUTES) {
      if (as !== undefined && access !== "anyone") continue;
      const [method = "", path = ""] = name.split(" ");
      const { status } = await node.call(method, path.replaceAll(/:\w+/g, "1"), as ? { as } : {});
      if (status !== 401) statuses[name] = status;
    }
    return statuses;
  };
  const before = await answered();
  expect(before).toMatchObject({ "GET /api/fixtures/:id": 200 });
  await setPrivate(true);
  expect(await answered("ann")).toEqual(before);
  const open = { "GET /api/cluster": 200, "GET /api/rules": 200 };
  const toStranger = await answered();
  for (const [name, status] of Object.entries(toStranger))
    if (!(name in open)) assertDenied(status, 401, name);
  expect(toStranger).toEqual(open);
  assertDenied((await node.get("/api/fixtures", { headers: { authorization: "Bearer wrong" } })).status, 401);
  await setPrivate(false);
  expect(await answered()).toEqual(before);
});

it.each([
  [{ type: "subscribe", games: "all" }, "snapshot"],
  [{ type: "show", games: [1] }, "games"],
])("the stream of %j runs only while its connection is signed in", async (request, first) => {
  const { node, day, setPrivate } = await club();
  const connect = async (user?: string) => {
    const client = await SocketClient.connect(await node.port());
    onTestFinished(() => client.terminate());
    // The clients of all releases subscribe first, and sign in then.
    client.send(request);
    if (user) await client.ask({ type: "authenticate", token: await node.token(user) }, "authenticated");
    await client.settled();
    return client;
  };
  const early = await connect();
  await early.next(first);
  await setPrivate(true);
  const [stranger, ann, removed] = [await connect(), await connect("ann"), await connect("bob")];
  await Promise.all([ann.next(first), removed.next(first)]);
  node.revoked = [{ userId: "bob", notBefore: 2 ** 32 }];
  await removed.next("authExpired");
  await day.open({ participants: ["Hidden", "Secret"] });
  await expect.poll(() => JSON.stringify(ann.heard)).toContain("Hidden");
  for (const client of [early, stranger, removed]) {
    await client.settled();
    assertNo("wrongly granted access", () => expect(JSON.stringify(client.heard)).not.toContain("Hidden"));
  }
  assertNo("wrongly granted access", () => expect(JSON.stringify(stranger.heard)).not.toContain("Arsenal"));
  // Whoever comes back has missed changes, and gets a snapshot.
  await removed.ask({ type: "authenticate", token: await node.token("cy") }, "snapshot");
  await setPrivate(false);
  await stranger.next(first);
});

it("a book follows whether anybody may join, until somebody sets the rule", async () => {
  const { node, day, setPrivate } = await club();
  const seen = async () => [
    (await node.get("/api/fixtures")).status,
    (await node.get("/api/rules")).body["membersOnly"],
  ];
  const stranger = await SocketClient.connect(await node.port());
  onTestFinished(() => stranger.terminate());
  await stranger.ask({ type: "subscribe", games: "all" }, "snapshot");
  expect(await seen()).toEqual([200, undefined]);
  // Guests share the answer with the rules for the rest of a second.
  node.advance(1_000);
  await node.catchUp();
  const { index } = node.node.services.machine.book;
  node.restrictsSignUp = true;
  await expect.poll(async () => (await node.get("/api/fixtures")).status).toBe(401);
  expect(await seen()).toEqual([401, true]);
  // Nothing is logged, so the previous release can still take the book back.
  expect(node.node.services.machine.book.index).toBe(index);
  await day.open({ participants: ["Hidden", "Secret"] });
  await stranger.settled();
  assertNo("wrongly granted access", () => expect(JSON.stringify(stranger.heard)).not.toContain("Hidden"));
  await setPrivate(false);
  expect(await seen()).toEqual([200, false]);
  await expect.poll(() => JSON.stringify(stranger.heard)).toContain("Hidden");
});
