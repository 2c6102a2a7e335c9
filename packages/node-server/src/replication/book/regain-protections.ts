// A book that is restored to an earlier time regains what protected its customers at the backup's end. The leader logs
// this before the book's new name, and so before any request.
import { type Book, type Command, type UnixMillis, unixMillis, type UserId } from "@quorumbook/betting-core";
import { LONG_BREAK_MS, lowestLimits } from "@quorumbook/betting-core/internal";

/** An entry gets its time when it is logged, which is at most this much after its command was made. */
const LOGGED_WITHIN_MS = 60_000;

export interface LaterProtection {
  readonly command: Command;
  /** It is a break that was long enough to end only with the customer's confirmation. */
  readonly waitsForReturn?: boolean | undefined;
}

/** Apply each command before you take the next. A repeat changes nothing, so a new leader can begin again. */
export function* regainingCommands(
  book: () => Book,
  now: () => number,
  protections: readonly LaterProtection[] = [],
): Generator<Command> {
  for (const { command: read, waitsForReturn } of protections) {
    const command = waitsForReturn === true ? withLongBreak(book(), now(), read) : read;
    if (command.type === "setLimits") {
      // The command replaces all limits of a person, so one that it leaves out would end after a day.
      const limits = { ...command.limits, ...lowestLimits(book().limits(command.actor), command.limits) };
      yield { ...command, limits };
      continue;
    }
    // A customer who has signed up in the dropped time can still sign in.
    for (const actor of customersOf(command))
      if (!book().hasAccount(actor)) yield { type: "openAccount", actor };
    yield command;
  }
}

/** The book counts a break from its entry, so what is left of a long one might end without the customer's confirmation. */
function withLongBreak(book: Book, now: number, command: Command): Command {
  const longEnough = (userId: UserId, by: string, until: number): UnixMillis => {
    const { breaks } = book.persons.of(userId, unixMillis(now));
    const running = breaks.find((each) => each.userId === userId && each.by === by);
    return unixMillis(Math.max(until, (running?.since ?? now + LOGGED_WITHIN_MS) + LONG_BREAK_MS));
  };
  if (command.type === "setBreak")
    return { ...command, until: longEnough(command.userId, command.by, command.until) };
  if (command.type !== "setLimits") return command;
  const excludedUntil = longEnough(command.actor, "own", command.limits.excludedUntil ?? 0);
  return { ...command, limits: { ...command.limits, excludedUntil } };
}

function customersOf(command: Command): UserId[] {
  if (command.type === "linkAccounts") return [command.userId, command.otherId];
  return command.type === "setBreak" || command.type === "setTerms" ? [command.userId] : [];
}
