// @module-tag feature
import { minorUnits, SYSTEM } from "@quorumbook/betting-core";
import { describe, expect, it } from "vitest";
import { cashierBook } from "../support/cashier-book.ts";

const NO_GIFT = { amount: minorUnits(0), stakeFirst: true };
const CASHIER = { payments: "cashier", welcome: NO_GIFT } as const;
const reason = "A test";

describe.each([9, 10])("at version %i", (version) => {
  it("of two people who claim a withdrawal at once, one may pay, until an admin releases it", async () => {
    const book = await cashierBook({ version, rules: CASHIER });
    await book.deposit("ann", 300);
    const id = await book.withdraw("ann", 300);
    const people = ["admin", "deputy"] as const;
    const answers = await Promise.all(people.map((who) => book.decide(who, "claim", id)));
    expect(new Set(answers)).toEqual(new Set(["ok", "payment_claimed"]));
    const [first, second] = answers[0] === "ok" ? people : (["deputy", "admin"] as const);
    expect(await book.inbox()).toMatchObject({ payments: [{ id, claimedBy: first }] });
    expect(await book.decide(first, "claim", id)).toBe("ok");
    expect(await book.decide(second, "fail", id, { reason })).toBe("payment_claimed");
    await book.release(id);
    expect(await book.decide(second, "claim", id)).toBe("ok");
    expect(await book.decide(first, "claim", id)).toBe("payment_claimed");
    expect(await book.decide(second, "fail", id, { reason })).toBe("ok");
  });

  it("no program gets a disabled customer's withdrawal until it is released, also if she is enabled again", async () => {
    const book = await cashierBook({ version, rules: CASHIER });
    for (const name of ["ann", "bob"]) await book.deposit(name, 300);
    const [stolen, honest] = [await book.withdraw("ann", 100), await book.withdraw("bob", 100)];
    book.disabled.push("ann");
    expect(await book.offered()).toEqual([honest]);
    expect(await book.decide("program", "claim", stolen)).toBe("review_required");
    const entered = { userId: "ann", kind: "withdrawal", amount: 50, reference: "out" };
    expect((await book.ask("program", "POST", "payments", entered)).body["code"]).toBe("review_required");
    await book.placeHolds();
    book.disabled.pop();
    expect(await book.offered()).toEqual([honest]);
    expect(await book.inbox()).toMatchObject({
      payments: [{ id: stolen, heldFor: "disabled" }, { id: honest }],
    });
    book.disabled.push("ann");
    expect(await book.release(stolen)).toBe("ok");
    await book.placeHolds();
    expect(await book.decide("program", "claim", stolen)).toBe("ok");
  });

  it("a customer's first withdrawal after play money waits for an admin, and a declined one clears nothing", async () => {
    const past = [
      { type: "deposit", actor: "ann", amount: 5_000 },
      { type: "setRules", actor: SYSTEM, payments: "cashier", reason },
    ];
    const book = await cashierBook({ version, rules: { welcome: NO_GIFT }, past });
    for (const name of ["ann", "bob"]) await book.deposit(name, 300);
    const [declined, honest] = [await book.withdraw("ann", 100), await book.withdraw("bob", 100)];
    expect(await book.offered()).toEqual([honest]);
    expect(await book.decide("admin", "claim", declined)).toBe("review_required");
    await book.placeHolds();
    expect(await book.decide("admin", "fail", declined, { reason })).toBe("ok");
    const reviewed = await book.withdraw("ann", 100);
    expect(await book.decide("program", "claim", reviewed)).toBe("review_required");
    await book.release(reviewed);
    expect(await book.decide("program", "claim", reviewed)).toBe("ok");
    await book.decide("program", "confirm", reviewed, { reference: "out" });
    expect(await book.decide("program", "claim", await book.withdraw("ann", 100))).toBe("ok");
  });

  it("what a gift has won waits for an admin, until its owner has deposited", async () => {
    const welcome = { amount: minorUnits(1_000), stakeFirst: true };
    const book = await cashierBook({ version, rules: { ...CASHIER, welcome } });
    const gameId = await book.node.openGame(["Yes", "No"], { odds: [1.9, 1.9] });
    await book.node.post("/api/bets", { gameId, outcome: "opt1", stake: 1_000, odds: 1.9 }, { as: "ann" });
    await book.node.post(`/api/games/${gameId}/close`, {}, { as: "admin" });
    await book.node.post(`/api/games/${gameId}/settle`, { winner: "opt1" }, { as: "admin" });
    const id = await book.withdraw("ann", 900);
    expect(await book.decide("program", "claim", id)).toBe("review_required");
    expect(await book.inbox()).toMatchObject({ payments: [{ id, heldFor: "gift" }] });
    await book.deposit("ann", 100);
    expect(await book.decide("program", "claim", await book.withdraw("ann", 900))).toBe("ok");
  });

  it("a program whose customer is disabled after its claim is told a step that works", async () => {
    const book = await cashierBook({ version, rules: CASHIER });
    await book.deposit("ann", 300);
    const [declined, paid] = [await book.withdraw("ann", 100), await book.withdraw("ann", 100)];
    for (const id of [declined, paid]) await book.decide("program", "claim", id);
    book.disabled.push("ann");
    const { body } = await book.ask("program", "POST", `payments/${paid}/claim`, {});
    expect(body["detail"]).toMatch(/enable the account again, or .* despite the claim/);
    expect(await book.decide("admin", "fail", declined, { reason, despiteClaim: true })).toBe("ok");
    book.disabled.pop();
    expect(await book.decide("program", "claim", paid)).toBe("ok");
  });

  it("a key's claim passes to another key only once the first has ended", async () => {
    const book = await cashierBook({ version, rules: CASHIER });
    await book.deposit("ann", 300);
    const id = await book.withdraw("ann", 300);
    const programs = ["program", "otherProgram"] as const;
    const answers = await Promise.all(programs.map((who) => book.decide(who, "claim", id)));
    expect(new Set(answers)).toEqual(new Set(["ok", "payment_claimed"]));
    const [first, second] = answers[0] === "ok" ? programs : (["otherProgram", "program"] as const);
    expect(await book.decide(second, "claim", id)).toBe("payment_claimed");
    expect(await book.decide(first, "claim", id)).toBe("ok");
    book.keys.splice(programs.indexOf(first), 1);
    expect(await book.decide(second, "claim", id)).toBe("ok");
  });
});

it("no program gets a claim that names no key, as those of version 8, but one can still settle it", async () => {
  const book = await cashierBook({ version: 9, rules: CASHIER });
  await book.deposit("ann", 300);
  const paymentId = await book.withdraw("ann", 300);
  await book.services.gateway.submit({ type: "claimPayment", actor: SYSTEM, paymentId, by: "cashier" });
  for (const who of ["program", "otherProgram", "admin"] as const)
    expect(await book.decide(who, "claim", paymentId)).toBe("payment_claimed");
  expect(await book.decide("program", "confirm", paymentId, { reference: "out" })).toBe("ok");
});
