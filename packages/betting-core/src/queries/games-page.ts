// Lists of games.

import type { BookState } from "../all-features/book-state.ts";
import type { GamesQuery } from "../book.ts";
import { gameView } from "../features/fixtures/game-view.ts";
import type { GameView } from "../kernel/views.ts";
import { wordSearch } from "../markets/word-search.ts";
import { type Page, pageOf } from "../features/lists/paging.ts";
import { competitionOf } from "../features/question-refs/question-refs.ts";

export function gamesPage(state: BookState, query: GamesQuery): Page<GameView> {
  const { status, category, ref, competition } = query;
  const matches = query.q === undefined ? undefined : wordSearch(query.q);
  const { archive, games } = state;
  // Only games with a result are archived.
  const isHeld =
    query.undecided === true || (status !== undefined && status !== "settled" && status !== "voided");
  const named = ref === undefined ? undefined : (state.questionRefs.find(ref) ?? 0);
  const before = (id: number): number => {
    if (named !== undefined) return named < id ? named : 0;
    return isHeld ? games.heldBefore(id, query.standalone) : Math.min(id - 1, games.count);
  };
  return pageOf(
    state.files,
    query,
    before(games.count + 1),
    before,
    (id) => {
      const game = archive.isGameForgotten(id) ? undefined : games.get(id);
      if (game === undefined) return undefined;
      if (status !== undefined && game.status !== status) return undefined;
      if (category !== undefined && game.text.category !== category) return undefined;
      if (query.standalone === true && (game.trading?.fixture ?? 0) !== 0) return undefined;
      if (query.undecided === true && game.result !== null) return undefined;
      if (competition !== undefined && competitionOf(state, game) !== competition) return undefined;
      if (matches?.([game.text.question, ...game.text.labels]) === false) return undefined;
      return gameView(state, game);
    },
    before,
  );
}
