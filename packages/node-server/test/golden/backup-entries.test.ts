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
