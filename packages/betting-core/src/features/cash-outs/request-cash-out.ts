// Sells a bet, also in play. There the sale waits as a bet does, and a tick then decides it.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { someBet } from "../../kernel/base/bytes/first-layouts.ts";
import { added, fieldsOf, money, whole } from "../../kernel/base/bytes/layout.ts";
import { acceptPolicy } from "../../kernel/base/codes.ts";
import { present } from "../../kernel/base/present.ts";
import { type GameId, type MinorUnits, trusted } from "../../kernel/base/units.ts";
import { betViewAsPlaced, gameOfBet } from "../../kernel/bets/bet-view.ts";
import { standingStakeOf } from "../../kernel/games/standing.ts";
import { PERMANENT } from "../../kernel/keys/requests-table.ts";
import { liabilityOf } from "../../kernel/settlement/payout-rule.ts";
import { delayOf } from "../fixtures/deciding-matches.ts";
import { keepsPrices } from "../fixtures/kept-prices.ts";
import type { WaitingSaleView } from "../in-play/views.ts";
import {
  beginWait,
  recordDecision,
  reserveFor,
  stoppedSince,
  tooManyWaiting,
  waitingFrom,
} from "../in-play/waiting-requests.ts";
import type { WaitingSale } from "../in-play/waiting-table.ts";
import { acceptedOffer, type CashOut, saleRefusalAgain, sell, type Sold, soldAnswer } from "./cash-out.ts";
import { partToSell } from "./part-to-sell.ts";

/** Works like `cashOut`, but waits where bets wait, instead of being refused. */
export interface RequestCashOut extends Omit<CashOut, "type"> {
  readonly type: "requestCashOut";
}

export const requestCashOut: Declaration<RequestCashOut, Sold, false> = {
  type: "requestCashOut",
  since: 3,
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
    const { type, betId, price, accept } = command;
    const offer = acceptedOffer(state, command, true);
    if ("code" in offer) return offer;
    const game = gameOfBet(state, betId);
    const delayMs = delayOf(state, game, state.at);
    if (delayMs === 0) return sell(state, [offer]);
    const account = state.ownerOf(betId);
    const crowded = tooManyWaiting(state, account);
    if (crowded !== undefined) return crowded;
    const gameId = trusted<GameId>(game.text.id);
    // No price is above the payout, and no bet of a hedge promises more.
    const reserve = reserveFor(state, game, liabilityOf(state, game, betId, offer.cashOut.stake));
    const record = {
      type,
      ...waitingFrom(state, command, account, delayMs),
      ...reserve,
      gameId,
      betId,
      price,
      accept,
      ...present("gainMax", command.gainMax),
      ...present("stake", command.stake),
      ...(state.rules?.risk !== undefined && {
        counted: { position: state.bets.outcome.get(betId), stake: offer.cashOut.stake },
      }),
      ...(keepsPrices(state, game) && { kept: { stake: offer.cashOut.stake, price: offer.cashOut.price } }),
    };
    beginWait(state, record);
    const waiting = waitingSaleView(state, record);
    state.events.push({
      type: "betWaiting",
      userId: command.actor,
      ...present("key", command.key),
      waiting,
      betId,
    });
    return "waiting";
  },

  answer: soldAnswer,
  refusal: (state, command, code) => saleRefusalAgain(state, command, code, true),
};

export function decideWaitingSale(state: BookState, record: WaitingSale): void {
  const { gameId, betId, key } = record;
  const actor = state.accounts.nameOf(record.account);
  const offer = stoppedSince(state, gameId, record) ?? acceptedOffer(state, { ...record, actor }, record);
  recordDecision(state, record, "code" in offer ? offer : sell(state, [offer]), PERMANENT);
  if ("code" in offer)
    state.events.push({
      type: "betRefused",
      userId: actor,
      ...present("key", key),
      gameId,
      betId,
      rejection: offer,
    });
}

export function waitingSaleView(
  state: BookState,
  { decideAt, betId, price, stake }: WaitingSale,
): WaitingSaleView {
  const { gameId, outcome, odds, stake: placed } = betViewAsPlaced(state, betId);
  // esbuild would inline `trusted` in `stake ?? trusted(a || b)` without the parentheses, which does not parse.
  const sold = trusted<MinorUnits>(stake ?? (standingStakeOf(state, betId) || placed));
  return { decideAt, gameId, outcome, stake: sold, odds, betId, price };
}
