// How the ports between machines follow a rotation of the certificates.
import type { Socket } from "node:net";
import type { KeyPair } from "./machine.ts";

export interface Certificates {
  readonly own: KeyPair;
  /** The authority's certificate. */
  readonly ca: string;
}

/** Registers a listener for new certificates. */
export type OnRenewal = (listener: (renewed: Certificates) => void) => void;

/** Raft keeps its old connections just as long. */
export const GRACE_MS = 4_000;

/** Ends the connections that are open now, once their present requests have had time to finish. */
export function endAfterGrace(sockets: ReadonlySet<Socket>): void {
  const old = [...sockets];
  setTimeout(() => {
    for (const socket of old) socket.destroy();
  }, GRACE_MS).unref();
}
