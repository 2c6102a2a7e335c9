// What a row of the ledger says in the list of changes.

import type { BookState } from "../../all-features/book-state.ts";
import type { Leg } from "../../features/due/lines.ts";
import type { Posting } from "../../kernel/archive/segment-layout.ts";
import {
  CAUSE,
  LEDGER_CAUSES,
  type LedgerCause,
  multipleCauseOf,
  refersToPayment,
  refersToSubsidy,
} from "../../kernel/base/codes.ts";
import { outcomeKey } from "../../kernel/base/units.ts";
import { comesBack, moveIn, standingIn } from "../../kernel/bets/bet-history.ts";
import { statusOfGrade } from "../../kernel/settlement/grade.ts";
import { gradeUnder } from "../../kernel/settlement/payout-rule.ts";
import type { BetStatus } from "../../kernel/views.ts";
import { openStakeChangeOf } from "../open-stake-change.ts";
import type { ChangeContent, ChangedBet, ChangedLeg, ChangedMultiple, ChangeType } from "./change.ts";
import { unlessDeleted } from "./unless-deleted.ts";

/** The rows of a single may be a cash-out or a void instead, which only the bet's history tells. */
const TYPES: Readonly<Record<LedgerCause, ChangeType>> = {
  welcome: "accountOpened",
  deposit: "deposit",
  withdrawal: "withdrawal",
  chargeback: "chargeback",
  allowance: "allowance",
  credit: "credit",
  creditReversal: "creditReversed",
  subsidy: "subsidyPaid",
  subsidyReturn: "subsidyReturned",
  subsidyCorrection: "subsidyReturned",
  seasonStart: "seasonBalance",
  seasonOffset: "seasonOffset",
  stake: "betPlaced",
  payout: "betSettled",
  refund: "betSettled",
  settled: "betSettled",
  adjustment: "betCorrected",
  saleUndone: "betReopened",
  multipleStake: "multiplePlaced",
  multiplePayout: "multiplePaid",
  multipleRefund: "multipleRefunded",
  multipleAdjustment: "multipleCorrected",
  multipleOpenAgain: "multipleCorrected",
  multipleEndedAgain: "multipleCorrected",
};

export function ledgerChange(state: BookState, row: number, posting: Posting): ChangeContent {
  const { account, amount, balance, cause, reference: id, game: gameId } = posting;
  const type = TYPES[LEDGER_CAUSES[cause]!];
  const posted = { userId: state.accounts.nameOf(account), seq: row, amount, balance };
  const openStakeChange = unlessDeleted(() => openStakeChangeOf(state, row, posting));
  const money = openStakeChange === undefined ? posted : { ...posted, openStakeChange };

  if (cause === CAUSE.stake) return { type, money, bet: placedBet(state, id, gameId) };
  if (refersToSubsidy(cause)) return { type, money, game: { id } };
  if (gameId !== 0) {
    const { type: exact = type, status } = unlessDeleted(() => fateIn(state, row, posting)) ?? {};
    return { type: exact, money, bet: status === undefined ? { id, gameId } : { id, gameId, status } };
  }
  if (cause === CAUSE.multipleStake) return { type, money, multiple: placedMultiple(state, id) };
  if (multipleCauseOf(cause) !== undefined) return { type, money, multiple: { id } };
  if (cause === CAUSE.adjustment) return { type: "writeOff", money };
  if (!refersToPayment(cause) || id === 0) return { type, money };
  return { type: type === "withdrawal" && amount > 0 ? "withdrawalReturned" : type, money, payment: { id } };
}

function placedBet({ bets, games }: BookState, id: number, gameId: number): ChangedBet {
  const [stake, odds] = [bets.stake.get(id), bets.odds.get(id)];
  const bet = { id, gameId, status: "open", outcome: outcomeKey(bets.outcome.get(id)), stake, odds } as const;
  const fixtureId = games.get(gameId)?.trading?.fixture ?? 0;
  return fixtureId === 0 ? bet : { ...bet, fixtureId };
}

function placedMultiple({ multiples }: BookState, id: number): ChangedMultiple {
  const { stake, folds, parts } = multiples.read(id)!;
  const [legs = [], places] = parts.map((part) => part.map(legOf));
  return { id, stake, folds, legs, ...(places && { places }) };
}

function legOf({ picks, odds }: Leg): ChangedLeg {
  return {
    picks: picks.map(({ game, position }) => ({ gameId: game, outcome: outcomeKey(position) })),
    odds,
  };
}

/** What a row has made of its single. */
function fateIn(state: BookState, row: number, posting: Posting): { type?: ChangeType; status?: BetStatus } {
  const { cause, amount, index, reference: bet, game } = posting;
  if (cause === CAUSE.saleUndone) return { status: "open" };
  const history = state.departures.indexOfGame(game).histories.get(bet) ?? [];
  const whole = state.bets.stake.get(bet);
  const last = history.findLast(
    (record) => record.index === index && record.decision === undefined && (record.posted?.row ?? row) <= row,
  );
  const move = last && moveIn(last, whole);
  if (move !== undefined && !comesBack(move)) {
    if (move.cashOut === undefined) return { type: "betVoided", status: "void" };
    return move.after === 0 ? { type: "betCashedOut", status: "cashedOut" } : { type: "betCashedOut" };
  }
  // A result pays the stake that stands, or the one that has just come back.
  const stake = move === undefined ? standingIn(history, whole, index) : move.after - move.before;
  if (cause === CAUSE.adjustment) return { status: correctedStatus(state, row, posting, stake) };
  if (cause === CAUSE.payout) return { status: "won" };
  // A half loss is a refund too, but of less than the stake.
  return { status: cause === CAUSE.refund && amount >= stake ? "void" : "lost" };
}

/**
 * A correction has one row that takes the old payout back, and one that gives the new one. Either may be missing, and both
 * say the new status.
 */
function correctedStatus(state: BookState, row: number, posting: Posting, stake: number): BetStatus {
  const { bets, games, ledger } = state;
  const { amount, index, reference: bet, game } = posting;
  const next = amount < 0 && row < ledger.count ? ledger.postingOf(row + 1) : undefined;
  const isPair = next?.index === index && next.reference === bet && next.cause === CAUSE.adjustment;
  const paid = isPair ? next.amount : Math.max(0, amount);
  if (paid === 0) return "lost";
  if (paid !== stake && paid !== Math.floor(stake / 2)) return "won";
  // A dead heat can pay exactly as much as a void or a half loss. Only the game knows, and only from version 3 on, for its
  // last 16 corrections.
  const ruling = games.get(game)?.rulings.find((each) => each.index === index)?.after;
  if (ruling !== undefined && statusOfGrade(gradeUnder(ruling, bets.outcome.get(bet))) === "won")
    return "won";
  return paid === stake ? "void" : "lost";
}
