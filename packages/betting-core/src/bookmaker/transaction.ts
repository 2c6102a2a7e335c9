// What one call of a `Bookmaker` writes. Every kind of log applies it with the same function.

import type { Command } from "../all-features/commands.ts";
import type { BookEvent } from "../all-features/events.ts";
import type { Applied } from "../all-features/outcomes.ts";
import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import { areVisitsDue } from "../features/multiples/visit-queue.ts";
import type { Entry } from "../kernel/apply/apply.ts";
import { FINISH_SETTLEMENTS } from "../kernel/apply/expire.ts";
import { type LogIndex, SYSTEM, trusted, type UnixMillis } from "../kernel/base/units.ts";

export const TICK: Command = { type: "expire", actor: SYSTEM };

/** The `version` of a transaction that upgrades no book. */
export const KEEPS_VERSION = 1;

/** Commands that are applied in order and at one log time, up to the first refusal. */
export interface Transaction {
  /** The book is upgraded to this version if it is older. */
  readonly version: number;
  /** Whether a tick comes first. The caller decides that, because `tickDue` may differ between releases. */
  readonly ticksFirst: boolean;
  /** The id of a match that starts at the log's time, unless it has already started. */
  readonly starts: string | undefined;
  readonly commands: readonly Command[];
}

export interface Executed {
  /** The last command that ran. */
  readonly command: Command | undefined;
  readonly applied: Applied | undefined;
  readonly events: readonly (readonly BookEvent[])[];
}

/**
 * A replicated log stores transactions, so a change here that alters the book needs a name in `SINCE`.
 *
 * @param apply applies one entry to the book
 */
export function execute(
  book: Book,
  { version, ticksFirst, starts, commands }: Transaction,
  at: UnixMillis,
  apply: (command: Command, entry: Required<Entry>) => Applied = (command, entry) =>
    book.apply(command, entry),
): Executed {
  const events: (readonly BookEvent[])[] = [];
  const enter = (command: Command): Applied => {
    const applied = apply(command, {
      index: trusted<LogIndex>(book.index + 1),
      at,
      version: Math.max(version, book.version),
    });
    events.push(applied.events);
    return applied;
  };
  if (ticksFirst) enter(TICK);
  let command: Command | undefined;
  let applied: Applied | undefined;
  for (command of starts === undefined ? commands : [...startCommands(book, starts, at), ...commands]) {
    applied = enter(command);
    if (applied.outcome.status === "rejected") return { command, applied, events };
  }
  // A library has no timer that could finish the work later.
  while (hasUnfinishedPayouts(book, at)) enter(TICK);
  return { command, applied, events };
}

/** Whether a tick at that time would pay multiples, or write the ledger rows of a large settlement. */
export function hasUnfinishedPayouts(book: Book, at: UnixMillis): boolean {
  const state = stateOf.get(book)!;
  if (state.freezes.hasTask("tick")) return false;
  return FINISH_SETTLEMENTS.isDue(state, at) || areVisitsDue(state, at);
}

function startCommands(book: Book, ref: string, at: UnixMillis): Command[] {
  const { startsAt, state, competition, participants } = book.fixture(ref)!;
  if (startsAt <= at || state !== "scheduled") return [];
  return [{ type: "putFixture", actor: SYSTEM, ref, competition, participants, startsAt: at, markets: [] }];
}
