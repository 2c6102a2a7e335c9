import { rules as knownRules } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { liveDesk } from "../../strings/live-desk.ts";
import { Facts } from "../controls/facts.tsx";
import { Checkbox, Field } from "../controls/field.tsx";
import { RulesButton, type RulesChange } from "../staff/rules-button.tsx";
import { Panel } from "../staff/panel.tsx";

const words = liveDesk.lags;
const NAMES = ["feedLagMs", "handLagMs"] as const;
const SECONDS_MAX = 300;

/** How late the book takes its feeds and its traders to be. */
export function InPlayRules() {
  const rules = knownRules.value;
  if (!rules) return null;
  const { inPlay } = rules;
  const seconds = (name: (typeof NAMES)[number]): string => (inPlay ? String(inPlay[name] / 1000) : "");
  return (
    <Panel
      title={words.title}
      tools={
        <RulesButton title={words.change} hint={words.hint} read={lagsIn}>
          <Checkbox name="isOn" label={words.isOn} initial={inPlay !== undefined} />
          <div class="form-pair">
            {NAMES.map((name) => (
              <Field
                key={name}
                name={name}
                label={words.names[name]}
                initial={seconds(name)}
                inputMode="decimal"
              />
            ))}
          </div>
        </RulesButton>
      }
    >
      {inPlay ? (
        <Facts testId="in-play-rules" facts={NAMES.map((name) => [words.names[name], seconds(name)])} />
      ) : (
        <p class="quiet">{words.off}</p>
      )}
    </Panel>
  );
}

function lagsIn(form: FormData): RulesChange | string {
  if (!form.has("isOn")) return { inPlay: null };
  const inPlay: { [Name in (typeof NAMES)[number]]?: number } = {};
  for (const name of NAMES) {
    const typed = formText(form, name).trim();
    if (typed === "") continue;
    const seconds = Number(typed.replace(",", "."));
    if (!(seconds >= 0 && seconds <= SECONDS_MAX)) return words.bad(SECONDS_MAX);
    inPlay[name] = Math.round(seconds * 1000);
  }
  return { inPlay };
}
