// @module-tag feature
// What the book does for any feed, also for one that is not ours.
import { expect, it } from "vitest";
import { restoreBook } from "../../src/index.ts";
import { Desk, KICK_OFF, type Market, match, prices, reason, RESULT, TOTAL } from "./desk.ts";

function fed(markets: Market[] = [RESULT]) {
  const desk = new Desk();
  const imports = (listed: Market[], more: object = {}, ago = 0) =>
    desk.accept(
      "putFixture",
      match(listed, { updatePrices: true, feed: { name: "own", updatedAt: desk.now - ago }, ...more }),
    );
  const givesBack = () => {
    for (const by of ["hand", "feed"] as const) desk.accept("setControl", { fixtureId: 1, by });
  };
  imports(markets);
  return { desk, imports, givesBack, status: (id: number) => desk.game(id).status };
}

it("a feed's suspension needs no reason, and stays the feed's own", () => {
  const { desk, status } = fed();
  const asks = (to: "open" | "suspended", more = {}) => {
    desk.accept("changeFixture", { fixtureId: 1, to, byFeed: true, ...more });
    return status(1);
  };
  expect([asks("suspended"), asks("open")]).toEqual(["suspended", "open"]);
  expect([asks("suspended", { reason }), asks("suspended"), asks("open")]).toEqual([
    "suspended",
    "suspended",
    "open",
  ]);
});

it("an older import changes nothing at all", () => {
  const { desk, imports } = fed();
  const before = desk.book.fixture(1);
  const old = { name: "Old", inPlay: true, delayMs: 1, closesAt: KICK_OFF + 1, colours: [["#000000"], []] };
  expect(imports([RESULT, TOTAL], old, 1).result).toBe("same");
  expect(desk.book.fixture(1)).toEqual(before);
});

it("a feed's import is taken after a person has renamed the competition, and another feed's is not", () => {
  const { desk, imports } = fed();
  desk.accept("renameFixture", { fixtureId: 1, competition: "First Division", reason });
  expect(imports([RESULT, TOTAL]).opened).toBe(1);
  expect(desk.book.fixture(1)?.competition).toBe("First Division");
  expect(desk.answer("putFixture", match([], { feed: { name: "other" } }))).toBe("invalid_request");
});

it("a dropped market still follows the source after its match is given back", async () => {
  const { desk, imports, givesBack, status } = fed([RESULT, TOTAL]);
  imports([RESULT]);
  givesBack();
  imports([RESULT]);
  expect(status(2)).toBe("suspended");
  imports([RESULT, TOTAL]);
  expect(status(2)).toBe("open");

  imports([RESULT]);
  desk.accept("setPrices", { gameId: 2, odds: prices(1.5, 2.5) });
  imports([RESULT]);
  expect(status(2)).toBe("open");
  givesBack();
  imports([RESULT]);
  expect(status(2)).toBe("suspended");
  expect((await restoreBook(desk.book.snapshot().encode())).digest()).toBe(desk.book.digest());
});

it("the result if the score stays counts a half-time score that a silent feed has missed", () => {
  const { desk, imports } = fed();
  imports([RESULT], { inPlay: true });
  desk.place(1, 1, 1_000);
  desk.tick(KICK_OFF);
  desk.accept("setLive", { fixtureId: 1, live: { phase: "firstHalf", minute: 5, score: [0, 0] } });
  expect(desk.book.fixtureExposure(1)?.ifScoreStays).toBe(1_000);
  desk.record({ state: "halfTime", halfTime: [1, 0] });
  expect(desk.book.fixtureExposure(1)?.ifScoreStays).toBe(-1_000);
});
