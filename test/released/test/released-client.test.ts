// @module-tag compatibility
// @module-tag feature
// The client of the previous release meets a server that knows more values of each open list.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, expect, test } from "vitest";
import { WebSocketServer } from "ws";
import type * as Client from "@quorumbook/client";
import { releasedLibrary } from "../releases.ts";

const REFUSAL = { code: "moon_is_full", detail: "Bet again tomorrow.", nights: 1 };
const ROW = { seq: 1, cause: "tip", amount: 5 };
const GAME = { id: 1, type: "corners", period: "lastMinute", sport: "curling" };
const ANSWERS: Readonly<Record<string, readonly [number, object]>> = {
  "/api/auth/login": [
    200,
    { user: { id: "1", username: "ann", role: "steward" }, accessToken: "t", expiresIn: 900 },
  ],
  "/api/transactions": [200, { items: [ROW], next: null }],
  "/api/games/1": [200, GAME],
  "/api/bets": [409, REFUSAL],
};
const MESSAGES = [
  { type: "welcome", nodeId: "node1", index: 6, serverTime: "2030-01-01T00:00:00Z" },
  { type: "teamRenamed", index: 7 },
  { type: "gameCreated", index: 8, game: GAME },
];

let betsAsked = 0;
const server = createServer((request, response) => {
  const path = request.url!.split("?")[0]!;
  const [status, body] = ANSWERS[path] ?? [404, { code: "not_found" }];
  if (path === "/api/bets") betsAsked++;
  response.writeHead(status, {
    "content-type": status < 400 ? "application/json" : "application/problem+json",
  });
  response.end(JSON.stringify(body));
});
const sockets = new WebSocketServer({ server }).on("connection", (socket) => {
  for (const message of MESSAGES) socket.send(JSON.stringify(message));
});
let client: Client.QuorumbookClient;

beforeAll(async () => {
  await once(server.listen(0, "127.0.0.1"), "listening");
  const released = await releasedLibrary<typeof Client>("client");
  client = new released.QuorumbookClient({
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
  });
});

afterAll(() => {
  sockets.close();
  server.close().closeAllConnections();
});

test("it takes an unknown refusal as final, with its facts, and does not repeat the bet", async () => {
  const decision = await client.placeBet({ gameId: 1, outcome: "opt1", stake: 100, odds: 2, accept: "any" });
  expect(decision).toMatchObject({
    type: "refused",
    problem: { code: REFUSAL.code, detail: REFUSAL.detail, facts: REFUSAL },
  });
  expect(betsAsked).toBe(1);
});

test("it skips an unknown message, remembers its index, and delivers the next one", async () => {
  const [heard, indexes]: [unknown[], number[]] = [[], []];
  const hear = (message: unknown): void => void heard.push(message);
  const stream = client.follow({
    onPublic: hear,
    onPersonal: hear,
    onState: hear,
    onIndex: (index) => void indexes.push(index),
  });
  await expect.poll(() => heard).toEqual([MESSAGES[2]]);
  stream.stop();
  expect(indexes).toEqual([6, 7, 8]);
});

test("it passes on an unknown role, cause, type of market, period and sport", async () => {
  expect(await client.login("ann", "a-long-password")).toBeNull();
  expect(client.user?.role).toBe("steward");
  expect(await client.commands.transactions(null)).toMatchObject({ ok: true, value: { items: [ROW] } });
  expect(await client.commands.game(1)).toMatchObject({ ok: true, value: GAME });
});
