import type { LiveGame } from "../../stores/games.ts";
import { gameWords as words } from "../../strings/games.ts";
import { formatMoney } from "../../text/money.ts";
import { formatClock } from "../../text/time.ts";
import { colourOf, priceText } from "../match/odds-chart.tsx";
import type { GameDetails } from "./use-details.ts";

const SHOWN_MAX = 5;

/** What others have just bet, newest first. */
export function LatestStakes({ game, latest }: { game: LiveGame; latest: GameDetails["latest"] }) {
  return (
    <section>
      <h2 class="section-title">{words.latestStakes}</h2>
      <ol data-testid="latest-stakes">
        {latest.slice(0, SHOWN_MAX).map(({ outcome, stake, odds, placedAt }) => {
          const position = game.outcomes.findIndex(({ key }) => key === outcome);
          return (
            <li key={`${placedAt} ${outcome} ${stake} ${odds}`} style={colourOf(position)}>
              <b class="cut">{game.outcomes[position]?.label}</b>{" "}
              <span>
                {game.pool ? formatMoney(stake) : words.stakeAt(formatMoney(stake), priceText(odds))}
              </span>{" "}
              <small>{formatClock(Date.parse(placedAt))}</small>
            </li>
          );
        })}
      </ol>
    </section>
  );
}
