// Prepares a whole data folder from the backup, as `restore` does, and keeps what the old folder has beyond that.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { checkAccounts, copyAccounts, lagBehind, readStoreConfig } from "@quorumbook/auth-server";
import { writeFirstMachine } from "../../cluster-machine/join/first-machine.ts";
import { isClusterMachine } from "../../cluster-machine/join/machine.ts";
import { withChanges } from "../../cluster-machine/settings/held-settings.ts";
import { ClusterValues } from "../../cluster-machine/shared-values/cluster-values.ts";
import { type Held, readMemberKey, writeHeldFile } from "../../cluster-machine/shared-values/held-files.ts";
import { ENV_FILE, isSetting } from "../../config/env-file.ts";
import { HOST } from "../../config/ports.ts";
import { readSettings } from "../../config/settings.ts";
import { stagedFolder, workFolder } from "../../data-folder/replacement.ts";
import type { Restorable } from "../backup/restorable.ts";
import { restoreWhole } from "../backup/restore-command.ts";
import { copyFolder } from "./copy-folder.ts";
import type { StoredBook } from "./read-storage.ts";
import { namingRestore, type Recovery } from "./recovery.ts";

/** @returns what the operator must know afterwards */
export async function stageBackup(
  recovery: Recovery,
  book: StoredBook,
  nodes: number,
): Promise<readonly string[]> {
  const { dataDir, marker, address, key, env, output } = recovery;
  const staged = stagedFolder(dataDir);
  const held = await heldSettings(recovery, book);
  const { lines } = await restoreWhole(
    { source: address, options: { key, book: book.id, start: true }, env, output },
    { ...readSettings(env, {}), dataDir: staged, nodes },
    {
      mayOverwrite: () => Promise.resolve(false),
      accepted: book.gaps,
      keptSettings: held.values,
      accountsOf: async (state) =>
        marker?.clusterId === state.clusterId ? await newerAccounts(recovery, state) : state.accounts,
    },
  ).catch(namingRestore(recovery, book.id));
  if (Object.keys(held.values).length > 0) {
    writeHeldFile(staged, "values.json", JSON.stringify(held));
    // With a member key, the next start puts the values into the new cluster's log.
    const memberKey = readMemberKey(dataDir);
    if (memberKey !== undefined) writeHeldFile(staged, "member.key", JSON.stringify(memberKey));
  }
  // A start in a container waits for these files. If the settings are lost too, `init` must write those first.
  if (recovery.isContainer && isClusterMachine(env) && existsSync(ENV_FILE))
    await writeFirstMachine(staged, { nodeId: "node1", host: HOST }, Boolean(env["DATABASE_URL"]));
  return lines;
}

/** The newest values of `quorumbook settings set` that this folder has, or can decrypt. The old cluster's secrets end with it. */
export async function heldSettings(
  { dataDir, address, hasBackupMoved }: Recovery,
  { records }: StoredBook,
): Promise<Held> {
  const { revision, values } = await ClusterValues.at(dataDir).newest(
    records.find(({ name }) => name === "values")?.text,
  );
  const settings = Object.entries(values).filter(([name]) => isSetting(name) || name.startsWith("file-"));
  const moved = hasBackupMoved ? { QUORUMBOOK_BACKUP_URL: address } : {};
  return { revision, values: withChanges(Object.fromEntries(settings), moved), sealed: "" };
}

/** The folder's own user database may have sign-ups and revocations that have not reached the backup. */
async function newerAccounts(
  { dataDir, env, output }: Recovery,
  { accounts }: Restorable,
): Promise<Restorable["accounts"]> {
  const [own, copy] = [join(dataDir, "auth"), workFolder(dataDir, "auth")];
  if (env["DATABASE_URL"] || !existsSync(own)) return accounts;
  await copyFolder(own, copy);
  try {
    const store = readStoreConfig({ ...env, QUORUMBOOK_AUTH_DATA: copy });
    if (accounts !== undefined && (await lagBehind(accounts(), store)) !== undefined) return accounts;
    await checkAccounts(copyAccounts(store));
    output.progress("this folder's accounts are not older than the backup's, so they are kept");
    return () => copyAccounts(store);
  } catch (error) {
    output.progress(
      `the backup's accounts are used, because ${own} cannot be read: ${(error as Error).message}`,
    );
    return accounts;
  }
}
