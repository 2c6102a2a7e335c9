// `quorumbook backup`: one backup of a running cluster, or of a stopped node's folder.
import { createReadStream } from "node:fs";
import { type Command, Option } from "commander";
import { verifyDataDir } from "@quorumbook/raft-store";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { type CopiedArchive, copyArchive, fromFolder } from "../archive/copy-archive.ts";
import { fromCluster, hasArchive } from "../archive/fetch-files.ts";
import { archiveBeside, archiveIn, numbersOf } from "../archive/kept-segments.ts";
import type { Output } from "../lib/output.ts";
import { readCount } from "../lib/readers.ts";
import { loadBackup, replayFolder } from "../offline/load-book.ts";
import type { ClusterApi } from "../online/api.ts";
import { backupOf } from "../online/backup-of.ts";
import { SNAPSHOT_S } from "../online/cluster-commands.ts";
import { takeSnapshot } from "../online/take-snapshot.ts";
import type { Shell } from "../shell.ts";
import { type WrittenBackup, writeBackup } from "./write-backup.ts";

interface Options {
  readonly latest?: true;
  readonly wait: number;
  readonly data?: string;
  readonly index?: number;
}

interface Added {
  /** Undefined if the book has archived nothing. */
  readonly archive: CopiedArchive | undefined;
}

export function backupCommand(program: Command, shell: Shell): void {
  shell
    .online(program.command("backup"))
    .description("save the book and its archive to a file")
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
        `\nIf no node has one of them, the backup is kept without it, and the command ends with ${exitCodes.incomplete}.`,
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
      output.answer({ file, ...written, ...added }, lines.join("\n"));
      if (archive?.gaps === undefined) return;
      throw new CommandError(
        `the backup was kept, but lacks segments ${numbersOf(archive.gaps)} of the archive. Balances and open bets are whole`,
        exitCodes.incomplete,
      );
    });
}

async function backUpCluster(
  api: ClusterApi,
  file: string,
  { latest, wait }: Options,
  { progress }: Output,
): Promise<WrittenBackup<Added>> {
  const patience = { waitMs: wait * 1000, progress };
  const { data } = await (latest
    ? api.backup(0)
    : backupOf(api, await takeSnapshot(api, patience.waitMs, progress)));
  return await writeBackup(data, file, async (draft, index) => {
    // A book without an archive can be too large to load here.
    if (!(await hasArchive(api, index, patience))) return { archive: undefined };
    const folder = archiveBeside(file);
    // Only the backup knows what it needs: the cluster may have forgotten segments since.
    const { book } = await loadBackup(createReadStream(draft), folder);
    return { archive: await copyArchive(book, fromCluster(api, book.index, patience), folder, progress) };
  });
}

async function backUpFolder(
  dataDir: string,
  file: string,
  { index }: Options,
  { progress }: Output,
): Promise<WrittenBackup<Added>> {
  const { identity } = await verifyDataDir(dataDir);
  if (identity === undefined) throw new CommandError(`${dataDir} holds no node's data`);
  const replay = await replayFolder(dataDir, undefined, index);
  if (index !== undefined && replay.index !== index) {
    const why = replay.index > index ? "its snapshot is of" : "its log ends at";
    throw new CommandError(`${dataDir} cannot give the book at entry ${index}: ${why} entry ${replay.index}`);
  }
  return await writeBackup(replay.backup(identity), file, async () => ({
    archive:
      replay.book.archive.segments.length === 0
        ? undefined
        : await copyArchive(replay.book, fromFolder(archiveIn(dataDir)), archiveBeside(file), progress),
  }));
}
