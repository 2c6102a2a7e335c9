// @module-tag feature
// A feed follows its source, and undoes nothing that a person has set: docs/reference/feed-rules.md.
import { describe, expect, test } from "vitest";
import { DAY, HOUR, START } from "../fixtures.ts";
import {
  deskWith,
  type Fields,
  KICK_OFF,
  type Market,
  market,
  match,
  prices,
  reason,
  RESULT,
  TOTAL,
} from "./desk.ts";
import { lead, MODEL, oddsOf } from "./live-desk.ts";

type More = Partial<Fields<"putFixture">>;

const fixtureId = 1;
const feed = { name: "own" };
const RENAMED = { participants: ["Gunners", "Chelsea"] };
const OTHER_MODEL = { expectedGoals: [1, 1] } as const;
const OTHER_TOTAL = market("total", [1.8, 2], 2.5);
const MODELLED_TOTAL = { ...TOTAL, pricing: {} };

function fed(first: More = {}) {
  const desk = deskWith(match([RESULT, TOTAL], { feed, ...first }));
  return {
    desk,
    imports: (markets: Market[], more: More = {}) =>
      desk.accept("putFixture", match(markets, { feed, updatePrices: true, ...more })),
    pricesTotal: () => desk.accept("setPrices", { gameId: 2, odds: prices(1.5, 2.5) }),
    changes: (to: "open" | "suspended", more: Partial<Fields<"changeFixture">> = {}) =>
      desk.accept("changeFixture", { fixtureId, to, ...more }).changed,
    givesBack: () => {
      for (const by of ["hand", "feed"] as const) desk.accept("setControl", { fixtureId, by });
    },
    shown: () => desk.book.fixture(fixtureId),
  };
}

describe("starts and names", () => {
  test("a person's start stays until the source changes its own", () => {
    const { desk, imports, shown } = fed();
    desk.accept("putFixture", match([], { startsAt: KICK_OFF + 1 }));
    imports([]);
    expect(shown()).toMatchObject({ startsAt: KICK_OFF + 1, feed: { byHand: ["start"] } });
    imports([], { startsAt: KICK_OFF + 2 });
    expect(shown()).toMatchObject({ startsAt: KICK_OFF + 2, feed: { byHand: [] } });
  });

  test("a person's names stay until the source has the same", () => {
    const { desk, imports, shown } = fed();
    desk.accept("renameFixture", { fixtureId, ...RENAMED, reason });
    imports([]);
    expect(shown()).toMatchObject({ ...RENAMED, feed: { byHand: ["names"] } });
    imports([], RENAMED);
    imports([]);
    expect(shown()).toMatchObject({ participants: ["Arsenal", "Chelsea"], feed: { byHand: [] } });
  });

  test("a feed adopts the names that bets have fixed", () => {
    const desk = deskWith(match([RESULT]));
    desk.place(1, 1, 100);
    desk.accept("putFixture", match([], { feed, ...RENAMED }));
    expect(desk.book.fixture(1)?.feed).toMatchObject({ participants: ["Arsenal", "Chelsea"], byHand: [] });
  });

  test("other sides in another competition need another ref", () => {
    const other = match([], { feed, ...RENAMED, competition: "Cup" });
    expect(fed().desk.refusal("putFixture", other)).toMatchObject({ path: "competition" });
  });

  test("a lapsed match returns only with a new start of the source, and without a person's changes", () => {
    const { desk, imports, pricesTotal } = fed();
    pricesTotal();
    desk.accept("putFixture", match([], { startsAt: KICK_OFF + 1 }));
    desk.record({ state: "postponed" });
    desk.tick(KICK_OFF + 3 * DAY);
    expect(imports([RESULT, TOTAL]).result).toBe("same");
    expect(imports([RESULT, TOTAL], { startsAt: KICK_OFF + 9 * DAY })).toMatchObject({
      result: "created",
      opened: 2,
    });
  });
});

describe("prices", () => {
  test("a person's price stays while the others follow the source, and yields to a person's import", () => {
    const { desk, imports, pricesTotal, shown } = fed();
    pricesTotal();
    imports([market("1x2", [2, 3, 4]), TOTAL], { startsAt: KICK_OFF + 1 });
    expect(oddsOf(desk, 1)).toEqual([2, 3, 4]);
    expect(oddsOf(desk, 2)).toEqual([1.5, 2.5]);
    expect(shown()?.feed?.byHand).toEqual(["prices"]);
    desk.accept("putFixture", match([OTHER_TOTAL], { updatePrices: true }));
    expect(oddsOf(desk, 2)).toEqual([1.8, 2]);
  });

  test("a market that a person has opened keeps its prices", () => {
    const { desk, imports } = fed({ markets: [RESULT] });
    desk.accept("putFixture", match([TOTAL]));
    imports([RESULT, OTHER_TOTAL]);
    expect(oddsOf(desk, 2)).toEqual([1.9, 1.9]);
  });

  test("a person's model stays until the source has the same", () => {
    const { desk, imports, shown } = fed({ markets: [MODELLED_TOTAL], model: MODEL });
    desk.accept("setModel", { fixtureId, model: OTHER_MODEL });
    imports([], { model: MODEL });
    expect(shown()).toMatchObject({ model: OTHER_MODEL, feed: { byHand: ["model"] } });
    imports([], { model: OTHER_MODEL });
    imports([], { model: MODEL });
    expect(shown()).toMatchObject({ model: MODEL, feed: { byHand: [] } });
  });

  test("the odds from before the start do not open a match in play", () => {
    const { desk, imports } = fed({ inPlay: true });
    desk.tick(KICK_OFF);
    imports([RESULT, OTHER_TOTAL]);
    expect(desk.statuses()).toEqual(["suspended", "open"]);
  });
});

describe("a line that the source drops", () => {
  const UNQUOTED = { type: "bothScore", pricing: {} };

  test.each([
    ["quotes another market", "suspended", [RESULT, UNQUOTED]],
    ["quotes nothing", "open", [UNQUOTED]],
    ["lists it without odds", "open", [RESULT, MODELLED_TOTAL]],
  ])("after an import that %s, it is %s", (_, status, markets) => {
    const { desk, imports } = fed({ model: MODEL });
    imports(markets);
    expect(desk.game(2).status).toBe(status);
  });

  test("stays open at a person's price", () => {
    const { desk, imports, pricesTotal } = fed();
    pricesTotal();
    imports([RESULT]);
    expect(desk.game(2).status).toBe("open");
  });

  test("stays open at the model's price, even if the source had the same", () => {
    const { desk, imports } = fed({ markets: [RESULT, MODELLED_TOTAL], model: MODEL });
    lead(desk);
    imports([RESULT, market("total", oddsOf(desk, 2).map(Number), 2.5)]);
    imports([RESULT]);
    expect(desk.game(2).status).toBe("open");
  });

  test("opens if it returns right after the match is given back", () => {
    const { desk, imports, givesBack } = fed();
    imports([RESULT]);
    givesBack();
    imports([RESULT, TOTAL]);
    expect(desk.game(2).status).toBe("open");
  });

  test("does not change once it is closed, whether it goes or returns", () => {
    const { desk, imports } = fed();
    imports([RESULT]);
    desk.tick(KICK_OFF);
    const before = [desk.game(1), desk.game(2)];
    imports([TOTAL]);
    expect([desk.game(1), desk.game(2)]).toEqual(before);
  });
});

describe("the marks of a feed", () => {
  test.each([
    [{ name: "own", updatedAt: START + 3 * HOUR }, START + 3 * HOUR],
    [{ name: "own", updatedAt: START + 3 * HOUR + 1 }, START],
    [{ name: "other", updatedAt: START - 1 }, START - 1],
    [{ name: "other" }, undefined],
  ])("have the last date of its own source that is at most three hours ahead: %j", (next, updatedAt) => {
    const { imports, shown } = fed({ feed: { ...feed, updatedAt: START } });
    imports([], { feed: next });
    expect(shown()?.feed?.updatedAt).toBe(updatedAt);
  });

  test("stay as they are after the result, when prices no longer count", () => {
    const { desk, imports, pricesTotal, givesBack, shown } = fed();
    pricesTotal();
    desk.accept("setModel", { fixtureId, model: MODEL });
    desk.record({ state: "final", score: [1, 0] });
    imports([], { feed: { name: "other" } });
    givesBack();
    expect(shown()?.feed).toMatchObject({ name: "own", byHand: ["model"] });
  });
});

describe("suspensions", () => {
  const byFeed = true;

  test("a person's stands beside the feed's, even with the same reason, and the feed ends only its own", () => {
    const { changes, shown } = fed();
    changes("suspended", { byFeed, reason });
    changes("suspended", { reason });
    expect([changes("suspended", { byFeed, reason: "Lost" }), changes("open", { byFeed })]).toEqual([
      true,
      true,
    ]);
    expect(shown()?.suspension).toEqual({ reason, cause: "staff" });
  });

  test("one that a person has lifted returns only with the match, and stays the feed's", () => {
    const { changes, givesBack, shown } = fed();
    changes("suspended", { byFeed });
    changes("open");
    expect(changes("suspended", { byFeed })).toBe(false);
    givesBack();
    expect(shown()?.suspension).toEqual({ cause: "feed", feeds: [feed.name] });
    givesBack();
    expect(changes("open", { byFeed })).toBe(true);
  });

  test("a feed that has suspended nothing opens nothing", () => {
    const { desk, changes } = fed({ inPlay: true });
    desk.tick(KICK_OFF);
    expect(changes("open", { byFeed, keepPrices: true })).toBe(false);
  });

  test("a silent feed cannot resume, but can add a stop", () => {
    const { desk, changes } = fed();
    desk.accept("reportFeed", { ...feed, report: { waiting: [] }, validMs: 1_000 });
    desk.tick(START + 1_000);
    expect(changes("open", { byFeed })).toBe(false);
    changes("suspended", { byFeed, reason: "Lost" });
    expect(desk.book.stops.ofFixture(1)).toMatchObject([{ cause: "silentFeed" }, { reason: "Lost" }]);
  });
});
