// `start --room` is a preset of settings, for a data folder of its own.
import { randomBytes } from "node:crypto";
import { parseOrigins } from "@quorumbook/server-kit";
import { isSetting } from "../config/env-file.ts";
import { isRoom } from "../config/plain-start.ts";
import { readDataDir } from "../config/settings.ts";
import { readMarker } from "../data-folder/data-folder.ts";
import { ROOM_DATA } from "../data-folder/this-book.ts";
import { CommandError } from "../lib/command-error.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import { typedCommand } from "../lib/typed-command.ts";

/** Any other setting could lead to another book's database, backup or mail server. */
const KEPT_SETTINGS =
  /^(?:PORT|QUORUMBOOK_(?:DATA|ADMIN|NODES|SOCKETS|LOG_LEVEL|RATE_LIMIT|ACCESS_TTL|GATEWAY_BALANCERS|API_ORIGINS))$/;
const OTHER_MODES = ["--demo", "--nginx", "--domain"];

const RULES = {
  payments: "none",
  table: true,
  welcome: { amount: 10_000 },
  stakeMin: 100,
  oddsLadder: true,
  refuseImplausibleOdds: true,
};

/**
 * The environment for `start` with these arguments.
 *
 * @throws CommandError (exit 78) if a room and another book would be mixed. Nothing has been written then
 */
export function withRoomSettings(argv: readonly string[], given: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  if (!argv.includes("--room")) {
    if (isRoom(given))
      refuse(`leave QUORUMBOOK_ROOM unset. To run a room, use ${typedCommand("start --room")}`);
    return given;
  }
  const other = OTHER_MODES.find((option) => argv.some((word) => word.startsWith(option)));
  if (other !== undefined) refuse(`--room cannot be combined with ${other}`);
  const env = {
    ...Object.fromEntries(
      Object.entries(given).filter(([name]) => !isSetting(name) || KEPT_SETTINGS.test(name)),
    ),
    // Windows spells it `Path`, and a copy of the environment is case-sensitive.
    PATH: given["PATH"],
    QUORUMBOOK_DATA: given["QUORUMBOOK_DATA"] || ROOM_DATA,
    // The host signs in by a link. A printed password would work on every phone that can see the projector.
    QUORUMBOOK_ADMIN: given["QUORUMBOOK_ADMIN"] || `host:${newSecret()}`,
    ...(given["QUORUMBOOK_ORIGIN"] && { QUORUMBOOK_ORIGIN: readOrigin(given["QUORUMBOOK_ORIGIN"]) }),
    QUORUMBOOK_ROOM: "1",
    QUORUMBOOK_ROOM_KEY: newSecret(),
    QUORUMBOOK_REGISTRATION: "invited",
    QUORUMBOOK_SHOW_NAMES: "1",
    // This also raises the request rate of one address, but not its password attempts.
    QUORUMBOOK_CONNECTIONS_PER_ADDRESS: "2500",
    QUORUMBOOK_BANKROLL: "10000000000",
    QUORUMBOOK_RULES: JSON.stringify(RULES),
  };
  const marker = readMarker(readDataDir(env));
  if (marker !== undefined && marker.isRoom !== true)
    refuse(
      `${readDataDir(env)} holds a book that is not a room, so it was left unchanged. Choose another folder with QUORUMBOOK_DATA`,
    );
  return env;
}

/** Without its settings, a room could be given a cashier. @throws CommandError (exit 78) */
export function refuseRoomAsBook(env: NodeJS.ProcessEnv): void {
  if (!isRoom(env) && readMarker(readDataDir(env))?.isRoom === true)
    refuse(
      `${readDataDir(env)} holds a room. Start it with ${typedCommand("start --room")}, or choose another QUORUMBOOK_DATA`,
    );
}

/** An address that was copied from a browser ends with a slash. */
function readOrigin(text: string): string {
  const [origin, ...others] = parseOrigins(text) ?? [];
  if (origin === undefined || others.length > 0)
    refuse(
      `QUORUMBOOK_ORIGIN is "${text}", but must be one address without a path, such as https://quiz.example or http://192.168.1.20:8080`,
    );
  return origin;
}

function newSecret(): string {
  return randomBytes(16).toString("hex");
}

function refuse(message: string): never {
  throw new CommandError(message, exitCodes.config);
}
