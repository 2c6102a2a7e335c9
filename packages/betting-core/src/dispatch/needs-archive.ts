// Which commands `apply` cannot decide from memory.

import { checkObject } from "../base/arguments.ts";
import type { Command } from "../commands.ts";
import { isPaymentCommand, needsOldPayment } from "../features/payments/archived-payments.ts";
import type { Subject } from "../state/archive/archive.ts";
import { shortKeyOf } from "../state/archive/old-keys.ts";
import type { BookState } from "../state/book-state.ts";
import type { RequestHash } from "../state/requests/hash-request.ts";
import { tieMarketsElsewhere } from "../state/tables/tie-markets.ts";
import { declarationOf, keyLifetimeOf } from "./declared.ts";

export function needsArchive(state: BookState, command: Command, request: RequestHash | undefined): boolean {
  const { archive } = state;
  if (archive.segments.length === 0) return false;
  if (isPaymentCommand(command)) return needsOldPayment(state, command);
  if (request !== undefined && isPayment(command) && archive.keys.find(shortKeyOf(request)) !== undefined)
    return true;
  // `archivedGamesOf` would read a file for a bet.
  return subjectsOf(command).some((subject) =>
    "betId" in subject ? archive.isArchived(subject.betId) : archivedGamesOf(state, subject).length > 0,
  );
}

/** The games, bets and fixtures that a command needs in memory. */
export function subjectsOf(command: Command): readonly Subject[] {
  checkObject(command, "command", "an object with a type", "type");
  if (command.type === "placeBet") return [{ gameId: command.gameId }];
  const declaration = declarationOf(command.type);
  return declaration.ifArchived === undefined ? [] : declaration.subjects(command);
}

/**
 * Whether the command's key may be among the permanent keys of the archive. The key of a bet is permanent too, but it
 * stays with the bet's row.
 */
export function isPayment(command: Command): boolean {
  // The key of a requested deposit lasts a day, but the request may repeat a deposit from before the cashier came.
  if (command.type === "requestPayment") return true;
  return command.type !== "placeBet" && keyLifetimeOf(command) === "permanent";
}

/** Lists the archived games of a subject. It reads a file only if the subject is a bet. */
export function archivedGamesOf(state: BookState, subject: Subject): number[] {
  const { archive, bets, fixtures, games } = state;
  if ("betId" in subject) return archive.isArchived(subject.betId) ? [bets.game.get(subject.betId)] : [];
  if ("gameId" in subject) return games.isArchived(subject.gameId) ? [subject.gameId] : [];
  const fixture = "ref" in subject ? fixtures.find(subject.ref) : fixtures.get(subject.fixtureId);
  if (fixture === undefined) return [];
  const hasTie = "withTie" in subject && state.version >= (subject.tieSince ?? 1);
  const elsewhere = hasTie ? tieMarketsElsewhere(state, fixture) : [];
  return [...fixture.gameIds, ...elsewhere].filter((id) => games.isArchived(id));
}
