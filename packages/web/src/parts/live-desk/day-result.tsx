import type { ExposedFixture } from "@quorumbook/client";
import { commands } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { liveDesk as words } from "../../strings/live-desk.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { useRiskChanges } from "../desk/use-desk.ts";
import { useOpenRisk, useOpenStakes } from "../desk/use-open-risk.ts";
import { Signed } from "../staff/panel.tsx";
import { Trouble } from "../staff/trouble.tsx";

/** What settled bets have brought the house today, and what the open ones of the matches shown could cost it. */
export function DayResult({ matches }: { matches: readonly ExposedFixture[] }) {
  const { value: day, problem } = useAnswer(
    () => commands.call("GET /api/admin/results", { query: {} }),
    // The rest of a large settlement, and midnight, change it without moving money.
    [useRiskChanges()],
  );
  const open = useOpenRisk(matches);
  const stakes = useOpenStakes();
  if (problem && !day) return <Trouble of={problem} />;
  return (
    <section class="card panel day-result" data-testid="day-result">
      <h2 class="section-title">{words.dayResult}</h2>
      <p class="figure large">{day ? <Signed amount={day.result} /> : "…"}</p>
      <Curve
        steps={(day?.items[0]?.matches ?? [])
          .toSorted((a, b) => a.fixtureId - b.fixtureId)
          .map(({ result }) => result)}
      />
      <dl class="sums">
        <div class="spread">
          <dt>{words.settledBets(day?.bets ?? 0)}</dt>
          <dd class="number">{formatMoney(day?.staked ?? 0)}</dd>
        </div>
        <div class="spread">
          <dt>{words.openStakes}</dt>
          <dd class="number">{stakes}</dd>
        </div>
        <div class="spread">
          <dt>{open.isOfSingles ? words.singlesIfScoresStay : words.ifScoresStay}</dt>
          <dd class="number" data-testid="if-scores-stay">
            <Signed amount={open.ifScoresStay} />
          </dd>
        </div>
        <div class="spread">
          <dt>{words.atWorst}</dt>
          <dd class="number">
            <Signed amount={open.worst} />
          </dd>
        </div>
      </dl>
    </section>
  );
}

/** The sum of the results, match by match. */
function Curve({ steps }: { steps: readonly number[] }) {
  const sums = [0];
  for (const step of steps) sums.push((sums.at(-1) ?? 0) + step);
  const [lowest, highest] = [Math.min(...sums), Math.max(1, ...sums)];
  const width = Math.max(1, steps.length);
  const points = sums.map((sum, at) => `${at},${(100 * (highest - sum)) / (highest - lowest)}`).join(" ");
  const zero = (100 * highest) / (highest - lowest);
  return (
    <svg
      class={(sums.at(-1) ?? 0) < 0 ? "loss" : "gain"}
      viewBox={`0 0 ${width} 100`}
      preserveAspectRatio="none"
      aria-hidden="true"
    >
      <polygon class="area" points={`${points} ${steps.length},${zero}`} />
      <path class="zero" d={`M0 ${zero}h${width}`} />
      <polyline class="curve" points={points} />
    </svg>
  );
}
