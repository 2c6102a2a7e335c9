// @module-tag long
// Random lives of withdrawals, claims and restores, against rules that are written from the manual alone.

import { expect, test } from "vitest";
import { checkBook } from "../../src/index.ts";
import { Desk, GIFT, reason } from "../contract/desk.ts";
import { Dice } from "../properties/replicas/dice.ts";
import { budget } from "../support/budget.ts";
import { A, name, named } from "./restore-desk.ts";

interface Withdrawal {
  readonly lastingId: string;
  readonly amount: number;
  state: "requested" | "confirmed" | "failed";
  by?: string | undefined;
  reference?: string;
}

const SIDES = ["cashier", "person"] as const;
/** Who may claim or fail a withdrawal with that claim. */
const MAY: Record<string, string> = { cashier: "cashier", person: "person", restore: "cashier" };

class Life {
  readonly desk = named(new Desk());
  readonly all: Withdrawal[] = [];
  readonly #dice: Dice;
  #bookId = A;
  #isHeld = false;

  constructor(seed: number) {
    this.#dice = new Dice(seed);
  }

  get balance(): number {
    return this.all.reduce((left, { state, amount }) => left - (state === "failed" ? 0 : amount), GIFT);
  }

  /** @returns the book's answer, and the rules' */
  step(): readonly [string, string] {
    const [dice, { desk, all }] = [this.#dice, this];
    const waiting = all.filter(({ state }) => state === "requested");
    const move = dice.pick([
      "request",
      "claim",
      "claim",
      "sent",
      "release",
      "fail",
      "confirm",
      "other",
    ] as const);
    if (move === "other") return this.#restoreOrRecover();
    if (move === "request" || all.length === 0) {
      const amount = dice.between(1, 1_000);
      const rule =
        amount > this.balance
          ? "insufficient_balance"
          : waiting.length >= 10
            ? "too_many_payments"
            : "accepted";
      if (rule === "accepted")
        all.push({ lastingId: `${this.#bookId}-${all.length + 1}`, amount, state: "requested" });
      return [desk.answer("requestPayment", { actor: "alice", kind: "withdrawal", amount }), rule];
    }
    const one = dice.pick(waiting.length > 0 && dice.percent(90) ? waiting : all);
    const [paymentId, by] = [all.indexOf(one) + 1, dice.pick(SIDES)];
    const isOthers = one.by !== undefined && MAY[one.by] !== by;
    const decide = (refusals: Record<string, boolean>, change: Partial<Withdrawal>): string => {
      const [refusal] =
        Object.entries({ payment_closed: one.state !== "requested", ...refusals }).find(
          ([, holds]) => holds,
        ) ?? [];
      if (refusal === undefined) Object.assign(one, change);
      return refusal ?? "accepted";
    };
    if (move === "claim") {
      const refusals = {
        payouts_held: this.#isHeld,
        payment_claimed: isOthers || "reference" in one,
        customer_in_debt: this.balance < 0,
      };
      return [desk.answer("claimPayment", { paymentId, by }), decide(refusals, { by })];
    }
    if (move === "sent") {
      const reference = `po-${paymentId}-${dice.below(2)}`;
      const change = { reference, by: (one.by ?? "restore") === "restore" ? by : one.by };
      const rule = decide({ payment_claimed: (one.reference ?? reference) !== reference }, change);
      return [desk.answer("claimPayment", { paymentId, by, providerReference: reference }), rule];
    }
    if (move === "release") {
      const rule = decide({ payment_claimed: one.by === "cashier" || "reference" in one }, { by: undefined });
      return [desk.answer("releasePayment", { paymentId, reason }), rule];
    }
    if (move === "confirm")
      return [
        desk.answer("confirmPayment", { paymentId, reference: `done-${desk.book.index}` }),
        decide({}, { state: "confirmed" }),
      ];
    const despiteClaim = dice.percent(20);
    const refusals = {
      payment_closed: one.state === "failed",
      payment_claimed: one.state === "requested" && isOthers && !despiteClaim,
    };
    return [
      desk.answer("failPayment", { paymentId, by, despiteClaim, reason }),
      decide(refusals, { state: "failed" }),
    ];
  }

  #restoreOrRecover(): readonly [string, string] {
    const [dice, { desk, all }] = [this.#dice, this];
    if (this.#isHeld && dice.percent(70)) {
      this.#isHeld = false;
      return [desk.answer("closeRestore", { restore: desk.book.name!.index, reason }), "accepted"];
    }
    if (this.#bookId === A || dice.percent(70)) {
      [this.#bookId, this.#isHeld] = [String(desk.book.index).padStart(16, "0"), true];
      for (const each of all) if (each.state === "requested") each.by ??= "restore";
      return [String(name(desk, this.#bookId)), "true"];
    }
    const lost = {
      lastingId: `${A}-${900 + dice.below(3)}`,
      amount: dice.pick([5, GIFT]),
      reference: `lost-${desk.book.index}`,
    };
    const isKnown = all.some(({ lastingId }) => lastingId === lost.lastingId);
    if (!isKnown) all.push({ ...lost, state: "requested", by: "cashier" });
    return [
      desk.answer("recoverPayment", { ...lost, userId: "alice", kind: "withdrawal" }),
      isKnown ? "reference_used" : "accepted",
    ];
  }
}

test("claims, restores and lost payouts follow the manual's rules, and no lasting id changes", () => {
  const answers = new Set<string>();
  for (let seed = 1; seed <= budget(100, 5_000, 12); seed++) {
    const life = new Life(seed);
    for (let step = 1; step <= 150; step++) {
      const [answer, rule] = life.step();
      if (answer !== rule) expect(answer, `seed ${seed}, step ${step}`).toBe(rule);
      answers.add(answer);
    }
    const { book } = life.desk;
    const shown = life.all.map((_, place) => {
      const { lastingId, amount, state, claim } = book.payment(place + 1)!;
      return { lastingId, amount, state, by: claim?.by, reference: claim?.reference };
    });
    expect([shown, book.account("alice" as never)?.balance], `seed ${seed}`).toEqual([
      life.all,
      life.balance,
    ]);
    checkBook(book);
  }
  expect([...answers]).toEqual(
    expect.arrayContaining(["payouts_held", "payment_claimed", "customer_in_debt", "payment_closed"]),
  );
});
