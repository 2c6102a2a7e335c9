// A mistake on which all replicas agree, so that no comparison between them can find it.
import { isDeepStrictEqual } from "node:util";
import type { StateMachine } from "../state-machine.ts";
import type { InnerSubject } from "./cluster/inner-subject.ts";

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

function kindOf(value: unknown): string {
  if (typeof value !== "object") return typeof value;
  if (value === null) return "null";
  return value instanceof Uint8Array
    ? "bytes"
    : ((Object.getPrototypeOf(value) as object | null)?.constructor.name ?? "Object");
}
