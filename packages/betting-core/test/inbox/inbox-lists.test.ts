// Late bets, customers who wait to be verified, and the decisions that customers are told of.

import { describe, expect, test } from "vitest";
import { type Desk, deskWith, reason, RESULT } from "../contract/desk.ts";
import { firstHalf, inPlay } from "../contract/live-desk.ts";
import { DAY, START } from "../fixtures.ts";
import { numberedMatch } from "../multiples/multiples-desk.ts";
import { ask, named } from "../restores/restore-desk.ts";

const verify = (desk: Desk, verified: boolean, userId = "alice") =>
  desk.accept("setTerms", { userId, verified, reason });

describe("late bets", () => {
  const lateIn = ({ book }: Desk, most = 9) => book.inbox.lateBets(book.at, most);

  test("are listed for as many matches as asked for, which start at most a day ahead", () => {
    const desk = deskWith();
    for (const [at, ahead] of [1, DAY, DAY + 1].entries()) {
      const fixtureId = at + 1;
      desk.accept(
        "putFixture",
        numberedMatch(fixtureId, [RESULT], { inPlay: true, startsAt: START + ahead }),
      );
      desk.place(fixtureId, 1, 100);
      desk.accept("setLive", { ...firstHalf([1, 0]), fixtureId });
    }
    expect([1, 9].map((most) => lateIn(desk, most).map(({ fixtureId }) => fixtureId))).toEqual([[1], [1, 2]]);
  });

  test("are counted up to 1000", () => {
    const desk = inPlay([RESULT], { delayMs: 0 });
    const slip = desk.slip(1, 1, 10);
    for (let count = 0; count <= 1_000; count++) desk.accept("placeBet", slip);
    desk.accept("setLive", firstHalf([1, 0]));
    expect(lateIn(desk)).toMatchObject([{ count: 1_000 }]);
  });

  test("include no bet that still waits", () => {
    const desk = inPlay([RESULT], { delayMs: 5_000 });
    expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe("waiting");
    desk.accept("setLive", firstHalf([1, 0]));
    expect(lateIn(desk)).toEqual([]);
  });

  test("are passed once, and an earlier time takes nothing back", () => {
    const desk = inPlay([RESULT]);
    const pass = (until: number) => desk.accept("passLateBets", { fixtureId: 1, until }).changed;
    expect([START, START, START - 1, START + 1].map(pass)).toEqual([true, false, false, true]);
  });
});

test("under verifiedOnly, the customers on whom nobody has decided are listed, newest first", () => {
  const desk = deskWith();
  const { inbox } = desk.book;
  for (const actor of ["ann", "bob", "cyd", "dan", "staff"]) desk.accept("openAccount", { actor });
  verify(desk, true, "bob");
  verify(desk, false, "cyd");
  expect(inbox.unverified(9)).toEqual([]);
  desk.accept("setRules", { verifiedOnly: true, reason });
  expect(inbox.unverified(9, new Set(["staff"])).map(({ userId }) => userId)).toEqual(["dan", "ann"]);
  expect(inbox.unverified(1)).toEqual([{ userId: "staff", openedAt: START }]);
});

test("the customers next to a whole block of verified ones are listed", () => {
  const desk = deskWith();
  desk.accept("setRules", { verifiedOnly: true, reason });
  for (let number = 1; number <= 384; number++) {
    desk.accept("openAccount", { actor: `${number}` });
    if (number !== 127 && number !== 256) verify(desk, true, `${number}`);
  }
  verify(desk, false, "257");
  expect(desk.book.inbox.unverified(9).map(({ userId }) => userId)).toEqual(["256", "127"]);
});

describe("the decisions", () => {
  test("include each change of a verification, and no other terms", () => {
    const desk = named();
    verify(desk, true);
    desk.accept("setTerms", { userId: "alice", stakeMax: 5, reason });
    verify(desk, false);
    expect(desk.book.inbox.decisions(0, 0)).toMatchObject([
      { userId: "alice", at: START, kind: "verified" },
      { userId: "alice", at: START, kind: "notVerified" },
    ]);
  });

  test("include the end of each withdrawal that a customer asked for, and no other payment", () => {
    const desk = named();
    desk.accept("confirmPayment", { paymentId: ask(desk, "deposit"), reference: "a" });
    desk.accept("enterPayment", { userId: "alice", kind: "withdrawal", amount: 5, reference: "b" });
    desk.accept("confirmPayment", { paymentId: ask(desk, "withdrawal", 200), reference: "c" });
    desk.accept("failPayment", { paymentId: ask(desk, "withdrawal", 300), reason });
    expect(desk.book.inbox.decisions(0, 0)).toMatchObject([
      { kind: "withdrawalPaid", amount: 200 },
      { kind: "withdrawalFailed", amount: 300 },
    ]);
  });

  test("come 100 at a time, from a time on or after an id", () => {
    const desk = named();
    const { inbox } = desk.book;
    for (; desk.now <= START + 101; desk.now++) verify(desk, desk.now % 2 === 0);
    const page = inbox.decisions(START + 1, 0);
    expect([page.length, page[0]?.at]).toEqual([100, START + 1]);
    expect(inbox.decisions(0, page.at(-1)!.id)).toMatchObject([{ at: START + 101 }]);
  });
});
