// The argument of `restore` and `verify`: a backup file, or the address of a continuous backup.
import { existsSync, rmSync, statSync } from "node:fs";
import { mkdir, mkdtemp } from "node:fs/promises";
import { join } from "node:path";
import { type Command, Option } from "commander";
import { ArchiveFolder } from "@quorumbook/node-server/archive";
import { type Place, PlaceError, placeOf } from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";
import { archiveBeside } from "../archive/needed-segments.ts";
import { readCount } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";
import { accountsBeside, keysBeside, openBackupFile } from "./backup-file.ts";
import { openerOf } from "./backup-key.ts";
import { chooseBook } from "./choose-book.ts";
import { chooseHistory } from "./choose-history.ts";
import { ContinuousCopy } from "./continuous-copy.ts";
import { hasEncryptedFiles } from "./encrypted-archive.ts";
import type { Restorable, RestorableAccounts, RestorableKeys } from "./restorable.ts";
import { readInstant, type Target } from "./target.ts";
import { undoIfInterrupted } from "./undo-if-interrupted.ts";

export interface SourceOptions extends Target {
  readonly key?: string;
  readonly book?: string | boolean;
  readonly history?: string;
}

/** Adds the argument and the options that choose a state. */
export function withSource(command: Command, shell: Shell, argument: string): Command {
  return command
    .argument("<source>", argument, sourceReader(shell))
    .option("--key <file>", "the private key of backup-key, for all that is encrypted", shell.readPath)
    .option("--index <entry>", "stop after this entry (default: the last one)", readCount)
    .addOption(
      new Option("--time <time>", "stop at this time, such as 2027-08-14T15:30:00Z")
        .argParser(readInstant)
        .conflicts("index"),
    )
    .option("--accounts-time <time>", "take the accounts of this time (default: the newest)", readInstant)
    .option("--book <id>", "the Book-Id, if the address has several books")
    .option("--history <id>", "the history to take, if the book has forked")
    .option("--accept-gaps", "continue although parts of the backup are missing or corrupt");
}

export function sourceReader(shell: Shell): (text: string) => string {
  return (text) => (isUrl(text) ? text : shell.readPath(text));
}

/** Names the address in a refusal of its store. */
export async function namingAddress<Result>(address: string, work: Promise<Result>): Promise<Result> {
  return await work.catch((error: unknown) => {
    throw error instanceof PlaceError
      ? new CommandError(`${address} cannot be read: ${error.message}`, undefined, { cause: error })
      : error;
  });
}

export function isContinuous(source: string): boolean {
  return isUrl(source) || existsSync(join(source, "books"));
}

export interface Source {
  /** Only a continuous backup has these two. */
  readonly place?: Place;
  readonly bookId?: string;
  keys(): Promise<RestorableKeys>;
  state(): Promise<Restorable>;
  /** Quicker than `state`, because it needs no book. */
  accounts(): Promise<RestorableAccounts>;
}

/** @param workIn where a decrypted archive is kept for as long as `use` runs */
export async function useSource<Result>(
  source: string,
  options: SourceOptions,
  {
    env,
    progress,
    workIn,
  }: Pick<Shell, "env"> & { readonly progress: (line: string) => void; readonly workIn: string },
  use: (source: Source) => Promise<Result>,
): Promise<Result> {
  const open = options.key === undefined ? undefined : await openerOf(options.key);
  if (!isContinuous(source)) {
    if (statSync(source).isDirectory())
      throw new CommandError(`${source} is neither a backup file nor the folder of a continuous backup`);
    if (options.index !== undefined || options.time !== undefined || options.accountsTime !== undefined)
      throw new CommandError(
        "a backup file has one state: --index, --time and --accounts-time need a continuous backup",
      );
    const useFile = (archive?: ArchiveFolder) =>
      use({
        keys: async () => ({ keys: await keysBeside(source, open), gaps: [] }),
        state: () => openBackupFile(source, open, archive && { archive, progress }),
        accounts: () => accountsBeside(source, open),
      });
    return await (open && hasEncryptedFiles(archiveBeside(source))
      ? withWorkFolder(workIn, useFile)
      : useFile());
  }
  if (open === undefined)
    throw new CommandError("a continuous backup is encrypted: name its private key with --key FILE");
  const place = placeOf(source, env, "the address", progress);
  const id = typeof options.book === "string" ? options.book.toLowerCase() : undefined;
  const book = await namingAddress(source, chooseBook(place, id, options));
  progress(`reading book ${book.id} …`);
  const choose = () => namingAddress(source, chooseHistory(book, options.history?.toLowerCase()));
  const chosen = await choose();
  return await withWorkFolder(workIn, (archive) => {
    const copy = new ContinuousCopy(chosen, open, archive, progress);
    return use({
      place,
      bookId: book.id,
      keys: () => copy.keys(),
      // A history that was still running has grown while it was being fenced.
      state: async () =>
        await (chosen === book ? copy : new ContinuousCopy(await choose(), open, archive, progress)).stateAt(
          options,
        ),
      accounts: () => copy.accountsAt(options),
    });
  });
}

async function withWorkFolder<Result>(
  workIn: string,
  use: (archive: ArchiveFolder) => Promise<Result>,
): Promise<Result> {
  await mkdir(workIn, { recursive: true });
  const work = await mkdtemp(join(workIn, ".quorumbook-restore-"));
  const remove = (): void => rmSync(work, { recursive: true, force: true, maxRetries: 3 });
  return await undoIfInterrupted(remove, () => use(new ArchiveFolder(join(work, "archive")))).finally(remove);
}

function isUrl(text: string): boolean {
  return /^[a-z0-9]+:\/\//i.test(text);
}
