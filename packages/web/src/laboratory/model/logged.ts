// Entries as the laboratory keeps them, in a node's memory and on its disk.
import type { Entry, PersistOp } from "@quorumbook/raft-store/core";
import type { Order } from "./run.ts";

export interface Logged extends Entry {
  /** Undefined for the empty entry with which a leader begins its term. */
  readonly order: Order | undefined;
}

export function bytesOf(order: Order): Uint8Array {
  return new TextEncoder().encode(JSON.stringify(order));
}

export function orderIn(data: Uint8Array): Order {
  return JSON.parse(new TextDecoder().decode(data)) as Order;
}

export function loggedOf({ index, term, at, type, session, seq, data }: Entry): Logged {
  const order = type === "command" ? orderIn(data) : undefined;
  return { index, term, at, type, session, seq, data: data.slice(), order };
}

/** Carries out a write that the core has asked for. @returns the entries that it has added, and those that it has replaced */
export function write(
  log: Logged[],
  { truncateFrom, entries }: PersistOp,
): { added: Logged[]; removed: Logged[] } {
  const removed = truncateFrom === undefined ? [] : log.splice(truncateFrom - 1);
  const added = [...entries].map(loggedOf);
  log.push(...added);
  return { added, removed };
}
