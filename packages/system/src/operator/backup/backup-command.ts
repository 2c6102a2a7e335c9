// `quorumbook backup`: one backup of a running cluster, or of a stopped node's folder.
import { createReadStream } from "node:fs";
import { dirname } from "node:path";
import { type Command, Option } from "commander";
import { type BackupHead, backupOfNatsFolder } from "@quorumbook/node-server/operations";
import { verifyDataDir } from "@quorumbook/raft-store";
import { readBackupKeys } from "@quorumbook/server-kit";
import type { Book } from "@quorumbook/betting-core";
import { isSetUp } from "../../config/plain-start.ts";
import { readDataDir } from "../../config/settings.ts";
import { readMarker } from "../../data-folder/data-folder.ts";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { type CopiedArchive, copyArchive, fromFolder } from "../archive/copy-archive.ts";
import { fromCluster, listArchive } from "../archive/fetch-files.ts";
import { archiveBeside, archiveIn, neededSegments, numbersOf } from "../archive/needed-segments.ts";
import { readCount } from "../lib/readers.ts";
import { loadBackup, replayFolder } from "../offline/load-book.ts";
import type { Connection } from "../online/connection.ts";
import { backupOf, openBackup } from "../online/backup-of.ts";
import { SNAPSHOT_S } from "../online/cluster-commands.ts";
import { takeSnapshot } from "../online/take-snapshot.ts";
import type { Shell } from "../shell.ts";
import { type WrittenBackup, writeBackup } from "./write-backup.ts";
import { refuseNatsFolder } from "../offline/refuse-nats-folder.ts";
import { keyWords } from "./backup-key.ts";
import { findSecret } from "./backup-parts.ts";
import { copyEncrypted } from "./encrypted-archive.ts";
import { isHere } from "./local-secrets.ts";
import { type SavedSecrets, saveSecrets } from "./save-secrets.ts";

interface Options {
  readonly latest?: true;
  readonly wait: number;
  readonly data?: string;
  readonly index?: number;
}

interface Job {
  readonly file: string;
  readonly options: Options;
  readonly env: Shell["env"];
  /** Those of this command's settings. A node encrypts to its own. */
  readonly publicKeys: readonly string[];
  readonly progress: (line: string) => void;
}

interface Added extends SavedSecrets {
  /** Undefined if the book has archived nothing. */
  readonly archive: CopiedArchive | undefined;
  readonly isPlain?: true;
}

export function backupCommand(program: Command, shell: Shell): void {
  shell
    .online(program.command("backup"))
    .description("save book, archive, accounts and keys to a file and next to it")
    .argument("<file>", "created only when the backup is complete", shell.readPath)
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
        "\nAccounts and keys go to FILE.accounts and FILE.keys, and FILE.parts.json lists what the backup has." +
        "\nWith QUORUMBOOK_BACKUP_KEY, all but that list is encrypted, and those two names end in .age." +
        "\nWithout that key, the accounts can be saved only on the book's own machine." +
        `\nIf a part cannot be saved, the backup is kept without it, and the command exits with ${exitCodes.incomplete}.`,
    )
    .action(async (file: string, options: Options, command: Command) => {
      const context = shell.of(command);
      const { output } = context;
      if (options.index !== undefined && options.data === undefined)
        throw new CommandError("--index needs --data");
      const job = {
        file,
        options,
        env: shell.env,
        publicKeys: readBackupKeys(shell.env),
        progress: output.progress,
      };
      const { added, ...written } = await (options.data === undefined
        ? backUpCluster(context.api, job)
        : backUpFolder(options.data, job));
      const { archive, secrets } = added;
      const lines = [`${file}: everything up to entry ${written.index}, ${written.bytes} bytes`];
      if (archive)
        lines.push(
          `it needs ${archive.segments} files in ${archive.folder}; ${archive.copied} were copied now`,
        );
      if (secrets.length > 0)
        lines.push(
          `its ${secrets.length === 2 ? "accounts and keys are" : "other part is"} in ${secrets.join(" and ")}`,
        );
      lines.push(
        written.keys
          ? `it is encrypted: verify and restore need --key with ${keyWords(written.keys)}`
          : "it is not encrypted, so protect it as well as the book itself. To encrypt backups, see quorumbook backup-key",
      );
      const accounts = findSecret(file, "accounts");
      if (accounts !== undefined && !secrets.includes(accounts))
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
      if (written.keys === undefined && secrets.some((path) => path.endsWith(".age")))
        throw new CommandError(
          "the backup was kept, but its book is not encrypted: its node has no backup key, or runs release 1.1.0. Give this command QUORUMBOOK_BACKUP_KEY too",
          exitCodes.incomplete,
        );
      if (archive?.gaps === undefined) return;
      throw new CommandError(
        `the backup was kept, but lacks segments ${numbersOf(archive.gaps)} of the archive. Balances and open bets are complete`,
        exitCodes.incomplete,
      );
    });
}

async function backUpCluster(api: Connection, job: Job): Promise<WrittenBackup<Added>> {
  const { file, options, publicKeys, progress } = job;
  const patience = { waitMs: options.wait * 1000, progress };
  const sent = await (options.latest
    ? openBackup(api, 0)
    : backupOf(api, await takeSnapshot(api, patience.waitMs, progress)));
  return await writeBackup({ ...sent, publicKeys }, file, async (draft, head) => {
    const secrets = await addSecrets(job, draft, head, readDataDir(job.env), api);
    const { forgotten, segments } = await listArchive(api, head.index, patience);
    // A book without an archive can be too large to load here.
    if (forgotten + segments.length === 0) return { archive: undefined, ...secrets };
    const [folder, source] = [archiveBeside(file), fromCluster(api, head.index, patience)];
    if (head.keys.length > 0)
      return {
        archive: await copyEncrypted(segments, source, folder, { endings: head.keys, publicKeys }, progress),
        ...secrets,
      };
    // Only the backup knows what it needs: the cluster may have forgotten segments since.
    const { book } = await loadBackup(createReadStream(draft), folder);
    return { archive: await copyArchive(book, source, folder, progress), ...secrets };
  });
}

async function addSecrets(
  { file, env, publicKeys }: Job,
  draft: string,
  head: BackupHead,
  dataDir: string,
  api?: Connection,
): Promise<Omit<Added, "archive">> {
  const local = { dataDir, clusterId: head.clusterId, env };
  const saved = await saveSecrets({ api, local, publicKeys, isEncrypted: head.keys.length > 0 }, draft, file);
  const marker = isHere(local) ? readMarker(dataDir) : undefined;
  const isPlain =
    (marker?.isPlain === true || marker?.wasPlain === true) && !isSetUp(env) && !env["QUORUMBOOK_BACKUP_URL"];
  return { ...saved, ...(isPlain && { isPlain }) };
}

async function backUpFolder(dataDir: string, job: Job): Promise<WrittenBackup<Added>> {
  const { file, publicKeys, progress } = job;
  const { index } = job.options;
  const write = (data: AsyncIterable<Uint8Array>, book: Book) =>
    writeBackup({ data, publicKeys }, file, async (draft, head) => {
      const secrets = await addSecrets(job, draft, head, dirname(dataDir));
      if (book.archive.segments.length === 0) return { archive: undefined, ...secrets };
      const [folder, source] = [archiveBeside(file), fromFolder(archiveIn(dataDir))];
      const archive = await (publicKeys.length === 0
        ? copyArchive(book, source, folder, progress)
        : copyEncrypted(neededSegments(book), source, folder, { endings: head.keys, publicKeys }, progress));
      return { archive, ...secrets };
    });
  const saved = await backupOfNatsFolder(dataDir);
  if (saved !== undefined) {
    const isWanted =
      index === undefined
        ? saved.index >= (saved.appliedIndex ?? Number.POSITIVE_INFINITY)
        : saved.index === index;
    if (isWanted) {
      const { book } = await loadBackup(saved.data, archiveIn(dataDir));
      return await write((await backupOfNatsFolder(dataDir))!.data, book);
    }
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
  return await write(replay.backup(identity), replay.book);
}
