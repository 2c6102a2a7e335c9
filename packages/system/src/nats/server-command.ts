import { existsSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { writeDisposableSync } from "@quorumbook/raft-store/platform";
import type { NatsProgram } from "./find-nats.ts";

/** One server of a cluster on this machine. */
export interface NatsServerSpec {
  readonly name: string;
  readonly host: string;
  /** The client port. */
  readonly port: number;
  readonly clusterPort: number;
  /** The HTTP port for health and metrics. */
  readonly monitorPort: number;
  /** The folder for data and configuration. */
  readonly folder: string;
}

export interface NatsClusterSpec {
  readonly name: string;
  readonly servers: readonly NatsServerSpec[];
  /** Sync each message before acknowledging it, if the server supports that. Its default is every two minutes. */
  readonly syncAlways: boolean;
}

/** Makes the kernel stop a server whose parent was killed, if this program is installed. */
const SETPRIV = "/usr/bin/setpriv";

/** The configuration of one server: deploy/nats/nats.conf with this cluster's addresses. */
export function serverConfig(
  { name, servers, syncAlways }: NatsClusterSpec,
  server: NatsServerSpec,
  { canSyncAlways }: Pick<NatsProgram, "canSyncAlways">,
): string {
  const routes = servers.map(({ host, clusterPort }) => `nats-route://${host}:${clusterPort}`);
  return `server_name: ${server.name}
listen: "${server.host}:${server.port}"
http: "${server.host}:${server.monitorPort}"

jetstream {
  store_dir: "${join(server.folder, "data")}"
${syncAlways && canSyncAlways ? "  sync_interval: always\n" : ""}}

cluster {
  name: "${name}"
  listen: "${server.host}:${server.clusterPort}"
  routes: [${routes.map((route) => `"${route}"`).join(", ")}]
}
`;
}

/** Writes the server's configuration, and returns its command. */
export function serverCommand(
  cluster: NatsClusterSpec,
  server: NatsServerSpec,
  program: NatsProgram,
): { readonly program: string; readonly args: readonly string[] } {
  mkdirSync(server.folder, { recursive: true, mode: 0o700 });
  const config = join(server.folder, "nats.conf");
  writeDisposableSync(config, serverConfig(cluster, server, program));
  const args = ["-c", config];
  return existsSync(SETPRIV)
    ? { program: SETPRIV, args: ["--pdeathsig", "KILL", program.path, ...args] }
    : { program: program.path, args };
}
