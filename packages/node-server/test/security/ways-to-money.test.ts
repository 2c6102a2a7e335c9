// @module-tag feature
// Who can reach money when customers may not credit themselves: every route and every message of the WebSocket.
import { hash } from "node:crypto";
import { once } from "node:events";
import { minorUnits } from "@quorumbook/betting-core";
import { expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import type { Route } from "../../src/contract/route.ts";
import { CLIENT_MESSAGES } from "../../src/socket/socket-messages.ts";
import { ROUTE_LIST } from "../../src/features/route-list.ts";
import { leastValueOf } from "../support/least-value.ts";
import { MatchDay } from "../support/match-day.ts";
import { freshKey, type MemoryNodeOptions, startMemoryNode, type TestNode } from "../support/memory-node.ts";

const ann = () => ({ as: "ann", key: freshKey() });

async function open(options: MemoryNodeOptions) {
  const node = await startMemoryNode(options);
  onTestFinished(() => node.close());
  return { node, day: new MatchDay(node) };
}

/** @returns a function that sends a message, and gives the types of all that came until it was answered */
async function connect(node: TestNode) {
  const socket = new WebSocket(`ws://127.0.0.1:${await node.port()}/ws`);
  onTestFinished(() => socket.terminate());
  const types: string[] = [];
  socket.on("message", (text: Buffer) => types.push((JSON.parse(text.toString()) as { type: string }).type));
  await once(socket, "message");
  types.length = 0;
  return async (message: object, answer: string): Promise<string[]> => {
    socket.send(JSON.stringify(message));
    while (!types.includes(answer)) await once(socket, "message");
    return types.splice(0);
  };
}

it.each(["cashier", "none"] as const)(
  "under %s a customer gets money only by bets, gift and allowance",
  async (payments) => {
    const { node, day } = await open({
      rules: { payments, allowance: { amount: minorUnits(10_100), everyDays: 7 } },
    });
    const { result: gameId } = await day.open();
    const gains = async (): Promise<string[]> => {
      const { body } = await node.get("/api/transactions", { as: "ann" });
      const rows = body["items"] as { cause: string; amount: number }[];
      return rows.filter(({ amount }) => amount > 0).map(({ cause }) => cause);
    };

    const bet = { gameId, outcome: "opt1", stake: 100, odds: 1.95, accept: "any" };
    const messages: Record<keyof typeof CLIENT_MESSAGES, [fields: object, answer: string]> = {
      authenticate: [{ token: await node.token("ann") }, "authenticated"],
      subscribe: [{ games: "all" }, "snapshot"],
      show: [{ games: [gameId] }, "games"],
      unsubscribe: [{}, "unsubscribed"],
      ping: [{}, "pong"],
      watch: [{ bets: {} }, "error"],
      placeBet: [{ requestId: freshKey(), ...bet }, "betConfirmed"],
    };
    expect(Object.keys(messages).toSorted()).toEqual(Object.keys(CLIENT_MESSAGES).toSorted());
    const say = await connect(node);
    for (const [type, [fields, answer]] of Object.entries(messages)) await say({ type, ...fields }, answer);
    await say({ type: "placeBet", requestId: freshKey(), ...bet, stake: -100 }, "betRejected");
    for (const type of ["deposit", "requestPayment", "confirmPayment", "enterPayment"])
      await say({ type, amount: 100 }, "error");
    expect(await gains()).toEqual(["welcome"]);

    // The second round finds the payments and bets that the first one has made.
    const routes = ROUTE_LIST.flatMap((each) => Object.entries<Route>(each));
    const writes = routes.filter(([name]) => !name.startsWith("GET"));
    expect(writes.length).toBeGreaterThan(40);
    const paying: string[] = [];
    for (const [name, { body }] of [...routes, ...writes]) {
      const [method = "", path = ""] = name.split(" ");
      const url = path.replace("users/:id", "users/ann").replace(/:\w+/, "1");
      await node.call(method, url, { ...ann(), body: body && leastValueOf(body) });
      if ((await gains()).length > paying.length + 1) paying.push(name);
    }
    expect(paying).toEqual(payments === "none" ? ["POST /api/allowance"] : []);
    expect((await day.admin("GET", "/api/admin/book")).body).toMatchObject({ deposits: 0, withdrawals: 0 });
    const deposit = await node.post("/api/deposits", { amount: 1 }, ann());
    expect([deposit.status, deposit.body["code"]]).toEqual(
      payments === "none" ? [403, "payments_off"] : [202, undefined],
    );
  },
);

it("a cashier's key gets payments on the socket until it ends, and nothing of its admin's account", async () => {
  const token = `qbk_${"c".repeat(43)}`;
  const keys = [
    { keyHash: hash("sha256", token), userId: "admin", role: "admin", scope: "cashier", expiresAt: 9e12 },
  ];
  const { node, day } = await open({ rules: { payments: "cashier" }, keys });
  const { result } = await day.open();
  const say = await connect(node);
  const news = () => say({ type: "ping" }, "pong");
  expect(await say({ type: "authenticate", token, from: 0 }, "authenticated")).toEqual(["authenticated"]);
  expect((await day.bet("admin", result)).status).toBe(201);
  for (const as of ["admin", "ann"]) await node.post("/api/deposits", { amount: 5 }, { as });
  node.node.broadcaster.onRestored(node.node.services.gateway.index);
  expect(await news()).toEqual(["paymentChanged", "paymentChanged", "pong"]);

  keys.length = 0;
  await node.node.services.programKeys.check();
  await node.post("/api/deposits", { amount: 5 }, ann());
  expect(await news()).toEqual(["authExpired", "pong"]);
});
