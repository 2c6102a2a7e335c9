// What the house would win on multiples if all matches in play ended now. A multiple can have a leg in several of them,
// so the figures of single fixtures do not add up to this.

import { type MinorUnits, trusted } from "../../kernel/base/units.ts";
import { gradeMarket } from "../../markets/grade-market.ts";
import type { Grade } from "../../kernel/settlement/grade.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { standingOf } from "../fixtures/fixture-life.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { followsTie } from "../fixtures/tie-markets.ts";
import { effectOnLegs } from "./effect-on-legs.ts";
import type { Steps } from "./steps.ts";

/** The last answer of each book, with the grades and legs that it was for. A desk asks again and again. */
const answers = new WeakMap<BookState, { readonly asked: string; readonly result: MinorUnits }>();

export function* multiplesIfScoresStay(state: BookState): Steps<MinorUnits> {
  const { games, multiplesIndex } = state;
  const results = new Map<number, Grade[]>();
  let asked = "";
  for (const [id, { mark }] of multiplesIndex.byGame) {
    const grades = games.isArchived(id) ? undefined : gradesIfScoreStays(state, games.get(id)!);
    if (grades === undefined) continue;
    results.set(id, grades);
    asked += `${id} ${grades.join()} ${mark.hex()} `;
  }
  const last = answers.get(state);
  if (last?.asked === asked) return last.result;
  const result = (yield* effectOnLegs(state, results))?.bookResult ?? trusted<MinorUnits>(0);
  answers.set(state, { asked, result });
  return result;
}

/** Returns undefined unless the market has no result, and its match has a live score that would give it one. */
export function gradesIfScoreStays({ fixtures }: BookState, game: GameRecord): Grade[] | undefined {
  const fixture = game.result === null ? fixtures.of(game) : undefined;
  const standing = fixture?.live && standingOf(fixture);
  // One match of a tie does not say who goes through.
  if (fixture === undefined || standing === undefined || followsTie(fixture, game)) return undefined;
  const { score, halfTime = score } = standing;
  return gradeMarket(game.trading!.kind!, { state: "final", score, halfTime }, game.staked.length);
}
