// The load of a pick bounds how much of one price the multiples can take.

import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { paidAt, type StakedLegs } from "../due/lines.ts";
import { unsoldOf } from "../due/unsold.ts";
import { limitOf } from "../../kernel/games/margin.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { multipleRulesOf } from "./rules.ts";
import { defaultLimitOf, rulesOf } from "../../kernel/house/rules.ts";
import { loadPerStake } from "../risk/wagers.ts";
import type { MultipleRecord } from "./multiple-record.ts";

/** The rule `risk` counts legs itself. Under it, a load has a limit only where somebody has asked for one. */
export function loadMaxOf(state: BookState, game: GameRecord): number | undefined {
  const { loadFactor } = multipleRulesOf(state);
  const hasRisk = state.version >= SINCE.realRisk && state.rules?.risk !== undefined;
  const isReplaced = hasRisk && loadFactor === 1 && limitOf(game) >= defaultLimitOf(rulesOf(state));
  return isReplaced ? undefined : loadFactor * limitOf(game);
}

/** The load of each outcome, or undefined if no multiple has picked the game. */
export function loadsIn(
  { multipleGames, multiplesIndex, version }: BookState,
  game: number,
): readonly number[] | undefined {
  const loads = multipleGames.get(game)?.loads;
  const freed = version < SINCE.realRisk ? undefined : multiplesIndex.byGame.get(game)?.freedLoads;
  return freed === undefined || freed.length === 0
    ? loads
    : loads?.map((load, position) => load - (freed[position] ?? 0));
}

/** A lost or void stake takes no room. One that was cashed out keeps it, or its owner could take the same price again and again. */
export function loadsFreedBy(multiple: MultipleRecord): ReturnType<typeof loadsOf> {
  return multiple.status === "lost" || multiple.status === "void" ? loadsOf(unsoldOf(multiple)) : [];
}

/** The index forgets a multiple that leaves memory, so the room that it has freed goes into the stored loads. */
export function storeFreedLoads({ multipleGames, version }: BookState, multiple: MultipleRecord): void {
  if (version < SINCE.realRisk) return;
  for (const { game, position, load } of loadsFreedBy(multiple)) {
    const { loads = [], queued = null } = multipleGames.get(game) ?? {};
    if (loads.length > 0)
      multipleGames.put(game, { loads: loads.with(position, loads[position]! - load), queued });
  }
}

/** Adds a multiple's loads to its picks, or takes back those of a waiting one with a sign of −1. */
export function countLoads({ games, multipleGames }: BookState, multiple: StakedLegs, sign: 1 | -1): void {
  for (const { game, position, load } of loadsOf(multiple)) {
    const { loads, queued } = multipleGames.get(game) ?? {
      loads: games.get(game)!.staked.map(() => 0),
      queued: null,
    };
    multipleGames.put(game, { loads: loads.with(position, loads[position]! + sign * load), queued });
  }
}

/** A pick's load is what the lines with its leg would win as single bets on that leg. */
export function loadsOf(multiple: StakedLegs): { game: number; position: number; load: number }[] {
  const loads = [];
  for (const part of multiple.parts) {
    for (const leg of part) {
      const load = paidAt(multiple.stake, loadPerStake(multiple, leg));
      for (const { game, position } of leg.picks) loads.push({ game, position, load });
    }
  }
  return loads;
}
