// The stops of a match or a market, as staff see them.
import { type Book, gameId, type StopView } from "@quorumbook/betting-core";
import { ProblemError } from "../../contract/problem-codes.ts";
import type { StopAnswer } from "./schemas.ts";

export function stopsOfFixture(book: Book, fixtureId: number): StopAnswer[] {
  return book.stops.ofFixture(fixtureId).map((stop) => answerOf(stop, fixtureId));
}

export function stopsOfGame(book: Book, id: number): StopAnswer[] {
  return book.stops.ofGame(gameId(id)).map((stop) => answerOf(stop, book.game(gameId(id))?.fixtureId));
}

function answerOf(stop: StopView, fixtureId: number | undefined): StopAnswer {
  return { ...stop, ...(fixtureId !== undefined && { fixtureId }), gameIds: [...stop.gameIds] };
}

/** The book refuses a key's resume during the emergency stop as it does one on a match that a person runs. */
export function namingEmergencyStop(book: Book, error: unknown): unknown {
  const isTakenOver = error instanceof ProblemError && error.refusal.code === "taken_over";
  if (!isTakenOver || book.stops.emergency() === undefined) return error;
  const detail = "The emergency stop stands, so only staff who are signed in can resume a market.";
  return new ProblemError({ code: "taken_over", detail });
}
