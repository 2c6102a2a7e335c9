import type { Rules } from "@quorumbook/client";
import { rules as knownRules } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { readTerms } from "../../input/game-terms.ts";
import { editableMoney, formatMoney } from "../../text/money.ts";
import { editablePercent, parseMoneyOrZero, parsePercent } from "../../input/typed-figures.ts";
import { strings } from "../../strings/staff.ts";
import { Facts } from "../controls/facts.tsx";
import { Checkbox, Choice, Field } from "../controls/field.tsx";
import { RulesButton, type RulesChange } from "../staff/rules-button.tsx";
import { Panel } from "../staff/panel.tsx";

const { admin, customers, rules: words } = strings;

export function HouseRules() {
  const rules = knownRules.value;
  if (!rules) return null;
  const { currency, welcome, shareBp, pricing } = rules;
  const gift = formatMoney(welcome.amount);
  return (
    <Panel
      title={words.title}
      tools={
        <RulesButton title={words.change} hint={words.hint} read={(form) => rulesIn(form, rules)}>
          <RuleFields rules={rules} />
        </RulesButton>
      }
    >
      <Facts
        testId="rules"
        facts={[
          [words.currency, currency.code === "XXX" ? words.noCurrency : currency.code],
          [words.welcome, welcome.stakeFirst ? words.giftToStake(gift) : gift],
          [customers.share, editablePercent(shareBp)],
          [words.margin, formatMoney(pricing.margin)],
          [words.marginMax, formatMoney(pricing.marginMax ?? pricing.margin)],
          [words.stakeMin, formatMoney(pricing.stakeMin ?? 1)],
          [words.saleCut, editablePercent(rules.saleCutBp ?? 0)],
          ...(rules.confirmResults === undefined
            ? []
            : [[words.confirmResults, words.confirmers[rules.confirmResults]] as const]),
          [admin.strategy, admin.strategies[pricing.strategy] ?? pricing.strategy],
          [admin.commission, editablePercent(pricing.commissionBp)],
        ]}
      />
    </Panel>
  );
}

function RuleFields({
  rules: { welcome, shareBp, pricing, saleCutBp = 0, confirmResults },
}: {
  rules: Rules;
}) {
  const fields = [
    ["welcome", words.welcome, editableMoney(welcome.amount)],
    ["share", customers.share, editablePercent(shareBp)],
    ["margin", words.margin, editableMoney(pricing.margin)],
    ["marginMax", words.marginMax, editableMoney(pricing.marginMax ?? pricing.margin)],
    ["stakeMin", words.stakeMin, editableMoney(pricing.stakeMin ?? 1)],
    ["virtualStake", admin.virtualStake, editableMoney(pricing.virtualStake)],
    ["commission", admin.commission, editablePercent(pricing.commissionBp)],
    ["saleCut", words.saleCut, editablePercent(saleCutBp)],
  ] as const;
  return (
    <>
      <div class="form-pair">
        {fields.map(([name, label, initial]) => (
          <Field key={name} name={name} label={label} initial={initial} inputMode="decimal" required />
        ))}
      </div>
      <Choice name="strategy" label={admin.strategy} choices={admin.strategies} initial={pricing.strategy} />
      <Choice
        name="confirmResults"
        label={words.confirmResults}
        choices={words.confirmers}
        initial={confirmResults ?? "oneSource"}
      />
      <Checkbox name="stakeFirst" label={words.stakeFirst} initial={welcome.stakeFirst} />
    </>
  );
}

function rulesIn(form: FormData, { pricing }: Rules): RulesChange | string {
  const amount = parseMoneyOrZero(formText(form, "welcome"));
  if (amount === null) return strings.notMoney(words.welcome);
  const shareBp = parsePercent(formText(form, "share"));
  if (shareBp === null) return strings.notPercent(customers.share);
  const saleCutBp = parsePercent(formText(form, "saleCut"));
  if (saleCutBp === null) return strings.notPercent(words.saleCut);
  const terms = readTerms(form, 0, pricing);
  if (typeof terms === "string") return admin.badFigure();
  const marginMax = parseMoneyOrZero(formText(form, "marginMax"));
  if (marginMax === null) return strings.notMoney(words.marginMax);
  const wanted = { ...pricing, ...terms, marginMax };
  // A limit that is not above the margin is the same as none.
  if (marginMax <= wanted.margin) Reflect.deleteProperty(wanted, "marginMax");
  // One minor unit is the same as no least stake.
  const { stakeMin = 1, ...others } = wanted;
  return {
    welcome: { amount, stakeFirst: form.has("stakeFirst") },
    shareBp,
    saleCutBp,
    confirmResults: formText(form, "confirmResults") as keyof typeof words.confirmers,
    pricing: { ...others, ...(stakeMin > 1 && { stakeMin }) },
  };
}
