import type { LiveGame } from "../stores/games.ts";
import { strings } from "../strings/strings.ts";
import { DrawLink } from "./draw-link.tsx";
import { resultText } from "./result-text.ts";
import type { Show } from "./use-reveal.ts";

/** The words and buttons below a virtual game's rows, in which its race runs. */
export function VirtualShow({ game, show: { reveal, again } }: { game: LiveGame; show: Show }) {
  const words = strings.virtual;
  return (
    <section class="virtual" aria-label={words.title} data-testid="virtual-show" data-reveal={reveal}>
      <p role="status" class="quiet">
        {reveal === "waiting" && (game.status === "voided" ? words.voided : words.waiting)}
        {reveal === "running" && words.running}
        {reveal === "done" && resultText(game)}
      </p>
      {reveal === "running" && <p class="quiet">{words.fixed}</p>}
      {reveal === "done" && game.winner !== undefined && (
        <button type="button" class="button small" onClick={again}>
          {words.again}
        </button>
      )}
      <DrawLink gameId={game.id} />
    </section>
  );
}
