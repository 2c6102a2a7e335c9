// @module-tag feature
// Payments, the club's routes, limits of markets and reasons, as they are on the wire.
import { SYSTEM } from "@quorumbook/betting-core";
import { describe, expect, it, onTestFinished } from "vitest";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { expectProblem, freshKey, type MemoryNodeOptions, startMemoryNode } from "../support/memory-node.ts";

const reason = "A test";
const ann = () => ({ as: "ann", key: freshKey() });

async function open(rules: object, options: MemoryNodeOptions = {}) {
  const node = await startMemoryNode({ ...options, rules });
  onTestFinished(() => node.close());
  return { node, day: new MatchDay(node) };
}

describe("with a cashier", () => {
  it("the refusals of a withdrawal that is paid, or whose customer is in debt, name a step that works", async () => {
    const { node, day } = await open({ payments: "cashier", welcome: { amount: 0, stakeFirst: true } });
    const post = async (path: string, body: object) =>
      (await day.admin("POST", `/api/admin/payments${path}`, body)).body;
    await node.get("/api/balance", { as: "ann" });
    await post("", { userId: "ann", kind: "deposit", amount: 10_000, reference: "in" });
    await node.post("/api/withdrawals", { amount: 500 }, ann());
    await post("/2/confirm", { reference: "sent" });
    expect((await post("/2/fail", { reason }))["detail"]).toContain("payment fail 2 --returned");
    expect(await post("/2/fail", { reason, returned: true })).toMatchObject({ balance: 10_000 });

    await node.post("/api/withdrawals", { amount: 500 }, ann());
    await post("", { userId: "ann", kind: "chargeback", amount: 9_800, reference: "back" });
    expect(await post("/3/claim", {})).toMatchObject({
      code: "customer_in_debt",
      detail: expect.stringContaining("payment fail ID"),
    });
    expect(await post("/3/fail", { reason })).toMatchObject({ balance: 200 });
  });

  it("a deposit waits, and its reference moves money once", async () => {
    const { node, day } = await open({ payments: "cashier" }, { payUrl: "https://pay.example/{id}" });
    expect((await node.get("/api/rules")).body).toMatchObject({
      payments: "cashier",
      payUrl: "https://pay.example/{id}",
    });
    const asked = await node.post("/api/deposits", { amount: 500 }, ann());
    const payment = {
      id: 1,
      userId: "ann",
      kind: "deposit",
      amount: 500,
      state: "requested",
      reference: null,
      decidedAt: null,
      reason: null,
    };
    expect([asked.status, asked.body]).toMatchObject([202, { payment, balance: 10_000 }]);
    expectProblem(await node.get("/api/payments/1", { as: "bob" }), 404, "payment_not_found");
    expectProblem(await node.post("/api/payments/1/cancel", {}, { as: "bob" }), 404, "payment_not_found");

    const confirm = (body: object) => node.post("/api/admin/payments/1/confirm", body, { as: "admin" });
    const first = await confirm({ reference: "psp-1", amount: 450 });
    expect(first.body).toMatchObject({ payment: { state: "confirmed", amount: 450 }, balance: 10_450 });
    expect((await confirm({ reference: "psp-1", amount: 450 })).body).toEqual(first.body);
    expect((await confirm({ reference: "psp-2" })).body).toMatchObject({
      status: 409,
      code: "payment_closed",
      state: "confirmed",
    });
    const entered = { userId: "ann", kind: "chargeback", amount: 450, reference: "psp-1" };
    expect((await day.admin("POST", "/api/admin/payments", entered)).body).toMatchObject({
      code: "reference_used",
      paymentId: 1,
    });
    expectProblem(
      await day.admin("POST", "/api/admin/payments", { ...entered, userId: "nobody", reference: "psp-3" }),
      404,
      "not_found",
    );
    expect((await day.admin("POST", "/api/admin/payments", { ...entered, reference: "psp-3" })).status).toBe(
      201,
    );
    expect((await day.admin("GET", "/api/admin/book")).body).toMatchObject({
      deposits: 450,
      chargebacks: 450,
      held: 0,
    });
  });

  it("the list of waiting payments is a queue, and a customer may not have too many", async () => {
    const { node, day } = await open({ payments: "cashier" });
    for (let count = 0; count < 10; count++) await node.post("/api/deposits", { amount: 1 }, ann());
    expectProblem(await node.post("/api/deposits", { amount: 1 }, ann()), 422, "too_many_payments");
    await node.post("/api/payments/5/cancel", undefined, { as: "ann" });
    const page = await day.admin("GET", "/api/admin/payments?state=requested&limit=2&cursor=3");
    expect(page.body).toMatchObject({ items: [{ id: 4 }, { id: 6 }], nextCursor: "6" });
    expect((await node.get("/api/payments?limit=1", { as: "ann" })).body).toMatchObject({
      items: [{ id: 10 }],
    });
  });

  it("a repeat finds its first answer after the rule has changed", async () => {
    const { node } = await open({});
    // Only the previous release takes these changes.
    const change = (payments: "cashier" | "self") =>
      node.log.submit({ type: "setRules", actor: SYSTEM, payments, reason });
    const [before, after] = [ann(), ann()];
    const moved = await node.post("/api/deposits", { amount: 7 }, before);
    await change("cashier");
    const requested = await node.post("/api/deposits", { amount: 7 }, after);
    expect((await node.post("/api/deposits", { amount: 7 }, before)).body).toEqual(moved.body);
    await change("self");
    expect((await node.post("/api/deposits", { amount: 7 }, after)).body).toEqual(requested.body);
    expectProblem(await node.post("/api/deposits", { amount: 8 }, after), 409, "idempotency_conflict");
  });

  it("a second person for the bankroll also guards payments and the rules", async () => {
    const { day } = await open({}, { secondPerson: ["bankroll"] });
    const entered = { userId: "admin", kind: "deposit", amount: 1, reference: "r" };
    expectProblem(await day.admin("POST", "/api/admin/payments", entered), 403, "second_person_required");
    for (const change of [{ payments: "self" }, { allowance: null }, { table: true }])
      expectProblem(
        await day.admin("PUT", "/api/admin/rules", { ...change, reason }),
        403,
        "second_person_required",
      );
  });
});

it("a club has a table, an allowance, and results by week and by day", async () => {
  const { node, day } = await open({ payments: "none", allowance: { amount: 10_000, everyDays: 7 } });
  const { path, result } = await day.open();
  await day.bet("ann", result, "opt2");
  await day.bet("bob", result);
  await day.pass(HOUR);
  await day.admin("POST", `${path}/facts`, { facts: { state: "final", score: [1, 0] } });
  const today = day.time().slice(0, 10);

  expectProblem(await node.get("/api/table", { as: "ann" }), 404, "not_found");
  await day.admin("PUT", "/api/admin/rules", { table: true, reason });
  const own = { rank: 2, userId: "ann", result: -1_000, staked: 1_000, bets: 1 };
  expect((await node.get(`/api/table?from=${today}&limit=1`, { as: "ann" })).body).toEqual({
    items: [{ rank: 1, userId: "bob", result: 950, staked: 1_000, bets: 1 }],
    nextCursor: "1",
    own,
  });
  expect((await node.get(`/api/table?to=${today}`, { as: "ann" })).body).toMatchObject({
    items: [],
    own: { rank: null },
  });
  expectProblem(await node.get("/api/table?from=2027-02-30", { as: "ann" }), 400, "invalid_request");

  const { items: weeks } = (await node.get("/api/results?weeks=2", { as: "ann" })).body as {
    items: [{ week: string }];
  };
  expect(weeks).toMatchObject([{ result: -1_000, bets: 1 }, { bets: 0 }]);
  expect(new Date(weeks[0].week).getUTCDay()).toBe(1);
  expect((await day.admin("GET", "/api/admin/results")).body).toMatchObject({
    result: 50,
    items: [{ day: today, matches: [{ name: "Arsenal – Chelsea", result: 50, bets: 2 }] }],
  });
  expectProblem(
    await day.admin("GET", "/api/admin/results?from=2027-01-01&to=2027-04-03"),
    400,
    "invalid_request",
  );

  expect((await node.post("/api/allowance", undefined, { as: "ann" })).body).toMatchObject({
    amount: 1_000,
    balance: 10_000,
  });
  expectProblem(await node.post("/api/allowance", undefined, { as: "ann" }), 409, "allowance_not_due");
  await day.admin("PUT", "/api/admin/rules", { allowance: null, reason });
  expectProblem(await node.post("/api/allowance", undefined, { as: "ann" }), 404, "not_found");
});

it("in play a sale waits, and a bet that is refused after waiting stays listed", async () => {
  const { node, day } = await open({});
  const { path, result } = await day.open({ inPlay: true, delayMs: 5_000 });
  await day.bet("ann", result);
  await day.kickOff(path);
  const { body: quote } = await node.get("/api/bets/1/cash-out", { as: "ann" });
  expect(quote).toMatchObject({ delayMs: 5_000 });
  const sale = { price: quote["price"] };
  expectProblem(await node.post("/api/bets/1/cash-out", sale, ann()), 422, "no_cash_out");
  const asked = ann();
  const sell = () => node.post("/api/bets/1/cash-out", { ...sale, wait: true }, asked);
  expect(await sell()).toMatchObject({ status: 202, body: { waiting: { betId: 1 } } });
  await day.pass(5_000);
  expect(await sell()).toMatchObject({
    status: 200,
    body: { bet: { status: "cashedOut", payout: sale.price } },
  });

  for (let count = 0; count < 20; count++) await day.bet("ann", result, "opt1", 100);
  expectProblem(await day.bet("ann", result, "opt1", 100), 422, "too_many_waiting");
  await day.admin("POST", `${path}/suspend`, {});
  await day.pass(5_000);
  const { body } = await node.get("/api/bets/refused", { as: "ann" });
  expect((body["items"] as object[])[19]).toMatchObject({
    gameId: result,
    stake: 100,
    odds: 1.95,
    code: "betting_closed",
  });
  expect((await day.admin("GET", "/api/admin/users/ann/bets/refused")).body).toEqual(body);
});

it("a correction has a dry run or a preview, and only its public reason reaches the customer", async () => {
  const { node, day } = await open({});
  const { path, result, total } = await day.open();
  const span = { from: day.time(-HOUR), reason: "Secret", publicReason: "After the goal" };
  await day.bet("ann", total);
  await day.bet("ann", result);
  const dryRun = await day.admin("POST", `/api/games/${total}/void-bets?dryRun=true`, span);
  expect(dryRun.body).toMatchObject({ voided: 1, refunded: 1_000, betIds: [1], excess: 0 });
  expect((await day.admin("POST", `/api/games/${total}/void-bets`, span)).body).toEqual({
    voided: 1,
    refunded: 1_000,
  });
  await day.pass(HOUR);
  await day.admin("POST", `${path}/facts`, { facts: { state: "final", score: [1, 0] } });
  const facts = { state: "final", score: [1, 1] };
  expect((await day.admin("POST", `${path}/facts/preview`, { facts })).body).toMatchObject({
    takenBack: 1_950,
    takenFrom: 1,
  });
  await day.admin("POST", `${path}/facts`, { facts, reason: "Secret", publicReason: "It ended 1–1" });
  const bets = await node.get("/api/bets", { as: "ann" });
  expect(bets.body["items"]).toMatchObject([
    { corrections: [{ amount: -1_950, reason: "It ended 1–1" }] },
    { corrections: [{ amount: 1_000, reason: "After the goal" }] },
  ]);
  expect(bets.text).not.toContain("Secret");
});

it("a trader moves the limit of a match, but not below a margin", async () => {
  const { day } = await open({ verifiedOnly: true });
  const { path, result, total } = await day.open();
  expectProblem(await day.bet("ann", total), 403, "not_verified");
  expectProblem(
    await day.admin("PUT", `${path}/limit`, { marginMax: 49_999, reason }),
    400,
    "invalid_request",
  );
  expect((await day.admin("PUT", `${path}/limit`, { marginMax: 60_000, reason })).body).toEqual({
    marginMax: 60_000,
    gameIds: [result, total],
  });
  expect((await day.admin("GET", `/api/admin/games/${total}/exposure`)).body).toMatchObject({
    margin: 5_000,
    marginMax: 60_000,
  });
});

it("the inbox names a customer who falls into debt while their withdrawals wait", async () => {
  const { node, day } = await open({ payments: "cashier" });
  const inbox = async () => (await day.admin("GET", "/api/admin/inbox")).body;
  const enter = (kind: string, amount: number) =>
    day.admin("POST", "/api/admin/payments", { userId: "ann", kind, amount, reference: kind });
  await node.get("/api/balance", { as: "ann" });
  await enter("deposit", 20_000);
  for (const amount of [8_000, 12_000]) await node.post("/api/withdrawals", { amount }, ann());
  expect(await inbox()).not.toHaveProperty("debtors");
  await enter("chargeback", 10_300);
  expect(await inbox()).toMatchObject({ debtors: [{ userId: "ann", debt: 300 }] });
});

it("a new customer waits in the inbox until an admin decides, and the bulletin has each decision once", async () => {
  const listedUsers = { staff: ["admin"], disabled: ["eve"] };
  const { node, day } = await open({ payments: "cashier" }, { listedUsers });
  const waiting = async () =>
    ((await day.admin("GET", "/api/admin/inbox")).body as { unverified?: unknown }).unverified;
  const decisions = async (after: number) =>
    (
      (await day.admin("GET", `/api/admin/bulletin?decisionsAfter=${after}`)).body as {
        decisions: { id: number }[];
      }
    ).decisions;
  const setTerms = (user: string, terms: object) =>
    day.admin("PUT", `/api/admin/users/${user}/terms`, { ...terms, reason });
  for (const as of ["ann", "admin", "eve", "bob"]) await node.get("/api/balance", { as });
  expect(await waiting()).toBeUndefined();
  await day.admin("PUT", "/api/admin/rules", { verifiedOnly: true, reason });
  await setTerms("ann", { stakeMax: 900 });
  expect(await waiting()).toMatchObject([{ userId: "bob" }, { userId: "ann" }]);
  await setTerms("ann", { verified: true });
  await setTerms("ann", { stakeMax: 800 });
  await setTerms("bob", { verified: false });
  expect(await waiting()).toBeUndefined();

  await day.admin("POST", "/api/admin/payments", {
    userId: "ann",
    kind: "deposit",
    amount: 900,
    reference: "in",
  });
  for (const amount of [200, 300, 400]) await node.post("/api/withdrawals", { amount }, ann());
  await day.admin("POST", "/api/admin/payments/2/confirm", { reference: "out" });
  await day.admin("POST", "/api/admin/payments/3/fail", { reason });
  const all = await decisions(0);
  expect(all).toMatchObject([
    { userId: "ann", kind: "verified" },
    { userId: "bob", kind: "notVerified" },
    { userId: "ann", kind: "withdrawalPaid", amount: 200 },
    { userId: "ann", kind: "withdrawalFailed", amount: 300 },
  ]);
  expect(await decisions(all[2]!.id)).toEqual(all.slice(3));
});
