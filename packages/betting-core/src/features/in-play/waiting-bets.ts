// Bets in play wait some seconds, and a tick decides them by what holds then. So nobody gains by seeing a goal first.

import type { BookState } from "../../all-features/book-state.ts";
import type { BookEvent } from "../../all-features/events.ts";
import type { Applied } from "../../all-features/outcomes.ts";
import type { Book } from "../../book.ts";
import { PLACE_BET, RESULT } from "../../kernel/base/codes.ts";
import { payoutOf } from "../../kernel/base/money.ts";
import { present } from "../../kernel/base/present.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { outcomeKey, trusted, type UnixMillis, type UserId } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { type BetTaken, decideBet, type HeldBet } from "../../kernel/bets/decide-bet.ts";
import { commandOf, type NumberedBet, numberedOf } from "../../kernel/bets/numbered-bet.ts";
import { AcceptedBet, placeDecidedBet } from "../../kernel/bets/place-bet.ts";
import { bettorOf } from "../../kernel/bets/take-bet.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { HOUR } from "../../kernel/keys/requests-table.ts";
import { delayOf } from "../fixtures/deciding-matches.ts";
import { atKeptOdds, keepsPrices } from "../fixtures/kept-prices.ts";
import { largestSingle } from "../risk/largest-stake.ts";
import { noteRefused } from "./refused-bets.ts";
import type { WaitingBetView } from "./views.ts";
import {
  arrivalOf,
  beginWait,
  recordDecision,
  reserveFor,
  stoppedSince,
  tooManyWaiting,
} from "./waiting-requests.ts";
import type { WaitingBet } from "./waiting-table.ts";

/** Answers a bet on a match in play. It leaves all other bets to the kernel. */
export function delayBet(
  state: BookState,
  bet: NumberedBet,
  taken: BetTaken,
): Applied | Rejection | undefined {
  const delayMs = delayOf(state, taken.game, state.at);
  if (delayMs <= 0) return undefined;
  return tooManyWaiting(state, bet.account) ?? holdBet(state, bettorOf(state, bet), bet, taken, delayMs);
}

/** Lets a bet wait that has passed all tests. It is in no sum of its game yet. From version 3 on it holds its stake. */
function holdBet(
  state: BookState,
  account: number,
  bet: NumberedBet,
  { game, odds: countedOdds, promise }: BetTaken,
  delayMs: number,
): Applied<"placeBet"> {
  const { index, at } = state;
  const { gameId, position, stake, odds, accept, minOdds, key, low, high, fingerprint } = bet;
  const decideAt = trusted<UnixMillis>(at + delayMs);
  const numbers = { account, gameId, position, stake, odds, accept, minOdds };
  const record = {
    index,
    decideAt,
    ...arrivalOf(state),
    ...numbers,
    key,
    low,
    high,
    fingerprint,
    ...(state.version >= SINCE.waitingHoldsStake && { held: stake }),
    ...reserveFor(state, game, promise - stake),
    ...present("keyId", bet.keyId),
    ...(state.rules?.risk !== undefined && promise > stake && { countedOdds }),
    ...(keepsPrices(state, game) && { keptOdds: countedOdds }),
  };
  beginWait(state, record);
  if (bet.hasKey) state.requests.record(HOUR, PLACE_BET, 0, RESULT.waiting, index, at);
  const outcome = { status: "waiting", type: "placeBet", waiting: waitingBetView(record) } as const;
  const userId = state.accounts.nameOf(account);
  const events: BookEvent[] = [
    { type: "betWaiting", userId, ...present("key", key), waiting: outcome.waiting },
  ];
  if (bet.account === 0) events.push(state.balanceChanged(account, "welcome"), state.bookChanged());
  return { outcome, replayed: false, commandIndex: index, events };
}

export function waitingBetsOf(
  { accounts, waiting }: BookState,
  user: UserId,
): ReturnType<Book["waitingBets"]> {
  const own = [...waiting.ofAccount(accounts.find(user))].filter((record) => record.type === undefined);
  return own.map((record) => Object.assign(waitingBetView(record), present("key", record.key)));
}

export function decideWaitingBet(state: BookState, record: WaitingBet): void {
  const { account, gameId, key, low, high, fingerprint } = record;
  const command = commandOf(state, record);
  const taken =
    stoppedSince(state, gameId, record) ??
    decideBet(state, numberedOf(state, command), state.at, heldBetOf(state, record));
  if ("code" in taken) {
    recordDecision(state, record, taken, HOUR);
    noteRefused(state, account, { ...record, code: taken.code });
    state.events.push({
      type: "betRefused",
      userId: command.actor,
      ...present("key", key),
      gameId,
      rejection: taken,
    });
    return;
  }
  const hasKey = key !== undefined;
  // The bet's row replaces the record that says "waiting".
  if (hasKey) state.requests.find(low, high, fingerprint, state.at);
  const id = placeDecidedBet(state, account, { ...record, hasKey }, withinRisk(state, record, taken));
  const { events } = new AcceptedBet(state, id);
  for (const event of events)
    state.events.push(event.type === "betPlaced" && hasKey ? { ...event, key } : event);
}

/** A bet that arrived before version 3 holds no stake, and is tested like a new one. */
function heldBetOf(state: BookState, { held, gameId, position, keptOdds }: WaitingBet): HeldBet | undefined {
  if (held === undefined) return undefined;
  const game = state.games.get(gameId) as GameRecord;
  const keeps = keptOdds !== undefined && keepsPrices(state, game);
  return { priced: keeps ? atKeptOdds(game, position, keptOdds) : game };
}

/**
 * Odds that have risen meanwhile must fit the limits too, or the bet gets those of its arrival. A refusal would let its
 * owner take the bet back, by using up their limit after they have seen how the match goes on.
 */
function withinRisk(state: BookState, record: WaitingBet, taken: BetTaken): BetTaken {
  const { account, position, stake, countedOdds } = record;
  const { game, odds } = taken;
  const rules = state.rules?.risk;
  if (rules === undefined || countedOdds === undefined || odds <= countedOdds) return taken;
  return stake <= largestSingle(state, rules, { account, game, position, odds }, state.at)
    ? taken
    : { game, odds: countedOdds, promise: payoutOf(stake, countedOdds) };
}

export function waitingBetView({ decideAt, gameId, position, stake, odds }: WaitingBet): WaitingBetView {
  return { decideAt, gameId, outcome: outcomeKey(position), stake, odds };
}
