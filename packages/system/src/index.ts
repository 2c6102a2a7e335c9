// The system as a library: for the trials, tests and benches of this repository.
export { findLeader } from "./launcher/cluster-command.ts";
export { ControlClient } from "./launcher/control-client.ts";
export { type AdminCredentials, createAdmin } from "./launcher/create-admin.ts";
export { ManagedProcess } from "./launcher/managed-process.ts";
export { leaderOf, type NodeStatus, readNodeStatuses } from "./launcher/node-status.ts";
export { allPorts, HOST, portIsFree, portsFrom } from "./launcher/ports.ts";
export { isSystemError } from "./launcher/process-identity.ts";
export { OPERATOR_RULES, RECOMMENDED } from "./launcher/recommended.ts";
export { readDataDir } from "./launcher/settings.ts";
export type { NodeReport } from "./launcher/supervisor.ts";
export { findNats, requireNats } from "./nats/find-nats.ts";
export { NatsCluster } from "./nats/nats-cluster.ts";
export { streamLeader } from "./nats/stream-leader.ts";
export { requireNginx } from "./nginx/nginx.ts";
export { START_VARIABLES } from "./start/start-variables.ts";
export { HOLDABLE, READERS } from "./settings/holdable.ts";
