// @module-tag feature
// What a change of a multiple leaves behind: corrections, purses, rows, and its place in the archive.

import { describe, expect, test } from "vitest";
import { checkBook } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { command, type Desk, deskWith, KICK_OFF, prices, reason } from "../contract/desk.ts";
import { ALICE, DAY, START } from "../fixtures.ts";
import {
  finish,
  fundedDesk,
  legOf,
  MARKETS,
  multiple,
  numberedMatch,
  payAll,
  place,
  preview,
} from "../multiples/multiples-desk.ts";
import { double, previewVoids, standing } from "../positions/positions-desk.ts";
import { alice, idsOf } from "./edges.ts";

const stateIn = ({ book }: Desk) => stateOf.get(book)!;
const reasonsOf = (desk: Desk) => multiple(desk, 1).corrections?.map((each) => each.reason);
const sell = (desk: Desk, multipleId: number) =>
  desk.accept("cashOutMultiple", { ...alice, multipleId, price: 1, accept: "any" });

function correct(
  desk: Desk,
  gameId: number,
  result: { winner: string } | { push: true },
  publicReason?: string,
): void {
  desk.accept("resettleGame", { gameId, ...result, reason, ...(publicReason && { publicReason }) });
  payAll(desk);
}

describe("a correction", () => {
  test("is not listed where a void market ends a multiple that has won", () => {
    const desk = fundedDesk();
    double(desk);
    finish(desk, 2, 1, 0);
    desk.accept("voidGame", { gameId: 1, reason });
    payAll(desk);
    expect([standing(desk, 1), reasonsOf(desk)]).toEqual(["won 2000", undefined]);
  });

  test("gives the reason of the game that has one, if two change at once", () => {
    const desk = fundedDesk();
    double(desk);
    finish(desk, 2, 0, 1);
    desk.record({ state: "final", score: [1, 0] });
    correct(desk, 4, { winner: "opt1" }, "A wrong score");
    expect([standing(desk, 1), reasonsOf(desk)]).toEqual(["won 4000", ["A wrong score"]]);
  });

  test("does not repeat the reason of a leg that was voided before", () => {
    const desk = fundedDesk();
    double(desk);
    desk.accept("voidBets", { gameId: 1, from: START, reason, publicReason: "Too late" });
    finish(desk, 2, 0, 1);
    correct(desk, 4, { winner: "opt1" }, "A wrong score");
    expect([standing(desk, 1), reasonsOf(desk)]).toEqual(["won 2000", ["A wrong score"]]);
  });

  test("leaves the open stake of an earlier event as it was, whether it opens, ends or pays a multiple", () => {
    const desk = fundedDesk();
    double(desk);
    desk.place(7, 1, 100);
    finish(desk, 1, 0, 1);
    const { events } = desk.apply(command("voidGame", { gameId: 7, reason }));
    const settlements = events.filter((event) => event.type === "betsSettled");
    const seen = [
      () => correct(desk, 1, { winner: "opt1" }),
      () => finish(desk, 2, 1, 0),
      () => correct(desk, 1, { push: true }),
    ].map((change) => {
      change();
      const { status, settledAt } = multiple(desk, 1);
      return [status, settledAt, desk.book.settledFor(ALICE, settlements)[0]!.at(-1)];
    });
    expect(seen).toMatchObject([
      ["open", null, { openStake: 0 }],
      ["won", KICK_OFF, { openStake: 0 }],
      ["won", KICK_OFF, { openStake: 0 }],
    ]);
  });
});

describe("the purses", () => {
  test("hold a sale's gain no longer once the sale is undone", () => {
    const desk = fundedDesk();
    desk.accept("setRules", { holdSaleGains: true, reason });
    double(desk);
    desk.place(7, 1, 5_000);
    desk.accept("setPrices", { gameId: 1, odds: prices(1.25, 6, 12) });
    sell(desk, 1);
    desk.accept("voidMultipleSale", { multipleId: 1, reason });
    finish(desk, 3, 1, 0);
    const { balance, withdrawable } = desk.book.account(ALICE)!;
    expect(withdrawable).toBe(balance);
  });

  test("get no row for a multiple that was never sold", () => {
    const desk = fundedDesk(2, deskWith(undefined, { rules: {} }));
    double(desk, 100);
    finish(desk, 1, 0, 1);
    expect([standing(desk, 1), stateIn(desk).purses.get(1)]).toEqual(["lost 0", undefined]);
  });
});

describe("the row of a multiple", () => {
  test("has its corrections and its sale only if there are any, and the digest covers both", () => {
    const desk = fundedDesk();
    const { multiples } = stateIn(desk);
    expect(Object.keys(multiples.inMemory(double(desk))!)).toEqual(["numbers"]);
    sell(desk, 1);
    const row = multiples.inMemory(1)!;
    const corrected = (amount: number) => ({ ...row, corrections: [{ at: START, amount, reason: null }] });
    const digests = [corrected(1), corrected(2), { ...row, sale: { ...row.sale!, cutBp: 1 } }, row].map(
      (each) => {
        multiples.put(1, each);
        return desk.book.digest();
      },
    );
    expect(new Set(digests).size).toBe(4);
  });

  test("shows that a builder in its second leg was voided through another game", () => {
    const desk = fundedDesk();
    const { legs } = preview(desk, { legs: [legOf(desk, [4, 1]), legOf(desk, [1, 1], [2, 1])] });
    const builders = desk.book.multiples.priceBuilders({ legs }, desk.now);
    desk.accept("placeMultiple", { ...alice, stake: 100, legs, builders, accept: "exact" });
    const found = () => previewVoids(desk, { gameId: 1, from: START }).positions?.length ?? 0;
    expect(found()).toBe(1);
    desk.accept("voidBets", { gameId: 2, from: START, reason });
    expect(found()).toBe(0);
  });
});

describe("the index of multiples", () => {
  test("queues a result as version 3 stores it, and goes on after the last multiple that was visited", () => {
    const desk = fundedDesk(2, deskWith(undefined, { version: 3 }));
    for (let count = 0; count < 3; count++) double(desk);
    desk.record({ state: "final", score: [1, 0] });
    const { multipleGames, multiplesIndex } = stateIn(desk);
    expect(multipleGames.get(1)!.queued).toStrictEqual({ ticket: 1, after: 0 });
    expect([...multiplesIndex.idsIn(1, 2)]).toEqual([3]);
  });

  test("counts what the void of a leg could still cost only for multiples that are won or lost", () => {
    const desk = fundedDesk();
    const unpaid = () => stateIn(desk).multiplesIndex.byGame.get(1)!.unpaid;
    double(desk, 1_000, { folds: [1, 2] });
    sell(desk, double(desk));
    expect(unpaid()).toBe(0);
    finish(desk, 1, 0, 1);
    finish(desk, 2, 1, 0);
    expect([standing(desk, 1), unpaid()]).toEqual(["won 2000", 6_000]);
  });
});

describe("with an archive", () => {
  /** Match 2 is a year away. Multiple 1 has lost in match 1 and is archived, and multiple 2 waits for match 2. */
  function aged(): ArchivingDesk {
    const desk = fundedDesk(1, new ArchivingDesk());
    desk.policy = { rows: 1 };
    desk.accept("putFixture", numberedMatch(2, MARKETS, { startsAt: KICK_OFF + 365 * DAY }));
    desk.place(1, 1, 100);
    for (const outcome of [2, 1])
      place(desk, 100, [
        [1, outcome],
        [4, 1],
      ]);
    finish(desk, 1, 1, 0);
    desk.age(100);
    expect([desk.book.multiples.isArchived(1), stateIn(desk).games.isArchived(1)]).toEqual([true, true]);
    stateIn(desk).files.clear();
    return desk;
  }

  test("a result passes over the multiples that have left memory", () => {
    const desk = aged();
    desk.now = KICK_OFF + 365 * DAY;
    finish(desk, 2, 1, 0);
    expect([standing(desk, 1), standing(desk, 2)]).toEqual(["lost 0", "won 400"]);
  });

  test("open multiples are listed without any file, with ids in place of the names that are in one", () => {
    const desk = aged();
    desk.files.isReadable = false;
    for (const query of [{}, { userId: ALICE }])
      expect(idsOf(desk.book.multiples.list({ ...query, status: "open" }))).toEqual([2]);
    expect(multiple(desk, 2).legs.map(({ picks }) => picks[0])).toMatchObject([
      { question: "Game 1", label: "opt1" },
      { label: "Home 2" },
    ]);
  });

  test("a fault that is not the archive's is not taken for a missing name", () => {
    const desk = aged();
    desk.files.read = () => {
      throw new TypeError("a bug");
    };
    expect(() => multiple(desk, 2)).toThrow("a bug");
  });

  test("the book's check passes when a multiple's stake is the last archived row", () => {
    const desk = fundedDesk(0, new ArchivingDesk());
    desk.policy = { rows: 1 };
    for (const number of [1, 2])
      desk.accept("putFixture", numberedMatch(number, MARKETS, { startsAt: KICK_OFF + 365 * DAY }));
    double(desk);
    desk.age(40);
    const { archive, multiples } = stateIn(desk);
    expect(archive.floor.ledger).toBe(multiples.held(1)!.firstRow);
    checkBook(desk.book);
  });

  test("the repeat of a refused void does not find a multiple that has left memory since", () => {
    const desk = fundedDesk(2, new ArchivingDesk());
    desk.policy = { rows: 1 };
    double(desk);
    finish(desk, 1, 0, 1);
    desk.now += 40 * DAY;
    const voiding = { multipleId: 1, reason, key: "late" };
    expect(desk.answer("voidMultiple", voiding)).toBe("bet_closed");
    desk.age(0);
    expect(desk.refusal("voidMultiple", voiding)).toEqual({ code: "bet_not_found", betId: 1 });
  });
});
