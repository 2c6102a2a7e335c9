import type { Exposure } from "@quorumbook/client";
import { overround } from "../../trading/desk-markets.ts";
import { formatMoney } from "../../text/money.ts";
import { formatImplied, formatPercent } from "../../text/odds.ts";
import { shownOdds } from "../../betting/pool.ts";
import { isPool } from "../../betting/strategy.ts";
import { sureWinText } from "../../trading/sure-win.ts";
import type { LiveGame } from "../../stores/games.ts";
import { strings } from "../../strings/staff.ts";
import { Bars } from "../charts/bars.tsx";
import { Table } from "../controls/table.tsx";
import { PriceInput } from "../desk/price-input.tsx";
import { useDetails } from "../games/use-details.ts";
import { Figures, Signed } from "../staff/panel.tsx";
import { WhatIf } from "./what-if.tsx";

const { columns, admin: words } = strings;

const LEGS = {
  name: words.legsResult,
  kind: "number",
  cell: ({ multiples = 0 }: Partial<Exposure["outcomes"][number]>) => <Signed amount={multiples} />,
} as const;

/** What each outcome would cost or bring the house, against the margin. */
export function ExposureTable({ game, exposure }: { game: LiveGame; exposure: Exposure }) {
  const rows = game.outcomes.map((outcome, position) => ({
    ...outcome,
    liability: 0,
    result: 0,
    ...exposure.outcomes[position],
    odds: shownOdds(game, outcome),
  }));
  // The liabilities include the hedges too, so the table adds up only if they stay in its stakes.
  const cashedOut = useDetails(game)?.cashedOut.reduce((sum, amount) => sum + amount, 0) ?? 0;
  const labels = rows.map(({ label }) => label);
  const prices = rows.filter(({ withdrawn }) => !withdrawn).map(({ odds }) => odds);
  // The paper market of "What if" has one winner and no withdrawals.
  const isPlain = prices.length === rows.length && (game.places ?? 1) === 1 && !isPool(game);
  return (
    <>
      <section class="panel">
        <Figures
          figures={[
            [words.totalStaked, formatMoney(game.totalStaked)],
            [columns.worst, formatMoney(exposure.worstCase)],
            [words.margins, formatMoney(exposure.margin)],
            [words.overround, prices.includes(null) ? "–" : formatPercent(overround(prices, game.places))],
          ]}
        />
        {cashedOut > 0 && <p class="hint">{words.includesCashOuts(formatMoney(cashedOut))}</p>}
        {exposure.arbitrage && (
          <p class="trouble" data-testid="arbitrage">
            {sureWinText(exposure.arbitrage, labels)}
          </p>
        )}
        {exposure.warnings.map((warning) => (
          <p key={warning} class="trouble">
            {words.warnings[warning] ?? warning}
          </p>
        ))}
        <Table
          testId="exposure"
          rows={rows}
          keyOf={({ key }) => key}
          columns={[
            {
              name: columns.outcome,
              kind: "title",
              cell: (row) => (
                <>
                  {row.label} {row.withdrawn && <span class="badge">{words.withdrawn(row.deduction)}</span>}
                </>
              ),
            },
            {
              name: columns.odds,
              kind: "number",
              cell: (row) => <PriceInput game={game} outcome={row} column="price" />,
            },
            {
              name: columns.implied,
              kind: "number",
              cell: ({ odds }) => (odds === null ? "–" : formatImplied(odds)),
            },
            { name: columns.cap, kind: "number", cell: ({ cap }) => (game.pool ? "–" : formatMoney(cap)) },
            { name: columns.staked, kind: "number", cell: ({ staked }) => formatMoney(staked) },
            { name: columns.liability, kind: "number", cell: ({ liability }) => formatMoney(liability) },
            { name: columns.result, kind: "number", cell: ({ result }) => <Signed amount={result} /> },
            ...(exposure.legs === undefined ? [] : [LEGS]),
            {
              name: columns.slack,
              kind: "number",
              cell: ({ result }) => formatMoney(exposure.margin + result),
            },
          ]}
        />
        <p class="chart-title">{words.resultChart}</p>
        <Bars names={labels} values={rows.map(({ result }) => result)} limit={-exposure.margin} />
      </section>
      {(game.status === "open" || game.status === "suspended") && isPlain && (
        <WhatIf game={game} positions={exposure.outcomes} />
      )}
    </>
  );
}
