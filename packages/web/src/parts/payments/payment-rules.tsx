import { filledProfitLimits } from "@quorumbook/betting-core/internal";
import type { Rules } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, rules as knownRules } from "../../page/client.ts";
import type { Edit } from "../../input/edit.ts";
import { formText } from "../../input/form-text.ts";
import { editableMoney, formatMoney, parseMoney } from "../../text/money.ts";
import { takeSite } from "../../page/site.ts";
import { cashier } from "../../strings/cashier.ts";
import { strings } from "../../strings/staff.ts";
import { Facts } from "../controls/facts.tsx";
import { Checkbox, Choice, Field } from "../controls/field.tsx";
import { RulesButton, type RulesChange } from "../staff/rules-button.tsx";
import type { ActionInput } from "../staff/action-dialog.tsx";
import { Panel } from "../staff/panel.tsx";
import { parseMoneyOrZero } from "../../input/typed-figures.ts";

const words = cashier.rules;
const PROFIT_LIMITS = ["personMax", "weekMax"] as const;
const SWITCHES = [
  "verifiedOnly",
  "pendingMoney",
  "reviewGains",
  "holdSaleGains",
  "payoutsByClaim",
  "finalWithdrawals",
  "table",
];
const DAYS_MAX = 365;

/** Who moves money, and what a club has: the table and the allowance. */
export function PaymentRules() {
  const rules = knownRules.value;
  if (!rules) return null;
  const { payments = "self", verifiedOnly = false, table = false, holdSaleGains = false, allowance } = rules;
  const { payoutsByClaim = false, pendingMoney = false, reviewGains = false } = rules;
  const { reviewProfit, finalWithdrawals = false } = rules;
  const ofWithdrawals: [string, string][] = [
    holdSaleGains && !pendingMoney
      ? [words.holdSaleGains, words.yes]
      : [words.pendingMoney, pendingMoney ? words.yes : words.no],
    [
      words.reviewProfit,
      reviewProfit
        ? words.profitLimits(formatMoney(reviewProfit.personMax), formatMoney(reviewProfit.weekMax))
        : words.no,
    ],
    [words.payoutsByClaim, payoutsByClaim ? words.yes : words.no],
    [words.finalWithdrawals, finalWithdrawals ? words.yes : words.no],
  ];
  if (reviewGains) ofWithdrawals.push([words.reviewGains, words.yes]);
  return (
    <Panel
      title={words.title}
      tools={
        <RulesButton
          title={words.change}
          hint={words.hint}
          read={(form) => rulesIn(form, rules)}
          save={saveRules}
        >
          <PaymentMode rules={rules} />
          <Checkbox name="verifiedOnly" label={words.verifiedOnly} initial={verifiedOnly} />
          <Checkbox name="pendingMoney" label={words.pendingMoney} initial={pendingMoney} />
          {reviewGains && <Checkbox name="reviewGains" label={words.reviewGains} initial={reviewGains} />}
          <Checkbox name="reviewProfit" label={words.reviewProfit} initial={reviewProfit !== undefined} />
          {PROFIT_LIMITS.map((name) => (
            <Field
              key={name}
              name={name}
              label={words[name]}
              inputMode="decimal"
              initial={editableMoney(filledProfitLimits(reviewProfit ?? {})[name])}
            />
          ))}
          {holdSaleGains && (
            <Checkbox name="holdSaleGains" label={words.holdSaleGains} initial={holdSaleGains} />
          )}
          <Checkbox name="payoutsByClaim" label={words.payoutsByClaim} initial={payoutsByClaim} />
          <Checkbox name="finalWithdrawals" label={words.finalWithdrawals} initial={finalWithdrawals} />
          <Checkbox name="table" label={words.table} initial={table} />
          <Field
            name="allowance"
            label={words.allowance}
            hint={words.allowanceHint}
            inputMode="decimal"
            initial={allowance ? editableMoney(allowance.amount) : ""}
          />
          <Field
            name="days"
            label={words.everyDays}
            inputMode="numeric"
            initial={String(allowance?.everyDays ?? 7)}
          />
        </RulesButton>
      }
    >
      <Facts
        testId="payment-rules"
        facts={[
          [words.payments, words.modes[payments]],
          [words.verifiedOnly, verifiedOnly ? words.yes : words.no],
          ...(payments === "none" ? [] : ofWithdrawals),
          [words.table, table ? words.yes : words.no],
          [
            words.allowance,
            allowance ? words.allowanceOf(formatMoney(allowance.amount), allowance.everyDays) : words.none,
          ],
        ]}
      />
    </Panel>
  );
}

/** A first cashier needs the house's real bankroll. */
function PaymentMode({ rules }: { rules: Rules }) {
  const { payments = "self" } = rules;
  const [chosen, choose] = useState<string>(payments);
  return (
    <div
      style={{ display: "contents" }}
      onChange={({ target }) =>
        target instanceof HTMLElement &&
        target.matches("[name=payments]") &&
        choose((target as HTMLSelectElement).value)
      }
    >
      <Choice name="payments" label={words.payments} choices={words.modes} initial={payments} />
      {isFirstCashier(rules, chosen) && (
        <Field
          name="bankroll"
          label={words.bankroll}
          hint={words.bankrollHint}
          inputMode="decimal"
          required
        />
      )}
    </div>
  );
}

function isFirstCashier({ payments, hadCashier }: Rules, chosen: string): boolean {
  return chosen === "cashier" && payments !== "cashier" && hadCashier !== true;
}

async function saveRules({ table, ifUnchanged, ...change }: Edit<RulesChange>, { reason }: ActionInput) {
  const { table: _switched, ...seen } = ifUnchanged;
  const switched = table === undefined ? undefined : await switchTable(table, reason);
  if (switched && (!switched.ok || Object.keys(seen).length === 0)) return switched;
  return await commands.call("PUT /api/admin/rules", { body: { ...change, ifUnchanged: seen, reason } });
}

function rulesIn(form: FormData, before: Rules): RulesChange | string {
  const typed = formText(form, "allowance").trim();
  const [amount, everyDays] = [parseMoney(typed), Number(formText(form, "days"))];
  if (typed !== "" && amount === null) return strings.notMoney(words.allowance);
  if (amount !== null && !(Number.isInteger(everyDays) && everyDays >= 1 && everyDays <= DAYS_MAX))
    return words.badDays;
  const payments = formText(form, "payments") as keyof typeof words.modes;
  const allowance = amount === null ? null : { amount, everyDays };
  const bankroll = isFirstCashier(before, payments) ? parseMoney(formText(form, "bankroll")) : undefined;
  if (bankroll === null) return strings.notMoney(words.bankroll);
  const reviewProfit = form.has("reviewProfit") ? profitLimitsIn(form) : null;
  if (typeof reviewProfit === "string") return reviewProfit;
  return {
    ...Object.fromEntries(SWITCHES.map((name) => [name, form.has(name)])),
    payments,
    allowance,
    reviewProfit,
    ...(bankroll !== undefined && { bankroll }),
  };
}

function profitLimitsIn(form: FormData) {
  const personMax = parseMoneyOrZero(formText(form, "personMax"));
  const weekMax = parseMoneyOrZero(formText(form, "weekMax"));
  if (personMax === null) return strings.notMoney(words.personMax);
  return weekMax === null ? strings.notMoney(words.weekMax) : { personMax, weekMax };
}

/**
 * The table needs the names that auth-server gives while its site has `showNames`. The two change together, and do not
 * wait with the other rules for a second admin.
 */
async function switchTable(table: boolean, reason: string) {
  const changed = await commands.setRules({ table, reason });
  if (!changed.ok) return changed;
  const shown = await commands.doors.changeSite({ showNames: table });
  if (!shown.ok) return shown;
  knownRules.value = changed.value;
  takeSite(shown.value);
  return changed;
}
