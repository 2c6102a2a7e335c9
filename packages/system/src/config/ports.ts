import { createServer } from "node:net";
import { withVariables } from "@quorumbook/raft-store/platform";
import { CommandError } from "../lib/command-error.ts";
import { until } from "../lib/until.ts";

/** Every process listens here. Only the entry point or Caddy may listen elsewhere. */
export const HOST = "127.0.0.1";

const STOPPING_MS = 5_000;

/** The ports of one system. All follow from the entry point's, so that two systems can run side by side. */
export interface Ports {
  readonly entry: number;
  readonly auth: number;
  readonly control: number;
  /** Caddy answers the probe for readiness here. */
  readonly caddy: number;
  /** In a cluster, Caddy asks here for the ACME challenges of other machines. */
  readonly challenges: number;
  /** HTTP and WebSocket of node i (from 1). */
  nodeHttp(i: number): number;
  /** Raft of node i (from 1). */
  nodeRaft(i: number): number;
  /** Ports of NATS server i (1 to 3), in the place of Raft's. */
  nats(i: number): { readonly client: number; readonly cluster: number; readonly monitor: number };
}

export function portsFrom(entry: number): Ports {
  return {
    entry,
    auth: entry + 1,
    control: entry + 2,
    caddy: entry + 3,
    challenges: entry + 4,
    nodeHttp: (i) => entry + 10 + i,
    nodeRaft: (i) => entry + 20 + i,
    nats: (i) => ({ client: entry + 20 + i, cluster: entry + 23 + i, monitor: entry + 26 + i }),
  };
}

/** All ports of a system of `nodes` nodes, and of NATS servers or none, each with the process that wants it. */
export function allPorts(ports: Ports, nodes: number, natsServers = 0): ReadonlyMap<number, string> {
  const wanted = new Map([
    [ports.entry, "the gateway"],
    [ports.auth, "auth-server"],
    [ports.control, "the supervisor"],
  ]);
  for (let i = 1; i <= nodes; i += 1) {
    wanted.set(ports.nodeHttp(i), `node${i}`);
    if (natsServers === 0) wanted.set(ports.nodeRaft(i), `node${i}'s Raft transport`);
  }
  for (let i = 1; i <= natsServers; i += 1) {
    for (const port of Object.values(ports.nats(i))) wanted.set(port, `nats${i}`);
  }
  return wanted;
}

/** Waits a few seconds for ports that a stopping system still holds. `npx` ends at SIGTERM before its system has. */
export async function waitForPorts(ports: Ports, nodes: number): Promise<void> {
  const wanted = [...allPorts(ports, nodes).keys()];
  await until(async () => (await Promise.all(wanted.map(portIsFree))).every(Boolean), STOPPING_MS);
}

/**
 * Checks that the ports are free.
 *
 * @throws CommandError (exit 1) that names each busy port and what to do
 */
export async function requireFreePorts(ports: Ports, nodes: number, natsServers = 0): Promise<void> {
  const taken: string[] = [];
  for (const [port, owner] of allPorts(ports, nodes, natsServers)) {
    if (!(await portIsFree(port))) taken.push(`${port} (for ${owner})`);
  }
  if (taken.length === 0) return;
  const other = withVariables({ PORT: ports.entry === 9000 ? "9100" : "9000" }, "");
  throw new CommandError(
    `cannot listen on ${HOST} port ${taken.join(", ")}: in use or not permitted; ` +
      `stop what listens there, or choose others by putting this before the command: ${other}`,
  );
}

export function portIsFree(port: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const probe = createServer();
    probe.once("error", (error: NodeJS.ErrnoException) => {
      if (error.code === "EADDRINUSE" || error.code === "EACCES") resolve(false);
      else reject(error);
    });
    probe.listen({ host: HOST, port, exclusive: true }, () => probe.close(() => resolve(true)));
  });
}
