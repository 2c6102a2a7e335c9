import { breakUntil, preferences, slip } from "../../client.ts";
import { outcomeName } from "../../format/market-names.ts";
import { formatOdds } from "../../format/odds.ts";
import { hasWon } from "../../format/winners.ts";
import type { LiveGame, LiveOutcome } from "../../stores/games.ts";
import { entryId } from "../../stores/slip.ts";
import { strings } from "../../strings.ts";
import { useFlash } from "../controls/use-flash.ts";
import { focusStake, showSlip } from "../slip/slip-view.ts";

/** One outcome at its odds. A press puts it on the slip at the odds that it shows. */
export function OutcomeButton({ game, outcome }: { game: LiveGame; outcome: LiveOutcome }) {
  const { arrow, flash } = useFlash(outcome.move);
  const { odds, key } = outcome;
  const isSelected = slip.selected.value.has(entryId({ gameId: game.id, outcome: key }));
  const price = odds === null ? "" : formatOdds(odds, preferences.oddsFormat.value);
  const isWinner = hasWon(game, key);
  const press = (event: MouseEvent): void => {
    if (odds === null) return;
    const isFirst = slip.picks.peek().length === 0;
    slip.toggle(game.id, key, odds);
    if (isSelected) return;
    // A press by a key has no count of clicks.
    if (event.detail === 0) focusStake();
    else showSlip("slip", isFirst);
  };
  return (
    <button
      type="button"
      class={["outcome", arrow, flash && "flash", isWinner && "won", outcome.withdrawn && "withdrawn"]
        .filter(Boolean)
        .join(" ")}
      aria-pressed={isSelected}
      disabled={odds === null || game.status !== "open" || breakUntil.value !== null}
      data-testid={`outcome-${game.id}-${key}`}
      onClick={press}
    >
      <span class="outcome-label">{outcomeName(game, outcome.label)}</span>
      {isWinner && (
        <span class="winner-mark">
          ✓{" "}
          {(game.winners?.length ?? 1) > (game.places ?? 1)
            ? strings.outcome.deadHeat
            : strings.outcome.winner}
        </span>
      )}
      {odds === null ? (
        <span class="odds in-words">
          {outcome.withdrawn ? strings.outcome.withdrawn : strings.outcome.notOffered}
        </span>
      ) : (
        <span class={price.length > 5 ? "odds long" : "odds"} translate={false}>
          {price}
        </span>
      )}
      {arrow && <span class="visually-hidden">{strings.outcome[arrow]}</span>}
    </button>
  );
}
