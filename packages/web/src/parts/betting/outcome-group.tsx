import { gameName } from "../../format/market-names.ts";
import type { LiveGame } from "../../stores/games.ts";
import { strings } from "../../strings.ts";
import { OutcomeButton } from "./outcome-button.tsx";

const STEPS: Record<string, number> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };

/**
 * The prices of a game. Arrow keys go from one to the next.
 *
 * @param layout where the names stand: next to the prices, above them, or in the head of the list
 */
export function OutcomeGroup({ game, layout }: { game: LiveGame; layout: "rows" | "stacked" | "columns" }) {
  return (
    <div
      class={`outcomes in-${layout}`}
      data-count={game.outcomes.length}
      role="group"
      aria-label={gameName(game)}
      onKeyDown={moveFocus}
    >
      {game.outcomes.map((outcome) => (
        <OutcomeButton key={outcome.key} game={game} outcome={outcome} />
      ))}
      {game.status !== "open" && game.status !== "settled" && (
        <small class="veil">{strings.status[game.status]}</small>
      )}
    </div>
  );
}

/** `Suspended: Team news` */
export function statusText({ status, reason }: LiveGame): string {
  return reason === undefined ? strings.status[status] : `${strings.status[status]}: ${reason}`;
}

function moveFocus(event: KeyboardEvent): void {
  const step = STEPS[event.key];
  const group = event.currentTarget;
  if (step === undefined || !(group instanceof HTMLElement)) return;
  const buttons = [...group.querySelectorAll<HTMLButtonElement>("button:not(:disabled)")];
  const focusedAt = buttons.indexOf(document.activeElement as HTMLButtonElement);
  if (focusedAt < 0) return;
  event.preventDefault();
  buttons[(focusedAt + step + buttons.length) % buttons.length]?.focus();
}
