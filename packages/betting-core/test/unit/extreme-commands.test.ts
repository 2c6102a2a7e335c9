// @module-tag long
// A command that throws in `apply` would stop every replica. So whatever the codec carries must be answered.

import { expect, test } from "vitest";
import {
  checkBook,
  CodecError,
  type Command,
  decodeCommand,
  encodeCommand,
  logIndex,
  unixMillis,
  versionNeeded,
} from "../../src/index.ts";
import { Bench, version1Book } from "../fixtures.ts";
import { livedAtVersion2, VERSION_2_LIFE } from "../golden/version-2-life.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";

const NUMBERS = [0, 1, 3, 10_000, 10_000_000, 2 ** 32 + 1, 100_000_000_000, Number.MAX_SAFE_INTEGER];

/** The value with one number, text or list in it changed. */
function variantsOf(value: unknown): unknown[] {
  if (typeof value === "number") return NUMBERS;
  if (typeof value === "boolean") return [!value];
  if (typeof value === "string") return ["", "1/0"];
  if (Array.isArray(value)) {
    const list: unknown[] = value;
    return [
      [],
      list.concat(list),
      ...list.flatMap((item, at) => variantsOf(item).map((other) => list.with(at, other))),
    ];
  }
  const fields = Object.entries(value as object).filter(([name]) => !["type", "key", "actor"].includes(name));
  return fields.flatMap(([name, field]) =>
    variantsOf(field).map((other) => Object.assign({}, value, { [name]: other })),
  );
}

function decoded(bytes: () => Uint8Array): Command[] {
  try {
    return [decodeCommand(bytes())];
  } catch (error) {
    if (error instanceof CodecError) return [];
    throw error;
  }
}

test("extreme values are accepted or refused, and the book keeps working", { timeout: PATIENCE_MS }, () => {
  const cases = VERSION_2_LIFE.flatMap((command, at) =>
    variantsOf(command)
      .flatMap((variant) => decoded(() => encodeCommand(variant as Command)))
      .map((variant) => ({ at, variant })),
  );
  expect(cases.length).toBeGreaterThan(800);
  const stride = Math.ceil(cases.length / budget(300, 5_000, 40));
  for (const { at, variant } of cases.filter((_, place) => place % stride === 0)) {
    const book = livedAtVersion2(at);
    const rest = [variant, ...VERSION_2_LIFE.slice(at + 1)];
    expect(() => {
      // The second round repeats each key.
      for (const command of [...rest, ...rest]) {
        book.apply(command, { index: logIndex(book.index + 1), at: unixMillis(book.at + 1_000) });
      }
      checkBook(book);
    }, JSON.stringify(variant)).not.toThrow();
  }
});

test("bytes of version 2 with one byte changed are refused, or are the canonical bytes of a command", () => {
  for (const bytes of VERSION_2_LIFE.map((command) => encodeCommand(command))) {
    const changed = [...bytes.keys()].flatMap((at) => [0, 1, 0xff].map((value) => bytes.with(at, value)));
    const wrong = changed.filter((each) =>
      decoded(() => each).some((command) => encodeCommand(command).join() !== each.join()),
    );
    expect(wrong).toEqual([]);
  }
});

test("a book at version 1 refuses what is new and stays as it was", () => {
  const bench = new Bench(version1Book());
  const digest = bench.book.digest();
  const fresh = VERSION_2_LIFE.filter((command) => versionNeeded(command) === 2);
  expect(new Set(fresh.map(({ type }) => type)).size).toBe(15);
  for (const command of fresh)
    expect(bench.refuse(command, "book_version")).toMatchObject({ version: 1, needs: 2 });
  expect(bench.book.digest()).toBe(digest);
});
