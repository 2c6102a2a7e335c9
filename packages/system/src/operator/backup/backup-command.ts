// `quorumbook backup`: one backup of a running cluster, or of a stopped node's folder.
import { createReadStream, existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { writeDurably } from "@quorumbook/raft-store/platform";
import { type Command, Option } from "commander";
import type { Book } from "@quorumbook/betting-core";
import { backupOfNatsFolder } from "@quorumbook/node-server/operations";
import { verifyDataDir } from "@quorumbook/raft-store";
import { checkEncrypted } from "@quorumbook/server-kit";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { type CopiedArchive, copyArchive, fromFolder } from "../archive/copy-archive.ts";
import { fromCluster, hasArchive } from "../archive/fetch-files.ts";
import { archiveBeside, archiveIn, numbersOf } from "../archive/needed-segments.ts";
import type { Output } from "../lib/output.ts";
import { readCount } from "../lib/readers.ts";
import { loadBackup, replayFolder } from "../offline/load-book.ts";
import type { Connection } from "../online/connection.ts";
import { backupOf, openBackup } from "../online/backup-of.ts";
import { SNAPSHOT_S } from "../online/cluster-commands.ts";
import { takeSnapshot } from "../online/take-snapshot.ts";
import type { Shell } from "../shell.ts";
import { type WrittenBackup, writeBackup } from "./write-backup.ts";
import { refuseNatsFolder } from "../offline/refuse-nats-folder.ts";
import { secretBeside } from "./backup-file.ts";

interface Options {
  readonly latest?: true;
  readonly wait: number;
  readonly data?: string;
  readonly index?: number;
}

interface Added {
  /** Undefined if the book has archived nothing. */
  readonly archive: CopiedArchive | undefined;
  /** The encrypted files next to the backup. */
  readonly secrets?: readonly string[];
  /** Why the accounts could not be fetched. */
  readonly failure?: string;
}

export function backupCommand(program: Command, shell: Shell): void {
  shell
    .online(program.command("backup"))
    .description("save book, archive, accounts and keys to a file and next to it")
    .argument("<file>", "created only when the backup is complete and verified", shell.readPath)
    .option("--latest", "use a node's latest snapshot instead of a new one")
    .option(
      "--wait <seconds>",
      "the longest wait for the snapshot, and for each segment",
      readCount,
      SNAPSHOT_S,
    )
    .addOption(
      new Option("--data <folder>", "read a stopped node's data instead")
        .argParser(shell.readPath)
        .conflicts("latest"),
    )
    .option("--index <entry>", "with --data: the last entry to include", readCount)
    .addHelpText(
      "after",
      "\nThe archive's files go to the folder archive beside it. Only those that are not there yet are copied." +
        "\nAccounts and keys go to FILE.accounts.age and FILE.keys.age, if the servers have QUORUMBOOK_BACKUP_KEY." +
        `\nIf no node has one of them, the backup is kept without it, and the command exits with ${exitCodes.incomplete}.`,
    )
    .action(async (file: string, options: Options, command: Command) => {
      const context = shell.of(command);
      const { output } = context;
      if (options.index !== undefined && options.data === undefined)
        throw new CommandError("--index needs --data");
      const { added, ...written } = await (options.data === undefined
        ? backUpCluster(context.api, file, options, output)
        : backUpFolder(options.data, file, options, output));
      const { archive } = added;
      const lines = [`${file}: everything up to entry ${written.index}, ${written.bytes} bytes`];
      if (archive)
        lines.push(
          `it needs ${archive.segments} files in ${archive.folder}; ${archive.copied} were copied now`,
        );
      if (added.secrets?.length === 2) lines.push(`accounts and keys are in ${added.secrets.join(" and ")}`);
      else if (added.failure === undefined && options.data === undefined)
        lines.push(
          "it has no accounts: give auth-server and the nodes QUORUMBOOK_BACKUP_KEY (see backup-key)",
        );
      const accounts = secretBeside(file, "accounts");
      if (existsSync(accounts) && added.secrets?.includes(accounts) !== true)
        lines.push(`${accounts} is from an earlier backup, and lacks every change to the accounts since`);
      if (written.earlierAccounts !== undefined)
        lines.push(
          `the accounts have shrunk by more than half: check auth-server's database. The earlier copy is ${written.earlierAccounts}`,
        );
      output.answer({ file, ...written, ...added }, lines.join("\n"));
      if (added.failure !== undefined)
        throw new CommandError(
          `the backup was kept, but without new accounts: ${added.failure}`,
          exitCodes.incomplete,
        );
      if (archive?.gaps === undefined) return;
      throw new CommandError(
        `the backup was kept, but lacks segments ${numbersOf(archive.gaps)} of the archive. Balances and open bets are complete`,
        exitCodes.incomplete,
      );
    });
}

async function backUpCluster(
  api: Connection,
  file: string,
  { latest, wait }: Options,
  { progress }: Output,
): Promise<WrittenBackup<Added>> {
  const patience = { waitMs: wait * 1000, progress };
  const { data } = await (latest
    ? openBackup(api, 0)
    : backupOf(api, await takeSnapshot(api, patience.waitMs, progress)));
  return await writeBackup(data, file, async (draft, index) => {
    const secrets = await fetchSecrets(api, draft, file);
    // A book without an archive can be too large to load here.
    if (!(await hasArchive(api, index, patience))) return { archive: undefined, ...secrets };
    const folder = archiveBeside(file);
    // Only the backup knows what it needs: the cluster may have forgotten segments since.
    const { book } = await loadBackup(createReadStream(draft), folder);
    return {
      archive: await copyArchive(book, fromCluster(api, book.index, patience), folder, progress),
      ...secrets,
    };
  });
}

/** They are fetched after the book, so that every customer of the book is in them. */
async function fetchSecrets(
  api: Connection,
  draft: string,
  file: string,
): Promise<Pick<Added, "secrets" | "failure">> {
  const secrets: string[] = [];
  for (const part of ["keys", "accounts"] as const) {
    try {
      const { body: data } = await api.download(`/api/cluster/backup/${part}`, 0);
      // Servers without a backup key send nothing.
      if (data === undefined) continue;
      await writeDurably(secretBeside(draft, part), checkEncrypted(data, `the ${part}`));
      secrets.push(secretBeside(file, part));
    } catch (error) {
      // The book matters most while auth-server is down.
      await rm(secretBeside(draft, part), { force: true });
      // Nodes without a backup key promise no accounts.
      if (part === "accounts" && secrets.length === 0) break;
      return { secrets, failure: (error as Error).message };
    }
  }
  return { secrets };
}

async function backUpFolder(
  dataDir: string,
  file: string,
  { index }: Options,
  { progress }: Output,
): Promise<WrittenBackup<Added>> {
  const withArchive = async (book: Book): Promise<Added> => ({
    archive:
      book.archive.segments.length === 0
        ? undefined
        : await copyArchive(book, fromFolder(archiveIn(dataDir)), archiveBeside(file), progress),
  });
  const saved = await backupOfNatsFolder(dataDir);
  if (saved !== undefined) {
    const isWanted =
      index === undefined
        ? saved.index >= (saved.appliedIndex ?? Number.POSITIVE_INFINITY)
        : saved.index === index;
    if (isWanted)
      return await writeBackup(saved.data, file, async (draft) =>
        withArchive((await loadBackup(createReadStream(draft), archiveIn(dataDir))).book),
      );
    await saved.data[Symbol.asyncIterator]().return?.();
    throw new CommandError(
      `not_on_nats: ${dataDir} has only the snapshot of entry ${saved.index}, and its node had applied ${saved.appliedIndex ?? "an unknown number of"} entries. ` +
        `Prefer the running cluster, another node's folder or a newer backup. To use this snapshot, add --index ${saved.index}`,
    );
  }
  refuseNatsFolder(dataDir);
  const { identity } = await verifyDataDir(dataDir);
  if (identity === undefined) throw new CommandError(`${dataDir} holds no node's data`);
  const replay = await replayFolder(dataDir, undefined, index);
  if (index !== undefined && replay.index !== index) {
    const why = replay.index > index ? "its snapshot is of" : "its log ends at";
    throw new CommandError(`${dataDir} cannot give the book at entry ${index}: ${why} entry ${replay.index}`);
  }
  return await writeBackup(replay.backup(identity), file, () => withArchive(replay.book));
}
