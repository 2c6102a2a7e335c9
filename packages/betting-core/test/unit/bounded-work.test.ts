// @module-tag long
// Work and memory that must not grow with what came before.

import { expect, test, vi } from "vitest";
import { CodecError, restoreBook, unixMillis, userId, verifySnapshot } from "../../src/index.ts";
import { encodeChunk, PAYLOAD_BYTES_MAX } from "../../src/kernel/snapshot/snapshot-chunk.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { type Desk, deskWith, KICK_OFF, market, match, prices, RESULT } from "../contract/desk.ts";
import { collect, DAY, HOUR, paced } from "../fixtures.ts";

/** Alice has a bet on each of 600 markets, whose results are in and whose rows are not written yet. */
function inTheMiddleOfPaying(): Desk {
  const desk = deskWith();
  paced(desk.book, 0, 1_000);
  const markets = Array.from({ length: 30 }, (_, at) => market("total", [1.9, 1.9], at + 0.5));
  for (let id = 1; id <= 20; id++) desk.accept("putFixture", match(markets, { ref: `match-${id}` }));
  for (let game = 1; game <= 600; game++) desk.place(game, 1 + (game % 2), 10);
  desk.now = KICK_OFF;
  for (let fixtureId = 1; fixtureId <= 20; fixtureId++)
    desk.accept("recordFacts", { fixtureId, facts: { state: "final", score: [2, 1] } });
  return desk;
}

test("a snapshot in the middle of many settlements can be read, in pieces or as an earlier release wrote it", async () => {
  const { book } = inTheMiddleOfPaying();
  const pieces = await collect(book.snapshot().encode());
  expect(Buffer.from(pieces[0]!).readUInt32LE(12)).toBeGreaterThan(65_536);
  expect(Math.max(...pieces.map(({ length }) => length))).toBe(65_536);
  await verifySnapshot(pieces);
  for (const bytes of [pieces, [Buffer.concat(pieces)]])
    expect((await restoreBook(bytes)).digest()).toBe(book.digest());
});

test("the writer refuses a chunk that the reader would refuse", () => {
  expect(() => encodeChunk(10, 1, 2, new Uint8Array(PAYLOAD_BYTES_MAX + 1))).toThrow(CodecError);
});

test("the check of a snapshot finds a changed byte, a missing chunk and a missing end", async () => {
  const chunks = await collect(
    deskWith(match([RESULT]))
      .book.snapshot()
      .encode(),
  );
  const changed = chunks.with(1, chunks[1]!.with(17, chunks[1]![17]! ^ 1));
  for (const damaged of [changed, chunks.toSpliced(1, 1), chunks.slice(0, -1), []])
    await expect(verifySnapshot(damaged)).rejects.toThrow(CodecError);
});

test("a statement has the same pages before and after the rows of many settlements are written", () => {
  const desk = inTheMiddleOfPaying();
  const pages = (): unknown[] => {
    const all = [desk.book.transactions(userId("alice"), { limit: 70 })];
    for (let cursor = all[0]!.nextCursor; cursor !== null; cursor = all.at(-1)!.nextCursor)
      all.push(desk.book.transactions(userId("alice"), { limit: 70, cursor }));
    return all;
  };
  const before = pages();
  expect(pages()).toEqual(before);
  while (desk.book.tickDue(unixMillis(desk.now))) desk.tick(desk.now);
  expect(pages()).toEqual(before);
});

/** Alice has 20 bets on each of 100 markets, and Bob has one bet. The results are in, and the first rows are written. */
function behindWithPaying(backlogMin?: number): Desk {
  const desk = deskWith();
  const { settlements } = stateOf.get(desk.book)!;
  settlements.pace = ({ isTick }) => (isTick ? 7 : 0);
  if (backlogMin !== undefined) settlements.backlogMin = backlogMin;
  const markets = Array.from({ length: 25 }, (_, at) => market("total", [1.9, 1.9], at / 4 + 0.5));
  for (let id = 1; id <= 4; id++) desk.accept("putFixture", match(markets, { ref: `match-${id}` }));
  for (let bet = 0; bet < 2_000; bet++) desk.place(1 + (bet % 100), 1 + (bet % 3 === 0 ? 1 : 0), 4);
  desk.accept("placeBet", { ...desk.slip(100, 1, 10), actor: "bob" });
  desk.now = KICK_OFF;
  for (let fixtureId = 1; fixtureId <= 4; fixtureId++)
    desk.accept("recordFacts", { fixtureId, facts: { state: "final", score: [2, 1] } });
  desk.tick(desk.now);
  return desk;
}

test("while many markets are being paid, a customer with many bets is credited without reading them", () => {
  const [summed, plain] = [behindWithPaying(), behindWithPaying(Number.POSITIVE_INFINITY)];
  const read = vi.spyOn(stateOf.get(summed.book)!.bets.odds, "get");
  for (const desk of [summed, plain]) desk.accept("deposit", { actor: "alice", amount: 5 });
  expect(read.mock.calls.length).toBeLessThan(400);
  expect(summed.book.account(userId("alice"))).toEqual(plain.book.account(userId("alice")));
  expect(summed.book.digest()).toBe(plain.book.digest());
});

test("a customer who is credited early leaves no totals on the heap", () => {
  const desk = behindWithPaying();
  desk.accept("deposit", { actor: "alice", amount: 5 });
  const { settlements, accounts } = stateOf.get(desk.book)!;
  expect(settlements.list.at(-1)!.credited.has(accounts.find(userId("alice")))).toBe(true);
  expect(settlements.known.size).toBe(0);
});

test("a customer with one bet meets only its settlement, also after a restore", async () => {
  const { book } = behindWithPaying();
  const expected = behindWithPaying(Number.POSITIVE_INFINITY).book.account(userId("bob"));
  for (const each of [book, await restoreBook(book.snapshot().encode())]) {
    const asked = vi.spyOn(stateOf.get(each)!.settlements.list[50]!.credited, "has");
    expect(each.account(userId("bob"))).toEqual(expected);
    expect(asked).not.toHaveBeenCalled();
  }
});

test("prices without validMs have a budget of audit rows, and a trader who steps in gets one", () => {
  const desk = deskWith(match([RESULT], { startsAt: KICK_OFF + DAY }));
  let changes = 0;
  const rowsAfter = (actor: string, count: number): number => {
    for (let left = count; left > 0; left--)
      desk.accept("setPrices", { actor, gameId: 1, odds: prices(changes++ % 2 === 0 ? 2.1 : 2, 3.5, 4) });
    return desk.book.audit({ limit: 200 }).items.filter(({ action }) => action === "setPrices").length;
  };
  expect(rowsAfter("feed", 100)).toBe(16);
  expect(rowsAfter("trader", 1)).toBe(17);
  for (let turn = 0; turn < 50; turn++) rowsAfter(`feed-${turn % 2}`, 1);
  expect(rowsAfter("feed", 1)).toBe(32);
  desk.now += 20 * HOUR;
  expect(rowsAfter("feed", 100)).toBe(36);
});

test("a rush of bets leaves little to hash for the closing of a drawn game", () => {
  const desk = deskWith(match([market("total", [1.9, 1.9], 2.5, 10_000_000)]));
  const { history } = stateOf.get(desk.book)!;
  const rush = (): void => {
    const slip = desk.slip(1, 1, 10);
    for (let bet = 0; bet < 6_000; bet++) desk.accept("placeBet", slip);
  };
  rush();
  expect(history.hashed).toBe(0);
  const draw = { commitments: ["a".repeat(64), "b".repeat(64)], revealBy: desk.now + DAY };
  desk.accept("createGame", {
    question: "Coin?",
    category: "virtual",
    outcomes: ["H", "T"],
    pricing: {},
    draw,
  });
  rush();
  expect(desk.book.history.hash(0)).toBeLessThanOrEqual(4_096);
});
