// Fills the data folder of `quorumbook start` from a backup: all nodes, the accounts and the keys.
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import { loginIdsOf } from "@quorumbook/betting-core/internal";
import { writeDurablySync } from "@quorumbook/raft-store/platform";
import { acceptLostAccounts, type CopiedAccounts, haveLost, readStoreConfig } from "@quorumbook/auth-server";
import { type Origin, seedNatsFolder, writeOrigin } from "@quorumbook/node-server/operations";
import { endKeysOfFeeds } from "../../feeds/end-keys.ts";
import { DataFolder, RECEIPT_KEY_FILE } from "../../data-folder/data-folder.ts";
import { HOST, portsFrom } from "../../config/ports.ts";
import { DEFAULT_NODES, type Settings } from "../../config/settings.ts";
import { type KeptDatabase, keptDatabaseFile } from "../../cluster-machine/secrets/kept-database.ts";
import type { CopiedArchive } from "../archive/copy-archive.ts";
import type { Shell } from "../shell.ts";
import { noteRestore } from "./after-restore.ts";
import { type Offer, restoreNewerAccounts } from "./older-database.ts";
import type { Restorable } from "./restorable.ts";
import { emptyUnlessDone, requireEmpty, restoreNode } from "./restore-node.ts";
import { undoIfInterrupted } from "./undo-if-interrupted.ts";

export interface RestoredSystem {
  readonly clusterId: string;
  readonly archive: CopiedArchive;
  /** "kept" if the database of DATABASE_URL had users. */
  readonly accounts: CopiedAccounts | "kept" | undefined;
}

/** The folder must be empty. If this fails, it is empty again. */
export async function restoreSystem(
  state: Restorable,
  { dataDir, nodes, log, port }: Settings,
  {
    env,
    acceptsGaps,
    origin,
    wasPlain,
    progress,
    source,
    onOlder,
  }: Pick<Shell, "env"> &
    KeptDatabase &
    Offer & {
      readonly acceptsGaps: boolean;
      readonly origin: Origin;
      readonly wasPlain?: boolean;
      readonly progress: (line: string) => void;
    },
): Promise<RestoredSystem> {
  // A system may have been made here while the backup was read. A failure below would delete it.
  requireEmpty(dataDir);
  const folder = DataFolder.open(dataDir, { nodes, nodesDefault: DEFAULT_NODES, log, fresh: false });
  const fill = async (): Promise<RestoredSystem> => {
    const { clusterId } = folder.marker;
    const ids = Array.from({ length: folder.marker.nodes }, (_, at) => `node${at + 1}`);
    const members = Object.fromEntries(
      ids.map((id, at) => [id, `${HOST}:${portsFrom(port).nodeRaft(at + 1)}`]),
    );
    const history = randomBytes(16).toString("hex");
    const restore = (nodeId: string) =>
      restoreNode(
        state,
        {
          dataDir: join(dataDir, nodeId),
          acceptsGaps,
          origin,
          log: log === "raft-store" ? { clusterId, nodeId, members } : { history },
        },
        progress,
      );
    const { archive } = await restore("node1");
    // On NATS, the first node fills the object store, and the others wait for that.
    const seed = async (nodeId: string): Promise<void> => {
      await seedNatsFolder(join(dataDir, nodeId), history);
      await writeOrigin(join(dataDir, nodeId), origin);
      await noteRestore(join(dataDir, nodeId), state);
    };
    for (const nodeId of ids.slice(1)) await (log === "raft-store" ? restore(nodeId) : seed(nodeId));
    if (state.keys) writeDurablySync(join(dataDir, RECEIPT_KEY_FILE), state.keys.receiptKey);
    const store = readStoreConfig({ ...env, QUORUMBOOK_AUTH_DATA: join(dataDir, "auth") });
    const accounts = state.accounts && (await restoreNewerAccounts(state.accounts, store, { onOlder }));
    if (typeof accounts !== "object" && store.databaseUrl !== undefined)
      writeDurablySync(keptDatabaseFile(dataDir), JSON.stringify({ source } satisfies KeptDatabase));
    const [firstCustomer] = loginIdsOf(state.book);
    // The command says who has no user, and the system must start all the same.
    if (accounts === undefined || (accounts !== "kept" && haveLost(accounts, firstCustomer)))
      await acceptLostAccounts(store);
    // A database that was kept may serve a system that still runs, which the first start finds out.
    if (typeof accounts === "object") await endKeysOfFeeds(dataDir, store);
    // The marker comes last, so that a restore that was interrupted cannot be started.
    folder.adopt(accounts !== undefined, origin.isTrial === true, wasPlain);
    return { clusterId, archive, accounts };
  };
  const release = (): void => folder.release();
  return await emptyUnlessDone(dataDir, () => undoIfInterrupted(release, fill)).finally(release);
}
