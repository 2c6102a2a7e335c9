// How the stakes have moved a game's odds: the chart, and next to it the latest stakes if the book shows them.
import "../../styles/games.css";
import type { LiveGame } from "../../stores/games.ts";
import { gameWords as words } from "../../strings/games.ts";
import { ChartAndTable, useHistory } from "../match/odds-history.tsx";
import { LatestStakes } from "./latest-stakes.tsx";
import type { GameDetails } from "./use-details.ts";

export function Moves({ game, latest }: { game: LiveGame; latest: GameDetails["latest"] }) {
  const { box, points } = useHistory(game);
  const hasChart = points.length > 1;
  return (
    <div ref={box} class={hasChart && latest.length > 0 ? "moves" : "moves alone"} data-testid="odds-history">
      {hasChart && (
        <div class="odds-history">
          <ChartAndTable game={game} points={points} />
        </div>
      )}
      {hasChart && latest.length > 0 && <LatestStakes game={game} latest={latest} />}
      {!hasChart && game.status === "open" && game.totalStaked === 0 && <p class="quiet">{words.noMoves}</p>}
    </div>
  );
}
