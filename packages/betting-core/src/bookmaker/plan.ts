// A call that may write has two halves: it builds commands, and it reads their outcome. A log orders the commands in between.

import type { Command, CommandType } from "../all-features/commands.ts";
import { versionNeeded } from "../all-features/declared.ts";
import type { AcceptedOutcome } from "../all-features/outcomes.ts";
import type { Book } from "../book.ts";
import type { GameId, UnixMillis } from "../kernel/base/units.ts";
import { SINCE } from "../kernel/base/versions.ts";
import type { BookClock } from "./book-clock.ts";
import { explainRefusal } from "./explain-refusal.ts";
import { Refusal, refusedAgain } from "./refusal.ts";
import type { Executed, Transaction } from "./transaction.ts";

/** Programs written for releases up to 0.6.0 rely on a call upgrading the book to the version that it needs. */
const IMPLICIT_UPGRADE_MAX = 7;
/** Only `createBook` makes older books, and they have no leaderboard. */
const VERSION_MIN = SINCE.resultSums;

/** The book and its time, before or after the commands. */
export interface Context {
  readonly book: Book;
  readonly now: UnixMillis;
  readonly clock: BookClock;
}

export interface Plan<Result, Type extends CommandType = CommandType> {
  readonly commands: readonly Command[];
  readonly starts?: Transaction["starts"];
  readonly upgradesTo?: number;
  /** The match's id or the question's game that the commands were derived from. If another node changes it first, they are rebuilt. */
  readonly dependsOn?: string | GameId;
  /** @param outcome that of the last command, if there is one */
  result(after: Context, outcome: AcceptedOutcome<Type>): Result;
  /** Recognises a retry whose command differs from the first attempt's, and returns that attempt's result. */
  onKeyConflict?(after: Context): Result | undefined;
}

/**
 * @returns undefined if the call has nothing to write
 * @throws Refusal `book_version`, before a command that older releases cannot read reaches the log
 */
export function transactionOf(
  { commands, starts, upgradesTo = VERSION_MIN }: Plan<unknown>,
  { book, now, clock }: Context,
): Transaction | undefined {
  if (commands.length === 0 && starts === undefined) return undefined;
  clock.checkJump(now);
  let needs = book.version;
  for (const command of commands) needs = Math.max(needs, versionNeeded(command));
  if (needs > book.version && needs > IMPLICIT_UPGRADE_MAX)
    throw new Refusal({ code: "book_version", version: book.version, needs });
  return { version: Math.max(needs, upgradesTo), ticksFirst: book.tickDue(now), starts, commands };
}

/** @throws Refusal */
export function resultOf<Result>(plan: Plan<Result>, after: Context, executed?: Executed): Result {
  const outcome = executed?.applied?.outcome;
  if (outcome?.status !== "rejected") return plan.result(after, outcome as AcceptedOutcome);
  const { rejection } = outcome;
  if (executed?.applied?.replayed === true) throw refusedAgain(rejection);
  const first = rejection.code === "idempotency_conflict" ? plan.onKeyConflict?.(after) : undefined;
  if (first !== undefined) return first;
  throw explainRefusal(after.book, after.clock, rejection, executed?.command);
}
