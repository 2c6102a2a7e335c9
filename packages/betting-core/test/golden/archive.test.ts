// @module-tag compatibility
// The bytes of the archive: its commands, its blocks, and a snapshot that has it. Once released, they must never change.

import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { checkArchive, checkBook, encodeCommand, restoreBook } from "../../src/index.ts";
import { MemoryFiles } from "../archive/memory-files.ts";
import { ALICE, collect } from "../fixtures.ts";
import { livedWithArchive } from "./archive-life.ts";

const golden = JSON.parse(readFileSync(new URL("archive.json", import.meta.url), "utf8")) as {
  /** The next three are gzip in base64. */
  readonly commands: string;
  readonly files: string;
  readonly snapshot: string;
  readonly digest: string;
};
const unpack = (text: string): Buffer => gunzipSync(Buffer.from(text, "base64"));
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");
/** By hash: the blocks in hexadecimal digits. */
const files = JSON.parse(unpack(golden.files).toString()) as Record<string, string[]>;

test("the same life gives the same commands, blocks and snapshot", async () => {
  const { desk, commands } = livedWithArchive();
  expect(commands.map((command) => hex(encodeCommand(command))).join()).toBe(
    unpack(golden.commands).toString(),
  );
  expect(Object.fromEntries([...desk.files.byHash].map(([hash, blocks]) => [hash, blocks.map(hex)]))).toEqual(
    files,
  );
  expect(hex(Buffer.concat(await collect(desk.book.snapshot().encode())))).toBe(hex(unpack(golden.snapshot)));
});

test("that snapshot and those blocks still give the same book", async () => {
  const archive = new MemoryFiles();
  for (const [hash, blocks] of Object.entries(files))
    archive.byHash.set(
      hash,
      blocks.map((block) => Buffer.from(block, "hex")),
    );
  const book = await restoreBook([unpack(golden.snapshot)], { archive });
  expect(book.digest()).toBe(golden.digest);
  checkBook(book);
  checkArchive(book);
  const { book: lived } = livedWithArchive().desk;
  expect(book.transactions(ALICE)).toEqual(lived.transactions(ALICE));
  expect(book.bets().items.map(({ status }) => status)).toEqual(["open", "lost", "won"]);
  expect(book.games()).toEqual(lived.games());
  expect(book.audit()).toEqual(lived.audit());
});
