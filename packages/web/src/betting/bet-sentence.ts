import type { BetListing, Game, Multiple, Payment, RefusedBet } from "@quorumbook/client";
import { caller } from "../strings/caller.ts";
import { formatList } from "../text/list.ts";
import { formatMoney } from "../text/money.ts";
import { refundOf } from "./bet-fate.ts";
import { multipleReturn, singleReturn } from "./potential-return.ts";
import type { ScoreCorrection } from "./score-correction.ts";
import { formatTime } from "../text/time.ts";

type SentenceGame = Pick<
  Game,
  "outcomes" | "winner" | "winners" | "grades" | "push" | "strategy" | "pool" | "totalStaked"
>;
/** For each correction of the bet, the change of a score that caused it. */
type Scores = readonly (ScoreCorrection | undefined)[];

/** What became of a bet, as support reads it out to the customer. @param final the match's result, as `resultOf` writes it */
export function betSentence(
  bet: BetListing,
  game: SentenceGame,
  scores: Scores = [],
  final?: string,
): string {
  const { deduction = 0, replaces, status } = bet;
  const isDeducted = deduction > 0 && (status === "open" || status === "won");
  return [
    replaces !== undefined && caller.replaces(replaces),
    bet.keyId !== undefined && caller.byKey(bet.keyId),
    ...partsSold(bet, 1),
    fate(bet, game),
    status === "lost" && final && caller.finalScore(final),
    isDeducted && caller.deduction(deduction),
    ...correctionsOf(bet, scores),
  ]
    .filter(Boolean)
    .join(" ");
}

export function multipleSentence(multiple: Multiple, scores: Scores): string {
  const { status, legs, lines, stake, stakeLeft = stake } = multiple;
  const picks = legs.flatMap((leg) => leg.picks);
  const paid = formatMoney(paidOnRest(multiple));
  const hasOnlyVoidLegs = legs.every((leg) => leg.picks.some(({ grade }) => grade === "void"));
  const fates = {
    open: () =>
      caller.multipleOpen(
        picks.filter(({ grade }) => grade).length,
        picks.length,
        formatMoney(multipleReturn(multiple)),
      ),
    won: () => caller.multiplePaid(paid),
    lost: () =>
      caller.multipleLost(
        formatList(picks.filter(({ grade }) => grade === "lost").map(({ label }) => label)),
      ),
    void: () =>
      `${hasOnlyVoidLegs ? caller.legsVoid : caller.betVoid} ${caller.refunded(formatMoney(stakeLeft * lines))}`,
    cashedOut: () => caller.cashedOut(paid),
  };
  const isCut = picks.some(
    ({ grade = "won", deduction }) => (grade !== "won" && grade !== "lost") || deduction,
  );
  return [
    ...partsSold(multiple, lines),
    fates[status](),
    ...(isCut ? [caller.cutLegs] : []),
    ...correctionsOf(multiple, scores),
  ].join(" ");
}

/** What the customer is offered for an open bet, or why nothing. A multiple has no `game`. */
export function cashOutSentence(
  { price, code }: { readonly price: number | null; readonly code?: string },
  game?: SentenceGame,
): string {
  const words = caller.cashOut;
  if (price !== null) return words.offered(formatMoney(price));
  if (game?.strategy === "tote") return words.pool;
  if (code === "betting_closed") return words.stopped;
  const lacksOdds = game?.outcomes.some(({ odds, withdrawn }) => !withdrawn && typeof odds !== "number");
  return lacksOdds ? words.noOdds : words.noOffer;
}

export function paymentSentence({ kind, state, amount, reason }: Payment): string {
  const sentence = kind === "chargeback" ? caller.chargeback : caller.payments[kind][state];
  return [sentence(formatMoney(amount)), reason && caller.reason(reason)].filter(Boolean).join(" ");
}

export function refusedSentence({ label, stake, code }: RefusedBet): string {
  const why = { betting_closed: caller.stopped, odds_changed: caller.priceFell }[code];
  return [caller.refused(label, formatMoney(stake)), why, caller.keptStake].filter(Boolean).join(" ");
}

/** Support reads the same as the customer: the time, both scores, the sum and the public reason. */
function correctionsOf(bet: BetListing | Multiple, scores: Scores): string[] {
  // The first sentence has named all that the bet pays, and the caller must not expect any of it twice.
  const isRefund = (amount: number) =>
    bet.status === "void" &&
    bet.corrections?.length === 1 &&
    amount === ("legs" in bet ? bet.cost : bet.stake);
  const isLast = (position: number) => position === (bet.corrections?.length ?? 0) - 1;
  const moneyOf = (amount: number, position: number): string => {
    if (amount < 0) return caller.takenBack(formatMoney(-amount));
    if (!isLast(position) || !bet.payout || amount > bet.payout) return caller.paidThen(formatMoney(amount));
    return amount === bet.payout ? caller.paidAllThen : caller.includesPart(formatMoney(amount));
  };
  return (bet.corrections ?? []).map(({ at, amount, reason }, position) => {
    const score = scores[position];
    return [
      caller.corrected(formatTime(at)),
      score && "legs" in bet && `${score.match}:`,
      score && caller.score(score.from, score.to),
      amount !== 0 && !isRefund(amount) && moneyOf(amount, position),
      reason && caller.reason(reason),
    ]
      .filter(Boolean)
      .join(" ");
  });
}

function fate(bet: BetListing, game: SentenceGame): string {
  const paid = formatMoney(paidOnRest(bet));
  switch (bet.status) {
    case "open": {
      const state = bet.gameStatus === "closed" ? caller.awaitsResult : caller.open;
      const { amount, isEstimate } = singleReturn(bet, { ...game, status: bet.gameStatus });
      return `${state} ${caller[isEstimate ? "poolPays" : "pays"](bet.label, formatMoney(amount))}`;
    }
    case "won":
      if (bet.grade === "halfWon") return caller.halfWon(bet.label, paid);
      return bet.grade?.includes("/")
        ? caller.deadHeat(bet.label, bet.grade, paid)
        : caller.won(bet.label, paid);
    case "lost":
      if (bet.grade === "halfLost") return caller.halfLost(bet.label, paid);
      return caller.lost(bet.label, game.outcomes.find(({ key }) => key === game.winner)?.label);
    case "cashedOut":
      return caller.cashedOut(paid);
    case "void":
      if (bet.replacedBy !== undefined) return caller.replaced(bet.replacedBy);
      return `${whyVoid(bet, game)} ${caller.refunded(formatMoney(bet.stakeLeft ?? bet.stake))}`;
    default:
      return bet.status satisfies never;
  }
}

function partsSold({ cashOuts = [] }: BetListing | Multiple, lines: number): string[] {
  return cashOuts.map(({ at, stake, price }) =>
    caller.partSold(formatMoney(stake * lines), formatMoney(price), formatTime(at)),
  );
}

/** What the stake that was not cashed out has paid. */
function paidOnRest({ status, payout, cashOuts = [] }: BetListing | Multiple): number {
  return status === "cashedOut"
    ? (payout ?? 0)
    : cashOuts.reduce((rest, { price }) => rest - price, payout ?? 0);
}

function whyVoid(bet: BetListing, game: SentenceGame): string {
  const { type } = refundOf(bet.outcome, { ...game, status: bet.gameStatus });
  if (type === "withdrawn") return caller.withdrawn(bet.label);
  return type === "gameVoid" ? caller.marketVoid : caller[type];
}
