// Bets in play wait some seconds, and a tick decides them by what holds then. So nobody gains by seeing a goal first.

import { PLACE_BET, RESULT } from "../../base/codes.ts";
import { present } from "../../base/present.ts";
import type { Rejection } from "../../base/rejections.ts";
import { outcomeKey, trusted, type UnixMillis, type UserId } from "../../base/units.ts";
import type { Book } from "../../book.ts";
import type { BookEvent } from "../../events.ts";
import type { Applied, WaitingOutcome } from "../../outcomes.ts";
import type { BookState } from "../../state/book-state.ts";
import { HOUR } from "../../state/requests/requests-table.ts";
import { delayIn } from "../../state/tables/fixture-life.ts";
import type { Desk, GameRecord } from "../../state/tables/game-record.ts";
import type { WaitingRecord } from "../../state/tables/waiting-table.ts";
import type { WaitingBetView } from "../../views.ts";
import { statusAt } from "../games/stops.ts";
import { decideBet } from "./decide-bet.ts";
import { commandOf, type NumberedBet, numberedOf } from "./numbered-bet.ts";
import { AcceptedBet, placeBet } from "./place-bet.ts";

const DECIDED_PER_TICK_MAX = 256;

/** How long a bet on the game must wait at that time, in milliseconds. */
export function delayOf({ fixtures, version }: BookState, game: GameRecord, at: number): number {
  const fixture = fixtures.of(game);
  return fixture === undefined ? 0 : delayIn(fixture, at, version);
}

/** Keeps a bet that has passed all tests. It holds no money and is in no sum. */
export function holdBet(
  state: BookState,
  account: number,
  bet: NumberedBet,
  delayMs: number,
): Applied<"placeBet"> {
  const { index, at } = state;
  const { gameId, position, stake, odds, accept, minOdds, key, low, high, fingerprint } = bet;
  const decideAt = trusted<UnixMillis>(at + delayMs);
  const numbers = { account, gameId, position, stake, odds, accept, minOdds };
  state.waiting.add({ index, decideAt, ...numbers, key, low, high, fingerprint });
  if (bet.hasKey) state.requests.record(HOUR, PLACE_BET, 0, RESULT.waiting, index, at);
  const outcome = waitingOutcome(state, index);
  const userId = state.accounts.nameOf(account);
  const events: BookEvent[] = [
    { type: "betWaiting", userId, ...present("key", key), waiting: outcome.waiting },
  ];
  if (bet.account === 0) events.push(state.balanceChanged(account, "welcome"), state.bookChanged());
  return { outcome, replayed: false, commandIndex: index, events };
}

/** @param index of the entry that brought a bet that still waits */
export function waitingOutcome({ waiting }: BookState, index: number): WaitingOutcome {
  return { status: "waiting", type: "placeBet", waiting: waitingView(waiting.get(index) as WaitingRecord) };
}

export function waitingBetsOf(
  { accounts, waiting }: BookState,
  user: UserId,
): ReturnType<Book["waitingBets"]> {
  const account = accounts.find(user);
  const own = [...waiting.all()].filter((record) => record.account === account);
  return own.map((record) => Object.assign(waitingView(record), present("key", record.key)));
}

/** Part of a tick. */
export function decideWaitingBets(state: BookState): void {
  for (const record of state.waiting.takeDue(state.at, DECIDED_PER_TICK_MAX)) decide(state, record);
}

function decide(state: BookState, record: WaitingRecord): void {
  const { requests, index, at } = state;
  const { account, gameId, key, low, high, fingerprint } = record;
  const hasKey = key !== undefined;
  // The decision replaces the record that says "waiting".
  if (hasKey) requests.find(low, high, fingerprint, at);
  const command = commandOf(state, record);
  const taken = stoppedSince(state, record) ?? decideBet(state, numberedOf(state, command), at);
  if ("code" in taken) {
    if (hasKey) requests.record(HOUR, PLACE_BET, 0, RESULT[taken.code], index, at);
    state.events.push({
      type: "betRefused",
      userId: command.actor,
      ...present("key", key),
      gameId,
      rejection: taken,
    });
    return;
  }
  const { events } = new AcceptedBet(state, placeBet(state, account, { ...record, hasKey }, taken));
  for (const event of events)
    state.events.push(event.type === "betPlaced" && hasKey ? { ...event, key } : event);
}

function stoppedSince(state: BookState, { gameId, index }: WaitingRecord): Rejection | undefined {
  const game = state.games.get(gameId) as GameRecord;
  const wasStopped = (game.desk as Desk).stoppedIndex > index;
  return wasStopped ? { code: "betting_closed", gameStatus: statusAt(state, game, state.at) } : undefined;
}

function waitingView({ decideAt, gameId, position, stake, odds }: WaitingRecord): WaitingBetView {
  return { decideAt, gameId, outcome: outcomeKey(position), stake, odds };
}
