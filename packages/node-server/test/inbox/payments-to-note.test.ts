// @module-tag feature
// What the lists of work say about deposits that must go back, and about withdrawals of disabled customers.
import { expect, test, vi } from "vitest";
import { cashierNode, OLD } from "../integration/payments/cashier-node.ts";

type Node = Awaited<ReturnType<typeof cashierNode>>;

test.each<[string, (node: Node, lastingId: string) => Promise<unknown>]>([
  ["by hand", ({ admin }) => admin("payments/4/confirm", { reference: "in-4" })],
  [
    "by a report",
    ({ cashier }, lastingId) =>
      cashier("payments/report", {
        lastingId,
        userId: "bob",
        kind: "deposit",
        amount: 2_000,
        reference: "in-4",
        status: "done",
      }),
  ],
  [
    "by a statement",
    async ({ admin }, lastingId) => {
      const { body } = await admin("payments/reconcile", {
        statement: `id,amount,type,lastingId\nin-4,20.00,deposit,${lastingId}\n`,
      });
      expect(body["differences"]).toMatchObject([{ verdict: "confirmed", breach: "excluded" }]);
    },
  ],
  [
    "after a restore has lost it",
    ({ cashier }) =>
      cashier("payments/report", {
        lastingId: `${OLD}-9`,
        userId: "bob",
        kind: "deposit",
        amount: 2_000,
        reference: "in-4",
        status: "done",
      }),
  ],
])("an excluded customer's deposit that arrives %s is in the inbox and in their file", async (_, arrive) => {
  const node = await cashierNode({ isRestored: true });
  const { admin } = node;
  expect((await admin("users/bob/break", { until: "2030-01-01T00:00:00Z", reason: "Asked" })).status).toBe(
    200,
  );
  expect((await admin("inbox")).body).not.toHaveProperty("payBack");
  await arrive(node, `${OLD}-4`);
  expect((await admin("inbox")).body["payBack"]).toMatchObject([
    { payment: { reference: "in-4", breach: "excluded" }, due: 2_000 },
  ]);
  expect((await admin("users/bob")).body["payBack"]).toBe(2_000);
});

test("staff see that a withdrawal's owner is disabled, and a program does not get it, also while auth-server is away", async () => {
  const disabled: string[] = [];
  const { admin, cashier } = await cashierNode({ listedUsers: { disabled } });
  const marks = async () =>
    [
      ((await admin("payouts")).body["items"] as object[])[0],
      ((await admin("payments?state=requested")).body["items"] as object[])[0],
      (await admin("payments/3")).body,
      ((await admin("inbox")).body["payments"] as object[])[0],
    ].map((payment) => (payment as { customerDisabled?: true }).customerDisabled ?? false);
  expect(await marks()).toEqual([false, false, false, false]);
  disabled.push("ann", "bob");
  expect(await marks()).toEqual([true, true, true, true]);
  expect((await admin("payments/4")).body).not.toHaveProperty("customerDisabled");
  disabled.length = 0;
  expect(await marks()).toEqual([false, false, false, false]);
  disabled.push("ann");
  expect((await cashier("payments/3/claim", {})).body["code"]).toBe("review_required");

  const asked = vi.spyOn(disabled, "map").mockImplementation(() => {
    throw new Error("auth-server is away");
  });
  expect((await admin("payouts")).body["items"]).toMatchObject([{ customerDisabled: true }]);
  expect((await cashier("payouts")).body["items"]).toEqual([]);
  expect(asked).toHaveBeenCalledTimes(1);
});
