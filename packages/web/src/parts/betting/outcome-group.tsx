import type { ComponentChildren } from "preact";
import { fixtures } from "../../page/client.ts";
import { gameName } from "../../matches/market-names.ts";
import type { LiveGame } from "../../stores/games.ts";
import { strings } from "../../strings/first-load.ts";
import { OutcomeButton } from "./outcome-button.tsx";

const STEPS: Record<string, number> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };
/** The book and the feeds write the reasons of these stops for the desk. */
const FOR_THE_DESK: ReadonlySet<LiveGame["stopCause"]> = new Set([
  "oldPrices",
  "noPrices",
  "sureWin",
  "decided",
  "feed",
  "silentFeed",
  "request",
  "disputedStart",
]);
const STOPPAGES = { penalty: "Penalty", review: "Video review" } as const;
const SIGNS = ["1", "X", "2"];

/**
 * The prices of a game. Arrow keys go from one to the next.
 *
 * @param layout where the names stand: next to the prices in one column or two, above them, in the head of the list, or as 1, X and 2
 * @param children stand in place of a button for each outcome
 */
export function OutcomeGroup(props: {
  game: LiveGame;
  layout: "list" | "rows" | "stacked" | "columns" | "signs";
  children?: ComponentChildren;
}) {
  const { game, layout, children } = props;
  return (
    <div class={`outcomes in-${layout}`} role="group" aria-label={gameName(game)} onKeyDown={moveFocus}>
      {children ??
        game.outcomes.map((outcome, position) => (
          <OutcomeButton
            key={outcome.key}
            game={game}
            outcome={outcome}
            sign={layout === "signs" ? SIGNS[position] : undefined}
          />
        ))}
    </div>
  );
}

/** `Suspended: Team news` */
export function statusText({ status, reason, stopCause, fixtureId = 0 }: LiveGame): string {
  const stoppage = status === "suspended" && fixtures.find(fixtureId)?.live?.stoppage;
  if (stoppage) return `${strings.status[status]}: ${strings.match.stops[STOPPAGES[stoppage]]}`;
  if (reason === undefined || FOR_THE_DESK.has(stopCause)) return strings.status[status];
  return `${strings.status[status]}: ${new Map(Object.entries(strings.match.stops)).get(reason) ?? reason}`;
}

export function moveFocus(event: KeyboardEvent): void {
  const step = STEPS[event.key];
  const group = event.currentTarget;
  if (step === undefined || !(group instanceof HTMLElement)) return;
  const buttons = [...group.querySelectorAll<HTMLButtonElement>("button:not(:disabled)")];
  const focusedAt = buttons.indexOf(document.activeElement as HTMLButtonElement);
  if (focusedAt < 0) return;
  event.preventDefault();
  buttons[(focusedAt + step + buttons.length) % buttons.length]?.focus();
}
