// @module-tag feature
// Payments under review, as admins, a cashier's key and the customer meet them.
import { hash } from "node:crypto";
import { minorUnits } from "@quorumbook/betting-core";
import { expect, it, onTestFinished } from "vitest";
import { startMemoryNode } from "../support/memory-node.ts";

const TOKEN = `qbk_${"c".repeat(43)}`;
const [ADMIN, ANN, KEY] = [{ as: "admin" }, { as: "ann" }, { headers: { authorization: `Bearer ${TOKEN}` } }];
const reason = "A test";

/** Ann's gift of 600.00 is profit. Two admins are asked for by the word that has least to do with payments. */
async function start() {
  const node = await startMemoryNode({
    secondPerson: ["void"],
    rules: {
      payments: "cashier",
      reviewProfit: {},
      welcome: { amount: minorUnits(60_000), stakeFirst: false },
    },
    keys: [
      {
        id: 1,
        name: "Cashier",
        scope: "cashier",
        keyHash: hash("sha256", TOKEN),
        userId: "admin",
        role: "admin",
        expiresAt: 9e12,
      },
    ],
  });
  onTestFinished(() => node.close());
  return { node, inbox: async () => (await node.get("/api/admin/inbox", ADMIN)).body };
}

it("no cashier is offered a withdrawal until two admins have reviewed it", async () => {
  const { node, inbox } = await start();
  const asked = await node.post("/api/withdrawals", { amount: 50_001 }, ANN);
  expect(asked.body).toMatchObject({ payment: { state: "requested", underReview: true } });
  const offered = async () => [
    (await node.get("/api/admin/payments?state=requested", KEY)).body["items"],
    (await node.get("/api/admin/payouts", KEY)).body["items"],
    (await node.get("/api/admin/payments/1", KEY)).status,
    (await node.post("/api/admin/payments/1/claim", {}, KEY)).status,
  ];
  expect(await offered()).toEqual([[], [], 404, 409]);
  expect(await inbox()).toMatchObject({ payments: [], reviews: [{ profit: 50_001 }] });
  expect((await node.get("/api/admin/reviews/1", ADMIN)).body).toMatchObject({ given: 60_000, matches: [] });

  const approve = (profit: number, caller: object) =>
    node.post("/api/admin/reviews/approve", { reviews: [{ paymentId: 1, profit }] }, caller);
  expect((await approve(50_002, ADMIN)).body).toMatchObject({ code: "review_changed" });
  const { body } = await approve(50_001, ADMIN);
  expect(body).toMatchObject({ code: "second_person_required" });
  expect(await inbox()).not.toHaveProperty("reviews");
  await approve(50_001, { as: "bob", role: "admin", headers: { "book-approval": body["approval"] } });
  expect(await offered()).toMatchObject([[{ id: 1 }], [{ id: 1 }], 200, 200]);
});

it("one admin may tighten the rule, but not loosen it", async () => {
  const { node } = await start();
  const set = async (personMax: number) =>
    (await node.call("PUT", "/api/admin/rules", { ...ADMIN, body: { reviewProfit: { personMax }, reason } }))
      .status;
  expect([await set(100), await set(101)]).toEqual([200, 403]);
});

it("the failure of a credited deposit stays in the inbox until somebody decides it", async () => {
  const { node, inbox } = await start();
  await node.get("/api/balance", ANN);
  const deposit = { userId: "ann", kind: "deposit", amount: 700, reference: "py_1" };
  await node.post("/api/admin/payments", deposit, KEY);
  const report = () => node.post("/api/admin/payments/report", { ...deposit, status: "failed" }, KEY);
  await report();
  expect(await inbox()).toMatchObject({ failedDeposits: [{ id: 1, failedReference: "py_1" }] });
  await node.post("/api/admin/payments/1/decide-failure", { takeBack: true, reason }, ADMIN);
  expect((await report()).body).toMatchObject({ changed: false });
  expect(await inbox()).not.toHaveProperty("failedDeposits");
  expect((await node.get("/api/balance", ANN)).body).toMatchObject({ balance: 60_000 });
});

it("one admin cannot make a review look too late, by saying that the provider has the withdrawal", async () => {
  const { node, inbox } = await start();
  await node.post("/api/withdrawals", { amount: 1 }, ANN);
  await node.post("/api/withdrawals", { amount: 50_000 }, ANN);
  const claim = async (id: number) =>
    (await node.post(`/api/admin/payments/${id}/claim`, { providerReference: `po_${id}` }, ADMIN)).status;
  expect([await claim(1), await claim(2), await claim(3)]).toEqual([200, 403, 404]);
  expect(await inbox()).toMatchObject({ reviews: [{ isSent: false }] });
});

it("a cashier without claims is not offered a withdrawal that a chargeback has turned into profit", async () => {
  const { node, inbox } = await start();
  await node.get("/api/balance", ANN);
  const enter = (kind: string) =>
    node.post("/api/admin/payments", { userId: "ann", kind, amount: 60_000, reference: kind }, KEY);
  const offered = async () => (await node.get("/api/admin/payments?state=requested", KEY)).body["items"];
  await enter("deposit");
  await node.post("/api/withdrawals", { amount: 60_000 }, ANN);
  expect(await offered()).toHaveLength(1);
  expect((await enter("chargeback")).body).toMatchObject({ balance: 0 });
  expect(await offered()).toEqual([]);
  expect(await inbox()).toMatchObject({ reviews: [{ payment: { kind: "chargeback" }, profit: 60_000 }] });
  expect((await node.get("/api/admin/reviews/3", ADMIN)).body).toMatchObject({ given: 60_000 });
});
