import "../../styles/games.css";
import { chancesOf } from "../../betting/chances.ts";
import type { LiveGame } from "../../stores/games.ts";
import { gameWords as words } from "../../strings/games.ts";
import { OutcomeButton } from "../betting/outcome-button.tsx";
import { moveFocus } from "../betting/outcome-group.tsx";
import { Meter } from "../graphics/meter.tsx";

const COLOURS = [1, 3, 4, 5, 6, 2];

/** An answer has the same colour in its row, in the chart, and in the race of `virtual.css`. */
export function colourOf(position: number) {
  return { "--answer": `var(--series-${COLOURS[position % COLOURS.length]})` };
}

/** A row for each answer, with its chance and its price. @param most leaves out the later answers */
export function Answers({ game, most }: { game: LiveGame; most?: number }) {
  const chances = chancesOf(game.outcomes.map(({ odds }) => odds));
  return (
    <div class="answers" role="group" aria-label={game.question} onKeyDown={moveFocus}>
      {game.outcomes.slice(0, most).map((outcome, at) => (
        <div key={outcome.key} class="answer" style={colourOf(at)}>
          <span>{outcome.label}</span>
          <b class="figure" data-testid={`chance-${game.id}-${outcome.key}`}>
            {chances[at] ? `${Math.round(100 * chances[at])}%` : "–"} <small>{words.chance}</small>
          </b>
          <Meter share={chances[at] ?? 0} />
          <OutcomeButton game={game} outcome={outcome} />
        </div>
      ))}
    </div>
  );
}
