// @module-tag long
// The snapshot of a large book. The random histories in properties/ also reload their books from it.

import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import type { BookState } from "../../src/all-features/book-state.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { type Book, checkBook, CodecError, restoreBook, verifyIndexes } from "../../src/index.ts";
import { saveImages } from "../../src/kernel/snapshot/book-image.ts";
import { freezeBook } from "../../src/kernel/snapshot/encode-snapshot.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { collect } from "../fixtures.ts";
import { finish, fundedDesk } from "../multiples/multiples-desk.ts";
import { snapshotWithImages } from "../support/reload.ts";
import { addCustomers, busyDay } from "./busy-day.ts";

const TRUST = { trustIndexes: true };
const bytesOf = async (snapshot: ReturnType<Book["snapshot"]>) =>
  Buffer.concat(await collect(snapshot.encode()));

test("commands after a snapshot do not change it", async () => {
  const desk = busyDay(200);
  const [rows, snapshot] = [await bytesOf(desk.book.snapshot()), snapshotWithImages(desk.book)];
  const atOnce = await bytesOf(snapshot);
  addCustomers(desk, 200, 210);
  for (const match of [2, 1]) finish(desk, match, 1, 0);
  desk.age(40);
  expect((await bytesOf(snapshot)).equals(atOnce)).toBe(true);
  const book = await restoreBook([atOnce], TRUST);
  expect((await bytesOf(book.snapshot())).equals(rows)).toBe(true);
  checkBook(book);
});

test("a book takes commands while it is verified", async () => {
  const desk = busyDay(50);
  stateOf.get(desk.book)!.isUnverified = true;
  let customers = 50;
  expect(
    await verifyIndexes(desk.book, {
      pause: (): undefined => {
        addCustomers(desk, customers, ++customers);
      },
    }),
  ).toBeUndefined();
  expect(customers).toBeGreaterThan(60);
  checkBook(desk.book);
});

const WAGER = { game: 1, position: 0, win: 1, stake: 0, cost: 0, gain: 0 };

test.each<[string, (state: BookState) => unknown]>([
  ["the risk index", ({ risk }) => [risk.count(3, [WAGER], 1), risk.count(4, [WAGER], -1)]],
  ["the index of multiples", ({ multiplesIndex }) => multiplesIndex.reserves.byAccount.add(3, 1)],
  ["the index of multiples", ({ multiplesIndex }) => multiplesIndex.byGame.get(4)!.ids.all[2]!++],
  ["the index of end times in list 30", ({ multiples }) => multiples.ends.set(3, 1)],
])("a fault in %s is found, and a full restore repairs it", async (name, damage) => {
  const { book } = busyDay(20);
  damage(stateOf.get(book)!);
  const bytes = [await bytesOf(snapshotWithImages(book))];
  expect(await verifyIndexes(await restoreBook(bytes, TRUST))).toBe(name);
  const rebuilt = await restoreBook(bytes);
  expect(await verifyIndexes(await restoreBook(snapshotWithImages(rebuilt).encode(), TRUST))).toBeUndefined();
});

test("a row that differs from the stored digest is found, and a full restore refuses it", async () => {
  const { book } = busyDay(20);
  stateOf.get(book)!.ledger.columns.balance.set(3, 7);
  const bytes = [await bytesOf(snapshotWithImages(book))];
  expect(await verifyIndexes(await restoreBook(bytes, TRUST))).toBe("the digest");
  await expect(restoreBook(bytes)).rejects.toMatchObject({ code: "CODEC_CHECKSUM" });
});

test("the indexes of another release are ignored", async () => {
  const state = stateOf.get(busyDay(20).book)!;
  const images = new Map([...saveImages(state)].filter(([name]) => !name.startsWith("indexes")));
  const book = await restoreBook(
    freezeBook(state, images.set("indexes 99: the risk index", ["0"])).encode(),
    TRUST,
  );
  expect(stateOf.get(book)!.multiplesIndex.count).toBe(20);
  checkBook(book);
});

test("a damaged or half-written snapshot yields no book", async () => {
  const bytes = await bytesOf(snapshotWithImages(busyDay(20).book));
  for (let at = 0; at < bytes.length; at += 30_011) {
    await expect(restoreBook([bytes.with(at, bytes[at]! ^ 1)], TRUST)).rejects.toThrow(CodecError);
    await expect(restoreBook([bytes.subarray(0, at)], TRUST)).rejects.toThrow(CodecError);
  }
});

test("a book of version 7 writes no image, so release 0.6.0 can read its snapshots", async () => {
  const { book } = fundedDesk(1, new ArchivingDesk({}, 7));
  expect((await bytesOf(snapshotWithImages(book))).equals(await bytesOf(book.snapshot()))).toBe(true);
});

// If only the trusted case fails, an index has changed: raise the number of `INDEXES` in book-image.ts.
test.each([
  [16, TRUST],
  [16, {}],
  [17, TRUST],
  [17, {}],
])("the golden image of format %i is read with %o", async (format, options) => {
  const book = await restoreBook(
    [gunzipSync(readFileSync(new URL(`../golden/v${format}-image.gz`, import.meta.url)))],
    options,
  );
  expect(await verifyIndexes(book)).toBeUndefined();
  const { multiples, multiplesIndex, payments } = stateOf.get(book)!;
  expect([multiples.count, multiplesIndex.count, multiples.isArchived(4), payments.count]).toEqual([
    90,
    30,
    true,
    90,
  ]);
});
