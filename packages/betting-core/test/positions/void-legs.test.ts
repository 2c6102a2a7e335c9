// @module-tag long
import { describe, expect, test } from "vitest";
import { betId, type CashOutQuote, checkBook } from "../../src/index.ts";
import { GIVE_WAY_MS } from "../../src/kernel/settlement/pace.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { command, type Desk, deskWith, market, race, reason } from "../contract/desk.ts";
import { ALICE, DAY, START } from "../fixtures.ts";
import {
  finish,
  fundedDesk,
  legOf,
  MARKETS,
  multiple,
  numberedMatch,
  orderOf,
  payAll,
  place,
} from "../multiples/multiples-desk.ts";
import {
  builder,
  double,
  gradesOf,
  HOMES,
  previewVoids,
  raise,
  restored,
  standing,
} from "./positions-desk.ts";

const LATE = { gameId: 1, from: START, reason };

describe("a late leg", () => {
  test("is void from the span's first millisecond to just before its end, and the other leg stands", () => {
    const desk = fundedDesk();
    const ids = [9, 10, 19, 20].map((after) => {
      desk.now = START + after;
      return double(desk);
    });
    const span = { gameId: 1, from: START + 10, until: START + 20 };
    expect(desk.accept("voidBets", { ...span, reason })).toMatchObject({ changed: true, voided: 0, legs: 2 });
    expect(gradesOf(desk, ids[1]!)).toEqual(["void", undefined]);
    finish(desk, 1, 1, 0);
    finish(desk, 2, 1, 0);
    expect(ids.map((id) => standing(desk, id))).toEqual(["won 4000", "won 2000", "won 2000", "won 4000"]);
  });

  test("stays void through a correction, and a multiple that comes after the void stands", () => {
    const desk = fundedDesk();
    const late = double(desk);
    desk.accept("voidBets", LATE);
    const next = double(desk);
    finish(desk, 1, 1, 0);
    finish(desk, 2, 1, 0);
    expect([standing(desk, late), standing(desk, next)]).toEqual(["won 2000", "won 4000"]);
    finish(desk, 1, 0, 1);
    expect([standing(desk, late), standing(desk, next)]).toEqual(["won 2000", "lost 0"]);
  });

  test.each([
    ["a winner pays back", 1, -2_000],
    ["a loser is paid", 0, 2_000],
  ])("is voided after the result too: %s, and is told why", (_name, home, amount) => {
    const desk = fundedDesk();
    const id = double(desk);
    finish(desk, 1, home, 0);
    finish(desk, 2, 1, 0);
    desk.accept("voidBets", { ...LATE, publicReason: "After the goal" });
    expect(multiple(desk, id)).toMatchObject({
      payout: 2_000,
      corrections: [{ amount, reason: "After the goal" }],
    });
  });

  test("takes all picks of its builder along, and is not listed again in the builder's other game", () => {
    const desk = fundedDesk();
    const id = builder(desk);
    expect(desk.accept("voidFixtureBets", { fixtureId: 1, from: START, reason })).toMatchObject({ legs: 1 });
    expect(gradesOf(desk, id)).toEqual(["void", "void", undefined]);
    expect(desk.accept("voidBets", { ...LATE, gameId: 2 }).changed).toBe(false);
  });

  test("takes the place of an each-way bet along, which returns the whole cost", () => {
    const desk = fundedDesk(0);
    desk.accept(
      "putFixture",
      race(4, [market("outright", [3, 4, 4, 5]), market("outright", [1.6, 2, 2, 2.2], 2)]),
    );
    const legs = [{ ...legOf(desk, [1, 1]), place: { gameId: 2, odds: 16_000 } }];
    desk.accept("placeMultiple", { actor: "alice", stake: 500, legs, accept: "exact" });
    desk.accept("voidBets", { ...LATE, publicReason: "After the off" });
    expect(multiple(desk, 1)).toMatchObject({ status: "void", corrections: [{ reason: "After the off" }] });
    expect(desk.gain()).toBe(0);
  });

  test("counts 1 in each line of a system", () => {
    const desk = fundedDesk();
    const id = place(desk, 100, [...HOMES, [7, 1]], { folds: [2] });
    desk.accept("voidBets", LATE);
    for (const match of [1, 2, 3]) finish(desk, match, 1, 0);
    expect(standing(desk, id)).toBe("won 800");
  });

  test("is left alone once its multiple is final or void", () => {
    const desk = fundedDesk();
    double(desk);
    desk.accept("voidMultiple", { multipleId: double(desk), reason });
    finish(desk, 1, 0, 1);
    desk.now += 30 * DAY - 1;
    expect(previewVoids(desk, LATE).legs).toBe(1);
    desk.now++;
    expect(desk.accept("voidBets", LATE).changed).toBe(false);
  });

  test("stands in a book of version 3, and is voided once that book is raised", () => {
    const desk = fundedDesk(2, deskWith(undefined, { version: 3 }));
    const id = double(desk);
    desk.place(1, 1, 100);
    expect(previewVoids(desk, LATE)).toEqual({ betIds: [1], refunded: 100, excess: 0 });
    expect(previewVoids(desk, { fixtureId: 1, from: START })).toMatchObject({ code: "book_version" });
    expect(desk.accept("voidBets", LATE)).not.toHaveProperty("legs");
    expect(gradesOf(desk, id)).toEqual([undefined, undefined]);
    raise(desk);
    desk.accept("voidBets", LATE);
    expect(gradesOf(desk, id)).toEqual(["void", undefined]);
  });
});

describe("the fund", () => {
  /** The home side and the away side of match 1 cannot both win, so the fund reserves for one of them only. */
  function tightDesk(spare: number): Desk {
    const desk = fundedDesk();
    place(desk, 1_000, [
      [1, 3],
      [4, 1],
    ]);
    desk.now++;
    place(desk, 1_000, [
      [1, 2],
      [4, 1],
    ]);
    desk.accept("fundMultiples", { amount: spare - desk.book.multiples.totals().free, reason });
    return desk;
  }
  const second = { ...LATE, from: START + 1 };

  test("must cover a voided anchor next to the winner, unless the admin forces it", () => {
    const desk = tightDesk(2_000);
    const digest = desk.book.digestParts().bets;
    expect(previewVoids(desk, second).excess).toBe(1);
    for (let sent = 0; sent < 2; sent++)
      expect(desk.refusal("voidBets", { ...second, key: "k" })).toEqual({
        code: "margin_exceeded",
        excess: 1,
      });
    expect(desk.book.digestParts().bets).toBe(digest);
    desk.accept("voidBets", { ...second, force: true });
    expect(desk.book.multiples.totals()).toMatchObject({ reserved: 10_001, free: -1 });
    expect(desk.book.audit().items[0]?.after).toEqual({ voided: 0, refunded: 0, legs: 1, fundExceededBy: 1 });
  });

  test("needs no force with just enough, and then pays both", () => {
    const desk = tightDesk(2_001);
    desk.accept("voidBets", second);
    finish(desk, 1, 0, 1);
    finish(desk, 2, 1, 0);
    expect(desk.book.multiples.totals()).toMatchObject({ paid: 10_000, fund: 1 });
  });

  test("must cover a lost multiple that the void makes a winner", () => {
    const desk = fundedDesk();
    double(desk);
    finish(desk, 1, 0, 1);
    finish(desk, 2, 1, 0);
    desk.accept("fundMultiples", { amount: 500 - desk.book.multiples.totals().free, reason });
    expect(desk.refusal("voidBets", LATE)).toEqual({ code: "margin_exceeded", excess: 1_500 });
  });

  test("reserves for the legs that ticks have yet to reach, also in a restored book", async () => {
    const desk = fundedDesk();
    for (let count = 0; count < 1_300; count++) double(desk, 10);
    expect(desk.accept("voidBets", LATE).legs).toBe(1_300);
    expect(desk.accept("voidBets", LATE).changed).toBe(false);
    expect([256, 257].map((id) => gradesOf(desk, id)[0])).toEqual(["void", undefined]);
    expect(desk.book.multiples.totals()).toMatchObject({
      pending: 1,
      reserved: 256 * 21 + 1_044 * (40 + 21),
    });
    desk.tick(desk.now + GIVE_WAY_MS);
    const copy = await restored(desk);
    checkBook(copy);
    expect(copy.multiples.totals()).toEqual(desk.book.multiples.totals());
    expect(payAll(desk)).toBe(1);
    expect(desk.book.multiples.totals().reserved).toBe(1_300 * 21);
  });

  test("covers all that a game's legs can cost if the entry only counts some of them", () => {
    const desk = fundedDesk();
    place(desk, 10, [
      [1, 1],
      [7, 1],
    ]);
    desk.accept("closeGame", { gameId: 7 });
    desk.accept("settleGame", { gameId: 7, winner: "opt2" });
    payAll(desk);
    desk.now++;
    for (let count = 0; count < 4_098; count++) double(desk, 10);
    desk.accept("cashOutMultiple", { actor: "alice", multipleId: 4_099, price: 1, accept: "any" });
    const last = place(desk, 10, [
      [2, 1],
      [4, 1],
    ]);
    desk.now++;
    double(desk, 10);
    const span = { fixtureId: 1, from: START + 1, until: START + 2, reason };
    expect(desk.accept("voidFixtureBets", span)).toMatchObject({ legs: 4_099, sales: 1 });
    const reserved = stateOf.get(desk.book)!.multipleGames.get(1)?.queued?.reserved;
    expect(reserved).toBe(4_098 * 21 + 40);
    payAll(desk);
    const grades = [4_098, 4_099, last, last + 1].map((id) => gradesOf(desk, id)[0]);
    expect(grades).toEqual(["void", "void", "void", undefined]);
  });

  test("counts each further leg of an ended multiple at the most that it could win", () => {
    const desk = fundedDesk();
    for (let count = 0; count < 258; count++) double(desk, 10);
    finish(desk, 1, 0, 1);
    finish(desk, 2, 1, 0);
    desk.accept("fundMultiples", { amount: 0 - desk.book.multiples.totals().free, reason });
    expect(previewVoids(desk, LATE).excess).toBe(256 * 20 + 2 * 40);
  });
});

describe("a waiting request", () => {
  function deskInPlay(): Desk {
    const desk = fundedDesk(0);
    desk.accept("putFixture", numberedMatch(1, MARKETS, { startsAt: START, inPlay: true, delayMs: 5_000 }));
    desk.accept("putFixture", numberedMatch(2));
    return desk;
  }

  test("is refused, whether it is a bet, a multiple or a sale, and its money is free again", async () => {
    const desk = deskInPlay();
    desk.apply(command("placeBet", desk.slip(1, 1, 1_000)));
    desk.tick(START + 5_000);
    desk.now++;
    const { price } = desk.book.cashOutPrice(betId(1), ALICE) as CashOutQuote;
    const requests = [
      command("placeBet", desk.slip(1, 1, 100, { key: "bet" })),
      command("placeMultiple", orderOf(desk, 200, HOMES.toReversed(), { key: "double" })),
      command("requestCashOut", { actor: "alice", betId: 1, price, accept: "any", key: "sale" }),
    ];
    for (const request of requests) desk.apply(request);
    const span = { gameId: 1, from: desk.now };
    expect(previewVoids(desk, span).positions).toMatchObject([
      { kind: "waiting", at: desk.now, stake: 100, outcome: "opt1", userId: "alice" },
      { kind: "waiting", at: desk.now, stake: 200, gameId: 1 },
      { kind: "waiting", at: desk.now, betId: 1, price },
    ]);
    expect(desk.accept("voidBets", { ...span, reason })).toMatchObject({ changed: true, waiting: 3 });
    expect(desk.accept("voidBets", { ...span, reason }).changed).toBe(false);
    await restored(desk);
    desk.tick(desk.now + 5_000);
    expect(requests.map((request) => desk.apply(request).outcome)).toMatchObject([
      { rejection: { code: "betting_closed" } },
      { rejection: { code: "betting_closed", leg: 1 } },
      { rejection: { code: "betting_closed" } },
    ]);
    expect(desk.book.account(ALICE)).toMatchObject({ openStake: 1_000 });
    expect(desk.book.multiples.totals().reserved).toBe(0);
  });

  test("is in a span if it waits during any part of it, on one of the games", () => {
    const desk = deskInPlay();
    desk.apply(command("placeBet", desk.slip(1, 1, 100)));
    const spans = [
      { from: 0, until: START },
      { from: 0, until: START + 1 },
      { from: START + 5_000 },
      { from: START + 5_001 },
      { from: 0, gameId: 2 },
    ];
    const found = spans.map((span) => previewVoids(desk, { gameId: 1, ...span }).waiting ?? 0);
    expect(found).toEqual([0, 1, 1, 0, 0]);
  });
});

describe("all markets of a fixture", () => {
  const MATCH = { fixtureId: 1, from: START, reason };

  test("are listed by time, voided in one entry and one audit row, and a repeat says the same", () => {
    const desk = fundedDesk();
    desk.place(2, 1, 300);
    desk.now++;
    double(desk);
    desk.now++;
    desk.place(1, 2, 200, "bob");
    desk.place(4, 1, 50);
    const { previewHash, ...preview } = previewVoids(desk, MATCH);
    expect(preview).toEqual({
      betIds: [2, 1],
      refunded: 500,
      legs: 1,
      excess: 0,
      positions: [
        {
          kind: "single",
          at: START,
          userId: "alice",
          gameId: 2,
          outcome: "opt1",
          stake: 300,
          odds: 19_000,
          betId: 1,
        },
        {
          kind: "leg",
          at: START + 1,
          userId: "alice",
          gameId: 1,
          outcome: "opt1",
          stake: 1_000,
          odds: 20_000,
          multipleId: 1,
        },
        {
          kind: "single",
          at: START + 2,
          userId: "bob",
          gameId: 1,
          outcome: "opt2",
          stake: 200,
          odds: 35_000,
          betId: 2,
        },
      ],
    });
    const sent = { ...MATCH, previewHash, key: "k" };
    const first = desk.accept("voidFixtureBets", sent);
    expect(first).toMatchObject({ fixtureId: 1, changed: true, voided: 2, refunded: 500, legs: 1 });
    expect(desk.accept("voidFixtureBets", sent)).toEqual(first);
    expect([1, 2, 3].map((id) => desk.bet(id).status)).toEqual(["void", "void", "open"]);
    expect(desk.book.audit().items[0]).toMatchObject({
      fixtureId: 1,
      after: { voided: 2, refunded: 500, legs: 1 },
    });
  });

  test("stay as they are if one of them would break its margin", () => {
    const desk = fundedDesk();
    desk.place(1, 1, 100);
    desk.place(2, 2, 100_000, "bob");
    desk.now++;
    desk.place(2, 1, 200_000);
    expect(desk.answer("voidFixtureBets", { ...MATCH, until: desk.now })).toBe("margin_exceeded");
    expect(desk.bet(1).status).toBe("open");
  });

  test("may be settled, voided or open, and the house's statement shows the adjustment", () => {
    const desk = fundedDesk();
    for (const game of [1, 2, 3]) desk.place(game, 1, 1_000);
    desk.accept("closeGame", { gameId: 1 });
    desk.accept("settleGame", { gameId: 1, winner: "opt1" });
    desk.accept("voidGame", { gameId: 3, reason });
    expect(desk.accept("voidFixtureBets", MATCH)).toMatchObject({ voided: 3, refunded: 3_000 });
    expect(desk.gain()).toBe(0);
    expect(desk.book.houseStatement().items[0]).toMatchObject({
      cause: "adjustment",
      amount: 1_000,
      fixtureId: 1,
    });
  });

  test.each([
    ["a single", (desk: Desk) => desk.place(2, 1, 100)],
    ["a leg", double],
    ["a result of another leg", (desk: Desk) => finish(desk, 2, 1, 0)],
  ])("are not voided by a preview from before %s", (_name, change) => {
    const desk = fundedDesk();
    double(desk);
    const sent = { ...MATCH, previewHash: previewVoids(desk, MATCH).previewHash, key: "k" };
    change(desk);
    const stale = { code: "preview_stale", previewHash: previewVoids(desk, MATCH).previewHash };
    for (let count = 0; count < 2; count++) expect(desk.refusal("voidFixtureBets", sent)).toEqual(stale);
  });

  test("refuse an unknown fixture, more than 1000 singles, and a game's 101st span", () => {
    const desk = fundedDesk();
    expect(desk.answer("voidFixtureBets", { ...MATCH, fixtureId: 9 })).toBe("fixture_not_found");
    for (let count = 0; count < 1_000; count++) desk.place(1 + (count % 2), 1, 10);
    expect(previewVoids(desk, MATCH).positions).toHaveLength(1_000);
    double(desk, 10);
    expect(previewVoids(desk, MATCH)).toMatchObject({ legs: 1, positions: { length: 1_000 } });
    desk.place(3, 1, 10);
    expect(desk.refusal("voidFixtureBets", MATCH)).toMatchObject({ path: "from" });
    const answers = Array.from({ length: 101 }, () => {
      double(desk, 10);
      return desk.answer("voidBets", { ...LATE, gameId: 4 });
    });
    expect(answers.slice(99)).toEqual(["accepted", "invalid_request"]);
  });
});
