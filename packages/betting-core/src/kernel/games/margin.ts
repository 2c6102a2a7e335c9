// The margin of a quoted game may grow. The house escrows a small one, and doubles it when the bets need more.
// So one bankroll backs a whole season, and each market still takes large stakes.

import { type MinorUnits, SYSTEM, trusted } from "../base/units.ts";
import type { Pricing } from "../base/values.ts";
import { SINCE } from "../base/versions.ts";
import type { KernelState } from "../state.ts";
import type { GameRecord } from "./game-record.ts";

/**
 * The house money that may back new risks. From version 2 on, what customers owe does not count. Neither does what
 * features have set aside.
 */
export function freeMoneyOf(state: KernelState): MinorUnits {
  let free = state.counters.house - (state.version < SINCE.debts ? 0 : state.accounts.debts);
  for (const hook of state.hooks.houseHolds) free -= hook(state);
  return trusted(free);
}

/** The most that the house may ever lose on the game. People call it the game's limit. */
export function limitOf({ text: { pricing } }: GameRecord): number {
  return pricing.marginMax ?? pricing.margin;
}

/**
 * What the game's margin could become now. Caps and all tests of risk count with it.
 *
 * @param spent house money that the same entry pays out first
 */
export function reachOf(state: KernelState, game: GameRecord, spent = 0): number {
  const { margin, marginMax } = game.text.pricing;
  return marginMax === undefined
    ? margin
    : Math.min(marginMax, margin + Math.max(0, freeMoneyOf(state) - spent));
}

/** The margin after it has been doubled until it covers that loss, or as far as it can go. */
export function marginFor(state: KernelState, game: GameRecord, loss: number, spent = 0): MinorUnits {
  const reach = reachOf(state, game, spent);
  let margin: number = game.text.pricing.margin;
  while (margin < loss && margin < reach) margin = Math.min(reach, Math.max(1, 2 * margin));
  return trusted(margin);
}

/** Escrows more of the house's money, if the game can now lose more than its margin. The caller emits `bookChanged`. */
export function growMargin(state: KernelState, game: GameRecord, loss: number): void {
  const { counters } = state;
  const { id, pricing } = game.text;
  const margin = marginFor(state, game, loss);
  if (margin === pricing.margin) return;
  const before = { margin: pricing.margin, house: counters.house };
  state.games.amend(id, (record) => setPricing(record, { margin }));
  counters.house -= margin - pricing.margin;
  counters.escrow += margin - pricing.margin;
  const after = { margin, house: counters.house };
  state.note("growMargin", { actor: SYSTEM, gameId: trusted(id), before, after });
}

export function setPricing(game: GameRecord, change: Partial<Pick<Pricing, "margin" | "marginMax">>): void {
  game.text = { ...game.text, pricing: { ...game.text.pricing, ...change } };
}
