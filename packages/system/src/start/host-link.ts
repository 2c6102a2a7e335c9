// The link that signs a room's host in, and the command that prints it again.
import { HOST, portsFrom } from "../config/ports.ts";
import { isRoom } from "../config/plain-start.ts";
import { readSettings } from "../config/settings.ts";
import { ControlClient } from "../control/control-client.ts";
import { adviseOn, inFolder, ROOM_DATA } from "../data-folder/this-book.ts";
import { CommandError } from "../lib/command-error.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import { httpJson } from "../lib/http-json.ts";
import { ownCommand, parseOptions } from "../lib/options.ts";
import { typedCommand } from "../lib/typed-command.ts";

/** With a public address, it works once, and replaces any unused link. @param env the room's settings */
export async function hostLink(env: NodeJS.ProcessEnv): Promise<string> {
  const ports = portsFrom(readSettings(env).port);
  const secret = env["QUORUMBOOK_ROOM_KEY"] ?? "";
  const key = env["QUORUMBOOK_ORIGIN"] ? await oneTimeKey(ports.auth, secret) : secret;
  return `http://${HOST}:${ports.entry}/#host=${key}`;
}

/** `quorumbook host-link`. The launcher gives the room's settings only to those who can read its data folder. */
export async function hostLinkCommand(
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
  write: (text: string) => void,
): Promise<number> {
  const command = ownCommand("host-link")
    .description("Prints a link that signs you in as the host of the room that runs on this machine.")
    .option("--data <folder>", `the room's data folder (default: QUORUMBOOK_DATA, or ${ROOM_DATA})`);
  const options = parseOptions(command, argv, write);
  if (options === undefined) return exitCodes.ok;
  const dataDir = options.get("data") ?? (env["QUORUMBOOK_DATA"] || ROOM_DATA);
  adviseOn({ ...inFolder(dataDir), QUORUMBOOK_ROOM: "1" });
  const settings = await ControlClient.find(dataDir)?.ownSettings();
  if (settings === undefined || !isRoom(settings))
    throw new CommandError(
      `no room runs on the data folder ${dataDir}; start one with ${typedCommand("start --room")}`,
    );
  write(`${await hostLink(settings)}\n`);
  return exitCodes.ok;
}

async function oneTimeKey(authPort: number, secret: string): Promise<string> {
  const response = await httpJson(`http://${HOST}:${authPort}/internal/host-key`, {
    method: "POST",
    headers: { authorization: `Bearer ${secret}` },
    body: {},
    timeoutMs: 60_000,
  }).catch(() => undefined);
  if (response?.status !== 200)
    throw new CommandError("the room's auth-server is not ready to make a link. Try again");
  return (response.json as { key: string }).key;
}
