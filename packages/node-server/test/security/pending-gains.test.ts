// @module-tag feature
// Gains of cash-outs in a book with two admins and the rule `pendingMoney`.
import { hash } from "node:crypto";
import { OWN_FEEDS_KEY } from "@quorumbook/server-kit";
import { expect, it, onTestFinished } from "vitest";
import type { InboxAnswer } from "../../src/features/inbox/contract.ts";
import { MatchDay } from "../support/match-day.ts";
import { startMemoryNode } from "../support/memory-node.ts";

const BOB = { as: "bob", role: "admin" } as const;
const APPROVE = "/api/admin/gains/approve";

async function start(options: { saleGainMax?: number } = {}) {
  const secondPerson = ["settle", "void", "bankroll"] as const;
  const node = await startMemoryNode({ secondPerson, rules: { pendingMoney: true }, ...options });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  /** The admin offers a friend a wrong price, and the friend cashes out at a gain of over half the default limit. */
  const rig = async (friend: string) => {
    const { result } = await day.open({ markets: [{ type: "bothScore", pricing: { odds: [20, 1.01] } }] });
    const { bet } = (await day.bet(friend, result, "opt1", 10_000)).body as { bet: { id: number } };
    await day.admin("PUT", `/api/games/${result}/prices`, { odds: [1.01, 20] });
    return await node.post(`/api/bets/${bet.id}/cash-out`, { price: 1, accept: "any" }, { as: friend });
  };
  const inbox = async (who: object = BOB) => (await node.get("/api/admin/inbox", who)).body as InboxAnswer;
  const approval = async () => {
    const { gains = [] } = await inbox();
    return { userIds: gains.map(({ userId }) => userId), upTo: Math.max(...gains.map(({ upTo }) => upTo)) };
  };
  const reasonsOf = async (as: string) => {
    const { pending } = (await node.get("/api/balance", { as })).body as {
      pending: { parts: { reason: string }[] };
    };
    return pending.parts.map(({ reason }) => reason);
  };
  return { node, day, rig, inbox, approval, reasonsOf };
}

it("a cash-out beyond the limit is paid, and its gain waits until an admin without a hand in it approves", async () => {
  const { node, day, rig, inbox, approval, reasonsOf } = await start();
  expect((await inbox()).gains).toBeUndefined();
  expect([(await rig("cy")).status, (await rig("di")).status]).toEqual([200, 200]);
  expect([await reasonsOf("cy"), await reasonsOf("di")]).toEqual([["result"], ["approval"]]);
  expect((await inbox()).gains).toMatchObject([
    { userId: "di", gains: [{ betId: 2, waits: true, pricedBy: ["admin"] }] },
    { userId: "cy", waiting: 0 },
  ]);
  expect((await inbox({ as: "tina", role: "trader" })).gains).toBeUndefined();
  const { total } = await day.open();
  const staked = await day.bet("di", total, "opt1", 10_001);
  expect(staked.body).toMatchObject({ code: "insufficient_balance", unapproved: expect.any(Number) });

  const body = await approval();
  expect((await day.admin("POST", APPROVE, body)).body["code"]).toBe("second_person_required");
  expect((await node.post(APPROVE, { ...body, upTo: 1e9 }, BOB)).body["code"]).toBe("invalid_request");
  expect((await node.post(APPROVE, body, BOB)).body).toEqual({ changed: true });
  expect((await node.get("/api/admin/gains", BOB)).body).toEqual({
    limit: 200_000,
    allowed: 0,
    customers: [],
  });
  expect(await reasonsOf("di")).toEqual(["result"]);
});

it.each([
  { isOwnFeed: true, feedAccounts: ["ann"] },
  { isOwnFeed: undefined, feedAccounts: [] },
])("the mark $isOwnFeed tells the server's own feed, and not its key's name", async (key) => {
  const token = `qbk_${"k".repeat(43)}`;
  const owned = { id: 7, name: OWN_FEEDS_KEY, userId: "ann", role: "admin", scope: "feed", expiresAt: 9e12 };
  const keys = [{ ...owned, keyHash: hash("sha256", token), isOwnFeed: key.isOwnFeed }];
  const node = await startMemoryNode({ rules: { pendingMoney: true }, keys });
  onTestFinished(() => node.close());
  const report = { body: {}, headers: { authorization: `Bearer ${token}` } };
  expect((await node.call("PUT", "/api/feeds/league", report)).status).toBe(200);
  expect(node.node.services.machine.book.gains.watch().feedAccounts).toEqual(key.feedAccounts);
});

it("a bound that the operator has set still refuses", async () => {
  const { rig } = await start({ saleGainMax: 200_000 });
  await rig("cy");
  expect((await rig("di")).body["code"]).toBe("no_cash_out");
});

it.each([1, 2])("a win at odds that a trader has moved waits for %i of the admins", async (admins) => {
  const node = await startMemoryNode({
    secondPerson: admins === 2 ? ["bankroll"] : [],
    rules: { reviewGains: true },
  });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const { result } = await day.open({ markets: [{ type: "bothScore", pricing: { odds: [1.9, 1.9] } }] });
  await node.call("PUT", `/api/games/${result}/prices`, {
    body: { odds: [6, 1.1] },
    as: "tina",
    role: "trader",
  });
  await day.bet("cy", result, "opt1", 10_000);
  await day.admin("POST", `/api/games/${result}/close`, {});
  await day.admin("POST", `/api/games/${result}/settle`, { winner: "opt1" });
  const pending = async () => (await node.get("/api/balance", { as: "cy" })).body["pending"];
  expect(await pending()).toEqual({ amount: 50_000, parts: [{ reason: "approval", amount: 50_000 }] });
  const { gains = [] } = (await node.get("/api/admin/inbox", BOB)).body as InboxAnswer;
  const movedOdds = { gameId: result, odds: 6, usual: 1.9 };
  expect(gains).toMatchObject([{ userId: "cy", gains: [{ pricedBy: ["admin", "tina"], movedOdds }] }]);
  expect((await node.get("/metrics")).text).toMatch(/^quorumbook_book_customers_awaiting_approval\S* 1$/m);

  const body = { userIds: ["cy"], upTo: gains[0]!.upTo };
  const first = (await node.post(APPROVE, body, BOB)).body;
  expect(first["code"]).toBe(admins === 2 ? "second_person_required" : undefined);
  if (admins === 2)
    await node.post(APPROVE, body, {
      as: "eve",
      role: "admin",
      headers: { "book-approval": first["approval"] as string },
    });
  expect(await pending()).toBeUndefined();
});

it("a withdrawal that only a waiting gain stops is given no other reason", async () => {
  const node = await startMemoryNode({ rules: { reviewGains: true } });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const { result } = await day.open({ markets: [{ type: "bothScore", pricing: { odds: [6, 1.1] } }] });
  await day.bet("cy", result, "opt1", 10_000);
  await day.admin("PUT", `/api/games/${result}/prices`, { odds: [1.9, 1.9] });
  await day.admin("POST", `/api/games/${result}/close`, {});
  await day.admin("POST", `/api/games/${result}/settle`, { winner: "opt1" });
  const { body } = await node.post("/api/withdrawals", { amount: 10_001 }, { as: "cy" });
  expect(body["detail"]).toBe("The balance is 60000. Gains of 50000 wait for approval.");
});
