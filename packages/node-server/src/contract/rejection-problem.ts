// The book's refusals as clients see them: the code, a sentence, and the facts to act on.
import { type FixtureState, OUTCOMES_MAX, type Rejection } from "@quorumbook/betting-core";
import { STILL_RECALLING } from "./archive-refusals.ts";
import { legsAnswer } from "./legs-answer.ts";
import { oddsToWire, priceToWire } from "./odds.ts";
import type { Refusal } from "./problem-codes.ts";
import { resultAnswer } from "./result-answer.ts";
import { timeToWire } from "./times.ts";

const STATE_DETAILS: Readonly<Record<FixtureState, string>> = {
  scheduled: "The fixture has not started yet.",
  halfTime: "The first half of the fixture is over.",
  final: "The fixture has its final result.",
  abandoned: "The fixture was abandoned.",
  postponed: "The fixture is postponed.",
};

const ENDED_REQUESTS = {
  request_gone: ["gone", "The request was withdrawn, or has expired. Ask for a new one."],
  request_outdated: ["outdated", "The request has ended, because its match has changed. Ask for a new one."],
  request_replaced: ["replaced", "The request was made again since you read it. Look at it once more."],
  request_refused: [
    "refused",
    "An admin has approved this request, and the book has refused it. The inbox says why.",
  ],
} as const;

export function rejectionProblem(rejection: Rejection): Refusal {
  const problem = problemOf(rejection);
  const { leg } = rejection;
  if (leg === undefined) return problem;
  const legs = "legs" in rejection && { legs: legsAnswer(rejection.legs, priceToWire) };
  return {
    ...problem,
    detail: `Leg ${leg + 1}: ${problem.detail}`,
    facts: { ...problem.facts, leg, ...legs },
  };
}

function problemOf(rejection: Rejection): Refusal {
  const { code } = rejection;
  switch (code) {
    case "idempotency_conflict":
      return { code, detail: "This Idempotency-Key was used before with another body or on another route." };
    case "given_up":
      return { code, detail: "This request was given up before it arrived, so nothing was done." };
    case "game_not_found":
      return { code, detail: `There is no game ${rejection.gameId}.`, facts: { gameId: rejection.gameId } };
    case "unknown_outcome":
      return {
        code,
        detail: `The game has no outcome "${rejection.outcome}".`,
        facts: { outcome: rejection.outcome },
      };
    case "betting_closed":
      return {
        code,
        detail:
          rejection.awaitsCorrection === true
            ? "The result of one of its picks is being checked. It can be cashed out again once that is decided."
            : rejection.gameStatus === "open"
              ? "Betting was stopped before the bet was decided. The game is open again."
              : `The game is ${rejection.gameStatus}; it takes no bets.`,
        facts: {
          gameStatus: rejection.gameStatus,
          ...(rejection.awaitsCorrection && { awaitsCorrection: true }),
        },
      };
    case "excluded": {
      const excludedUntil = timeToWire(rejection.excludedUntil);
      const detail =
        rejection.waitsForReturn === true
          ? `The exclusion ran until ${excludedUntil}, and holds until the customer confirms their return.`
          : `The account is excluded until ${excludedUntil}.`;
      return { code, detail, facts: { excludedUntil } };
    }
    case "outcome_not_offered":
      return {
        code,
        detail: `No odds are offered on ${rejection.outcome} at present.`,
        facts: { outcome: rejection.outcome },
      };
    case "invalid_odds": {
      const tick = oddsToWire(rejection.tick);
      return { code, detail: `Odds of this game are multiples of ${tick} above 1.`, facts: { tick } };
    }
    case "odds_changed": {
      const currentOdds = rejection.currentOdds === null ? null : oddsToWire(rejection.currentOdds);
      return {
        code,
        detail: `The odds are now ${currentOdds ?? "not offered"}.`,
        facts: { currentOdds, version: rejection.version },
      };
    }
    case "stake_too_small": {
      const { stake, stakeMin } = rejection;
      return stakeMin === undefined
        ? { code, detail: "At these odds the payout would not exceed the stake.", facts: { stake } }
        : { code, detail: `The least stake is ${stakeMin}.`, facts: { stake, stakeMin } };
    }
    case "stake_above_cap":
      return {
        code,
        detail: `The largest stake taken now is ${rejection.cap}.`,
        facts: { cap: rejection.cap },
      };
    case "limit_reached":
      return {
        code,
        detail: `The ${rejection.limit} limit of a ${rejection.window} leaves ${rejection.remaining}.`,
        facts: { limit: rejection.limit, window: rejection.window, remaining: rejection.remaining },
      };
    case "insufficient_balance": {
      const { balance, withdrawable, held, unapproved, disputed } = rejection;
      const isLocked = withdrawable !== undefined && withdrawable < balance - (held ?? 0) - (unapproved ?? 0);
      const waits = held === undefined ? "" : ` Waiting bets hold ${held} of it.`;
      const blocked = unapproved === undefined ? "" : ` Gains of ${unapproved} wait for approval.`;
      const checked =
        disputed === undefined ? "" : ` ${disputed} cannot be staked until staff have decided on it.`;
      const why = isLocked
        ? ` You can withdraw ${withdrawable} now. The rest is a gift that won or lost bets must free first, money from a cash-out that is still held, or waits for funds from the house.`
        : "";
      return {
        code,
        detail: `The balance is ${balance}.${waits}${blocked}${checked}${why}`,
        facts: { balance, withdrawable, held, unapproved, disputed },
      };
    }
    case "prices_out_of_date":
      return {
        code,
        detail:
          "The prices are out of date. Set new ones, or resume with keepPrices. A live score that has run out must be sent again first.",
      };
    case "taken_over":
      return {
        code,
        detail: "A person has taken this fixture over. Keys cannot change it until it is given back.",
      };
    case "wrong_status":
      if ("state" in rejection && rejection.phase !== undefined) {
        const { state, phase } = rejection;
        return {
          code,
          detail: `The match has a live score with the phase ${phase}.`,
          facts: { state, phase },
        };
      }
      return "state" in rejection
        ? { code, detail: STATE_DETAILS[rejection.state], facts: { state: rejection.state } }
        : {
            code,
            detail: `The game is ${rejection.gameStatus}.`,
            facts: { gameStatus: rejection.gameStatus },
          };
    case "already_settled":
      return rejection.facts === undefined
        ? {
            code,
            detail: "The game has another result.",
            facts: resultAnswer(rejection),
          }
        : {
            code,
            detail: "The fixture has other facts. Give a reason to correct them.",
            // The answer to a large question does not fit the released bounds. The fixture has it as `longOrder`.
            facts: rejection.facts.order?.flat().some((place) => place > OUTCOMES_MAX)
              ? {}
              : { facts: rejection.facts },
          };
    case "fixture_not_found":
      return {
        code,
        detail: `There is no fixture ${rejection.fixtureId}.`,
        facts: { fixtureId: rejection.fixtureId },
      };
    case "prices_changed": {
      const { priceVersion } = rejection;
      return { code, detail: `The prices are now at version ${priceVersion}.`, facts: { priceVersion } };
    }
    case "book_version": {
      const { version, needs } = rejection;
      const detail = `The book is at version ${version}, and upgrades itself after the week to go back. To do that now, and give up going back, run: quorumbook raise-version ${needs}`;
      return { code, detail, facts: { version, needs } };
    }
    case "preview_stale":
      return {
        code,
        detail:
          "Bets, cash-outs or the match have changed since the preview. Check the new figures, and send the request again.",
        facts: { previewHash: rejection.previewHash },
      };
    case "house_underfunded":
      return {
        code,
        detail: `The house has ${rejection.house} free, and this needs ${rejection.margin}.`,
        facts: { house: rejection.house, margin: rejection.margin },
      };
    case "bet_not_found":
      return { code, detail: `There is no bet ${rejection.betId}.` };
    case "margin_exceeded":
      return {
        code,
        detail: `The game could then cost ${rejection.excess} more than its reserve. Send force to accept that.`,
        facts: { excess: rejection.excess },
      };
    case "outcome_withdrawn":
      return {
        code,
        detail: `${rejection.outcome} was withdrawn and cannot win.`,
        facts: { outcome: rejection.outcome },
      };
    case "bet_closed":
      return {
        code,
        detail: `The bet is ${rejection.betStatus === "cashedOut" ? "cashed out" : rejection.betStatus}.`,
        facts: { betStatus: rejection.betStatus },
      };
    case "not_combinable":
      return { code, detail: rejection.message };
    case "payments_off":
      return { code, detail: "This book has play money. Nothing can be paid in or out." };
    case "payment_not_found":
      return { code, detail: `There is no payment ${rejection.paymentId}.` };
    case "payment_closed": {
      const state = rejection.paymentState;
      const detail =
        state === "requested"
          ? "A withdrawal cannot be taken back."
          : `The payment is ${state}, and that cannot change in this way.`;
      return { code, detail, facts: { state } };
    }
    case "reference_used": {
      const { paymentId } = rejection;
      return { code, detail: `Payment ${paymentId} has used this reference already.`, facts: { paymentId } };
    }
    case "payment_claimed":
      return { code, detail: "The provider may have this withdrawal already. Ask it by the lasting id." };
    case "payouts_held":
      return {
        code,
        detail:
          "The book was restored. Withdrawals wait until you have run: quorumbook reconcile STATEMENT.csv. In a site's book, bets wait too, and the site's back end ends the hold.",
      };
    case "customer_in_debt":
      return {
        code,
        detail:
          "The customer's balance is below zero or rests on a failed deposit, so the withdrawal waits. To put its money back into the balance, run: quorumbook payment fail ID --reason TEXT",
      };
    case "review_required":
      return {
        code,
        detail:
          "This much profit can be paid only after the customer has requested it, and an admin has reviewed it. Look for this customer in the inbox.",
      };
    case "request_gone":
    case "request_outdated":
    case "request_replaced":
    case "request_refused": {
      const [requestEnded, detail] = ENDED_REQUESTS[code];
      return { code: "forbidden", detail, facts: { requestEnded } };
    }
    case "request_done":
      return {
        code: "already_done",
        detail: "An admin has approved this request already. Do not send it again.",
      };
    case "review_changed":
      return {
        code,
        detail: "A review has ended or changed since it was read, so nothing was decided. Read it again.",
      };
    case "too_many_payments":
      return { code, detail: "At most 10 payments may wait, and at most 50 may be requested in 24 hours." };
    case "result_not_overdue":
      return { code, detail: "The match has its result, is postponed, or cannot have ended yet." };
    case "not_play_money":
      return {
        code,
        detail: "This needs the rule payments: none, in a book that never took a deposit.",
      };
    case "bets_open":
      return {
        code,
        detail: "Some bets are open or still being paid. Wait for their results, or void them.",
      };
    case "season_changing":
      return { code, detail: "The balances of the new season are being set. Bet again in a moment." };
    case "picks_not_open":
      return { code, detail: "This match takes no picks now." };
    case "pick_too_late":
      return { code, detail: "This match has begun. What you saved before stands." };
    case "joker_locked":
      return { code, detail: "Your joker of this round is on a match that has begun." };
    case "set_aside":
      return {
        code,
        detail:
          "A bug kept the book from doing this. Nothing has happened so far, and it is being looked at.",
      };
    case "frozen":
      return { code, detail: "This is being looked at. Try again when an admin has released it." };
    case "no_allowance":
      return { code: "not_found", detail: "This book has no allowance." };
    case "allowance_not_due": {
      const dueAt = timeToWire(rejection.dueAt);
      return { code, detail: `The next allowance is due at ${dueAt}.`, facts: { dueAt } };
    }
    case "user_blocked":
      return { code, detail: "This account is blocked, or is not that of one of the site's users." };
    case "account_not_empty":
      return { code, detail: "The user still has coins, a debt or an open bet, so nothing was erased." };
    case "not_verified":
      return {
        code,
        detail:
          "The operator must verify who you are before you can deposit, bet or withdraw. Your account page says how.",
      };
    case "too_many_waiting":
      return { code, detail: "20 of your bets and cash-outs wait already. Try again when they are decided." };
    case "no_cash_out":
      return { code, detail: "This bet cannot be cashed out at the moment." };
    case "part_not_offered":
      return {
        code,
        detail: `${rejection.stakeLeft} of the stake is left. You can cash out no more than that, and after ten parts only all of it.`,
        facts: { stakeLeft: rejection.stakeLeft },
      };
    case "price_changed":
      return {
        code,
        detail: `The price is now ${rejection.currentPrice ?? "gone"}.`,
        facts: { currentPrice: rejection.currentPrice },
      };
    case "drawn_game":
      return { code, detail: "This game is decided by its draw. It cannot be changed by hand." };
    case "unknown_seed":
      return { code, detail: "The seed matches none of the game's commitments." };
    case "reveal_too_late": {
      const revealBy = timeToWire(rejection.revealBy);
      return { code, detail: `The time to reveal seeds ended at ${revealBy}.`, facts: { revealBy } };
    }
    case "archived":
      return STILL_RECALLING;
    case "invalid_request": {
      // The book names fields with dots. Clients get a JSON pointer.
      const path = `/${rejection.path.replaceAll(".", "/")}`;
      const { message } = rejection;
      return { code, detail: `${path} ${message}`, facts: { errors: [{ path, message }] } };
    }
    default:
      return rejection satisfies never;
  }
}
