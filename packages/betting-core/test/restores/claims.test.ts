import { describe, expect, test } from "vitest";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { answerOf, command, deskWith, GIFT, reason } from "../contract/desk.ts";
import { START } from "../fixtures.ts";
import { atVersion, refused, restored, told } from "../rules/edges.ts";
import { A, ask, B, close, name, named } from "./restore-desk.ts";

const cashier = { paymentId: 1, by: "cashier" } as const;
const person = { paymentId: 1, by: "person" } as const;
const release = { paymentId: 1, reason };
const CLAIMED = { code: "payment_claimed" };

function waiting() {
  const desk = named();
  ask(desk);
  return desk;
}

describe("a claim", () => {
  test("leaves the withdrawal requested, and keeps its first time", async () => {
    const desk = waiting();
    expect(told(desk, "claimPayment", cashier)).toEqual(["paymentChanged"]);
    const row = { action: "claimPayment", userId: "alice", after: { paymentId: 1, by: "cashier" } };
    expect(desk.book.audit().items[0]).toMatchObject(row);
    desk.now += 5;
    expect(desk.accept("claimPayment", cashier)).toMatchObject({
      changed: false,
      payment: { state: "requested", decidedAt: null, lastingId: `${A}-1`, claim: { at: START } },
    });
    const sent = { ...cashier, providerReference: "po-1" };
    const claim = { by: "cashier", at: START, reference: "po-1" };
    expect(desk.accept("claimPayment", sent)).toMatchObject({ changed: true, payment: { claim } });
    expect(desk.book.audit().items[0]?.after).toEqual({ ...cashier, reference: "po-1" });
    expect(desk.accept("claimPayment", sent).changed).toBe(false);
    expect((await restored(desk)).payment(1)?.claim).toEqual(claim);
    expect(desk.accept("confirmPayment", { paymentId: 1, reference: "po-1" }).payment.claim).toEqual(claim);
  });

  test("gives no leave to send what the provider has, and takes no second reference", () => {
    const desk = waiting();
    desk.accept("claimPayment", { ...cashier, providerReference: "po-1" });
    expect(refused(desk, "claimPayment", cashier)).toEqual(CLAIMED);
    expect(refused(desk, "claimPayment", { ...cashier, providerReference: "po-2" })).toEqual(CLAIMED);
  });

  test.each([
    [cashier, person],
    [person, cashier],
  ])("of %j keeps the other side from paying and failing, but not from confirming", (first, second) => {
    const desk = waiting();
    desk.accept("claimPayment", first);
    expect(refused(desk, "claimPayment", second)).toEqual(CLAIMED);
    expect(refused(desk, "failPayment", { ...second, reason, despiteClaim: false })).toEqual(CLAIMED);
    expect(desk.accept("claimPayment", { ...second, providerReference: "po" }).payment.claim?.by).toBe(
      first.by,
    );
    desk.accept("confirmPayment", { paymentId: 1, reference: "po" });
    // The bank may return it.
    expect(desk.accept("failPayment", { ...second, reason }).balance).toBe(GIFT);
  });

  test("lets its own side fail the withdrawal, and the other one only despite it", () => {
    const desk = waiting();
    for (const [paymentId, by] of [
      [1, "cashier"],
      [ask(desk), "cashier"],
      [ask(desk), "person"],
    ] as const)
      desk.accept("claimPayment", { paymentId, by });
    expect(refused(desk, "failPayment", { paymentId: 1, reason })).toEqual(CLAIMED);
    desk.accept("failPayment", { ...cashier, reason });
    desk.accept("failPayment", { paymentId: 2, reason, despiteClaim: true });
    expect(desk.accept("failPayment", { paymentId: 3, reason }).balance).toBe(GIFT);
  });

  test("comes too late for a withdrawal that a person has decided", () => {
    const desk = waiting();
    const failing = { paymentId: 1, reason, key: "k" };
    desk.accept("failPayment", failing);
    // The node adds `by`, so a repeat of a request from before version 4 has it.
    expect(desk.accept("failPayment", { ...failing, by: "cashier" }).balance).toBe(GIFT);
    const closed = { code: "payment_closed", paymentState: "failed" };
    expect(refused(desk, "claimPayment", cashier)).toEqual(closed);
    expect(refused(desk, "releasePayment", release)).toEqual(closed);
  });

  test("waits while the owner owes a cent, but the provider's reference is taken", () => {
    const desk = waiting();
    const back = (amount: number) =>
      desk.accept("enterPayment", {
        userId: "alice",
        kind: "chargeback",
        amount,
        reference: `back-${amount}`,
      });
    back(GIFT - 100);
    desk.accept("claimPayment", cashier);
    back(1);
    expect(refused(desk, "claimPayment", cashier)).toEqual({ code: "customer_in_debt" });
    desk.accept("claimPayment", { ...cashier, providerReference: "po-1" });
  });

  test("needs a withdrawal, and a reference of 1 to 255 characters", () => {
    const desk = waiting();
    const deposit = { ...cashier, paymentId: ask(desk, "deposit") };
    expect(desk.refusal("claimPayment", deposit)).toMatchObject({ path: "paymentId" });
    const unknown = { code: "payment_not_found", paymentId: 3 };
    expect(refused(desk, "claimPayment", { ...cashier, paymentId: 3 })).toEqual(unknown);
    for (const providerReference of ["", "x".repeat(256)])
      expect(desk.refusal("claimPayment", { ...cashier, providerReference })).toMatchObject({
        path: "providerReference",
      });
    desk.accept("claimPayment", { ...cashier, providerReference: "x".repeat(255) });
  });

  test("does not change the repeat of the request", () => {
    const desk = named();
    const request = { actor: "alice", kind: "withdrawal", amount: 1, key: "k" } as const;
    const first = desk.accept("requestPayment", request);
    desk.accept("claimPayment", cashier);
    expect(desk.accept("requestPayment", request)).toStrictEqual(first);
  });

  test("is refused from the archive, where the lasting id still finds the payment", () => {
    const desk = named(new ArchivingDesk());
    desk.accept("confirmPayment", { paymentId: ask(desk), reference: "po-1" });
    desk.age(100);
    expect(answerOf(desk.log(command("claimPayment", cashier)))).toBe("archived");
    expect(desk.book.findPayment({ lastingId: `${A}-1` })?.reference).toBe("po-1");
    const closed = { code: "payment_closed", paymentState: "confirmed" };
    expect([desk.refusal("claimPayment", cashier), desk.refusal("releasePayment", release)]).toEqual([
      closed,
      closed,
    ]);
  });

  test("and its rule need version 4", () => {
    const desk = deskWith(undefined, atVersion(3));
    expect(desk.answer("claimPayment", cashier)).toBe("book_version");
    expect(desk.answer("failPayment", { ...cashier, reason })).toBe("book_version");
    expect(desk.answer("setRules", { payoutsByClaim: true, reason })).toBe("book_version");
    const raised = named();
    raised.accept("setRules", { payoutsByClaim: true, reason });
    expect(raised.book.audit().items[0]?.after).toMatchObject({ payoutsByClaim: "true" });
    expect(raised.accept("setRules", { table: true, reason }).rules.payoutsByClaim).toBe(true);
  });
});

describe("a release", () => {
  test("ends a person's claim, unless the provider has the withdrawal", () => {
    const desk = waiting();
    expect(desk.accept("releasePayment", release).changed).toBe(false);
    desk.accept("claimPayment", person);
    const { changed, payment } = desk.accept("releasePayment", release);
    expect([changed, payment.claim]).toEqual([true, undefined]);
    expect(desk.book.audit().items[0]).toMatchObject({ userId: "alice", reason, before: person });
    desk.accept("claimPayment", { ...person, providerReference: "bank-1" });
    expect(refused(desk, "releasePayment", release)).toEqual(CLAIMED);
  });

  test("never ends the claim of a cashier, who may be sending", () => {
    const desk = waiting();
    desk.accept("claimPayment", cashier);
    expect(refused(desk, "releasePayment", release)).toEqual(CLAIMED);
  });
});

describe("a withdrawal that waited at a restore", () => {
  test("is claimed by the restore, unless it was claimed, and stays so after the comparison", () => {
    const desk = waiting();
    desk.accept("claimPayment", { paymentId: ask(desk), by: "person" });
    ask(desk, "deposit");
    desk.now += 7;
    name(desk, B);
    close(desk);
    expect([1, 2, 3, ask(desk)].map((id) => desk.book.payment(id)?.claim)).toEqual([
      { by: "restore", at: START + 7 },
      { by: "person", at: START },
      undefined,
      undefined,
    ]);
  });

  test("goes to a cashier, and to a person only after a release", () => {
    const desk = waiting();
    const [second, third] = [ask(desk), ask(desk)];
    name(desk, B);
    close(desk);
    expect(refused(desk, "claimPayment", person)).toEqual(CLAIMED);
    expect(refused(desk, "failPayment", { ...person, reason })).toEqual(CLAIMED);
    desk.accept("releasePayment", release);
    desk.accept("claimPayment", person);
    desk.now += 3;
    const taken = desk.accept("claimPayment", { ...cashier, paymentId: second });
    expect([taken.changed, taken.payment.claim]).toEqual([true, { by: "cashier", at: START + 3 }]);
    desk.accept("failPayment", { ...cashier, paymentId: third, reason });
  });
});
