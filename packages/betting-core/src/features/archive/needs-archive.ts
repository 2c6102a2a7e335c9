// Which commands `apply` cannot decide from memory.

import type { BookState } from "../../all-features/book-state.ts";
import type { Command } from "../../all-features/commands.ts";
import type { Subject } from "../../kernel/apply/declaration.ts";
import { shortKeyOf } from "../../kernel/archive/old-keys.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { hashCommand } from "../../kernel/keys/hash-command.ts";
import type { RequestHash } from "../../kernel/keys/hash-request.ts";
import { tieMarketsElsewhere } from "../fixtures/tie-markets.ts";
import { isPaymentCommand, needsOldPayment } from "../payments/archived-payments.ts";

export function refuseArchived(state: BookState, command: Command): Rejection | undefined {
  if (state.archive.segments.length === 0) return undefined;
  const { key } = command;
  const request =
    key !== undefined && isPayment(state, command) ? hashCommand(state, command, key) : undefined;
  return needsArchive(state, command, request) ? { code: "archived" } : undefined;
}

export function needsArchive(state: BookState, command: Command, request: RequestHash | undefined): boolean {
  const { archive } = state;
  if (archive.segments.length === 0) return false;
  if (isPaymentCommand(command)) return needsOldPayment(state, command);
  if (
    request !== undefined &&
    isPayment(state, command) &&
    archive.keys.find(shortKeyOf(request)) !== undefined
  )
    return true;
  // `archivedGamesOf` would read a file for a bet.
  return state.commands
    .subjectsOf(command)
    .some((subject) =>
      "betId" in subject ? archive.isArchived(subject.betId) : archivedGamesOf(state, subject).length > 0,
    );
}

/**
 * Whether the command's key may be among the permanent keys of the archive. The key of a bet is permanent too, but it
 * stays with the bet's row.
 */
export function isPayment({ commands, version }: BookState, command: Command): boolean {
  // The key of a requested deposit lasts a day, but the request may repeat a deposit from before the cashier came.
  if (command.type === "requestPayment") return true;
  return command.type !== "placeBet" && commands.keyLifetimeOf(command, version) === "permanent";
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
