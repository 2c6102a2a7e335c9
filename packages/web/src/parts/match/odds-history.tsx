import "../../styles/odds-chart.css";
import { effect, untracked } from "@preact/signals";
import type { OddsPoint } from "@quorumbook/client";
import { useEffect, useRef, useState } from "preact/hooks";
import { throttleReads } from "../../api/throttle-reads.ts";
import { whenOk } from "../../api/when-ok.ts";
import { commands, fixtures, games, serverClock, wait } from "../../page/client.ts";
import { outcomeName } from "../../matches/market-names.ts";
import { withShortNames } from "../../matches/play.ts";
import { formatTimeExact } from "../../text/time.ts";
import type { LiveGame } from "../../stores/games.ts";
import { strings } from "../../strings/strings.ts";
import { OddsChart, priceText } from "./odds-chart.tsx";

const READ_EVERY_MS = 2_000;

/** Whether a game's odds may differ from its first ones. That is known before its history has been read. */
export function mayHaveMoved({ priceVersion, pricesVersion }: LiveGame): boolean {
  return (priceVersion ?? pricesVersion) > 1;
}

/** The history as a panel. @param keepsRoom it has a chart even before the first move, so that nothing below it shifts */
export function OddsHistory({ game, keepsRoom = false }: { game: LiveGame; keepsRoom?: boolean }) {
  const { box, points } = useHistory(game);
  // A pool's history has the odds with its virtual stake, which it never paid.
  if (game.pool) return <div ref={box} hidden />;
  const hasChart = keepsRoom || (points.length > 0 ? points.length > 1 : mayHaveMoved(game));
  return (
    <div ref={box} class={hasChart ? "panel odds-history" : "panel quiet"} data-testid="odds-history">
      {hasChart ? <ChartAndTable game={game} points={points} /> : strings.game.noHistory}
    </div>
  );
}

/** Reads the changes of a game's odds while its box is in view or near it, and again when prices move. */
export function useHistory({ id, status, outcomes }: LiveGame) {
  const box = useRef<HTMLDivElement>(null);
  const [read, setRead] = useState<readonly OddsPoint[]>([]);
  const [isInView, setInView] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver(
      (changes) => setInView(changes.at(-1)?.isIntersecting === true),
      { rootMargin: "100% 0px" },
    );
    if (box.current) observer.observe(box.current);
    return () => observer.disconnect();
  }, []);
  useEffect(() => {
    if (!isInView) return undefined;
    const readAll = () => whenOk(commands.oddsHistory(id, 0), ({ items }) => setRead(items));
    const moved = throttleReads(readAll, () => wait(READ_EVERY_MS));
    return effect(() => {
      void games.find(id)?.value;
      untracked(moved);
    });
  }, [id, isInView]);
  // The history is read only every few seconds, so the stream adds the newest move, unless the history has overtaken it.
  const odds = outcomes.map((outcome) => outcome.odds);
  const last = read.at(-1);
  const isBehind =
    last && status === "open" && read.slice(-2).every((each) => String(each.odds) !== String(odds));
  const at = new Date(Math.max(serverClock.exact(), last ? Date.parse(last.at) : 0)).toISOString();
  const all = isBehind ? [...read, { index: 0, at, odds }] : read;
  // A market may open before its first price.
  const start = all.findIndex((point) => point.odds.some(Boolean));
  const points = all.filter(
    (point, place) => start >= 0 && place >= start && String(point.odds) !== String(all[place - 1]?.odds),
  );
  return { box, points };
}

export function ChartAndTable({ game, points }: { game: LiveGame; points: readonly OddsPoint[] }) {
  const fixture = fixtures.peek(game.fixtureId);
  const labels = game.outcomes.map(({ label }) => outcomeName(game, withShortNames(label, fixture)));
  return (
    <>
      {points.length > 0 && <OddsChart game={game} labels={labels} points={points} />}
      <PointsTable labels={labels} points={points} />
    </>
  );
}

function PointsTable({ labels, points }: { labels: readonly string[]; points: readonly OddsPoint[] }) {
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
