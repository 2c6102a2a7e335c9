// The system as a library: for the trials, tests and benches of this repository.
export { findLeader } from "./control/choose-targets.ts";
export { ControlClient } from "./control/control-client.ts";
export { type AdminCredentials, createAdmin } from "./supervisor/create-admin.ts";
export { ManagedProcess } from "./processes/managed-process.ts";
export { leaderOf, type NodeStatus, readNodeStatuses } from "./control/node-status.ts";
export { allPorts, HOST, portIsFree, portsFrom } from "./config/ports.ts";
export { isSystemError } from "./processes/process-identity.ts";
export { youngGenerationFlags } from "./processes/young-generation.ts";
export { RECOMMENDED } from "./config/recommended.ts";
export { readDataDir } from "./config/settings.ts";
export type { NodeReport } from "./supervisor/supervisor.ts";
export { findNats, requireNats } from "./nats/find-nats.ts";
export { NatsCluster } from "./nats/nats-cluster.ts";
export { streamLeader } from "./nats/stream-leader.ts";
export { requireNginx } from "./nginx/nginx.ts";
export { START_VARIABLES } from "./start/start-variables.ts";
export { HOLDABLE, READERS } from "./cluster-machine/settings/holdable.ts";
export { mainConfig } from "./nginx/render-config.ts";
