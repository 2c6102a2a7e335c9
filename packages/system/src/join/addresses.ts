// Where the machines of a cluster reach each other. Both ports speak only TLS.
import { once } from "node:events";
import { createServer, isIP, type Server } from "node:net";
import { CommandError } from "../lib/command-error.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import { typedCommand } from "../lib/typed-command.ts";

export interface Address {
  readonly host: string;
  readonly port: number;
}

/** The port for joins is so far above the entry point's. Raft has the next one. */
export const JOIN_PORT_OFFSET = 20;

export function joinAddress(host: string, entryPort: number): Address {
  return { host, port: entryPort + JOIN_PORT_OFFSET };
}

export function raftAddress(host: string, entryPort: number): string {
  return textOf({ host, port: entryPort + JOIN_PORT_OFFSET + 1 });
}

/** Returns the join port of the member with this Raft address. */
export function joinAddressBeside(raft: string): Address {
  const { host, port } = addressIn(raft);
  return { host, port: port - 1 };
}

export function textOf({ host, port }: Address): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

export function addressIn(text: string): Address {
  const colon = text.lastIndexOf(":");
  return { host: text.slice(0, colon).replace(/^\[(.*)\]$/, "$1"), port: Number(text.slice(colon + 1)) };
}

/** A name would not do: on many machines, their own name leads to loopback. @throws CommandError (exit 78) */
export function readOwnAddress(option: string, typed: string): string {
  const host = typed.trim().replace(/^\[(.*)\]$/, "$1");
  if (isIP(host) !== 0 && !/^[0.:]+$/.test(host)) return host;
  throw new CommandError(
    `${option} must be the IP address at which the other machines reach this one, such as 10.0.0.1, not "${typed}"`,
    exitCodes.config,
  );
}

/** @throws CommandError that says what is wrong with the address */
export async function listenAt(server: Server, address: Address): Promise<void> {
  try {
    await once(server.listen(address), "listening");
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    const isForeign = code === "EADDRNOTAVAIL";
    const why = isForeign
      ? `${address.host} is not an address of this machine. If a member's address has changed, run ${typedCommand("init --cluster ADDRESS")} on it`
      : `${code}. Stop what listens there, or choose other ports with PORT`;
    throw new CommandError(`cannot listen on ${textOf(address)}: ${why}`, undefined, { cause });
  }
}

/** @throws CommandError unless this machine can listen on both ports */
export async function requireOwnPorts(host: string, entryPort: number): Promise<void> {
  for (const address of [joinAddress(host, entryPort), addressIn(raftAddress(host, entryPort))]) {
    const probe = createServer();
    await listenAt(probe, address);
    await once(probe.close(), "close");
  }
}
