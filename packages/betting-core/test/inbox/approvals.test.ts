import { expect, test } from "vitest";
import { type Desk, deskWith, type Fields, KICK_OFF, match, reason, RESULT } from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";
import { restored } from "../positions/positions-desk.ts";

const open = () => deskWith(match([RESULT], { inPlay: true }));
const ask = (desk: Desk, more: Partial<Fields<"askApproval">> = {}) => {
  const fields = { actor: "ann", fingerprint: "a", request: "first", ...more };
  const { id, askedIndex } = desk.accept("askApproval", fields);
  return { id, askedIndex };
};
const states = (desk: Desk, later = 0) =>
  desk.book.inbox.approvals((desk.now + later) as never).map(({ state }) => state);
const approve = (desk: Desk, entry: { id: number }, fromInbox = true) =>
  desk.answer("decideApproval", { step: "approve", ...entry, fromInbox });
const withdraw = (desk: Desk, id: number) => desk.accept("decideApproval", { step: "withdraw", id }).changed;
const live = (desk: Desk, minute: number, score: [number, number] = [0, 0]) =>
  desk.accept("setLive", { fixtureId: 1, live: { phase: "firstHalf", minute, score } });

test("a request waits for a day, and one that watches a match for 15 minutes, to the millisecond", async () => {
  const desk = open();
  const first = ask(desk);
  ask(desk, { fingerprint: "b", watched: { fixtureIds: [], gameIds: [] } });
  await restored(desk);
  expect([899_999, 900_000, DAY - 1, DAY].map((later) => states(desk, later).length)).toEqual([2, 1, 1, 0]);
  desk.now += DAY;
  expect(approve(desk, first)).toBe("request_gone");
});

test.each([
  [2 * DAY, DAY],
  [900_001, 900_001],
  [1, 900_000],
  [-DAY, 900_000],
] as const)("a request that may wait, made %i ms before its match, lasts %i ms", (before, lasts) => {
  const desk = deskWith(match([RESULT], { inPlay: true, startsAt: KICK_OFF + 2 * DAY }));
  desk.now = KICK_OFF + 2 * DAY - before;
  ask(desk, { watched: { fixtureIds: [1], gameIds: [] }, forADay: true });
  expect([lasts - 1, lasts].map((later) => states(desk, later).length)).toEqual([1, 0]);
});

test("repeats make one entry, and of the inbox only the latest asking can be approved", () => {
  const desk = open();
  const [first, second] = [ask(desk), ask(desk, { actor: "bob", request: "second" })];
  expect(ask(desk, { byKey: true, request: "of a key" }).id).toBe(first.id);
  expect(desk.book.inbox.approvals(desk.book.at)).toMatchObject([
    { id: first.id, by: "bob", request: "second" },
  ]);
  expect([approve(desk, first), approve(desk, second)]).toEqual(["request_replaced", "accepted"]);
  expect(ask(desk).id).toBe(first.id);
  expect(states(desk)).toEqual(["approved"]);
});

test("a program renews its own request, and takes the place of a person's once that is refused or outdated", () => {
  const desk = open();
  const listed = () => desk.book.inbox.approvals(desk.book.at);
  const byKey = (request: string) => ask(desk, { actor: "bot", byKey: true, request });
  const [first, second] = [byKey("first"), byKey("second")];
  expect(listed()).toMatchObject([{ id: first.id, request: "second", askedIndex: second.askedIndex }]);

  approve(desk, ask(desk));
  desk.accept("decideApproval", { step: "refuse", id: first.id, refusal: reason });
  byKey("after the refusal");
  expect(listed()).toMatchObject([{ state: "open", request: "after the refusal" }]);

  desk.now = KICK_OFF;
  ask(desk, { watched: { fixtureIds: [1], gameIds: [] } });
  live(desk, 1, [1, 0]);
  byKey("after the goal");
  expect(listed()).toMatchObject([{ state: "open", request: "after the goal" }]);
});

test("once an earlier asking is approved by its header, the latest is not carried out as well", () => {
  const desk = open();
  const [first, second] = [ask(desk), ask(desk)];
  expect([approve(desk, first, false), approve(desk, second)]).toEqual(["accepted", "request_done"]);
});

test("of a withdrawal and an approval, the first in the log wins", () => {
  const desk = open();
  const [withdrawn, approved] = [ask(desk), ask(desk, { fingerprint: "b" })];
  expect([withdraw(desk, withdrawn.id), approve(desk, withdrawn, false)]).toEqual([true, "request_gone"]);
  expect([approve(desk, approved), withdraw(desk, approved.id)]).toEqual(["accepted", false]);
  expect(ask(desk).id).not.toBe(withdrawn.id);
});

test("a finished request leaves the list with its repeats, and a refused one stays with the reason", () => {
  const desk = open();
  const [finished, refused] = [ask(desk), ask(desk, { fingerprint: "b" })];
  for (const entry of [finished, refused]) approve(desk, entry);
  const finish = () => desk.accept("decideApproval", { step: "finish", id: finished.id, fingerprint: "a" });
  finish();
  ask(desk);
  finish();
  desk.accept("decideApproval", { step: "refuse", id: refused.id, refusal: reason });
  expect(desk.book.inbox.approvals(desk.book.at)).toMatchObject([{ state: "refused", refusal: reason }]);
  expect([approve(desk, finished), approve(desk, refused)]).toEqual(["request_done", "request_refused"]);
  expect(approve(desk, finished, false)).toBe("accepted");
});

test.each([
  { fixtureIds: [1], gameIds: [] },
  { fixtureIds: [], gameIds: [1] },
])("a goal ends a request that watches %j, also if it is taken back; a new minute does not", (watched) => {
  const desk = open();
  desk.now = KICK_OFF;
  live(desk, 1);
  const entry = ask(desk, { watched });
  desk.now += 60_000;
  live(desk, 2);
  expect(states(desk)).toEqual(["open"]);
  live(desk, 2, [1, 0]);
  live(desk, 2);
  expect([states(desk), approve(desk, entry, false)]).toEqual([["outdated"], "request_outdated"]);
  expect(ask(desk, { watched }).id).not.toBe(entry.id);
  expect(states(desk)).toEqual(["open"]);
});

test("an author has 64 requests and four long ones at most, and shuts nobody else out", () => {
  const desk = open();
  const answer = (actor: string, at: number, request = "") =>
    desk.answer("askApproval", { actor, fingerprint: `${actor} ${at}`, request });
  const firstRefused = (actor: string, request: string) =>
    Array.from({ length: 65 }, (_, at) =>
      at < 5 || request === "" ? answer(actor, at, request) : "",
    ).indexOf("invalid_request");
  expect([firstRefused("ann", ""), firstRefused("bob", "x".repeat(65_536))]).toEqual([64, 4]);
  expect([answer("ann", 0), answer("cy", 0)]).toEqual(["accepted", "accepted"]);
  desk.now += DAY;
  expect(answer("ann", 99)).toBe("accepted");
});

test("late bets are listed by goal until an admin voids them or lets them stand", () => {
  const desk = deskWith(match([RESULT], { inPlay: true, delayMs: 0 }));
  const late = () => desk.book.inbox.lateBets(desk.now as never, 9);
  desk.kickOff();
  desk.place(1, 1, 100);
  desk.now += 1;
  desk.place(1, 1, 100);
  desk.now += 10_000;
  live(desk, 1, [1, 0]);
  const [from, until] = [KICK_OFF + 1, desk.now + 1];
  expect(late()).toEqual([{ fixtureId: 1, side: 1, from, until, count: 1 }]);
  expect(desk.book.inbox.lateBets((desk.now + DAY + 1) as never, 9)).toEqual([]);
  expect(desk.answer("passLateBets", { fixtureId: 1, until: until + 1 })).toBe("invalid_request");
  expect(desk.answer("passLateBets", { fixtureId: 2, until })).toBe("fixture_not_found");
  desk.accept("passLateBets", { fixtureId: 1, until: from });
  expect(late()).toHaveLength(1);
  desk.accept("passLateBets", { fixtureId: 1, until });
  expect([late(), desk.book.audit({ limit: 1 }).items[0]?.action]).toEqual([[], "passLateBets"]);
});
