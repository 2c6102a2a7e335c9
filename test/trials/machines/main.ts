import { runCluster } from "./run-cluster.ts";
import { runOnMachines } from "./run-on-machines.ts";
import { EXIT_HELP } from "../system/exit-help.ts";

const HELP = `Builds a cluster in three network namespaces, with the installed package and the commands of docs/operate/cluster.md.
While people bet, a machine loses its database connection, and then its node. Then the test
cuts the power of the first machine and of a later member in turn, while each leads, and replaces them.
Finally it rotates the secrets, kills the leader in a second rotation, and treats that machine as stolen.

  npm run trial -- machines
  npm run trial -- machines --patient    reports how long each recovery took, and accepts a slow one; for a busy computer

Needs root, and Debian's caddy, curl, haproxy, iproute2, iptables, mariadb-server and prometheus.
${EXIT_HELP}
`;

await runOnMachines({ name: "machines", file: import.meta.filename, help: HELP, run: runCluster });
