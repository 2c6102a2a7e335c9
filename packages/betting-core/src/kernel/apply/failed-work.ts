// Remembers what the book was working on when a rule threw. A tick does many things, and only one of them must be frozen.

import type { Deadlines } from "../games/deadlines.ts";
import type { KernelState } from "../state.ts";
import type { AnyCommand } from "./declaration.ts";
import { type FrozenSubject, subjectOfGame, type Task } from "./freezes-table.ts";

/** What `apply` was doing when it threw: the request itself, or other work that had come due. It is plain JSON. */
export type FailedWork = FrozenSubject | { readonly kind: "request" };

/** A test's stand-in for a bug. It is called after each piece of work, and throws if that piece is to fail. */
export type Fault<Command = AnyCommand> = (work: FailedWork, command?: Command) => void;

export const REQUEST: FailedWork = { kind: "request" };

const blamed = new WeakMap<object, FrozenSubject>();

/** What the book was working on when `apply` threw this error. Every replica gives the same answer. */
export function subjectOfFailure(error: unknown): FailedWork {
  return (error instanceof Object ? blamed.get(error) : undefined) ?? REQUEST;
}

/** Does work on one subject. If pieces of work are nested, a failure belongs to the innermost. */
export function workOn<Result>(state: KernelState, subject: FrozenSubject, work: () => Result): Result {
  try {
    const result = work();
    state.fault?.(subject);
    return result;
  } catch (error) {
    if (error instanceof Object && !blamed.has(error)) blamed.set(error, subject);
    throw error;
  }
}

/** Does one of the book's own tasks, unless it is frozen. */
export function doTask<Result>(state: KernelState, task: Task, work: () => Result): Result | undefined {
  return state.freezes.hasTask(task) ? undefined : workOn(state, { kind: "task", task }, work);
}

/** What the ids in a list of deadlines stand for. */
export type RowKind = "game" | "match" | "payment" | "feed";

export function subjectOfRow({ games }: KernelState, kind: RowKind, id: number): FrozenSubject {
  if (kind !== "game") return { kind, id };
  const game = games.isArchived(id) ? undefined : games.get(id);
  return game === undefined ? { kind: "market", id } : subjectOfGame(game);
}

/** The first row that is due and not frozen, or 0. */
export function nextDue(
  state: KernelState,
  deadlines: Deadlines,
  kind: RowKind,
  at: number = state.at,
): number {
  const { freezes } = state;
  let id = deadlines.due(at);
  if (freezes.isEmpty) return id;
  for (; id !== 0 && freezes.has(subjectOfRow(state, kind, id)); id = deadlines.due(at)) {
    deadlines.passBy();
    state.passedBy.add(deadlines);
  }
  return id;
}

/** Works on the first row that is due and not frozen. @returns whether there was one */
export function workOnNextDue(
  state: KernelState,
  deadlines: Deadlines,
  kind: RowKind,
  work: (id: number) => void,
): boolean {
  const id = nextDue(state, deadlines, kind);
  if (id !== 0) workOn(state, subjectOfRow(state, kind, id), () => work(id));
  return id !== 0;
}
