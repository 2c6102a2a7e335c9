// The record of the store, among the cluster's records in the book.
import { SYSTEM } from "@quorumbook/betting-core";
import { recordIn, type StoreRecord } from "@quorumbook/server-kit";
import type { BettingStateMachine } from "../../replication/book/betting-state-machine.ts";
import type { CommandGateway } from "../../replication/book/command-gateway.ts";
import type { StoreKeeperOptions } from "./store-keeper.ts";

interface Sources {
  readonly machine: BettingStateMachine;
  readonly gateway: CommandGateway;
  readonly clusterId: string;
  /** Returns undefined unless the node has caught up, and its jobs may write. */
  readonly livingBookId: () => string | undefined;
}

export function loggedStore({
  machine,
  gateway,
  clusterId,
  livingBookId,
}: Sources): StoreKeeperOptions["record"] {
  let known: { readonly index: number; readonly record: StoreRecord } | undefined;
  const read = (): StoreRecord | undefined => {
    const records = machine.isRebuilding ? [] : machine.book.clusterRecords();
    const found = records.find(({ cluster, name }) => cluster === clusterId && name === "store");
    if (found !== undefined && found.index !== known?.index)
      known = { index: found.index, record: JSON.parse(found.text) as StoreRecord };
    return known?.record;
  };
  return {
    read,
    writableAs: livingBookId,
    async replace(last, next) {
      if (read() === last) {
        // This write drops the records from before a restore, and the check still names their settings.
        const foreign = machine.book.clusterRecords().filter(({ cluster }) => cluster !== clusterId);
        const lostSettings =
          recordIn(foreign, "values")?.settings ??
          (last ? undefined : recordIn(machine.book.clusterRecords(), "stop")?.lostSettings);
        const text = JSON.stringify({ lostSettings, ...next });
        const write = { cluster: clusterId, name: "store", ifIndex: known?.index ?? 0, text };
        const { outcome } = await gateway.submit<"putRecord">({ type: "putRecord", actor: SYSTEM, ...write });
        if (outcome.status === "accepted" && outcome.changed) return;
      }
      throw new Error("the book has not recorded its backup storage");
    },
  };
}
