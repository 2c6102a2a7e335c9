import { describe, expect, test } from "vitest";
import { CHARGEBACKS_MAX } from "../../src/kernel/base/money.ts";
import { createBook, DEFAULT_PRICING, gameId } from "../../src/index.ts";
import { command, Desk, deskWith, GIFT, match, NO_LIMITS, reason, RESULT, TOTAL } from "../contract/desk.ts";
import { DAY, START } from "../fixtures.ts";
import { alice, pretend, refused, restored } from "../rules/edges.ts";
import { A, ask, B, C, close, name, named, naming } from "./restore-desk.ts";

const HELD = { code: "payouts_held" };
const lost = {
  userId: "alice",
  kind: "withdrawal",
  amount: 100,
  reference: "po-1",
  lastingId: `${A}-1`,
} as const;

function afterRestore(): Desk {
  const desk = named();
  name(desk, B);
  return desk;
}

describe("the id of a book", () => {
  test("is no restore the first time, and the same id again changes nothing", () => {
    const desk = deskWith();
    expect(desk.book.name).toBeUndefined();
    expect([name(desk, A, DAY), name(desk, A)]).toEqual([true, false]);
    expect([desk.book.name?.bookId, desk.book.restores()]).toEqual([A, []]);
    for (const wrong of ["a".repeat(15), "a".repeat(17), "A".repeat(16)])
      expect(desk.refusal("nameBook", naming(desk, wrong))).toMatchObject({ path: "bookId" });
  });

  test("can come with the opening of a book of version 4", () => {
    const money = { openingBankroll: 1, welcomeBalance: 0, refuseUnsafePricing: false, rules: {} };
    const open = (fields: object, first?: string) => {
      const book = createBook();
      const entry = (index: number, version: number) => ({ index, at: START, version }) as never;
      if (first !== undefined) book.apply(command("nameBook", naming(new Desk(), first)), entry(1, 4));
      const { outcome } = book.apply(command("openBook", { ...money, ...fields }), entry(2, 4));
      return [outcome.status, book.name?.bookId, book.name?.index];
    };
    expect(open({ version: 4, bookId: A })).toEqual(["accepted", A, 2]);
    expect(open({ version: 4 })).toEqual(["accepted", undefined, undefined]);
    expect(open({ version: 4, bookId: A }, B)).toEqual(["accepted", B, 1]);
    expect(open({ version: 3, bookId: A })[0]).toBe("rejected");
    expect(open({ version: 4, bookId: "a" })[0]).toBe("rejected");
  });
});

describe("a lasting id", () => {
  test("keeps the id that the book had, also for a payment from before its first id", async () => {
    const desk = deskWith();
    desk.accept("setRules", { payments: "cashier", reason });
    ask(desk);
    expect(desk.book.payment(1)).not.toHaveProperty("lastingId");
    for (const bookId of [A, B, C]) {
      name(desk, bookId);
      ask(desk);
    }
    const book = await restored(desk);
    const ids = [`${A}-1`, `${A}-2`, `${B}-3`, `${C}-4`];
    expect([1, 2, 3, 4].map((id) => book.payment(id)?.lastingId)).toEqual(ids);
    expect(ids.map((lastingId) => book.findPayment({ lastingId })?.id)).toEqual([1, 2, 3, 4]);
    for (const lastingId of [`${A}-3`, `${B}-2`, `${C}-5`, `${A}-01`, `${A}-1.5`, `${A}-0`, ""])
      expect(book.findPayment({ lastingId }), lastingId).toBeUndefined();
  });
});

describe("a restored book", () => {
  test("knows which time it lacks, and what was dropped", async () => {
    const desk = named();
    desk.now += 9_000;
    const dropped = [{ kind: "exclusion", at: START + 1, subject: "alice", detail: "for a week" }] as const;
    desk.accept("nameBook", { ...naming(desk, B, 8_000), dropped, droppedCount: 3 });
    const [index, lacksFrom] = [desk.book.index, START + 1_000];
    expect((await restored(desk)).restores()).toEqual([
      {
        bookId: B,
        index,
        lacksFrom,
        lacksUntil: desk.now,
        suspended: 0,
        dropped,
        droppedCount: 3,
        comparedAt: null,
      },
    ]);
    expect(desk.book.audit().items[0]).toMatchObject({
      action: "nameBook",
      before: { bookId: A },
      after: { bookId: B, lacksFrom, suspended: 0 },
    });
    name(desk, C, -1);
    expect(desk.book.restores()[1]?.lacksFrom).toBe(desk.now);
  });

  test("starts no payout until it was compared, but takes requests, deposits and the provider's news", () => {
    const desk = named();
    expect(desk.book.holdsPayouts).toBe(false);
    name(desk, B);
    expect(desk.book.holdsPayouts).toBe(true);
    const claim = { paymentId: ask(desk), by: "cashier" } as const;
    const entered = { userId: "alice", kind: "withdrawal", amount: 1, reference: "cash" } as const;
    expect(refused(desk, "claimPayment", claim)).toEqual(HELD);
    expect(refused(desk, "enterPayment", entered)).toEqual(HELD);
    desk.accept("enterPayment", { ...entered, kind: "deposit", reference: "in" });
    desk.accept("claimPayment", { ...claim, paymentId: ask(desk), providerReference: "po" });
    expect([close(desk), close(desk), desk.book.holdsPayouts]).toEqual([true, false, false]);
    expect(desk.book.audit().items[0]).toMatchObject({ action: "closeRestore", reason });
    desk.accept("claimPayment", claim);
    desk.accept("enterPayment", entered);
  });

  test("without a cashier holds payouts only while one still waits", () => {
    const desk = afterRestore();
    ask(desk, "withdrawal", 1);
    desk.accept("setRules", { payments: "self", reason });
    expect(desk.book.holdsPayouts).toBe(true);
    desk.accept("failPayment", { paymentId: 1, reason });
    expect(desk.book.holdsPayouts).toBe(false);
  });

  test("is opened only by a comparison that knew of its last restore", () => {
    const desk = named();
    const closing = () => ({ restore: desk.book.name!.index, reason });
    expect(deskWith().refusal("closeRestore", { restore: 0, reason })).toMatchObject({ path: "restore" });
    expect(desk.refusal("closeRestore", closing())).toMatchObject({ path: "restore" });
    name(desk, B);
    close(desk);
    desk.now += 1;
    name(desk, C);
    const stale = closing();
    name(desk, "d".repeat(16));
    expect(desk.refusal("closeRestore", stale)).toMatchObject({ path: "restore" });
    close(desk);
    expect(desk.book.restores().map(({ comparedAt }) => comparedAt)).toEqual([START, START + 1, START + 1]);
  });

  test("suspends its markets if it lacks more than a minute, beside any other stop", () => {
    const desk = named(deskWith(match([RESULT, TOTAL])));
    for (const ref of ["by-hand", "closed"]) desk.accept("putFixture", match([RESULT], { ref }));
    desk.accept("changeFixture", { fixtureId: 2, to: "suspended", reason: "Fog" });
    desk.accept("closeGame", { gameId: 4 });
    for (const question of ["Open?", "Suspended?", "Closed?"])
      desk.accept("createGame", {
        question,
        category: "real",
        outcomes: ["Yes", "No"],
        pricing: DEFAULT_PRICING,
      });
    desk.accept("suspendGame", { gameId: 6, reason: "Rain" });
    desk.accept("closeGame", { gameId: 7 });
    const statuses = () => [1, 2, 3, 4, 5, 6, 7].map((id) => desk.book.game(gameId(id))?.status[0]).join("");
    name(desk, B, 60_000);
    expect(statuses()).toBe("ooscosc");
    name(desk, C, 60_001);
    expect(statuses()).toBe("ssscssc");
    expect(desk.book.restores().map(({ suspended }) => suspended)).toEqual([0, 4]);
    expect([1, 2, 3].map((id) => desk.book.fixture(id)?.suspension?.reason)).toEqual([
      "Paused after an outage",
      "Fog",
      undefined,
    ]);
    desk.accept("changeFixture", { fixtureId: 1, to: "open" });
    desk.accept("resumeGame", { gameId: 5 });
    expect(statuses()).toBe("ooscosc");
  });

  test("keeps a match suspended whose feed resumes it", () => {
    const desk = named(deskWith(match([RESULT], { feed: { name: "league" } })));
    const byFeed = { fixtureId: 1, byFeed: true };
    desk.accept("changeFixture", { ...byFeed, to: "suspended", reason: "No prices" });
    expect(desk.book.game(gameId(1))?.status).toBe("suspended");
    name(desk, B, DAY);
    desk.accept("changeFixture", { ...byFeed, to: "open" });
    expect(desk.book.game(gameId(1))?.stopCause).toBe("restore");
    expect(desk.book.restores()[0]?.suspended).toBe(1);
  });
});

describe("a lost payment", () => {
  test("keeps its lasting id, counts as sent, and can leave a debt", async () => {
    const desk = afterRestore();
    ask(desk);
    expect(desk.accept("recoverPayment", { ...lost, amount: GIFT })).toMatchObject({
      balance: -100,
      payment: { id: 2, lastingId: `${A}-1`, state: "requested" },
    });
    expect(desk.book.audit().items[0]).toMatchObject({ action: "recoverPayment", after: { paymentId: 2 } });
    const book = await restored(desk);
    expect(book.findPayment({ lastingId: `${A}-1` })?.claim).toEqual({
      by: "cashier",
      at: START,
      reference: "po-1",
    });
    expect(book.findPayment({ reference: "po-1" })?.id).toBe(2);
    desk.accept("confirmPayment", { paymentId: 2, reference: "po-1" });
    expect(desk.book.totals()).toMatchObject({ debts: 100, withdrawals: GIFT, held: 100 });
  });

  test("is entered once, by its lasting id and by its reference", () => {
    const desk = named();
    desk.accept("confirmPayment", { paymentId: ask(desk), reference: "known" });
    name(desk, B);
    const byHand = { userId: "alice", kind: "withdrawal", amount: 100 } as const;
    desk.accept("recoverPayment", { ...lost, lastingId: `${A}-2` });
    expect(desk.accept("recoverPayment", { ...byHand, reference: "cash" }).payment.lastingId).toBe(`${B}-3`);
    const again = [
      { ...lost, reference: "new" },
      { ...byHand, reference: "known" },
      { ...lost, lastingId: `${A}-2`, reference: "new" },
      { ...lost, lastingId: `${A}-9` },
      { ...byHand, reference: "cash" },
    ];
    expect(again.map((each) => refused(desk, "recoverPayment", each))).toEqual(
      [1, 1, 2, 2, 3].map((paymentId) => ({ code: "reference_used", paymentId })),
    );
  });

  test("that is a deposit passes an exclusion, and is marked to be paid back", () => {
    const desk = afterRestore();
    desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, excludedUntil: START + DAY } });
    expect(desk.accept("recoverPayment", { ...lost, kind: "deposit" }).balance).toBe(GIFT);
    const { balance, payment } = desk.accept("confirmPayment", { paymentId: 1, reference: "po-1" });
    expect([balance, payment.breach, payment.claim]).toEqual([GIFT + 100, "excluded", undefined]);
  });

  test("needs a restore, an earlier id, a reference and an account", () => {
    for (const desk of [deskWith(), named()])
      expect(desk.refusal("recoverPayment", lost)).toMatchObject({ path: "reference" });
    const desk = afterRestore();
    const wrong = [{ lastingId: `${B}-1` }, { lastingId: `${A}-` }, { reference: "" }, { userId: "nobody" }];
    for (const fields of wrong)
      expect(desk.refusal("recoverPayment", { ...lost, ...fields })).toMatchObject({
        path: Object.keys(fields)[0],
      });
  });

  test("cannot take the book's sums past their limit", () => {
    const desk = named(new Desk());
    name(desk, B);
    ask(desk, "withdrawal", 1);
    pretend(desk, { withdrawals: CHARGEBACKS_MAX - 101 });
    expect(desk.refusal("recoverPayment", { ...lost, amount: 101 })).toMatchObject({ path: "amount" });
    desk.accept("recoverPayment", lost);
    desk.accept("recoverPayment", {
      ...lost,
      kind: "deposit",
      amount: 102,
      reference: "in",
      lastingId: `${A}-2`,
    });
  });
});
