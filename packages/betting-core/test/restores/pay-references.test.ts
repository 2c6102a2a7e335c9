// The reference of a bank transfer: what it survives, and what it never becomes.

import * as fc from "fast-check";
import { expect, test } from "vitest";
import { codeOf, numbersIn } from "../../src/features/payments/checked-code.ts";
import { Desk } from "../contract/desk.ts";
import { budget } from "../support/budget.ts";

const KEYS = Array.from("0123456789ABCDEFGHJKMNPQRSTUVWXYZ");
const [ANN, BOB] = ["1798266480123", "1798266480124"];

class Bank extends Desk {
  constructor(...customers: string[]) {
    super({ rules: { payments: "cashier", welcome: { amount: 0, stakeFirst: true } } });
    this.name("a");
    for (const actor of customers) this.accept("openAccount", { actor });
  }

  /** Each name after the first is a restore. */
  name(digit: string, afterMs = 60_000): this {
    this.now += afterMs;
    this.accept("nameBook", {
      actor: "system",
      bookId: digit.repeat(16),
      completeUntil: this.now,
      dropped: [],
      droppedCount: 0,
    });
    return this;
  }

  ask(actor: string) {
    const { payReference, lastingId } = this.accept("requestPayment", {
      actor,
      kind: "deposit",
      amount: 100,
    }).payment;
    return { code: payReference!, says: { userId: actor, lastingId: lastingId! } };
  }
}

/** Every wrong key, swap of neighbours, missing character and cut. */
function damageOf(code: string): string[] {
  return Array.from(code, (letter, at) => {
    const [before, after] = [code.slice(0, at), code.slice(at + 1)];
    const swapped = before + after.slice(0, 1) + letter + after.slice(1);
    return [...KEYS.map((key) => before + key + after), swapped, before + after, before, after];
  })
    .flat()
    .filter((text) => text !== code);
}

test("the check alone catches every slip, swap of neighbours and cut", async () => {
  await fc.assert(
    fc.property(fc.bigInt(0n, 2n ** 80n - 1n), (number) => {
      const code = codeOf(number);
      expect([code.length, numbersIn(code), damageOf(code).flatMap(numbersIn)]).toEqual([18, [number], []]);
    }),
    { numRuns: budget(100, 5_000, 5) },
  );
});

test("amid other words, a damaged reference never names another customer, also in a book that has lost its payment", async () => {
  const words = fc.stringMatching(/^[A-Z0-9 ]{0,6}$/);
  await fc.assert(
    fc.property(fc.constantFrom(1, Number(ANN)), fc.nat(19), words, words, (first, payer, before, after) => {
      const customers = Array.from({ length: 20 }, (_, at) => String(first + at));
      const bank = new Bank(...customers);
      const { code, says } = customers.map((customer) => bank.ask(customer))[payer]!;
      for (const { book } of [bank, new Bank(...customers).name("b")]) {
        const read = (text: string) => book.readPayReferences(`${before} ${text} ${after}`);
        expect(read(code)).toContainEqual(says);
        expect(
          damageOf(code)
            .flatMap(read)
            .filter(({ userId }) => userId !== says.userId && book.hasAccount(userId)),
        ).toEqual([]);
      }
    }),
    { numRuns: budget(30, 1_000, 2) },
  );
});

test("a reference never changes, because customers keep it", () => {
  const bank = new Bank();
  expect(
    [bank.ask(ANN), bank.ask("ann"), bank.name("b").ask(ANN)].map(({ code }) => code),
  ).toMatchInlineSnapshot(`
    [
      "1S349RQX59Y1BWWXS1",
      "75AH1MVJPKW2QSST96",
      "H5G39JXTEYJM3BEQD2",
    ]
  `);
});

test("it is read as people and banks write it", () => {
  const bank = new Bank();
  const { code, says } = bank.ask(ANN);
  for (const text of [
    code.toLowerCase(),
    code.replaceAll(/.{4}/g, "$& "),
    code.replaceAll(/.{6}/g, "$&-\u200B"),
    `SVWZ+${code}/Ann`,
    `Ref${code}`,
    `${code}Ann ${code}`,
  ])
    expect(bank.book.readPayReferences(text), text).toEqual([says]);
  expect(numbersIn(codeOf(0n).replaceAll("0", "o").replace("1", "l"))).toEqual([0n]);
});

test.each([ANN, "7", "ann"])(
  "a lost payment of customer %s is named, and keeps its reference when it is entered again",
  (userId) => {
    const lost = new Bank().ask(userId);
    const restored = new Bank(BOB, userId).name("b");
    expect(restored.ask(userId).code).not.toBe(lost.code);
    expect(restored.book.readPayReferences(lost.code)).toEqual([lost.says]);
    const { payment } = restored.accept("recoverPayment", {
      ...lost.says,
      kind: "deposit",
      amount: 100,
      reference: "bank-1",
    });
    expect([payment.payReference, restored.book.readPayReferences(lost.code)]).toEqual([
      lost.code,
      [lost.says],
    ]);
  },
);

test("it names its customer if their account is lost too, or an earlier restore of the same backup", () => {
  const lost = new Bank().ask(ANN);
  expect(new Bank().name("b").book.readPayReferences(lost.code)).toEqual([lost.says]);
  const { code } = new Bank().name("b").ask(ANN);
  const again = new Bank().name("c", 120_000);
  expect(again.ask(ANN).code).not.toBe(code);
  expect(again.book.readPayReferences(code)).toMatchObject([{ userId: ANN }]);
});

test("the reference of another book names nobody", () => {
  const [other, bank] = [new Bank(), new Bank(ANN)];
  bank.ask(BOB);
  expect([other.ask(ANN), other.ask(ANN)].flatMap(({ code }) => bank.book.readPayReferences(code))).toEqual(
    [],
  );
});
