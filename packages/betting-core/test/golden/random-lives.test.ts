// @module-tag compatibility
// The bytes and digests of each version of the book from 4 on, and of its snapshot format. Once released, they must never change.

import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import {
  BOOK_VERSION,
  checkArchive,
  checkBook,
  decodeLogged,
  encodeCommand,
  restoreBook,
} from "../../src/index.ts";
import { collect } from "../fixtures.ts";
import { type Golden, goldenFileOf, lackingIn, replay } from "./golden-log.ts";
import { COMMANDS } from "../../src/all-features/declared.ts";
import { isRetry, refusalOf } from "../../src/internal/index.ts";

const unpacked = (text: string): Buffer => gunzipSync(Buffer.from(text, "base64"));
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");

const versions = Array.from({ length: BOOK_VERSION - 3 }, (_, at) => at + 4);

describe.each(versions)("version %i", (version) => {
  const golden = JSON.parse(readFileSync(goldenFileOf(version), "utf8")) as Golden;
  const log = Array.from(String(unpacked(golden.log)).matchAll(/(\d+) (\w+)/g), ([, at, bytes]) => ({
    at: Number(at),
    bytes: Buffer.from(bytes!, "hex"),
  }));
  const snapshot = unpacked(golden.snapshot);
  const { book: lived, files, accepted } = replay(log, version);

  test("the life has every command that it has brought, and new fields of older ones", () => {
    expect(lackingIn(accepted, version)).toEqual([]);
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

  if (version === BOOK_VERSION)
    test("a trial changes nothing, and refuses no command that is then taken", () => {
      const verdicts = new Map<object, boolean>();
      const again = replay(log, version, (book, command, at) => {
        if (command.type === "placeBet" || COMMANDS.declarationOf(command.type).hasTrial !== true) return;
        // A retry is answered by its key, which a trial does not read.
        if (!isRetry(book, command)) verdicts.set(command, refusalOf(book, command, at) !== undefined);
      });
      expect(again.book.digestParts()).toEqual(golden.parts);
      expect(again.accepted.filter((command) => verdicts.get(command))).toEqual([]);
      expect(new Set(verdicts.values()).size).toBe(2);
    });

  test("its snapshot restores that book", async () => {
    const book = await restoreBook([snapshot], { archive: files });
    checkBook(book);
    checkArchive(book);
    expect([book.version, book.digestParts()]).toEqual([version, golden.parts]);
    expect(hex(book.history.root())).toBe(golden.historyRoot);
  });
});
