import { useState } from "preact/hooks";
import { commands } from "../../page/client.ts";
import { reports } from "../../strings/reports.ts";
import { Segmented } from "../controls/segmented.tsx";
import { Table } from "../controls/table.tsx";
import { useAnswer } from "../controls/use-answer.ts";
import { Panel } from "../staff/panel.tsx";
import { Pending } from "../staff/trouble.tsx";

const words = reports.refusals;

/** What the book's rules cost its customers. */
export function Refusals() {
  const [days, setDays] = useState<"1" | "7" | "31">("7");
  const { value, problem } = useAnswer(
    () => commands.call("GET /api/admin/reports/refusals", { query: { days: Number(days) } }),
    [days],
  );
  return (
    <Panel title={words.title}>
      <div class="button-row report-filters">
        <Segmented label={words.period} choices={words.periods} value={days} onChange={setDays} />
      </div>
      {value ? (
        <p class="quiet">{(value.items.length > 0 ? words.since : words.none)(value.since)}</p>
      ) : (
        <Pending problem={problem} />
      )}
      {value && value.items.length > 0 && (
        <Table
          testId="refusals"
          rows={value.items}
          keyOf={({ kind, code, hasWaited }) => `${kind} ${code} ${hasWaited}`}
          columns={[
            { name: words.why, kind: "title", cell: ({ code, hasWaited }) => words.reason(code, hasWaited) },
            { name: words.kind, cell: ({ kind }) => words.kinds[kind] },
            { name: words.count, kind: "number", cell: ({ count }) => count },
            {
              name: words.share,
              kind: "number",
              cell: ({ kind, count }) =>
                `${((100 * count) / Math.max(count, value.requests[kind])).toFixed(1)} %`,
            },
          ]}
        />
      )}
    </Panel>
  );
}
