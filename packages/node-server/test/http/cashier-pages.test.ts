// @module-tag feature
// An older cashier reads only the first page, so withdrawals that are hidden from it must take no room there.
import { expect, test } from "vitest";
import { cashierNode } from "../integration/payments/cashier-node.ts";

test.each([
  ["a debt", "payments", { userId: "ann", kind: "chargeback", amount: 10_000, reference: "back" }],
  ["a claim", "payments/3/claim", {}],
])("a withdrawal that %s hides does not block the next one", async (_, path, body) => {
  const { node, admin, cashier } = await cashierNode();
  await node.post("/api/withdrawals", { amount: 1 }, { as: "bob" });
  await admin(path, body);
  const first = "payments?state=requested&limit=2";
  expect((await cashier(first)).body).toMatchObject({ items: [{ id: 4 }, { id: 5 }], nextCursor: null });
  expect((await admin(first)).body).toMatchObject({ items: [{ id: 3 }, { id: 4 }] });
});
