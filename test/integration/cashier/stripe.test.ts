// examples/cashier with Stripe's library, between a restored book and a mock of Stripe.
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { assertDenied, assertNo, freePort, newFolder, testFetch } from "@quorumbook/test-support";
import { expect, it, onTestFinished } from "vitest";
import { KEY } from "../../../packages/node-server/test/integration/payments/cashier-node.ts";
import { restored } from "../../../packages/node-server/test/reconciliation/restored.ts";
import { STRIPE_KEY, StripeMock, WEBHOOK_SECRET } from "./stripe-mock.ts";
import { startCashier } from "./start-cashier.ts";

/** Ann has 70.00 and Bob 50.00. Her withdrawal 3 of 30.00 and his deposit 4 of 20.00 wait. */
async function start() {
  const book = await restored();
  const accountsFile = join(newFolder(), "accounts.json");
  await writeFile(accountsFile, "{}");
  const port = await freePort();
  const stripe = new StripeMock(`http://127.0.0.1:${port}/webhook`);
  onTestFinished(() => stripe.close());
  const env = {
    CASHIER_PROVIDER: "stripe",
    CASHIER_PORT: String(port),
    QUORUMBOOK_URL: `http://127.0.0.1:${await book.node.port()}`,
    QUORUMBOOK_KEY: KEY,
    // The library sends all its requests there.
    PROVIDER_URL: await stripe.listen(),
    STRIPE_KEY,
    WEBHOOK_SECRET,
    STRIPE_ACCOUNTS: accountsFile,
    RETURN_URL: "http://127.0.0.1/account",
  };
  const cashier = await startCashier(env);
  const pageOf = async (id: number) =>
    (await testFetch(`http://127.0.0.1:${port}/pay?payment=${id}`, { redirect: "manual" })).headers.get(
      "location",
    )!;
  return { ...book, stripe, accountsFile, pageOf, complaints: () => cashier.err };
}

it("deposits, refunds and disputes move once in any order, and Stripe's statement agrees with them", async () => {
  const { stripe, pageOf, balanceOf, node, admin, enter } = await start();
  const page = await pageOf(4);
  expect(await pageOf(4)).toBe(page);
  const charge = stripe.pay(page);
  for (const wrong of [{ secret: "whsec_other" }, { ageSeconds: 600 }])
    assertDenied(await stripe.send("charge.succeeded", charge, wrong), 401, JSON.stringify(wrong));
  expect([
    await stripe.send("charge.succeeded", { ...charge, currency: "czk" }),
    await stripe.send("charge.succeeded", { ...charge, captured: false }),
    await stripe.send("charge.succeeded", { ...charge, metadata: {} }),
    await stripe.send("customer.created", { id: "cus_1" }),
    balanceOf("bob"),
  ]).toEqual([503, 204, 204, 204, 5_000]);

  const refund = stripe.refund(charge, 500);
  const { withdrawn, win } = stripe.dispute(charge, 1_500);
  const steps = [
    // The refund overtakes its charge, and an old event hides that the second refund has failed.
    ["refund.created", refund, 6_500],
    ["charge.succeeded", charge, 6_500],
    ["refund.created", { ...stripe.refund(charge, 100, "failed"), status: "succeeded" }, 6_500],
    ["charge.dispute.funds_withdrawn", withdrawn, 5_000],
    ["charge.dispute.funds_reinstated", win(), 6_500],
  ] as const;
  for (const [type, object, balance] of steps) {
    expect(await stripe.send(type, object), type).toBe(204);
    assertNo("lost or doubled write", () => expect(balanceOf("bob"), type).toBe(balance));
  }
  for (const [type, object] of steps.toReversed()) await stripe.send(type, object);
  assertNo("lost or doubled write", () => expect(balanceOf("bob")).toBe(6_500));

  const { id } = (await node.post("/api/deposits", { amount: 900 }, { as: "bob" })).body["payment"] as {
    id: number;
  };
  await stripe.send("checkout.session.expired", stripe.session(await pageOf(id)));
  expect((await admin(`payments/${id}`)).body).toMatchObject({ state: "failed" });

  const statement = `${stripe.statement()}\ntxn_old,charge,in-2,50.00,0.25,eur,`;
  expect(await enter(statement)).toMatchObject({ agreeing: 5, verdicts: [], hold: null });
  // Another book has lost all of this. Only the dispute that was won needs a person there.
  expect(await (await restored()).enter(statement)).toMatchObject({
    verdicts: [
      `${charge.id} confirmed`,
      `${refund.id} entered`,
      `${withdrawn.id} entered`,
      expect.stringContaining("has returned"),
    ],
  });
});

it("a withdrawal waits for the customer's account, is sent once although its answer is lost, and can come back", async () => {
  const { stripe, accountsFile, complaints, admin, balanceOf } = await start();
  await admin("payments/reconcile", { accept: "Nothing is lost" });
  await expect.poll(complaints).toContain("has no connected account for this customer");
  stripe.losesAnswer = true;
  await writeFile(accountsFile, '{ "ann": "acct_ann" }');
  const state = async () => (await admin("payments/3")).body["state"];
  await expect.poll(state).toBe("confirmed");
  assertNo("lost or doubled write", () =>
    expect(stripe.transfers).toMatchObject([{ amount: 3_000, currency: "eur", destination: "acct_ann" }]),
  );

  const [sent] = stripe.transfers;
  expect([
    await stripe.send("transfer.reversed", { ...sent, amount_reversed: 1_000 }),
    balanceOf("ann"),
    await stripe.send("transfer.reversed", { ...sent, amount_reversed: 3_000, reversed: true }),
    await stripe.send("transfer.created", { ...sent }),
  ]).toEqual([503, 7_000, 204, 204]);
  assertNo("lost or doubled write", () => expect(balanceOf("ann")).toBe(10_000));
});

it("a failed attempt ends no deposit, and a dispute gives back only what Stripe has returned", async () => {
  const { stripe, pageOf, balanceOf, admin } = await start();
  const charge = stripe.pay(await pageOf(4));
  const stateAfterFailure = async (type: string) => {
    await stripe.send("charge.failed", {
      ...charge,
      id: `py_${type}`,
      amount: 2_000,
      payment_method_details: { type },
    });
    return (await admin("payments/4")).body["state"];
  };
  expect([await stateAfterFailure("p24"), await stateAfterFailure("sepa_debit")]).toEqual([
    "requested",
    "failed",
  ]);
  await stripe.send("refund.created", stripe.refund(charge, 500));
  const { withdrawn, win } = stripe.dispute(charge, 2_000);
  await stripe.send("charge.dispute.funds_withdrawn", withdrawn);
  expect([
    await stripe.send("charge.dispute.funds_reinstated", win(12_000, "czk")),
    balanceOf("bob"),
  ]).toEqual([503, 4_500]);
  expect([await stripe.send("charge.dispute.funds_reinstated", win(500)), balanceOf("bob")]).toEqual([
    204, 5_000,
  ]);
});
