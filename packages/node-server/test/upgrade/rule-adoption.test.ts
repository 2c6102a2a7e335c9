// @module-tag feature
import { minorUnits, SYSTEM } from "@quorumbook/betting-core";
import { lackingRules } from "@quorumbook/betting-core/internal";
import { expect, it } from "vitest";
import { RuleAdoption } from "../../src/features/upgrade/rule-adoption.ts";
import { cashierBook } from "../support/cashier-book.ts";

const CASHIER = { payments: "cashier", welcome: { amount: minorUnits(0), stakeFirst: true } } as const;
const HOUR = 3_600_000;

async function olderBook(rules: object = {}, past: readonly object[] = []) {
  const book = await cashierBook({ version: 8, rules: { ...CASHIER, ...rules }, past });
  const state = () => book.services.machine.book;
  return {
    ...book,
    state,
    /** As a new process does, which remembers nothing. */
    adopt: () => new RuleAdoption(book.services).look(),
    unprotected: () => lackingRules(state().rules()).flatMap(({ name, isPolicy }) => (isPolicy ? [] : name)),
  };
}

it("an older book gets the rules that protect money in one entry, and keeps its figures and policies", async () => {
  const own = { confirmResults: "person", reviewProfit: { personMax: 7, weekMax: 8 } };
  const book = await olderBook({ ...own, holdSaleGains: true, reviewGains: true });
  await book.services.upgrade.job.run(new AbortController().signal);
  expect(book.unprotected()).toEqual([]);
  expect(book.state().rules()).toMatchObject({
    ...own,
    version: 8,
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
    /payoutsByClaim: .*ask the provider/,
  );
  await book.setRules({ payoutsByClaim: false });
  const left = ((await book.inbox())["newRules"] as string[]).join("\n");
  expect([left.includes("risk:"), left.includes("payoutsByClaim:")]).toEqual([true, false]);
});

it("a rule that was turned off, before the upgrade or after it, stays off", async () => {
  const off = { type: "setRules", actor: SYSTEM, inPlay: null, reviewProfit: null, reason: "Not for us" };
  const book = await olderBook({ inPlay: {}, reviewProfit: {}, linkAccounts: false }, [off]);
  await book.adopt();
  await book.setRules({ risk: null, payoutsByClaim: false, confirmResults: "oneSource" });
  const { index } = book.state();
  await book.adopt();
  expect(book.state().index).toBe(index);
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
  const book = await olderBook();
  await book.deposit("ann", 300);
  const [sent, unsent] = [await book.withdraw("ann", 100), await book.withdraw("ann", 100)];
  await book.adopt();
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
  const book = await olderBook();
  await book.deposit("ann", 300);
  const id = await book.withdraw("ann", 300);
  await book.ask("admin", "POST", "payments", {
    userId: "ann",
    kind: "chargeback",
    amount: 300,
    reference: "back",
  });
  await book.adopt();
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

it.each(["the match ends", "a day passes", "the book is raised"])("inPlay waits until %s", async (event) => {
  const book = await olderBook();
  const kickOff = async (ref: string): Promise<void> => {
    const startsAt = new Date(book.node.log.now() + HOUR).toISOString();
    const markets = [{ type: "1x2", pricing: { odds: [2, 3.4, 3.6] } }];
    const fixture = {
      ref,
      competition: "Cup",
      participants: [`${ref}1`, `${ref}2`],
      startsAt,
      inPlay: true,
      markets,
    };
    await book.node.post("/api/fixtures", { fixtures: [fixture] }, { as: "admin" });
    book.node.advance(HOUR);
  };
  await kickOff("a");
  await book.adopt();
  expect(book.unprotected()).toEqual(["inPlay"]);
  if (event === "the match ends") {
    const facts = { state: "final", score: [1, 0], halfTime: [0, 0] };
    await book.node.post("/api/fixtures/1/facts", { facts }, { as: "admin" });
  } else if (event === "a day passes") {
    book.node.advance(23 * HOUR - 1);
    await kickOff("b");
    await book.adopt();
    expect(book.unprotected()).toEqual(["inPlay"]);
    book.node.advance(1);
  }
  await (event === "the book is raised"
    ? book.node.post("/api/cluster/version", { version: 9 }, { as: "admin" })
    : book.adopt());
  expect(book.unprotected()).toEqual([]);
});

it.each([
  [true, {}, true],
  [true, { membersOnly: false }, false],
  [undefined, {}, undefined],
])(
  "a rollback finds a private book private: restricted %s, rules %j",
  async (restricts, rules, membersOnly) => {
    const book = await olderBook(rules);
    if (restricts) book.node.restrictsSignUp = true;
    await book.node.port();
    await book.services.upgrade.job.run(new AbortController().signal);
    expect(book.state().rules().membersOnly).toBe(membersOnly);
  },
);
