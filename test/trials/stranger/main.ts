import { mkdtempSync, openSync, rmdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CommandError, exitCodes, projectRoot, readOptions } from "@quorumbook/system/command";
import { runTrial } from "@quorumbook/test-support/trial";
import { isInside, onStopRequest, runInside, whyNoNamespaces } from "../chaos/enclosure.ts";
import { EXIT_HELP } from "../system/exit-help.ts";
import { runProgram } from "../system/run-program.ts";
import { followBackup } from "./backup.ts";
import { followClub } from "./club.ts";
import { followInstall } from "./install.ts";
import { followLibraries } from "./libraries.ts";
import { Machine } from "./machine.ts";
import { followOperator } from "./operator.ts";
import { followSettings } from "./settings.ts";

const HELP = `Follows the manual as a stranger does: with a fresh clone, an empty home, the machine's own Node and an ordinary user.
It runs the commands of the README's libraries, and of the pages for clubs, installation, operators, backups and settings, as
they are printed. Each page ends with a settled bet or a scored pick. A warning that the trial does not name fails it, and so
does a command that it neither runs nor skips. It skips what needs systemd or the Internet, and lists that.

  npm run trial -- stranger                      the last commit
  npm run trial -- stranger --revision REVISION

It works on a disposable overlay of the root file system. Needs root, 4 GiB of memory, npm's registry, and Debian's caddy, curl,
iproute2, mariadb-server and sudo. With minio on the PATH, backups go to S3.
${EXIT_HELP}
`;

const FOLDER = "QUORUMBOOK_STRANGER_FOLDER";
/** A page may use what an earlier one has installed. */
const PATHS = [followLibraries, followClub, followInstall, followOperator, followBackup, followSettings];

await runTrial("stranger", async () => {
  const argv = process.argv.slice(2);
  const options = readOptions(argv, ["revision"], []);
  if (options.has("help")) {
    process.stdout.write(HELP);
    return exitCodes.ok;
  }
  const folder = process.env[FOLDER];
  if (!isInside(process.env) || folder === undefined) return await enclose(argv);
  onStopRequest(() => process.exit(exitCodes.failed));
  const revision = await runProgram("git", "-C", projectRoot, "rev-parse", options.get("revision") ?? "HEAD");
  // The namespace ends whatever still runs.
  let code: number = exitCodes.failed;
  try {
    const machine = await Machine.open(folder, revision.trim());
    for (const follow of PATHS) {
      await follow(machine);
      machine.endPath();
    }
    code = exitCodes.ok;
  } catch (error) {
    process.stderr.write(
      `first error: ${error instanceof CommandError ? error.message : (error as Error).stack}\n`,
    );
  }
  return process.exit(code);
});

async function enclose(argv: readonly string[]): Promise<number> {
  const obstacle = whyNoNamespaces();
  if (obstacle !== undefined) throw new CommandError(obstacle);
  const folder = mkdtempSync(join(tmpdir(), "quorumbook-stranger-"));
  const network = openSync("/proc/self/ns/net", "r");
  try {
    return await runInside(import.meta.filename, argv, { ...process.env, [FOLDER]: folder }, [network]);
  } finally {
    rmdirSync(folder);
  }
}
