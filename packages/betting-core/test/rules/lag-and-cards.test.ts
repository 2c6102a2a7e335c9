// @module-tag feature
// The rule `inPlay`, and red cards.

import { describe, expect, test } from "vitest";
import { BOOK_VERSION, gameId, unixMillis, userId } from "../../src/index.ts";
import { deskWith, type Fields, KICK_OFF, market, match, race, reason } from "../contract/desk.ts";

type Live = Partial<NonNullable<Fields<"setLive">["live"]>>;

function playing(
  inPlay: NonNullable<Fields<"setRules">["inPlay"]> | null = {},
  delayMs = 0,
  version = BOOK_VERSION,
) {
  const model = { expectedGoals: [1.4, 1.4] as const };
  const desk = deskWith(match([{ type: "1x2", pricing: {} }], { inPlay: true, delayMs, model }), { version });
  desk.accept("setRules", { inPlay, reason });
  desk.tick(KICK_OFF);
  const pass = (ms: number): void => {
    const end = desk.now + ms;
    do {
      desk.tick(Math.min(end, desk.now + 10_000));
      for (const prices of desk.book.modelPrices(unixMillis(desk.now))) desk.apply(prices);
    } while (desk.now < end);
  };
  const fields = (more: Live, byKey = false): Fields<"setLive"> => ({
    fixtureId: 1,
    byKey,
    live: { phase: "firstHalf", minute: 10, score: [0, 0], validMs: 600_000, ...more },
  });
  const report = (more: Live = {}, byKey = false) => {
    const outcome = desk.accept("setLive", fields(more, byKey));
    pass(0);
    return outcome;
  };
  /** @returns how long it waits */
  const bet = (): number => {
    expect(desk.answer("placeBet", desk.slip(1, 1, 100, { accept: "any" }))).toBe("waiting");
    return desk.book.waitingBets(userId("alice")).at(-1)!.decideAt - desk.now;
  };
  report();
  return { desk, pass, fields, report, bet, late: () => desk.book.inbox.lateBets(unixMillis(desk.now), 9) };
}

describe("the lag of a source", () => {
  test.each([
    ["the feed's lag", {}, 0, "feed", 0, 90_000],
    ["the trader's lag", {}, 0, "hand", 0, 10_000],
    ["a longer delay of its match", {}, 10_001, "hand", 0, 10_001],
    ["a longer lag that the source admits", {}, 0, "feed", 90_001, 90_001],
    ["five minutes at most", {}, 0, "feed", 300_001, 300_000],
    ["five seconds with a quick feed", { feedLagMs: 0 }, 0, "feed", 0, 5_000],
    ["no lag without the rule", null, 0, "feed", 60_000, 5_000],
  ] as const)("a bet waits for %s", (_, rule, delayMs, by, lagMs, waitMs) => {
    const { desk, report, bet } = playing(rule, delayMs);
    desk.accept("setControl", { fixtureId: 1, by });
    report({ lagMs, redCards: [0, 0] });
    expect(bet()).toBe(waitMs);
    expect(desk.book.fixture(1)?.betDelayMs).toBe(rule === null ? undefined : waitMs);
  });

  test("it delays no bet before the start, and none on a race", () => {
    const desk = deskWith(match([market("1x2", [2, 3.5, 4])], { inPlay: true }));
    desk.accept("putFixture", { ...race(3, [market("outright", [2, 3.5, 4])]), inPlay: true });
    desk.accept("setRules", { inPlay: {}, reason });
    expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe("accepted");
    desk.kickOff(KICK_OFF, 2);
    expect(desk.answer("placeBet", desk.slip(2, 1, 100))).toBe("accepted");
  });

  test.each<Live>([{ score: [0, 1] }, { redCards: [0, 1] }])(
    "in version 5, the inbox looks back by the lag that %j had",
    (news) => {
      for (const [afterMs, listed] of [
        [90_000, 1],
        [90_001, 0],
      ] as const) {
        const { desk, pass, report, bet, late } = playing({}, 0, 5);
        pass(bet());
        pass(afterMs);
        report(news);
        desk.accept("setControl", { fixtureId: 1, by: "hand" });
        report({ ...news, ...(news.score && { goalTimes: [{ side: 2, minute: 12 }] }) });
        expect(late()).toHaveLength(listed);
      }
    },
  );

  test.each<Live>([{ score: [0, 1] }, { redCards: [0, 1] }])(
    "a bet that has outwaited the lag is not late for %j",
    (news) => {
      const { pass, report, bet, late } = playing();
      pass(bet());
      report(news);
      expect(late()).toEqual([]);
    },
  );

  test.each([
    [0, 1],
    [1, 0],
  ])("a goal %i ms after a bet's arrival lists %i, however the wait has changed since", (afterMs, listed) => {
    const { desk, pass, report, bet, late } = playing();
    const fellAt = desk.now + afterMs;
    pass(bet());
    desk.accept("setControl", { fixtureId: 1, by: "hand" });
    pass(1_000);
    bet();
    pass(1_000);
    report({ score: [1, 0], goalTimes: [{ side: 1, fellAt }] });
    expect(late()).toHaveLength(listed);
    expect(desk.book.fixture(1)?.waits?.map(({ ms }) => ms)).toEqual([90_000, 10_000]);
  });

  test("every bet after a goal is listed, even if each had another wait", () => {
    const { desk, pass, report, bet, late } = playing({ feedLagMs: 0 });
    const fellAt = desk.now;
    for (let step = 0; step < 12; step++) {
      report({ lagMs: 6_000 + step, redCards: [0, 0] });
      pass(bet());
    }
    report({ score: [1, 0], goalTimes: [{ side: 1, fellAt }] });
    expect(late()).toMatchObject([{ count: 12 }]);
    expect(desk.book.fixture(1)?.waits).toHaveLength(8);
  });

  test("a goal's own time counts instead", () => {
    const { desk, pass, report, bet, late } = playing();
    pass(bet() + 1);
    report({ score: [1, 0], goalTimes: [{ side: 1, fellAt: desk.now }] });
    expect(late()).toEqual([]);
  });

  test("numbers beyond their bounds are refused", () => {
    const { desk, fields, report } = playing({ handLagMs: 300_000 });
    report({ lagMs: 86_400_000, redCards: [11, 0] });
    expect([
      desk.refusal("setRules", { inPlay: { handLagMs: 300_001 }, reason }),
      desk.refusal("setLive", fields({ lagMs: 86_400_001 })),
      desk.refusal("setLive", fields({ redCards: [0, 12] })),
    ]).toMatchObject([{ path: "inPlay.handLagMs" }, { path: "lagMs" }, { path: "redCards" }]);
  });
});

describe("a red card", () => {
  test("refuses the waiting bets, and the model allows for it after its pause", () => {
    const { desk, pass, report, bet } = playing();
    bet();
    expect(report({ redCards: [1, 0] })).toMatchObject({ changed: true, scored: false, carded: true });
    pass(19_999);
    expect(desk.statuses()).toEqual(["suspended"]);
    pass(1);
    expect(desk.statuses()).toEqual(["open"]);
    for (const odds of [desk.game(1).outcomes.map((outcome) => outcome.odds), desk.book.fairOdds(gameId(1))!])
      expect(odds[0]).toBeGreaterThan(3 * odds[2]!);
    pass(90_000);
    expect(desk.book.bets({ userId: userId("alice") }).items).toEqual([]);
  });

  test("stays through reports without a count, and goes with the live score", () => {
    const { desk, report } = playing(null);
    report({ redCards: [0, 1] });
    expect([report().changed, report({ redCards: [0, 1] }).changed]).toEqual([false, false]);
    expect(desk.book.fixture(1)?.cards).toEqual([{ side: 2, reportedAt: KICK_OFF }]);
    desk.accept("setLive", { fixtureId: 1 });
    expect(desk.book.fixture(1)).not.toHaveProperty("cards");
  });

  test.each([
    [1, 1],
    [0, 2],
  ])("stops the model at %i-%i, until one is taken back", (home, away) => {
    const { desk, pass, report } = playing();
    report({ redCards: [home, away] });
    pass(60_000);
    expect(desk.statuses()).toEqual(["suspended"]);
    report({ redCards: [0, 1] });
    pass(20_000);
    expect(desk.statuses()).toEqual(["open"]);
  });

  test("comes into the inbox before a later goal", () => {
    const { desk, pass, report, bet, late } = playing({ feedLagMs: 10_000 });
    pass(bet());
    // Each report admits to a longer lag than the bet before it has waited.
    report({ redCards: [1, 0], lagMs: 20_000 });
    pass(20_000);
    pass(bet());
    report({ score: [0, 1], lagMs: 20_001 });
    expect(late()).toMatchObject([{ side: 1, redCard: true, count: 1 }]);
    desk.accept("passLateBets", { fixtureId: 1, until: late()[0]!.until });
    expect(late()).toEqual([{ fixtureId: 1, side: 2, count: 1, from: desk.now, until: desk.now + 1 }]);
  });

  test.each([
    [{}, "suspended"],
    [null, "open"],
  ] as const)(
    "could go unseen by a feed without a count, so the rule %j leaves its match %s",
    (rule, status) => {
      const { desk, report } = playing(rule);
      report({}, true);
      expect(desk.statuses()).toEqual([status]);
      report({ redCards: [0, 0] }, true);
      expect(desk.statuses()).toEqual(["open"]);
    },
  );
});
