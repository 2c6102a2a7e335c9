import { describe, expect, it } from "vitest";
import { checkBook } from "../../src/index.ts";
import { final, HoldsDesk, HOUR, reason } from "./holds-desk.ts";

/** Ann has staked all of her 100.00 at 4.00, and the match has begun. */
function afterLateBet(version = 10) {
  const desk = HoldsDesk.open(version);
  desk.deposit("ann", 10_000);
  const match = desk.match();
  const realStart = desk.now - HOUR;
  desk.bet("ann", match.gameId, 10_000);
  desk.pass(2 * HOUR);
  const win = () => desk.must("recordFacts", { fixtureId: match.fixtureId, facts: final(1, 0) });
  const propose = (...proposals: object[]) =>
    desk.must("reportFeed", {
      name: "one",
      report: {
        waiting: [],
        proposals: proposals.map((each) => ({ fixtureId: match.fixtureId, reason, since: 1, ...each })),
      },
    });
  return { desk, ...match, realStart, win, propose };
}

describe("a decision that waits", () => {
  it.each<[string, (late: ReturnType<typeof afterLateBet>) => unknown]>([
    ["the void of the bet", ({ desk }) => desk.ask({ voidedBets: [{ id: 1 }] })],
    [
      "the void of a span",
      ({ desk, gameId, realStart }) => desk.ask({ voidedSpans: [{ gameId, from: realStart }] }),
    ],
    [
      "a real start",
      ({ desk, fixtureId, realStart }) => desk.ask({ realStarts: [{ fixtureId, startsAt: realStart }] }),
    ],
    ["a feed's start", ({ propose, realStart }) => propose({ kind: "start", startsAt: realStart })],
  ])("holds the winnings that come after it: %s", (_name, file) => {
    const late = afterLateBet();
    const { desk } = late;
    file(late);
    expect(desk.account("ann").disputed).toBe(0);
    late.win();
    desk.pass(48 * HOUR);
    expect(desk.account("ann")).toEqual({ balance: 40_000, withdrawable: 10_000, disputed: 30_000 });
    const { gameId } = desk.match();
    expect(desk.bet("ann", gameId, 10_001).rejection).toMatchObject({
      code: "insufficient_balance",
      disputed: 30_000,
    });
    const tooMuch = desk.withdraw("ann", 10_001);
    expect(desk.claim(tooMuch)).toBe("review_required");
    desk.must("failPayment", { paymentId: tooMuch, reason });
    expect(desk.claim(desk.withdraw("ann", 10_000))).toBe("ok");
  });

  // The correction would pay more on the late bets than the 120.00 that it takes, but their void returns only the stakes.
  // With 300 bets, the book tries no combinations, and lets no gain on them offset a loss.
  it.each([
    [1, 2_000],
    [300, 12_000],
  ])("holds what it takes only with another, of %i late bets on the real winner", (bets, disputed) => {
    const desk = HoldsDesk.open(10);
    desk.deposit("ann", 33_000);
    const { fixtureId, gameId } = desk.match();
    desk.bet("ann", gameId, 3_000);
    const from = (desk.now += 60_000);
    for (let bet = 0; bet < bets; bet++) desk.bet("ann", gameId, bets === 1 ? 10_000 : 100, "opt3");
    desk.pass(2 * HOUR);
    desk.must("recordFacts", { fixtureId, facts: final(1, 0) });
    desk.ask({ corrections: [{ fixtureId, facts: final(0, 1) }] });
    expect(desk.account("ann").disputed).toBe(0);
    const id = desk.ask({ voidedSpans: [{ gameId, from }] });
    expect(desk.account("ann").disputed).toBe(disputed);
    expect(desk.claim(desk.withdraw("ann", desk.account("ann").balance))).toBe("review_required");
    desk.must("decideApproval", { step: "withdraw", id });
    expect(desk.account("ann").disputed).toBe(0);
  });

  it("holds a chargeback once, and not after a program has booked it", () => {
    const desk = HoldsDesk.open(10);
    desk.deposit("ann", 50_000);
    const debit = { userId: "ann", amount: 20_000, reference: "back" };
    for (let requests = 0; requests < 2; requests++) desk.ask({ debits: [debit] });
    expect(desk.account("ann").disputed).toBe(20_000);
    desk.must("enterPayment", { ...debit, kind: "chargeback" });
    expect(desk.account("ann")).toEqual({ balance: 30_000, withdrawable: 30_000, disputed: 0 });
  });

  it.each([
    [10, 16_000],
    [9, 32_000],
  ])("at version %i, corrections of both legs of a double hold %i", (version, disputed) => {
    const desk = HoldsDesk.open(version);
    desk.deposit("ann", 1_000);
    const matches = [desk.match(), desk.match()];
    desk.multiple(
      "ann",
      matches.map(({ gameId }) => gameId),
      1_000,
    );
    desk.pass(2 * HOUR);
    for (const { fixtureId } of matches) desk.must("recordFacts", { fixtureId, facts: final(1, 0) });
    desk.pass();
    desk.ask({ corrections: matches.map(({ fixtureId }) => ({ fixtureId, facts: final(0, 1) })) });
    expect(desk.account("ann")).toMatchObject({ balance: 16_000, disputed });
  });

  it("stops the cash-out of an accumulator only if it would change one of its legs", () => {
    const desk = HoldsDesk.open(10);
    desk.deposit("ann", 1_000);
    const { fixtureId, gameId } = desk.match();
    desk.pass(HOUR / 2);
    desk.multiple("ann", [gameId, desk.match().gameId], 1_000);
    desk.pass(HOUR / 2 + 1);
    desk.must("recordFacts", { fixtureId, facts: final(1, 0) });
    desk.pass();
    const sale = { actor: "ann", multipleId: 1, price: 1, accept: "any" };
    desk.ask({ corrections: [{ fixtureId, facts: final(2, 0) }] });
    const id = desk.ask({ corrections: [{ fixtureId, facts: final(0, 1) }] });
    expect(desk.send("cashOutMultiple", sale).rejection).toEqual({
      code: "betting_closed",
      gameStatus: "suspended",
      awaitsCorrection: true,
    });
    desk.must("decideApproval", { step: "withdraw", id });
    expect(desk.code("cashOutMultiple", sale)).toBe("ok");
  });

  it("stays when a trader takes its match over, until it is declined, and no new proposal counts", () => {
    const { desk, fixtureId, win, propose } = afterLateBet();
    win();
    propose({ kind: "correction", facts: final(0, 1) });
    desk.must("setControl", { fixtureId, by: "hand" });
    propose({ kind: "correction", facts: final(0, 2), since: 2 });
    expect(desk.book.feeds()[0]!.proposals).toMatchObject([{ facts: final(0, 1) }]);
    expect(desk.account("ann").disputed).toBe(40_000);
    desk.must("declineProposal", { feed: "one", fixtureId, since: 1 });
    expect([desk.book.feeds()[0]!.proposals, desk.account("ann").disputed]).toEqual([[], 0]);
  });
});

describe("the holds of a withdrawal", () => {
  const GIFT = { welcome: { amount: 1_000, stakeFirst: false } };
  const causesOf = (desk: HoldsDesk, id: number) => desk.book.payment(id)!.holds?.map(({ cause }) => cause);
  /** Ann has turned her gift of 10.00 into 40.00. */
  function afterGiftHasWon(version: number) {
    const desk = HoldsDesk.open(version, GIFT);
    const { fixtureId, gameId } = desk.match();
    desk.bet("ann", gameId, 1_000);
    desk.pass(2 * HOUR);
    desk.must("recordFacts", { fixtureId, facts: final(1, 0) });
    return desk;
  }

  it("end one by one, and each comes only once", () => {
    const desk = afterGiftHasWon(10);
    const paymentId = desk.withdraw("ann", 1_001);
    const report = () => desk.must("holdPayment", { paymentId, cause: "disabled" }).changed;
    expect([report(), report(), causesOf(desk, paymentId)]).toEqual([true, false, ["gift", "disabled"]]);
    desk.must("releasePayment", { paymentId, reason, cause: "disabled" });
    expect(desk.must("releasePayment", { paymentId, reason, cause: "disabled" }).changed).toBe(false);
    expect([report(), desk.claim(paymentId)]).toEqual([false, "review_required"]);
    desk.must("releasePayment", { paymentId, reason });
    expect(desk.claim(paymentId)).toBe("ok");
    expect(desk.must("holdPayment", { paymentId, cause: "upgrade" }).changed).toBe(false);
  });

  it("cover what a gift has won until a deposit, also once the earlier payments are archived", () => {
    const desk = afterGiftHasWon(10);
    const first = desk.withdraw("ann", 1_000);
    expect(desk.claim(first)).toBe("ok");
    desk.must("confirmPayment", { paymentId: first, reference: "out" });
    for (const name of ["ben", "cy", "di"]) desk.deposit(name, 1);
    desk.archive();
    expect(desk.book.archive.segments).not.toEqual([]);
    expect(causesOf(desk, desk.withdraw("ann", 1))).toEqual(["gift"]);
    const entered = { userId: "ann", kind: "withdrawal", amount: 1, reference: "by hand" };
    expect(desk.code("enterPayment", entered)).toBe("review_required");
    desk.deposit("ann", 1);
    expect(desk.claim(desk.withdraw("ann", 3_000))).toBe("ok");
  });

  it("stay released after the step to version 10", () => {
    const desk = afterGiftHasWon(9);
    const [released, again] = [desk.withdraw("ann", 2_000), desk.withdraw("ann", 2_000)];
    const hold = (paymentId: number, actor: string) =>
      desk.must("claimPayment", { actor, paymentId, by: "person", holder: actor });
    for (const paymentId of [released, again]) {
      hold(paymentId, "system:gift");
      desk.must("releasePayment", { paymentId, reason });
    }
    hold(again, "system:disabled");
    desk.version = 10;
    desk.pass();
    expect([released, again].map((id) => causesOf(desk, id))).toEqual([undefined, ["disabled"]]);
    expect(desk.must("holdPayment", { paymentId: released, cause: "gift" }).changed).toBe(false);
    expect(desk.claim(released)).toBe("ok");
    checkBook(desk.book);
  });

  it("are all kept by the step to version 10", async () => {
    const desk = afterGiftHasWon(9);
    desk.deposit("ben", 9_000);
    const unplaced = desk.withdraw("ann", 4_000);
    const holders = ["system:disabled", undefined, "cashier"];
    const [placed, unnamed, claimed] = holders.map((holder) => {
      const paymentId = desk.withdraw("ben", 1_000);
      desk.must("claimPayment", { paymentId, by: "person", ...(holder && { holder }) });
      return paymentId;
    });
    desk.ask({ debits: [{ userId: "ben", amount: 500 }] });
    desk.version = 10;
    desk.pass();
    const ids = [unplaced, placed!, unnamed!, claimed!];
    expect(ids.map((id) => causesOf(desk, id))).toEqual([["gift"], ["disabled"], ["upgrade"], undefined]);
    expect(ids.map((id) => desk.claim(id))).toEqual([
      "review_required",
      "review_required",
      "payment_claimed",
      "payment_claimed",
    ]);
    expect(desk.code("failPayment", { paymentId: unnamed, reason })).toBe("payment_claimed");
    expect(desk.account("ben").disputed).toBe(500);
    expect((await desk.copy()).book.digest()).toBe(desk.book.digest());
    checkBook(desk.book);
  });
});
