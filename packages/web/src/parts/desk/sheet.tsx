import type { ExposedFixture, Fixture } from "@quorumbook/client";
import { useMemo } from "preact/hooks";
import { fixtures, games } from "../../page/client.ts";
import { lineText, mainLine } from "../../trading/desk-markets.ts";
import { strings } from "../../strings/staff.ts";
import { WaitingOnMarkets } from "../staff/waiting.tsx";
import { Signed } from "../staff/panel.tsx";
import { hasResult, hasStarted, MatchState, resultAction } from "./match-state.tsx";
import { PriceInput, PriceLine } from "./price-input.tsx";
import { StopButton } from "./stops.tsx";

/** The sheet shows one market of each of these types. A match's own page has all markets. */
const TYPES = ["1x2", "total", "handicap", "bothScore"] as const;
const words = strings.desk;

interface SheetProps {
  readonly ticked: readonly number[];
  readonly reason: string;
  readonly onTick: (ids: readonly number[]) => void;
  readonly onResult: (fixture: Fixture) => void;
}

/** One row a match: its prices, what the house wins on each outcome, and its worst score. */
export function Sheet({ matches, ...props }: SheetProps & { matches: readonly ExposedFixture[] }) {
  const isAll = props.ticked.length === matches.length;
  return (
    <div class="desk-sheet">
      <PriceLine />
      <table data-testid="sheet">
        <thead>
          <tr>
            <td class="tick">
              <input
                type="checkbox"
                aria-label={words.tickAll}
                checked={isAll}
                onChange={() => props.onTick(isAll ? [] : matches.map(({ id }) => id))}
              />
            </td>
            <th scope="col">{strings.columns.match}</th>
            {TYPES.map((type) => (
              <th key={type} scope="col" data-type={type}>
                {words.types[type]}
              </th>
            ))}
            <th scope="col" class="worst">
              {words.worst}
            </th>
            <th scope="col" class="row-actions">
              {words.betting}
            </th>
          </tr>
        </thead>
        <tbody>
          {matches.map((match) => (
            <Row key={match.id} match={match} {...props} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Row({ match, ticked, reason, onTick, onResult }: SheetProps & { match: ExposedFixture }) {
  const { id } = match;
  const fixture = fixtures.find(id) ?? match;
  const isTicked = ticked.includes(id);
  // Chosen once: a cell must not turn into another line while a trader types.
  const shown = useMemo(
    () => TYPES.map((type) => mainLine(match.games ?? [], type)?.id),
    [match.gameIds.length],
  );
  return (
    <tr data-testid={`desk-match-${id}`}>
      <td class="tick">
        <input
          type="checkbox"
          aria-label={words.tick(fixture.name)}
          checked={isTicked}
          onChange={() => onTick(isTicked ? ticked.filter((other) => other !== id) : [...ticked, id])}
        />
      </td>
      <th scope="row">
        <a href={`/admin/matches/${id}`}>{fixture.name}</a> <MatchState fixture={fixture} />
        <WaitingOnMarkets gameIds={fixture.gameIds} />
      </th>
      {TYPES.map((type, position) => (
        <td key={type} data-type={type}>
          {shown[position] !== undefined && <Market gameId={shown[position]} match={match} />}
          {position === 0 && shown[0] === undefined && (
            <a href={`/admin/matches/${id}`}>{words.allMarkets(fixture.gameIds.length)}</a>
          )}
        </td>
      ))}
      <td class="worst">{!hasResult(fixture) && <Worst match={match} />}</td>
      <td class="row-actions">
        <div class="button-row">
          <StopButton fixture={fixture} reason={reason} />
          <ResultButton fixture={fixture} onClick={() => onResult(fixture)} />
        </div>
      </td>
    </tr>
  );
}

function Market({ gameId, match }: { gameId: number; match: ExposedFixture }) {
  const game = games.find(gameId)?.value;
  if (!game) return null;
  const results = match.exposure.markets.find((market) => market.gameId === gameId)?.outcomes;
  const isStaked = game.totalStaked > 0 || results?.[0]?.multiples !== undefined;
  return (
    <div class="price-cells" translate={false}>
      {game.line !== undefined && <small class="level">{lineText(game)}</small>}
      {game.outcomes.map((outcome, position) => (
        <div key={outcome.key}>
          <PriceInput game={game} outcome={outcome} column={`${game.type} ${outcome.key}`} />
          <small>
            {isStaked && results?.[position] && !hasResult(match) && (
              <Signed amount={results[position].result + (results[position].multiples ?? 0)} />
            )}
          </small>
        </div>
      ))}
    </div>
  );
}

function Worst({
  match: {
    exposure: { worst, singles, risk },
    margin = 0,
  },
}: {
  match: ExposedFixture;
}) {
  // The margins cover only singles. Multiples are paid from their fund.
  const [loss, bound] = risk ? [risk.counted, risk.limitNow] : [-(singles?.worst ?? worst.result), margin];
  const percent = bound > 0 ? Math.round((Math.max(0, loss) * 100) / bound) : 0;
  const level = !risk ? words.ofMargin : risk.limitNow < risk.limit ? words.ofOldPrices : words.ofLimit;
  return (
    <>
      <Signed amount={worst.result} />{" "}
      {worst.result !== 0 && worst.score && <span class="level">{words.ifScore(worst.score.join("–"))}</span>}
      <svg aria-hidden="true">
        <rect width={`${percent}%`} height="100%" />
      </svg>
      <small class="level" title={level === words.ofOldPrices ? words.oldPrices : undefined}>
        {level(percent)}
      </small>
    </>
  );
}

function ResultButton({ fixture, onClick }: { fixture: Fixture; onClick: () => void }) {
  if (!hasStarted(fixture)) return null;
  return (
    <button type="button" class="button small" onClick={onClick}>
      {resultAction(fixture)}
    </button>
  );
}
