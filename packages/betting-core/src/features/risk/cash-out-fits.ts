// A stake on one side of a match makes room on the other. Without this test, a few accounts could back both sides and then
// cash one of them out, which would leave the house far beyond the match's limit.

import type { BookState } from "../../all-features/book-state.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { limitAt, sizeOf, wagersOfPerson } from "./largest-stake.ts";
import { EVERYBODY } from "./match-wagers.ts";
import { Outlook } from "./outlook.ts";
import { winOf } from "./wagers.ts";

/** A single's cash-out fits unless it raises the match's liability beyond the limit. That of a small stake always fits. */
export function cashOutFits(
  state: BookState,
  game: GameRecord,
  bet: number,
  { stake, price }: { readonly stake: number; readonly price: number },
): boolean {
  const rules = state.rules?.risk;
  if (rules === undefined) return true;
  const wagers = state.risk.of(game);
  const limit = limitAt(rules.matchMax, sizeOf(state, game));
  if (wagers.worstAtMost + Math.max(stake, price) <= limit) return true;
  const own = new Outlook(state, game, wagersOfPerson(state, wagers, state.ownerOf(bet)));
  if (own.cost <= rules.smallStake) return true;
  const before = wagers.of(EVERYBODY);
  const change = {
    game: game.text.id,
    position: state.bets.outcome.get(bet),
    win: 0 - winOf(stake, state.bets.odds.get(bet)),
    stake: 0 - stake,
    cost: 0,
    gain: price - stake,
  };
  const after = new Outlook(state, game, [...before, change]).best;
  return after <= limit || after <= new Outlook(state, game, before).best;
}
