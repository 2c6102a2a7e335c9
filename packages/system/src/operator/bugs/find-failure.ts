// Finds a failed entry, and the book before it, in the folder of a node or of a whole system.
import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import {
  type Book,
  type Command,
  decodeLogged,
  type Entry,
  logIndex,
  type NumberedBet,
  restoreBook,
  unixMillis,
} from "@quorumbook/betting-core";
import {
  committedEntryOf,
  isNatsFolder,
  keptFailurePath,
  keptFailures,
  readFailureFile,
} from "@quorumbook/node-server/operations";
import { readFailure, readLog, readSnapshot } from "@quorumbook/raft-store";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { archiveIn } from "../archive/needed-segments.ts";
import { BOOK_OPTIONS } from "../offline/book-options.ts";
import { replayFolder } from "../offline/load-book.ts";
import { Replay } from "../offline/replay.ts";

export interface FailedEntry {
  readonly book: Book;
  readonly command: Command | NumberedBet;
  readonly entry: Entry;
}

/** @param wanted by default the newest entry that a node has kept or waits at, or else the first at which a replay throws */
export async function findFailure(root: string, wanted?: number): Promise<FailedEntry> {
  const folders = nodeFolders(root);
  const known = (await Promise.all(folders.map(knownFailures))).flat().toSorted((one, other) => other - one);
  const index = wanted ?? known[0] ?? (await firstFailure(folders));
  if (index === undefined)
    throw new CommandError(`no entry has failed in ${root}. If a node's log names one, give its number`);
  const keeper = folders.find((folder) => existsSync(keptFailurePath(folder, index)));
  if (keeper !== undefined) return await fromKept(keeper, index);
  for (const folder of folders.filter((each) => !isNatsFolder(each))) {
    const found = await fromLog(folder, index);
    if (found !== undefined) return found;
  }
  const others = known.length > 0 ? `. It has these failed entries: ${[...new Set(known)].join(", ")}` : "";
  throw new CommandError(
    `${root} has no command at entry ${index}, or no longer the book before it${others}`,
  );
}

function nodeFolders(root: string): string[] {
  if (statSync(root, { throwIfNoEntry: false })?.isDirectory() !== true)
    throw new CommandError(`there is no folder ${root}. Name the data folder with --data`);
  const inner = readdirSync(root, { withFileTypes: true }).filter(
    (each) => !each.isFile() && /^node\d+$/.test(each.name),
  );
  return inner.length > 0 ? inner.map(({ name }) => join(root, name)) : [root];
}

async function knownFailures(folder: string): Promise<number[]> {
  const halt = await readFailure(folder);
  return [...(await keptFailures(folder)), ...(halt === undefined ? [] : [halt.index])];
}

async function firstFailure(folders: readonly string[]): Promise<number | undefined> {
  for (const folder of folders.filter((each) => existsSync(join(each, "log")))) {
    const replay = await Replay.from(await readSnapshot(folder), archiveIn(folder));
    for await (const entry of readLog(folder, { from: replay.index + 1 })) {
      if (entry.setAside !== undefined) return entry.index;
      try {
        replay.take(committedEntryOf(entry));
      } catch {
        return entry.index;
      }
    }
  }
  return undefined;
}

async function fromKept(folder: string, index: number): Promise<FailedEntry> {
  const path = keptFailurePath(folder, index);
  const file = await readFailureFile(path);
  if (file === undefined)
    throw new CommandError(`${path} is damaged. Use the folder of another node`, exitCodes.damaged);
  const book = await restoreBook([file.snapshot], { ...BOOK_OPTIONS, archive: archiveIn(folder) });
  return { book, command: decodeLogged(Buffer.from(file.head.command, "base64")), entry: file.head.entry };
}

async function fromLog(folder: string, index: number): Promise<FailedEntry | undefined> {
  if (!existsSync(join(folder, "log"))) return undefined;
  const replay = await replayFolder(folder, archiveIn(folder), index - 1);
  if (replay.index !== index - 1) return undefined;
  for await (const logged of readLog(folder, { from: index })) {
    const { at, command } = committedEntryOf(logged);
    const entry = { index: logIndex(index), at: unixMillis(at), version: replay.version };
    return command && { book: replay.book, command: decodeLogged(command), entry };
  }
  return undefined;
}
