// What waiting bets and sales share: how their key is remembered, and what a stop of their game does to them.

import type { BookState } from "../../all-features/book-state.ts";
import { PLACE_BET, RESULT } from "../../kernel/base/codes.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { trusted } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { reachOf } from "../../kernel/games/margin.ts";
import { statusAt } from "../../kernel/games/stops.ts";
import { HOUR, type Lifetime } from "../../kernel/keys/requests-table.ts";
import { delayOf } from "../fixtures/deciding-matches.ts";
import { amended } from "../fixtures/fixtures-table.ts";
import { withWait } from "../fixtures/match-waits.ts";
import { gamesOfWaiting, hasStopped, type Waiting, type WaitingRecord } from "./waiting-table.ts";

/** The fields that every record has, for a declared command that begins to wait in the current entry. */
export function waitingFrom(state: BookState, { key }: Envelope, account: number, delayMs: number): Waiting {
  const { index, at, requests } = state;
  const { low, high, fingerprint } = key === undefined ? { low: 0, high: 0, fingerprint: 0 } : requests;
  return {
    index,
    decideAt: trusted(at + delayMs),
    ...arrivalOf(state),
    account,
    key,
    low,
    high,
    fingerprint,
  };
}

/** Stores a request that waits, and notes the length of the wait in each of its matches. */
export function beginWait(state: BookState, record: WaitingRecord): void {
  const { fixtures, games, at } = state;
  state.waiting.add(record);
  if (state.version < SINCE.lateByArrival) return;
  for (const game of gamesOfWaiting(record).map((id) => games.get(id)!)) {
    const [fixture, ms] = [fixtures.of(game), delayOf(state, game, at)];
    if (fixture === undefined || ms === (fixture.waits?.at(-1)?.ms ?? 0)) continue;
    fixtures.put(fixture.id, amended(fixture, { waits: withWait(fixture.waits ?? [], { from: at, ms }) }));
  }
}

export function arrivalOf({ version, at }: BookState): Pick<Waiting, "at"> {
  return version >= SINCE.positions ? { at } : {};
}

/** Replaces the record that says "waiting". @param decided a refusal, or the reference of an accepted command */
export function recordDecision(
  state: BookState,
  record: Waiting,
  decided: Rejection | number,
  lifetime: Lifetime,
): void {
  const { requests, index, at } = state;
  if (record.key === undefined) return;
  const slot = requests.find(record.low, record.high, record.fingerprint, at);
  const kind = slot === 0 ? PLACE_BET : requests.recordOf(slot).kind;
  if (typeof decided === "number") requests.record(lifetime, kind, decided, RESULT.accepted, index, at);
  else requests.record(HOUR, kind, decided.leg ?? 0, RESULT[decided.code], index, at);
}

/** The refusal of a request whose game was stopped while it waited, even if the game is open again. */
export function stoppedSince(state: BookState, gameId: number, record: Waiting): Rejection | undefined {
  const game = state.games.get(gameId) as GameRecord;
  return hasStopped(state, game, record)
    ? { code: "betting_closed", gameStatus: statusAt(state, game, state.at) }
    : undefined;
}

/** An account may have this many waiting requests. More would let it delay all others, because they share one queue. */
export const WAITING_MAX = 20;

export function tooManyWaiting({ version, waiting }: BookState, account: number): Rejection | undefined {
  return version >= SINCE.waitingHoldsStake && waiting.ofAccount(account).size >= WAITING_MAX
    ? { code: "too_many_waiting" }
    : undefined;
}

/**
 * What a waiting request that adds this risk sets aside. Otherwise its owner could watch the match, and then have it
 * refused by using up the house's free money in other games.
 */
export function reserveFor(state: BookState, game: GameRecord, risk: number): { readonly reserved?: number } {
  const reserved = Math.min(risk, reachOf(state, game) - game.text.pricing.margin);
  return reserved > 0 ? { reserved } : {};
}
