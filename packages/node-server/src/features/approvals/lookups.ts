// What several summaries read from the book, and how they word it.
import { gameId, type GameView, ODDS_SCALE, type UserId } from "@quorumbook/betting-core";
import { type BetDecision, protectionsOf } from "@quorumbook/betting-core/internal";
import { ProblemError, PROBLEMS } from "../../contract/problem-codes.ts";
import { inSteps } from "../../http/in-steps.ts";
import type { Scene } from "./guarded.ts";

export function gainsOf({ services, now }: Scene, decision: BetDecision): Promise<Map<UserId, number>> {
  return services.archiveAccess.read(() =>
    inSteps(protectionsOf(services.machine.book).gainsOf(decision, now)),
  );
}

export function gainOf(userId: string, gain = 0): Map<UserId, number> {
  return new Map([[userId as UserId, gain]]);
}

/** Returns the book's reason in place of a value, if the book would refuse the request as it stands. */
export async function orRefusal<Value>(read: () => Value | Promise<Value>): Promise<Value | string> {
  try {
    return await read();
  } catch (error) {
    if (isRefusalOfBook(error)) return error.refusal.detail;
    throw error;
  }
}

/** Any other error says nothing about the request, such as that of a node without a leader. */
export function isRefusalOfBook(error: unknown): error is ProblemError {
  return (
    error instanceof ProblemError && [400, 403, 404, 409, 422].includes(PROBLEMS[error.refusal.code].status)
  );
}

export function wouldRefuse(reason: string, subject = "this"): string {
  return `The book would refuse ${subject}: ${reason}`;
}

export function matchName({ book }: Scene, id: number): string {
  return book.fixture(id)?.name ?? `Match ${id}`;
}

export function marketName({ book }: Scene, id: number): string {
  return book.game(gameId(id))?.question ?? `Market ${id}`;
}

export function labelOf(game: GameView | undefined, key: string): string {
  return game?.outcomes.find((outcome) => outcome.key === key)?.label ?? key;
}

export function oddsText(odds: number | null | undefined, scale = ODDS_SCALE): string {
  return odds
    ? (odds / scale).toLocaleString("en", { minimumFractionDigits: 2, maximumFractionDigits: 4 })
    : "–";
}

export function counted(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`;
}
