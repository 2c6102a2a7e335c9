// @module-tag feature
// Which subject a failure is blamed on, and which failures make the book leave a kind of work alone.

import { describe, expect, test } from "vitest";
import { workOn } from "../../src/kernel/apply/failed-work.ts";
import {
  customerFailsOften,
  isResting,
  REST_MS,
  typeFailsOften,
} from "../../src/features/freezes/failing-often.ts";
import type { Freeze } from "../../src/features/freezes/freeze.ts";
import { subjectOfFailure, SYSTEM, unixMillis } from "../../src/index.ts";
import { internals } from "../../src/invariants.ts";
import { setFault } from "../../src/set-fault.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { command, Desk, deskWith, GIFT, KICK_OFF, match, prices, reason, RESULT } from "../contract/desk.ts";
import { ALICE, DAY, paced, START } from "../fixtures.ts";
import { finish, fundedDesk, place } from "../multiples/multiples-desk.ts";
import { ask, named } from "../restores/restore-desk.ts";
import { freeze } from "./freeze.ts";

const REQUEST = { kind: "request" };
const withdrawable = ({ book }: Desk) => book.account(ALICE)?.withdrawable;

function thrownBy(work: () => unknown): unknown {
  try {
    work();
  } catch (error) {
    return error;
  }
  return undefined;
}

describe("a failure", () => {
  test("in a market's deadline is blamed on its match", () => {
    const desk = fundedDesk(1, new Desk());
    setFault(desk.book, () => {
      throw new Error("A bug");
    });
    expect(subjectOfFailure(thrownBy(() => desk.tick(KICK_OFF)))).toEqual({ kind: "match", id: 1 });
  });

  test.each<[string, () => unknown, object]>([
    ["an error", () => new Error("A bug"), { kind: "multiple", id: 2 }],
    ["a text", () => "A bug", REQUEST],
  ])(
    "that throws %s in nested work is passed on, and only an error names the innermost subject",
    (_, make, subject) => {
      const thrown = make();
      const state = internals(new Desk().book);
      const inner = () =>
        workOn(state, { kind: "multiple", id: 2 }, () => {
          throw thrown;
        });
      expect(thrownBy(() => workOn(state, { kind: "match", id: 1 }, inner))).toBe(thrown);
      expect(subjectOfFailure(thrown)).toEqual(subject);
    },
  );

  test("in a question freezes what that market has paid, which a feed of the same number does not", () => {
    const desk = deskWith();
    const pricing = { odds: prices(1.5, 2.5) };
    desk.accept("createGame", { question: "Rain?", category: "real", outcomes: ["Yes", "No"], pricing });
    desk.place(1, 1, 100);
    desk.accept("closeGame", { gameId: 1 });
    desk.accept("settleGame", { gameId: 1, winner: "opt1" });
    freeze(desk, { kind: "feed", id: 1 });
    expect([withdrawable(desk), desk.book.isPayoutFrozen(9)]).toEqual([GIFT + 50, false]);
    freeze(desk, REQUEST, command("resettleGame", { gameId: 1, winner: "opt2", reason }));
    expect(withdrawable(desk)).toBe(GIFT - 100);
  });

  test("in an archived market is frozen and released without a file", () => {
    const desk = fundedDesk(1, new ArchivingDesk());
    finish(desk, 1, 1, 0);
    desk.policy = { rows: 1 };
    desk.age(40);
    desk.files.byHash.clear();
    const index = freeze(desk, REQUEST, command("voidGame", { gameId: 1, reason }));
    expect(desk.accept("releaseFreeze", { index, reason }).changed).toBe(true);
  });
});

test("a frozen task is left undone", () => {
  const desk = deskWith(match([RESULT]));
  paced(desk.book, 0, 1);
  desk.place(1, 1, 100);
  finish(desk, 1, 1, 0);
  freeze(desk, { kind: "task", task: "settlements" });
  desk.accept("expire", { actor: "system" });
  expect([...desk.book.club.beingPaid()]).toEqual([1]);
});

test("a corrected multiple's whole payout is frozen only while multiples rest", () => {
  const desk = fundedDesk(2);
  place(desk, 100, [
    [1, 1],
    [4, 1],
  ]);
  for (const fixtureId of [1, 2]) finish(desk, fixtureId, 1, 0);
  const before = withdrawable(desk)!;
  desk.accept("resettleGame", { gameId: 1, grades: ["halfWon", "halfLost", "halfLost"], reason });
  for (let id = 11; id <= 15; id++) freeze(desk, { kind: "multiple", id });
  expect(withdrawable(desk)).toBe(before - 100);
  freeze(desk, { kind: "multiple", id: 16 });
  expect(withdrawable(desk)).toBe(before - 400);
});

test("after six failures payments rest for a minute, which matches never do", () => {
  const desk = named(deskWith(match([RESULT])));
  const paymentId = ask(desk, "deposit");
  desk.now += 100 * DAY;
  for (let id = 11; id <= 16; id++) freeze(desk, { kind: "payment", id });
  desk.tick(desk.now + REST_MS - 1);
  expect([desk.book.payment(paymentId)?.state, desk.game(1).status]).toEqual(["requested", "closed"]);
  desk.tick(desk.now + 1);
  expect(desk.book.payment(paymentId)?.state).toBe("failed");
});

describe("failures", () => {
  /** So many ticks have failed on a payment each, unless `more` says otherwise. */
  function failures(length: number, more: Partial<Freeze> = {}): Freeze[] {
    const tick = { at: unixMillis(START), command: "expire", actor: SYSTEM } as const;
    return Array.from({ length }, (_, id) => ({
      ...tick,
      index: id,
      subject: { kind: "payment", id },
      ...more,
    }));
  }

  function tableOf(list: Freeze[]) {
    const { freezes } = internals(new Desk().book);
    freezes.replace(list);
    return freezes;
  }

  test.each<Partial<Freeze>>([
    { command: "failPayment" },
    { subject: { kind: "multiple", id: 1 } },
    { isUntried: true },
  ])("with %j give payments no rest", (more) => {
    expect(isResting(tableOf(failures(6, more)), "payment", START)).toBe(false);
  });

  test.each([
    ["deposit", true],
    ["askApproval", false],
    ["stopPayouts", false],
  ] as const)("of %s count against their sender: %s", (type, counts) => {
    expect(customerFailsOften(tableOf(failures(2, { command: type })), SYSTEM, START)).toBe(counts);
  });

  test("that fill the list stop each command that has failed once, but neither the stop of payouts nor a deadline", () => {
    const desk = new Desk();
    desk.accept("putFixture", match([RESULT]));
    const { freezes } = internals(desk.book);
    const types = ["deposit", "stopPayouts"] as const;
    freezes.replace([...failures(500), ...types.flatMap((type) => failures(1, { command: type }))]);
    expect(types.map((type) => typeFailsOften(freezes, type, START))).toEqual([true, false]);
    desk.tick(KICK_OFF);
    expect([isResting(freezes, "multiple", KICK_OFF), desk.game(1).status]).toEqual([true, "closed"]);
  });
});
