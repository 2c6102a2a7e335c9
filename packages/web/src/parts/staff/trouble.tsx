import type { Problem } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { notices } from "../../page/client.ts";
import { inbox } from "../../strings/inbox.ts";
import { problemText, strings } from "../../strings/staff.ts";
import { IN_NOTICE } from "../../writes/write.ts";
import { Loading } from "../controls/loading.tsx";
import { withdraw } from "./requests.ts";
import { CopyField } from "./copy-field.tsx";
import { FiledSummary } from "./summary.tsx";

/** Says what went wrong. An action that needs a second admin waits in the inbox, or else gets a link to send to one. */
export function Trouble({ of: trouble }: { of: Problem | string | null }) {
  if (trouble === null || trouble === IN_NOTICE) return null;
  const inboxId = typeof trouble === "string" ? undefined : trouble.facts["inboxId"];
  if (typeof inboxId === "number" && typeof trouble !== "string") {
    return (
      <>
        <Filed key={inboxId} id={inboxId} />
        <FiledSummary approval={trouble.facts["wholeApproval"] ?? trouble.facts["approval"]} />
        {trouble.facts["mayBeOnlyAdmin"] === true && <p class="quiet">{inbox.ifAlone}</p>}
      </>
    );
  }
  const approval =
    typeof trouble === "string" ? undefined : (trouble.facts["wholeApproval"] ?? trouble.facts["approval"]);
  return (
    <>
      <p class="trouble" role="alert">
        {typeof trouble === "string" ? trouble : problemText(trouble)}
      </p>
      {typeof approval === "string" && (
        <CopyField label={strings.approval.link} text={`${location.origin}/admin/approve#${approval}`} />
      )}
    </>
  );
}

/** Another admin can approve a slip at once, so its author can take it back right here. */
function Filed({ id }: { id: number }) {
  const [outcome, setOutcome] = useState<string>();
  const retract = async (): Promise<void> => {
    const answer = await withdraw({ id });
    if (answer.ok) setOutcome(answer.value.changed ? inbox.withdrawn : inbox.tooLate);
    else notices.show("bad", problemText(answer.problem));
  };
  return (
    <p class="note warn" role="status" data-testid="filed">
      <span>{outcome ?? inbox.filed}</span>
      {outcome === undefined && (
        <button type="button" class="button small" onClick={() => void retract()}>
          {inbox.takeBack}
        </button>
      )}
    </p>
  );
}

/** A placeholder for data that are still loading, or the reason why they have not come. */
export function Pending({ problem }: { problem: Problem | null }) {
  return problem ? <Trouble of={problem} /> : <Loading />;
}
