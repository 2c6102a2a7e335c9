// Lists the fields and words that each command can have in a version of the book. They are found by letting the command's
// own layout read made-up bytes, so a layout that is written by hand hides nothing.

import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { ByteReader } from "../../src/kernel/base/bytes/byte-reader.ts";
import { WORD_MAX } from "../../src/kernel/base/bytes/layout.ts";
import type { Command } from "../../src/all-features/commands.ts";
import type * as Declared from "../../src/all-features/declared.ts";
import type * as PlainBet from "../../src/kernel/bets/plain-bet-layout.ts";

/** Versions 1 and 2 share a format, and are listed together. */
const FIRST_LISTED = 2;
/** Every number and text that is read is this one or empty, so all other texts in a command are words of a list. */
const ANY = 1;

/** @returns lines such as `cashOut.gainMax since 3` and `cashOut.accept="any" since 2`, up to that version */
export async function commandFields(checkout: string, newest: number): Promise<string[]> {
  const load = (path: string): Promise<unknown> =>
    import(pathToFileURL(join(checkout, "packages/betting-core/src", path)).href);
  const { COMMAND_TYPES, COMMANDS } = (await load("all-features/declared.ts")) as typeof Declared;
  const { readPlainBet } = (await load("kernel/bets/plain-bet-layout.ts")) as typeof PlainBet;
  const since = new Map<string, number>();
  for (const [byte, type] of COMMAND_TYPES.entries()) {
    const read = (from: ByteReader): object =>
      type === "placeBet" ? readPlainBet(from, {} as never) : COMMANDS.declarationOf(type).body.read(from);
    for (let version = newest; version >= FIRST_LISTED; version--) {
      for (const body of readings(read, version === FIRST_LISTED ? 1 : version)) {
        if (COMMANDS.versionUsedBy({ ...body, type } as Command) > version) continue;
        for (const field of [`${type} has the byte ${byte}`, ...fieldsIn(body, type)])
          since.set(field, version);
      }
    }
  }
  return [...since].map(([field, version]) => `${field} since ${version}`).sort();
}

/** Reads once with every optional part there, and then once for each other answer to one of the reader's choices. */
function* readings(read: (from: ByteReader) => object, format: number): Generator<object> {
  const counts: number[] = [];
  yield read(madeUpBytes(format, (count) => (counts.push(count), undefined)));
  for (const [place, count] of counts.entries()) {
    for (let answer = 0; answer < count; answer++) {
      let asked = 0;
      yield read(madeUpBytes(format, () => (asked++ === place ? answer : undefined)));
    }
  }
}

function madeUpBytes(format: number, choose: (count: number) => number | undefined): ByteReader {
  const choice = (count: number): number => choose(count) ?? (count === 2 ? 1 : 0);
  const reader: Partial<ByteReader> = {
    format,
    done: false,
    // A layout of version 1 looks ahead twice: for the end of its first part, and for the byte that begins the second.
    peek: () => (choice(2) === 1 ? 0xff : 0),
    byte: () => ANY,
    integer: () => ANY,
    optional: () => ANY,
    // A verdict with a list of winners must have an empty winner. The other texts do not mind.
    text: (lengthMax) => (lengthMax === WORD_MAX ? "" : String(ANY)),
    optionalText: () => String(ANY),
    choice,
  };
  return reader as ByteReader;
}

function fieldsIn(value: unknown, path: string): string[] {
  if (value === undefined) return [];
  if (Array.isArray(value)) return value.flatMap((item) => fieldsIn(item, `${path}[]`));
  if (typeof value === "object" && value !== null)
    return Object.entries(value).flatMap(([name, field]) => fieldsIn(field, `${path}.${name}`));
  return [typeof value === "string" && !["", String(ANY)].includes(value) ? `${path}="${value}"` : path];
}
