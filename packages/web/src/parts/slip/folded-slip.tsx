import { preferences } from "../../client.ts";
import { outcomeName } from "../../matches/market-names.ts";
import { formatOdds } from "../../text/odds.ts";
import { strings } from "../../strings.ts";
import { Icon } from "../graphics/icon.tsx";
import { jointOdds } from "../multiples/multiple-plan.ts";
import { choice, chooseKind } from "../multiples/slip-choice.ts";
import { checkedPicks } from "./checked-picks.ts";
import { showSlip } from "./slip-view.ts";

/** The slip of a phone as a bar, which leaves the list free. */
export function FoldedSlip() {
  const picks = checkedPicks.value;
  if (picks.length === 0) return null;
  // Several picks of one match show their joint price, so a builder needs no page of its own.
  const joint = jointOdds(choice.value);
  const isBuilder = joint !== undefined && choice.value.kinds.includes("builder");
  const open = (): void => {
    if (isBuilder) chooseKind("builder");
    showSlip();
  };
  return (
    <button type="button" class="peek" data-testid="folded-slip" onClick={open}>
      <Icon name={isBuilder ? "stack" : "slip"} />
      <span>
        <b>{isBuilder ? strings.multiples.asOne(picks.length) : strings.slip.onSlip(picks.length)}</b>{" "}
        <small class="cut">
          {picks.map(({ game, outcome }) => outcomeName(game, outcome.label)).join(" · ")}
        </small>
      </span>
      {joint !== undefined && (
        <span class="odds">
          {!isBuilder && <small>{strings.slip.together} </small>}
          {formatOdds(joint, preferences.oddsFormat.value)}
        </span>
      )}
      <Icon name="up" />
    </button>
  );
}
