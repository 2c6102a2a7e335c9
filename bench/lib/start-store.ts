// Three members of a raft-store cluster in processes of their own, each with a directory of its own.
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { freePorts } from "@quorumbook/test-support";
import { type Child, ROOMY_HEAP, startChild } from "./child.ts";

/** The options that every member gets. */
export interface MemberOptions {
  readonly nodeId: string;
  readonly dataDir: string;
  readonly members: Readonly<Record<string, string>>;
}

/** The answer of a member that is asked for its "status". */
export type StoreStatus = { readonly leader: string | null };

/**
 * @param program runs a member, and sends a message when it is open
 * @param stops   collects the functions that stop the processes
 * @returns the leader first
 */
export async function startStore(
  program: string,
  folder: string,
  stops: (() => Promise<void>)[],
  more: object = {},
): Promise<readonly Child[]> {
  const ids = ["n1", "n2", "n3"];
  const ports = await freePorts(ids.length);
  const members = Object.fromEntries(ids.map((id, at) => [id, `127.0.0.1:${ports[at]}`]));
  const nodes = ids.map((nodeId) => {
    const options: MemberOptions = { nodeId, dataDir: join(folder, nodeId), members, ...more };
    const node = startChild(program, { options, nodeFlags: ROOMY_HEAP });
    stops.push(() => node.kill());
    return node;
  });
  await Promise.all(nodes.map((node) => node.ready));
  for (;;) {
    const statuses = await Promise.all(nodes.map((node) => node.ask<StoreStatus>("status")));
    const leader = ids.findIndex((id) => statuses.every((status) => status.leader === id));
    if (leader !== -1) return [...nodes.slice(leader), ...nodes.slice(0, leader)];
    await sleep(20);
  }
}
