// @module-tag feature
import { minorUnits, SYSTEM } from "@quorumbook/betting-core";
import { lackingRules } from "@quorumbook/betting-core/internal";
import { expect, it } from "vitest";
import { cashierBook } from "../support/cashier-book.ts";

const CASHIER = { payments: "cashier", welcome: { amount: minorUnits(0), stakeFirst: true } } as const;
const ANN = { actor: SYSTEM, userId: "ann" };
const entered = (kind: string, amount: number) => ({
  type: "enterPayment",
  ...ANN,
  kind,
  amount,
  reference: kind,
});
const withdrawal = (amount: number) => ({ type: "requestPayment", actor: "ann", kind: "withdrawal", amount });
const FUNDED = [{ type: "openAccount", actor: "ann" }, entered("deposit", 300)];

/** A book of version 8 with that past, after this release has taken it to version 9. */
async function olderBook(rules: object = {}, past: readonly object[] = []) {
  const book = await cashierBook({ version: 8, rules: { ...CASHIER, ...rules }, past });
  const state = () => book.services.machine.book;
  await book.services.upgrade.job.run(new AbortController().signal);
  await book.node.catchUp();
  return {
    ...book,
    state,
    unprotected: () => lackingRules(state().rules()).flatMap(({ name, isPolicy }) => (isPolicy ? [] : name)),
  };
}

it("an older book gets the rules that protect money in one entry, and keeps its figures and policies", async () => {
  const own = { confirmResults: "person", reviewProfit: { personMax: 7, weekMax: 8 } };
  const book = await olderBook({ ...own, holdSaleGains: true, reviewGains: true });
  expect(book.unprotected()).toEqual([]);
  expect(book.state().rules()).toMatchObject({
    ...own,
    version: 9,
    holdSaleGains: false,
    reviewGains: false,
  });
  expect(book.state().rules().verifiedOnly).toBeUndefined();
  expect(book.state().guards().revision).toBe(0);
  expect(
    book
      .state()
      .audit()
      .items.filter(({ action }) => action === "setRules"),
  ).toHaveLength(1);
  expect(((await book.inbox())["newRules"] as string[]).join("\n")).toMatch(
    /payoutsByClaim: .*ask the provider.*\n[^]*sure win.*new prices[^]*can go on hold.*release it/,
  );
  await book.setRules({ payoutsByClaim: false });
  const left = ((await book.inbox())["newRules"] as string[]).join("\n");
  expect([left.includes("risk:"), left.includes("payoutsByClaim:")]).toEqual([true, false]);
});

it("a rule that was turned off, before the upgrade or after it, stays off", async () => {
  const off = { type: "setRules", actor: SYSTEM, inPlay: null, reviewProfit: null, reason: "Not for us" };
  const book = await olderBook({ inPlay: {}, reviewProfit: {}, linkAccounts: false }, [off]);
  await book.setRules({ risk: null, payoutsByClaim: false, confirmResults: "oneSource" });
  await book.services.upgrade.job.run(new AbortController().signal);
  expect(book.unprotected()).toEqual([
    "reviewProfit",
    "risk",
    "inPlay",
    "payoutsByClaim",
    "confirmResults",
    "linkAccounts",
  ]);
});

it("the withdrawals that waited count as possibly sent, and a program's confirmation is still booked", async () => {
  const book = await olderBook({}, [...FUNDED, withdrawal(100), withdrawal(100)]);
  const [sent, unsent] = [2, 3];
  const later = await book.withdraw("ann", 100);
  for (const who of ["admin", "program"] as const)
    expect(await book.decide(who, "claim", sent)).toBe("payment_claimed");
  expect(await book.decide("admin", "fail", sent, { reason: "Too slow" })).toBe("payment_claimed");
  expect(await book.decide("program", "confirm", sent, { reference: "out" })).toBe("ok");
  expect(await book.inbox()).toMatchObject({ payments: [{ id: unsent, heldFor: "upgrade" }, { id: later }] });
  expect(await book.offered()).toEqual([later]);
  await book.release(unsent);
  expect(await book.decide("program", "claim", unsent)).toBe("ok");
});

it("a withdrawal that nobody could claim during the upgrade is held once its customer's debt is paid", async () => {
  const book = await olderBook({}, [...FUNDED, withdrawal(300), entered("chargeback", 300)]);
  const id = 2;
  expect(await book.decide("admin", "fail", id, { reason: "In debt" })).toBe("payment_claimed");
  await book.deposit("ann", 300);
  expect(await book.offered()).toEqual([]);
  expect(await book.decide("admin", "claim", id)).toBe("payment_claimed");
  await book.placeHolds();
  expect(await book.inbox()).toMatchObject({
    payments: [{ id, heldFor: "upgrade", claim: { by: "person" } }],
  });
  await book.release(id);
  expect(await book.decide("program", "claim", id)).toBe("ok");
});

it("a book that began at version 9 keeps the rules that it was opened with", async () => {
  const book = await cashierBook({ version: 9, rules: CASHIER });
  const before = book.services.machine.book.rules();
  expect(lackingRules(before).length).toBeGreaterThan(0);
  await book.services.upgrade.job.run(new AbortController().signal);
  expect(book.services.machine.book.rules()).toEqual(before);
});

it.each([5, 8])("a book of version %i that is raised by hand gets the rules too", async (version) => {
  const book = await cashierBook({ version, rules: CASHIER });
  const raising = book.node.post("/api/cluster/version", { version: 9 }, { as: "admin" });
  await expect.poll(() => book.services.machine.logVersion).toBeGreaterThanOrEqual(8);
  await book.node.catchUp();
  expect((await raising).status).toBe(200);
  expect(book.services.machine.book.rules().payoutsByClaim).toBe(true);
});
