import type { Problem } from "@quorumbook/client";
import { useContext, useState } from "preact/hooks";
import { commands, notices } from "../../client.ts";
import { inbox } from "../../strings/inbox.ts";
import { problemText, strings } from "../../strings/staff.ts";
import { CopyField } from "./copy-field.tsx";
import { PendingName } from "./pending-name.ts";

/** Says what went wrong. An action that needs a second admin waits in the inbox, or else gets a link to send to one. */
export function Trouble({ of: trouble }: { of: Problem | string | null }) {
  if (trouble === null) return null;
  const inboxId = typeof trouble === "string" ? undefined : trouble.facts["inboxId"];
  if (typeof inboxId === "number") return <Filed key={inboxId} id={inboxId} />;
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
  const withdraw = async (): Promise<void> => {
    const answer = await commands.call("DELETE /api/admin/inbox/:id", { params: { id } });
    if (answer.ok) setOutcome(answer.value.changed ? inbox.withdrawn : inbox.tooLate);
    else notices.show("bad", problemText(answer.problem));
  };
  return (
    <p class="note warn" role="status" data-testid="filed">
      <span>{outcome ?? inbox.filed}</span>
      {outcome === undefined && (
        <button type="button" class="button small" onClick={() => void withdraw()}>
          {inbox.takeBack}
        </button>
      )}
    </p>
  );
}

/** A placeholder for data that are still loading. It names them, and holds their place. */
export function Pending({ problem }: { problem: Problem | null }) {
  const name = useContext(PendingName);
  if (problem) return <Trouble of={problem} />;
  // The style sheet writes the name, so that a search of the page finds only the real heading.
  return (
    <p class={name ? "quiet pending" : "quiet"} data-name={name || undefined}>
      {strings.loading}
    </p>
  );
}
