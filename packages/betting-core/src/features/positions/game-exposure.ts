// What the house stands to win or lose on one game, with the legs of multiples next to its singles.

import { trusted } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { type GameRecord, placesIn } from "../../kernel/games/game-record.ts";
import { exposureView } from "../../kernel/games/game-view.ts";
import type { ExposureView } from "../../kernel/views.ts";
import { atWorst, type LegGroup, legGroupsOf } from "./leg-sums.ts";

export function gameExposure(state: BookState, game: GameRecord): ExposureView {
  const view = exposureView(game);
  const groups = legGroupsOf(state, game.text.id);
  if (groups.length === 0) return view;
  const outcomes = view.outcomes.map((outcome, position) => ({
    ...outcome,
    multiples: trusted<typeof outcome.result>(legsIfWins(game, groups, position)),
  }));
  return { ...view, outcomes, legs: groups.reduce((sum, { count }) => sum + count, 0) };
}

/** Returns the least that the house wins on the groups if this outcome wins. With several places, others may win too. */
export function legsIfWins(game: GameRecord, groups: readonly LegGroup[], winner: number): number {
  const isBeaten = (position: number): boolean => position !== winner && placesIn(game) === 1;
  return atWorst(groups, (pick) =>
    pick.game === game.text.id && isBeaten(pick.position) ? "lost" : undefined,
  );
}
