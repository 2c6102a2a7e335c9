// The steps of a request for a second admin, and what ends it.

import { describe, expect, test } from "vitest";
import type { CommandType } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { type Desk, deskWith, type Fields, KICK_OFF, match, RESULT } from "../contract/desk.ts";
import { firstHalf } from "../contract/live-desk.ts";
import { DAY, HOUR, START } from "../fixtures.ts";

type Step = [CommandType, object];

const GAME = { fixtureIds: [], gameIds: [1] };
const CLOSE: Step = ["closeGame", { gameId: 1 }];
const VOID: Step = ["voidGame", { gameId: 1 }];

const open = () => deskWith(match([RESULT], { inPlay: true }));
const listed = ({ book }: Desk) => book.inbox.approvals(book.at);

/** @returns a function that takes a step of the request, and says whether that changed it */
function ask(desk: Desk, more: Partial<Fields<"askApproval">> = {}): (step: string) => boolean {
  const { id, askedIndex } = desk.accept("askApproval", { fingerprint: "a", request: "first", ...more });
  return (step) => desk.accept("decideApproval", { step, id, askedIndex }).changed;
}

test.each([
  ["refuse", []],
  ["approve", ["approve"]],
  ["finish", ["approve", "finish"]],
  ["withdraw", ["approve", "finish"]],
])("the step %s changes nothing after %j", (last, earlier) => {
  const take = ask(deskWith());
  for (const step of earlier) expect(take(step)).toBe(true);
  expect(take(last)).toBe(false);
});

test("requests are listed oldest first, also after a withdrawal", () => {
  const desk = deskWith();
  const take = ask(desk);
  ask(desk, { fingerprint: "b", request: "second" });
  take("withdraw");
  ask(desk, { fingerprint: "c", request: "third" });
  expect(listed(desk).map(({ request }) => request)).toEqual(["second", "third"]);
});

test("the inbox holds 1024 requests", () => {
  const desk = deskWith();
  ask(desk, { actor: "ann" });
  // Each asking reads all others, so copies fill the inbox much sooner.
  const { approvals } = stateOf.get(desk.book)!;
  for (let place = 2; place < 1_024; place++) approvals.put(place, approvals.get(1)!);
  const answers = ["b", "c"].map((fingerprint) => desk.answer("askApproval", { fingerprint, request: "" }));
  expect(answers).toEqual(["accepted", "invalid_request"]);
});

describe("a request that watches a market", () => {
  test.each<Step>([CLOSE, VOID])("is outdated by %s, unless it is approved already", (...change) => {
    const desk = open();
    ask(desk, { watched: GAME })("approve");
    ask(desk, { watched: GAME, fingerprint: "b" });
    desk.accept(...change);
    expect(listed(desk).map(({ state }) => state)).toEqual(["approved", "outdated"]);
  });

  test("is outdated by the real start of its match", () => {
    const desk = open();
    desk.kickOff();
    ask(desk, { watched: GAME });
    desk.accept("recordStart", { fixtureId: 1, startsAt: KICK_OFF });
    expect(listed(desk)).toMatchObject([{ state: "outdated" }]);
  });
});

describe("a request that may wait for a day", () => {
  function lifetimeIn(desk: Desk, watched: NonNullable<Fields<"askApproval">["watched"]> = GAME): number {
    ask(desk, { watched, forADay: true });
    return listed(desk)[0]!.expiresAt - desk.now;
  }

  test.each<[number, ...Step]>([
    [DAY, ...VOID],
    [HOUR / 4, ...CLOSE],
    [HOUR / 4, "setLive", firstHalf([0, 0])],
  ])("lasts %i ms after %s, although the match is listed an hour ahead", (lasts, ...change) => {
    const desk = open();
    desk.accept(...change);
    expect(lifetimeIn(desk)).toBe(lasts);
  });

  test("lasts until a game without a match starts", () => {
    const desk = deskWith();
    const game = { question: "Rain?", category: "real", outcomes: ["Yes", "No"], pricing: {} };
    desk.accept("createGame", { ...game, startsAt: START + HOUR, closesAt: START + 2 * HOUR });
    expect(lifetimeIn(desk)).toBe(HOUR);
  });

  test.each([
    [HOUR, 5, { startsAt: START + HOUR }],
    [HOUR / 4, 4, { startsAt: START + HOUR }],
    [HOUR / 4, 5, {}],
    [HOUR, 5, { startsAt: START + 2 * HOUR, closesAt: START + HOUR }],
  ])("lasts %i ms at version %i, for a game with the times %j", (lasts, version, times) => {
    const desk = deskWith(undefined, { version });
    desk.accept("createGame", {
      question: "Rain?",
      category: "real",
      outcomes: ["Yes", "No"],
      pricing: {},
      ...times,
    });
    expect(lifetimeIn(desk)).toBe(lasts);
  });

  test("lasts until the kick-off of a match that takes bets in play", () => {
    expect(lifetimeIn(open())).toBe(HOUR);
  });

  test("lasts that day if the book has nothing of what it watches", () => {
    expect(lifetimeIn(deskWith(), { fixtureIds: [9], gameIds: [9] })).toBe(DAY);
  });
});
