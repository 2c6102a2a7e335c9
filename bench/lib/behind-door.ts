// Three nodes behind the entry point, each a process, as the default install runs them.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { freePorts } from "@quorumbook/test-support";
import {
  type NodeProcess,
  TestCluster,
} from "../../packages/node-server/test/integration/support/cluster.ts";
import { AS_LAUNCHED } from "./as-launched.ts";
import { programOf } from "./program-of.ts";

export interface BehindDoor {
  readonly cluster: TestCluster;
  readonly door: { readonly pid: number | undefined; readonly port: number };
}

const NODE_SETTINGS = {
  ...AS_LAUNCHED,
  QUORUMBOOK_SOCKETS: "ws",
  QUORUMBOOK_BANKROLL: "100000000000",
  QUORUMBOOK_FUND: "20000000000",
};

/** @param folder another built checkout, whose programs run instead of ours */
export async function withDoor<Result>(
  work: (system: BehindDoor) => Promise<Result>,
  folder?: string,
  settings: Readonly<Record<string, string>> = {},
): Promise<Result> {
  const cluster = await TestCluster.start({ ...NODE_SETTINGS, ...settings }, programOf("node", folder));
  try {
    return await withDoorTo(cluster.nodes, (door) => work({ cluster, door }), folder);
  } finally {
    await cluster.stop();
  }
}

/** Runs an entry point in front of nodes that are running already. */
export async function withDoorTo<Result>(
  nodes: readonly NodeProcess[],
  work: (door: BehindDoor["door"]) => Promise<Result>,
  folder?: string,
): Promise<Result> {
  const [port = 0] = await freePorts(1);
  const env = {
    ...AS_LAUNCHED,
    QUORUMBOOK_GATEWAY_PORT: String(port),
    QUORUMBOOK_GATEWAY_NODES: nodes.map(({ httpPort }) => `127.0.0.1:${httpPort}`).join(),
    QUORUMBOOK_GATEWAY_AUTH: `127.0.0.1:${port}`,
  };
  const gateway = spawn(process.execPath, [programOf("gateway", folder)], {
    env,
    stdio: ["ignore", "pipe", "inherit"],
  });
  try {
    await Promise.race([once(gateway.stdout, "data"), once(gateway, "exit")]);
    return await work({ pid: gateway.pid, port });
  } finally {
    gateway.kill("SIGKILL");
  }
}
