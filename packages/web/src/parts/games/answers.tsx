import "../../styles/games.css";
import { chancesOf } from "../../betting/chances.ts";
import { preferences } from "../../client.ts";
import type { LiveGame } from "../../stores/games.ts";
import { gameWords as words } from "../../strings/games.ts";
import { formatOdds } from "../../text/odds.ts";
import { Lane } from "../../virtual/lane.tsx";
import type { Show } from "../../virtual/use-reveal.ts";
import { OutcomeButton } from "../betting/outcome-button.tsx";
import { moveFocus } from "../betting/outcome-group.tsx";
import { Meter } from "../graphics/meter.tsx";

const COLOURS = [1, 3, 4, 5, 6, 2];

/** An answer has the same colour in its row and in the chart. */
export function colourOf(position: number) {
  return { "--answer": `var(--series-${COLOURS[position % COLOURS.length]})` };
}

interface AnswersProps {
  readonly game: LiveGame;
  /** Leaves out the later answers. */
  readonly most?: number;
  /** In a virtual game, the stakes do not change these. */
  readonly drawChances?: readonly number[] | undefined;
  readonly race?: Show["race"];
  /** Shows the odds as text, without a button. */
  readonly isReadOnly?: boolean;
}

/** A row for each answer, with its price and, until the game has ended, its chance. */
export function Answers({ game, most, drawChances, race, isReadOnly }: AnswersProps) {
  const hasChances = game.status !== "settled" && game.status !== "voided";
  const chances = chancesOf(game.outcomes.map(({ odds }) => odds));
  return (
    <div class="answers" role="group" aria-label={game.question} onKeyDown={moveFocus}>
      {game.outcomes.slice(0, most).map((outcome, at) => (
        <div key={outcome.key} class={hasChances || race ? "answer" : "answer ended"} style={colourOf(at)}>
          <span>
            {outcome.label}
            {hasChances && drawChances && <small>{words.inDraw(percentOf(drawChances[at]))}</small>}
          </span>
          {race && !outcome.withdrawn && <Lane way={race[at] ?? []} />}
          {hasChances && !race && (
            <>
              <b class="figure" data-testid={`chance-${game.id}-${outcome.key}`}>
                {percentOf(chances[at])} <small>{words.chance}</small>
              </b>
              <Meter share={chances[at] ?? 0} />
            </>
          )}
          {isReadOnly ? (
            <span class="outcome odds">
              {outcome.odds === null ? "–" : formatOdds(outcome.odds, preferences.oddsFormat.value)}
            </span>
          ) : (
            <OutcomeButton game={game} outcome={outcome} />
          )}
        </div>
      ))}
    </div>
  );
}

function percentOf(chance: number | null | undefined): string {
  return chance ? `${Math.round(100 * chance)}%` : "–";
}
