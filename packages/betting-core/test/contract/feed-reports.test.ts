// @module-tag feature
// What the book does with the reports of feeds: their proposals, their rows and their end.
import { describe, expect, test } from "vitest";
import { unixMillis } from "../../src/index.ts";
import { START } from "../fixtures.ts";
import { entryAfter } from "../freezes/played-log.ts";
import { command, type Desk, deskWith, type Fields, market, match, RESULT } from "./desk.ts";

type Proposal = NonNullable<NonNullable<Fields<"reportFeed">["report"]>["proposals"]>[number];

const POSTPONED = { state: "postponed" };

function reports(desk: Desk, name: string, validMs?: number): string {
  return desk.answer("reportFeed", { name, report: { waiting: [] }, ...(validMs && { validMs }) });
}

function isShown(desk: Desk, proposal: Partial<Proposal>): boolean {
  const proposals = [{ kind: "result", fixtureId: 1, reason: "One source", since: START, ...proposal }];
  desk.accept("reportFeed", { name: "own", report: { waiting: [], proposals } });
  return desk.book.feeds()[0]?.proposals?.length === 1;
}

test("a postponement ends its own proposal, and not that of a result or a start", () => {
  const desk = deskWith(match([]));
  expect(isShown(desk, { facts: POSTPONED })).toBe(true);
  desk.record(POSTPONED);
  expect(isShown(desk, { facts: POSTPONED })).toBe(false);
  expect(isShown(desk, { facts: { state: "final", score: [1, 0] } })).toBe(true);
  expect(isShown(desk, { kind: "start", startsAt: START, facts: POSTPONED })).toBe(true);
});

test("a proposed start needs a time", () => {
  const desk = deskWith(match([]));
  desk.accept("recordStart", { fixtureId: 1, startsAt: START, feed: "other" });
  expect(isShown(desk, { kind: "start", startsAt: START - 1 })).toBe(true);
  expect(isShown(desk, { kind: "start" })).toBe(false);
});

test("a feed is forgotten only once", () => {
  const desk = deskWith();
  reports(desk, "own", 1_000);
  expect([1, 2].map(() => desk.accept("reportFeed", { name: "own" }).changed)).toEqual([true, false]);
});

test("a 65th feed gets a row only from one that is forgotten and whose matches are suspended", () => {
  const desk = deskWith();
  reports(desk, "own", 1_000);
  for (let count = 1; count < 64; count++) reports(desk, `feed${count}`);
  desk.tick(START + 1_000);
  expect(reports(desk, "new")).toBe("invalid_request");
  desk.accept("reportFeed", { name: "own" });
  expect(reports(desk, "new")).toBe("invalid_request");
  desk.tick(desk.now);
  expect(reports(desk, "new")).toBe("accepted");
});

describe("the tick after a silence", () => {
  /** A desk with one match for each of these feeds, which have all just fallen silent. */
  function silent(names: string[], markets = [RESULT]): Desk {
    const desk = deskWith();
    for (const [place, name] of names.entries()) {
      reports(desk, name, 1_000);
      desk.accept("putFixture", match(markets, { ref: `match-${place}`, feed: { name } }));
    }
    desk.now += 1_000;
    return desk;
  }

  function suspendedAfterTick(desk: Desk): number {
    desk.tick(desk.now);
    return desk.book.fixtures().items.filter(({ suspension }) => suspension !== undefined).length;
  }

  test("takes one feed, and is not due again after a report without a new time", () => {
    const desk = silent(["own", "other"]);
    expect([suspendedAfterTick(desk), suspendedAfterTick(desk)]).toEqual([1, 2]);
    reports(desk, "own");
    expect(desk.book.tickDue(unixMillis(desk.now))).toBe(false);
  });

  test("stops 512 matches and markets, and leaves the rest to the next", () => {
    const totals = Array.from({ length: 15 }, (_, goals) => market("total", [1.9, 1.9], goals + 0.5));
    const desk = silent(
      Array.from({ length: 33 }, () => "own"),
      totals,
    );
    expect([suspendedAfterTick(desk), suspendedAfterTick(desk)]).toEqual([32, 33]);
  });

  test("passes a frozen match by", () => {
    const desk = silent(["own", "own"]);
    desk.book.setAside(command("expire", { actor: "system" }), entryAfter(desk.book, desk.now), {
      kind: "match",
      id: 1,
    });
    expect(suspendedAfterTick(desk)).toBe(1);
  });
});
