// @module-tag feature
import { hash } from "node:crypto";
import { once } from "node:events";
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { WebSocket } from "ws";
import { freshKey, startMemoryNode, type TestNode } from "../support/memory-node.ts";

const READ_KEY = `qbk_${"r".repeat(43)}`;
const ADMIN = { as: "admin", role: "admin" };
let node: TestNode;

beforeAll(async () => {
  const keyHash = hash("sha256", READ_KEY);
  const keys = [{ keyHash, userId: "ann", role: "bettor", scope: "read", expiresAt: 9e12 }];
  node = await startMemoryNode({ keys, throughSocket: true });
});
afterAll(() => node.close());

it.each([
  ["POST", "/api/games/1/prices", "This path takes PUT or DELETE, not POST."],
  ["POST", "/api/games/", "Remove the trailing slash from the path."],
  ["GET", "/api/games/?limit=1", "Remove the trailing slash from the path."],
  ["GET", "/api/games/1/close/", "Remove the trailing slash from the path. This path takes POST, not GET."],
  ["GET", "/api/games/first", "There is nothing at this address."],
  ["POST", "/readyz", "There is nothing at this address."],
])("%s %s is not found: %s", async (method, path, detail) => {
  expect(await node.call(method, path, ADMIN)).toMatchObject({
    status: 404,
    body: { code: "not_found", detail },
  });
});

const GAME = { question: "Who wins?", outcomes: ["Yes", "No"] };
const EARLY = { state: "postponed", startsAt: "1201-01-01T00:00:00Z" };

it.each([
  ["POST /api/games", { ...GAME, odds: [1.005, 1.9] }, /^\/odds\b/],
  ["POST /api/games", { ...GAME, pricing: { odds: [1.005, 1.9] } }, /^\/pricing\/odds\b/],
  ["POST /api/games", { ...GAME, startsAt: "2020-01-01T00:00:00Z" }, /^\/startsAt has passed/],
  ["PATCH /api/teams/99", { shortName: "ONE" }, /^\/id is not the id of a team/],
  ["POST /api/admin/users/admin/unlink", { reason: "A test" }, /^\/id /],
  [
    "POST /api/facts",
    { results: [{ fixtureId: 1, facts: EARLY }] },
    /^\/results\/0\/facts\/startsAt must not be before 1970/,
  ],
])("the refusal of %s with %j names a field that was sent", async (request, body, detail) => {
  const [method = "", path = ""] = request.split(" ");
  const { body: refusal } = await node.call(method, path, { ...ADMIN, body });
  expect(refusal["detail"]).toMatch(detail);
  expect(refusal["errors"]).toMatchObject([{ path: String(refusal["detail"]).split(" ")[0] }]);
});

it("calls a token expired only if it is otherwise valid", async () => {
  const [own, other] = [await node.token("ann"), await node.token("bob")];
  const forged = own.slice(0, own.lastIndexOf(".")) + other.slice(other.lastIndexOf("."));
  const unknownRole = await node.token("ann", "king");
  node.advance(3_600_000);
  for (const token of [own, forged, unknownRole]) {
    const { status, text } = await node.get("/api/balance", {
      headers: { authorization: `Bearer ${token}` },
    });
    expect([status, text.includes("has expired")]).toEqual([401, token === own]);
  }
});

it.each([
  [18, ["arbitrage"]],
  [1.8, undefined],
])("a new game with the odds %d and 2 gets the warnings %j", async (first, warnings) => {
  const game = {
    question: "Rain?",
    category: "real",
    outcomes: ["Yes", "No"],
    pricing: { odds: [first, 2] },
  };
  const { status, body } = await node.post("/api/games", game, ADMIN);
  expect([status, body["warnings"]]).toEqual([201, warnings]);
});

it("logs a forbidden bet on the WebSocket exactly like one over REST", async () => {
  const bet = { gameId: await node.openGame(), outcome: "opt1", stake: 100, odds: 1.5 };
  const record = vi.spyOn(node.node.services.accessLog, "record");
  const headers = { authorization: `Bearer ${READ_KEY}`, "user-agent": "bot/1" };
  expect((await node.post("/api/bets", bet, { key: freshKey(), headers })).status).toBe(403);
  const socket = new WebSocket(`ws://127.0.0.1:${await node.port()}/ws`, { headers });
  onTestFinished(() => socket.terminate());
  await once(socket, "open");
  socket.send(JSON.stringify({ type: "authenticate", token: READ_KEY }));
  socket.send(JSON.stringify({ type: "placeBet", requestId: freshKey(), ...bet }));
  await expect.poll(() => record.mock.calls).toHaveLength(2);
  expect(record.mock.calls[0]).toMatchObject([{ action: "refused", route: "POST /api/bets" }]);
  expect(record.mock.calls[1]).toEqual(record.mock.calls[0]);
});
