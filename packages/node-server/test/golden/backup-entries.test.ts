// @module-tag compatibility
import { readFileSync } from "node:fs";
import { decodeCommand } from "@quorumbook/betting-core";
import { expect, test } from "vitest";
import { decodeEntries, encodeEntries } from "../../src/backup/entries-codec.ts";
import { ENTRIES } from "./entries.ts";

const golden = readFileSync(new URL("entries-1.bin", import.meta.url));

test("the entries of a released continuous backup are read whole", () => {
  const read = decodeEntries(golden).map((entry) => ({
    ...entry,
    command: entry.command && decodeCommand(entry.command),
  }));
  expect(read).toEqual(ENTRIES);
});

test("they are written with the same bytes, so that the release can restore them", () => {
  expect(Buffer.from(encodeEntries(decodeEntries(golden)))).toEqual(golden);
});

const hex = (text: string): Buffer => Buffer.from(text.replaceAll(" ", ""), "hex");

test("entries with a verdict have format 2, which a release without verdicts refuses", () => {
  const setAside = { release: "0.4.0", error: "E", subject: { kind: "book" } };
  const entries = [
    { index: 7, at: 1, version: undefined, command: Buffer.from("a"), setAside },
    { index: 8, at: 1, version: 5, command: undefined },
  ];
  const bytes = Buffer.concat([
    hex("02 0000000000001c40 3f000000"),
    Buffer.from('[[7,{"release":"0.4.0","error":"E","subject":{"kind":"book"}}]]'),
    hex("000000000000f03f 00 01000000 61 000000000000f03f 05 00000000"),
  ]);
  expect(Buffer.from(encodeEntries(entries))).toEqual(bytes);
  expect(decodeEntries(bytes)).toEqual(entries);
});
