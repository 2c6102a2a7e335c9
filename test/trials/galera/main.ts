import { runOnMachines } from "../machines/run-on-machines.ts";
import { EXIT_HELP } from "../system/exit-help.ts";
import { runGalera } from "./run-galera.ts";

const HELP = `Builds a cluster with a Galera server on each of its three machines, by the commands of docs/operate/galera.md.
While people sign up, each machine in turn loses its power, and then all three do. Finally the test restores the backup.

  npm run trial -- galera
  npm run trial -- galera --patient    reports how long each recovery took, and accepts a slow one; for a busy computer

Needs root, and Debian's iproute2, mariadb-backup, mariadb-server, openssl and socat.
${EXIT_HELP}
`;

await runOnMachines({ name: "galera", file: import.meta.filename, help: HELP, run: runGalera });
