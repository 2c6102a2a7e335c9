// @module-tag feature
import { expect, test } from "vitest";
import { deskWith, GIFT, reason } from "./desk.ts";

test.each([["self"], ["none"]])(
  "under the rule payments: %s, nobody can ask a cashier for money",
  (payments) => {
    const desk = deskWith();
    desk.accept("setRules", { payments, reason });
    desk.accept("openAccount", { actor: "alice" });
    for (const kind of ["deposit", "withdrawal"])
      expect(desk.answer("requestPayment", { actor: "alice", kind, amount: 100 })).toBe("payments_off");
    expect([desk.book.payments().items, desk.book.totals().balances]).toEqual([[], GIFT]);
  },
);
