// How the stakes have moved a game's odds: a chart with one step for each move, and the latest moves in figures.
import "../../styles/games.css";
import type { OddsPoint } from "@quorumbook/client";
import { chancesOf, scaleOf } from "../../betting/chances.ts";
import { serverClock } from "../../page/client.ts";
import { favouritesOf } from "../../matches/favourites.ts";
import type { LiveGame } from "../../stores/games.ts";
import { gameWords as words } from "../../strings/games.ts";
import { formatClock, formatDay, formatTimeOfDay, startOfDay } from "../../text/time.ts";
import { PointsTable, priceText, useHistory } from "../match/odds-history.tsx";
import { colourOf } from "./answers.tsx";
import { LatestStakes } from "./latest-stakes.tsx";
import type { GameDetails } from "./use-details.ts";

const LINES_MAX = 4;
const MOVES_MAX = 5;

interface Props {
  readonly labels: readonly string[];
  readonly points: readonly OddsPoint[];
}

/** @param latest if the book shows the latest stakes, they take the place of the latest moves */
export function Moves({ game, latest }: { game: LiveGame; latest: GameDetails["latest"] }) {
  const { box, points: read } = useHistory(game.id, "100% 0px");
  // The history is read only every few seconds, so the stream adds the newest move, unless the history has overtaken it.
  const now = {
    index: 0,
    at: new Date(serverClock.exact()).toISOString(),
    odds: game.outcomes.map(({ odds }) => odds),
  };
  const isRead = read.slice(-2).some(({ odds }) => String(odds) === String(now.odds));
  const points = (isRead || game.status !== "open" ? read : [...read, now]).filter(
    ({ odds }, at, all) => String(odds) !== String(all[at - 1]?.odds),
  );
  const labels = game.outcomes.map(({ label }) => label);
  return (
    <div ref={box} class="moves" data-testid="odds-history">
      {points.length > 1 ? (
        <>
          <Chart labels={labels} points={points} />
          {latest.length > 0 ? (
            <LatestStakes game={game} latest={latest} />
          ) : (
            <LatestMoves labels={labels} points={points} />
          )}
          <PointsTable labels={labels} points={points} />
        </>
      ) : (
        game.status === "open" && game.totalStaked === 0 && <p class="quiet">{words.noMoves}</p>
      )}
    </div>
  );
}

function Chart({ labels, points }: Props) {
  const chances = points.map(({ odds }) => chancesOf(odds));
  // With two answers, the second line would only mirror the first.
  const drawn = labels.length === 2 ? [0] : favouritesOf(points, LINES_MAX);
  const { low, high } = scaleOf(chances.flatMap((row) => drawn.flatMap((at) => row[at] ?? [])));
  const x = (step: number): string => ((100 * step) / points.length).toFixed(1);
  const y = (chance: number): string => ((100 * (high - 100 * chance)) / (high - low)).toFixed(1);
  const pathOf = (at: number): string =>
    chances
      .map((row, step) =>
        row[at] ? `${chances[step - 1]?.[at] ? "V" : `M${x(step)} `}${y(row[at])}H${x(step + 1)}` : "",
      )
      .join("");
  return (
    <div class="moves-chart" aria-hidden="true">
      <p class="legend">
        {drawn.map((at) => (
          <span key={at} class="cut" style={colourOf(at)}>
            {labels[at]}
          </span>
        ))}
      </p>
      <svg viewBox="0 0 100 100" preserveAspectRatio="none">
        <path class="grid" d="M0 0H100M0 50H100M0 100H100" />
        {drawn.map((at) => {
          const last = chances.at(-1)?.[at];
          return (
            <g key={at} style={colourOf(at)}>
              {drawn.length === 1 && chances.every((row) => row[at]) && (
                <path class="area" d={`${pathOf(at)}V100H0`} />
              )}
              <path class="course" d={pathOf(at)} />
              {last && <path class="end" d={`M100 ${y(last)}h0.001`} />}
            </g>
          );
        })}
      </svg>
      <small class="scale">
        {[high, (high + low) / 2, low].map((percent) => (
          <span key={percent}>{percent}%</span>
        ))}
      </small>
      <small class="spread">
        {timesOf(points).map((time, at) => (
          <span key={at}>{time}</span>
        ))}
      </small>
    </div>
  );
}

/** The times of the first, middle and last step. Times with their days are longer, so only two of them fit. */
function timesOf(points: readonly OddsPoint[]): string[] {
  const times = points.map(({ at }) => Date.parse(at));
  const [first = 0, last = 0] = [times[0], times.at(-1)];
  if (first < startOfDay(serverClock.exact()))
    return [first, last].map((at) => `${formatDay(at)}, ${formatTimeOfDay(at)}`);
  const middle = times.length > 2 ? [times[times.length >> 1]!] : [];
  return [first, ...middle, last].map(formatClock);
}

/** Each move names the answer whose odds fell most, which is the one that was backed. */
function LatestMoves({ labels, points }: Props) {
  const latest = points.slice(-MOVES_MAX - 1);
  const moves = latest.slice(1).map(({ at, odds }, step) => {
    const before = latest[step]?.odds ?? [];
    const ratios = odds.map((price, position) => (price ?? 1) / (before[position] ?? 1));
    const backed = ratios.indexOf(Math.min(...ratios));
    return {
      number: points.length - latest.length + step,
      at,
      backed,
      from: before[backed],
      to: odds[backed],
    };
  });
  return (
    <section>
      <h2 class="section-title">{words.moves}</h2>
      <ol data-testid="moves">
        {moves.toReversed().map(({ number, at, backed, from, to }) => (
          <li key={number} style={colourOf(backed)}>
            <b class="cut">{labels[backed]}</b> <span>{`${priceText(from)} → ${priceText(to)}`}</span>{" "}
            <small>{formatClock(Date.parse(at))}</small>
          </li>
        ))}
      </ol>
    </section>
  );
}
