import { useState } from "preact/hooks";
import { business as words } from "../../strings/business.ts";
import { formatMoney } from "../../text/money.ts";
import { Bars } from "../charts/bars.tsx";
import { Signed } from "../staff/panel.tsx";

interface Bar {
  readonly name: string;
  readonly turnover: number;
  readonly result: number;
}

/** Each result in front of its turnover. The legend has the figures of the bar under the pointer. */
export function ResultChart({ bars, isTimeline }: { bars: readonly Bar[]; isTimeline: boolean }) {
  const [place, setPlace] = useState<number>();
  const bar = bars[place ?? -1];
  return (
    <div>
      <p class="chart-legend" aria-hidden="true">
        <span>
          {words.figures.turnover} {bar && <b>{formatMoney(bar.turnover)}</b>}
        </span>
        <span class="of-result">
          {words.figures.result} {bar && <Signed amount={bar.result} />}
        </span>
        <b>{bar?.name}</b>
      </p>
      <Bars
        names={bars.map(({ name }) => name)}
        values={bars.map(({ result }) => result)}
        behind={bars.map(({ turnover }) => turnover)}
        isTimeline={isTimeline}
        onPoint={setPlace}
      />
    </div>
  );
}
