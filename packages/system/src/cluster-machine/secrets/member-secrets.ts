// What a machine of a cluster does so that all members have the secrets, and nobody else.
import type { ClusterValues } from "../shared-values/cluster-values.ts";
import type { JoinSecretRecords } from "../join/admit-listed.ts";
import type { Machine } from "../join/machine.ts";
import type { ValuesAnswer } from "../join/messages.ts";
import { hasLeader, type Membership } from "../../supervisor/own-node.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import { answerForValues, askForValues } from "./catch-up.ts";
import { enrol, followMembers } from "./follow-members.ts";
import { joinSecretRecords } from "./join-secret.ts";

export interface MemberSecrets {
  readonly enrol: (nodeId: string, memberKey: string) => Promise<string | undefined>;
  readonly joinSecret: JoinSecretRecords;
  readonly values: (request: unknown) => Promise<ValuesAnswer>;
  /** Takes the next step. @param seen is undefined while the own node does not answer */
  readonly follow: (seen: Membership | undefined, peers: Machine["peers"]) => Promise<void>;
}

/** @param offer gets the cluster's values if this machine has missed a change of them */
export function memberSecrets(
  cluster: ClusterValues,
  env: NodeJS.ProcessEnv,
  offer: (sealed: string) => void,
  say: (line: string) => void,
): MemberSecrets {
  let lastLine = "";
  const sayOnce = (line: string): void => {
    if (line !== lastLine) say(line);
    lastLine = line;
  };
  return {
    enrol: (nodeId, memberKey) => enrol(cluster, nodeId, memberKey),
    joinSecret: joinSecretRecords(cluster),
    values: (request) => answerForValues(cluster.dataDir, request),
    async follow(seen, peers) {
      // A halted node has a leader, but reads no new values from the log.
      if (seen === undefined || seen.isHalted === true || !hasLeader(seen))
        return await askForValues(cluster.dataDir, peers, offer);
      const gone = await followMembers(cluster, seen, env["QUORUMBOOK_RECEIPT_KEY"]);
      if (gone.length > 0)
        sayOnce(
          `${gone.join(" and ")} left, so the cluster replaces its secrets. ${typedCommand("check")} names the passwords that only you can change`,
        );
    },
  };
}
