// Voids of sold single bets, and of their sales.

import { describe, expect, it } from "vitest";
import { checkBook, restoreBook, userId } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import {
  command,
  type Desk,
  deskWith,
  market,
  match,
  prices,
  race,
  reason,
  TOTAL,
} from "../contract/desk.ts";
import { paced } from "../fixtures.ts";
import { quoteOf, sell } from "./sales-desk.ts";

const OVER = { state: "final", score: [3, 0] } as const;
const UNDER = { state: "final", score: [1, 0] } as const;

/** Alice has sold bet 1, 10.00 at 1.90 on over 2.5, for 14.27. */
function afterSale<Made extends Desk>(desk: Made = deskWith() as Made): Made {
  desk.accept("putFixture", match([TOTAL]));
  desk.place(1, 1, 1000);
  desk.accept("setPrices", { gameId: 1, odds: prices(1.25, 4) });
  expect(sell(desk, 1)).toBe(1427);
  return desk;
}

describe("a void of a sale", () => {
  it("takes the price back, opens the bet again, and tells the customer why", () => {
    const desk = afterSale();
    const { events } = desk.apply(command("voidSale", { betId: 1, reason, publicReason: "A wrong price" }));
    expect(events.map(({ type }) => type)).toEqual([
      "oddsChanged",
      "betSettled",
      "balanceChanged",
      "bookChanged",
    ]);
    const corrections = [{ at: desk.now, amount: -1427, reason: "A wrong price" }];
    expect(desk.bet(1)).toMatchObject({ status: "open", payout: null, corrections });
    expect(desk.book.account(userId("alice"))?.openStake).toBe(1000);
    expect(desk.book.results.table()).toEqual([]);
    expect(desk.book.audit().items[0]).toMatchObject({
      action: "voidSale",
      reason,
      before: { status: "cashedOut", payout: 1427 },
      after: { status: "open", takenBack: 1427 },
    });
    desk.record(OVER);
    expect(desk.statement()).toEqual(["stake -1000", "payout 1427", "adjustment -1427", "payout 1900"]);
  });

  it("lets the bet be sold again, while a repeat of the first sale sells nothing", () => {
    const desk = deskWith(match([TOTAL]));
    const sale = { actor: "alice", key: "sale", betId: desk.place(1, 1, 1000), price: 1, accept: "any" };
    const first = desk.accept("cashOut", sale);
    desk.accept("voidSale", { betId: 1, reason });
    expect(desk.accept("cashOut", sale)).toEqual(first);
    expect(desk.gain()).toBe(-1000);
    expect(sell(desk, 1)).toBe(912);
    expect(desk.bet(1)).toMatchObject({ status: "cashedOut", corrections: [{ amount: -912 }] });
  });

  it.each([
    [OVER, UNDER, 900],
    [UNDER, OVER, -1000],
  ])(
    "after the result pays by it, though its rows are unwritten, and corrections follow",
    (result, other, gain) => {
      const desk = afterSale();
      paced(desk.book, 0, 0);
      desk.place(1, 2, 100);
      desk.record(other);
      desk.record(result, { reason });
      const side = (): number => desk.bet(2).payout! - 100;
      desk.accept("voidSale", { betId: 1, reason });
      expect(desk.gain()).toBe(gain + side());
      expect(desk.bet(1).corrections).toMatchObject([{ amount: -1427 }]);
      checkBook(desk.book);
      desk.record(other, { reason });
      expect(desk.gain()).toBe(-100 - gain + side());
      expect(desk.bet(1).corrections).toHaveLength(2);
    },
  );

  it("is refused in the documented order, and the margin gives way to force only", () => {
    const desk = deskWith(match([market("total", [2, 2], 2.5, 1000)]));
    sell(desk, desk.place(1, 1, 1000));
    desk.place(1, 1, 1000, "bob");
    const keyed = { betId: 1, reason, key: "once" };
    for (const attempt of [keyed, keyed])
      expect(desk.refusal("voidSale", attempt)).toEqual({ code: "margin_exceeded", excess: 1000 });
    expect(
      desk.mending("voidSale", { betId: 3, reason }, { betId: 2 }, { betId: 1 }, { force: true }, {}),
    ).toEqual(["bet_not_found", "no_cash_out", "margin_exceeded", "accepted", "no_cash_out"]);
    expect(desk.refusal("voidSale", keyed)).toEqual({ code: "margin_exceeded", excess: 0 });
  });

  it("at a loss is refused if the gains of other sales would then exceed the margin at a push", () => {
    const desk = deskWith(match([market("total", [2, 2], 2.5, 1000)]));
    desk.accept("setRules", { saleCutBp: 0, reason });
    for (let round = 0; round < 4; round++) for (const outcome of [1, 2]) desk.place(1, outcome, 1000);
    // These bets at short odds cover both results, but nothing if all stakes go back.
    desk.accept("setPrices", { gameId: 1, odds: prices(1.01, 1.01) });
    for (const outcome of [1, 2]) desk.place(1, outcome, 5000);
    desk.accept("setPrices", { gameId: 1, odds: prices(1.25, 5) });
    expect([2, 1, 3].map((bet) => sell(desk, bet))).toEqual([400, 1600, 1600]);
    expect(desk.refusal("voidSale", { betId: 2, reason })).toEqual({ code: "margin_exceeded", excess: 200 });
    desk.accept("voidSale", { betId: 2, reason, force: true });
  });

  it("after the result needs force if the win then costs more than the limit", () => {
    const desk = deskWith(match([market("total", [2, 2], 2.5, 1000)]));
    sell(desk, desk.place(1, 1, 1000));
    desk.place(1, 1, 1000, "bob");
    desk.record(OVER);
    expect(desk.refusal("voidSale", { betId: 1, reason })).toEqual({ code: "margin_exceeded", excess: 1000 });
  });

  it.each([false, true])("follows the runners that left since the sale (after the result: %s)", (isLate) => {
    const desk = deskWith(race(4, [market("outright", [3, 3, 4, 8])]));
    for (const outcome of [1, 2]) sell(desk, desk.place(1, outcome, 1000));
    desk.accept("withdrawOutcome", { gameId: 1, outcome: "opt2", deduction: 25, reason });
    const finish = (): void => {
      desk.accept("closeGame", { gameId: 1 });
      desk.accept("settleGame", { gameId: 1, winner: "opt1" });
    };
    if (isLate) finish();
    const retake = () => desk.answer("voidBet", { betId: 2, odds: 20_000, reason, key: "retake" });
    expect([retake(), retake()]).toEqual(["outcome_withdrawn", "outcome_withdrawn"]);
    desk.accept("voidSale", { betId: 1, reason });
    desk.accept("voidBet", { betId: 2, reason });
    if (!isLate) finish();
    expect([desk.bet(1), desk.bet(2)]).toMatchObject([
      { status: "won", deduction: 25, payout: 2500 },
      { status: "void", payout: 1000 },
    ]);
    expect(desk.gain()).toBe(1500);
  });

  it("gives a game whose odds follow the stakes its odds back, also in its chart", () => {
    const desk = deskWith();
    desk.accept("createGame", { question: "Who?", category: "real", outcomes: ["A", "B", "C"], pricing: {} });
    desk.place(1, 1, 1000);
    const before = desk.game(1).outcomes;
    sell(desk, 1);
    desk.accept("voidSale", { betId: 1, reason });
    expect(desk.game(1).outcomes).toEqual(before);
    const chart = desk.book.oddsHistory(desk.game(1).id)!.map(({ odds }) => odds);
    expect([chart.length, chart[3]]).toEqual([4, chart[1]]);
  });

  it("keeps the sums of a large game right, also after a restore", async () => {
    const desk = deskWith(match([market("total", [1.93, 1.93], 2.25)]));
    const state = stateOf.get(desk.book)!;
    state.large.from = { samples: 2, sums: 2 };
    state.bettorSums.limits = { betsMin: 2, numbersPerBetMax: 99, betsPerStep: 1, sweptPerStep: 9 };
    for (const stake of [101, 333, 777, 55]) desk.place(1, 1, stake);
    sell(desk, 2);
    desk.accept("voidSale", { betId: 2, reason });
    checkBook(desk.book);
    const restored = await restoreBook(desk.book.snapshot().encode());
    expect(restored.digest()).toBe(desk.book.digest());
    expect(restored.bet(desk.bet(2).id)).toEqual(desk.bet(2));
    desk.record({ state: "final", score: [2, 0] });
    expect(desk.gain()).toBe(-51 - 167 - 389 - 28);
  });

  it.each(["voidSale", "voidBet"] as const)("%s recalls an archived game", (type) => {
    const desk = afterSale(new ArchivingDesk());
    desk.policy = { rows: 1 };
    desk.record(UNDER);
    desk.age(40);
    desk.accept(type, { betId: 1, reason });
    desk.age(40);
    expect(desk.book.archive.gamesAtRest({ gameId: desk.game(1).id })).toEqual([1]);
    expect(desk.answer("voidSale", { betId: 1, reason })).toBe("no_cash_out");
    expect(desk.bet(1).status).toBe(type === "voidSale" ? "lost" : "void");
    expect(desk.gain()).toBe(type === "voidSale" ? -1000 : 0);
  });

  it.each([2, 3])("works for a sale of version %i once the book is raised, and not before", (version) => {
    const desk = deskWith(match([TOTAL]), { version: (version === 2 ? undefined : version) as number });
    expect(sell(desk, desk.place(1, 1, 1000))).toBe(900);
    expect(desk.answer("voidSale", { betId: 1, reason })).toBe("book_version");
    expect(desk.answer("voidBet", { betId: 1, reason })).toBe("bet_closed");
    desk.book.apply(command("expire", { actor: "system" }), {
      index: (desk.book.index + 1) as never,
      at: desk.book.at,
      version: 4,
    });
    desk.accept("voidSale", { betId: 1, reason });
    expect(quoteOf(desk, 1)).toBe(912);
    desk.record(OVER);
    expect(desk.book.results.table()).toMatchObject([{ result: 900, staked: 1000, bets: 1 }]);
  });
});

describe("a sold bet", () => {
  it.each([
    ["a void market", (desk: Desk) => desk.accept("voidGame", { gameId: 1, reason })],
    ["an abandonment", (desk: Desk) => desk.record({ state: "abandoned", score: [0, 0] })],
    ["a result", (desk: Desk) => desk.record(UNDER)],
    ["nothing", () => undefined],
  ])("keeps its price after %s, until an admin voids it", (_name, happen) => {
    const desk = afterSale();
    happen(desk);
    expect(desk.gain()).toBe(427);
    desk.accept("voidBet", { betId: 1, reason });
    expect(desk.bet(1)).toMatchObject({ status: "void", payout: 1000 });
    expect(desk.gain()).toBe(0);
    expect(desk.book.results.table()).toEqual([]);
  });

  it("that an admin has voided stays void when its void market gets a result", () => {
    const desk = afterSale();
    desk.accept("voidGame", { gameId: 1, reason });
    expect(desk.answer("voidBet", { betId: 1, odds: 15_000, reason })).toBe("wrong_status");
    desk.accept("voidBet", { betId: 1, reason });
    desk.accept("resettleGame", { gameId: 1, winner: "opt1", voided: true, reason });
    expect(desk.gain()).toBe(0);
  });

  it("can be taken again at other odds", () => {
    const desk = afterSale();
    expect(desk.accept("voidBet", { betId: 1, odds: 15_000, reason }).replacedBy).toBe(2);
    desk.record(OVER);
    expect(desk.gain()).toBe(500);
  });

  it("counts against its owner's loss limit again once its sale is undone", () => {
    const desk = afterSale();
    desk.accept("setLimits", { actor: "alice", limits: { deposit: {}, stake: {}, loss: { day: 1200 } } });
    desk.accept("voidSale", { betId: 1, reason });
    expect([201, 200].map((stake) => desk.answer("placeBet", desk.slip(1, 2, stake)))).toEqual([
      "limit_reached",
      "accepted",
    ]);
  });
});
