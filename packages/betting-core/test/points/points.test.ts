import { describe, expect, test } from "vitest";
import { disguise } from "../../src/disguise/disguise.ts";
import { restoreBook, unixMillis, userId } from "../../src/index.ts";
import { clubDesk } from "../club/club-desk.ts";
import { command, market, prices, reason } from "../contract/desk.ts";
import { DAY, START } from "../fixtures.ts";
import { numberedMatch } from "../multiples/multiples-desk.ts";
import { PointsDesk, startOf } from "./points-desk.ts";

const ANN = userId("ann");
const [HOME, DRAW, AWAY] = [{ winner: 1 }, { winner: 0 }, { winner: 2 }];
const QUESTION = {
  name: "Champion",
  participants: ["A", "B", "C"],
  markets: [market("outright", [2, 3, 5], 1)],
};

describe("points", () => {
  test("are the odds at the opening, to a tenth and up to the cap, or equal without a price", () => {
    const desk = new PointsDesk();
    desk.accept("setPrices", { gameId: 1, odds: prices(3, 3, 2.5) });
    desk.open(1);
    expect(desk.buttons(1)).toBe("1: 1.5, 0: 3.5, 2: 4");
    for (const markets of [[], [market("winner", [1.5, 2.5])]])
      expect(desk.buttons(desk.add({ markets }))).toBe("1: 2, 0: 2, 2: 2");
  });

  test("follow the live score, the result and its correction", () => {
    const desk = new PointsDesk();
    for (const [member, pick] of Object.entries({ ann: HOME, bob: DRAW, cyd: HOME }))
      desk.pick(1, pick, member);
    desk.pick(2, HOME, "dan");
    desk.finish(1, { state: "halfTime", halfTime: [0, 0] });
    expect(desk.table()).toEqual([]);
    expect(desk.table(1, { asItStands: true })).toEqual(["1 bob 3.5", "2 ann 0", "2 cyd 0", "null dan 0"]);
    desk.finish(1);
    expect(desk.table()).toEqual(["1 ann 1.5", "1 cyd 1.5", "3 bob 0"]);
    desk.finish(1, { score: [1, 1] });
    expect(desk.points.table(1)).toMatchObject([{ points: 3.5, picks: 1, right: 1 }, { right: 0 }, {}]);
    desk.finish(1, { state: "abandoned", score: [1, 1] });
    expect(desk.table(1, { asItStands: true, only: [1] })).toEqual([
      "null ann 0",
      "null bob 0",
      "null cyd 0",
    ]);
  });

  test.each([
    [[2, 1], [2, 1], 9],
    [[1, 0], [2, 1], 5],
    [[2, 0], [2, 1], 1],
    [[1, 2], [2, 1], 0],
    [[0, 0], [0, 0], 9],
    [[0, 0], [1, 1], 1],
    [[998, 999], [0, 1], 5],
  ] as const)("for the score %j in a match that ends %j are %i", (picked, score, points) => {
    const desk = new PointsDesk({ pick: "score", exact: 9, difference: 5, winner: 1 }, 1);
    desk.pick(1, { score: picked });
    desk.finish(1, { score });
    expect(desk.view(1)).toMatchObject({ pick: { score: picked }, points, options: [] });
  });

  test("count regular time in a knock-out match, and who goes through", () => {
    const desk = new PointsDesk({}, 0);
    desk.add({ stage: "knockOut" });
    const lacks = [{ through: 2 }, DRAW, { ...DRAW, through: 2 }].map(
      (pick) => desk.pick(1, pick) && desk.points.lacksPick(ANN, 1, desk.now),
    );
    expect([...lacks, desk.pick(1, { through: 3 })]).toEqual([true, true, false, "invalid_request"]);
    desk.joker(1);
    desk.pick(1, { ...AWAY, through: 2 }, "bob");
    desk.pick(1, { ...DRAW, through: 1 }, "cyd");
    desk.finish(1, { score: [1, 1], scoreAfterOvertime: [1, 2] });
    expect(desk.table()).toEqual(["1 ann 9", "2 cyd 3.5", "3 bob 1"]);
  });

  test("for who goes through are asked in the second leg, and follow both", () => {
    const desk = new PointsDesk({}, 0);
    desk.add({ participants: ["A", "B"], tie: { ref: "tie", leg: 1 } });
    desk.add({ participants: ["B", "A"], tie: { ref: "tie", leg: 2 } });
    expect([1, 2].map((id) => desk.pick(id, { ...HOME, through: 2 }))).toEqual([
      "invalid_request",
      "accepted",
    ]);
    desk.finish(1, { score: [3, 0] });
    desk.finish(2);
    expect(desk.table()).toEqual(["1 ann 2.5"]);
    desk.finish(1, { score: [0, 0] });
    expect(desk.table()).toEqual(["1 ann 1.5"]);
  });

  test.each([
    ["basketball", { score: [80, 80], scoreAfterOvertime: [88, 90] }],
    ["tennis", { score: [16, 14], sets: [1, 2] }],
    ["other", { winner: 2 }],
  ] as const)("go to the winner in %s", (sport, facts) => {
    const desk = new PointsDesk({}, 0);
    desk.add({ sport, stage: "knockOut", markets: [market("winner", [1.5, 2.6])] });
    expect([desk.pick(1, DRAW), desk.pick(1, AWAY)]).toEqual(["invalid_request", "accepted"]);
    desk.finish(1, facts);
    expect(desk.view(1)).toMatchObject({ points: 2.6, asksThrough: false });
  });

  test("of a season question are equal, go to all who share first place, and take no joker", () => {
    const desk = new PointsDesk({ pick: "score" }, 1);
    desk.add(QUESTION, 0);
    expect([desk.points.questions(1), desk.buttons(2)]).toEqual([[2], "1: 5, 2: 5, 3: 5"]);
    expect([desk.pick(2, { winner: 3 }), desk.joker(2)]).toEqual(["accepted", "invalid_request"]);
    desk.finish(2, { order: [[1, 3]] });
    expect(desk.table()).toEqual(["1 ann 5"]);
  });

  test("outlive the archive, its deletion and a snapshot", async () => {
    const desk = new PointsDesk();
    desk.pick(1, HOME);
    desk.joker(1);
    desk.place(1, 1, 100);
    for (const id of [1, 2, 3]) desk.finish(id);
    desk.policy = { rows: 1 };
    desk.age(40);
    expect(desk.book.archive.gamesAtRest({ fixtureId: 1 })).toEqual([1]);
    desk.age(800);
    desk.accept("forgetArchive", { before: desk.now - 400 * DAY, reason });
    expect(() => desk.game(1)).toThrow(/deleted/);
    expect([desk.table(), desk.pick(1, AWAY)]).toEqual([["1 ann 3"], "pick_too_late"]);
    const restored = await restoreBook(desk.book.snapshot().encode());
    expect(restored.club.points.viewOf(ANN, 1, 1, desk.now)).toEqual(desk.view(1));
  });
});

describe("a pick", () => {
  test("changes until the millisecond of the start, from which the others see it", () => {
    const desk = new PointsDesk();
    const shown = () => desk.points.shownOf(ANN, 1, 1, desk.now);
    desk.pick(1, HOME);
    desk.pick(1, {});
    desk.joker(1);
    expect(shown()).toBeNull();
    desk.now = startOf(1) - 1;
    expect([desk.pick(1, DRAW), shown()]).toEqual(["accepted", { pick: null, joker: false, points: null }]);
    desk.now++;
    for (const salt of [1, 2]) expect(desk.pick(1, { ...AWAY, key: "same-key", salt })).toBe("pick_too_late");
    expect(shown()).toEqual({ pick: DRAW, joker: true, points: null });
    desk.finish(1, { state: "postponed" });
    expect([desk.pick(1, AWAY), shown()?.pick]).toEqual(["picks_not_open", null]);
  });

  test("is locked but hidden after a provisional start", () => {
    const desk = new PointsDesk({}, 0);
    desk.add({ provisional: true });
    expect(desk.pick(1, HOME)).toBe("accepted");
    desk.now = startOf(1);
    expect([desk.pick(1, AWAY), desk.points.shownOf(ANN, 1, 1, desk.now)?.pick]).toEqual([
      "pick_too_late",
      null,
    ]);
  });

  test("from after the real start gives way to the one before, until the start is corrected", () => {
    const desk = new PointsDesk();
    desk.pick(1, DRAW);
    desk.now += 1_000;
    desk.pick(1, HOME);
    desk.joker(1);
    desk.pick(1, HOME, "bob");
    desk.finish(1);
    const start = (ms: number) => ({ fixtureId: 1, startsAt: unixMillis(START + ms) });
    expect(desk.book.previewStart(start(1_001), desk.book.at)).not.toHaveProperty("picks");
    expect(desk.book.previewStart(start(1_000), desk.book.at)).toMatchObject({ voided: 0, picks: 2 });
    desk.accept("recordStart", start(1_000));
    expect([desk.view(1), desk.table()]).toMatchObject([
      { pick: DRAW, joker: false, isLate: true },
      ["1 ann 0"],
    ]);
    desk.accept("recordStart", start(1_001));
    expect([desk.view(1).isLate, desk.table()]).toEqual([false, ["1 ann 3", "2 bob 1.5"]]);
  });

  test("that changes after a closed match was reopened is known to all, however often that is repeated", () => {
    const desk = new PointsDesk();
    const move = (startsAt: number) => desk.accept("recordStart", { fixtureId: 1, startsAt });
    for (const member of ["ann", "bob", "cyd"]) desk.pick(1, HOME, member);
    move(startOf(2));
    move(++desk.now);
    expect(desk.points.reopeningOf(1, 1)).toBeUndefined();
    move(startOf(1));
    const at = desk.now;
    desk.pick(1, DRAW, "bob");
    desk.pick(2, DRAW, "cyd");
    expect(desk.points.reopeningOf(1, 1)).toEqual({ at, times: 1, changedBy: ["bob"] });
    desk.finish(1, { state: "postponed" });
    desk.joker(2);
    desk.finish(1);
    expect(desk.points.reopeningOf(1, 1)).toEqual({ at, times: 2, changedBy: ["ann", "bob"] });
  });

  test("that does not fit is refused, and changes nothing", () => {
    const [results, scores] = [new PointsDesk(), new PointsDesk({ pick: "score" })];
    for (const [desk, pick] of [
      [results, { winner: 3 }],
      [results, { score: [1, 0] }],
      [results, { through: 1 }],
      [scores, HOME],
      [scores, { score: [0, 1_000] }],
    ] as const) {
      expect(desk.refusal("setPick", { actor: "ann", fixtureId: 1, ...pick })).toMatchObject({
        path: Object.keys(pick)[0],
      });
      expect(desk.book.hasAccount(ANN)).toBe(false);
    }
    const unknown = () => results.refusal("setPick", { fixtureId: 9, key: "same-key" });
    for (const refusal of [unknown(), unknown()])
      expect(refusal).toEqual({ code: "fixture_not_found", fixtureId: 9 });
    expect(results.pick(results.add({ participants: ["Spain", "W101"], markets: [] }), HOME)).toBe(
      "picks_not_open",
    );
  });

  test("takes 200 changes, and the same pick again is none", () => {
    const desk = new PointsDesk();
    for (let change = 0; change < 200; change++)
      expect(desk.pick(1, { winner: change % 2 })).toBe("accepted");
    expect([desk.pick(1, HOME), desk.pick(1, AWAY)]).toEqual(["accepted", "invalid_request"]);
  });

  test("keeps an import from giving its match other sides", () => {
    const desk = new PointsDesk();
    desk.pick(1, HOME);
    for (const id of [1, 2]) desk.accept("putFixture", numberedMatch(id, [], { participants: ["A", "B"] }));
    expect([1, 2].map((id) => desk.book.fixture(id)?.participants[0])).toEqual(["Home 1", "A"]);
  });

  test("leaves no trace in events, audit log, history or a bug report", async () => {
    const traces = [1, 2].map(async (choice) => {
      const desk = new PointsDesk();
      const events: unknown[] = [];
      desk.onEntry = (_sent, applied) => events.push(applied.events);
      desk.pick(1, { winner: choice, salt: choice, key: "the-pick" });
      desk.answer("setJoker", { actor: "ann", fixtureId: choice, joker: true, key: "the-joker" });
      const { snapshot } = await disguise(desk.book, command("expire", {}));
      const { points } = (await restoreBook(snapshot.encode())).club;
      expect(points.table(1, { asItStands: true })).toEqual([]);
      const failed = [
        command("setPick", {
          fixtureId: 1,
          winner: choice,
          score: [choice, 0],
          through: choice,
          salt: choice,
          key: "failed-pick",
        }),
        command("setJoker", { fixtureId: choice, joker: true, salt: choice, key: "failed-joker" }),
      ].map(async (each) => {
        const report = await disguise(desk.book, each);
        return [
          report.command,
          Buffer.concat(await Array.fromAsync(report.snapshot.encode())).toString("base64"),
        ];
      });
      return [events, desk.book.audit(), desk.book.history.root(), await Promise.all(failed)];
    });
    expect(await traces[0]).toEqual(await traces[1]);
  });
});

describe("the joker", () => {
  const holders = (desk: PointsDesk) => [1, 2, 3, 4].filter((id) => desk.view(id)?.joker);

  test("is on one match of each round, and neither leaves nor joins one that has begun", () => {
    const desk = new PointsDesk();
    desk.add({}, 2);
    for (const id of [1, 4, 3]) desk.joker(id);
    desk.joker(2, false);
    expect(holders(desk)).toEqual([3, 4]);
    desk.now = startOf(2) - 1;
    expect([desk.joker(1), desk.joker(2)]).toEqual(["pick_too_late", "accepted"]);
    desk.now++;
    expect([desk.joker(3), desk.joker(2, false)]).toEqual(["joker_locked", "pick_too_late"]);
    expect([2, 3, 4].map((id) => desk.points.takesJoker(ANN, id, desk.now))).toEqual([false, false, true]);
    desk.joker(4, false);
    expect([holders(desk), new PointsDesk({ joker: false }).joker(1)]).toEqual([[2], "invalid_request"]);
  });

  test("goes back to a match that had really begun when it left", () => {
    const desk = new PointsDesk();
    desk.joker(1);
    desk.now += 1_000;
    desk.joker(2);
    desk.accept("recordStart", { fixtureId: 1, startsAt: desk.now });
    expect(holders(desk)).toEqual([1]);
  });

  test("may leave a match that was called off, but not one that was broken off", () => {
    const desk = new PointsDesk();
    desk.joker(1);
    desk.finish(1, { state: "postponed" });
    desk.joker(2);
    desk.finish(1, { state: "abandoned" });
    desk.finish(2, { state: "abandoned", score: [0, 3] });
    expect([desk.joker(3), holders(desk)]).toEqual(["joker_locked", [2]]);
  });
});

describe("a season", () => {
  test("keeps its game from the first pick on, and leaves its unplayed matches to the next", () => {
    const desk = new PointsDesk();
    desk.accept("setRules", { points: { cap: 5 }, reason });
    for (const id of [1, 2]) desk.pick(id, AWAY);
    desk.accept("setRules", { points: { pick: "score" }, reason });
    desk.now = startOf(1);
    desk.accept("startSeason", { season: 2 });
    expect([desk.points.unopened(desk.now), desk.pick(2, { score: [0, 1] })]).toEqual([
      [2, 3],
      "picks_not_open",
    ]);
    desk.open(2);
    desk.pick(2, { score: [0, 1] }, "bob");
    for (const id of [1, 2]) desk.finish(id, { score: [0, 1] });
    expect([desk.table(1), desk.table(2)]).toEqual([["1 ann 5"], ["1 bob 4"]]);
    desk.accept("setRules", { points: null, reason });
    desk.accept("startSeason", { season: 3 });
    expect([1, 2, 3].map((season) => desk.points.gameOf(season)?.pick)).toEqual([
      "result",
      "score",
      undefined,
    ]);
  });

  test.each([
    [{}, ["1 ann 8"]],
    [{ clearPicks: true }, []],
  ])("of the same game takes over the picks and the joker on later matches: %j", (asked, table) => {
    const desk = new PointsDesk();
    for (const id of [1, 2]) desk.pick(id, AWAY);
    desk.joker(2);
    desk.now = startOf(1);
    desk.accept("startSeason", { season: 2, ...asked });
    for (const id of [1, 2]) desk.finish(id, { score: [0, 1] });
    expect([desk.table(1), desk.table(2)]).toEqual([["1 ann 4"], table]);
  });

  test("for money stays so once it has a bet", () => {
    const desk = new PointsDesk(null);
    desk.place(1, 1, 100);
    desk.accept("setRules", { points: {}, reason });
    expect(desk.open(2)).toBe("picks_not_open");
    desk.finish(1);
    desk.accept("startSeason", { season: 2 });
    expect([desk.open(2), desk.book.club.table(1)]).toMatchObject(["accepted", [{ result: 54 }]]);
  });

  test("takes no game in which a better pick gives less, and none before version 5", () => {
    const change = { points: { exact: 2 }, reason };
    expect(clubDesk().refusal("setRules", change)).toMatchObject({
      path: "points.exact",
      message: "must be 3 to 100",
    });
    expect(clubDesk({}, 4).answer("setRules", change)).toBe("book_version");
  });
});
