// A book that is restored to an earlier time regains what protected its customers at the backup's end. The leader logs
// this before the book's new name, and so before any request.
import type { Book, Command, UserId } from "@quorumbook/betting-core";
import { lowestLimits } from "@quorumbook/betting-core/internal";

/** Apply each command before you take the next. A repeat changes nothing, so a new leader can begin again. */
export function* regainingCommands(
  book: () => Book,
  protections: readonly Command[] = [],
): Generator<Command> {
  for (const command of protections) {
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

function customersOf(command: Command): UserId[] {
  if (command.type === "linkAccounts") return [command.userId, command.otherId];
  return command.type === "setBreak" || command.type === "setTerms" ? [command.userId] : [];
}
