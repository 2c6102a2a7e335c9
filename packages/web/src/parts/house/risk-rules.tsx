import { rules as knownRules } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { editableMoney, formatMoney, parseMoney } from "../../text/money.ts";
import { parseMoneyOrZero } from "../../input/typed-figures.ts";
import { strings } from "../../strings/staff.ts";
import { Facts } from "../controls/facts.tsx";
import { Checkbox, Field } from "../controls/field.tsx";
import { RulesButton, type RulesChange } from "../staff/rules-button.tsx";
import { Panel } from "../staff/panel.tsx";

const { risk: words } = strings;
const NAMES = ["matchMax", "personMax", "dayMax", "smallStake"] as const;

/** The limits of a match, of a person and of a person's day. */
export function RiskRules() {
  const rules = knownRules.value;
  if (!rules) return null;
  const { risk } = rules;
  return (
    <Panel
      title={words.title}
      tools={
        <RulesButton title={words.change} hint={words.hint} read={riskIn}>
          <Checkbox name="isOn" label={words.isOn} initial={risk !== undefined} />
          <div class="form-pair">
            {NAMES.map((name) => (
              <Field
                key={name}
                name={name}
                label={words.names[name]}
                initial={risk ? editableMoney(risk[name]) : ""}
                inputMode="decimal"
              />
            ))}
          </div>
        </RulesButton>
      }
    >
      {risk ? (
        <Facts
          testId="risk-rules"
          facts={NAMES.map((name) => [words.names[name], formatMoney(risk[name])])}
        />
      ) : (
        <p class="quiet">{words.off}</p>
      )}
    </Panel>
  );
}

function riskIn(form: FormData): RulesChange | string {
  if (!form.has("isOn")) return { risk: null };
  const risk: { [Name in (typeof NAMES)[number]]?: number } = {};
  for (const name of NAMES) {
    const typed = formText(form, name).trim();
    if (typed === "") continue;
    const amount = name === "smallStake" ? parseMoneyOrZero(typed) : parseMoney(typed);
    if (amount === null) return strings.notMoney(words.names[name]);
    risk[name] = amount;
  }
  return { risk };
}
