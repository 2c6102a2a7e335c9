// The cluster sends nothing to a machine that it has removed, so that machine can only suspect it.
import { connect } from "node:net";
import { hasLeader, type Membership } from "../../supervisor/own-node.ts";
import { joinAddressBeside } from "./addresses.ts";
import type { Machine } from "./machine.ts";

/** An election takes a second, and a machine that has missed a rotation is back within a few. */
const LEFT_OUT_MS = 30_000;
const ANSWER_MS = 500;

/** Returns a function to call with each look at the members. It warns once, until the machine has a leader again. */
export function removalWatch(
  warn: (line: string) => void,
): (machine: Machine, seen: Membership) => Promise<void> {
  let since: number | undefined;
  let hasWarned = false;
  return async ({ peers }, seen) => {
    if (hasLeader(seen) && seen.members.some(({ nodeId }) => nodeId === seen.nodeId)) {
      [since, hasWarned] = [undefined, false];
      return;
    }
    if (hasWarned) return;
    // While most of the others are down, that explains it.
    since = (await doMostRun(Object.values(peers))) ? (since ?? performance.now()) : undefined;
    if (since === undefined || performance.now() - since < LEFT_OUT_MS) return;
    hasWarned = true;
    warn(
      `other machines run, but no leader contacts this one, so it may have been removed from the cluster. Run quorumbook status on another machine. If that does not list ${seen.nodeId}, stop this one`,
    );
  };
}

/** Whether these machines would be a majority together with this one. */
async function doMostRun(addresses: readonly string[]): Promise<boolean> {
  const running = (await Promise.all(addresses.map(listens))).filter(Boolean).length;
  return running > 0 && running >= addresses.length / 2;
}

function listens(raftAddress: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(joinAddressBeside(raftAddress));
    const end = (isOpen: boolean): void => {
      clearTimeout(timer);
      socket.destroy();
      resolve(isOpen);
    };
    const timer = setTimeout(() => end(false), ANSWER_MS);
    socket.on("connect", () => end(true)).on("error", () => end(false));
  });
}
