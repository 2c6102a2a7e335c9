// Refusals whose advice depends on the command and on the book's state.

import type { Command } from "../all-features/commands.ts";
import type { Book } from "../book.ts";
import type { Rejection } from "../kernel/base/rejections.ts";
import { type KeyUse, useOfKey } from "../queries/use-of-key.ts";
import { type BookClock, mayComeFromTime } from "./book-clock.ts";
import { movedByOwnStake } from "./quote.ts";
import { ADD_BANKROLL, Refusal } from "./refusal.ts";

export function explainRefusal(
  book: Book,
  clock: BookClock,
  rejection: Rejection,
  command?: Command,
): Refusal {
  if (rejection.code === "idempotency_conflict" && command !== undefined)
    return new Refusal(rejection, conflictMessage(useOfKey(book, command)));
  const refusal =
    (command?.type === "placeBet" ? movedByOwnStake(book, command, rejection) : undefined) ??
    new Refusal(rejection);
  if (rejection.code === "stake_above_cap" && command !== undefined)
    refusal.message += capAdvice(book, command);
  return mayComeFromTime(rejection) ? clock.explain(refusal) : refusal;
}

/** A new key is advised only if the first call has certainly done nothing. */
function conflictMessage(use: KeyUse | undefined): string | undefined {
  if (use === undefined) return undefined;
  const { type, status, betId, multipleId } = use;
  if (status === "rejected")
    return "The first call with this key had other values and was refused, so no money has moved. To try again, give a new key.";
  if (status === "waiting")
    return "The first call with this key had other values, and still waits for a decision. Retry it unchanged to learn its outcome.";
  if (betId === undefined && multipleId === undefined)
    return `The first call with this key (${type}) had other values and was accepted. It stands, and this call did nothing.`;
  const id = betId === undefined ? `multiple-${multipleId}` : `single-${betId}`;
  return `This key has already placed the bet ${id}, with other values. That bet stands: see findBet("${id}").`;
}

function capAdvice(book: Book, command: Command): string {
  if (command.type === "placeMultiple")
    return ' If the fund for combined bets is the limit, call apply({ type: "fundMultiples", actor: "system", amount, reason }).';
  if (command.type !== "placeBet") return "";
  const { margin, marginMax } = book.game(command.gameId)!.pricing;
  // Only fixed odds have a limit that can be raised.
  if (marginMax === undefined) return "";
  return book.totals().house < marginMax - margin
    ? ` The house is short of free money: call ${ADD_BANKROLL}.`
    : ` To risk more than ${marginMax} cents on this market, call apply({ type: "setMarginMax", actor: "system", gameId: ${command.gameId}, marginMax, reason }).`;
}
