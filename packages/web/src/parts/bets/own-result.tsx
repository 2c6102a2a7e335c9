import { account, commands } from "../../page/client.ts";
import { formatMoney } from "../../text/money.ts";
import { strings } from "../../strings/strings.ts";
import { useAnswer } from "../controls/use-answer.ts";
import { formatDate } from "../../text/time.ts";

const WEEKS = 6;
/** The longest bar, in the units of `--size`. */
const BAR_MAX = 26;

/** What the decided bets of each week have won or lost, newest first. */
export function useOwnWeeks() {
  const read = () => commands.call("GET /api/results", { query: { weeks: WEEKS } });
  return useAnswer(read, [account.money.value]).value;
}

export function OwnResult({ weeks }: { weeks: ReturnType<typeof useOwnWeeks> }) {
  const words = strings.bets;
  const [now] = weeks?.items ?? [];
  if (!weeks || !now) return null;
  const largest = Math.max(1, ...weeks.items.map(({ result }) => Math.abs(result)));
  const bar = (result: number) => (
    <>
      <i style={{ "--size": (BAR_MAX * Math.abs(result)) / largest }} />
      {formatMoney(result, { sign: true })}
    </>
  );
  return (
    <div class="card panel" data-testid="own-result">
      <p>
        <Signed amount={now.result} kind="figure large" /> <br />
        <small>{words.weekSums(formatMoney(now.staked), formatMoney(now.staked + now.result))}</small>
      </p>
      <ul class="weeks" hidden={weeks.items.every(({ result }) => result === 0)}>
        {weeks.items.toReversed().map(({ week, result }) => (
          <li key={week}>
            <span class="gain number">{result > 0 && bar(result)}</span>
            <span class="loss number">{result < 0 && bar(result)}</span>
            <small>{week === now.week ? words.thisWeek : formatDate(week)}</small>
          </li>
        ))}
      </ul>
      <p class="spread bet-foot hint">
        {words.lastWeeks(WEEKS)}{" "}
        <Signed amount={weeks.items.reduce((sum, { result }) => sum + result, 0)} kind="number" />
      </p>
    </div>
  );
}

export function Signed({ amount, kind }: { amount: number; kind: string }) {
  return (
    <b class={`${kind} ${amount < 0 ? "loss" : amount > 0 ? "gain" : ""}`}>
      {formatMoney(amount, { sign: true })}
    </b>
  );
}
