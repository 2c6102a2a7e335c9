// Each file says what it is, by the routine that writes it.
//
// A *durable* file is whole and stored once its write returns, so one that cannot be read is damage, and needs a person.
// A *disposable* file is not flushed, so a power cut can leave anything in it, and one that cannot be read counts as absent.
// Only the owner may read either.
//
// Replication does not help against a fault that hits every machine, such as a file emptied by a power cut, so all
// files are written here. `npm run tidy` enforces that, and lists the exceptions, such as the log. A durable write
// costs two syncs.
import { randomUUID } from "node:crypto";
import { existsSync, linkSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { type FileHandle, open, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { syncFolder, syncFolderSync } from "./durability.ts";
import { renameFile, renameFileSync } from "./names.ts";

const OWNER_ONLY = 0o600;
/** The name of an unfinished file ends with this, unless its writer has chosen another. */
export const DRAFT_ENDING = ".tmp";

/** A function gets the open draft and its path, and may read back what it has written. */
type Content =
  | string
  | Uint8Array
  | Iterable<Uint8Array>
  | AsyncIterable<Uint8Array>
  | ((file: FileHandle, draft: string) => Promise<unknown>);

interface DraftOptions {
  /** A path in the same folder. A large file needs one under which its writer finds what a crash has left. */
  readonly draft?: string;
}

/** A durable file cannot be read. The message names it, and says what to do. */
export class DamagedFile extends Error {
  readonly code = "FILE_DAMAGED";

  constructor(path: string, advice: string) {
    super(`${path} is damaged. ${advice}`);
  }
}

/**
 * Replaces a file atomically. On return, its content and its name survive a power cut.
 *
 * @param path a function is asked once the content is written, for a file that is named after it
 */
export async function writeDurably(path: string, content: Content, options?: DraftOptions): Promise<void>;
export async function writeDurably(
  path: () => string,
  content: Content,
  options: Required<DraftOptions>,
): Promise<void>;
export async function writeDurably(
  path: string | (() => string),
  content: Content,
  { draft = draftOf(String(path)) }: DraftOptions = {},
): Promise<void> {
  await replace(typeof path === "string" ? () => path : path, draft, content, true);
  await syncFolder(dirname(draft));
}

/**
 * As `writeDurably`, but it blocks.
 *
 * @throws EEXIST if the file must be new, and is not. Of several processes that race, only one succeeds
 */
export function writeDurablySync(
  path: string,
  content: string | Uint8Array,
  { mustBeNew = false } = {},
): void {
  // The processes of two containers can have the same id.
  if (mustBeNew) replaceSync(path, draftOf(path, randomUUID()), content, true, nameIfNew);
  else replaceSync(path, draftOf(path), content, true);
  syncFolderSync(dirname(path));
}

/**
 * Reads a durable file of JSON, and returns undefined if there is none.
 *
 * @param advice what to do if it is damaged
 * @throws DamagedFile, which never quotes the file, because that may hold a secret
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the caller knows what it has written
export function readDurable<Value extends object>(path: string, advice: string): Value | undefined {
  const text = textIn(path);
  if (text === undefined) return undefined;
  const value = objectIn(text);
  if (value === undefined) throw new DamagedFile(path, advice);
  return value as Value;
}

/** Replaces a file atomically, so that no running program reads half of it. */
export async function writeDisposable(
  path: string,
  content: Content,
  { draft = draftOf(path) }: DraftOptions = {},
): Promise<void> {
  await replace(() => path, draft, content, false);
}

/**
 * As `writeDisposable`, but it blocks.
 *
 * @param inPlace without a draft, it appends (`a`), overwrites (`w`), or fails if the file exists (`wx`)
 */
export function writeDisposableSync(
  path: string,
  content: string | Uint8Array,
  { inPlace, mode = OWNER_ONLY }: { readonly inPlace?: "a" | "w" | "wx"; readonly mode?: number } = {},
): void {
  if (inPlace === undefined) replaceSync(path, draftOf(path), content, false);
  else writeFileSync(path, content, { flag: inPlace, mode });
}

/**
 * Reads a disposable file of JSON. Returns undefined if there is none, or if it is damaged.
 *
 * @throws if the caller may not read it, which says nothing about the file
 */
// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the caller knows what it has written
export function readDisposable<Value extends object>(path: string): Value | undefined {
  try {
    return objectIn(textIn(path) ?? "") as Value | undefined;
  } catch (error) {
    if (/^(?:EACCES|EPERM)$/.test((error as NodeJS.ErrnoException).code ?? "")) throw error;
    return undefined;
  }
}

/** It is hidden, so that nobody who lists the folder takes it for one of their files. */
function draftOf(path: string, owner: string | number = process.pid): string {
  return join(dirname(path), `.${basename(path)}.${owner}${DRAFT_ENDING}`);
}

async function replace(path: () => string, draft: string, content: Content, flushes: boolean): Promise<void> {
  const file = await open(draft, "w+", OWNER_ONLY);
  try {
    try {
      await (typeof content === "function" ? content(file, draft) : writeFile(file, content));
      if (flushes) await file.sync();
    } finally {
      await file.close();
    }
    await renameFile(draft, path());
  } catch (error) {
    // The draft may have filled the disk.
    await rm(draft, { force: true }).catch(() => undefined);
    throw error;
  }
}

function replaceSync(
  path: string,
  draft: string,
  content: string | Uint8Array,
  flush: boolean,
  name = renameFileSync,
): void {
  try {
    writeFileSync(draft, content, { mode: OWNER_ONLY, flush });
    name(draft, path);
  } finally {
    if (existsSync(draft)) rmSync(draft);
  }
}

/** Unlike a rename, a link replaces nothing. The FAT of a memory stick has no links. */
function nameIfNew(draft: string, path: string): void {
  try {
    linkSync(draft, path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EEXIST") throw error;
    writeFileSync(path, "", { flag: "wx", mode: OWNER_ONLY });
    renameFileSync(draft, path);
  }
}

function textIn(path: string): string | undefined {
  try {
    return readFileSync(path, "utf8");
  } catch (error) {
    if (/^(?:ENOENT|ENOTDIR)$/.test((error as NodeJS.ErrnoException).code ?? "")) return undefined;
    throw error;
  }
}

function objectIn(text: string): object | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}
