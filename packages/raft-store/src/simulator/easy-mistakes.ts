// Two mistakes on which all replicas agree, so that no comparison between them can find one.
import { isDeepStrictEqual } from "node:util";
import type { StateMachine } from "../state-machine.ts";
import type { InnerSubject } from "./cluster/inner-subject.ts";

/** Names the first part of a command that arrives as something else than was sent. */
export function changedPart(sent: unknown, arrived: unknown, place = "command"): string | undefined {
  if (kindOf(sent) !== kindOf(arrived))
    return `${place} is sent as ${kindOf(sent)}, and arrives as ${kindOf(arrived)}`;
  if (typeof sent !== "object" || sent === null || sent instanceof Date || sent instanceof Uint8Array) {
    const isSame = sent instanceof Uint8Array || isDeepStrictEqual(sent, arrived);
    return isSame ? undefined : `${place} arrives with another value`;
  }
  const parts = new Map(Object.entries(arrived as object));
  for (const [key, part] of Object.entries(sent)) {
    const change = changedPart(
      part,
      parts.get(key),
      Array.isArray(sent) ? `${place}[${key}]` : `${place}.${key}`,
    );
    if (change !== undefined) return change;
  }
  return undefined;
}

function kindOf(value: unknown): string {
  if (typeof value !== "object") return typeof value;
  if (value === null) return "null";
  return value instanceof Uint8Array
    ? "bytes"
    : ((Object.getPrototypeOf(value) as object | null)?.constructor.name ?? "Object");
}

/** Whether the machine's `state` stays as it began through a whole run, while its results are other states. */
export function returnsNewState(
  machine: StateMachine<unknown, unknown>,
  fresh: StateMachine<unknown, unknown>,
  subject: InnerSubject,
): boolean {
  const stateOf = (each: object): unknown => Reflect.get(each, "state");
  const initial = stateOf(fresh);
  if (typeof initial !== "object" || initial === null) return false;
  const fieldsOf = (value: unknown): string =>
    `${kindOf(value)} ${Object.keys(Object(value)).toSorted().join()}`;
  let hasReturnedOne = false;
  for (const result of subject.resultsOf(machine)) {
    if (!isDeepStrictEqual(stateOf(machine), initial)) return false;
    const isLikeState = Array.isArray(initial)
      ? Array.isArray(result)
      : fieldsOf(result) === fieldsOf(initial);
    hasReturnedOne ||= isLikeState && !isDeepStrictEqual(result, initial);
  }
  return hasReturnedOne;
}
