import { type Duplex, pipeline } from "node:stream";

/** A connection that is both ends of a pipeline gets more than the ten listeners at which Node warns of a leak. */
const LISTENERS_MAX = 20;

/** Passes the bytes of each connection to the other, until both have ended or one fails. */
export function splice(one: Duplex, other: Duplex): void {
  // `pipeline` throws at a connection that has closed in the meantime, and that would end the process.
  if (one.destroyed || other.destroyed) for (const side of [one, other]) side.destroy();
  else pipeline(one.setMaxListeners(LISTENERS_MAX), other, one, () => undefined);
}
