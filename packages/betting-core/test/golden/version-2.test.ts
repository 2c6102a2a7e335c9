// @module-tag compatibility
// The bytes and digests of version 2 of the book, and of snapshot format 10. Once released, they must never change.

import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { checkBook, decodeCommand, encodeCommand, restoreBook } from "../../src/index.ts";
import { ALICE, collect } from "../fixtures.ts";
import { livedAtVersion2, VERSION_2_LIFE } from "./version-2-life.ts";

const golden = JSON.parse(readFileSync(new URL("v10.json", import.meta.url), "utf8")) as {
  readonly commands: readonly string[];
  readonly parts: Readonly<Record<string, string>>;
  readonly historyRoot: string;
  /** Gzip in base64. */
  readonly snapshot: string;
};
const snapshot = gunzipSync(Buffer.from(golden.snapshot, "base64"));
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");

test("commands of version 2 keep their bytes, and those bytes are still understood", () => {
  expect(VERSION_2_LIFE.map((command) => hex(encodeCommand(command)))).toEqual(golden.commands);
  expect(golden.commands.map((bytes) => decodeCommand(Buffer.from(bytes, "hex")))).toStrictEqual(
    VERSION_2_LIFE,
  );
});

test("the same commands give the same digest, history and snapshot", async () => {
  const book = livedAtVersion2();
  expect(book.digestParts()).toEqual(golden.parts);
  expect(Buffer.concat(await collect(book.snapshot().encode())).equals(snapshot)).toBe(true);
  expect(hex(book.history.root())).toBe(golden.historyRoot);
});

test("a snapshot of format 10 restores rules, fixtures, terms, debts and waiting bets", async () => {
  const book = await restoreBook([snapshot]);
  checkBook(book);
  expect(book.digestParts()).toEqual(golden.parts);
  expect(hex(book.history.root())).toBe(golden.historyRoot);
  expect(book.rules().currency).toEqual({ code: "KWD", exponent: 3 });
  expect(book.fixtures().items.map(({ state }) => state)).toEqual(["scheduled", "final", "postponed"]);
  expect(book.terms(ALICE)).toEqual({ stakeMax: 500, shareBp: 2_500 });
  expect(book.waitingBets(ALICE)).toMatchObject([{ stake: 200 }]);
  expect(book.totals().debts).toBe(4_500);
});
