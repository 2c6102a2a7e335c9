// @module-tag feature
// What queries show of fixtures, their goals and their cards.
import { describe, expect, test } from "vitest";
import { type FixturesQuery, unixMillis } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { type Desk, deskWith, KICK_OFF, MARGIN, market, match, reason, RESULT } from "../contract/desk.ts";
import { firstHalf, inPlay } from "../contract/live-desk.ts";
import { DAY } from "../fixtures.ts";
import { atVersion, idsOf } from "./edges.ts";

const FINAL = { state: "final", score: [1, 0] } as const;

describe("a fixture", () => {
  test.each([
    [2, undefined],
    [3, "football"],
  ] as const)("of two sides at version %i has the sport %s, and no card numbers", (version, sport) => {
    const shown = deskWith(match([]), atVersion(version)).book.fixture(1);
    expect([shown?.sport, shown?.numbers]).toEqual([sport, undefined]);
  });

  test("is out of date from the end of its live score until its result", () => {
    const desk = inPlay([RESULT]);
    desk.accept("setLive", firstHalf([0, 0], { validMs: 1_000 }));
    expect(desk.book.fixture(1)?.liveOutOfDate).toBeUndefined();
    desk.tick(KICK_OFF + 1_000);
    expect(desk.book.fixture(1)?.liveOutOfDate).toBe(true);
    desk.record(FINAL);
    expect(desk.book.fixture(1)?.liveOutOfDate).toBeUndefined();
  });

  test("has the highest limit of its running markets", () => {
    const desk = deskWith(match([RESULT, market("total", [1.9, 1.9], 2.5, 2 * MARGIN)]));
    expect([1, 2].map((id) => desk.book.highestLimit(id))).toEqual([2 * MARGIN, 0]);
    desk.accept("voidGame", { gameId: 2, reason });
    expect(desk.book.highestLimit(1)).toBe(MARGIN);
  });

  test("has the limit of markets to come, until its result", () => {
    const desk = deskWith(match([RESULT]));
    desk.accept("setMarginMax", { fixtureId: 1, marginMax: 3 * MARGIN, reason });
    desk.accept("voidGame", { gameId: 1, reason });
    expect(desk.book.highestLimit(1)).toBe(3 * MARGIN);
    desk.record(FINAL);
    expect(desk.book.highestLimit(1)).toBe(0);
  });
});

describe("the list of fixtures", () => {
  const startOf = (id: number) => unixMillis(KICK_OFF + id - 1);

  test.each<[FixturesQuery, number[]]>([
    [{ state: "final" }, [1]],
    [{ from: startOf(2), to: startOf(3) }, [2]],
    [{ from: startOf(2), latestFirst: true }, [3, 2]],
    [{ from: startOf(3), cursor: 1 }, [3]],
    [{ to: startOf(2), cursor: 3, latestFirst: true }, [1]],
    [{ cursor: 9 }, []],
    [{ competition: "Cup" }, [3]],
    [{ feed: "own" }, [2]],
  ])("answers %j with %j", (query, ids) => {
    const feed = { name: "own" };
    const desk = deskWith(match([], { feed }));
    desk.accept("putFixture", match([], { ref: "second", startsAt: startOf(2), feed }));
    desk.accept("putFixture", match([], { ref: "third", startsAt: startOf(3), competition: "Cup" }));
    desk.record(FINAL);
    expect(idsOf(desk.book.fixtures(query))).toEqual(ids);
  });

  test("looks for waiting markets without the archive, and goes on behind a forgotten match", () => {
    const desk = new ArchivingDesk();
    desk.policy = { rows: 1, ageMs: 1 };
    desk.accept("putFixture", match([RESULT], { tie: { ref: "semi", leg: 1 } }));
    desk.record(FINAL);
    desk.age(40);
    desk.age(400);
    desk.accept("putFixture", match([], { ref: "next", startsAt: desk.now + DAY }));
    desk.files.isReadable = false;
    expect(idsOf(desk.book.fixtures({ lacking: true }))).toEqual([]);
    desk.accept("forgetArchive", { before: desk.now - 380 * DAY, reason });
    expect(idsOf(desk.book.fixtures())).toEqual([2]);
  });
});

describe("goals and cards", () => {
  function after(desk: Desk, ...reports: ReturnType<typeof firstHalf>[]) {
    for (const report of reports) {
      desk.now += 1_000;
      desk.accept("setLive", report);
    }
    return desk.book.fixture(1);
  }

  test("a lower score takes back a goal of its own side, if that is among the 100 listed", () => {
    expect(after(inPlay([]), firstHalf([1, 1]), firstHalf([0, 1]))?.allGoals).toMatchObject([{ side: 2 }]);
    expect(after(inPlay([]), firstHalf([1, 100]), firstHalf([0, 100]))?.allGoals).toHaveLength(100);
  });

  test("all goals are listed from version 4 on", () => {
    const shown = [3, 4].map((version) => after(deskWith(match([]), { version }), firstHalf([1, 0])));
    expect(shown.map((each) => each?.allGoals?.length)).toEqual([undefined, 1]);
  });

  test.each([
    [{ phase: "secondHalf", minute: 70, halfTime: [0, 0] }, [{ side: 1, minute: 70 }]],
    [{ phase: "ended", minute: 90 }, []],
  ] as const)("a goal has the minute of its report only while the clock runs: %j", (live, goals) => {
    expect(after(inPlay([]), firstHalf([0, 0], live), firstHalf([1, 0], live))?.goals).toEqual(goals);
  });

  test("both are listed in the order of their reports", () => {
    const goalTimes = [
      { side: 2, minute: 9 },
      { side: 1, minute: 5 },
    ];
    const shown = after(
      inPlay([]),
      firstHalf([0, 1], { redCards: [0, 1] }),
      firstHalf([1, 1], { redCards: [1, 1], goalTimes }),
    );
    expect(shown).toMatchObject({ goals: goalTimes, cards: [{ side: 2 }, { side: 1 }] });
  });
});
