// What admins and operators watch over a connection, on one node with its log in memory.
import { assertNo } from "@quorumbook/test-support";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { type Heard, SocketClient } from "../support/socket-client.ts";
import { startMemoryNode, type TestNode } from "../../support/memory-node.ts";

let node: TestNode;
let gameId: number;
const clients: SocketClient[] = [];

beforeAll(async () => {
  node = await startMemoryNode();
  gameId = await node.openGame(["Home", "Draw", "Away"], {
    pricing: { virtualStake: 10_000_000, margin: 50_000_000 },
  });
  for (const user of ["ann", "bob"]) await node.post("/api/deposits", { amount: 1_000_000 }, { as: user });
});
afterEach(() => {
  for (const client of clients.splice(0)) client.terminate();
});
afterAll(() => node.close());

async function member(user: string, role: string): Promise<SocketClient> {
  const made = await SocketClient.connect(await node.port());
  clients.push(made);
  await made.ask({ type: "authenticate", token: await node.token(user, role) }, "authenticated");
  return made;
}

async function bet(user: string, stake: number): Promise<number> {
  const body = { gameId, outcome: "opt1", stake, odds: 1.01, accept: "any" };
  const answer = await node.post("/api/bets", body, { as: user });
  expect(answer.status, answer.text).toBe(201);
  return (answer.body["bet"] as { id: number }).id;
}

/** Waits until a watcher of everything has the bet and so many figures. Other watchers have had theirs by then. */
async function heardBy(witness: SocketClient, id: number, figures = 0): Promise<void> {
  const before = witness.of("clusterFigures").length;
  await expect.poll(() => idsIn(witness.of("betsTaken"))).toContain(id);
  await expect.poll(() => witness.of("clusterFigures").length).toBeGreaterThanOrEqual(before + figures);
}

/** An admin who watches everything there is. */
async function witness(): Promise<SocketClient> {
  const made = await member("chief", "admin");
  await made.ask({ type: "watch", bets: {}, cluster: true }, "watching");
  return made;
}

const idsIn = (heard: readonly Heard[]) =>
  heard.flatMap((message) => (message["bets"] as { id: number }[]).map(({ id }) => id));

describe("an admin who watches bets", () => {
  it("receives each new bet with its user", async () => {
    const admin = await member("admin", "admin");
    await admin.ask({ type: "watch", bets: {} }, "watching");
    const id = await bet("ann", 100);
    const told = await admin.next("betsTaken");
    expect(told).toMatchObject({
      left: 0,
      bets: [{ id, gameId, outcome: "opt1", stake: 100, userId: "ann" }],
    });
    expect(told["index"]).toBeGreaterThanOrEqual((told["bets"] as { index: number }[])[0]?.index ?? 0);
  });

  it("can filter by user and least stake", async () => {
    const admin = await member("admin", "admin");
    await admin.ask({ type: "watch", bets: { userId: "bob", minStake: 200 } }, "watching");
    await bet("ann", 300);
    await bet("bob", 199);
    const wanted = [await bet("bob", 200), await bet("bob", 201)];
    await admin.next("betsTaken");
    await expect.poll(() => idsIn(admin.of("betsTaken"))).toEqual(wanted);
  });

  it("receives the newest bets of a rush, and a count of the others", async () => {
    const admin = await member("admin", "admin");
    await admin.ask({ type: "watch", bets: {} }, "watching");
    const placed: number[] = [];
    for (let count = 0; count < 60; count += 1)
      placed.push(await bet(count % 2 === 0 ? "ann" : "bob", 100 + count));
    await expect.poll(() => idsIn(admin.of("betsTaken")).at(-1)).toBe(placed.at(-1));
    const heard = admin.of("betsTaken");
    const left = heard.reduce((sum, message) => sum + Number(message["left"]), 0);
    expect(idsIn(heard).length + left).toBe(placed.length);
    for (const message of heard) expect((message["bets"] as unknown[]).length).toBeLessThanOrEqual(20);
  });

  it("receives voids of the watched bets", async () => {
    const admin = await member("admin", "admin");
    const earlier = await bet("ann", 120);
    await admin.ask({ type: "watch", bets: { minStake: 115 } }, "watching");
    const [small, later] = [await bet("ann", 110), await bet("ann", 130)];
    for (const id of [earlier, small, later]) {
      const answer = await node.post(`/api/admin/bets/${id}/void`, { reason: "error" }, { as: "admin" });
      expect(answer.status, answer.text).toBe(200);
    }
    const ended = () => admin.of("betsTaken").flatMap((message) => message["ended"] as object[]);
    const expected = [earlier, later].map((id) => ({ id, status: "void" }));
    await expect.poll(ended).toEqual(expected);
    await heardBy(await witness(), await bet("ann", 140));
    await admin.settled();
    assertNo("gap in a stream", () => expect(ended()).toEqual(expected));
  });

  it("receives no more bets after changing the watch", async () => {
    const admin = await member("admin", "admin");
    await admin.ask({ type: "watch", bets: {} }, "watching");
    await admin.ask({ type: "watch" }, "watching");
    await heardBy(await witness(), await bet("ann", 100));
    await admin.settled();
    expect(admin.of("betsTaken")).toEqual([]);
  });
});

describe("an operator who watches the cluster", () => {
  it("receives figures with commit times every second", async () => {
    const operator = await member("op", "operator");
    await operator.ask({ type: "watch", cluster: true }, "watching");
    await expect
      .poll(async () => {
        await bet("ann", 100);
        return operator.of("clusterFigures").find(({ commitMs }) => commitMs !== null);
      })
      .toMatchObject({
        commitMs: { p50: expect.any(Number), p99: expect.any(Number) },
        nodes: [{ nodeId: "node1", version: "2.1.0", queue: 0, heardAgoMs: 0, sockets: 1 }],
      });
  });

  it("may not watch bets", async () => {
    const operator = await member("op", "operator");
    await operator.expectDenied({ type: "watch", bets: {}, cluster: true }, "forbidden");
    await heardBy(await witness(), await bet("ann", 100));
    await operator.settled();
    assertNo("wrongly granted access", () =>
      expect(operator.of("betsTaken", "watching", "clusterFigures")).toEqual([]),
    );
  });
});

describe("nobody else", () => {
  it.each(["bets", "cluster"])("may watch %s", async (what) => {
    const message = { type: "watch", ...(what === "bets" ? { bets: {} } : { cluster: true }) };
    const bettor = await member("ann", "bettor");
    await bettor.expectDenied(message, "forbidden");
    const stranger = await SocketClient.connect(await node.port());
    clients.push(stranger);
    await stranger.expectDenied(message, "forbidden");
  });

  it("inherits an admin's watch by signing in on that connection", async () => {
    const admin = await member("admin", "admin");
    await admin.ask({ type: "watch", bets: {}, cluster: true }, "watching");
    await admin.ask({ type: "authenticate", token: await node.token("bob") }, "authenticated");
    const before = admin.of("clusterFigures").length;
    await heardBy(await witness(), await bet("ann", 100), 2);
    await admin.settled();
    assertNo("wrongly granted access", () => {
      expect(admin.of("betsTaken")).toEqual([]);
      expect(admin.of("clusterFigures").length).toBe(before);
    });
  });

  it.each([
    { type: "watch", bets: true },
    { type: "watch", bets: { minStake: 0 } },
    { type: "watch", bets: { stake: 1 } },
    { type: "watch", cluster: false },
    { type: "watch", games: "all" },
  ])("can watch with the malformed message %o", async (message) => {
    const admin = await member("admin", "admin");
    await admin.ask(message, "error", { code: "invalid_request" });
  });
});
