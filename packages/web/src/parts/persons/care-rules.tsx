import { rules } from "../../page/client.ts";
import { persons } from "../../strings/persons.ts";
import { strings } from "../../strings/staff.ts";
import { Facts } from "../controls/facts.tsx";
import { Checkbox } from "../controls/field.tsx";
import { ActionButton } from "../staff/action-dialog.tsx";
import { May } from "../staff/may.tsx";
import { Panel } from "../staff/panel.tsx";
import { changingRules } from "../staff/summary.tsx";

const words = persons.rules;
const NAMES = Object.keys(words.names) as (keyof typeof words.names)[];

/** The rules that look after customers. */
export function CareRules() {
  const now = rules.value;
  if (!now) return null;
  return (
    <Panel
      title={words.title}
      tools={
        <May call="PUT /api/admin/rules">
          <ActionButton
            title={words.change}
            action={strings.save}
            {...changingRules((form) => Object.fromEntries(NAMES.map((name) => [name, form.has(name)])))}
            onDone={(changed) => (rules.value = changed)}
          >
            {NAMES.map((name) => (
              <Checkbox key={name} name={name} label={words.names[name]} initial={now[name] === true} />
            ))}
          </ActionButton>
        </May>
      }
    >
      <Facts
        testId="care-rules"
        facts={NAMES.map((name) => [words.names[name], now[name] === true ? words.on : words.off])}
      />
    </Panel>
  );
}
