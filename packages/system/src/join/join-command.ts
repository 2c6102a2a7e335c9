// `quorumbook join`: makes this machine a member of a cluster.
import { accessSync, constants, existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { makeFolderSync } from "@quorumbook/raft-store/platform";
import { createBackupKey } from "@quorumbook/server-kit";
import { ClusterValues } from "../held/cluster-values.ts";
import { heldFile, writeHeldFile } from "../held/held-files.ts";
import { requireCaddy } from "../caddy/caddy.ts";
import { hasUnfinishedJoin, markJoined, markJoining, writeFileDurably } from "../data-folder/data-folder.ts";
import { ENV_FILE, envLine } from "../config/env-file.ts";
import { DEFAULT_PORT, readDataDir, readSettings } from "../config/settings.ts";
import { CommandError } from "../lib/command-error.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import { readOptions } from "../lib/options.ts";
import { typedCommand } from "../lib/typed-command.ts";
import { JOIN_PORT_OFFSET, raftAddress, readOwnAddress, requireOwnPorts } from "./addresses.ts";
import { askToJoin, findMember } from "./ask-to-join.ts";
import { certify } from "./certificates.ts";
import { MACHINE_SETTINGS, readMachine, writeKeyPair, writeMachine } from "./machine.ts";
import { adoptSettings } from "./shared-settings.ts";
import { readToken } from "./token.ts";

const HELP = `Makes this machine a member of a cluster. Run it in an empty folder, and then ${typedCommand("start")}.

Usage: ssh MEMBER 'cd FOLDER && quorumbook join-token' | ${typedCommand("join [OPTIONS]")}

  --replace NAME     take the place of a dead member: its id or its IP address
  --address ADDRESS  the IP address at which the others reach this machine (the one from which it reaches them)

It reads the token from standard input, where you can also paste it. It gets certificates, secrets and settings over
TLS, and writes ${ENV_FILE}. The machine votes once it has started and caught up. If it fails, run it again.
`;

const HEADING = "# The cluster's settings.";

interface Terminal {
  readonly input: AsyncIterable<Buffer | string> & { readonly isTTY?: boolean };
  readonly write: (text: string) => unknown;
}

/** @returns the exit code */
export async function joinCommand(
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
  { input, write }: Terminal,
  file = ENV_FILE,
): Promise<number> {
  if (argv.includes("--help") || argv.includes("-h")) {
    write(HELP);
    return exitCodes.ok;
  }
  // This comes first, because a script may go on to `start` after any failure.
  const dataDir = readDataDir(env);
  claimFolder(file, dataDir);
  if (argv.some((word) => word.includes("qbjoin")))
    throw new CommandError(
      "the token belongs on standard input, because all users of a machine can see arguments",
    );
  const options = readOptions(argv, ["replace", "address"]);
  const typedHost = options.get("address");
  const givenHost = typedHost === undefined ? undefined : readOwnAddress("--address", typedHost);
  // All that can fail on this machine is tried before the token is spent.
  const { port: givenPort } = readSettings(env);
  if (input.isTTY === true) write("Paste the token: ");
  const token = await readToken(input);
  const { ca, ownHost } = await findMember(token);
  const host = givenHost ?? ownHost;
  const port = env["PORT"] ? givenPort : token.address.port - JOIN_PORT_OFFSET;
  await requireOwnPorts(host, port);

  const { nodeId } = token;
  const address = raftAddress(host, port);
  const memberKey = await createBackupKey();
  const grant = await askToJoin(token, ca, {
    address,
    memberKey: memberKey.publicKey,
    replaces: options.get("replace")?.trim(),
  });
  const { peers, replaces, accountsAt } = grant;
  // An unfinished join may have left values that are sealed to another key.
  rmSync(heldFile(dataDir, ""), { recursive: true, force: true });
  writeHeldFile(dataDir, "member.key", JSON.stringify(memberKey));
  const held = await ClusterValues.at(dataDir).newest(grant.sealed);
  if (held.revision > 0) writeHeldFile(dataDir, "values.json", JSON.stringify(held));
  writeKeyPair(dataDir, "authority", grant.authority);
  writeKeyPair(dataDir, "node", await certify(grant.authority, nodeId));
  const variables: Record<string, string> = {
    ...adoptSettings(grant.settings, dataDir),
    ...MACHINE_SETTINGS,
  };
  if (port !== DEFAULT_PORT) variables["PORT"] = String(port);
  if (env["QUORUMBOOK_DATA"]) variables["QUORUMBOOK_DATA"] = dataDir;
  writeMachine(dataDir, { format: 1, nodeId, host, peers, replaces, accountsAt });
  const lines = Object.entries(variables).map((line) => envLine(...line));
  writeFileDurably(
    file,
    [
      `${HEADING} \`quorumbook settings\` changes them on every machine, and wins over this copy.`,
      ...lines,
      "",
    ].join("\n"),
  );
  // The marker comes last, so that a join that was interrupted cannot be started.
  markJoined(dataDir, grant);

  write(`This machine has joined as ${nodeId}, at ${address}. Start it with: ${typedCommand("start")}\n`);
  write(`It votes once it has caught up${replaces === undefined ? "" : `, and then removes ${replaces}`}.\n`);
  if (accountsAt === nodeId)
    write(
      `${replaces} had the only copy of the accounts. Restore them here first, as docs/operate/cluster.md says.\n`,
    );
  if (variables["QUORUMBOOK_DOMAIN"] !== undefined) warnWithoutCaddy(env, write);
  return exitCodes.ok;
}

/** Only what an unfinished join has left may be replaced. */
function claimFolder(file: string, dataDir: string): void {
  const isRepeat = hasUnfinishedJoin(dataDir);
  const isTaken =
    !isRepeat && existsSync(dataDir) && readdirSync(dataDir).some((name) => name !== "lost+found");
  const isLeftOver = () =>
    isRepeat && readMachine(dataDir) !== undefined && readFileSync(file, "utf8").startsWith(HEADING);
  if (isTaken || (existsSync(file) && !isLeftOver()))
    throw new CommandError(
      `${isTaken ? `${dataDir} is not empty` : `${file} exists`}, and join replaces nothing. Run it in an empty folder`,
    );
  try {
    accessSync(dirname(resolve(file)), constants.W_OK);
    makeFolderSync(dataDir);
    markJoining(dataDir);
  } catch (cause) {
    throw new CommandError(`cannot write here: ${(cause as Error).message}`, exitCodes.config, { cause });
  }
}

function warnWithoutCaddy(env: NodeJS.ProcessEnv, write: Terminal["write"]): void {
  try {
    requireCaddy(env["PATH"] ?? "");
  } catch (error) {
    write(`Before the start: ${(error as Error).message}.\n`);
  }
}
