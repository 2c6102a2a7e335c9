import { expect, it } from "vitest";
import { clusterAnswer } from "../src/features/cluster/cluster-answer.ts";
import type { NodeAnswer } from "../src/features/cluster/schemas.ts";
import type { LogStatus } from "../src/replication/log/replicated-log.ts";

const INDEXES = { lastIndex: 8, commitIndex: 8, appliedIndex: 8 };

function report(nodeId: string, role: NodeAnswer["role"]): NodeAnswer {
  return { nodeId, role, reachable: true, lagMs: 0, digest: null, ...INDEXES };
}

it.each([
  ["learner", false],
  ["follower", true],
])("a member that last reported as a learner is a %s if its vote in the log is %s", (role, voter) => {
  const status: LogStatus = {
    ...INDEXES,
    nodeId: "a",
    role: "leader",
    leader: "a",
    term: 1,
    snapshotIndex: 0,
    ready: true,
    members: [
      { nodeId: "a", voter: true, reachable: true },
      { nodeId: "b", voter, reachable: true },
    ],
  };
  const peers = new Map([["b", report("b", "learner")]]);
  const { nodes } = clusterAnswer({ status: () => status }, report("a", "leader"), peers);
  expect(nodes[1]?.role).toBe(role);
});
