import { expect, test } from "vitest";
import { checkArchive, checkBook, restoreBook } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { KICK_OFF, reason } from "../contract/desk.ts";
import { ALICE, collect, DAY } from "../fixtures.ts";
import { finish, fundedDesk, MARKETS, multiple, numberedMatch, orderOf, place } from "./multiples-desk.ts";

/** Multiple 1 waits for match 3, which is a year away. Multiples 2 to 41 have won on matches 1 and 2. */
function agedDesk(version?: number): ArchivingDesk {
  const desk = fundedDesk(2, new ArchivingDesk({}, version));
  desk.policy = { rows: 2 };
  desk.accept("putFixture", numberedMatch(3, MARKETS, { startsAt: KICK_OFF + 365 * DAY }));
  place(desk, 1_000, [
    [1, 1],
    [7, 1],
  ]);
  for (let count = 0; count < 40; count++)
    place(desk, 100, [
      [1, 1],
      [4, 1],
    ]);
  for (const match of [1, 2]) finish(desk, match, 1, 0);
  desk.age(100);
  return desk;
}

test("final multiples leave memory, and are still read, listed and proved", async () => {
  const desk = agedDesk();
  const { multiples, history } = desk.book;
  expect([1, 2, 40].map((id) => multiples.isArchived(id))).toEqual([false, true, true]);
  expect(multiple(desk, 2)).toMatchObject({
    payout: 400,
    legs: [{ picks: [{ label: "Home 1", grade: "won" }] }, {}],
  });
  expect(multiples.list({ userId: ALICE }).items).toHaveLength(41);
  expect(multiples.receipt(2, history.size, "")?.path).not.toHaveLength(0);
  expect(desk.statement().filter((row) => row === "payout 400").length).toBeGreaterThan(0);
  checkBook(desk.book);
  checkArchive(desk.book);
  const restored = await restoreBook(await collect(desk.book.snapshot().encode()), { archive: desk.files });
  expect(restored.multiples.list()).toEqual(multiples.list());
  expect(restored.multiples.totals()).toEqual(multiples.totals());
});

test("the keys of a multiple and of its sale still count in the archive", () => {
  const desk = fundedDesk(2, new ArchivingDesk());
  desk.policy = { rows: 2 };
  const order = orderOf(desk, 100, [
    [1, 1],
    [4, 1],
  ]);
  const calls = () => [
    desk.accept("placeMultiple", { ...order, key: "double" }).multipleId,
    desk.accept("cashOutMultiple", { actor: ALICE, multipleId: 1, price: 1, accept: "any", key: "sale" })
      .multipleId,
  ];
  calls();
  for (let count = 0; count < 40; count++) desk.accept("placeMultiple", order);
  for (const match of [1, 2]) finish(desk, match, 1, 0);
  desk.age(100);
  expect([desk.book.multiples.isArchived(1), stateOf.get(desk.book)!.requests.permanent.size]).toEqual([
    true,
    0,
  ]);
  expect(calls()).toEqual([1, 1]);
  checkArchive(desk.book);
});

test("in a book of version 3, a pick whose game was archived keeps its grade through a correction", () => {
  const desk = agedDesk(3);
  expect(stateOf.get(desk.book)?.games.isArchived(1)).toBe(true);
  expect(
    desk.answer(
      "placeMultiple",
      orderOf(desk, 100, [
        [1, 1],
        [7, 1],
      ]),
    ),
  ).toBe("betting_closed");
  desk.record({ state: "final", score: [0, 1] }, { reason });
  expect(desk.book.multiples.totals()).toMatchObject({ pending: 0, open: 1, reserved: 4_000 });
  desk.now = KICK_OFF + 365 * DAY;
  finish(desk, 3, 1, 0);
  expect(multiple(desk, 1)).toMatchObject({ status: "won", payout: 4_000 });
  checkBook(desk.book);
});
