// The log of a random life at one version of the book, from 4 on, and what it must lead to.
// `write-newest.ts` writes the file of a version that is not released yet.

import { SNAPSHOT_FORMATS } from "../../src/kernel/base/versions.ts";
import { COMMAND_LIST } from "../../src/all-features/command-list.ts";
import { COMMANDS } from "../../src/all-features/declared.ts";
import { type Book, type Command, createBook, decodeLogged, type Entry } from "../../src/index.ts";
import { MemoryFiles } from "../archive/memory-files.ts";
import { nextSegmentOf } from "../properties/replicas/replica-set.ts";

/** The older commands to which a version has added fields. */
const GROWN: Readonly<Record<number, readonly string[]>> = {
  4: ["putFixture", "setLive", "setPrices", "recordFacts", "cashOutMultiple", "setRules"],
  5: ["cashOut", "requestCashOut", "cashOutMultiple", "setRules"],
  6: ["openRound", "recordFacts", "setRules", "settleGame"],
  7: ["setRules"],
  9: ["askApproval", "createGame", "resettleGame"],
};

export function goldenFileOf(version: number): URL {
  return new URL(`v${SNAPSHOT_FORMATS[version]}.json`, import.meta.url);
}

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
export function replay(
  log: readonly Logged[],
  version: number,
  before?: (book: Book, command: Command, at: number) => void,
): Replayed {
  const files = new MemoryFiles();
  const book = createBook(undefined, { archive: files });
  const accepted: Command[] = [];
  for (const { bytes, at } of log) {
    const command = decodeLogged(bytes);
    const draft = "type" in command && command.type === "storeSegment" && nextSegmentOf(book);
    if (draft) files.write(draft);
    if ("type" in command) before?.(book, command as Command, at);
    const [applied] = book.applyAll([command], { index: book.index + 1, at, version } as Entry);
    if ("type" in command && applied?.outcome.status === "accepted") accepted.push(command as Command);
  }
  return { book, files, accepted };
}

/** Names what a golden life must have, and these commands lack: each one of that version, and the new fields of older ones. */
export function lackingIn(accepted: readonly Command[], version: number): string[] {
  // Only a site's book takes `setSiteUser`, and site-book.test.ts pins one.
  const brought = COMMAND_LIST.flatMap((each) =>
    each !== "placeBet" && each.since === version && each.type !== "setSiteUser" ? [each.type] : [],
  );
  const used = new Set<string>(
    accepted.filter((each) => COMMANDS.versionUsedBy(each) === version).map(({ type }) => type),
  );
  return [...brought, ...(GROWN[version] ?? [])].filter((type) => !used.has(type));
}
