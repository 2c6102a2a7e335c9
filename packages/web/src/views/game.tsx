import { games, offer, session } from "../client.ts";
import { pathOf } from "../format/market-names.ts";
import { formatMoney } from "../format/money.ts";
import { formatPercent } from "../format/odds.ts";
import { formatTime } from "../format/time.ts";
import { Market } from "../parts/betting/markets.tsx";
import { OwnBets } from "../parts/betting/my-bets.tsx";
import { OddsHistory } from "../parts/betting/odds-history.tsx";
import { statusText } from "../parts/betting/outcome-group.tsx";
import { Countdown } from "../parts/controls/countdown.tsx";
import { useFound } from "../parts/controls/use-found.ts";
import { MatchFrame } from "../parts/day/match-frame.tsx";
import { Meter } from "../parts/look/meter.tsx";
import type { LiveGame } from "../stores/games.ts";
import { strings } from "../strings.ts";
import { VirtualShow } from "../virtual/virtual-show.tsx";
import { NotFoundPage } from "./not-found.tsx";

/** One game by itself: a special, a drawn game, or one market of a match. */
export function GamePage({ gameId }: { gameId: number }) {
  const isFound = useFound(() => offer.readGame(gameId));
  const game = games.find(gameId)?.value;
  if (!game) return isFound === false ? <NotFoundPage /> : <p class="empty">{strings.loading}</p>;
  const details = (
    <>
      {game.startsAt !== undefined && <strong>{formatTime(game.startsAt)}</strong>}
      <Countdown game={game} />
      {game.fixtureId !== undefined && <a href={pathOf(game)}>{strings.game.allMarkets}</a>}
      {session.user.value?.role === "admin" && <a href={`/admin/games/${game.id}`}>{strings.game.manage}</a>}
    </>
  );
  return (
    <MatchFrame name={game.question} details={details}>
      <p
        class={game.status === "suspended" ? "banner stopped" : "banner"}
        role="status"
        data-testid="match-state"
      >
        {statusText(game)}
      </p>
      <div class="panel markets">
        <Market gameId={gameId} />
        <OddsHistory gameId={gameId} />
      </div>
      {game.category === "virtual" && <VirtualShow game={game} />}
      <OwnBets gameIds={[gameId]} />
      <Totals game={game} />
    </MatchFrame>
  );
}

function Totals({ game }: { game: LiveGame }) {
  return (
    <section class="panel" aria-label={strings.game.share}>
      <div class="panel-head">
        <h2>{strings.game.totalStaked}</h2>
        <output class="figure" data-testid="total-staked">
          {formatMoney(game.totalStaked)}
        </output>
      </div>
      <table class="plain">
        <tbody>
          {game.outcomes.map((outcome) => {
            const share = game.totalStaked === 0 ? 0 : outcome.staked / game.totalStaked;
            return (
              <tr key={outcome.key}>
                <th scope="row">{outcome.label}</th>
                <td class="meter-cell">
                  <Meter share={share} />
                </td>
                <td class="number quiet">{formatPercent(share)}</td>
                <td class="number">{formatMoney(outcome.staked)}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </section>
  );
}
