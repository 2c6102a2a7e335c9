import type { Socket } from "node:net";

/** Limits on connections with an unfinished handshake: per address, and in total. */
const PER_ADDRESS_MAX = 16;
const TOTAL_MAX = 256;

/** Limits unauthenticated connections, so that they cannot keep members from connecting. */
export class HandshakeSlots {
  /** The address of each connection that holds a slot. */
  readonly #taken = new Map<string, string>();
  /** Addresses that members have connected from. The total limit does not apply to them. */
  readonly #trusted = new Set<string>();

  /** @returns false if the connection gets no slot and must be closed */
  take(origin: Origin): boolean {
    const { address } = origin;
    if (this.#taken.size >= TOTAL_MAX && !this.#trusted.has(address)) return false;
    if ([...this.#taken.values()].filter((other) => other === address).length >= PER_ADDRESS_MAX)
      return false;
    this.#taken.set(keyOf(origin), address);
    return true;
  }

  /** The connection has proved that it belongs to the cluster. */
  admit(origin: Origin): void {
    this.#trusted.add(origin.address);
    this.release(origin);
  }

  release(origin: Origin): void {
    this.#taken.delete(keyOf(origin));
  }
}

/** The other end of a connection. */
export interface Origin {
  readonly address: string;
  readonly port: number;
}

/** Read it when the connection is made: a closed socket has no address. */
export function originOf({ remoteAddress = "an unknown address", remotePort = 0 }: Socket): Origin {
  return { address: remoteAddress, port: remotePort };
}

function keyOf({ address, port }: Origin): string {
  return `${address} ${port}`;
}
