// What the environment of a container says about its place in a cluster. That environment outlives the disk.
import type { Environment } from "@quorumbook/server-kit";
import { CommandError } from "../lib/command-error.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import { readHost } from "./host-name.ts";

export const ADDRESS = "QUORUMBOOK_ADDRESS";
export const MACHINES = "QUORUMBOOK_MACHINES";
export const JOIN_SECRET = "QUORUMBOOK_JOIN_SECRET";
export const KEEP_CONTAINER = "QUORUMBOOK_KEEP_CONTAINER";
/** These are never copied into a file of settings. */
export const PLACEMENT: readonly string[] = [ADDRESS, MACHINES, JOIN_SECRET, KEEP_CONTAINER];

/** Whoever poses as a member gets a hash of the secret, and can try guesses against it. */
const SECRET_LENGTH_MIN = 32;

export interface Placement {
  readonly host: string;
  /** The other listed machines. A book of one container has none, and needs no secret. */
  readonly others: readonly string[];
  readonly secret: string;
  /** The first listed machine, unless it is this one. Only it founds a book, so that two cannot do so at once. */
  readonly founder?: string | undefined;
}

/** Returns undefined on a machine that is set up by hand. @throws CommandError (exit 78) */
export function readPlacement(env: Environment): Placement | undefined {
  const [address, list, secret] = [env[ADDRESS], env[MACHINES], env[JOIN_SECRET] ?? ""];
  if (!address) return list ? refuse(`${MACHINES} needs ${ADDRESS}, which names this machine`) : undefined;
  const host = readHost(ADDRESS, address);
  if (!list) return { host, others: [], secret };
  const hosts = (list.match(/[^\s,]+/g) ?? []).map((one) => readHost(`each name in ${MACHINES}`, one));
  if (!hosts.includes(host))
    refuse(`${ADDRESS} is ${host}, which ${MACHINES} does not list: ${hosts.join(", ")}`);
  if (secret.length < SECRET_LENGTH_MIN)
    refuse(
      `${MACHINES} needs a ${JOIN_SECRET} of at least ${SECRET_LENGTH_MIN} random characters, but it has ${secret.length}`,
    );
  const founder = hosts[0] === host ? undefined : hosts[0];
  return { host, others: hosts.filter((one) => one !== host), secret, founder };
}

function refuse(message: string): never {
  throw new CommandError(message, exitCodes.config);
}
