// @module-tag feature
import { describe, expect, test } from "vitest";
import {
  betId,
  checkArchive,
  checkBook,
  type StartPreview,
  type StartQuery,
  userId,
} from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import {
  type Desk,
  deskWith,
  KICK_OFF,
  market,
  match,
  NO_LIMITS,
  race,
  reason,
  RESULT,
} from "../contract/desk.ts";
import { ALICE, DAY, START } from "../fixtures.ts";
import { finish, fundedDesk, payAll } from "../multiples/multiples-desk.ts";
import { builder, double, gradesOf, restored, standing } from "../positions/positions-desk.ts";
import { budget } from "../support/budget.ts";
import { Random } from "../support/random.ts";

const REAL = START + 100;
const LATER = START + 1_000;

function start(desk: Desk, startsAt: number, more: object = {}) {
  desk.now = Math.max(desk.now, LATER);
  return desk.accept("recordStart", { fixtureId: 1, startsAt, ...more });
}

function preview(desk: Desk, startsAt: number): StartPreview {
  return desk.book.previewStart({ fixtureId: 1, startsAt } as StartQuery, desk.now as never) as StartPreview;
}

/** Alice has 10.00 on the home side at 2.00 just before the real start and at it, and on the away side after it. */
// oxlint-disable-next-line typescript/no-unnecessary-type-assertion
function withBets<Made extends Desk>(desk = fundedDesk() as Made): Made {
  for (const [at, outcome] of [
    [REAL - 1, 1],
    [REAL, 1],
    [REAL + 1, 3],
  ] as const) {
    desk.now = at;
    desk.place(1, outcome, 1_000);
  }
  desk.now = LATER;
  return desk;
}

const statuses = (desk: Desk) => [1, 2, 3].map((id) => desk.bet(id).status).join();

describe("the real start", () => {
  test("voids winners and losers from its millisecond on, and closes the match", () => {
    const desk = withBets();
    const { previewHash, ...effect } = preview(desk, REAL);
    expect(effect).toEqual({ voided: 2, restored: 0, isDone: true });
    for (let count = 0; count < 2; count++)
      expect(start(desk, REAL, { key: "k", previewHash, reason })).toMatchObject({
        changed: true,
        ...effect,
      });
    expect(desk.book.audit().items[0]).toMatchObject({
      action: "recordStart",
      reason,
      before: { startsAt: KICK_OFF },
      after: { startsAt: REAL, voided: 2, refunded: 2_000, restored: 0 },
    });
    expect(desk.book.fixture(1)).toMatchObject({ startsAt: REAL, realStart: { at: REAL } });
    expect(desk.statuses()).toEqual(["closed", "closed", "closed"]);
    expect(start(desk, REAL)).toMatchObject({ changed: false, voided: 0, restored: 0, isDone: true });
    finish(desk, 1, 1, 0);
    expect([statuses(desk), desk.gain()]).toEqual(["won,void,void", 1_000]);
    expect(desk.bet(2).corrections).toMatchObject([
      { amount: 1_000, reason: "Placed after the start of the match" },
    ]);
  });

  test.each([0, 1, 2])("restores the bets before a later one, with the result as step %i", async (step) => {
    const desk = withBets();
    const steps: (() => unknown)[] = [
      () => start(desk, REAL),
      () => expect(start(desk, REAL + 1)).toMatchObject({ voided: 0, restored: 1 }),
    ];
    for (const each of steps.toSpliced(step, 0, () => finish(desk, 1, 1, 0))) each();
    expect([statuses(desk), desk.gain()]).toEqual(["won,won,void", 2_000]);
    expect(desk.bet(2).corrections).toMatchObject([
      { amount: -1_000, reason: "The start of the match was corrected" },
    ]);
    expect(start(desk, REAL + 2).restored).toBe(1);
    expect([statuses(desk), desk.gain()]).toEqual(["won,won,lost", 1_000]);
    finish(desk, 1, 0, 1);
    expect([statuses(desk), desk.gain()]).toEqual(["lost,lost,won", 1_000]);
    await restored(desk);
  });

  test("is gone, and betting open again, once the start lies ahead", () => {
    const desk = withBets();
    start(desk, LATER);
    expect(desk.book.fixture(1)?.realStart).toEqual({ at: LATER });
    start(desk, REAL);
    expect(start(desk, LATER + 1).restored).toBe(2);
    expect([statuses(desk), desk.statuses()[0], desk.book.fixture(1)?.realStart]).toEqual([
      "open,open,open",
      "open",
      undefined,
    ]);
  });

  test("restores nothing that was voided for another reason", () => {
    const desk = withBets();
    desk.accept("voidBet", { betId: 3, reason });
    start(desk, REAL);
    start(desk, REAL + 1);
    desk.accept("voidBet", { betId: 2, reason });
    expect([start(desk, LATER).restored, statuses(desk)]).toEqual([0, "open,void,void"]);
  });

  test("counts a bet at corrected odds by its first time", () => {
    const desk = withBets();
    desk.accept("voidBet", { betId: 2, odds: 15_000, reason });
    start(desk, REAL);
    expect(desk.bet(4).status).toBe("void");
    start(desk, REAL + 1);
    expect([desk.bet(2).status, desk.bet(4).status]).toEqual(["void", "open"]);
  });

  test("undoes a late sale, until it is corrected", () => {
    const desk = withBets();
    desk.accept("cashOut", { actor: "alice", betId: 1, price: 1, accept: "any" });
    expect(preview(desk, REAL + 2)).toMatchObject({ voided: 1, sales: 1 });
    expect(start(desk, REAL + 2).voided).toBe(1);
    expect([start(desk, LATER + 1).restored, statuses(desk)]).toEqual([1, "cashedOut,open,open"]);
  });

  test("leaves a bet void whose runner was withdrawn meanwhile, and deducts from the others", () => {
    const desk = withBets(deskWith(race(4, [market("outright", [3, 4, 4, 5])])));
    start(desk, REAL);
    desk.accept("withdrawRunner", { fixtureId: 1, participant: 3, deduction: 25, reason });
    expect([start(desk, LATER).restored, statuses(desk)]).toEqual([1, "open,open,void"]);
    expect(desk.bet(2).deduction).toBe(25);
  });

  test("of version 4 voids nothing in a match that is offered in play, and confirms a provisional start", () => {
    const desk = withBets(
      deskWith(match([RESULT], { inPlay: true, provisional: true, startsAt: START + 9 * DAY }), {
        version: 4,
      }),
    );
    expect(start(desk, REAL)).toMatchObject({ changed: true, voided: 0 });
    expect([desk.book.fixture(1)?.provisional, desk.statuses()]).toEqual([undefined, ["open"]]);
  });

  test("of a person is changed by no feed, and that of the match's own feed is no person's", () => {
    const desk = withBets(deskWith(match([RESULT], { feed: { name: "one" } })));
    start(desk, REAL, { feed: "one" });
    expect(desk.book.fixture(1)).toMatchObject({ realStart: { feed: "one" }, feed: { byHand: [] } });
    start(desk, REAL + 1, { feed: "two" });
    expect(desk.book.fixture(1)).toMatchObject({ realStart: { feed: "two" }, feed: { byHand: ["start"] } });
    expect(start(desk, REAL + 1).changed).toBe(true);
    for (const startsAt of [START, LATER]) expect(start(desk, startsAt, { feed: "one" }).changed).toBe(false);
    expect(statuses(desk)).toBe("open,open,void");
  });

  test("is moved by no import, unless the match is postponed", () => {
    const feed = { name: "one" };
    const desk = withBets(deskWith(match([RESULT], { feed })));
    start(desk, REAL);
    const later = match([RESULT], { startsAt: KICK_OFF + 1 });
    desk.accept("putFixture", { ...later, feed });
    expect(desk.refusal("putFixture", later)).toMatchObject({ path: "startsAt" });
    expect(desk.accept("putFixture", { ...later, startsAt: REAL }).result).toBe("same");
    expect([desk.book.fixture(1)?.startsAt, desk.statuses()]).toEqual([REAL, ["closed"]]);
    desk.record({ state: "postponed" });
    desk.accept("putFixture", later);
    expect([desk.book.fixture(1)?.realStart, desk.statuses()]).toEqual([undefined, ["open"]]);
  });

  test("is refused where it cannot be meant, and says the same again", () => {
    const desk = withBets();
    const twice = (more: object) => {
      const asked = { fixtureId: 1, startsAt: REAL, key: `k${desk.book.index}`, ...more };
      const first = desk.refusal("recordStart", asked);
      expect(desk.refusal("recordStart", asked)).toEqual(first);
      return first;
    };
    expect(twice({ fixtureId: 9 })).toEqual({ code: "fixture_not_found", fixtureId: 9 });
    expect(twice({ previewHash: preview(desk, REAL + 1).previewHash })).toEqual({
      code: "preview_stale",
      previewHash: preview(desk, REAL).previewHash,
    });
    start(desk, START);
    expect(twice({ previewHash: preview(desk, REAL + 1).previewHash })).toMatchObject({
      code: "preview_stale",
    });
    desk.accept("setControl", { fixtureId: 1, by: "hand" });
    expect(twice({ byKey: true })).toEqual({ code: "taken_over" });
    finish(desk, 1, 1, 0);
    expect(twice({ startsAt: desk.now + 1 })).toMatchObject({ path: "startsAt" });
    expect(start(desk, desk.now).restored).toBe(3);
    desk.record({ state: "abandoned" }, { fixtureId: 2 });
    expect(twice({ fixtureId: 2 })).toEqual({ code: "wrong_status", state: "abandoned" });
    const old = deskWith(match([RESULT]), { version: 3 });
    expect([old.answer("recordStart", { fixtureId: 1, startsAt: REAL }), preview(old, REAL)]).toEqual([
      "book_version",
      { code: "book_version", version: 3, needs: 4 },
    ]);
  });

  test("takes a restored stake even from an empty balance, and counts it against the limits again", () => {
    const desk = withBets();
    desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, stake: { day: 3_000 } } });
    const left = () => desk.book.tightestBetLimit(ALICE, desk.now)?.remaining;
    start(desk, REAL);
    expect(left()).toBe(2_000);
    desk.accept("withdraw", { actor: "alice", amount: desk.book.account(ALICE)!.balance });
    start(desk, REAL + 1);
    expect([left(), desk.book.account(ALICE)?.balance]).toEqual([1_000, -1_000]);
  });

  test.each([
    [1_000, [[1_000, true]]],
    [
      1_001,
      [
        [1_000, false],
        [1, true],
      ],
    ],
  ] as const)("takes %i singles in entries of 1000, and the legs with the first one", (count, parts) => {
    const desk = fundedDesk();
    desk.now = REAL;
    for (let bet = 0; bet < count; bet++) desk.place(1 + (bet % 2), 1, 10);
    double(desk);
    const legIn = (isFirst: boolean) => (isFirst ? 1 : 0);
    for (const [place, [voided, isDone]] of parts.entries()) {
      expect(start(desk, REAL)).toMatchObject({ voided: voided + legIn(place === 0), isDone });
      payAll(desk);
      checkBook(desk.book);
      expect(gradesOf(desk, 1)[0]).toBe("void");
    }
    for (const [place, [singles, isDone]] of parts.entries()) {
      expect(start(desk, KICK_OFF)).toMatchObject({ restored: singles + legIn(place === 0), isDone });
      expect(desk.book.fixture(1)?.realStart === undefined).toBe(isDone);
    }
    payAll(desk);
    expect(desk.book.account(ALICE)?.openStake).toBe(10 * count + 1_000);
  });
});

describe("a leg", () => {
  test.each([double, builder])(
    "is void after the real start, and counts again after a later one",
    (placeOne) => {
      const desk = fundedDesk();
      for (desk.now = REAL - 1; desk.now <= REAL; desk.now++) placeOne(desk);
      expect(start(desk, REAL).voided).toBe(1);
      finish(desk, 1, 0, 0);
      finish(desk, 2, 1, 0);
      expect([standing(desk, 1), standing(desk, 2)]).toEqual(["lost 0", "won 2000"]);
      expect(start(desk, REAL + 1).restored).toBe(1);
      payAll(desk);
      expect(standing(desk, 2)).toBe("lost 0");
    },
  );

  test("stays void if the start moves back before a tick has restored it", () => {
    const desk = fundedDesk();
    desk.now = REAL;
    double(desk);
    for (const startsAt of [REAL, REAL + 1, REAL]) start(desk, startsAt);
    payAll(desk);
    expect(gradesOf(desk, 1)[0]).toBe("void");
    expect(stateOf.get(desk.book)?.voidedSpans.get(1)).toHaveLength(1);
  });

  test("that an admin has voided by time stays void", () => {
    const desk = fundedDesk();
    for (desk.now = REAL; desk.now <= REAL + 1; desk.now++) double(desk);
    desk.accept("voidFixtureBets", { fixtureId: 1, from: REAL + 1, reason });
    start(desk, REAL);
    start(desk, KICK_OFF);
    payAll(desk);
    expect([gradesOf(desk, 1)[0], gradesOf(desk, 2)[0]]).toEqual([undefined, "void"]);
  });
});

test("a start reaches a match in the archive, and leaves it there if it changes nothing", () => {
  const desk = withBets(fundedDesk(1, new ArchivingDesk()));
  desk.policy = { rows: 2 };
  const isArchivedLater = () => {
    for (let count = 0; count < 8; count++) desk.accept("deposit", { actor: "bob", amount: 1 });
    desk.age(35);
    return stateOf.get(desk.book)?.games.isArchived(1);
  };
  finish(desk, 1, 1, 0);
  expect([isArchivedLater(), start(desk, REAL).voided, isArchivedLater()]).toEqual([true, 2, true]);
  expect([start(desk, REAL).changed, stateOf.get(desk.book)?.games.isArchived(1)]).toEqual([false, true]);
  expect([preview(desk, REAL + 1).restored, start(desk, REAL + 1).restored]).toEqual([1, 1]);
  expect([isArchivedLater(), statuses(desk), desk.gain()]).toEqual([true, "won,won,void", 2_000]);
  checkBook(desk.book);
  checkArchive(desk.book);
});

test("whatever starts and results came before, only the last of each decides what everybody has", () => {
  for (let seed = 1; seed <= budget(40, 2_000, 6); seed++) {
    const [random, desks] = [new Random(seed), [fundedDesk(2), fundedDesk(2)]];
    for (let at = 0; at < 12; at++) {
      const [game, outcome, stake] = [1 + random.below(4), 1 + random.below(2), 100 + random.below(9_000)];
      const actor = random.pick(["alice", "bob"]);
      for (const desk of desks) {
        desk.now = REAL + at;
        if (game === 4) double(desk, stake, { actor });
        else desk.place(game, outcome, stake, actor);
      }
    }
    const [changed, direct] = desks as [Desk, Desk];
    const someStart = () => REAL + random.below(13);
    const someScore = () => [random.below(3), random.below(3)] as const;
    for (let step = 0; step < 6; step++) {
      if (random.below(3) > 0) start(changed, someStart());
      else changed.record({ state: "final", score: someScore() }, { reason });
    }
    const [startsAt, score] = [someStart(), someScore()];
    const [one, other] = desks.map((desk) => {
      start(desk, startsAt);
      finish(desk, 1, ...score);
      finish(desk, 2, 1, 0);
      const { book } = desk;
      const bets = book.bets({ limit: 20 }).items.map(({ id }) => book.bet(betId(id))?.payout);
      const days = book.results.table();
      return {
        bets,
        days,
        house: book.totals().house,
        balances: ["alice", "bob"].map((name) => book.account(userId(name))?.balance),
      };
    });
    expect(one, `seed ${seed}`).toEqual(other);
    expect(direct.book.bets({ status: "void" }).items.every(({ placedAt }) => placedAt >= startsAt)).toBe(
      true,
    );
  }
});
