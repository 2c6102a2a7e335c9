import "../../styles/match.css";
import { effect, untracked } from "@preact/signals";
import type { OddsPoint } from "@quorumbook/client";
import { useEffect, useRef, useState } from "preact/hooks";
import { throttleReads } from "../../api/throttle-reads.ts";
import { whenOk } from "../../api/when-ok.ts";
import { commands, fixtures, games, preferences, wait } from "../../page/client.ts";
import { chancePath } from "../../matches/chance-path.ts";
import { favouritesOf } from "../../matches/favourites.ts";
import { outcomeName } from "../../matches/market-names.ts";
import { formatOdds } from "../../text/odds.ts";
import { withShortNames } from "../../matches/play.ts";
import { formatTime, formatTimeExact } from "../../text/time.ts";
import { strings } from "../../strings/strings.ts";

/** More lines would be hard to tell apart. The table has all outcomes. */
const LINES_MAX = 4;
/** The version of a game that has just opened. */
const UNCHANGED = 1;
const READ_EVERY_MS = 2_000;

/** How the chances of a game have moved. Odds would not do: a price of 13.00 presses 1.30 and 1.50 into one line. */
export function OddsHistory({ gameId }: { gameId: number }) {
  const { box, points } = useHistory(gameId);
  const game = games.peek(gameId);
  const fixture = fixtures.peek(game?.fixtureId);
  const labels = game?.outcomes.map(({ label }) => outcomeName(game, withShortNames(label, fixture))) ?? [];
  const drawn = favouritesOf(points, LINES_MAX);
  const [first] = points;
  // A pool's history has the odds with its virtual stake, which it never paid.
  if (game?.pool) return <div ref={box} hidden />;
  // Until the history has come, a game that has changed keeps the room for its chart.
  if (first ? points.length === 1 : game?.pricesVersion === UNCHANGED)
    return (
      <div ref={box} class="panel quiet" data-testid="odds-history">
        {strings.game.noHistory}
      </div>
    );
  return (
    <div ref={box} class="panel chances" data-testid="odds-history">
      <p class="quiet">{first && strings.game.history(formatTime(first.at))}</p>
      <div class="chances-plot" aria-hidden="true">
        <small>
          <span>100%</span>
          <span>50%</span>
          <span>0%</span>
        </small>
        <svg viewBox="0 0 100 100" preserveAspectRatio="none">
          <path class="grid" d="M0 0H100M0 50H100M0 100H100" />
          {drawn.map((at, line) => (
            <path key={at} class={`line-${line}`} d={chancePath(points, at)} />
          ))}
        </svg>
      </div>
      <ul>
        {drawn.map((at, line) => (
          <li key={at}>
            <svg width="24" height="4" aria-hidden="true">
              <path class={`line-${line}`} d="M0 2H24" />
            </svg>
            <span>{labels[at]}</span>
            <b>{`${priceText(first?.odds[at])} → ${priceText(points.at(-1)?.odds[at])}`}</b>
          </li>
        ))}
      </ul>
      <PointsTable labels={labels} points={points} />
    </div>
  );
}

/** Reads the history while its box is in view or within this margin of it, and again when prices move. */
export function useHistory(gameId: number, rootMargin = "0px") {
  const box = useRef<HTMLDivElement>(null);
  const [points, setPoints] = useState<readonly OddsPoint[]>([]);
  const [isInView, setInView] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (changes) => setInView(changes.at(-1)?.isIntersecting === true),
      { rootMargin },
    );
    if (box.current) observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    if (!isInView) return undefined;
    const read = () => whenOk(commands.oddsHistory(gameId, 0), ({ items }) => setPoints(items));
    const moved = throttleReads(read, () => wait(READ_EVERY_MS));
    return effect(() => {
      void games.find(gameId)?.value;
      untracked(moved);
    });
  }, [gameId, isInView]);
  return { box, points };
}

export function priceText(odds: number | null | undefined): string {
  return odds ? formatOdds(odds, preferences.oddsFormat.value) : "–";
}

export function PointsTable({ labels, points }: { labels: readonly string[]; points: readonly OddsPoint[] }) {
  return (
    <details>
      <summary>{strings.game.historyTable}</summary>
      <div class="scroll" tabIndex={0}>
        <table class="plain">
          <thead>
            <tr>
              <th scope="col">{strings.account.columns.at}</th>
              {labels.map((label) => (
                <th key={label} scope="col" class="number">
                  {label}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {points
              .slice(-20)
              .reverse()
              .map((point) => (
                <tr key={point.index}>
                  <th scope="row">{formatTimeExact(point.at)}</th>
                  {point.odds.map((odds, position) => (
                    <td key={labels[position]} class="number">
                      {priceText(odds)}
                    </td>
                  ))}
                </tr>
              ))}
          </tbody>
        </table>
      </div>
    </details>
  );
}
