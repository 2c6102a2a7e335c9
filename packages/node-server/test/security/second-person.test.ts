// @module-tag feature
import { hash } from "node:crypto";
import { on } from "node:events";
import { readApproval } from "@quorumbook/client";
import { testFetch } from "@quorumbook/test-support";
import { expect, it, onTestFinished, vi } from "vitest";
import { WebSocket } from "ws";
import type { GuardedAction } from "../../src/contract/route.ts";
import { openRequestStream } from "../support/request-stream.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { expectProblem, freshKey, startMemoryNode } from "../support/memory-node.ts";

const BANKROLL = "/api/admin/bankroll";
const BODY = { amount: 500, reason: "More room" };

async function start(secondPerson: readonly GuardedAction[]) {
  const node = await startMemoryNode({ secondPerson });
  onTestFinished(() => node.close());
  const send = (as: string, approval?: unknown, body: object = BODY, path = BANKROLL) =>
    node.post(path, body, {
      as,
      role: "admin",
      headers: typeof approval === "string" ? { "book-approval": approval } : {},
    });
  for (const as of ["ann", "bob", "cy"]) await node.get("/api/balance", { as });
  return { node, send, house: () => node.node.services.machine.book.totals().house };
}

it("a guarded action waits for another admin, and then happens once", async () => {
  const { send, house } = await start(["bankroll"]);
  const before = house();
  const asked = await send("ann");
  expectProblem(asked, 403, "second_person_required");
  expect(house()).toBe(before);
  for (const admin of ["bob", "bob", "cy"])
    expect((await send(admin, asked.body["approval"])).status).toBeLessThan(300);
  expect(house()).toBe(before + 500);
});

it("an approval does not hold for its author, a bettor, another request, or after 15 minutes", async () => {
  const { node, send } = await start(["bankroll", "void"]);
  await node.openGame();
  await node.openGame();
  const voiding = (await send("ann", undefined, { reason: "Rain" }, "/api/games/1/void")).body["approval"];
  const digest = node.digestOfFacts();
  const approval = String((await send("ann")).body["approval"]);
  const refusals = [
    await send("ann", approval),
    await send("bob", `${approval}x`),
    await send("bob", approval, { ...BODY, amount: 501 }),
    await send("bob", voiding, { reason: "Rain" }, "/api/games/2/void"),
    await node.post(BANKROLL, BODY, { as: "cy", headers: { "book-approval": approval } }),
  ];
  node.advance(15 * 60_000);
  for (const answer of [...refusals, await send("bob", approval)]) expectProblem(answer, 403, "forbidden");
  expect(node.digestOfFacts()).toBe(digest);
});

it("other actions need one admin, but a false approval is still refused", async () => {
  const { send } = await start(["settle"]);
  expectProblem(await send("ann", "e30.abc"), 403, "forbidden");
  expect((await send("ann")).status).toBeLessThan(300);
});

const TOKEN = `qbk_${"k".repeat(43)}`;
const withKey = { headers: { authorization: `Bearer ${TOKEN}` } };

async function startWithKey(key: object) {
  const keys = [{ keyHash: hash("sha256", TOKEN), id: 7, name: "Bot", expiresAt: 9e12, ...key }];
  const node = await startMemoryNode({ secondPerson: ["settle", "void", "bankroll"], rules: {}, keys });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const approve = (path: string, body: object, approval: unknown) =>
    node.post(path, body, { as: "bob", role: "admin", headers: { "book-approval": String(approval) } });
  return { node, day, keys, approve };
}

it("a cashier's key enters a payment alone", async () => {
  const { node } = await startWithKey({ userId: "admin", role: "admin", scope: "cashier" });
  await node.get("/api/balance", { as: "cy" });
  const payment = { userId: "cy", kind: "deposit", amount: 500, reference: "one" };
  expectProblem(
    await node.post("/api/admin/payments", payment, { as: "admin" }),
    403,
    "second_person_required",
  );
  expect((await node.post("/api/admin/payments", payment, withKey)).status).toBeLessThan(300);
});

it("an approval names the key that asked, and ends with that key or with its author's account", async () => {
  const { node, day, keys, approve } = await startWithKey({
    userId: "admin",
    role: "admin",
    scope: "results",
  });
  const [first, second] = [await node.openGame(), await node.openGame()];
  const [path, body] = [(id: number) => `/api/games/${id}/settle`, { winner: "opt1" }];
  const ask = async (id: number, call: object) => {
    await day.admin("POST", `/api/games/${id}/close`);
    return String((await node.post(path(id), body, call)).body["approval"]);
  };
  const [early, late, own] = [
    await ask(first, withKey),
    await ask(second, withKey),
    await ask(second, { as: "admin" }),
  ];
  expect(readApproval(early)).toMatchObject({ by: "admin", byKey: { id: 7, name: "Bot" } });
  const record = vi.spyOn(node.node.services.accessLog, "record");
  expect((await approve(path(first), body, early)).status).toBe(200);
  expect(record.mock.lastCall).toMatchObject([{ action: "approved", route: `POST ${path(first)} (key 7)` }]);
  keys.length = 0;
  expect((await approve(path(second), body, late)).body["detail"]).toContain("ended with the key 7");
  node.revoked = [{ userId: "admin", notBefore: 9e9 }];
  // A node asks for revocations once it listens.
  await node.port();
  await expect.poll(async () => (await node.get("/api/balance", { as: "admin" })).status).toBe(401);
  expectProblem(await approve(path(second), body, own), 403, "forbidden");
});

it("one approval covers many results, fits into a header, and acts once", async () => {
  const { node, day, approve } = await startWithKey({ userId: "admin", role: "admin", scope: "read" });
  const { fixtureId, result } = await day.open();
  await day.bet("cy", result, "opt1", 100);
  await day.pass(2 * HOUR);
  const facts = { state: "final", score: [1, 0] };
  const body = { results: Array.from({ length: 80 }, (_, at) => ({ fixtureId: fixtureId + at, facts })) };
  const approval = String((await day.admin("POST", "/api/facts", body)).body["approval"]);
  expect(approval.length).toBeLessThan(2_000);
  expectProblem(await approve("/api/facts", { results: body.results.slice(1) }, approval), 403, "forbidden");
  const { items } = (await approve("/api/facts", body, approval)).body as { items: object[] };
  expect(items.slice(0, 2)).toMatchObject([{ paid: 195 }, { code: "fixture_not_found" }]);
  // The digest would also show the trace of the second approver's key.
  const { book } = node.node.services.machine;
  const effects = () => [book.totals(), book.fixture(fixtureId), book.audit({ limit: 200 })];
  const before = structuredClone(effects());
  expect((await approve("/api/facts", body, approval)).status).toBe(200);
  expect(effects()).toEqual(before);
});

it("staff do not bet by the short way, the stream, a socket, a key, or a login without its second factor", async () => {
  const { node } = await startWithKey({ userId: "admin", role: "admin", scope: "bets" });
  const slip = { gameId: await node.openGame(), outcome: "opt1", stake: 100, odds: 2, accept: "any" };
  const origin = `127.0.0.1:${await node.port()}`;
  const stream = await openRequestStream(node);
  const staff = [
    TOKEN,
    await node.token("admin", "admin"),
    await node.token("olga", "operator"),
    await node.issuer.token("ann", "bettor", { staff: true }),
  ];
  for (const token of [...staff, await node.token("cy")]) {
    const isRefused = staff.includes(token);
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
    // The second bet finds the token cached.
    for (const key of [freshKey(), freshKey()]) {
      const init = {
        method: "POST",
        headers: { ...headers, "idempotency-key": key },
        body: JSON.stringify(slip),
      };
      expect((await testFetch(`http://${origin}/api/bets`, init)).status).toBe(isRefused ? 403 : 201);
    }
    const streamed = await stream.send("/api/bets", slip, headers);
    expect(streamed.status).toBe(isRefused ? 403 : 201);

    const socket = new WebSocket(`ws://${origin}/ws`);
    onTestFinished(() => socket.terminate());
    socket.on("open", () => socket.send(JSON.stringify({ type: "authenticate", token })));
    for await (const [bytes] of on(socket, "message")) {
      const { type } = JSON.parse(String(bytes)) as { type: string };
      if (type === "authenticated")
        socket.send(JSON.stringify({ type: "placeBet", requestId: freshKey(), ...slip }));
      if (type.startsWith("bet")) break;
    }
  }
  expect(node.node.services.machine.book.bets().items.map(({ userId }) => userId)).toEqual(
    Array(4).fill("cy"),
  );
});

it("a bet and a multiple show the key that placed them, to their owner and to support", async () => {
  const { node, day, approve } = await startWithKey({ userId: "cy", role: "bettor", scope: "bets" });
  const fund = ["/api/admin/multiples/fund", { amount: 100_000, reason: "A fund" }] as const;
  await approve(...fund, (await day.admin("POST", ...fund)).body["approval"]);
  const games = [(await day.open()).result, (await day.open({ participants: ["A", "B"] })).result];
  const bet = { gameId: games[0], outcome: "opt1", stake: 100, odds: 1.95 };
  const multiple = {
    stake: 100,
    legs: games.map((gameId) => ({ picks: [{ gameId, outcome: "opt1" }], odds: 1.95 })),
  };
  for (const [kind, body] of [
    ["bet", bet],
    ["multiple", multiple],
  ] as const) {
    const [path, key] = [`/api/${kind}s`, freshKey()];
    const placed = await node.post(path, body, { ...withKey, key });
    expect(placed.body[kind], placed.text).toMatchObject({ id: 1, keyId: "7" });
    expect((await node.post(path, body, { as: "cy", key })).body[kind]).toEqual(placed.body[kind]);
    expect((await node.post(path, body, { as: "cy" })).body[kind]).not.toHaveProperty("keyId");
    expect((await node.get(`${path}/1`, { as: "cy" })).body["keyId"]).toBe("7");
    expect((await node.get(`/api/admin/${kind}s/1`, { as: "sam", role: "support" })).body["keyId"]).toBe("7");
  }
});
