import { checkAccounts } from "@quorumbook/auth-server";
import { checkBook } from "@quorumbook/betting-core";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { verifyArchive } from "../archive/verify-archive.ts";
import type { Output } from "../lib/output.ts";
import { describeAccounts } from "./describe-accounts.ts";
import type { Restorable } from "./restorable.ts";

/** Rehearses a restore: it reads every byte that one would read, and checks the book's invariants. */
export async function verifyBackup(
  { clusterId, nodeId, index, at, book, ...state }: Restorable,
  hasKey: boolean,
  output: Output,
): Promise<void> {
  checkBook(book);
  const { json: archive, lines } = await verifyArchive(book, state.archive, output.progress);
  const accounts = state.accounts && describeAccounts(await checkAccounts(state.accounts()), book);
  const sound = archive.missing.length + archive.damaged.length === 0;
  const digest = book.digest();
  const time = new Date(at).toISOString();
  output.answer(
    { sound, clusterId, nodeId, index, at: time, digest, archive, accounts: accounts?.json },
    [
      `${sound ? "sound" : "incomplete"}: cluster ${clusterId} as ${nodeId} had it, up to entry ${index}; digest ${digest}`,
      `its last entry is of ${time}`,
      ...lines,
      ...(accounts?.lines ?? [hasKey ? "it has no accounts" : "accounts were not checked: add --key"]),
    ].join("\n"),
  );
  if (sound) return;
  throw new CommandError(
    "the backup lacks these segments. Another backup to its folder copies them again. In a continuous backup, delete the damaged objects, and the leader sends them within an hour",
    exitCodes.damaged,
  );
}
