// What the next failure would cost. Nothing is broken, so all of it is advice.
import { type Item, itemOf } from "@quorumbook/server-kit";
import type { MachineReport } from "../../machine/machines.ts";
import type { ClusterAnswer } from "../cluster/schemas.ts";

const JOIN =
  "Run quorumbook join-token here. In an empty folder on the new machine, give that token to quorumbook join, and start it.";

export function judgeNextFailure(
  { nodes }: ClusterAnswer,
  machines: ReadonlyMap<string, MachineReport>,
): Item[] {
  const voters = nodes.filter(({ role }) => role !== "learner");
  const reports = [...machines.values()];
  const isCluster = reports.some(({ isInCluster }) => isInCluster === true);
  const sharing = [...machines].flatMap(([nodeId, { hasBackupOnOwnDisk }]) =>
    hasBackupOnOwnDisk === true ? nodeId : [],
  );
  return [
    sharing.length > 0 &&
      itemOf(
        "backup-on-own-disk",
        `The backup is on the book's own disk${nodes.length > 1 ? `, at ${sharing.join(" and ")}` : ""}.`,
        "Move it to another machine's disk or to a bucket: quorumbook settings set BACKUP_URL=ADDRESS",
      ),
    voters.length === 2 &&
      itemOf(
        "two-voters",
        "The cluster has two voters, so it stops when either of them fails.",
        `Add a third. ${isCluster ? JOIN : "See quorumbook members --help."}`,
      ),
    voters.length === 1 &&
      isCluster &&
      itemOf(
        "lone-machine",
        "This book has the settings of a cluster, but runs on one machine.",
        `Add two more. ${JOIN} After a restore, first stop the book, run quorumbook init --cluster ADDRESS, and start it again.`,
      ),
  ].filter((item) => item !== false);
}
