import type { Rules } from "@quorumbook/client";
import { commands, rules as knownRules } from "../../page/client.ts";
import { rights } from "../../page/may.ts";
import { EditButton, type EditProps } from "./edit-dialog.tsx";

export type RulesChange = Omit<Parameters<typeof commands.setRules>[0], "reason">;
type Props = EditProps<RulesChange, Rules>;

/** Opens a form for some of the book's rules. */
export function RulesButton(props: Omit<Props, "shown" | "save" | "onDone"> & Partial<Pick<Props, "save">>) {
  return (
    <EditButton<RulesChange, Rules>
      route="PUT /api/admin/rules"
      // Whether rules need a second admin depends on the change.
      isAlwaysSummarised={rights.value?.hasGuards ?? false}
      shown={knownRules.value ?? {}}
      save={(edit, { reason }) => commands.setRules({ ...edit, reason })}
      onDone={(changed) => (knownRules.value = changed)}
      {...props}
    />
  );
}
