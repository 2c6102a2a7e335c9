import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CommandError, exitCodes, readOptions } from "@quorumbook/system/command";
import { runTrial } from "@quorumbook/test-support/trial";
import { isInside, onStopRequest, runInside, whyNoNamespaces } from "../chaos/enclosure.ts";
import { installPackage } from "./install-package.ts";
import { runCluster } from "./run-cluster.ts";
import { EXIT_HELP } from "../system/exit-help.ts";

const HELP = `Builds a cluster in three network namespaces, with the installed package and the commands of docs/operate/cluster.md.
While people bet, each machine in turn loses its way to the database, its way to the leader, and its node. Then the trial
cuts each machine's power, and replaces the machine.
At last it rotates the secrets, kills the leader in a second rotation, and treats that machine as stolen.

  npm run machines
  npm run machines -- --patient    reports how long each recovery took, and accepts a slow one; for a busy computer

Needs root, and Debian's caddy, curl, haproxy, iproute2, iptables, mariadb-server and prometheus.
${EXIT_HELP}
`;

const FOLDER = "QUORUMBOOK_MACHINES_FOLDER";
const say = (line: string) => void process.stderr.write(`machines: ${line}\n`);

await runTrial("machines", async () => {
  const argv = process.argv.slice(2);
  const options = readOptions(argv, [], ["patient"]);
  if (options.has("help")) {
    process.stdout.write(HELP);
    return exitCodes.ok;
  }
  const folder = process.env[FOLDER];
  if (!isInside(process.env) || folder === undefined) return await enclose(argv);
  onStopRequest(() => process.exit(exitCodes.failed));
  const code = await runCluster(folder, options.has("patient"), say).then(
    () => exitCodes.ok,
    (error: unknown) => {
      say(error instanceof CommandError ? error.message : String((error as Error).stack));
      return exitCodes.failed;
    },
  );
  // This is the first process of its namespace, so all others end with it.
  return process.exit(code);
});

async function enclose(argv: readonly string[]): Promise<number> {
  const obstacle = whyNoNamespaces();
  if (obstacle !== undefined) throw new CommandError(obstacle);
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-machines-"));
  await installPackage(folder);
  const code = await runInside(import.meta.filename, argv, {
    ...process.env,
    [FOLDER]: folder,
    TMPDIR: folder,
  });
  if (code === exitCodes.ok) rmSync(folder, { recursive: true });
  else say(`the logs are in ${folder}`);
  return code;
}
