import { useState } from "preact/hooks";
import { commands, rules, serverClock } from "../../page/client.ts";
import { router } from "../../page/routing.ts";
import { business as words } from "../../strings/business.ts";
import { strings } from "../../strings/staff.ts";
import { formatMoney } from "../../text/money.ts";
import { formatCount } from "../../text/number.ts";
import { Table } from "../controls/table.tsx";
import { ExportButton } from "../staff/export-button.tsx";
import { Figures, Panel } from "../staff/panel.tsx";
import { Pending, Trouble } from "../staff/trouble.tsx";
import { ZoneNotice } from "../staff/zone-notice.tsx";
import { Progress, useCounted, whenCounted } from "./counted.tsx";
import { dayIn, dayName, daysOf, lengthOf, usualPeriods } from "./periods.ts";
import { choiceIn, type ReportChoice } from "./report-choice.ts";
import { holdOf, nameOf, type Report, savedColumns, shownColumns } from "./report-columns.tsx";
import { ReportFilters } from "./report-filters.tsx";
import { ResultChart } from "./result-chart.tsx";

/** The longest page of the route. Only the file has more rows. */
const ROWS_MAX = 2_000;
const ROWS_AT_FIRST = 31;
const BARS_MAX = 10;

function read(choice: ReportChoice, cursor: string | null = null) {
  return commands.call("GET /api/admin/reports/betting", {
    query: { ...choice, limit: ROWS_MAX, ...(cursor && { cursor }) },
  });
}

export function BettingReport() {
  const timeZone = rules.value?.timeZone ?? "UTC";
  const today = dayIn(timeZone, serverClock.now.peek());
  const choice = choiceIn(router.query.value, usualPeriods(today).recent);
  const { by, from, to } = choice;
  const { value: report, problem } = useCounted(`${by} ${from} ${to}`, () => read(choice), {
    inputs: [choice.sort, choice.order],
  });
  return (
    <Panel
      title={words.report}
      testId="betting-report"
      tools={
        <ExportButton
          isMain
          file={`betting-by-${by}-${from}-${to}.csv`}
          read={(cursor) => whenCounted(() => read({ ...choice, sort: "age", order: "asc" }, cursor))}
          columns={savedColumns(by)}
        />
      }
    >
      <ZoneNotice />
      <ReportFilters choice={choice} today={today} />
      {report ? <Trouble of={problem} /> : <Pending problem={problem} />}
      <Progress of={report} />
      {report?.deletedUntil && <p class="caution">{words.deleted(report.deletedUntil)}</p>}
      {report && <Rows key={by} report={report} choice={choice} />}
      <details>
        <summary>{words.howTitle}</summary>
        <ul class="how-it-counts">
          {[...words.how(timeZone), words.howBy[by]].map((line) => (
            <li key={line}>{line}</li>
          ))}
        </ul>
      </details>
    </Panel>
  );
}

function Rows({ report, choice }: { report: Report; choice: ReportChoice }) {
  const [shown, setShown] = useState(ROWS_AT_FIRST);
  const { sum, items, total } = report;
  const { by } = choice;
  if (sum === null) return null;
  if (total === 0) return <p class="empty">{words.noRows}</p>;
  const bars =
    by === "day"
      ? timelineOf(report)
      : items.slice(0, BARS_MAX).map((row) => ({ ...row, name: nameOf(by, row) }));
  return (
    <>
      <Figures
        testId="report-sum"
        figures={[
          [words.figures.bets, formatCount(sum.bets)],
          [words.figures.turnover, formatMoney(sum.turnover)],
          [words.figures.settled, formatMoney(sum.settled)],
          [words.figures.result, formatMoney(sum.result, { sign: true })],
          [words.figures.hold, holdOf(sum)],
        ]}
      />
      <ResultChart bars={bars} isTimeline={by === "day"} />
      <div class="data-list">
        <Table
          testId="report-rows"
          columns={shownColumns(choice)}
          rows={items.slice(0, shown)}
          keyOf={({ key }) => key}
        />
      </div>
      {shown < total && <p class="quiet">{words.someRows(formatCount(shown), formatCount(total))}</p>}
      {shown < items.length && (
        <button type="button" class="button wide" onClick={() => setShown(Math.min(items.length, 2 * shown))}>
          {strings.showMore}
        </button>
      )}
    </>
  );
}

/** A day without bets keeps its place. A period of many years shrinks to the days that have rows. */
function timelineOf(report: Report) {
  const rows = new Map(report.items.map((row) => [row.key, row]));
  const days = lengthOf(report) <= ROWS_MAX ? daysOf(report) : [...rows.keys()].toSorted();
  return days.map((day) => ({ turnover: 0, result: 0, ...rows.get(day), name: dayName(day, "short") }));
}
