// A club's seasons: their start, their tables, and corrections that come after their end.

import { describe, expect, test } from "vitest";
import { WELCOME_DEBT_MAX } from "../../src/kernel/base/money.ts";
import { ROWS_AT_ONCE } from "../../src/features/club/level.ts";
import { checkBook, logIndex, SYSTEM, unixMillis, userId } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { command, Desk, KICK_OFF, prices, race, reason, market } from "../contract/desk.ts";
import { lead, MODEL } from "../contract/live-desk.ts";
import { HOUR, START } from "../fixtures.ts";
import {
  finish,
  legOf,
  MARKETS,
  numberedMatch,
  orderOf,
  payAll,
  place,
} from "../multiples/multiples-desk.ts";
import { alice, bob, pretend, refused, restored, told } from "../rules/edges.ts";
import { balance, CLUB, clubDesk, LEVEL, table } from "./club-desk.ts";

const start = (desk: Desk, season = 2) => desk.accept("startSeason", { season });
const sell = (desk: Desk, betId: number) =>
  desk.accept("cashOut", { ...alice, betId, price: 1, accept: "any" });
const sellMultiple = (desk: Desk, multipleId: number) =>
  desk.accept("cashOutMultiple", { ...alice, multipleId, price: 1, accept: "any" });

/** Alice wins 1 000 on match 1, and Bob loses 3 000. */
function played<Made extends Desk>(desk: Made): Made {
  desk.place(1, 1, 1_000);
  desk.place(1, 3, 3_000, "bob");
  finish(desk, 1, 1, 0);
  return desk;
}

/** Adds match 4 with the games 10 to 12, which starts in an hour. */
function addMatch(desk: Desk, number = 4): void {
  desk.accept("putFixture", numberedMatch(number, MARKETS, { startsAt: desk.now + HOUR }));
}

describe("a new season", () => {
  test("levels the balances at the house's cost, and keeps the old table", () => {
    const desk = played(clubDesk());
    desk.accept("openAccount", { actor: "cy" });
    const { house } = desk.book.totals();
    expect(told(desk, "startSeason", { season: 2 })).toEqual([
      "balance welcome",
      "balance welcome",
      "bookChanged",
    ]);
    expect(["alice", "bob", "cy"].map((name) => balance(desk, name))).toEqual([LEVEL, LEVEL, LEVEL]);
    expect(desk.book.transactions(userId("alice")).items[0]).toMatchObject({
      cause: "welcome",
      amount: -1_000,
      season: "start",
    });
    expect(desk.statement("cy")).toEqual([]);
    expect(desk.book.houseStatement().items[0]).toMatchObject({
      cause: "welcome",
      amount: -2_000,
      house: house - 2_000,
    });
    expect(desk.book.audit().items[1]).toMatchObject({ actor: "admin", after: { season: 2, level: LEVEL } });
    expect([table(desk, 1), table(desk, 2)]).toEqual([["1 alice 1000", "2 bob -3000"], []]);
    expect(desk.book.club.seasons()).toEqual([
      { number: 1, startedAt: 0, endedAt: KICK_OFF },
      { number: 2, startedAt: KICK_OFF, endedAt: null },
    ]);
  });

  test("starts once, however often it is asked for", () => {
    const desk = clubDesk();
    for (const season of [1, 3])
      expect(refused(desk, "startSeason", { season })).toMatchObject({ path: "season" });
    expect([start(desk), start(desk), start(desk, 3), start(desk)].map(({ changed }) => changed)).toEqual([
      true,
      false,
      true,
      false,
    ]);
    expect(desk.book.club.nextSeason()).toEqual({ number: 4, level: LEVEL });
    expect(desk.book.audit().items.filter(({ actor }) => actor === SYSTEM)).toHaveLength(1);
  });

  test("is the 999th at most", () => {
    const desk = clubDesk();
    for (let season = 2; season <= 999; season++) start(desk, season);
    expect(refused(desk, "startSeason", { season: 1_000 })).toMatchObject({ message: "must be at most 999" });
  });

  test("needs play money, in a book that never took a deposit and where no payment waits", () => {
    const code = { code: "not_play_money" };
    const rules = (desk: Desk, payments: string) => desk.accept("setRules", { payments, reason });
    const desk = clubDesk({ payments: "self" });
    expect(refused(desk, "startSeason", { season: 2 })).toEqual(code);
    desk.accept("deposit", { ...alice, amount: 1 });
    rules(desk, "none");
    expect([refused(desk, "startSeason", { season: 2 }), desk.book.club.nextSeason().refusal]).toEqual([
      code,
      code,
    ]);
    for (const kind of ["deposit", "withdrawal"]) {
      const waiting = clubDesk({ payments: "cashier", welcome: { amount: LEVEL, stakeFirst: false } });
      const { payment } = waiting.accept("requestPayment", { ...alice, kind, amount: 1 });
      rules(waiting, "none");
      expect(refused(waiting, "startSeason", { season: 2 })).toEqual(code);
      waiting.accept("failPayment", { paymentId: payment.id, reason });
      expect(start(waiting).changed).toBe(true);
    }
  });

  test("waits for every open single, multiple, waiting bet and unpaid result", () => {
    const desk = clubDesk();
    const isRefused = () =>
      expect(refused(desk, "startSeason", { season: 2 })).toEqual({ code: "bets_open" });
    const [first, second] = [desk.place(1, 1, 100), desk.place(1, 2, 100)];
    sell(desk, desk.place(2, 1, 100));
    expect(desk.book.club.openBets(9)).toEqual({ singles: [second, first], multiples: [] });
    expect(desk.book.club.openBets(1).singles).toEqual([second]);
    desk.accept("voidBet", { betId: second, reason });
    expect(desk.book.club.openBets(9).singles).toEqual([first]);
    isRefused();
    desk.accept("voidBet", { betId: first, reason });
    const ids = [1, 2].map(() =>
      place(desk, 100, [
        [4, 1],
        [7, 1],
      ]),
    );
    expect([desk.book.club.openBets(9).multiples, desk.book.club.openBets(1).multiples]).toEqual([ids, [1]]);
    isRefused();
    finish(desk, 2, 0, 1);
    desk.record({ state: "final", score: [1, 0] }, { fixtureId: 3 });
    expect([...desk.book.club.beingPaid()]).toEqual([3]);
    isRefused();
    payAll(desk);
    desk.accept(
      "putFixture",
      numberedMatch(4, MARKETS, { inPlay: true, delayMs: 5_000, startsAt: desk.now }),
    );
    expect(desk.answer("placeBet", desk.slip(10, 1, 100))).toBe("waiting");
    isRefused();
  });

  test("does not wait for the bets on a withdrawn runner", () => {
    const desk = clubDesk();
    desk.accept("putFixture", race(3, [market("outright", [2, 3, 4])]));
    desk.place(10, 3, 100);
    desk.accept("withdrawOutcome", { gameId: 10, outcome: "opt3", reason });
    expect(start(desk).changed).toBe(true);
  });

  test("ends a debt, and makes the allowance due again", () => {
    const desk = clubDesk({ allowance: { amount: 500, everyDays: 7 } });
    desk.place(1, 1, LEVEL);
    addMatch(desk);
    desk.record({ state: "final", score: [1, 0] });
    desk.accept("putFixture", numberedMatch(5, MARKETS, { startsAt: desk.now + HOUR }));
    desk.place(13, 1, 2 * LEVEL);
    desk.now += HOUR;
    finish(desk, 5, 0, 1);
    desk.accept("claimAllowance", alice);
    finish(desk, 1, 0, 1);
    expect(desk.book.totals().debts).toBe(2 * LEVEL - 500);
    start(desk);
    expect([balance(desk), desk.book.totals().debts]).toEqual([LEVEL, 0]);
    expect(desk.book.allowance(userId("alice"))?.dueAt).toBeNull();
  });

  test("starts at the allowance in a book without a gift, and in one without a table", () => {
    const rules = { table: false, welcome: { amount: 0, stakeFirst: true } };
    expect(clubDesk(rules).book.club.nextSeason().level).toBe(0);
    const desk = clubDesk({ ...rules, allowance: { amount: 500, everyDays: 7 } });
    desk.accept("openAccount", alice);
    expect(desk.book.club.seasons()).toEqual([]);
    start(desk);
    expect([balance(desk), desk.book.club.seasons().length]).toEqual([500, 2]);
  });

  test("stops at the house's greatest debt", () => {
    const desk = new Desk({ rules: CLUB });
    for (const member of [alice, bob]) desk.accept("openAccount", member);
    desk.accept("setRules", { welcome: { amount: LEVEL + 1, stakeFirst: true }, reason });
    pretend(desk, { house: 1 - WELCOME_DEBT_MAX });
    expect(refused(desk, "startSeason", { season: 2 })).toMatchObject({ path: "season" });
    pretend(desk, { house: 2 - WELCOME_DEBT_MAX });
    expect(start(desk).changed).toBe(true);
  });

  test("of many members takes several entries, refuses bets meanwhile, and survives a snapshot", async () => {
    const desk = played(clubDesk());
    addMatch(desk);
    addMatch(desk, 5);
    for (let member = 2; member <= ROWS_AT_ONCE; member++)
      desk.accept("openAccount", { actor: `m${member}` });
    start(desk);
    expect([balance(desk), balance(desk, "bob"), desk.book.club.isLevelling]).toEqual([11_000, LEVEL, true]);
    const changing = { code: "season_changing" };
    expect(refused(desk, "placeBet", desk.slip(10, 1, 100))).toEqual(changing);
    expect(
      refused(
        desk,
        "placeMultiple",
        orderOf(desk, 100, [
          [10, 1],
          [13, 1],
        ]),
      ),
    ).toEqual(changing);
    expect(refused(desk, "startSeason", { season: 3 })).toEqual({ code: "bets_open" });
    const copy = await restored(desk);
    expect([copy.club.isLevelling, copy.tickDue(copy.at)]).toEqual([true, true]);
    // The correction reaches one account that is level, and one that is not.
    finish(desk, 1, 0, 1);
    desk.tick(desk.now);
    expect([balance(desk), balance(desk, "bob"), desk.book.club.isLevelling]).toEqual([LEVEL, LEVEL, false]);
    desk.place(10, 1, 100);
  });
});

describe("a correction after the season's end changes its table, and no balance", () => {
  test("of a result, also from the archive", () => {
    const desk = played(clubDesk());
    start(desk);
    desk.policy = { rows: 1 };
    desk.age(60);
    expect(stateOf.get(desk.book)!.games.isArchived(1)).toBe(true);
    finish(desk, 1, 0, 1);
    expect([balance(desk), balance(desk, "bob")]).toEqual([LEVEL, LEVEL]);
    expect(desk.book.transactions(userId("bob")).items[0]).toMatchObject({
      amount: -12_000,
      season: "offset",
    });
    const expected = ["1 bob 9000", "2 alice -1000"];
    expect([table(desk, 1), table(desk, 1, { only: [1] }), table(desk, 2)]).toEqual([expected, expected, []]);
  });

  test("of a bet's odds, and of the bet that replaced it", () => {
    const desk = played(clubDesk());
    start(desk);
    const events = told(desk, "voidBet", { betId: 1, odds: prices(1.5)[0]!, reason });
    expect(events.filter((event) => event.startsWith("balance"))).toEqual(["balance adjustment"]);
    expect([balance(desk), table(desk, 1)[0]]).toEqual([LEVEL, "1 alice 500"]);
    desk.accept("voidBet", { betId: 3, reason });
    expect([balance(desk), table(desk, 1), table(desk, 2)]).toEqual([LEVEL, ["1 bob -3000"], []]);
  });

  test("of a sale, whose bet then ends in the new season", () => {
    const desk = clubDesk();
    sell(desk, desk.place(1, 1, 1_000));
    start(desk);
    desk.place(1, 2, 500);
    desk.accept("voidSale", { betId: 1, reason });
    expect(balance(desk)).toBe(LEVEL - 500);
    finish(desk, 1, 1, 0);
    expect([balance(desk), table(desk, 1), table(desk, 2)]).toEqual([
      LEVEL - 500,
      ["1 alice 1000"],
      ["1 alice -500"],
    ]);
    expect([table(desk, 1, { only: [1] }), table(desk, 2, { only: [1] })]).toEqual([
      ["1 alice 1000"],
      ["1 alice -500"],
    ]);
  });

  test("of a multiple's leg, which opens it again", () => {
    const desk = clubDesk();
    addMatch(desk);
    place(desk, 1_000, [
      [1, 1],
      [4, 1],
    ]);
    finish(desk, 1, 0, 1);
    start(desk);
    finish(desk, 1, 1, 0);
    expect([balance(desk), table(desk, 1)]).toEqual([LEVEL, []]);
    finish(desk, 2, 1, 0);
    expect([balance(desk), table(desk, 1, { only: [1] }), table(desk, 2)]).toEqual([
      LEVEL,
      ["1 alice 3000"],
      [],
    ]);
  });

  test("of a large game, in slices that a restored replica repeats", async () => {
    const desk = clubDesk();
    const members = Array.from({ length: ROWS_AT_ONCE + 1 }, (_, at) => `m${at}`);
    for (const member of members) desk.place(1, 1, 10, member);
    desk.record({ state: "final", score: [1, 0] });
    expect([[...desk.book.club.beingPaid()], desk.answer("startSeason", { season: 2 })]).toEqual([
      [1],
      "bets_open",
    ]);
    desk.tick(desk.now + 1_000);
    start(desk);
    // The first member is not level yet, and must wait for all offsets.
    desk.record({ state: "final", score: [0, 1] }, { reason });
    desk.tick(desk.now);
    desk.now += 1_000;
    desk.accept("resettleGame", { gameId: 1, winner: "opt1", reason });
    const copy = await restored(desk);
    while (desk.book.tickDue(unixMillis(desk.now))) {
      desk.tick(desk.now);
      copy.apply(command("expire", { actor: "system" }), {
        index: logIndex(desk.book.index),
        at: desk.book.at,
      });
      expect(copy.digest()).toBe(desk.book.digest());
    }
    checkBook(copy);
    expect(new Set(members.map((member) => balance(desk, member)))).toEqual(new Set([LEVEL]));
    expect(desk.book.club.table(1).at(-1)).toMatchObject({ rank: 1, result: 10 });
  });

  test("but a bet of the new season, a gift and a write-off move money", () => {
    const desk = played(clubDesk());
    start(desk);
    addMatch(desk);
    addMatch(desk, 5);
    desk.place(10, 1, 1_000);
    place(desk, 1_000, [
      [10, 1],
      [13, 1],
    ]);
    desk.now += HOUR;
    for (const fixtureId of [4, 5]) finish(desk, fixtureId, 1, 0);
    expect([balance(desk), table(desk, 2), table(desk, 1)[0]]).toEqual([
      14_000,
      ["1 alice 4000"],
      "1 alice 1000",
    ]);
    start(desk, 3);
    finish(desk, 4, 0, 0);
    expect([balance(desk), table(desk, 2), table(desk, 1)[0]]).toEqual([
      LEVEL,
      ["1 alice -2000"],
      "1 alice 1000",
    ]);
  });
});

describe("the table of some matches", () => {
  test("has their singles, and equal results share a rank", () => {
    const desk = clubDesk();
    for (const member of ["cy", "bob"]) desk.place(4, 1, 200, member);
    const { revision } = desk.book.club;
    played(desk);
    expect([desk.book.club.hasResults(1, 1), desk.book.club.hasResults(1, 2)]).toEqual([true, false]);
    finish(desk, 2, 1, 0);
    expect(desk.book.club.revision).toBeGreaterThan(revision);
    expect(table(desk, 1, { only: [2] })).toEqual(["1 cy 200", "1 bob 200"]);
    expect(table(desk, 1, { without: [1] })).toEqual(["1 cy 200", "1 bob 200"]);
    expect(desk.book.club.table(1, { only: [1, 2] }).at(-1)).toEqual({
      rank: 3,
      userId: "bob",
      result: -2_800,
      staked: 3_200,
      bets: 2,
    });
  });

  test("has a multiple under the last match that decided it, and a sold one under the next that it waited for", async () => {
    const desk = clubDesk();
    for (const number of [4, 5, 6])
      desk.accept("putFixture", numberedMatch(number, MARKETS, { startsAt: KICK_OFF + (7 - number) * HOUR }));
    place(desk, 100, [
      [1, 2],
      [10, 1],
    ]);
    place(desk, 200, [
      [10, 1],
      [13, 1],
    ]);
    const sold = place(desk, 400, [
      [1, 1],
      [10, 1],
      [16, 1],
    ]);
    finish(desk, 1, 1, 0);
    sellMultiple(desk, sold);
    desk.now += 3 * HOUR;
    desk.record({ state: "final", score: [1, 0] }, { fixtureId: 5 });
    finish(desk, 4, 1, 0);
    const copy = await restored(desk);
    const stakes = [1, 4, 5, 6].map((match) => copy.club.table(1, { only: [match] })[0]?.staked);
    expect(stakes).toEqual([100, 200, undefined, 400]);
  });

  test("has a multiple whose builder is voided as it ends, without reading an archived market", () => {
    const desk = clubDesk();
    const markets = [
      { type: "1x2", pricing: {} },
      { type: "total", line: 10, pricing: {} },
    ];
    desk.accept("putFixture", numberedMatch(4, markets, { model: MODEL }));
    lead(desk);
    const slip = { legs: [legOf(desk, [10, 1], [11, 1]), legOf(desk, [1, 1])] };
    const builders = desk.book.multiples.priceBuilders(slip as never, desk.now);
    desk.accept("placeMultiple", { ...alice, ...slip, builders, stake: 100, accept: "any" });
    finish(desk, 4, 3, 0);
    desk.policy = { rows: 1 };
    desk.age(60);
    expect(stateOf.get(desk.book)!.games.isArchived(11)).toBe(true);
    desk.accept("voidBets", { gameId: 10, from: START, reason });
    finish(desk, 1, 1, 0);
    expect(table(desk, 1, { only: [1, 4] })).toEqual(["1 alice 100"]);
  });

  test.each(["raise", "rule"])("lacks the results from before the %s, which the season has", (step) => {
    const desk = step === "raise" ? clubDesk({}, 3) : clubDesk({ table: false });
    place(desk, 100, [
      [1, 2],
      [4, 1],
    ]);
    desk.place(4, 1, 200, "cy");
    played(desk);
    expect(desk.book.club.seasons()).toEqual([]);
    const entry = { index: logIndex(desk.book.index + 1), at: desk.book.at, version: 4 };
    desk.book.apply(command("setRules", { table: true, reason }), entry);
    expect(desk.book.club.seasons()).toMatchObject([{ startedAt: KICK_OFF + 1 }]);
    desk.now++;
    finish(desk, 2, 1, 0);
    finish(desk, 1, 1, 1);
    expect(table(desk, 1, { only: [1, 2] })).toEqual(["1 cy 200"]);
    expect(table(desk, 1)).toEqual(["1 cy 200", "2 alice -400", "3 bob -3000"]);
  });
});

test("a book of version 3 has neither seasons nor their rules", () => {
  const desk = clubDesk({}, 3);
  expect(desk.answer("startSeason", { season: 2 })).toBe("book_version");
  for (const rule of [{ timeZone: "UTC" }, { showPicks: true }, { overroundBp: 100 }])
    expect(desk.answer("setRules", { ...rule, reason })).toBe("book_version");
});

test("the rules of a club stay through other changes, and are audited", () => {
  const rules = { timeZone: "Asia/Tokyo", showPicks: true, overroundBp: 5_000 };
  const desk = clubDesk(rules);
  expect(desk.accept("setRules", { stakeMin: 5, reason }).rules).toMatchObject(rules);
  expect(desk.book.audit().items[0]).toMatchObject({ after: { ...rules, showPicks: "true" } });
  expect(refused(desk, "setRules", { overroundBp: 5_001, reason })).toMatchObject({ path: "overroundBp" });
});

test("the matches of rounds are those with two sides, and races", () => {
  const desk = clubDesk();
  const { club } = desk.book;
  desk.accept("putFixture", { ...race(3, [market("outright", [2, 3, 4])]), sport: "racing" });
  desk.accept("putFixture", {
    ...race(3, [market("outright", [2, 3, 4])]),
    ref: "champion",
    sport: "football",
  });
  const before = club.matches();
  desk.place(1, 1, 100);
  expect(club.matches()).toBe(before);
  desk.record({ state: "postponed" });
  desk.record({ state: "halfTime", halfTime: [0, 0] }, { fixtureId: 2 });
  finish(desk, 3, 0, 0);
  expect(club.matches().map(({ state }) => state)).toEqual(["postponed", "playing", "over", "scheduled"]);
  desk.accept(
    "putFixture",
    numberedMatch(6, MARKETS, { competition: "EPL", round: "2", startsAt: START + 9 * HOUR }),
  );
  const keys = () => new Set([0, 4].map((place) => club.matches()[place]!.competitionKey)).size;
  expect([keys(), club.matches()[4]!.round]).toEqual([2, "2"]);
  desk.accept("setCompetition", { sport: "football", name: "EPL", sameAs: 1, reason });
  expect(keys()).toBe(1);
});
