// What the steps of `quorumbook recover` in a book's folder share.
import type { Marker } from "../../data-folder/data-folder.ts";
import { CommandError } from "../../lib/command-error.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import { needsOption } from "../backup/needs-option.ts";
import { BackupMoved } from "../backup/refuse-moved.ts";
import type { Output } from "../lib/output.ts";

export interface RecoverOptions {
  readonly key?: string;
  readonly book?: string;
  readonly acceptDataLoss?: true;
  readonly discardMissingEntries?: true;
  readonly ignoreSignsOfLife?: true;
}

export interface Recovery {
  readonly dataDir: string;
  /** Undefined if the data folder is lost. */
  readonly marker: Marker | undefined;
  readonly env: NodeJS.ProcessEnv;
  /** Whether the book runs alone in a container. */
  readonly isContainer: boolean;
  /** The backup's URL. It is empty without a backup. */
  readonly address: string;
  /** The settings still have an earlier address. */
  readonly hasBackupMoved?: true;
  /** The file of the backup key, which need not exist. */
  readonly key: string;
  readonly options: RecoverOptions;
  readonly output: Output;
}

/** A restore's refusals advise overrides that `recover` does not have. The returned handler says where they belong. */
export function namingRestore(
  { address, key, dataDir }: Recovery,
  bookId: string,
): (error: unknown) => never {
  return (error) => {
    if (
      (error instanceof BackupMoved && error.to !== undefined) ||
      !(error instanceof CommandError) ||
      !needsOption(error)
    )
      throw error;
    throw new CommandError(
      `${error.message}\nOnly restore has such options. To use one, rename ${dataDir}, and add the option to this command:\n` +
        `  ${typedCommand(`restore "${address}" --key "${key}" --book ${bookId}`)}`,
      error.exitCode,
      { cause: error },
    );
  };
}
