// examples/cashier beside a restored book.
import { assertNo, freePort } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";
import {
  cashierNode,
  KEY,
  OLD,
} from "../../../packages/node-server/test/integration/payments/cashier-node.ts";
import { Provider, SECRET } from "../../trials/burn/payments/provider.ts";
import { startCashier } from "./start-cashier.ts";

it("a customer cannot withdraw again what a lost payout is still bringing them", async () => {
  const { node, admin, balanceOf } = await cashierNode({ isRestored: true });
  const port = await freePort();
  const provider = new Provider(`http://127.0.0.1:${port}/webhook`, () => 0.9);
  onTestFinished(() => provider.close());
  const pending = { kind: "payout", state: "pending", orderedBy: "old", amount: 5_000 } as const;
  provider.ledger.push(
    // This one needs a person, and must not keep the others waiting.
    { ...pending, reference: "po-5", lastingId: `${OLD}-5`, userId: "nobody" },
    { ...pending, reference: "po-6", lastingId: `${OLD}-6`, userId: "bob" },
  );
  expect((await node.post("/api/withdrawals", { amount: 5_000 }, { as: "bob" })).status).toBe(202);
  const { lacksUntil } = (await admin("restore")).body["restore"] as { lacksUntil: string };
  const compared = await admin("payments/reconcile", {
    statement: "id,type,amount\nin-2,deposit,50.00",
    period: { until: lacksUntil },
  });
  expect(compared.body["hold"]).toBeNull();

  const env = {
    QUORUMBOOK_URL: `http://127.0.0.1:${await node.port()}`,
    QUORUMBOOK_KEY: KEY,
    PROVIDER_URL: `${await provider.listen()}/new`,
    WEBHOOK_SECRET: SECRET,
    CASHIER_PORT: String(port),
  };
  const cashier = await startCashier(env);
  const sentTo = () =>
    provider.ledger.filter(({ orderedBy }) => orderedBy === "new").map(({ userId }) => userId);

  const isBobDecided = () =>
    cashier.err.includes("of customer bob waits: customer_in_debt") || sentTo().includes("bob");
  await cashier.waitFor("has dealt with both withdrawals", () => isBobDecided() && sentTo().length > 0);
  assertNo("lost or doubled write", () => expect(sentTo()).toEqual(["ann"]));
  expect(cashier.err).toContain("Payout po-5 needs a person");
  assertNo("lost or doubled write", () => expect(balanceOf("bob")).toBe(-5_000));
});
