// What a freeze stops, what it never stops, and what its release does.

import { describe, expect, it } from "vitest";
import { type Command, type FailedWork, type MoneyCount, userId } from "../../src/index.ts";
import { internals } from "../../src/invariants.ts";
import {
  answerOf,
  command,
  Desk,
  deskWith,
  GIFT,
  KICK_OFF,
  match,
  NO_LIMITS,
  reason,
  RESULT,
} from "../contract/desk.ts";
import { DAY, HOUR } from "../fixtures.ts";
import { finish, fundedDesk, multiple, numberedMatch, payAll, place } from "../multiples/multiples-desk.ts";
import { entryAfter } from "./played-log.ts";

const TICK = command("expire", { actor: "system" });

/** @returns the freeze's number */
function setAside(desk: Desk, sent: Command, work: object = { kind: "request" }): number {
  return desk.book.setAside(sent, entryAfter(desk.book, desk.now), work as FailedWork).commandIndex;
}

function twoMatches(): Desk {
  const desk = deskWith(match([RESULT]));
  desk.accept("putFixture", match([RESULT], { ref: "other", participants: ["Leeds", "Derby"] }));
  return desk;
}

const bet = (desk: Desk, game: number, more = {}) => desk.answer("placeBet", desk.slip(game, 1, 1_000, more));
const withdraw = (desk: Desk, amount: number, actor = "alice") => desk.answer("withdraw", { actor, amount });
const withdrawable = (desk: Desk) => desk.book.account(userId("alice"))?.withdrawable;
const release = (desk: Desk, index: number) => desk.accept("releaseFreeze", { index, reason }).changed;

describe("a frozen match", () => {
  it("takes no bet and no result, while another match goes on", () => {
    const desk = twoMatches();
    desk.place(1, 1, 1_000);
    const index = setAside(desk, TICK, { kind: "match", id: 1 });
    expect([bet(desk, 1, { key: "again-later" }), bet(desk, 2)]).toEqual(["frozen", "accepted"]);
    expect([desk.game(1).status, desk.bet(1).underReview, desk.bet(2).underReview]).toEqual([
      "suspended",
      true,
      undefined,
    ]);
    expect(desk.answer("voidGame", { gameId: 1, reason })).toBe("frozen");
    expect([release(desk, index), release(desk, index)]).toEqual([true, false]);
    expect(desk.game(1).status).toBe("suspended");
    desk.accept("resumeGame", { gameId: 1 });
    expect(bet(desk, 1, { key: "again-later" })).toBe("accepted");
  });

  it("is passed by when it is due to close, and closes after the release", () => {
    const desk = twoMatches();
    const index = setAside(desk, TICK, { kind: "match", id: 1 });
    desk.tick(KICK_OFF);
    expect([desk.game(1).status, desk.game(2).status, desk.tick(KICK_OFF)]).toEqual([
      "suspended",
      "closed",
      [],
    ]);
    release(desk, index);
    desk.tick(KICK_OFF);
    expect(desk.game(1).status).toBe("closed");
  });

  it("keeps what it has paid in the book, to the cent", () => {
    const desk = twoMatches();
    desk.place(1, 1, 1_000);
    desk.record({ state: "final", score: [1, 0] });
    const index = setAside(desk, command("resettleGame", { gameId: 1, winner: "opt3", reason }));
    expect([withdrawable(desk), withdraw(desk, GIFT - 999)]).toEqual([GIFT - 1_000, "insufficient_balance"]);
    expect(withdraw(desk, GIFT - 1_000)).toBe("accepted");
    release(desk, index);
    expect(withdrawable(desk)).toBe(2_000);
  });

  it("can still be suspended and closed", () => {
    const desk = twoMatches();
    setAside(desk, TICK, { kind: "match", id: 1 });
    expect(desk.answer("changeFixture", { fixtureId: 1, to: "suspended" })).toBe("accepted");
    expect(desk.answer("changeFixture", { fixtureId: 1, to: "open" })).toBe("frozen");
    expect(desk.answer("closeGame", { gameId: 1 })).toBe("accepted");
  });

  it("is the subject of a seed that fails to be revealed", () => {
    const desk = twoMatches();
    setAside(desk, command("revealSeed", { gameId: 2, seed: "ab".repeat(32) }));
    expect(desk.book.freezes().map(({ subject }) => subject)).toEqual([{ kind: "match", id: 2 }]);
  });
});

it("a frozen multiple misses its results, and is paid when it is released", () => {
  const desk = fundedDesk(2);
  const legs: [number, number][] = [
    [1, 1],
    [4, 1],
  ];
  place(desk, 1_000, legs);
  place(desk, 1_000, legs);
  const index = setAside(desk, TICK, { kind: "multiple", id: 1 });
  desk.accept("putFixture", numberedMatch(3));
  desk.now = KICK_OFF;
  for (const fixture of [1, 2]) finish(desk, fixture, 1, 0);
  payAll(desk);
  expect([multiple(desk, 1), multiple(desk, 2)]).toMatchObject([
    { status: "open", underReview: true },
    { status: "won" },
  ]);
  expect(desk.answer("voidMultiple", { multipleId: 1, reason })).toBe("frozen");
  desk.now += 20 * DAY;
  release(desk, index);
  expect(multiple(desk, 1)).toMatchObject({ status: "won", payout: multiple(desk, 2).payout });
});

describe("a freeze never fails open", () => {
  it("a self-exclusion that is set aside stops its customer, and the release carries it out", () => {
    const desk = twoMatches();
    const excludedUntil = desk.now + 30 * DAY;
    const index = setAside(
      desk,
      command("setLimits", { actor: "alice", limits: { ...NO_LIMITS, excludedUntil } }),
    );
    expect([bet(desk, 1), bet(desk, 1, { actor: "bob" })]).toEqual(["frozen", "accepted"]);
    release(desk, index);
    expect(bet(desk, 1)).toBe("excluded");
  });

  it("a failed change of rules stops bets and payouts, but no deposit, limit or result", () => {
    const desk = twoMatches();
    const index = setAside(desk, command("setRules", { shareBp: 5_000, reason }));
    expect([bet(desk, 1), withdraw(desk, 1)]).toEqual(["frozen", "frozen"]);
    desk.accept("deposit", { actor: "alice", amount: 100 });
    desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, stake: { day: 5_000 } } });
    desk.accept("voidGame", { gameId: 2, reason });
    release(desk, index);
    expect([bet(desk, 1), withdraw(desk, 1)]).toEqual(["accepted", "accepted"]);
  });

  it("a frozen customer can still exclude themselves", () => {
    const desk = twoMatches();
    setAside(desk, command("deposit", { actor: "alice", amount: 100 }));
    expect(withdraw(desk, 1)).toBe("frozen");
    desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, excludedUntil: desk.now + DAY } });
  });
});

describe("nobody can cause rebuild after rebuild", () => {
  it("a repeat is refused, with its key or another", () => {
    const desk = twoMatches();
    const sent = (key: string) => command("placeBet", desk.slip(1, 1, 1_000, { key }));
    setAside(desk, sent("first-key"));
    expect([sent("first-key"), sent("other-key")].map((each) => answerOf(desk.apply(each)))).toEqual([
      "set_aside",
      "set_aside",
    ]);
  });

  it("a user's second failure refuses their requests for an hour", () => {
    const desk = twoMatches();
    const deposit = () => desk.answer("deposit", { actor: "alice", amount: 100 });
    const fail = (gameId: number) => setAside(desk, command("placeBet", desk.slip(gameId, 1, 1_000)));
    const answers = [fail(1) && deposit(), fail(2) && deposit()];
    desk.now += HOUR - 1;
    answers.push(deposit());
    desk.now += 1;
    expect([...answers, deposit()]).toEqual(["accepted", "frozen", "frozen", "accepted"]);
  });

  it("the sixth failure of one kind of request refuses that kind for everybody", () => {
    const desk = twoMatches();
    const answers = Array.from({ length: 6 }, (_, user) => {
      setAside(desk, command("deposit", { actor: `user-${user}`, amount: 100 }));
      return desk.answer("deposit", { actor: "bob", amount: 100 });
    });
    expect([...answers.slice(4), bet(desk, 1)]).toEqual(["accepted", "frozen", "accepted"]);
  });
});

it("a book before version 5 sets nothing aside", () => {
  const { book } = deskWith(undefined, { version: 4 });
  const entry = { ...entryAfter(book, book.at), version: 4 };
  expect(() => book.setAside(TICK, entry, { kind: "request" })).toThrow(
    /version 4 cannot set an entry aside/,
  );
});

describe("the count of the money", () => {
  function resultOf(count: MoneyCount): string | undefined {
    for (;;) {
      const step = count.next();
      if (step.done) return step.value;
    }
  }

  function bettingDesk(): Desk {
    const desk = new Desk();
    desk.accept("putFixture", match([RESULT]));
    desk.place(1, 1, 1_000);
    return desk;
  }

  it("is that of the moment when it began", () => {
    const desk = bettingDesk();
    const count = desk.book.countMoney();
    desk.place(1, 2, 500, "bob");
    desk.record({ state: "final", score: [1, 0] });
    expect([resultOf(count), resultOf(desk.book.countMoney())]).toEqual([undefined, undefined]);
  });

  it.each([
    [
      "a balance",
      /accounts hold 999001, but the book's total is 999000/,
      (state) => state.accounts.balance.set(1, 999_001),
    ],
    [
      "a market",
      /open markets and multiples hold/,
      (state) => Object.assign(state.games.get(1)!, { totalStaked: 999 }),
    ],
    ["the house's money", /has come in and not gone out/, (state) => (state.counters.house += 1)],
  ] satisfies [string, RegExp, (state: ReturnType<typeof internals>) => unknown][])(
    "finds one wrong cent in %s",
    (_where, words, damage) => {
      const { book } = bettingDesk();
      damage(internals(book));
      expect(resultOf(book.countMoney())).toMatch(words);
    },
  );

  it("stops payouts and no bet", () => {
    const desk = twoMatches();
    const stop = () => desk.accept("stopPayouts", { reason }).changed;
    expect([stop(), stop(), withdraw(desk, 1), bet(desk, 1)]).toEqual([true, false, "frozen", "accepted"]);
    release(desk, desk.book.freezes()[0]!.index);
    expect(withdraw(desk, 1)).toBe("accepted");
  });
});
