// The join secret ends like a password: once the cluster has noted that a removed machine knows it, it admits nobody.
import { recordIn } from "@quorumbook/server-kit";
import { JOIN_SECRET } from "../../config/placement.ts";
import type { ClusterValues, Values } from "../shared-values/cluster-values.ts";
import type { JoinSecretRecords } from "../join/admit-listed.ts";
import { CommandError } from "../../lib/command-error.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import { digestsOf } from "../settings/secret-parts.ts";
import { departed } from "./secrets.ts";

/** The ids of members that came back with an empty disk, with commas between them. */
const EMPTIED = "secret/emptied";

export function joinSecretRecords(cluster: ClusterValues): JoinSecretRecords {
  return {
    async requireInForce(secret) {
      const view = await cluster.look();
      if (view === undefined) throw new CommandError("this member cannot reach a quorum");
      const { values, members, records } = view;
      const digest = digestsOf({ [JOIN_SECRET]: secret }, values["salt"] ?? "").passwords?.[JOIN_SECRET];
      const leak = recordIn(records, "leaked")?.[JOIN_SECRET]?.find((one) => one.digest === digest);
      if (leak !== undefined)
        throw new CommandError(
          `${JOIN_SECRET} was revoked when ${leak.knownTo} was removed. Give the members a new one with ${typedCommand("settings set JOIN_SECRET")}, and start this machine with it`,
        );
      // A removal ends only the secrets that members have reported, and only with the rotation that follows it.
      const isReported = members.some(({ report }) => report?.passwords?.[JOIN_SECRET] === digest);
      if (!isReported || departed(values, members).length > 0)
        throw new CommandError("the cluster is still starting, or is replacing its secrets");
    },
    async noteEmptied(nodeIds) {
      await cluster.change((values, { members }) => {
        const holders = [...members, ...departed(values, members)].map(({ id }) => id);
        return {
          ...values,
          [EMPTIED]: holders.filter((id) => nodeIds.includes(id) || wasEmptied(values, id)).join(),
        };
      });
    },
  };
}

/** Notes which passwords a removed machine knows. The join secret outlasts a lost disk, or it would mend only one. */
export async function noteDeparture(cluster: ClusterValues, values: Values, nodeId: string): Promise<void> {
  await cluster.remind(nodeId, (name) => name !== JOIN_SECRET || !wasEmptied(values, nodeId));
}

export async function endJoinSecret(cluster: ClusterValues, knownTo: string): Promise<void> {
  await cluster.remind(knownTo, (name) => name === JOIN_SECRET);
}

function wasEmptied(values: Values, nodeId: string): boolean {
  return values[EMPTIED]?.split(",").includes(nodeId) === true;
}
