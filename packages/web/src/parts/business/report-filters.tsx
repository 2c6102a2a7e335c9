import { router } from "../../page/routing.ts";
import { business as words } from "../../strings/business.ts";
import { Segmented } from "../controls/segmented.tsx";
import { type Period, usualPeriods } from "./periods.ts";
import { type Grouping, type ReportChoice, reportPath } from "./report-choice.ts";

export function ReportFilters({ choice, today }: { choice: ReportChoice; today: string }) {
  const { from, to } = choice;
  const periods: Record<string, Period> = usualPeriods(today);
  const usual = Object.entries(periods).find(([, period]) => period.from === from && period.to === to)?.[0];
  const choose = (period?: Partial<Period>): void =>
    router.go(reportPath({ ...choice, ...period }), { replace: true });
  return (
    <div class="report-choice">
      <Segmented
        label={words.groupBy}
        choices={Object.entries(words.groupings).map(([value, text]) => ({ value: value as Grouping, text }))}
        value={choice.by}
        onChange={(by) => router.go(reportPath({ by, from, to }))}
      />
      <div class="report-period">
        <select
          aria-label={words.period}
          value={usual ?? ""}
          onChange={(event) => choose(periods[event.currentTarget.value])}
        >
          {Object.entries(words.periods).map(([name, text]) => (
            <option key={name} value={name}>
              {text}
            </option>
          ))}
          {usual === undefined && <option value="">{words.otherPeriod}</option>}
        </select>
        {(["from", "to"] as const).map((end) => (
          <input
            key={end}
            type="date"
            required
            min="1970-01-01"
            max="9999-12-31"
            aria-label={words[end]}
            value={choice[end]}
            // A year that is half typed is not valid yet.
            onChange={({ currentTarget: field }) => field.validity.valid && choose({ [end]: field.value })}
          />
        ))}
      </div>
    </div>
  );
}
