// Commands as plain JavaScript may send them: each one of the recorded books, with one field that is slightly wrong.

import type * as Core from "@quorumbook/betting-core";
import type { RecordedBook } from "./books.ts";

export type Library = typeof Core;

/** A command that a release accepted, and the field of it that will be varied. */
export interface Sample {
  /** Such as `putFixture.markets[].type`. */
  readonly name: string;
  readonly path: readonly string[];
  readonly command: Core.Command;
  readonly entry: Core.Entry;
  /** Makes the book as it was before the command. */
  bookOf(library: Library): Core.Book;
}

/** Each slip replays its book up to the command, so only the beginning of a log is used. */
const ENTRIES_MAX = 12;

/** Finds one sample for each field of each command, at the newest version that the release knows. */
export function samplesOf(released: Library, books: readonly RecordedBook[]): Sample[] {
  const version = released.BOOK_VERSION;
  const samples = new Map<string, Sample>();
  const sampled = new Set<string>();
  const hasNewField = (hex: string): boolean => {
    const command = sampled.has(hex) ? undefined : commandOf(released, hex);
    if (command !== undefined && fieldsOf(command).some(({ name }) => !samples.has(name))) return true;
    sampled.add(hex);
    return false;
  };
  for (const recorded of books.toSorted((one, other) => one.log.length - other.log.length)) {
    // Only a field without a sample is worth a replay, and most books have none.
    const length = 1 + recorded.log.slice(0, ENTRIES_MAX).findLastIndex(([, , , hex]) => hasNewField(hex));
    if (length === 0) continue;
    const config = recorded.config && { ...recorded.config, version };
    const log: [Core.Command, Core.Entry][] = [];
    const replay = (library: Library, length: number): Core.Book => {
      const book = library.createBook(config);
      for (const [command, entry] of log.slice(0, length)) book.apply(command, entry);
      return book;
    };
    const book = replay(released, 0);
    for (const [index, at, , hex] of recorded.log.slice(0, length)) {
      const command = commandOf(released, hex);
      if (command === undefined) continue;
      const [entry, before] = [{ index, at, version } as Core.Entry, log.length];
      log.push([command, entry]);
      const { outcome, replayed } = book.apply(command, entry);
      if (outcome.status === "rejected" || replayed) continue;
      for (const { name, path } of fieldsOf(command)) {
        if (samples.has(name)) continue;
        samples.set(name, { name, path, command, entry, bookOf: (library) => replay(library, before) });
      }
    }
  }
  return [...samples.values()];
}

/** Returns nothing for a numbered bet, and for a command of a later release. */
function commandOf(released: Library, hex: string): Core.Command | undefined {
  try {
    return released.decodeCommand(Buffer.from(hex, "hex"));
  } catch {
    return undefined;
  }
}

function fieldsOf(command: Core.Command): Pick<Sample, "name" | "path">[] {
  return pathsOf(command)
    .map((path) => ({ path, name: [command.type, ...path].join(".").replaceAll(/\.\d+/g, "[]") }))
    .filter(({ name }) => name !== `${command.type}.type`);
}

function pathsOf(value: unknown): string[][] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, part]) => [
    [key],
    ...pathsOf(part).map((rest) => [key, ...rest]),
  ]);
}

/** The sample's command with each slip that its field allows, by the name of the slip. */
export function slipsOf({ command, path }: Sample): [slip: string, command: Core.Command][] {
  const value = path.reduce<unknown>((parent, key) => Reflect.get(parent as object, key), command);
  const slips: Record<string, unknown> = { missing: undefined, null: null };
  if (typeof value === "number") {
    const [text, fraction] = [String(value), value + 0.5];
    Object.assign(slips, { text, fraction, negative: -value || -1, NaN: Number.NaN });
  }
  if (typeof value === "string") Object.assign(slips, { number: 7, unknown: "whatever" });
  if (typeof value === "boolean") Object.assign(slips, { number: Number(value), text: String(value) });
  return Object.entries(slips).map(([slip, wrong]) => [slip, changed(command, path, wrong) as Core.Command]);
}

function changed(value: unknown, [key, ...rest]: readonly string[], wrong: unknown): unknown {
  if (key === undefined) return wrong;
  const copy = Array.isArray(value) ? [...value] : { ...(value as object) };
  return Object.assign(copy, { [key]: changed(Reflect.get(copy, key), rest, wrong) });
}
