// How a machine follows the members of its cluster.
import type { Job } from "@quorumbook/server-kit";
import type { Say } from "../../processes/launcher-log.ts";
import type { MemberSecrets } from "../secrets/member-secrets.ts";
import type { Membership, OwnNode } from "../../supervisor/own-node.ts";
import type { Machine } from "./machine.ts";
import { nextChange, remembered } from "./next-step.ts";
import { removalWatch } from "./removal-watch.ts";

const LOOK_EVERY_MS = 1_000;
/** A large book takes long to copy, which is no fault. */
const STILL_COPYING = new Set(["not_caught_up", "archive_not_copied"]);

interface Member {
  readonly node: Pick<OwnNode, "members" | "change">;
  readonly secrets: Pick<MemberSecrets, "follow">;
  readonly machine: () => Machine;
  readonly remember: (machine: Machine) => void;
  readonly say: Say;
}

/** These are two jobs, because a step of either can wait long for a majority. */
export function memberJobs(member: Member): Job[] {
  const { node, secrets, machine } = member;
  const watch = removalWatch((line) => member.say(line, "warn"));
  const pace = { everyMs: LOOK_EVERY_MS, busyMs: 0 };
  return [
    {
      ...pace,
      name: "membership",
      purpose: "take its place among the members",
      subject: "members",
      quietMs: 30_000,
      async run(signal) {
        const seen = await node.members();
        if (seen === undefined) return false;
        await watch(machine(), seen);
        return !signal.aborted && (await step(member, seen));
      },
    },
    {
      ...pace,
      name: "member-secrets",
      purpose: "keep the cluster's secrets with its members",
      subject: "keys",
      run: async () => await secrets.follow(await node.members(), machine().peers),
    },
  ];
}

/** Returns whether it has changed the members. */
async function step({ node, machine, remember, say }: Member, seen: Membership): Promise<boolean> {
  remember(remembered(machine(), seen));
  const change = nextChange(machine(), seen);
  if (change === undefined) return false;
  // The vote can take effect without an answer.
  if (change.type === "promote") remember({ ...machine(), hasVoted: true });
  const refusal = await node.change(change);
  if (refusal === undefined)
    say(change.type === "promote" ? "this machine has caught up, and votes" : `${change.nodeId} is replaced`);
  else if (!STILL_COPYING.has(refusal.code)) throw new Error(refusal.detail);
  return refusal === undefined;
}
