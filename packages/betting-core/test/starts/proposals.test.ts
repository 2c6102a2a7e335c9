// @module-tag feature
import { expect, test } from "vitest";
import { type Desk, deskWith, KICK_OFF, match, reason, RESULT } from "../contract/desk.ts";
import { START } from "../fixtures.ts";
import { restored } from "../positions/positions-desk.ts";

const facts = (home: number) => ({ state: "final", score: [home, 0] });
const base = { fixtureId: 1, reason, since: START };

function reporting(...proposals: object[]): Desk {
  const desk = deskWith(match([RESULT]));
  const waiting = [reason, "Another"].map((why) => ({ ref: "epl-1", name: "A match", reason: why }));
  const report = { waiting, notices: [reason], content: { hash: "a", since: START }, proposals };
  desk.accept("reportFeed", { name: "one", report: report as never });
  return desk;
}

const open = (desk: Desk) => desk.book.feeds()[0]?.proposals?.map(({ kind }) => kind);

test("a proposed result is listed until the match has one, and a correction until it has that one", async () => {
  const desk = reporting(
    { ...base, kind: "result", facts: facts(1) },
    { ...base, kind: "correction", facts: facts(1) },
    { ...base, kind: "correction" },
    { ...base, kind: "start" },
    { ...base, kind: "result", facts: facts(1), fixtureId: 2 },
  );
  expect(desk.book.feeds()).toMatchObject([{ notices: [reason], content: { hash: "a", since: START } }]);
  await restored(desk);
  expect(open(desk)).toEqual(["result", "correction"]);
  desk.record(facts(2) as never);
  expect(open(desk)).toEqual(["correction"]);
  desk.record(facts(1) as never, { reason });
  expect(open(desk)).toEqual([]);
});

test("a proposed start is listed until it is recorded, or a person has given one", () => {
  const desk = reporting({ ...base, kind: "start", startsAt: START });
  const after = (startsAt: number, more = {}) => {
    desk.accept("recordStart", { fixtureId: 1, startsAt, ...more });
    return open(desk)?.length;
  };
  expect([
    open(desk)?.length,
    after(START, { feed: "one" }),
    after(START - 1, { feed: "two" }),
    after(START - 1),
  ]).toEqual([1, 0, 1, 0]);
  expect(open(reporting({ ...base, kind: "start", startsAt: KICK_OFF }))).toEqual([]);
});

test("a match that a person has taken over keeps its waiting proposals", () => {
  const desk = reporting({ ...base, kind: "start", startsAt: START });
  expect(desk.book.feeds()[0]?.waiting).toHaveLength(2);
  expect(desk.book.fixture(1)?.main?.status).toBe("suspended");
  desk.accept("setControl", { fixtureId: 1, by: "hand" });
  expect([open(desk), desk.book.feeds()[0]?.waiting]).toMatchObject([
    ["start"],
    [{ reason: "A test" }, { reason: "Another" }],
  ]);
  expect(desk.book.fixture(1)?.main?.status).toBe("suspended");
  const ended = reporting({ ...base, kind: "result", facts: facts(1) });
  ended.accept("setControl", { fixtureId: 1, by: "hand" });
  expect([open(ended), ended.book.fixture(1)?.main?.status]).toEqual([["result"], "suspended"]);
});

test("the rules keep who confirms results, from version 4 on", () => {
  const desk = deskWith();
  desk.accept("setRules", { confirmResults: "person", reason });
  expect(desk.book.audit().items[0]).toMatchObject({ after: { confirmResults: "person" } });
  expect(desk.accept("setRules", { stakeMin: 5, reason }).rules.confirmResults).toBe("person");
  expect(deskWith(undefined, { version: 3 }).answer("setRules", { confirmResults: "person", reason })).toBe(
    "book_version",
  );
});
