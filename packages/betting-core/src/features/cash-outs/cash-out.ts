// Sells a bet, or a part of it, back to the house. Its stake and its price stay in the game's sums. O(outcomes²).

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Booked, booked } from "../../kernel/apply/answers.ts";
import type { Decided } from "../../kernel/apply/declaration.ts";
import { someBet } from "../../kernel/base/bytes/first-layouts.ts";
import { added, fieldsOf, money, whole } from "../../kernel/base/bytes/layout.ts";
import { acceptPolicy, BET_STATUSES, isAccepted } from "../../kernel/base/codes.ts";
import type { Rejection, RejectionCode } from "../../kernel/base/rejections.ts";
import { type BetId, type MinorUnits, trusted } from "../../kernel/base/units.ts";
import type { AcceptPolicy, Envelope } from "../../kernel/base/values.ts";
import { fateOf } from "../../kernel/bets/bet-view.ts";
import { type GameRecord, hasPositions } from "../../kernel/games/game-record.ts";
import { growMargin } from "../../kernel/games/margin.ts";
import { oddsChanged } from "../../kernel/games/odds-changed.ts";
import { lossToCover } from "../../kernel/games/risk.ts";
import { standingStakeOf } from "../../kernel/games/standing.ts";
import { statusAt } from "../../kernel/games/stops.ts";
import { countMove } from "../../kernel/settlement/change-sums.ts";
import { statusUnder } from "../../kernel/settlement/payout-rule.ts";
import type { BetStatus } from "../../kernel/views.ts";
import { bookGain, emitSettled, postMove } from "../corrections/post-moves.ts";
import { recordOfSingle } from "../due/read-single.ts";
import { delayOf } from "../fixtures/deciding-matches.ts";
import { keepsPrices } from "../fixtures/kept-prices.ts";
import type { WaitingSale } from "../in-play/waiting-table.ts";
import { cashOutFits } from "../risk/cash-out-fits.ts";
import { partFault, partNotOffered, partToSell } from "./part-to-sell.ts";
import { type SaleMove, saleOffer } from "./sale-offer.ts";

/** Sells one of the actor's bets back while its game is open, for what `cashOutPrice` says. */
export interface CashOut extends Envelope {
  readonly type: "cashOut";
  readonly betId: BetId;
  /** The price that the bettor saw. */
  readonly price: MinorUnits;
  /** This works as it does for odds: the seller takes exactly this price, also a higher one, or any. */
  readonly accept: AcceptPolicy;
  /**
   * The most that sales of bets and multiples may have gained above their stakes, over all games without a result; from
   * version 3 on. A sale that goes beyond it gets `no_cash_out`. A repeat may have another, or none.
   */
  readonly gainMax?: MinorUnits;
  /** Sells only this much of the stake, and leaves the rest open; from version 5 on. By default it sells all that is left. */
  readonly stake?: MinorUnits;
}

export interface Sold extends Booked {
  readonly betId: BetId;
  readonly price: MinorUnits;
}

type Sale = Omit<CashOut, "type" | "key">;

/** Whether a cash-out may wait, or its record once it has waited. */
type MayWait = boolean | WaitingSale;

/** What a price depends on, besides the book and the time. */
interface SaleAsked extends Pick<CashOut, "betId" | "actor"> {
  readonly gainMax?: MinorUnits | undefined;
  readonly stake?: MinorUnits | undefined;
}

export const cashOut: Declaration<CashOut, Sold, false> = {
  type: "cashOut",
  since: 1,
  actor: "customer",
  body: fieldsOf({
    betId: someBet,
    price: whole(1),
    accept: acceptPolicy,
    gainMax: added(3, money),
    stake: partToSell,
  }),
  request: ({ gainMax: _bound, ...asked }) => asked,
  keyLifetime: "permanent",
  isLeaf: true,
  audited: false,
  houseCause: null,
  ifArchived: "own",
  subjects: ({ betId }) => [{ betId }],

  decide(state, command) {
    const offer = acceptedOffer(state, command, false);
    return "code" in offer ? offer : sell(state, [offer]);
  },

  answer: soldAnswer,
  refusal: (state, command, code) => saleRefusalAgain(state, command, code, false),
};

/** The offer of this moment, if the seller takes its price. */
export function acceptedOffer(state: BookState, sale: Sale, mayWait: MayWait): SaleMove | Rejection {
  const offer = cashOutOffer(state, sale, state.at, mayWait);
  if ("code" in offer || isAccepted(sale.accept, sale.price, offer.cashOut.price)) return offer;
  return { code: "price_changed", currentPrice: trusted<MinorUnits>(offer.cashOut.price) };
}

/** Adds one customer's cash-outs on one game to their bets' records, and pays the prices. @returns the last ledger row */
export function sell(state: BookState, offers: readonly SaleMove[]): number {
  const { bet } = offers[0]!;
  const game = state.games.change(state.bets.game.get(bet), (record) => {
    for (const offer of offers) countMove(state, record, offer);
  });
  for (const offer of offers) bookGain(state, game, offer.cashOut.price);
  growMargin(state, game, lossToCover(game));
  state.exposeGame(game);
  const rows = offers.map((offer) => postMove(state, game, offer, { forced: false }));
  state.events.push(oddsChanged(state, game));
  for (const offer of offers) emitSettled(state, offer.bet);
  state.emitBalance(state.ownerOf(bet), "settlement");
  state.emitBook();
  return rows.at(-1)!;
}

export function soldAnswer(state: BookState, sale: Sale, decided: Decided): Sold {
  return {
    betId: sale.betId,
    price: trusted(state.ledger.amountOf(decided.reference)),
    ...booked(state, sale, decided),
  };
}

export function saleRefusalAgain(
  state: BookState,
  { betId, actor, stake }: Sale,
  code: RejectionCode,
  mayWait: boolean,
): Rejection | undefined {
  if (code === "part_not_offered") return partNotOffered(standingStakeOf(state, betId));
  if (code !== "price_changed") return undefined;
  const offer = cashOutOffer(state, { betId, actor, stake }, state.at, mayWait);
  return { code, currentPrice: "code" in offer ? null : trusted<MinorUnits>(offer.cashOut.price) };
}

/** What the bet can be sold for at that time, or why it cannot. */
export function cashOutOffer(
  state: BookState,
  { betId: bet, actor, gainMax, stake }: SaleAsked,
  at: number,
  mayWait: MayWait = false,
): SaleMove | Rejection {
  const { bets, accounts, games } = state;
  const account = accounts.find(actor);
  if (bet > bets.count || account === 0 || state.ownerOf(bet) !== account) {
    return { code: "bet_not_found", betId: trusted(bet) };
  }
  const game = games.get(bets.game.get(bet)) as GameRecord;
  const fate = fateOf(state, bet);
  if (fate !== null) {
    const status = statusUnder(game, fate, bets.outcome.get(bet));
    return { code: "bet_closed", betStatus: BET_STATUSES[status] as BetStatus };
  }
  const left = standingStakeOf(state, bet);
  const fault = partFault(state, recordOfSingle(state, bet), left, stake);
  if (fault !== undefined) return fault;
  const gameStatus = statusAt(state, game, at);
  if (gameStatus !== "open") return { code: "betting_closed", gameStatus };
  // Without the wait, whoever sees a goal first could sell the losing side at its old price.
  if (!mayWait && delayOf(state, game, at) > 0) return { code: "no_cash_out" };
  const hasWaited = typeof mayWait === "object";
  const kept = hasWaited && keepsPrices(state, game) ? mayWait.kept : undefined;
  const offer = saleOffer(state, game, { bet, stake: stake ?? left, kept }, at, gainMax);
  // One that has waited passed the rule `risk` on arrival. A second test would let its owner cause a refusal.
  // The margin alone limits a game with positions, so that each of them can be sold.
  const fits =
    offer !== undefined && (hasWaited || hasPositions(game) || cashOutFits(state, game, bet, offer.cashOut));
  return fits ? offer : { code: "no_cash_out" };
}
