import { account, session, slip } from "../../client.ts";
import { router } from "../../routing.ts";
import { entryId } from "../../stores/slip.ts";
import { readLimits } from "../../sync-own.ts";
import { useReading } from "../controls/use-reading.ts";
import { checkedPicks } from "./checked-picks.ts";
import { singlesPlan } from "./singles-plan.ts";
import { readinessOf, SlipFoot } from "./slip-foot.tsx";
import { SlipRow } from "./slip-row.tsx";

/** The picks, one stake and one button. */
export function SlipForm() {
  const picks = checkedPicks.value;
  // Each stake and each result changes what is left of a limit.
  useReading(readLimits, [account.money.value?.balance]);
  const plan = singlesPlan(picks);
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    if (session.state.peek().type === "guest") router.go("/login");
    else if (readinessOf(plan).isReady) plan.place();
  };
  return (
    <form class="slip-form" onSubmit={submit} noValidate>
      <ul class="slip-rows">
        {slip.entries.value.map((entry) => (
          <SlipRow key={entryId(entry)} entry={entry} pick={picks.find((pick) => pick.entry === entry)} />
        ))}
      </ul>
      {slip.picks.value.length > 0 && <SlipFoot plan={plan} />}
    </form>
  );
}
