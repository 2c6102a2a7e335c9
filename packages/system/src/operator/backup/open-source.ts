// The argument of `restore` and `verify`: a backup file, or the address of a continuous backup.
import { createReadStream, existsSync, statSync } from "node:fs";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { join } from "node:path";
import { type Command, InvalidArgumentError, Option } from "commander";
import { ArchiveFolder } from "@quorumbook/node-server/archive";
import { placeOf } from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";
import { isUserError } from "../lib/is-user-error.ts";
import { readCount } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";
import { openBackupFile, secretBeside } from "./backup-file.ts";
import { openerOf } from "./backup-key.ts";
import { chooseBook } from "./choose-book.ts";
import { ContinuousCopy, type Target } from "./continuous-copy.ts";
import type { Restorable } from "./restorable.ts";

export interface SourceOptions extends Target {
  readonly key?: string;
  readonly book?: string | boolean;
}

/** Adds the argument and the options that choose a state. */
export function withSource(command: Command, shell: Shell, argument: string): Command {
  return command
    .argument("<source>", argument, (text) => (isUrl(text) ? text : shell.readPath(text)))
    .option("--key <file>", "the private key of backup-key, for all that is encrypted", shell.readPath)
    .option("--index <entry>", "stop after this entry (default: the last one)", readCount)
    .addOption(
      new Option("--time <time>", "stop at this time, such as 2027-08-14T15:30:00Z")
        .argParser(readInstant)
        .conflicts("index"),
    )
    .option("--accounts-time <time>", "take the accounts of this time (default: the newest)", readInstant)
    .option("--book <id>", "the Book-Id, if the address has several books")
    .option("--accept-gaps", "go on although parts of the backup are missing or damaged");
}

export function isContinuous(source: string): boolean {
  return isUrl(source) || existsSync(join(source, "books"));
}

export interface Source {
  state(): Promise<Restorable>;
  /** Quicker than `state`, because it needs no book. */
  accounts(): Promise<Restorable["accounts"]>;
}

/** @param workIn where the archive of a continuous backup is kept for as long as `use` runs */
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
    const path = secretBeside(source, "accounts");
    return await use({
      state: () => openBackupFile(source, open),
      accounts: () =>
        Promise.resolve(open && existsSync(path) ? () => open(path, createReadStream(path)) : undefined),
    });
  }
  if (open === undefined)
    throw new CommandError("a continuous backup is encrypted: name its private key with --key FILE");
  const book = await chooseBook(
    placeOf(source, env, "the address"),
    typeof options.book === "string" ? options.book : undefined,
  ).catch((error: Error) => {
    throw isUserError(error)
      ? error
      : new CommandError(`${source} cannot be read: ${error.message}`, undefined, { cause: error });
  });
  progress(`reading book ${book.id} …`);
  await mkdir(workIn, { recursive: true });
  const work = await mkdtemp(join(workIn, ".quorumbook-restore-"));
  try {
    const copy = new ContinuousCopy(book, open, new ArchiveFolder(join(work, "archive")), progress);
    return await use({
      state: () => copy.stateAt(options),
      accounts: () => copy.accountsAt(options.accountsTime),
    });
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

function isUrl(text: string): boolean {
  return /^[a-z0-9]+:\/\//i.test(text);
}

/** A time without a zone is refused, because the operator's and the servers' zones often differ. */
function readInstant(text: string): number {
  const time = /^\d{4}-\d\d-\d\d[T ]\d\d:\d\d(:\d\d(\.\d+)?)? ?(Z|[+-]\d\d:?\d\d)$/i.test(text)
    ? Date.parse(text.replace(" ", "T").replace(" ", ""))
    : Number.NaN;
  if (Number.isNaN(time))
    throw new InvalidArgumentError(
      "Must be a time with its zone, such as 2027-08-14T15:30:00Z or 2027-08-14T17:30+02:00.",
    );
  return time;
}
