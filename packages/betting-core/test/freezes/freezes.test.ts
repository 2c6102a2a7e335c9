// @module-tag feature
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
import { A, B, name } from "../restores/restore-desk.ts";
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
const dayLimit = (day: number, actor = "alice") => ({ actor, limits: { ...NO_LIMITS, stake: { day } } });
const release = (desk: Desk, index: number) => desk.accept("releaseFreeze", { index, reason }).changed;

describe("a frozen match", () => {
  it("is left alone by a restore, which suspends the other match", () => {
    const desk = twoMatches();
    name(desk, A);
    setAside(desk, TICK, { kind: "match", id: 1 });
    name(desk, B, HOUR);
    expect(desk.book.restores()).toMatchObject([{ suspended: 1 }]);
  });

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

  it("keeps what a part of an open bet was cashed out for", () => {
    const desk = twoMatches();
    desk.place(1, 1, 1_000);
    desk.accept("cashOut", { actor: "alice", betId: 1, stake: 500, price: 1, accept: "any" });
    const { price } = desk.bet(1).cashOuts![0]!;
    const before = withdrawable(desk)!;
    setAside(desk, TICK, { kind: "match", id: 1 });
    expect([before, withdrawable(desk)]).toEqual([GIFT - 1_000 + price, GIFT - 1_000]);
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

describe("a multiple cannot be cashed out on news that the book has not followed", () => {
  function answerAfter(freeze: (desk: Desk) => void): string {
    const desk = fundedDesk(2);
    desk.accept("putFixture", numberedMatch(3, undefined, { startsAt: KICK_OFF + DAY }));
    place(desk, 1_000, [
      [1, 1],
      [7, 1],
    ]);
    freeze(desk);
    return desk.answer("cashOutMultiple", { actor: "alice", multipleId: 1, price: 1, accept: "any" });
  }

  it("with a leg on a frozen match, also just after the release", () => {
    const freeze = (id: number) => (desk: Desk) => setAside(desk, TICK, { kind: "match", id });
    const answers = [freeze(2), freeze(1), (desk: Desk) => release(desk, freeze(1)(desk))].map(answerAfter);
    expect(answers.map((answer) => answer === "accepted")).toEqual([true, false, false]);
  });

  it("with a lost leg, while ticks leave multiples alone", () => {
    const ending = (score: [number, number]) => (desk: Desk) => {
      desk.now = KICK_OFF;
      for (let id = 11; id <= 16; id++) setAside(desk, TICK, { kind: "multiple", id });
      desk.record({ state: "final", score }, { fixtureId: 1 });
    };
    const answers = [ending([1, 0]), ending([0, 1])].map(answerAfter);
    expect(answers.map((answer) => answer === "accepted")).toEqual([true, false]);
  });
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

  it("a frozen customer who gives up is told that a kept self-exclusion waits, and then that it was done", () => {
    const desk = twoMatches();
    const limits = { ...NO_LIMITS, excludedUntil: desk.now + 30 * DAY };
    const index = setAside(desk, command("setLimits", { actor: "alice", key: "kept-key", limits }));
    const giveUp = (requestKey: string) =>
      desk.accept("giveUpRequest", { actor: "alice", requestKey, sentAt: desk.now }).request.status;
    expect([giveUp("kept-key"), giveUp("lost-key")]).toEqual(["waiting", "rejected"]);
    const releasing = command("releaseFreeze", { key: "release-key", index, reason });
    expect([desk.apply(releasing).replayed, desk.apply(releasing).replayed]).toEqual([false, true]);
    expect([bet(desk, 1), giveUp("kept-key")]).toEqual(["excluded", "accepted"]);
  });

  it("a self-exclusion is not lost behind a limit that has failed", () => {
    const desk = twoMatches();
    setAside(desk, command("setLimits", dayLimit(5_000)));
    const limits = { ...NO_LIMITS, excludedUntil: desk.now + 30 * DAY };
    expect(desk.answer("setLimits", { actor: "alice", limits })).toBe("set_aside");
    for (const { index } of desk.book.freezes()) release(desk, index);
    expect(bet(desk, 1)).toBe("excluded");
  });

  it("a release does not loosen a limit that was lowered meanwhile", () => {
    const desk = twoMatches();
    const index = setAside(desk, command("setLimits", dayLimit(5_000)), { kind: "task", task: "history" });
    desk.accept("setLimits", dayLimit(100));
    release(desk, index);
    expect(desk.accept("setLimits", dayLimit(100)).changed).toBe(false);
  });

  it("a match stops when its news is refused because that rule keeps failing", () => {
    const desk = twoMatches();
    const voiding = (gameId: number) => ({ gameId, reason });
    for (let other = 11; other <= 15; other++) setAside(desk, command("voidGame", voiding(other)));
    expect(desk.answer("voidGame", voiding(2))).toBe("accepted");
    setAside(desk, command("voidGame", voiding(16)));
    expect([desk.answer("voidGame", voiding(1)), bet(desk, 1)]).toEqual(["set_aside", "frozen"]);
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

  it("after six failed limits, the next ones stop their customers without running the rule", () => {
    const desk = twoMatches();
    for (let user = 0; user < 6; user++) setAside(desk, command("setLimits", dayLimit(100, `user-${user}`)));
    const answers = [100, 100, 99, 98, 97, 96].map((day) => desk.answer("setLimits", dayLimit(day)));
    expect(answers).toEqual([...Array.from({ length: 5 }, () => "set_aside"), "frozen"]);
    expect([bet(desk, 1), bet(desk, 1, { actor: "bob" })]).toEqual(["frozen", "accepted"]);
    const untried = desk.book.freezes().filter(({ isUntried }) => isUntried);
    expect(untried).toHaveLength(4);
    for (const { index } of untried) release(desk, index);
    desk.now += HOUR;
    expect(desk.accept("setLimits", dayLimit(97)).changed).toBe(false);
  });

  it("after six failed multiples, the others wait for a minute, and keep their payouts in the book", () => {
    const desk = fundedDesk(2);
    place(desk, 1_000, [
      [1, 1],
      [4, 1],
    ]);
    desk.now = KICK_OFF;
    for (const fixture of [1, 2]) finish(desk, fixture, 1, 0);
    const before = withdrawable(desk)!;
    const { payout } = multiple(desk, 1);
    for (let id = 11; id <= 16; id++) setAside(desk, TICK, { kind: "multiple", id });
    desk.record({ state: "final", score: [0, 1] }, { fixtureId: 1, reason });
    expect(withdrawable(desk)).toBeLessThanOrEqual(before - payout!);
    const statusAfter = (ms: number) => {
      desk.tick(KICK_OFF + ms);
      return multiple(desk, 1).status;
    };
    expect([statusAfter(59_999), statusAfter(60_000)]).toEqual(["won", "lost"]);
  });

  it("releases that come too early are noted once", () => {
    const desk = twoMatches();
    const index = setAside(desk, TICK, { kind: "match", id: 1 });
    for (let tries = 0; tries < 3; tries++) setAside(desk, command("releaseFreeze", { index, reason }));
    expect(desk.book.freezes()).toHaveLength(2);
    desk.accept("voidGame", { gameId: 2, reason });
    release(desk, index);
    expect(desk.book.freezes()).toEqual([]);
  });

  it("an approval that has failed is tried again after a minute, since the release may need it", () => {
    const desk = twoMatches();
    const step = { id: 1, askedIndex: 1, step: "approve" } as const;
    setAside(desk, command("decideApproval", step));
    const answerAfter = (ms: number) => {
      desk.now += ms;
      return desk.answer("decideApproval", step);
    };
    expect([answerAfter(59_999), answerAfter(1)]).toEqual(["set_aside", "request_gone"]);
  });

  it("the list ends at 500 subjects, and bets stop until one is released", () => {
    const desk = twoMatches();
    const limit = (user: number) => dayLimit(100, `user-${user}`);
    const first = setAside(desk, command("setLimits", limit(1)));
    for (let user = 2; user <= 6; user++) setAside(desk, command("setLimits", limit(user)));
    for (let user = 7; user < 500; user++) desk.answer("setLimits", limit(user));
    expect([bet(desk, 1), desk.answer("setLimits", limit(500))]).toEqual(["accepted", "set_aside"]);
    expect([bet(desk, 1), desk.answer("setLimits", limit(501))]).toEqual(["frozen", "frozen"]);
    expect(desk.book.freezes()).toHaveLength(500);
    release(desk, first);
    expect(bet(desk, 1)).toBe("accepted");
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
