// The bets that were refused after they had waited. Their owner may have left the page by then, so the book keeps a few.

import { present } from "../../kernel/base/present.ts";
import type { RejectionCode } from "../../kernel/base/rejections.ts";
import {
  type GameId,
  type MinorUnits,
  type Odds,
  outcomeKey,
  type OutcomeKey,
  type UnixMillis,
  type UserId,
} from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { DAY_MS } from "../limits/limit-windows.ts";

const REFUSALS_MAX = 20;
const LIFETIME_MS = 7 * DAY_MS;

export interface RefusedBet {
  readonly at: UnixMillis;
  /** For a multiple, `gameId` and `position` are those of its first pick. */
  readonly gameId: GameId;
  readonly position: number;
  readonly stake: MinorUnits;
  readonly odds: Odds;
  readonly code: RejectionCode;
  /** The number of legs, if the bet was a multiple. */
  readonly legs?: number;
}

/** A bet that was refused after it had waited. */
export interface RefusedBetView extends Omit<RefusedBet, "position"> {
  readonly outcome: OutcomeKey;
  readonly question: string;
  readonly label: string;
}

export function noteRefused(state: BookState, account: number, bet: Omit<RefusedBet, "at">): void {
  if (state.version < SINCE.refusedBets) return;
  const { gameId, position, stake, odds, code, legs } = bet;
  const refused = { at: state.at, gameId, position, stake, odds, code, ...present("legs", legs) };
  state.refusedBets.put(account, [refused, ...recent(state, account, state.at)].slice(0, REFUSALS_MAX));
}

export function refusedBetsOf(state: BookState, user: UserId, at: number): RefusedBetView[] {
  return recent(state, state.accounts.find(user), at).map(({ position, ...bet }) => {
    const { question, labels } = (state.games.get(bet.gameId) as GameRecord).text;
    return Object.assign(bet, { outcome: outcomeKey(position), question, label: labels[position] as string });
  });
}

function recent({ refusedBets }: BookState, account: number, now: number): RefusedBet[] {
  return (refusedBets.get(account) ?? []).filter(({ at }) => at > now - LIFETIME_MS);
}
