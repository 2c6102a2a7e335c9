import type { Problem } from "@quorumbook/client";
import { problemText, strings } from "../../strings/staff.ts";
import { CopyField } from "./copy-field.tsx";

/** Says what went wrong. An action that needs a second admin gets a link to send to one. */
export function Trouble({ of: trouble }: { of: Problem | string | null }) {
  if (trouble === null) return null;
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

/** A placeholder for data that are still loading. */
export function Pending({ problem }: { problem: Problem | null }) {
  return problem ? <Trouble of={problem} /> : <p class="quiet">{strings.loading}</p>;
}
