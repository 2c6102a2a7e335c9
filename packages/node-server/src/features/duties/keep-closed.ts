// What a person has stopped or closed stays so in a restored book. The leader logs this before the book's new name, and so
// before any request, and before any other record drops those of the old cluster.
import { type Book, type Command, SYSTEM } from "@quorumbook/betting-core";
import { SINCE } from "@quorumbook/betting-core/internal";
import { keepRecordedStop } from "../../version-9/keep-recorded-stop.ts";
import type { Closed } from "../../replication/book/restore-note.ts";

/** @returns nothing that the book has already, so a new leader can repeat it */
export function keepClosedCommands(book: Book, cluster: string, closed: Closed = {}): Command[] {
  const commands: Command[] = [];
  if (closed.membersOnly === true && book.rules().membersOnly !== true)
    commands.push({
      type: "setRules",
      actor: SYSTEM,
      membersOnly: true,
      reason: "The book was private before its restore",
    });
  if (book.version < SINCE.stops) return [...commands, ...keepRecordedStop(book, cluster, closed)];
  const reason = closed.stop?.reasons.at(-1);
  const { owners = [], except } = book.stops.emergency() ?? {};
  // A later pull has taken back the exceptions, and only an admin may end a stop that the system has pulled.
  const isKept = owners.includes(SYSTEM) && except?.fixtureIds.length === 0 && except.gameIds.length === 0;
  if (reason !== undefined && !isKept) commands.push({ type: "pullEmergencyStop", actor: SYSTEM, reason });
  return commands;
}
