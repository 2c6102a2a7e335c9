import { preferences } from "../../client.ts";
import { outcomeName } from "../../matches/market-names.ts";
import { formatOdds } from "../../text/odds.ts";
import { strings } from "../../strings.ts";
import { Icon } from "../graphics/icon.tsx";
import { legOdds } from "../multiples/multiple-plan.ts";
import { choice, chooseKind } from "../multiples/slip-choice.ts";
import { checkedPicks } from "./checked-picks.ts";
import { showSlip } from "./slip-view.ts";

/** The slip of a phone as a bar, which leaves the list free. */
export function FoldedSlip() {
  const picks = checkedPicks.value;
  if (picks.length === 0) return null;
  // Several picks of one match show their joint price, so a builder needs no page of its own.
  const joint = choice.value.kinds.includes("builder") ? legOdds(choice.value, 0) : undefined;
  const open = (): void => {
    if (joint !== undefined) chooseKind("builder");
    showSlip();
  };
  return (
    <button type="button" class="peek" data-testid="folded-slip" onClick={open}>
      <Icon name={joint === undefined ? "slip" : "stack"} />
      <span>
        <b>
          {joint === undefined ? strings.slip.onSlip(picks.length) : strings.multiples.asOne(picks.length)}
        </b>{" "}
        <small class="cut">
          {picks.map(({ game, outcome }) => outcomeName(game, outcome.label)).join(" · ")}
        </small>
      </span>
      {joint !== undefined && <span class="odds">{formatOdds(joint, preferences.oddsFormat.value)}</span>}
      <Icon name="up" />
    </button>
  );
}
