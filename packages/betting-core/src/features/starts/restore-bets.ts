// Brings back the singles and cash-outs that did not come after the real start after all. Each keeps its id, odds and receipt.

import type { BookState } from "../../all-features/book-state.ts";
import type { Facts } from "../due/facts.ts";
import { movesDue } from "../due/moves.ts";
import { START_CORRECTED } from "../due/voided-spans.ts";
import { gameAfterMoves } from "../../kernel/settlement/change-sums.ts";
import { growMargin, reachOf } from "../../kernel/games/margin.ts";
import { lossToCover } from "../../kernel/games/risk.ts";
import type { Move } from "../../kernel/bets/bet-history.ts";
import type { DepartureRecord } from "../../kernel/bets/departures-table.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { postMoves } from "../corrections/post-moves.ts";
import { oddsChanged } from "../../kernel/games/odds-changed.ts";
import { VOIDED_MAX, type VoidsPlan } from "../positions/plan-voids.ts";
import { isIn } from "../positions/positions.ts";
import { NEVER, type StartSpans } from "./start-spans.ts";

/** What comes back in one game. */
export interface Restored {
  readonly game: GameRecord;
  readonly bets: readonly number[];
  readonly moves: readonly Move[];
}

/**
 * Plans the first singles that get a stake or a cash-out back under the new facts.
 *
 * @param voids the bets in this plan get all their moves there
 */
export function planRestores(
  state: BookState,
  { games, lateIn }: StartSpans,
  facts: Facts,
  voids: VoidsPlan,
): { readonly restored: readonly Restored[]; readonly hasAll: boolean } {
  const { bets, departures } = state;
  const seen = new Set(voids.games.flatMap(({ moves }) => moves.map(({ bet }) => bet)));
  const restored: Restored[] = [];
  let room = VOIDED_MAX;
  for (const game of games) {
    const late = lateIn(game.text.id) ?? NEVER;
    const found: Move[][] = [];
    for (const record of departures.ofGame(game.text.id)) {
      const { bet } = record;
      if (!mayComeBack(state, record) || seen.has(bet) || isIn(late, bets.at.get(departures.originalOf(bet))))
        continue;
      seen.add(bet);
      const moves = movesDue(state, bet, facts);
      if (moves.length === 0) continue;
      if (--room < 0) break;
      found.push(moves);
    }
    if (found.length > 0)
      restored.push({ game, bets: found.map(([first]) => first!.bet), moves: found.flat() });
    if (room < 0) break;
  }
  return { restored, hasAll: room >= 0 };
}

/** Whether the record is the present void of a bet by a start, or has undone a cash-out that is still in the bet's record. */
function mayComeBack({ departures }: BookState, record: DepartureRecord): boolean {
  const { bet, byStart, undoes, posted } = record;
  if (byStart !== true) return undoes !== undefined && posted !== undefined;
  return departures.has(bet) && departures.of(bet).index === record.index;
}

/**
 * Takes each stake again, even if that leaves a debt. A result that came meanwhile pays the bet at once.
 *
 * @returns what the house has gained by such results
 */
export function restoreBets(state: BookState, id: number, moves: readonly Move[]): number {
  const game = state.games.get(id) as GameRecord;
  const forced = game.result === null && !growFor(state, game, moves);
  const { house } = state.counters;
  const changed = postMoves(state, id, moves, { forced, reason: START_CORRECTED }, moves.length);
  state.exposeGame(changed);
  state.events.push(oddsChanged(state, changed));
  state.emitBook();
  return state.counters.house - house;
}

/** Grows the margin for the bets, before their stakes can turn into debts. @returns whether it covers them */
function growFor(state: BookState, game: GameRecord, moves: readonly Move[]): boolean {
  const [loss, reach] = [lossToCover(gameAfterMoves(state, game, moves)), reachOf(state, game)];
  growMargin(state, game, loss);
  return loss <= reach;
}
