// Which features take part where. The order within a list is a rule of the book: kernel/hooks.ts says what each is for.

import { restoreArrivingGames } from "../features/archive/arriving-game.ts";
import { refuseArchived } from "../features/archive/needs-archive.ts";
import { followRules } from "../features/club/follow-rules.ts";
import { refuseWhileLevelling } from "../features/club/hooks.ts";
import { notVerified } from "../features/customers/not-verified.ts";
import { termsOfPerson } from "../features/customers/terms.ts";
import { refuseChosenResult } from "../features/draws/hooks.ts";
import { noteClosing } from "../features/draws/note-closing.ts";
import { openDraw, refuseDraw } from "../features/draws/open-draw.ts";
import { refuseOvertaken } from "../features/edits/based-on.ts";
import { keepProposals } from "../features/feeds/kept-proposals.ts";
import type { DecisionHooks } from "../features/fixtures/decision-hooks.ts";
import { awaitsStop } from "../features/fixtures/holds.ts";
import { changeMarketStatus, fixtureRefusalAgain } from "../features/fixtures/hooks.ts";
import { beginRaiseSweep } from "../features/fixtures/raise-sweep.ts";
import { owedToCorrections } from "../features/multiples/queued-corrections.ts";
import { findQuestionKey, keepQuestionKey } from "../features/question-keys/question-keys.ts";
import { noteFirstTraces } from "../features/giving-up/give-up-request.ts";
import { holdBackFrozen } from "../features/set-aside/freeze-for.ts";
import { repeatOfSetAside } from "../features/set-aside/frozen-subjects.ts";
import { addToHistory, startNamedReceipts } from "../features/history/hooks.ts";
import { reservedForWaiting, WAITING_STAKES } from "../features/in-play/hooks.ts";
import { delayBet } from "../features/in-play/waiting-bets.ts";
import {
  countNetDeposit,
  limitRefusalAgain,
  refuseDepositOnBreak,
  refuseOnBreak,
} from "../features/limits/hooks.ts";
import { betLimitReached, depositLimitReached } from "../features/limits/limits.ts";
import { hasLegs, lackOfFund, moveInFirstFund, queueLegs } from "../features/multiples/hooks.ts";
import { type CashierHooks, limitToUnpromisedCash } from "../features/payments/hooks.ts";
import { convertHolds } from "../features/payments/older-holds.ts";
import { hashEffectOnLegs } from "../features/positions/effect-on-legs.ts";
import { followingProtections } from "../features/protections/follow-protections.ts";
import {
  disputedMoneyOf,
  isBeingCorrected,
  isBeingRegraded,
  isWithdrawalHeld,
} from "../features/protections/held-money.ts";
import {
  limitToOwnPurse,
  reviewSettledWins,
  stakeFromPurses,
  UNAPPROVED_GAINS,
} from "../features/purses/hooks.ts";
import { reviewOwed } from "../features/purses/older-gain-rules/review-wins.ts";
import { notePaid } from "../features/purses/purses.ts";
import { nameFirstBook } from "../features/restores/name-book.ts";
import { countSettledBets, offsetEarlierSeason } from "../features/results/hooks.ts";
import { beginCountingProfit } from "../features/reviews/begin-counting.ts";
import { countOwnPayment } from "../features/reviews/paid-in.ts";
import { hasProfitLimits } from "../features/reviews/rules.ts";
import { followProfit, hasLostItsDeposit, judgePayment } from "../features/reviews/unreviewed-profit.ts";
import {
  capByRisk,
  countRiskOfBet,
  fillRisk,
  followGradeInRisk,
  riskRefusalAgain,
} from "../features/risk/hooks.ts";
import { followCallOff } from "../features/questions/follow-call-off.ts";
import { returnSubsidy } from "../features/subsidies/return-subsidy.ts";
import type { Hooks } from "../kernel/hooks.ts";
import { outrightForm } from "../markets/outright.ts";
import type { BookState } from "./book-state.ts";
import type { Command } from "./commands.ts";
import { waitingOutcome } from "./waiting.ts";
import { stopNewGame } from "../features/stopping/emergency-stop.ts";
import { changeMarketStops } from "../features/stopping/market-stops.ts";
import { convertSuspensions } from "../features/stopping/older-suspensions.ts";
import { forgetStops } from "../features/stops/stored-stops.ts";
import { keepRef, refuseUsedRef } from "../features/question-refs/question-refs.ts";
import { refuseBetWhileHeld } from "../features/payments/payouts-held.ts";
import { refuseBlocked } from "../features/site-book/site-users.ts";

export const HOOKS: Hooks<BookState, Command> = {
  refuseBettor: [
    // Every bet comes here, and the engine inlines only a list of one.
    (state, account, at, isHeld) =>
      refuseWhileLevelling(state) ??
      refuseOnBreak(state, account, at, isHeld) ??
      notVerified(state, account) ??
      refuseBlocked(state, account) ??
      refuseBetWhileHeld(state),
  ],
  stakeTerms: [termsOfPerson],
  capBet: [capByRisk],
  refuseStake: [betLimitReached],
  delayBet: [delayBet],
  staking: [stakeFromPurses],
  betPlaced: [countRiskOfBet],

  balanceHolds: [WAITING_STAKES, UNAPPROVED_GAINS, { shownAs: "disputed", amountOf: disputedMoneyOf }],
  houseHolds: [lackOfFund, reservedForWaiting],
  refuseDeposit: [refuseDepositOnBreak, notVerified, depositLimitReached],
  refuseWithdrawal: [notVerified],
  limitWithdrawal: [limitToOwnPurse, limitToUnpromisedCash],
  paying: [countOwnPayment],
  paid: [countNetDeposit, notePaid],
  posted: [offsetEarlierSeason],
  settling: [reviewSettledWins, countSettledBets],
  crediting: [reviewOwed],

  formOfGame: [outrightForm],
  refuseGame: [refuseDraw, refuseUsedRef],
  gameOpened: [openDraw, keepQuestionKey, keepRef, stopNewGame],
  suspendsGame: [awaitsStop],
  changeStatus: [changeMarketStops, changeMarketStatus],
  gameClosing: [noteClosing],
  refuseResult: [refuseChosenResult],
  hasOtherBets: [hasLegs],
  hashPreview: [hashEffectOnLegs],
  gameGraded: [queueLegs, followGradeInRisk, forgetStops],
  questionDecided: [followCallOff, returnSubsidy],

  turnAway: [repeatOfSetAside, refuseArchived, refuseOvertaken],
  findRequest: [findQuestionKey],
  holdBack: [holdBackFrozen],
  commandTaken: [addToHistory],
  answerWaiting: [waitingOutcome],
  refuseAgain: [limitRefusalAgain, riskRefusalAgain, fixtureRefusalAgain],
  bookOpened: [nameFirstBook, fillRisk, moveInFirstFund],
  rulesChanged: [
    startNamedReceipts,
    beginRaiseSweep,
    beginCountingProfit,
    followRules,
    convertSuspensions,
    convertHolds,
    (state) => state.protections.forget(),
    noteFirstTraces,
  ],
  bookRestored: [restoreArrivingGames],
};

export const CASHIER_HOOKS: CashierHooks = {
  owedToCorrections,
  isHeld: isWithdrawalHeld,
  disputed: disputedMoneyOf,
  judgePayment: [judgePayment],
  moving: [followProfit],
  needsReview: [hasLostItsDeposit],
  boundsProfit: [hasProfitLimits],
};

export const DECISION_HOOKS: DecisionHooks = {
  stops: (state, game) => state.protections.stops(game),
  corrects: isBeingCorrected,
  regrades: isBeingRegraded,
  keepProposals,
  following: followingProtections,
};
