// @module-tag feature
// The list of changes over REST, and the staff's list of bets.
import { hash } from "node:crypto";
import { expect, it, onTestFinished } from "vitest";
import { paced } from "../../../betting-core/test/fixtures.ts";
import { ChangesPage } from "../../src/features/changes/schemas.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { conforms, expectProblem, type MemoryNodeOptions, startMemoryNode } from "../support/memory-node.ts";

const PATH = "/api/admin/changes";
const SECRET = "a reason that only staff may read";

async function open(options: MemoryNodeOptions = {}) {
  const node = await startMemoryNode(options);
  onTestFinished(() => node.close());
  const read = async (query = "") => {
    const { body } = await node.get(`${PATH}?${query}`, { as: "admin" });
    conforms(ChangesPage, body);
    return body;
  };
  return { node, day: new MatchDay(node), read };
}

it("tells a day in the units of the API, without reasons, references or breaks", async () => {
  const { node, day, read } = await open({
    rules: { payments: "cashier", welcome: { amount: 0, stakeFirst: false } } as never,
  });
  await day.admin("POST", "/api/admin/multiples/fund", { amount: 1_000_000, reason: SECRET });
  const [{ path, result }, other] = [await day.open(), await day.open({ participants: ["Leeds", "Hull"] })];
  await node.get("/api/balance", { as: "ann" });
  await day.admin("POST", "/api/admin/payments", {
    userId: "ann",
    kind: "deposit",
    amount: 5_000,
    reference: SECRET,
  });
  await day.bet("ann", result);
  const legs = [result, other.result].map((gameId) => ({ picks: [{ gameId, outcome: "opt1" }], odds: 1.95 }));
  await node.post("/api/multiples", { stake: 100, legs }, { as: "ann" });
  await day.admin("POST", "/api/admin/users/ann/break", { until: day.time(48 * HOUR), reason: SECRET });
  await day.pass(3 * HOUR);
  await day.admin("POST", `${path}/facts`, { facts: { state: "final", score: [0, 1] } });
  await node.catchUp();
  await day.admin("POST", `${path}/facts`, {
    facts: { state: "final", score: [2, 1] },
    reason: SECRET,
    publicReason: SECRET,
  });
  await node.catchUp();

  const { items } = await read();
  expect(items.slice(2)).toMatchObject([
    { type: "deposit", money: { userId: "ann", amount: 5_000, balance: 5_000 }, payment: { id: 1 } },
    {
      type: "betPlaced",
      money: { amount: -1_000, openStakeChange: 1_000 },
      bet: { id: 1, fixtureId: 1, outcome: "opt1", odds: 1.95 },
    },
    { type: "multiplePlaced", multiple: { id: 1, stake: 100, legs } },
    { type: "betSettled", money: { amount: 0, openStakeChange: -1_000 }, bet: { status: "lost" } },
    { type: "fixtureResult", fixture: { id: 1, facts: { state: "final", score: [0, 1] } } },
    { type: "multiplePaid", money: { amount: 0, openStakeChange: -100 } },
    { type: "betCorrected", money: { amount: 1_950, balance: 5_850 }, bet: { status: "won" } },
    { type: "fixtureResult", fixture: { facts: { score: [2, 1] } } },
    { type: "multipleCorrected", money: { openStakeChange: 100 } },
  ]);
  expect(JSON.stringify(items)).not.toMatch(/reason|break/i);
  const bookId = node.node.services.bookId!;
  expect(new Set(items.map(({ id }) => id).filter((id) => id.startsWith(bookId))).size).toBe(items.length);
  for (const [at, { cursor }] of items.entries())
    expect((await read(`cursor=${cursor}&limit=2`)).items).toEqual(items.slice(at + 1, at + 3));
});

it("waits for news, but not for an entry that brings none", async () => {
  const { node, day, read } = await open();
  const game = await node.openGame();
  const { items, nextCursor } = await read("cursor=now");
  expect(items).toEqual([]);
  const waiting = read(`cursor=${nextCursor}&wait=4`);
  await day.admin("POST", `/api/games/${game}/suspend`, {});
  await new Promise((resolve) => setTimeout(resolve, 120));
  await day.admin("POST", `/api/games/${game}/void`, {});
  const news = await waiting;
  expect(news.items).toMatchObject([{ type: "gameVoided" }]);
  expect(await read(`cursor=${news.nextCursor}`)).toEqual({
    items: [],
    nextCursor: news.nextCursor,
    hasMore: false,
  });
});

it("refuses a cursor that is malformed, made up, or of another book", async () => {
  const { node } = await open();
  await node.openGame();
  const ask = (cursor: string) => node.get(`${PATH}?cursor=${cursor}`, { as: "admin" });
  const bookId = node.node.services.bookId!;
  for (const cursor of ["17", `${bookId}-m1`, `${bookId}-1-99-0`, `${bookId}-1-0-99`])
    expectProblem(await ask(cursor), 400, "invalid_request");
  const foreign = await ask(`${"0".repeat(16)}-1-1-1`);
  expectProblem(foreign, 409, "cursor_outdated");
  expect(foreign.body).toMatchObject({ fromIndex: 0, cursor: `${bookId}-0-0-0` });
});

it("is open to an admin's key of the scope read or games, and to no customer's", async () => {
  const keys = [
    ["admin", "read", 200],
    ["admin", "games", 200],
    ["admin", "feed", 403],
    ["bettor", "read", 403],
  ] as const;
  const keyOf = (at: number) => `qbk_${String(at).repeat(43)}`;
  const { node } = await open({
    keys: keys.map(([role, scope], at) => ({
      keyHash: hash("sha256", keyOf(at)),
      userId: role,
      role,
      scope,
      expiresAt: 9e12,
    })),
  });
  for (const [at, [, , status]] of keys.entries())
    expect((await node.get(PATH, { headers: { authorization: `Bearer ${keyOf(at)}` } })).status).toBe(status);
});

it("the staff's list of bets is narrowed by time and status", async () => {
  const { node, day } = await open();
  const games = [await node.openGame(), await node.openGame()];
  const times: string[] = [];
  for (let bet = 0; bet < 6; bet++) {
    times.push(day.time());
    await day.bet(bet < 3 ? "ann" : "bob", games[bet % 2]!, "opt1", 100);
    node.advance(1);
  }
  await day.admin("POST", `/api/games/${games[0]}/void`, {});
  const ids = async (query: string) => {
    const { body } = await node.get(`/api/admin/bets?${query}`, { as: "admin" });
    return [...(body["items"] as { id: number }[]).map(({ id }) => id), body["nextCursor"]];
  };
  expect(await ids(`from=${times[1]}&to=${times[4]}`)).toEqual([4, 3, 2, null]);
  expect(await ids(`from=${times[1]}&status=void`)).toEqual([5, 3, null]);
  expect(await ids(`from=${times[1]}&status=open&userId=ann`)).toEqual([2, null]);
  expect(await ids(`from=${times[4]}&limit=2`)).toEqual([6, 5, null]);
  expectProblem(await node.get("/api/admin/bets?from=yesterday", { as: "admin" }), 400, "invalid_request");
});

it("says in a linearizable read that a result is still being paid, and holds the empty page", async () => {
  const { node, day, read } = await open();
  const { path, result } = await day.open();
  await day.bet("ann", result);
  await day.pass(3 * HOUR);
  const { nextCursor } = await read("cursor=now");
  paced(node.node.services.machine.book, 0);
  await day.admin("POST", `${path}/facts`, { facts: { state: "final", score: [0, 1] } });
  const [consistent, began] = [`cursor=${nextCursor}&consistency=linearizable`, performance.now()];
  expect(await read(consistent)).toMatchObject({ items: [], hasMore: true });
  expect(performance.now() - began).toBeGreaterThan(900);
  expect(await read(`cursor=${nextCursor}`)).toMatchObject({ items: [], hasMore: false });
  paced(node.node.services.machine.book, 10);
  await node.catchUp();
  const page = await read(consistent);
  expect([page["items"][0]?.type, page["hasMore"]]).toEqual(["betSettled", false]);
});
