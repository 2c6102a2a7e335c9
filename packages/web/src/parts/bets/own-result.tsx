import { account, commands } from "../../client.ts";
import { formatMoney } from "../../format/money.ts";
import { strings } from "../../strings.ts";
import { useAnswer } from "../controls/use-answer.ts";

const WEEKS = 6;
/** The longest bar, in the units of `--size`. */
const BAR_MAX = 26;

const dayAndMonth = new Intl.DateTimeFormat(undefined, { day: "numeric", month: "short", timeZone: "UTC" });

/** What the decided bets of each week have won or lost. */
export function OwnResult() {
  const words = strings.bets;
  const { value } = useAnswer(
    () => commands.call("GET /api/results", { query: { weeks: WEEKS } }),
    [account.money.value],
  );
  const [now] = value?.items ?? [];
  if (!value || !now) return null;
  const largest = Math.max(1, ...value.items.map(({ result }) => Math.abs(result)));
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
      <ul class="weeks">
        {value.items.toReversed().map(({ week, result }) => (
          <li key={week}>
            <span class="gain number">{result > 0 && bar(result)}</span>
            <span class="loss number">{result < 0 && bar(result)}</span>
            <small>{week === now.week ? words.thisWeek : dayAndMonth.format(Date.parse(week))}</small>
          </li>
        ))}
      </ul>
      <p class="spread bet-foot hint">
        {words.lastWeeks(WEEKS)}{" "}
        <Signed amount={value.items.reduce((sum, { result }) => sum + result, 0)} kind="number" />
      </p>
    </div>
  );
}

function Signed({ amount, kind }: { amount: number; kind: string }) {
  return (
    <b class={`${kind} ${amount < 0 ? "loss" : amount > 0 ? "gain" : ""}`}>
      {formatMoney(amount, { sign: true })}
    </b>
  );
}
