// Rebuilds a refusal for a repeat. The code is the first one's, and the details are current.

import { tooLittleToStake } from "../accounts/spendable.ts";
import type { AnyCommand, Subject } from "../apply/declaration.ts";
import { BET_STATUSES } from "../base/codes.ts";
import { firstAnswer } from "../base/first-answer.ts";
import { invalid } from "../base/rejected.ts";
import type { Rejection, RejectionCode } from "../base/rejections.ts";
import { type BetId, type GameId, trusted } from "../base/units.ts";
import { betRefusalAgain } from "../bets/bet-refusal-again.ts";
import { fateOf } from "../bets/bet-view.ts";
import { isBet } from "../bets/numbered-bet.ts";
import { statusAt } from "../games/stops.ts";
import { statusUnder } from "../settlement/payout-rule.ts";
import type { KernelState } from "../state.ts";
import type { BetStatus } from "../views.ts";

export function refusalAgain(
  state: KernelState,
  command: AnyCommand,
  code: RejectionCode,
  leg: number,
): Rejection {
  const { features, hooks } = state;
  return (
    (isBet(command)
      ? undefined
      : features.commands.declarationOf(command.type).refusal?.(state, command, code, leg)) ??
    firstAnswer(hooks.refuseAgain, (hook) => hook(state, command, code)) ??
    (isBet(command) ? betRefusalAgain(state, command, code) : undefined) ??
    refusalBySubject(state, command, code) ??
    invalid("", "refused before with the same key")
  );
}

/** The details that follow from the actor and from the game or bet that the command is about. */
function refusalBySubject(
  state: KernelState,
  command: AnyCommand,
  code: RejectionCode,
): Rejection | undefined {
  const { betId, gameId } = idsOf(state, state.features.commands.subjectsOf(command)[0]);
  const game = state.games.get(gameId);
  const account = state.accounts.find(command.actor);
  switch (code) {
    case "request_gone":
    case "request_outdated":
    case "request_replaced":
    case "request_done":
    case "request_refused":
      return { code };
    case "drawn_game":
    case "idempotency_conflict":
    case "given_up":
    case "no_cash_out":
    case "prices_out_of_date":
    case "taken_over":
    case "not_verified":
    case "user_blocked":
    case "account_not_empty":
    case "no_allowance":
    case "payment_claimed":
    case "payouts_held":
    case "customer_in_debt":
    case "review_required":
    case "review_changed":
    case "not_play_money":
    case "result_not_overdue":
    case "bets_open":
    case "season_changing":
    case "picks_not_open":
    case "pick_too_late":
    case "joker_locked":
    case "too_many_payments":
    case "too_many_waiting":
    case "unknown_seed":
      return { code };
    case "game_not_found":
      return { code, gameId };
    case "bet_not_found":
      return { code, betId };
    case "betting_closed":
    case "wrong_status":
      return { code, gameStatus: game === undefined ? "closed" : statusAt(state, game, state.at) };

    case "excluded":
      return { code, excludedUntil: state.at };
    case "insufficient_balance":
      return tooLittleToStake(state, account);
    case "invalid_odds":
      return { code, tick: game?.text.pricing.tick ?? 0 };
    case "bet_closed": {
      const status =
        game === undefined ? 0 : statusUnder(game, fateOf(state, betId), state.bets.outcome.get(betId));
      return { code, betStatus: BET_STATUSES[status] as BetStatus };
    }
    // Only the command's own `refusal`, or a feature, knows the details of these.
    case "fixture_not_found":
    case "allowance_not_due":
    case "payment_closed":
    case "payment_not_found":
    case "reference_used":
    case "already_settled":
    case "house_underfunded":
    case "limit_reached":
    case "margin_exceeded":
    case "not_combinable":
    case "odds_changed":
    case "outcome_not_offered":
    case "outcome_withdrawn":
    case "part_not_offered":
    case "preview_stale":
    case "price_changed":
    case "prices_changed":
    case "reveal_too_late":
    case "stake_above_cap":
    case "stake_too_small":
    case "unknown_outcome":
    // The book records no key with these.
    case "archived":
    case "set_aside":
    case "frozen":
    case "book_version":
    case "payments_off":
    case "invalid_request":
      return undefined;
    default:
      return code satisfies never;
  }
}

/** An id is 0 where the subject has none. */
function idsOf({ bets }: KernelState, subject: Subject | undefined): { betId: BetId; gameId: GameId } {
  if (subject !== undefined && "betId" in subject) {
    const isKnown = subject.betId >= 1 && subject.betId <= bets.count;
    return { betId: trusted(subject.betId), gameId: trusted(isKnown ? bets.game.get(subject.betId) : 0) };
  }
  return {
    betId: trusted(0),
    gameId: trusted(subject !== undefined && "gameId" in subject ? subject.gameId : 0),
  };
}
