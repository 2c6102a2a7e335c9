// @module-tag compatibility
// The bytes and digests of version 3 of the book, and of snapshot format 11. Once released, they must never change.

import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { checkArchive, checkBook, decodeCommand, encodeCommand, restoreBook } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ALICE, collect } from "../fixtures.ts";
import { livedAtVersion3 } from "./version-3-life.ts";

const golden = JSON.parse(readFileSync(new URL("v11.json", import.meta.url), "utf8")) as {
  readonly commands: readonly string[];
  readonly parts: Readonly<Record<string, string>>;
  readonly historyRoot: string;
  /** The hash of the blocks of the one segment. */
  readonly segment: string;
  /** Gzip in base64. */
  readonly snapshot: string;
};
const snapshot = gunzipSync(Buffer.from(golden.snapshot, "base64"));
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");
const { book: lived, commands, files } = livedAtVersion3();

test("commands of version 3 keep their bytes, and those bytes are still understood", () => {
  expect(commands.map((command) => hex(encodeCommand(command)))).toEqual(golden.commands);
  expect(golden.commands.map((bytes) => decodeCommand(Buffer.from(bytes, "hex")))).toStrictEqual(commands);
});

test("the same commands give the same digest, history and snapshot", async () => {
  expect(lived.digestParts()).toEqual(golden.parts);
  expect(Buffer.concat(await collect(lived.snapshot().encode())).equals(snapshot)).toBe(true);
  expect(hex(lived.history.root())).toBe(golden.historyRoot);
});

test("a segment with multiples and payments keeps its bytes", () => {
  const { multiples, payments } = stateOf.get(lived)!;
  expect([...files.byHash.keys()]).toEqual([golden.segment]);
  for (const table of [multiples, payments])
    expect([1, 2, 3, 4, 5, 6, 7].map((id) => table.segmentOf(id))).toEqual([1, 1, 1, 1, 1, 1, 0]);
});

test("a snapshot of format 11 restores multiples, payments and requests that wait", async () => {
  const book = await restoreBook([snapshot], { archive: files });
  checkBook(book);
  checkArchive(book);
  expect(book.digestParts()).toEqual(golden.parts);
  expect(hex(book.history.root())).toBe(golden.historyRoot);
  expect(book.rules()).toMatchObject({ version: 3, payments: "cashier", multiples: { loadFactor: 2 } });
  expect(book.multiples.list().items.map(({ status }) => status)).toEqual([
    "open",
    "void",
    "cashedOut",
    "won",
    "won",
    "won",
    "won",
  ]);
  expect(book.payments().items.map(({ state }) => state)).toEqual([
    "requested",
    "confirmed",
    "confirmed",
    "confirmed",
    "failed",
    "cancelled",
    "confirmed",
  ]);
  expect(book.waitingBets(ALICE)).toEqual(lived.waitingBets(ALICE));
  expect(book.waitingBets(ALICE)).toContainEqual(expect.objectContaining({ stake: 200 }));
});
