// The node's end of the stream of requests. Whatever it answers, fastify's routes answer the same, to the byte.
import { hash } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:net";
import { REQUEST_STREAM } from "@quorumbook/server-kit";
import { assertDenied, assertNo, testFetch } from "@quorumbook/test-support";
import { expect, it, onTestFinished, vi } from "vitest";
import type { RouteTable } from "../../../src/http/route-table.ts";
import { openRequestStream } from "../../support/request-stream.ts";
import { MatchDay } from "../../support/match-day.ts";
import { freshKey, type MemoryNodeOptions, startMemoryNode } from "../../support/memory-node.ts";

const KEY = `qbk_${"k".repeat(43)}`;
const SALE = { price: 1, accept: "any" };

async function openBook(options: MemoryNodeOptions = {}, fields: object = {}) {
  const node = await startMemoryNode({ rules: {}, ...options });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  await day.admin("POST", "/api/admin/multiples/fund", { amount: 1_000_000, reason: "A fund" });
  const open = async (home: string) =>
    (await day.open({ participants: [home, `${home} II`], ...fields })).result;
  const games = [await open("Köln"), await open("Łódź")];
  const bet = { gameId: games[0], outcome: "opt1", stake: 100, odds: 1.95, accept: "any" };
  const multiple = {
    stake: 100,
    legs: games.map((gameId) => ({ picks: [{ gameId, outcome: "opt1" }], odds: 1.95 })),
  };
  const as = async (user: string, role?: string) => ({
    authorization: `Bearer ${await node.token(user, role)}`,
  });
  return { node, bet, multiple, as, stream: await openRequestStream(node) };
}

type Book = Awaited<ReturnType<typeof openBook>>;

/** Sends each request to one book on the stream, and to its twin by fastify. */
function toBoth(streamed: Book, asked: Book) {
  const comparable = (headers: object) => ({
    ...headers,
    date: 0,
    connection: 0,
    "book-id": "book-id" in headers,
  });
  return async (path: string, body: object, user = "ann", key = freshKey()) => {
    const common = { "idempotency-key": key, "x-request-id": "one" };
    const fast = await streamed.stream.send(path, body, { ...common, ...(await streamed.as(user)) });
    const slow = await asked.node.call("POST", path, { as: user, body, headers: common });
    // Every bet is Ann's.
    if (user !== "ann") for (const { status } of [fast, slow]) assertDenied(status, 404, `${user}'s ${path}`);
    expect([fast.status, fast.text]).toEqual([slow.status, slow.text]);
    const texts = Object.entries(slow.headers).map(([name, value]) => [name, String(value as unknown)]);
    expect(comparable(fast.headers)).toEqual(comparable(Object.fromEntries(texts) as object));
    return fast.status;
  };
}

it("a new customer's bets, multiples and sales get fastify's answers, and so do their repeats and refusals", async () => {
  const [streamed, asked] = [await openBook(), await openBook()];
  const both = toBoth(streamed, asked);
  const { bet, multiple } = streamed;
  const requests: [string, object, number, string?][] = [
    ["/api/bets", bet, 201],
    ["/api/bets", { ...bet, stake: 1e9 }, 422],
    ["/api/bets", { ...bet, odds: 1.23456 }, 400],
    ["/api/bets", { ...bet, accept: "exact", minOdds: 1.5 }, 400],
    ["/api/multiples", multiple, 201],
    ["/api/multiples", { ...multiple, stake: 1e9 }, 422],
    ["/api/bets/1/cash-out", SALE, 404, "bob"],
    ["/api/multiples/1/cash-out", SALE, 404, "bob"],
    ["/api/bets/999999999999999/cash-out", SALE, 404],
    ["/api/bets/1/cash-out", { price: 1e6 }, 409],
    ["/api/bets/1/cash-out", SALE, 200],
    ["/api/multiples/1/cash-out", SALE, 200],
    ["/api/multiples/1/cash-out", SALE, 409],
  ];
  for (const [path, body, status, user] of requests) {
    const key = freshKey();
    expect([path, await both(path, body, user, key), await both(path, body, user, key)]).toEqual([
      path,
      status,
      status,
    ]);
  }
  for (const code of ["no_leader", "overloaded", "outcome_unknown"] as const) {
    for (const { node } of [streamed, asked]) node.log.failNext({ code });
    expect(await both("/api/multiples", multiple)).toBe(503);
  }
});

it("bets and multiples wait in play as on fastify's routes", async () => {
  const inPlay = { inPlay: true, delayMs: 5_000, startsAt: "2026-11-22T11:59:00Z" };
  const streamed = await openBook({}, inPlay);
  const both = toBoth(streamed, await openBook({}, inPlay));
  expect([await both("/api/bets", streamed.bet), await both("/api/multiples", streamed.multiple)]).toEqual([
    202, 202,
  ]);
});

it("sales count against their own, lower rate", async () => {
  const { stream, as } = await openBook({ rateLimit: 0.02 });
  const ann = await as("ann");
  const sell = async () => (await stream.send("/api/bets/1/cash-out", SALE, ann)).status;
  expect([await sell(), await sell(), await sell()]).toEqual([404, 404, 429]);
});

it("an unusual request is handed back, and changes nothing", async () => {
  const { node, stream, bet, as } = await openBook();
  const ann = await as("ann");
  const digest = node.digest();
  const unusual: Parameters<typeof stream.send>[] = [
    ["/api/bets", bet, { ...ann, "content-type": "text/plain" }],
    ["/api/bets/%/cash-out", SALE, ann],
    ["/api/nothing", bet, ann],
    ["/memberz", {}, ann],
  ];
  for (const request of unusual)
    expect((await stream.send(...request)).status, JSON.stringify(request)).toBe(0);
  expect(node.digest()).toBe(digest);
});

it("a token's signature is checked once, and its revocation and its end at each use", async () => {
  const { node, stream, bet, as } = await openBook();
  const { tokens, rates } = node.node.services;
  const checks = vi.spyOn(rates, "takeTokenCheck");
  const ann = await as("ann");
  const place = async () => (await stream.send("/api/bets", bet, ann)).status;
  expect(await place()).toBe(201);
  node.advance(14 * 60_000);
  expect(await place()).toBe(201);
  const revoked = vi.spyOn(tokens, "isRevoked").mockReturnValue(true);
  assertDenied(await place(), 401);
  revoked.mockRestore();
  expect(checks.mock.calls).toEqual([["192.0.2.1"]]);
  node.advance(60_000);
  const refused = await stream.send("/api/bets", bet, ann);
  const asked = await node.post("/api/bets", bet, { headers: ann });
  for (const { status } of [refused, asked]) assertDenied(status, 401);
  expect([refused.status, refused.text, refused.headers["www-authenticate"]]).toEqual([
    401,
    asked.text,
    asked.headers["www-authenticate"],
  ]);
});

it("checks of tokens count against the customer's address, and not against the entry point's", async () => {
  const { stream, bet, as } = await openBook({ rateLimit: 0.005 });
  const statuses = new Set<number>();
  for (let count = 0; count < 12; count += 1)
    statuses.add((await stream.send("/api/bets", bet, { authorization: "Bearer a.b.c" })).status);
  assertNo("wrongly granted access", () => expect(statuses).not.toContain(201));
  expect([...statuses]).toEqual([401, 429]);
  expect((await stream.send("/api/bets", bet, await as("ann"), "192.0.2.2")).status).toBe(201);
});

it.each([
  ["bets", 201, 1],
  ["read", 403, 1],
])("a known key with the scope %s gets %i, and %i use is counted", async (scope, status, uses) => {
  const expiresAt = Date.parse("2026-11-23T12:00:00Z");
  const keys = [
    { keyHash: hash("sha256", KEY), id: 7, name: "Bot", expiresAt, userId: "cy", role: "bettor", scope },
  ];
  const { node, stream, bet } = await openBook({ keys });
  const headers = { authorization: `Bearer ${KEY}` };
  const first = await stream.send("/api/bets", bet, headers);
  if (status === 403) assertDenied(first.status, status);
  expect(first.status).toBe(status);
  const use = vi.spyOn(node.node.services.programKeys, "use");
  const answer = await stream.send("/api/bets", bet, headers);
  if (status === 403) assertDenied(answer.status, status);
  expect([answer.status, use.mock.calls.length]).toEqual([status, uses]);
  expect(answer.text.includes('"keyId":"7"')).toBe(status === 201);
  expect(answer.headers["book-key-ends"]).toBe(status === 201 ? "2026-11-23T12:00:00.000Z" : undefined);
});

it("a slow bet delays no other, and a stopping node answers it before its last word", async () => {
  const node = await startMemoryNode();
  const bet = { gameId: await node.openGame(), outcome: "opt1", stake: 100, odds: 1.01, accept: "any" };
  const ann = { authorization: `Bearer ${await node.token("ann")}` };
  const stream = await openRequestStream(node);
  await stream.send("/api/bets", bet, ann);
  const submit = node.log.submit.bind(node.log);
  const letGo = Promise.withResolvers<void>();
  vi.spyOn(node.log, "submit").mockImplementation(async (command) => {
    if (command.type === "placeBet" && command.stake === 200) await letGo.promise;
    return await submit(command);
  });
  void stream.send("/api/bets", { ...bet, stake: 200 }, ann);
  await stream.send("/api/bets", bet, ann);
  const stopped = node.close();
  await expect.poll(() => node.node.app.server.listening).toBe(false);
  await stream.send("/api/bets", bet, ann);
  letGo.resolve();
  await Promise.all([stopped, stream.closed]);
  expect(stream.frames.map(({ number, status }) => `${number}: ${status}`)).toEqual([
    "1: 201",
    "3: 201",
    "4: 0",
    "2: 201",
    "0: 0",
  ]);
});

it.each([
  ["a line that is no bet", "[1]\n"],
  ["a line without an end", "x".repeat(REQUEST_STREAM.lineLengthMax + 1)],
])("%s ends its stream, and no other", async (_name, text) => {
  const { node, stream, bet, as } = await openBook();
  const broken = await openRequestStream(node);
  broken.socket.write(text);
  await broken.closed;
  expect((await stream.send("/api/bets", bet, await as("ann"))).status).toBe(201);
});

it("the node is no tunnel, and its probe says whether it leads", async () => {
  const { node } = await openBook();
  const socket = connect(await node.port(), "127.0.0.1").resume();
  socket.write("CONNECT requests:2 HTTP/1.1\r\nHost: node\r\n\r\n");
  await once(socket, "close");
  expect(socket.bytesRead).toBe(0);
  const term = async () =>
    (await testFetch(`http://127.0.0.1:${await node.port()}/readyz`)).headers.get(REQUEST_STREAM.header);
  expect(await term()).toBe("1");
  node.log.lead(false);
  expect(await term()).toBe("0");
});

it.each(["mockReturnValue", "mockResolvedValue"] as const)(
  "a rush of long answers (%s) is handed back once the stream is full",
  async (answerWith) => {
    const { node, stream } = await openBook();
    const { route } = node.node.app.getDecorator<RouteTable>("routeTable").find("GET", "/api/games")!;
    vi.spyOn(route, "handle")[answerWith]("x".repeat(1 << 20));
    const read = async () => (await stream.ask("GET", "/api/games", {})).status;
    stream.socket.cork();
    const rush = Promise.all(Array.from({ length: 600 }, read));
    stream.socket.uncork();
    const served = (await rush).filter((status) => status === 200).length;
    expect([served > 0, served < 100, await read()]).toEqual([true, true, 200]);
  },
);
