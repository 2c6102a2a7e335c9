import { games, preferences } from "../../client.ts";
import { marketName } from "../../format/market-names.ts";
import { ANY_TIME, type Line } from "../../format/match-day.ts";
import { formatOdds } from "../../format/odds.ts";
import { formatTimeOfDay } from "../../format/time.ts";
import type { LiveGame } from "../../stores/games.ts";
import { strings } from "../../strings.ts";
import { OutcomeGroup, statusText } from "../betting/outcome-group.tsx";
import { Crest } from "../look/crest.tsx";

const PRICES_MAX = 3;

export function MatchLine({ line }: { line: Line }) {
  const [home, away] = line.sides;
  const game = games.peek(line.gameId);
  // Prices of a first half, or of places, must not pass for those of the result.
  const isUnusual = game?.fixtureId !== undefined && game.outcomes.length <= PRICES_MAX && !hasColumns(game);
  return (
    <li class="match-line" data-testid={`game-${line.gameId}`}>
      <a href={line.path}>
        <time>{line.at === ANY_TIME ? "" : formatTimeOfDay(line.at)}</time>{" "}
        <span class="match-sides">
          <span>
            <Crest name={home ?? ""} />
            {home}
          </span>
          {away !== undefined && (
            <span>
              <span class="wide-only"> – </span>
              {away}
            </span>
          )}
          {isUnusual && <small> {marketName(game)}</small>}
        </span>{" "}
        {line.moreMarkets > 0 && (
          <small>
            +{line.moreMarkets}
            <span class="wide-only"> {strings.day.markets(line.moreMarkets)}</span>
          </small>
        )}
      </a>
      <Prices gameId={line.gameId} path={line.path} />
    </li>
  );
}

/** Whether the columns Home, Draw and Away name the game's prices. */
export function hasColumns(game: LiveGame | undefined): boolean {
  return game?.type === "1x2" && game.period === undefined;
}

/** Only this part is drawn again when a price moves. */
function Prices({ gameId, path }: { gameId: number; path: string }) {
  const game = games.find(gameId)?.value;
  if (!game) return null;
  if (game.status !== "open")
    return (
      <p class="no-prices stopped">
        <span>{statusText(game)}</span>
      </p>
    );
  if (game.outcomes.length <= PRICES_MAX)
    return <OutcomeGroup game={game} layout={hasColumns(game) ? "columns" : "stacked"} />;
  const odds = game.outcomes.flatMap((outcome) => outcome.odds ?? []);
  return (
    <a class="no-prices" href={path}>
      {odds.length === 0
        ? strings.outcome.notOffered
        : strings.day.pricesFrom(odds.length, formatOdds(Math.min(...odds), preferences.oddsFormat.value))}
    </a>
  );
}
