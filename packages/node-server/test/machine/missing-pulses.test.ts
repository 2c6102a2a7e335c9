import { expect, test } from "vitest";
import { missingPulses } from "../../src/machine/missing-pulses.ts";

const member = (nodeId: string, more = {}) => ({
  nodeId,
  address: `${nodeId}.example:8101`,
  voter: true,
  reachable: true,
  ...more,
});

test("missing pulses are advice, which names the senders and the port to open", () => {
  const members = [member("a"), member("b", { hasPulse: false }), member("c", { hasPulse: true })];
  expect(missingPulses({ nodeId: "a", members })).toMatchObject([
    {
      level: "advice",
      isProblem: false,
      text: "The node a receives no pulses from b.",
      remedy: expect.stringMatching(/UDP .* a\.example:8101.*QUORUMBOOK_RAFT_PULSES=0/),
    },
  ]);
});

test("a node that cannot use pulses says why", () => {
  const [item] = missingPulses({ nodeId: "a", members: [], pulseFailure: "its UDP port has failed" });
  expect(item).toMatchObject({ level: "advice", text: expect.stringContaining("its UDP port has failed") });
});

test("there is no advice while it is not known, or about a member that cannot lead", () => {
  const members = [member("a"), member("b"), member("c", { voter: false, hasPulse: false })];
  expect(missingPulses({ nodeId: "a", members })).toEqual([]);
});
