// Three nodes behind the entry point, each a process, as the default install runs them.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { freePorts } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";
import { TestCluster } from "../../packages/node-server/test/integration/support/cluster.ts";

export interface BehindDoor {
  readonly cluster: TestCluster;
  readonly door: { readonly pid: number | undefined; readonly port: number };
}

export async function withDoor<Result>(work: (system: BehindDoor) => Promise<Result>): Promise<Result> {
  const cluster = await TestCluster.start({ QUORUMBOOK_SOCKETS: "ws", QUORUMBOOK_BANKROLL: "100000000000" });
  const [port = 0] = await freePorts(1);
  const env = {
    QUORUMBOOK_GATEWAY_PORT: String(port),
    QUORUMBOOK_GATEWAY_NODES: cluster.nodes.map(({ httpPort }) => `127.0.0.1:${httpPort}`).join(),
    QUORUMBOOK_GATEWAY_AUTH: `127.0.0.1:${port}`,
  };
  const gateway = spawn(process.execPath, [builtProgram("gateway")], {
    env,
    stdio: ["ignore", "pipe", "inherit"],
  });
  try {
    await Promise.race([once(gateway.stdout, "data"), once(gateway, "exit")]);
    return await work({ cluster, door: { pid: gateway.pid, port } });
  } finally {
    gateway.kill("SIGKILL");
    await cluster.stop();
  }
}
