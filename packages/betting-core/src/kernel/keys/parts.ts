// Some commands work for a request without running under its key: the items of a list, and the steps of an approval. Such
// a command names that key in `partOf`. It is refused once the request was given up, and otherwise leaves a trace, from
// which the book knows that the request has arrived.

import type { AnyCommand } from "../apply/declaration.ts";
import { added, KEY_MAX, type Layout, text } from "../base/bytes/layout.ts";
import { RESULT } from "../base/codes.ts";
import { SINCE } from "../base/versions.ts";
import type { KernelState } from "../state.ts";
import { hashRequest } from "./hash-request.ts";
import { DAY, HOUR, type Slot } from "./requests-table.ts";

/** A command that can be one of several steps of a request. */
export interface Part {
  /** The idempotency key of the actor's request that this command is a part of; from version 10 on. */
  readonly partOf?: string;
}

export const partOf: Layout<string | undefined> = added(SINCE.givingUp, text(KEY_MAX, 1));

/** The items of a list share one trace, which is renewed only when it is this old. */
const TRACE_RENEWED_MS = 60_000;

/** Makes the key the current one. */
export function findKey({ hasher, requests }: KernelState, actor: string, key: string, at: number): Slot {
  const { low, high } = hashRequest(hasher, actor, key, 0);
  return requests.find(low, high, 0, at);
}

/** Makes the trace the current key. Its name is longer than any key, so no request can use it up. */
export function findTrace(state: KernelState, actor: string, key: string, type: string, at: number): Slot {
  return findKey(state, actor, key.padEnd(KEY_MAX) + type, at);
}

export function isPartOfGivenUp(state: KernelState, { actor, partOf: key }: AnyCommand & Part): boolean {
  const slot = key === undefined ? 0 : findKey(state, actor, key, state.at);
  return slot !== 0 && state.requests.recordOf(slot).result === RESULT.given_up;
}

/** Call it once the book has accepted the command. @param decided the number that its rule has returned */
export function leaveTrace(state: KernelState, command: AnyCommand & Part, decided: number): void {
  if (command.partOf === undefined) return;
  const { requests, features, index, at } = state;
  const { trace } = features.commands.declarationOf(command.type);
  const reference = trace?.reference?.(command, decided) ?? 0;
  const slot = findTrace(state, command.actor, command.partOf, command.type, at);
  const isRecent = slot !== 0 && at - requests.timeOf(slot) < TRACE_RENEWED_MS;
  if (isRecent && requests.recordOf(slot).reference === reference) return;
  const lifetime = trace?.lifetime === "hour" ? HOUR : DAY;
  requests.record(lifetime, features.commands.byteOf(command.type), reference, RESULT.accepted, index, at);
}
