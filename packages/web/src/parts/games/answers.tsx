import "../../styles/games.css";
import { useState } from "preact/hooks";
import { chancesOf } from "../../betting/chances.ts";
import { commands } from "../../page/client.ts";
import type { LiveGame } from "../../stores/games.ts";
import { gameWords as words } from "../../strings/games.ts";
import { Lane } from "../../virtual/lane.tsx";
import type { Show } from "../../virtual/use-reveal.ts";
import { OutcomeButton } from "../betting/outcome-button.tsx";
import { moveFocus } from "../betting/outcome-group.tsx";
import { useReading } from "../controls/use-reading.ts";
import { isFinal } from "../controls/use-answer.ts";
import { Meter } from "../graphics/meter.tsx";
import { colourOf, percentText } from "../match/odds-chart.tsx";

interface AnswersProps {
  readonly game: LiveGame;
  /** Leaves out the later answers. */
  readonly most?: number;
  readonly race?: Show["race"];
}

/** A row for each answer, with its price and, until the game has ended, its chance. */
export function Answers({ game, most, race }: AnswersProps) {
  const hasChances = game.status !== "settled" && game.status !== "voided";
  const { shares, name } = useShares(game);
  return (
    <div class="answers" role="group" aria-label={game.question} onKeyDown={moveFocus}>
      {game.outcomes.slice(0, most).map((outcome, at) => (
        <div key={outcome.key} class={hasChances || race ? "answer" : "answer ended"} style={colourOf(at)}>
          <span>{outcome.label}</span>
          {race && !outcome.withdrawn && <Lane way={race[at] ?? []} />}
          {hasChances && !race && (
            <>
              <b class="figure" data-testid={`chance-${game.id}-${outcome.key}`}>
                {percentText(shares[at])} <small>{name}</small>
              </b>
              <Meter share={shares[at] ?? 0} />
            </>
          )}
          <OutcomeButton game={game} outcome={outcome} />
        </div>
      ))}
    </div>
  );
}

/** The percentage next to each answer. A draw ignores the odds and a pool has none, so neither takes a chance from them. */
function useShares(game: LiveGame): { shares: readonly (number | null)[]; name: string } {
  const { id, outcomes, totalStaked } = game;
  const isDrawn = game.category === "virtual";
  const [draw, setDraw] = useState<{ id: number; chances: readonly number[] }>();
  // Only a withdrawal changes the chances of a draw.
  useReading(async () => {
    if (!isDrawn) return true;
    const answer = await commands.call("GET /api/games/:id/details", { params: { id }, query: {} });
    if (answer.ok) setDraw({ id, chances: answer.value.drawChances ?? [] });
    return answer.ok || isFinal(answer.problem);
  }, [id, outcomes.filter(({ withdrawn }) => withdrawn).length]);
  if (isDrawn) return { shares: draw?.id === id ? draw.chances : [], name: words.chance };
  return game.pool
    ? { shares: outcomes.map(({ staked }) => staked / Math.max(1, totalStaked)), name: words.ofPool }
    : { shares: chancesOf(outcomes.map(({ odds }) => odds)), name: words.chance };
}
