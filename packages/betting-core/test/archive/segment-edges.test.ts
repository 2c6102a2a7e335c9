// @module-tag long
// What a segment takes, to the row and to the millisecond, and which reports store it.

import { describe, expect, test } from "vitest";
import { betId, gameId, restoreBook } from "../../src/index.ts";
import { internals } from "../../src/invariants.ts";
import { answerOf, command, GIFT, KICK_OFF, match, reason, RESULT } from "../contract/desk.ts";
import { ALICE, DAY, paced, START } from "../fixtures.ts";
import { freeze } from "../freezes/freeze.ts";
import { entryAfter } from "../freezes/played-log.ts";
import { finish, fundedDesk, place } from "../multiples/multiples-desk.ts";
import { alice } from "../rules/edges.ts";
import { ArchivingDesk } from "./archiving-desk.ts";

/** Alice has a bet on game 1, and a row is old from the next millisecond on. */
function open(rows = 1): ArchivingDesk {
  const desk = fundedDesk(2, new ArchivingDesk());
  desk.policy = { rows, ageMs: 0 };
  desk.now++;
  desk.place(1, 1, 100);
  return desk;
}

function draftOf(desk: ArchivingDesk) {
  desk.now += 400 * DAY;
  desk.accept("expire", { actor: "system" });
  return desk.book.archive.next(desk.policy)!;
}

function failPayments(desk: ArchivingDesk, count: number): void {
  desk.accept("setRules", { payments: "cashier", reason });
  for (let made = 0; made < count; made++) {
    const { payment } = desk.accept("requestPayment", { actor: `m${made}`, kind: "deposit", amount: 1 });
    desk.accept("failPayment", { paymentId: payment.id, reason });
  }
}

const atRest = ({ book }: ArchivingDesk, fixtureId = 1) => book.archive.gamesAtRest({ fixtureId });

describe("a segment", () => {
  test("takes no ledger row of its own millisecond", () => {
    const desk = open();
    desk.age(0);
    expect(desk.book.archive.segments.at(-1)).toMatchObject({ ledger: 0, at: desk.now });
  });

  test("is not due for one old payment", () => {
    const desk = open(1_024);
    failPayments(desk, 1);
    expect(draftOf(desk)).toBeUndefined();
  });

  test("ends at the time of the last row before a pending settlement", () => {
    const desk = open(8);
    paced(desk.book, 0);
    finish(desk, 1, 1, 0);
    desk.storeNext();
    expect(desk.book.archive.segments).toMatchObject([{ ledger: 2, at: START + 1 }]);
  });

  test.each([
    [257, 2],
    [258, 1],
  ])("of 129 rows, whose first game has %i bets, takes %i games", (bets, games) => {
    const desk = open(129);
    for (let bet = 1; bet < bets; bet++) desk.place(1, 1, 10);
    finish(desk, 1, 1, 0);
    desk.now++;
    for (let row = 0; row < 129; row++) desk.accept("deposit", { ...alice, amount: 1 });
    desk.age(1);
    expect(desk.book.archive.segments.find((each) => each.games > 0)?.games).toBe(games);
  });

  test("counts a bet with corrected odds once towards the gift that must be staked in version 2", async () => {
    const desk = new ArchivingDesk({ rules: { welcome: { amount: GIFT, stakeFirst: true } } }, 2);
    desk.policy = { rows: 1, ageMs: 0 };
    desk.accept("putFixture", match([RESULT]));
    desk.place(1, 1, 100);
    desk.accept("voidBet", { betId: 1, odds: 15_000, reason });
    finish(desk, 1, 1, 0);
    const before = desk.book.account(ALICE);
    desk.age(1);
    const copy = await restoreBook(desk.book.snapshot().encode(), { archive: desk.files });
    expect(copy.account(ALICE)).toEqual(before);
  });

  test("that is forgotten is not read from the cache", () => {
    const desk = open();
    finish(desk, 1, 1, 0);
    desk.age(1);
    desk.age(800);
    desk.bet(1);
    desk.book.apply(
      command("forgetArchive", { before: START + 400 * DAY, reason }),
      entryAfter(desk.book, desk.now),
    );
    expect(() => desk.book.bet(betId(1))).toThrow(/deleted/);
  });
});

describe("a game", () => {
  test.each<[string, (desk: ArchivingDesk) => unknown]>([
    [
      "void",
      (desk) => {
        desk.now++;
        desk.accept("voidGame", { gameId: 1, reason });
        desk.accept("recordFacts", { fixtureId: 1, facts: { state: "abandoned" } });
      },
    ],
    [
      "result",
      (desk) => {
        desk.tick(KICK_OFF);
        desk.now++;
        finish(desk, 1, 1, 0);
      },
    ],
    [
      "last voided bet",
      (desk) => {
        finish(desk, 1, 1, 0);
        desk.now++;
        desk.accept("voidBet", { betId: 1, reason });
      },
    ],
    [
      "recall",
      (desk) => {
        finish(desk, 1, 1, 0);
        desk.age(1);
        for (const part of desk.book.archive.recall(gameId(1))) if (part !== undefined) desk.log(part);
      },
    ],
  ])("leaves only with a segment that ends after its %s", (_, change) => {
    const desk = open();
    change(desk);
    desk.age(0);
    expect(atRest(desk)).not.toContain(1);
    desk.now++;
    desk.age(0);
    expect(atRest(desk)).toContain(1);
  });

  test("stays while its match is frozen", () => {
    const desk = open();
    for (const fixtureId of [1, 2]) finish(desk, fixtureId, 1, 0);
    freeze(desk, { kind: "match", id: 1 });
    desk.age(1);
    expect([atRest(desk, 1), atRest(desk, 2)]).toEqual([[], [4, 5, 6]]);
  });
});

test("a frozen payment stays in memory, and so does a frozen multiple with its games", () => {
  const desk = open();
  for (const game of [1, 2])
    place(desk, 100, [
      [game, 1],
      [4, 1],
    ]);
  failPayments(desk, 3);
  for (const fixtureId of [1, 2]) finish(desk, fixtureId, 1, 0);
  for (const id of [2, 99]) freeze(desk, { kind: "multiple", id });
  freeze(desk, { kind: "payment", id: 3 });
  desk.age(400);
  const { multiples, payments } = internals(desk.book);
  const left = [multiples, payments].map((table) => [1, 2, 3].filter((id) => table.isArchived(id)));
  expect([...left, atRest(desk)]).toEqual([[1], [1, 2], [1, 3]]);
});

describe("a report", () => {
  test.each([
    ["of the only voter", {}, 1],
    ["of half of the voters", { voters: ["a", "b"] }, 0],
    ["of another plan", { plan: "other" }, 0],
    ["of the most rows, which the book lacks", { rows: 16_384 }, 0],
  ])("%s is accepted: %j stores %i segments", (_, fields, segments) => {
    const desk = open();
    const report = draftOf(desk).stored({ hash: "file", node: "a", voters: ["a"] });
    expect(answerOf(desk.log({ ...report, ...fields }))).toBe("accepted");
    expect(desk.book.archive.segments).toHaveLength(segments);
  });

  test("leaves a replica that has not written the file with the same history", () => {
    const [writer, other] = [open(2), open(2)];
    writer.onEntry = (sent) => {
      other.now = writer.now;
      other.log(sent);
    };
    writer.age(1);
    expect(internals(other.book).history.hashed).toBeGreaterThan(0);
    for (const [hash, blocks] of writer.files.byHash) other.files.byHash.set(hash, blocks);
    expect(other.book.history.root()).toEqual(writer.book.history.root());
  });
});

describe("the blocks of a draft", () => {
  test("are never empty, and end at any step once the segment is stored", () => {
    const desk = open(512);
    failPayments(desk, 64);
    const draft = draftOf(desk);
    const after = (count: number) => {
      const steps = draft.blocks();
      for (let step = 0; step < count; step++) steps.next();
      return steps;
    };
    const hashing = after(1);
    const sizes = Array.from(draft.blocks(), (block) => block?.length);
    const begun = [hashing, after(1), after(sizes.length - 1)];
    desk.storeNext();
    expect(sizes).not.toContain(0);
    expect(begun.map((steps) => steps.next().done)).toEqual([true, true, true]);
  });

  test("come without a pause if the history is hashed up to their last bet", () => {
    const desk = open(2);
    desk.book.history.root();
    expect([...draftOf(desk).blocks()]).not.toContain(undefined);
  });
});
