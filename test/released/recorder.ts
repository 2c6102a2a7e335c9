// A preload for the unit tests of a checkout. It notes every entry that their books are given, one line each, in the folder
// that QUORUMBOOK_RECORD names. The tests only supply the entries: what these lead to is found by replaying them.

import { appendFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { basename, join } from "node:path";
import type * as Core from "@quorumbook/betting-core";

/** A line opens a book, or adds an entry to it. */
export type Noted =
  | { readonly book: number; readonly name: string; readonly config?: Core.BookConfig | undefined }
  | { readonly book: number; readonly entry: Core.Entry; readonly hex: string };

/** An example makes a few short books. A search makes hundreds, of which the first ones are enough. */
const BOOKS_PER_TEST = 8;
const ENTRIES_PER_TEST = 600;

const file = join(process.env["QUORUMBOOK_RECORD"]!, `${process.pid}.jsonl`);
const note = (line: Noted): void => appendFileSync(file, `${JSON.stringify(line)}\n`);
const left = new Map<string, { books: number; entries: number }>();
let count = 0;

export function recorded(
  book: Core.Book,
  config: Core.BookConfig | undefined,
  encode: typeof Core.encodeCommand,
): Core.Book {
  const name = nameOfTest();
  const share = left.get(name) ?? { books: BOOKS_PER_TEST, entries: ENTRIES_PER_TEST };
  left.set(name, share);
  if (share.books-- <= 0) return book;
  const id = ++count;
  note({ book: id, name, config });
  const add = (commands: Parameters<Core.Book["applyAll"]>[0], entry: Core.Entry): void => {
    try {
      for (const [place, command] of commands.entries()) {
        if (share.entries-- <= 0) return;
        const hex = Buffer.from(encode(command)).toString("hex");
        note({ book: id, entry: { ...entry, index: (entry.index + place) as Core.LogIndex }, hex });
      }
    } catch {
      // A test of mistakes has sent what has no bytes, and so can reach no log.
      return;
    }
  };
  const original = { ...book };
  book.apply = (command: Core.Command, entry: Core.Entry) => {
    add([command], entry);
    return original.apply(command, entry);
  };
  book.applyAll = (commands, entry, told) => {
    add(commands, entry);
    return original.applyAll(commands, entry, told);
  };
  return book;
}

function nameOfTest(): string {
  const expect = Reflect.get(globalThis, Symbol.for("expect-global")) as
    | { getState(): { testPath?: string; currentTestName?: string } }
    | undefined;
  const { testPath = "", currentTestName = "" } = expect?.getState() ?? {};
  return `${testPath.split("/test/")[1] ?? basename(testPath)}: ${currentTestName}`;
}

registerHooks({
  load(url, context, next) {
    if (!url.endsWith("/betting-core/src/create-book.ts")) return next(url, context);
    const source = `
      import { recorded } from "${import.meta.url}";
      import { encodeCommand } from "./all-features/declared.ts";
      import { createBook as create } from "${url}?itself";
      export * from "${url}?itself";
      export const createBook = (config, options) => recorded(create(config, options), config, encodeCommand);`;
    return { format: "module", source, shortCircuit: true };
  },
});
