// What becomes of a multiple after it is placed: repeats, partial cash-outs and corrections.

import { describe, expect, test } from "vitest";
import { checkBook } from "../../src/index.ts";
import { clubDesk, table } from "../club/club-desk.ts";
import {
  command,
  type Desk,
  deskWith,
  KICK_OFF,
  MARGIN,
  market,
  match,
  prices,
  reason,
} from "../contract/desk.ts";
import { ALICE, DAY, START } from "../fixtures.ts";
import { entryAfter } from "../freezes/played-log.ts";
import { builder, double, HOMES, previewVoids, restored, standing } from "../positions/positions-desk.ts";
import { alice, refused, told } from "../rules/edges.ts";
import {
  finish,
  FUND,
  fundedDesk,
  legOf,
  MARKETS,
  multiple,
  numberedMatch,
  type Order,
  orderOf,
  payAll,
  place,
  preview,
} from "./multiples-desk.ts";

const SALE = { ...alice, multipleId: 1, price: 1, accept: "any" };
const VOID = { multipleId: 1, reason };
/** Two singles and their double make three lines. */
const SYSTEM = { folds: [1, 2] };

function withDouble(more: Partial<Order> = {}, desk = fundedDesk(2)): Desk {
  double(desk, 1_000, more);
  desk.now += 10;
  return desk;
}

/** @returns the price */
function sell(desk: Desk, stake: number): number {
  const before = desk.gain();
  desk.accept("cashOutMultiple", { ...SALE, stake });
  return desk.gain() - before;
}

function start(desk: Desk, startsAt: number): void {
  desk.accept("recordStart", { fixtureId: 1, startsAt });
  payAll(desk);
}

function builderOrder(desk: Desk, stake: number): Order {
  const { legs } = preview(desk, { legs: [legOf(desk, [1, 1], [2, 1])] });
  return { ...alice, stake, legs, accept: "exact", builders: desk.book.multiples.priceBuilders({ legs }) };
}

const reasonsOf = (desk: Desk) => multiple(desk, 1).corrections?.map((each) => each.reason);

describe("a new multiple", () => {
  test("is announced, and shows neither a program's key nor a review", () => {
    const desk = fundedDesk(2);
    expect(told(desk, "placeMultiple", orderOf(desk, 100, HOMES))).toContain("multiplePlaced");
    for (const field of ["keyId", "underReview"]) expect(multiple(desk, 1)).not.toHaveProperty(field);
  });

  test("wins at most a market's limit on each leg", () => {
    const desk = fundedDesk(2);
    expect(preview(desk, orderOf(desk, 1, HOMES)).cap).toBe(MARGIN);
  });

  test("must be able to win more than all its lines cost", () => {
    const desk = fundedDesk(2);
    for (const gameId of [1, 4]) desk.accept("setPrices", { gameId, odds: prices(1.01, 9, 9) });
    const answer = (stake: number) =>
      desk.answer("placeMultiple", orderOf(desk, stake, HOMES, { folds: [1] }));
    expect([49, 50].map(answer)).toEqual(["stake_too_small", "accepted"]);
  });

  test("is refused if one pick of a builder names no game", () => {
    const desk = fundedDesk(1);
    expect(preview(desk, { legs: [legOf(desk, [1, 1], [9, 1])] }).code).toBe("game_not_found");
  });

  test("cannot join a match and a later outright that both list the same side first", () => {
    const desk = fundedDesk(1);
    const cup = {
      name: "Cup",
      competition: "Cup",
      participants: ["Home 1", "Ash", "Elm"],
      startsAt: KICK_OFF + 9 * DAY,
    };
    desk.accept("putFixture", match([market("outright", [2, 3, 4])], cup));
    expect(preview(desk, orderOf(desk, 100, HOMES)).code).toBe("not_combinable");
  });
});

describe("a repeat", () => {
  test("is told the balance of the first answer", () => {
    const desk = fundedDesk(2);
    const order = orderOf(desk, 100, HOMES, { key: "double" });
    const first = desk.accept("placeMultiple", order);
    double(desk);
    expect(desk.accept("placeMultiple", order)).toEqual(first);
  });

  test("is told a cap of 0 once its builder's price is out of date", () => {
    const desk = fundedDesk(2);
    const built = builderOrder(desk, 900_000);
    const order = { ...built, legs: [...built.legs, legOf(desk, [4, 1])], key: "large" };
    desk.refusal("placeMultiple", order);
    desk.accept("setPrices", { gameId: 2, odds: prices(1.8, 2) });
    expect(desk.refusal("placeMultiple", order)).toEqual({ code: "stake_above_cap", cap: 0 });
  });

  test("of too large a part is told what is left now", () => {
    const desk = withDouble();
    const part = { ...SALE, stake: 1_001, key: "part" };
    expect(refused(desk, "cashOutMultiple", part)).toEqual({ code: "part_not_offered", stakeLeft: 1_000 });
    sell(desk, 1_000);
    expect(desk.refusal("cashOutMultiple", part)).toEqual({ code: "part_not_offered", stakeLeft: 0 });
  });
});

describe("a partial cash-out", () => {
  test("of a system leaves the fund with the rest of each line", () => {
    const desk = withDouble(SYSTEM);
    sell(desk, 400);
    expect(desk.book.multiples.totals().reserved).toBe(600 * (2 + 2 + 4));
    expect(desk.book.multiples.exposure().staked).toBe(3 * 600);
  });

  test("leaves a rest whose win is a payout, and no adjustment", () => {
    const desk = withDouble();
    sell(desk, 400);
    for (const fixture of [1, 2]) finish(desk, fixture, 1, 0);
    expect(desk.statement().at(-1)).toBe("payout 2400");
  });

  test("is hidden while a start undoes it, and comes back with a reason", () => {
    const desk = withDouble();
    sell(desk, 400);
    start(desk, desk.now++);
    expect(multiple(desk, 1)).not.toHaveProperty("cashOuts");
    start(desk, desk.now);
    expect(multiple(desk, 1).stakeLeft).toBe(600);
    expect(reasonsOf(desk)).toEqual([
      "Placed after the start of the match",
      "The start of the match was corrected",
    ]);
  });

  test("that has stopped counting is undone by staff as an adjustment", () => {
    const desk = withDouble();
    sell(desk, 400);
    start(desk, desk.now);
    expect(told(desk, "voidMultipleSale", VOID)).toContain("balance adjustment");
  });

  test("that has stopped counting leaves the whole loss in the table", () => {
    const desk = withDouble({}, clubDesk());
    sell(desk, 400);
    start(desk, desk.now);
    finish(desk, 1, 0, 1);
    expect(table(desk, 1)).toEqual(["1 alice -1000"]);
  });

  test("shows in the exposure, even if it replaces another of the same price", () => {
    const desk = withDouble();
    const staked = () => desk.book.fixtureExposure(1)?.legs?.staked;
    desk.accept("setPrices", { gameId: 1, odds: prices(20, 2, 2) });
    const price = sell(desk, 20);
    expect(staked()).toBe(980);
    desk.accept("voidMultipleSale", VOID);
    expect([sell(desk, 21), staked()]).toEqual([price, 979]);
  });
});

describe("a correction", () => {
  test.each([false, true])("shows the reason of the leg that has changed (partly sold: %s)", (isSold) => {
    const desk = withDouble(SYSTEM);
    const correct = (fixtureId: number, publicReason: string): void => {
      desk.record({ state: "final", score: [0, 1] }, { fixtureId, reason, publicReason });
      payAll(desk);
    };
    desk.accept("putFixture", numberedMatch(2, MARKETS, { startsAt: KICK_OFF + DAY }));
    finish(desk, 1, 1, 0);
    if (isSold) sell(desk, 400);
    desk.now += DAY;
    finish(desk, 2, 1, 0);
    correct(1, "First");
    correct(2, "Second");
    expect(reasonsOf(desk)).toEqual(["First", "Second"]);
  });

  test("is shown if a voided market and a push end a multiple together", () => {
    const desk = withDouble();
    desk.accept("voidGame", { gameId: 1, reason, publicReason: "Rain" });
    desk.accept("closeGame", { gameId: 4 });
    desk.accept("settleGame", { gameId: 4, push: true });
    payAll(desk);
    expect(reasonsOf(desk)).toEqual(["Rain"]);
  });

  test("of the start makes a leg a position again, also in a voided market", () => {
    const desk = withDouble();
    start(desk, START);
    desk.accept("voidGame", { gameId: 1, reason });
    start(desk, START + 1);
    expect(previewVoids(desk, { fixtureId: 1, from: START }).legs).toBe(1);
  });

  test("that leaves the fund short can be made up in small steps", () => {
    const desk = withDouble();
    finish(desk, 1, 0, 1);
    desk.accept("fundMultiples", { amount: -FUND - 1_000, reason });
    finish(desk, 1, 1, 0);
    expect(desk.book.multiples.totals().free).toBe(-4_000);
    expect(desk.accept("fundMultiples", { amount: 1, reason }).fund).toBe(1);
  });

  test.each([
    [4, "bet_closed"],
    [5, "accepted"],
  ])("by staff of a multiple whose legs are all void is, at version %i, %s", (version, answer) => {
    const desk = withDouble({}, fundedDesk(2, deskWith(undefined, { version })));
    for (const gameId of [1, 4]) desk.accept("voidBets", { gameId, from: START, reason });
    expect(desk.answer("voidMultiple", VOID)).toBe(answer);
  });

  test("ends a club's builder whose other pick is in the archive", () => {
    const desk = clubDesk();
    desk.policy = { rows: 2 };
    desk.accept("putFixture", numberedMatch(2, MARKETS, { startsAt: KICK_OFF + 34 * DAY }));
    builder(desk, 100);
    finish(desk, 1, 3, 0);
    for (const actor of "bcde") desk.accept("openAccount", { actor });
    desk.age(35);
    desk.record({ state: "final", score: [1, 0] }, { fixtureId: 2 });
    desk.accept("voidBets", { gameId: 2, from: START, reason });
    expect(standing(desk, 1)).toBe("won 200");
  });
});

test("a system that version 4 has sold stays sold when its legs win", () => {
  const desk = withDouble(SYSTEM, fundedDesk(2, deskWith(undefined, { version: 4 })));
  desk.accept("cashOutMultiple", SALE);
  const sold = standing(desk, 1);
  for (const fixture of [1, 2]) finish(desk, fixture, 1, 0);
  expect([standing(desk, 1), desk.book.account(ALICE)?.openStake]).toEqual([sold, 0]);
});

test("only markets with legs wait for a tick, also in a restored book", async () => {
  const desk = withDouble();
  for (const fixtureId of [2, 1]) desk.record({ state: "final", score: [1, 0] }, { fixtureId });
  expect((await restored(desk)).multiples.totals().pending).toBe(2);
});

test("a frozen multiple is in no preview, and no result reaches it", () => {
  const desk = withDouble();
  const { book } = desk;
  book.setAside(command("expire", { actor: "system" }), entryAfter(book, desk.now), {
    kind: "multiple",
    id: 1,
  });
  desk.tick(KICK_OFF);
  expect(book.previewFacts(1, { state: "final", score: [0, 1] })).not.toHaveProperty("multiples");
  finish(desk, 1, 0, 1);
  checkBook(book);
  expect(multiple(desk, 1)).toMatchObject({ status: "open", underReview: true });
});

describe("a win at moved odds", () => {
  /** Alice has a system on two matches, whose home sides have moved from 2.00 to these odds. */
  function moved(first: number, second: number): Desk {
    const desk = fundedDesk(2);
    desk.accept("setRules", { reviewGains: true, reason });
    desk.accept("setPrices", { gameId: 1, odds: prices(first, 2, 2) });
    desk.accept("setPrices", { gameId: 4, odds: prices(second, 2, 2) });
    place(desk, 1_000, HOMES, SYSTEM);
    return desk;
  }
  const gainsOf = ({ book }: Desk) => book.gains.unapproved().customers.flatMap(({ gains }) => gains);

  test.each(["lost", "void"])("is listed with its whole cost, and not for a leg that is %s", (grade) => {
    const desk = moved(6, 8);
    finish(desk, 2, 1, 0);
    if (grade === "void") desk.accept("voidGame", { gameId: 1, reason });
    else finish(desk, 1, 0, 1);
    payAll(desk);
    expect(gainsOf(desk)).toMatchObject([{ stake: 3_000, movedOdds: { gameId: 4, odds: 80_000 } }]);
  });

  test("is listed for its own market if a correction takes an earlier moved leg away", () => {
    const desk = moved(6, 8);
    finish(desk, 1, 1, 0);
    finish(desk, 1, 0, 1);
    finish(desk, 2, 1, 0);
    expect(gainsOf(desk)).toMatchObject([{ movedOdds: { gameId: 4 } }]);
  });

  test("is not listed besides the cash-out that has paid it", () => {
    const desk = moved(6, 2);
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 3.5, 4) });
    desk.accept("setRules", { pendingMoney: true, reason });
    const price = sell(desk, 1_000);
    expect(gainsOf(desk)).toMatchObject([{ cashOuts: 1, gain: price - 3_000 }]);
  });
});

test("a single and a multiple with the same number are paid apart", () => {
  const desk = withDouble();
  desk.place(1, 1, 300);
  finish(desk, 1, 1, 0);
  checkBook(desk.book);
  expect([standing(desk, 1), desk.gain()]).toEqual(["open 0", 300 - 1_000]);
});

test("what the fund lacks after a correction is not the house's to spend twice", () => {
  const desk = withDouble();
  finish(desk, 1, 0, 1);
  desk.accept("fundMultiples", { amount: -FUND - 1_000, reason });
  for (const fixture of [1, 2]) finish(desk, fixture, 1, 0);
  const { house } = desk.book.totals();
  // All the house's money can go to the fund, but the 40.00 that it lacks do not count twice.
  expect(desk.refusal("fundMultiples", { amount: house + 1, reason })).toMatchObject({ house });
});
