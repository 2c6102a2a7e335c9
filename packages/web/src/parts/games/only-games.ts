import { computed } from "@preact/signals";
import { stakeMovesOdds } from "../../betting/strategy.ts";
import { fixtures, games, hasFirstScreen, outline } from "../../page/client.ts";
import { isPlainBook } from "../../page/site.ts";

/** A plain book that offers nothing but cards needs no days, sports or competitions. */
export const hasOnlyGames = computed(() => {
  const { rows, later } = outline.known.value;
  const matches = fixtures.all.value.length + rows.length + later.length;
  return (
    hasFirstScreen.value && isPlainBook.value && matches === 0 && games.catalog.value.every(stakeMovesOdds)
  );
});
