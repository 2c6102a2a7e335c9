// The log of a random life at version 4, and what it must lead to. Until that version is released, a change of its rules
// or bytes writes the file again:
//
//   node_modules/.bin/node --conditions=@quorumbook/source packages/betting-core/test/golden/write-version-4.ts

import { COMMAND_LIST } from "../../src/dispatch/command-list.ts";
import { versionUsedBy } from "../../src/dispatch/version-needed.ts";
import { type Book, type Command, createBook, decodeLogged, type Entry } from "../../src/index.ts";
import { MemoryFiles } from "../archive/memory-files.ts";
import { SEGMENT_POLICY } from "../properties/replicas/replica-set.ts";

export const GOLDEN_FILE = new URL("v12.json", import.meta.url);

export interface Golden {
  /** Lines of a time and a command in hex; gzip in base64. */
  readonly log: string;
  readonly parts: Readonly<Record<string, string>>;
  readonly historyRoot: string;
  /** Gzip in base64. */
  readonly snapshot: string;
}

export interface Logged {
  readonly bytes: Uint8Array;
  readonly at: number;
}

interface Replayed {
  readonly book: Book;
  readonly files: MemoryFiles;
  /** The commands that changed the book. */
  readonly accepted: readonly Command[];
}

/** Applies the log, and writes each segment before the entry that names its hash. */
export function replay(log: readonly Logged[]): Replayed {
  const files = new MemoryFiles();
  const book = createBook(undefined, { archive: files });
  const accepted: Command[] = [];
  for (const { bytes, at } of log) {
    const command = decodeLogged(bytes);
    const draft = "type" in command && command.type === "storeSegment" && book.archive.next(SEGMENT_POLICY);
    if (draft) files.write(draft);
    const [applied] = book.applyAll([command], { index: book.index + 1, at, version: 4 } as Entry);
    if ("type" in command && applied?.outcome.status === "accepted") accepted.push(command as Command);
  }
  return { book, files, accepted };
}

/** Names what a golden life must have, and these commands lack: each one of version 4, and the new fields of older ones. */
export function lackingIn(accepted: readonly Command[]): string[] {
  const brought = COMMAND_LIST.flatMap((each) =>
    each !== "placeBet" && each.since === 4 ? [each.type] : [],
  );
  const grown = ["putFixture", "setLive", "setPrices", "recordFacts", "cashOutMultiple", "setRules"];
  const used = new Set<string>(accepted.filter((each) => versionUsedBy(each) === 4).map(({ type }) => type));
  return [...brought, ...grown].filter((type) => !used.has(type));
}
