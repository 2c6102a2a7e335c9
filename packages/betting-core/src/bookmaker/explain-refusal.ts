// Refusals whose advice depends on the command and on the book's state.

import type { Command } from "../all-features/commands.ts";
import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import type { Rejection } from "../kernel/base/rejections.ts";
import { type KeyUse, useOfKey } from "../queries/use-of-key.ts";
import { type BookClock, mayComeFromTime } from "./book-clock.ts";
import { movedByOwnStake } from "./quote.ts";
import { ADD_BANKROLL, Refusal, setAllowance, setRules } from "./refusal.ts";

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
    new Refusal(rejection, positionMessage(rejection, command) ?? playMoneyMessage(book, rejection));
  if (
    rejection.code === "wrong_status" &&
    command?.type === "settleGame" &&
    isCalledOff(book, command.gameId)
  )
    refusal.message = "The question was called off. If that was a mistake, settle it with a reason.";
  if (rejection.code === "wrong_status" && command?.type === "voidGame")
    refusal.message += " To cancel the result and return the stakes, call callOff({ question, reason }).";
  if (rejection.code === "insufficient_balance" && command?.type !== "withdraw" && hasOnlyGifts(book))
    refusal.message += ` A deposit rules out seasons, so for a game with a daily allowance, instead call ${setAllowance()}.`;
  if (rejection.code === "stake_above_cap" && command !== undefined)
    refusal.message += capAdvice(book, command);
  return mayComeFromTime(rejection) ? clock.explain(refusal) : refusal;
}

function isCalledOff(book: Book, gameId: number): boolean {
  return stateOf.get(book)!.games.get(gameId)?.status === "voided";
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

function positionMessage(rejection: Rejection, command: Command | undefined): string | undefined {
  if (command?.type === "sellAllPositions" && rejection.code === "no_cash_out")
    return "The customer holds nothing on this question.";
  if (command?.type !== "sellPosition") return undefined;
  if (rejection.code === "no_cash_out") return "The customer holds nothing on this answer.";
  if (rejection.code !== "part_not_offered") return undefined;
  return (command.stake ?? 0) > rejection.stakeLeft
    ? `The position has only ${rejection.stakeLeft} cents of stake left. Lower stakeCents, or leave it out to sell all.`
    : "The oldest bet of this position has been sold in ten parts. Sell at least the rest of that bet, or leave stakeCents out to sell all.";
}

/** A book for play money takes no deposit, and a book that has taken one can never have seasons. */
function playMoneyMessage(book: Book, rejection: Rejection): string | undefined {
  const { rules, counters } = stateOf.get(book)!;
  if (rejection.code === "not_play_money")
    return counters.deposits > 0 || rules?.payments === "none"
      ? "This needs play money, but the book has taken a deposit. Open a new book with playMoney: true, and give it allowanceCents for top-ups."
      : `This needs play money. To end deposits and withdrawals in this book, call ${setRules('payments: "none"')}.`;
  if (rules?.payments !== "none") return undefined;
  const advice =
    rules.allowance === undefined
      ? `To give points, call credit({ customer, amountCents }). To let customers claim a daily allowance, call ${setAllowance()}.`
      : `To top their money up to ${rules.allowance.amount} cents, call claimAllowance({ customer }) when it is due.`;
  if (rejection.code === "payments_off")
    return `This book has play money, so customers cannot deposit or withdraw. ${advice}`;
  return rejection.code === "insufficient_balance"
    ? `The customer has only ${rejection.balance} cents. ${advice}`
    : undefined;
}

/** Whether the book would take a deposit, but has been played with welcome gifts alone so far. */
function hasOnlyGifts(book: Book): boolean {
  const { rules, counters } = stateOf.get(book)!;
  return (rules?.payments ?? "self") === "self" && counters.welcomeBalance > 0 && counters.deposits === 0;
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
