// `quorumbook join`: makes this machine a member of a cluster.
import { createBackupKey } from "@quorumbook/server-kit";
import { requireCaddy } from "../../caddy/caddy.ts";
import { ENV_FILE } from "../../config/env-file.ts";
import { readHost } from "../../config/host-name.ts";
import { readDataDir, readSettings } from "../../config/settings.ts";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { ownCommand, parseOptions } from "../../lib/options.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import { JOIN_PORT_OFFSET, raftAddress, requireOwnPorts } from "./addresses.ts";
import { askToJoin, findMember } from "./ask-to-join.ts";
import { claimFolder, storeGrant } from "./store-grant.ts";
import { readToken } from "./token.ts";

const command = () =>
  ownCommand("join", `ssh MEMBER 'cd FOLDER && quorumbook join-token' | ${typedCommand("join [OPTIONS]")}`)
    .description(
      `Makes this machine a member of a cluster. Run it in an empty folder, and then ${typedCommand("start")}.`,
    )
    .option("--replace <name>", "take the place of a dead member: its id, IP address or host name")
    .option(
      "--address <address>",
      "the IP address or host name at which the others reach this machine (the address from which it reaches them)",
    )
    .addHelpText(
      "after",
      `
It reads the token from standard input, where you can also paste it. It gets certificates, secrets and settings over
TLS, and writes ${ENV_FILE}. The machine votes once it has started and caught up. If it fails, run it again.`,
    );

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
    command().configureOutput({ writeOut: write }).outputHelp();
    return exitCodes.ok;
  }
  // This comes first, because a script may go on to `start` after any failure.
  const dataDir = readDataDir(env);
  claimFolder(file, dataDir);
  if (argv.some((word) => word.includes("qbjoin")))
    throw new CommandError(
      "the token belongs on standard input, because all users of a machine can see arguments",
    );
  const options = parseOptions(command(), argv, write);
  if (options === undefined) return exitCodes.ok;
  const typedHost = options.get("address");
  const givenHost = typedHost === undefined ? undefined : readHost("--address", typedHost);
  // All that can fail on this machine is tried before the token is spent.
  const { port: givenPort, placement } = readSettings(env);
  if (input.isTTY === true) write("Paste the token: ");
  const token = await readToken(input);
  const { ca, ownHost } = await findMember(token);
  const host = givenHost ?? placement?.host ?? ownHost;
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
  await storeGrant(grant, { nodeId, host, port, memberKey }, env, file);
  const {
    replaces,
    accountsAt,
    settings: { variables },
  } = grant;

  write(`This machine has joined as ${nodeId}, at ${address}. Start it with: ${typedCommand("start")}\n`);
  write(`It votes once it has caught up${replaces === undefined ? "" : `, and then removes ${replaces}`}.\n`);
  if (accountsAt === nodeId)
    write(
      `${replaces} had the only copy of the accounts. Restore them here first, as docs/operate/cluster.md says.\n`,
    );
  if (variables["QUORUMBOOK_DOMAIN"] !== undefined) warnWithoutCaddy(env, write);
  return exitCodes.ok;
}

function warnWithoutCaddy(env: NodeJS.ProcessEnv, write: Terminal["write"]): void {
  try {
    requireCaddy(env["PATH"] ?? "");
  } catch (error) {
    write(`Before the start: ${(error as Error).message}.\n`);
  }
}
