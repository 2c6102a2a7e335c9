// The bytes and digests of version 4 of the book, and of snapshot format 12. Once released, they must never change.

import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { checkArchive, checkBook, decodeLogged, encodeCommand, restoreBook } from "../../src/index.ts";
import { collect } from "../fixtures.ts";
import { type Golden, goldenFileOf, lackingIn, replay } from "./golden-log.ts";

const golden = JSON.parse(readFileSync(goldenFileOf(4), "utf8")) as Golden;
const unpacked = (text: string): Buffer => gunzipSync(Buffer.from(text, "base64"));
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");
const log = Array.from(String(unpacked(golden.log)).matchAll(/(\d+) (\w+)/g), ([, at, bytes]) => ({
  at: Number(at),
  bytes: Buffer.from(bytes!, "hex"),
}));
const snapshot = unpacked(golden.snapshot);
const { book: lived, files, accepted } = replay(log, 4);

test("the life has every command that version 4 has brought, and new fields of older ones", () => {
  expect(lackingIn(accepted, 4)).toEqual([]);
});

test("each entry is read, and written again with the same bytes", () => {
  const written = log.map(({ bytes }) => hex(encodeCommand(decodeLogged(bytes))));
  expect(written).toEqual(log.map(({ bytes }) => hex(bytes)));
});

test("the same log gives the same digest, history, snapshot and segments", async () => {
  expect(lived.digestParts()).toEqual(golden.parts);
  expect(hex(lived.history.root())).toBe(golden.historyRoot);
  expect(Buffer.concat(await collect(lived.snapshot().encode())).equals(snapshot)).toBe(true);
  expect([...files.byHash.keys()]).toEqual(
    expect.arrayContaining(lived.archive.segments.map(({ hash }) => hash)),
  );
});

test("a snapshot of format 12 restores that book", async () => {
  const book = await restoreBook([snapshot], { archive: files });
  checkBook(book);
  checkArchive(book);
  expect([book.version, book.digestParts()]).toEqual([4, golden.parts]);
  expect(hex(book.history.root())).toBe(golden.historyRoot);
});
