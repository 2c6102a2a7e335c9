// Where the machines of a cluster reach each other. Both ports speak only TLS.
import { lookup } from "node:dns/promises";
import { once } from "node:events";
import { createServer, isIP, type Server } from "node:net";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { typedCommand } from "../../lib/typed-command.ts";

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

/** @throws CommandError that says what is wrong with the address */
export async function listenAt(server: Server, address: Address): Promise<void> {
  const host = await ownAddressOf(address.host);
  try {
    await once(server.listen({ ...address, host }), "listening");
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    const isForeign = code === "EADDRNOTAVAIL";
    const why = isForeign
      ? `${address.host} is not an address of this machine. If a member's address has changed, run ${typedCommand("init --cluster ADDRESS")} on it`
      : `${code}. Stop what listens there, or choose other ports with PORT`;
    throw new CommandError(`cannot listen on ${textOf(address)}: ${why}`, undefined, { cause });
  }
}

/** On many machines, their own name leads to loopback, where no other machine would reach them. */
async function ownAddressOf(host: string): Promise<string> {
  if (isIP(host) !== 0) return host;
  const { address } = await lookup(host).catch((cause: NodeJS.ErrnoException) => {
    throw new CommandError(`the name ${host} does not resolve on this machine (${cause.code})`, undefined, {
      cause,
    });
  });
  if (!/^(?:127\.|::1$)/.test(address)) return address;
  throw new CommandError(
    `the name ${host} resolves to ${address} on this machine, which no other machine can reach. Correct /etc/hosts, or use the IP address`,
    exitCodes.config,
  );
}

/** @throws CommandError unless this machine can listen on both ports */
export async function requireOwnPorts(host: string, entryPort: number): Promise<void> {
  for (const address of [joinAddress(host, entryPort), addressIn(raftAddress(host, entryPort))]) {
    const probe = createServer();
    await listenAt(probe, address);
    await once(probe.close(), "close");
  }
}
