import { strings } from "../strings.ts";
import type { LiveGame } from "../stores/games.ts";
import { DrawLink } from "./draw-link.tsx";
import { Race } from "./race.tsx";
import { resultText } from "./result-text.ts";
import type { Show } from "./use-reveal.ts";
import { Wheel } from "./wheel.tsx";

/** More runners than this do not fit on a track; they are fields of a wheel. */
const RUNNERS_MAX = 6;

/** Animates a result that is already fixed: a race for few outcomes, a wheel for many. */
export function VirtualShow({ game, show: { reveal, finished, again } }: { game: LiveGame; show: Show }) {
  const Stage = game.outcomes.length <= RUNNERS_MAX ? Race : Wheel;
  const words = strings.virtual;
  return (
    <section
      class="card panel virtual"
      aria-label={words.title}
      data-testid="virtual-show"
      data-reveal={reveal}
    >
      <div class="panel-head">
        <h2>{words.title}</h2>
        {reveal === "done" && game.winner !== undefined && (
          <button type="button" class="button small" onClick={again}>
            {words.again}
          </button>
        )}
      </div>
      <Stage game={game} reveal={reveal} onEnd={finished} />
      <p role="status">
        {reveal === "waiting" && (game.status === "voided" ? words.voided : words.waiting)}
        {reveal === "running" && words.running}
        {reveal === "done" && resultText(game)}
      </p>
      {reveal !== "waiting" && <p class="quiet">{words.fixed}</p>}
      <DrawLink gameId={game.id} />
    </section>
  );
}
