// All commands. A command's place is its type byte in the log, so only append. The bet has no declaration, because it
// has a faster path of its own.
//
// A new command is declared in its feature's folder, and `apply` finds it through this list. Its route belongs to the
// same feature in node-server. docs/contributing/recipes.md has the steps.

import { forgetArchive } from "../features/archive/forget-archive.ts";
import { recallGame } from "../features/archive/recall-game.ts";
import { storeSegment } from "../features/archive/store-segment.ts";
import { cashOut } from "../features/cash-outs/cash-out.ts";
import { requestCashOut } from "../features/cash-outs/request-cash-out.ts";
import { claimAllowance } from "../features/club/allowance.ts";
import { setMemberDisabled } from "../features/club/set-member-disabled.ts";
import { startSeason } from "../features/club/start-season.ts";
import { putRecord } from "../features/cluster-settings/put-record.ts";
import { voidBet } from "../features/corrections/void-bet.ts";
import { voidSale } from "../features/corrections/void-sale.ts";
import { creditCustomer } from "../features/credits/credit-customer.ts";
import { reverseCredit } from "../features/credits/reverse-credit.ts";
import { setTerms } from "../features/customers/set-terms.ts";
import { writeOff } from "../features/customers/write-off.ts";
import { describeGame } from "../features/descriptions/describe-game.ts";
import { revealSeed } from "../features/draws/reveal-seed.ts";
import { declineProposal } from "../features/feeds/decline-proposal.ts";
import { reportFeed } from "../features/feeds/report-feed.ts";
import { releaseFreeze } from "../features/set-aside/release-freeze.ts";
import { stopPayouts } from "../features/set-aside/stop-payouts.ts";
import { giveUpRequest } from "../features/giving-up/give-up-request.ts";
import { setGuards } from "../features/guards/set-guards.ts";
import { watchGains } from "../features/pricers/watch-gains.ts";
import { saltHistory } from "../features/history/salt-history.ts";
import { askApproval } from "../features/inbox/ask-approval.ts";
import { decideApproval } from "../features/inbox/decide-approval.ts";
import { passLateBets } from "../features/inbox/pass-late-bets.ts";
import { setLimits } from "../features/limits/set-limits.ts";
import { setMarginMax } from "../features/market-limits/set-margin-max.ts";
import { changeFixture } from "../features/matches/change-fixture.ts";
import { proposeResult } from "../features/matches/propose-result.ts";
import { putFixture } from "../features/matches/put-fixture.ts";
import { recordFacts } from "../features/matches/record-facts.ts";
import { releasePrices } from "../features/matches/release-prices.ts";
import { renameFixture } from "../features/matches/rename-fixture.ts";
import { rescheduleGame } from "../features/matches/reschedule-game.ts";
import { setControl } from "../features/matches/set-control.ts";
import { setLive } from "../features/matches/set-live.ts";
import { setModel } from "../features/matches/set-model.ts";
import { withdrawOutcome } from "../features/matches/withdraw-outcome.ts";
import { withdrawRunner } from "../features/matches/withdraw-runner.ts";
import { cashOutMultiple } from "../features/multiples/cash-out-multiple.ts";
import { fundMultiples } from "../features/multiples/fund-multiples.ts";
import { placeMultiple } from "../features/multiples/place-multiple.ts";
import { voidMultipleSale } from "../features/multiples/void-multiple-sale.ts";
import { voidMultiple } from "../features/multiples/void-multiple.ts";
import { claimPayment, releasePayment } from "../features/payments/claim-payment.ts";
import { cancelPayment, failPayment } from "../features/payments/close-payment.ts";
import { confirmPayment, enterPayment } from "../features/payments/confirm-payment.ts";
import { holdPayment } from "../features/payments/hold-payment.ts";
import { recoverPayment } from "../features/payments/recover-payment.ts";
import { requestPayment } from "../features/payments/request-payment.ts";
import { confirmChoice } from "../features/persons/confirm-choice.ts";
import { linkAccounts, partAccounts } from "../features/persons/link-accounts.ts";
import { liftBreak, setBreak } from "../features/persons/set-break.ts";
import { adjustPoints } from "../features/points/adjust-points.ts";
import { openRound } from "../features/points/open-round.ts";
import { setJoker } from "../features/points/set-joker.ts";
import { setPick } from "../features/points/set-pick.ts";
import { voidBets, voidFixtureBets } from "../features/positions/void-bets.ts";
import { setPrices } from "../features/prices/set-prices.ts";
import { approveGains } from "../features/purses/older-gain-rules/approve-gains.ts";
import { rateTeams } from "../features/ratings/rate-teams.ts";
import { beginLeadership } from "../features/restores/begin-leadership.ts";
import { closeRestore } from "../features/restores/close-restore.ts";
import { nameBook } from "../features/restores/name-book.ts";
import { approveProfit } from "../features/reviews/approve-profit.ts";
import { decideDeposit, doubtDeposit } from "../features/reviews/failed-deposits.ts";
import { recordStart } from "../features/starts/record-start.ts";
import { describeTeam } from "../features/teams/describe-team.ts";
import { joinTeams } from "../features/teams/join-teams.ts";
import { partTeam } from "../features/teams/part-team.ts";
import { setCompetition } from "../features/teams/set-competition.ts";
import { deposit } from "../kernel/accounts/deposit.ts";
import { openAccount } from "../kernel/accounts/open-account.ts";
import { withdraw } from "../kernel/accounts/withdraw.ts";
import { expire } from "../kernel/apply/expire.ts";
import { closeGame, resumeGame, suspendGame } from "../kernel/games/change-status.ts";
import { sellAllPositions, sellPosition } from "../features/questions/sell-position.ts";
import { fundQuestion } from "../features/subsidies/fund-question.ts";
import { createGame } from "../kernel/games/create-game.ts";
import { addBankroll } from "../kernel/house/add-bankroll.ts";
import { resettleGame } from "../kernel/settlement/resettle-game.ts";
import { settleGame } from "../kernel/settlement/settle-game.ts";
import { voidGame } from "../kernel/settlement/void-game.ts";
import { openBook } from "./rules.ts";
import { setRules } from "./set-rules.ts";
import { endEmergencyStop, pullEmergencyStop } from "../features/stopping/emergency-stop.ts";
import { setSiteUser } from "../features/site-book/set-site-user.ts";

export const COMMAND_LIST = [
  openBook,
  openAccount,
  deposit,
  withdraw,
  createGame,
  "placeBet",
  suspendGame,
  resumeGame,
  closeGame,
  settleGame,
  resettleGame,
  voidGame,
  setLimits,
  addBankroll,
  expire,
  revealSeed,
  voidBet,
  withdrawOutcome,
  cashOut,
  putFixture,
  changeFixture,
  recordFacts,
  setPrices,
  rescheduleGame,
  voidBets,
  setTerms,
  setRules,
  writeOff,
  saltHistory,
  storeSegment,
  recallGame,
  forgetArchive,
  setMarginMax,
  placeMultiple,
  cashOutMultiple,
  voidMultiple,
  fundMultiples,
  setLive,
  setModel,
  setControl,
  renameFixture,
  withdrawRunner,
  releasePrices,
  requestCashOut,
  requestPayment,
  cancelPayment,
  failPayment,
  confirmPayment,
  enterPayment,
  claimAllowance,
  reportFeed,
  voidFixtureBets,
  joinTeams,
  partTeam,
  describeTeam,
  setCompetition,
  voidSale,
  voidMultipleSale,
  nameBook,
  closeRestore,
  claimPayment,
  releasePayment,
  recoverPayment,
  recordStart,
  startSeason,
  linkAccounts,
  partAccounts,
  setBreak,
  liftBreak,
  confirmChoice,
  askApproval,
  decideApproval,
  passLateBets,
  releaseFreeze,
  stopPayouts,
  watchGains,
  approveGains,
  putRecord,
  setGuards,
  proposeResult,
  setMemberDisabled,
  openRound,
  setPick,
  setJoker,
  rateTeams,
  approveProfit,
  doubtDeposit,
  decideDeposit,
  adjustPoints,
  describeGame,
  creditCustomer,
  reverseCredit,
  beginLeadership,
  sellPosition,
  fundQuestion,
  declineProposal,
  pullEmergencyStop,
  endEmergencyStop,
  sellAllPositions,
  holdPayment,
  giveUpRequest,
  setSiteUser,
] as const;
