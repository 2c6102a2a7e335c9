// What a book is made of besides the kernel. All of it is listed before the book exists, and the lists never change.

import type { CommandList } from "./apply/command-list.ts";
import type { AnyCommand } from "./apply/declaration.ts";
import type { TickWork } from "./apply/expire.ts";
import type { FollowUp } from "./apply/follow-ups.ts";
import type { Hooks } from "./hooks.ts";
import type { StoredIndex } from "./snapshot/book-image.ts";
import type { StoredList } from "./snapshot/stored-list.ts";
import type { KernelState } from "./state.ts";

/**
 * @template State the kernel's state, with the tables of the features
 * @template Command the commands of the kernel and of the features
 */
export interface Features<State = KernelState, Command extends AnyCommand = AnyCommand> {
  readonly commands: CommandList<State, Command>;
  readonly hooks: Hooks<State, Command>;
  /** A tick does these in order. */
  readonly tickWork: readonly TickWork<State>[];
  /** These run after each entry, in order. */
  readonly followUps: readonly FollowUp<State, Command>[];
  /** The types of the features' events that concern one customer. An entry emits them with those of bets. */
  readonly personalEvents: readonly string[];
  /** The lists that a snapshot has after the audit log, in their order. */
  listsOf(state: State): readonly StoredList[];
  /** The indexes that take too long to rebuild at each restart. */
  indexesOf(state: State): readonly StoredIndex[];
}

/** The kernel only gives a feature the state that it belongs to, and commands from its own list. So it can forget their types. */
export function forKernel<State extends KernelState, Command extends AnyCommand>(
  features: Features<State, Command>,
): Features {
  return features as unknown as Features;
}
