// Who is shown a withdrawal, claims on the wire, and the cashier's reports.
import { once } from "node:events";
import { assertNo } from "@quorumbook/test-support";
import { describe, expect, it, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { type Answer, expectProblem } from "../../support/memory-node.ts";
import { cashierNode, KEY, OLD } from "./cashier-node.ts";

const reason = "A test";
const idsOf = ({ body }: Answer) => (body["items"] as { id: number }[]).map(({ id }) => id);
const WAITING = "payments?state=requested";

/** A cashier pays what it is shown, so it must see no payment but these. */
function expectShown(answer: Answer, ids: readonly number[]): void {
  const shown = idsOf(answer);
  assertNo("wrongly granted access", () => expect(shown.filter((id) => !ids.includes(id))).toEqual([]));
  expect(shown).toEqual(ids);
}

describe("a cashier that knows no claims", () => {
  it("sees a withdrawal until somebody claims it, and again after a release", async () => {
    const { admin, cashier } = await cashierNode();
    expect(idsOf(await cashier(WAITING))).toEqual([3, 4]);
    expect((await admin("payments/3/claim", {})).body).toMatchObject({
      payment: { state: "requested", claim: { by: "person", providerReference: null } },
    });
    expectShown(await cashier(WAITING), [4]);
    expect(idsOf(await admin(WAITING))).toEqual([3, 4]);
    expectProblem(await cashier("payments/3"), 404, "payment_not_found");
    expectProblem(await cashier("payments/3/claim", {}), 409, "payment_claimed");
    expectProblem(await cashier("payments/3/release", { reason }), 403, "forbidden");
    await admin("payments/3/release", { reason });
    expect((await cashier("payments/3")).status).toBe(200);
  });

  it("gets no withdrawal under the rule, in a list or on the socket", async () => {
    const { node, cashier } = await cashierNode({ rules: { payoutsByClaim: true } });
    const socket = new WebSocket(`ws://127.0.0.1:${await node.port()}/ws`);
    onTestFinished(() => socket.terminate());
    const heard: { type: string; payment?: { id: number; state: string } }[] = [];
    socket.on("message", (text: Buffer) => heard.push(JSON.parse(text.toString()) as never));
    await once(socket, "open");
    socket.send(JSON.stringify({ type: "authenticate", token: KEY }));
    await expect.poll(() => heard.at(-1)?.type, { interval: 2 }).toBe("authenticated");
    await node.post("/api/withdrawals", { amount: 1 }, { as: "ann" });
    expectShown(await cashier(WAITING), [4]);
    expectShown(await cashier("payouts"), [3, 5]);
    await cashier("payments/5/claim", {});
    await cashier("payments/5/confirm", { reference: "po-5" });
    await expect
      .poll(() => heard.flatMap(({ payment }) => payment?.state ?? []), { interval: 2 })
      .toEqual(["confirmed"]);
  });
});

it("a person decides a withdrawal until a cashier has claimed it", async () => {
  const { node, admin, cashier } = await cashierNode({ rules: { payoutsByClaim: true } });
  await node.post("/api/withdrawals", { amount: 1 }, { as: "ann" });
  expect((await admin("payments/5/fail", { reason })).status).toBe(200);
  expectProblem(await cashier("payments/5/claim", {}), 409, "payment_closed");
  expect((await cashier("payments/3/claim", {})).status).toBe(200);
  expectProblem(await admin("payments/3/fail", { reason }), 409, "payment_claimed");
  await admin("payments", { userId: "ann", kind: "chargeback", amount: 10_000, reference: "back" });
  expectProblem(await cashier("payments/3/claim", {}), 409, "customer_in_debt");
  expect((await admin("payments/3/fail", { reason, despiteClaim: true })).body["balance"]).toBe(0);
});

it("a restored book shows no cashier a withdrawal until it is compared, and then only by claim", async () => {
  const { node, admin, cashier } = await cashierNode({ isRestored: true });
  await node.post("/api/withdrawals", { amount: 1 }, { as: "ann" });
  const held = await cashier("payouts");
  expectShown(held, []);
  expect(held.body).toMatchObject({ hold: expect.stringContaining("reconcile") });
  expectShown(await cashier("payments"), [4, 2, 1]);
  expectProblem(await cashier("payments/5/claim", {}), 409, "payouts_held");
  const entered = { userId: "ann", kind: "withdrawal", amount: 1, reference: "cash" };
  expectProblem(await cashier("payments", entered), 409, "payouts_held");
  expectProblem(await cashier("payments/reconcile", { accept: reason }), 403, "forbidden");
  expect((await admin("restore")).body).toMatchObject({
    restore: {
      comparedAt: null,
      inDoubtCount: 1,
      inDoubt: [{ lastingId: `${OLD}-3`, claim: { by: "restore" } }],
    },
  });

  expect((await admin("payments/reconcile", { accept: reason })).body).toMatchObject({
    hold: null,
    warning: null,
  });
  expect([idsOf(await cashier(WAITING)), idsOf(await cashier("payouts"))]).toEqual([
    [4, 5],
    [3, 5],
  ]);
  expect((await admin("payments/5")).body["lastingId"]).toBe(`${node.node.services.bookId}-5`);
});

it("a node that cannot tell whether its book was replaced starts no payout, but answers a repeat", async () => {
  const { node, admin, cashier } = await cashierNode();
  const entered = { userId: "ann", kind: "withdrawal", amount: 1, reference: "cash" };
  await cashier("payments", entered);
  Object.defineProperty(node.node.services.succession, "storageFault", { value: "The store is down" });
  const held = await cashier("payouts");
  expectShown(held, []);
  expect(held.body).toMatchObject({ hold: expect.stringContaining("The store is down"), restoredAt: null });
  expectShown(await cashier(WAITING), [4]);
  expect(idsOf(await admin(WAITING))).toEqual([3, 4]);
  expectProblem(await cashier("payments/3/claim", {}), 409, "payouts_held");
  expectProblem(await cashier("payments", { ...entered, reference: "more" }), 409, "payouts_held");
  expect((await cashier("payments", entered)).status).toBe(201);
  expect((await cashier("payments/3/claim", { providerReference: "po" })).status).toBe(200);
});

describe("reports", () => {
  const payout = { lastingId: `${OLD}-3`, userId: "ann", kind: "withdrawal", amount: 3_000, reference: "po" };
  const deposit = { lastingId: `${OLD}-4`, userId: "bob", kind: "deposit", amount: 1_500, reference: "in" };
  const lost = { lastingId: `${OLD}-9` };

  it.each([
    ["a payout", payout, 7_000, 10_000],
    ["a lost payout", { ...payout, ...lost, amount: 8_000 }, -1_000, 7_000],
  ])("of %s give one result in any order and number", async (_name, movement, sent, returned) => {
    for (const [statuses, balance] of [
      ["pending pending done pending done", sent],
      ["done failed done failed pending", returned],
      ["failed done pending", returned],
    ] as const) {
      const { cashier, balanceOf } = await cashierNode({ isRestored: true });
      const report = (status: string) => cashier("payments/report", { ...movement, status });
      for (const status of statuses.split(" "))
        expect((await Promise.all([report(status), report(status)])).map((answer) => answer.status)).toEqual([
          200, 200,
        ]);
      assertNo("lost or doubled write", () => expect(balanceOf("ann"), statuses).toBe(balance));
    }
  });

  it.each([deposit, { ...deposit, ...lost }])(
    "credit each reference of $lastingId once",
    async (movement) => {
      const { cashier, balanceOf } = await cashierNode({ isRestored: true });
      const expectReport = async (status: string, isChange: boolean, balance: number, more = {}) => {
        const answer = await cashier("payments/report", { ...movement, status, ...more });
        expect(answer.status, answer.text).toBe(200);
        assertNo("lost or doubled write", () => expect(balanceOf("bob")).toBe(balance));
        expect(answer.body["changed"]).toBe(isChange);
      };
      await expectReport("pending", false, 5_000);
      await expectReport("failed", movement === deposit, 5_000, { reference: "declined" });
      await expectReport("done", true, 6_500);
      await expectReport("done", false, 6_500);
      // The failure of a credited deposit goes to the inbox once, and moves no money.
      await expectReport("failed", true, 6_500);
      await expectReport("failed", false, 6_500);
      const [twice, back] = [{ reference: "twice" }, { kind: "chargeback", reference: "back" }];
      await expectReport("done", true, 8_000, twice);
      await expectReport("done", false, 8_000, twice);
      await expectReport("done", true, 6_500, back);
      await expectReport("done", false, 6_500, back);
    },
  );

  it("that contradict the book change nothing", async () => {
    const { cashier, balanceOf } = await cashierNode({ isRestored: true });
    expect((await cashier("payments/report", { ...payout, status: "done" })).status).toBe(200);
    for (const [change, words] of [
      [{ userId: "bob" }, "for customer ann"],
      [{ amount: 1 }, "another amount"],
      [{ kind: "deposit" }, "as a withdrawal"],
      [{ reference: "po-again" }, "paid twice"],
      [{ reference: "po-again", status: "failed" }, "may not have failed"],
      [{ ...lost, reference: "new", userId: "nobody" }, "no customer"],
    ] as const) {
      const { body } = await cashier("payments/report", { ...payout, status: "done", ...change });
      expect(body).toMatchObject({ code: "payment_differs", detail: expect.stringContaining(words) });
    }
    assertNo("lost or doubled write", () =>
      expect([balanceOf("ann"), balanceOf("bob")]).toEqual([7_000, 5_000]),
    );
    const never = await (await cashierNode()).cashier("payments/report", { ...payout, status: "done" });
    expect(never.body["detail"]).toContain("never restored");
  });
});
