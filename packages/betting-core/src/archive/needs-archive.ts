// Which commands `apply` cannot decide from memory.

import type { Command } from "../commands.ts";
import type { RequestHash } from "../requests/hash-request.ts";
import type { BookState } from "../state/book-state.ts";
import type { Subject } from "./archive.ts";
import { shortKeyOf } from "./old-keys.ts";

export function needsArchive(state: BookState, command: Command, request: RequestHash | undefined): boolean {
  const { archive } = state;
  if (archive.segments.length === 0 || command.type === "recallGame") return false;
  if ("betId" in command && archive.isAway(command.betId)) return true;
  if (request !== undefined && isPayment(command) && archive.keys.find(shortKeyOf(request)) !== undefined)
    return true;
  return (
    ("gameId" in command || "fixtureId" in command || "ref" in command) &&
    gamesAtRest(state, command).length > 0
  );
}

/** Whether the command's key is kept for good. */
export function isPayment({ type }: Command): boolean {
  return type === "deposit" || type === "withdraw" || type === "cashOut";
}

/** Reads a file only for a bet. */
export function gamesAtRest({ archive, bets, fixtures, games }: BookState, subject: Subject): number[] {
  if ("betId" in subject) return archive.isAway(subject.betId) ? [bets.game.get(subject.betId)] : [];
  if ("gameId" in subject) return games.rests(subject.gameId) ? [subject.gameId] : [];
  const fixture = "ref" in subject ? fixtures.find(subject.ref) : fixtures.get(subject.fixtureId);
  return (fixture?.gameIds ?? []).filter((id) => games.rests(id));
}
