// The cluster as this node sees it at this moment.
import type { Services } from "../../services.ts";
import { clusterAnswer } from "./cluster-answer.ts";
import type { ClusterAnswer } from "./schemas.ts";

export function clusterNow({ log, machine, ownReport, peerReports }: Services): ClusterAnswer {
  return { ...clusterAnswer(log, ownReport(), peerReports()), bookVersion: machine.version };
}
