import { rules } from "../../page/client.ts";
import { persons } from "../../strings/persons.ts";
import { Facts } from "../controls/facts.tsx";
import { Checkbox } from "../controls/field.tsx";
import { RulesButton } from "../staff/rules-button.tsx";
import { May } from "../staff/may.tsx";
import { Panel } from "../staff/panel.tsx";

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
          <RulesButton
            title={words.change}
            read={(form) => Object.fromEntries(NAMES.map((name) => [name, form.has(name)]))}
          >
            {NAMES.map((name) => (
              <Checkbox key={name} name={name} label={words.names[name]} initial={now[name] === true} />
            ))}
          </RulesButton>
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
