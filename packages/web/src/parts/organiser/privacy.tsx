import { commands, rules } from "../../page/client.ts";
import { isPointsOnly } from "../../page/has-rounds.ts";
import { site } from "../../page/site.ts";
import { organiser } from "../../strings/organiser.ts";
import { BusyButton } from "../controls/busy-button.tsx";
import { useGuardedSubmit } from "../staff/requests.ts";
import { Panel } from "../staff/panel.tsx";
import { Trouble } from "../staff/trouble.tsx";

/** Switches the rule `membersOnly`. */
export function Privacy() {
  const isPrivate = rules.value?.membersOnly === true;
  const words = organiser.privacy[isPrivate ? "on" : "off"];
  const { isBusy, trouble, onSubmit } = useGuardedSubmit(
    () => commands.setRules({ membersOnly: !isPrivate, reason: words.change }),
    (changed) => (rules.value = changed),
  );
  return (
    <Panel title={organiser.privacy.title}>
      <p class="quiet" role="status">
        {words.state} {!isPrivate && !isPointsOnly.value && organiser.privacy.stakes}
      </p>
      {isPrivate && site.value.registration === "open" && (
        <p class="note warn">{organiser.privacy.anybodyJoins}</p>
      )}
      <Trouble of={trouble} />
      <form onSubmit={onSubmit}>
        <BusyButton type="submit" class="button" isBusy={isBusy}>
          {words.change}
        </BusyButton>
      </form>
    </Panel>
  );
}
