import { adoptionOf, lackingRules } from "@quorumbook/betting-core/internal";
import { useState } from "preact/hooks";
import { commands, rules } from "../../page/client.ts";
import { list } from "../../strings/list.ts";
import { ActionButton } from "../staff/action-dialog.tsx";

const words = list.adopt;

/** Shows what each recommended rule would do, and turns the chosen ones on with one change of the rules. */
export function AdoptRules({ isMain, onDone }: { readonly isMain: boolean; readonly onDone: () => void }) {
  const [ticks, setTicks] = useState<Readonly<Record<string, boolean>>>({});
  if (rules.value === null) return null;
  const lacking = lackingRules(rules.value);
  const chosen = lacking.filter(({ name, caution }) => ticks[name] ?? caution === undefined);
  return (
    <ActionButton
      text={words.button}
      title={words.title}
      action={words.action}
      hint={words.hint}
      reason="none"
      isWide
      isMain={isMain}
      disabled={chosen.length === 0}
      send={() => commands.setRules(adoptionOf(chosen))}
      onDone={(changed) => {
        rules.value = changed;
        onDone();
      }}
    >
      {lacking.map((rule) => (
        <label key={rule.name} class="choice list-rule">
          <input
            type="checkbox"
            checked={chosen.includes(rule)}
            onInput={({ currentTarget }) => setTicks({ ...ticks, [rule.name]: currentTarget.checked })}
          />
          <span>
            {rule.does} <strong>{rule.caution}</strong>
          </span>
        </label>
      ))}
    </ActionButton>
  );
}
