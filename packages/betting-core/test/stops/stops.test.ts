// The rules of stops at their boundaries. owners.test.ts mixes the owners.
import { describe, expect, test } from "vitest";
import { FEED, HOUR, ODDS, StopsDesk, total } from "./stops-desk.ts";

describe("the emergency stop", () => {
  test("covers the markets that come later, and leaves a suspension from its time", () => {
    const desk = new StopsDesk();
    desk.must("pullEmergencyStop");
    const later = [
      desk.open({ strategy: "quoted", odds: ODDS }),
      desk.import({ markets: [total(18)] }).gameIds[2],
    ];
    expect(later.map((id) => [desk.takesBets(id), desk.book.game(id as never)?.stopCause])).toEqual([
      [false, "emergency"],
      [false, "emergency"],
    ]);
    desk.must("suspendGame", { gameId: desk.pool, reason: "The answer has leaked" });
    desk.must("endEmergencyStop", { seenIndex: desk.book.index });
    expect([...later, desk.pool].map((id) => desk.takesBets(id))).toEqual([true, true, false]);
  });

  test("hides a feed's stop from its time, also if it is pulled again", () => {
    const desk = new StopsDesk();
    desk.must("pullEmergencyStop");
    desk.pass(1);
    desk.match("suspended", { ...FEED, code: "unsure" });
    desk.must("pullEmergencyStop", { actor: "bob" });
    desk.match("open");
    expect(desk.causes(desk.markets[0]!)).toEqual(["feed"]);
  });

  test("does not count what a waiting request keeps stopped among what its end opens", () => {
    const desk = new StopsDesk();
    desk.must("pullEmergencyStop");
    expect(desk.book.stops.underEmergencyAlone(false)).toEqual({ fixtures: 1, games: 2 });
    const protects = { games: [...desk.markets, desk.pool] };
    desk.must("askApproval", { actor: "ann", fingerprint: "1", request: "", protects });
    expect(desk.book.stops.underEmergencyAlone(false)).toEqual({ fixtures: 0, games: 1 });
  });

  test("holds from its own entry on, and reaches the markets of a large book in steps", () => {
    const desk = new StopsDesk();
    const last = Array.from({ length: 600 }, () => desk.open({ strategy: "quoted", odds: ODDS })).at(-1)!;
    const { events } = desk.send("pullEmergencyStop");
    expect(events.filter(({ type }: { type: string }) => type === "gameSuspended")).toHaveLength(128);
    expect([desk.book.game(last as never)?.status, desk.takesBets(last)]).toEqual(["open", false]);
    desk.pass();
    expect(desk.book.game(last as never)?.status).toBe("suspended");
    desk.must("endEmergencyStop", { seenIndex: desk.book.index });
    desk.pass();
    expect(desk.takesBets(last)).toBe(true);
  });

  test("refuses a bet that waited, even if it ends before it has reached that market", () => {
    const desk = new StopsDesk();
    for (let count = 0; count < 600; count++) desk.open({ strategy: "quoted", odds: ODDS });
    const live = {
      ref: "b",
      participants: ["East", "West"],
      startsAt: desk.now - 1,
      inPlay: true,
      delayMs: 5_000,
    };
    const [gameId] = desk.import({ ...live, markets: [total(10)] }).gameIds;
    expect(desk.bet(gameId).status).toBe("waiting");
    desk.must("pullEmergencyStop");
    desk.must("endEmergencyStop", { seenIndex: desk.book.index });
    desk.pass(5_000);
    expect(desk.book.game(gameId as never)).toMatchObject({ status: "open", totalStaked: 0 });
    desk.bet(gameId);
    desk.pass(5_000);
    expect(desk.book.game(gameId as never)?.totalStaked).toBe(100);
  });

  test("outlasts a late end, and that of an owner who is not its only one", () => {
    const desk = new StopsDesk();
    desk.must("pullEmergencyStop", { owner: "key:1" });
    const seenIndex = desk.book.index;
    desk.must("pullEmergencyStop", { actor: "ann" });
    expect(desk.must("endEmergencyStop", { seenIndex }).changed).toBe(false);
    const own = { seenIndex: desk.book.index, ifOnlyBy: "key:1" };
    expect(desk.send("endEmergencyStop", own).outcome.rejection.code).toBe("taken_over");
    expect(desk.book.stops.emergency()?.owners).toEqual(["key:1", "ann"]);
  });

  test("lists its exceptions, and takes them back when it is pulled again", () => {
    const desk = new StopsDesk();
    desk.must("pullEmergencyStop");
    desk.match("open");
    desk.must("resumeGame", { gameId: desk.pool });
    expect(desk.book.stops.emergency()?.except).toEqual({ fixtureIds: [1], gameIds: [desk.pool] });
    const games = [desk.markets[0]!, desk.pool, desk.quoted];
    expect(games.map((id) => desk.takesBets(id))).toEqual([true, true, false]);
    desk.must("pullEmergencyStop");
    expect(games.map((id) => desk.takesBets(id))).toEqual([false, false, false]);
  });
});

describe("a feed's stop", () => {
  test("outlasts the resume of a person's stop, and ends with the next one", () => {
    const desk = new StopsDesk();
    desk.match("suspended");
    desk.match("suspended", { ...FEED, code: "unsure" });
    desk.match("open");
    expect(desk.causes(desk.markets[0]!)).toEqual(["feed"]);
    desk.match("open");
    desk.match("suspended", { ...FEED, code: "unsure", reason: "In other words" });
    expect(desk.takesBets(desk.markets[0]!)).toBe(true);
    desk.match("suspended", { ...FEED, code: "lost" });
    expect(desk.takesBets(desk.markets[0]!)).toBe(false);
  });

  test.each([
    ["lost", true],
    ["unsure", false],
  ])("with the code %s can be ended by the feed that takes the lead: %s", (code, isHandedOver) => {
    const desk = new StopsDesk();
    desk.match("suspended", { ...FEED, code });
    desk.import({ feed: { name: "two" } });
    desk.match("open", { ...FEED, feed: "two" });
    expect(desk.takesBets(desk.markets[0]!)).toBe(isHandedOver);
    desk.match("open", { ...FEED, actor: "another key", feed: "one" });
    expect(desk.takesBets(desk.markets[0]!)).toBe(true);
  });
});

describe("a disputed start", () => {
  function disputed() {
    const desk = new StopsDesk();
    const startsAt = desk.now + HOUR;
    const say = (source: string, how: object = { disputed: true }) =>
      desk.import({ startsAt, listed: { source, ...how } });
    say("sheet");
    return { desk, say, market: desk.markets[0]! };
  }

  test("stops bets at the earlier time, to the millisecond", () => {
    const { desk, market } = disputed();
    desk.now += HOUR - 1;
    expect(desk.takesBets(market)).toBe(true);
    desk.now += 1;
    expect(desk.takesBets(market)).toBe(false);
    desk.pass();
    expect(desk.book.fixture(1)).toMatchObject({
      startsAt: desk.startsAt,
      suspension: { cause: "disputedStart" },
    });
    expect(desk.book.game(market as never)?.status).toBe("suspended");
  });

  test.each(["a resume", "a reviewed import", "a new start"])(
    "is decided by %s, under any file's name",
    (how) => {
      const { desk, say, market } = disputed();
      desk.pass(HOUR);
      if (how === "a resume") desk.match("open");
      else if (how === "a new start") desk.import({ startsAt: desk.startsAt + HOUR });
      else say("sheet", { keep: true });
      for (const source of ["sheet", "sheet (1)"]) say(source);
      expect(desk.takesBets(market)).toBe(true);
    },
  );

  test("ends when its source takes it back, and not by a program's repeat of the book's start", () => {
    const { desk, market } = disputed();
    desk.pass(HOUR);
    desk.import();
    expect(desk.takesBets(market)).toBe(false);
    desk.import({ listed: { source: "sheet" } });
    expect(desk.takesBets(market)).toBe(true);
  });
});

test("a market whose odds the rules have come to refuse as a sure win waits for new prices", () => {
  const desk = new StopsDesk();
  const gameId = desk.open({ strategy: "quoted", odds: [24_000, 24_000] });
  desk.must("setRules", { refuseImplausibleOdds: true, reason: "Safer" });
  desk.must("resumeGame", { gameId, keepPrices: true });
  expect([desk.causes(gameId), desk.takesBets(gameId), desk.takesBets(desk.quoted)]).toEqual([
    ["sureWin"],
    false,
    true,
  ]);
  desk.must("setPrices", { actor: "tom", gameId, odds: ODDS });
  expect(desk.takesBets(gameId)).toBe(true);
});

describe("the step to version 10", () => {
  test("stops an older sure win from its first entry on", () => {
    const desk = new StopsDesk(9);
    const gameId = desk.open({ strategy: "quoted", odds: [24_000, 24_000] });
    desk.must("setRules", { refuseImplausibleOdds: true, reason: "Safer" });
    expect(desk.takesBets(gameId)).toBe(true);
    desk.raise();
    expect(desk.takesBets(gameId)).toBe(false);
    desk.pass();
    expect(desk.causes(gameId)).toEqual(["sureWin"]);
  });

  test("keeps a standing emergency stop, its exceptions, and what is not its own", async () => {
    const desk = new StopsDesk(9);
    const [resumed, unreached] = [1, 2].map(() => desk.open({ strategy: "quoted", odds: ODDS }));
    const earlier = { fixtures: [], games: [desk.pool] };
    const record = {
      at: desk.now,
      index: 5,
      reasons: ["Fire"],
      by: ["tom"],
      earlier,
      fixtures: [],
      games: [resumed],
    };
    desk.must("putRecord", { cluster: "c", name: "stop", ifIndex: 0, text: JSON.stringify(record) });
    desk.match("suspended", { reason: "Fire" });
    for (const gameId of [desk.quoted, desk.pool]) desk.must("suspendGame", { gameId, reason: "Fire" });
    desk.raise();
    await desk.reload();
    const games = [desk.markets[0]!, desk.quoted, unreached!, desk.pool, resumed!];
    expect(games.map((id) => desk.takesBets(id))).toEqual([false, false, false, false, true]);
    desk.must("endEmergencyStop", { seenIndex: desk.book.index, ifOnlyBy: "tom" });
    expect(games.map((id) => desk.takesBets(id))).toEqual([true, true, true, false, true]);
    expect(desk.book.clusterRecords()).toEqual([]);
  });

  test("leaves a suspension to a person if a request may have made it", () => {
    const desk = new StopsDesk(9);
    const protects = { games: [desk.quoted, desk.pool] };
    const { id } = desk.must("askApproval", { fingerprint: "a", request: "", protects });
    desk.raise();
    desk.must("decideApproval", { step: "withdraw", id });
    expect([desk.causes(desk.quoted), desk.causes(desk.pool)]).toEqual([[], ["staff"]]);
  });

  test.each(["no JSON", "null", '{"reasons":5}'])("ignores the record %s of a program", (text) => {
    const desk = new StopsDesk(9);
    desk.must("putRecord", { cluster: "c", name: "stop", ifIndex: 0, text });
    desk.raise();
    expect([desk.takesBets(desk.pool), desk.book.clusterRecords().length]).toEqual([true, 1]);
  });
});

test("a feed's stop from version 9 gets its code when the feed repeats it", () => {
  const desk = new StopsDesk(9);
  desk.match("suspended", { ...FEED, reason: "Lost" });
  desk.raise();
  desk.match("suspended", { ...FEED, reason: "Lost", code: "lost" });
  expect(desk.book.fixture(1)?.feed).toMatchObject({ stop: "Lost", stopCode: "lost" });
});
