import { filledProfitLimits } from "@quorumbook/betting-core/internal";
import type { Rules } from "@quorumbook/client";
import { useState } from "preact/hooks";
import { commands, rules as knownRules } from "../../page/client.ts";
import { formText } from "../../input/form-text.ts";
import { editableMoney, formatMoney, parseMoney } from "../../text/money.ts";
import { takeSite } from "../../page/site.ts";
import { cashier } from "../../strings/cashier.ts";
import { strings } from "../../strings/staff.ts";
import { Facts } from "../controls/facts.tsx";
import { Checkbox, Choice, Field } from "../controls/field.tsx";
import { ActionButton, type ActionInput } from "../staff/action-dialog.tsx";
import { Panel } from "../staff/panel.tsx";
import { changingRules, type RulesChange } from "../staff/summary.tsx";
import { parseMoneyOrZero } from "../../input/typed-figures.ts";

const words = cashier.rules;
const PROFIT_LIMITS = ["personMax", "weekMax"] as const;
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
        <ActionButton
          title={words.change}
          action={strings.save}
          hint={words.hint}
          {...changingRules((form) => rulesIn(form, rules))}
          send={(entered) => sendRules(rules, entered)}
          onDone={(changed) => (knownRules.value = changed)}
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
        </ActionButton>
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

async function sendRules(before: Rules, { form, reason }: ActionInput) {
  const change = rulesIn(form, before);
  if (typeof change === "string") return change;
  const table = form.has("table");
  if (table !== (before.table ?? false)) {
    const problem = await switchTable(table, reason);
    if (problem !== undefined) return problem;
  }
  return await commands.setRules({ ...change, reason });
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
  const holdSaleGains = form.has("holdSaleGains");
  const pendingMoney = form.has("pendingMoney");
  const reviewGains = form.has("reviewGains");
  const payoutsByClaim = form.has("payoutsByClaim");
  const finalWithdrawals = form.has("finalWithdrawals");
  const reviewProfit = form.has("reviewProfit") ? profitLimitsIn(form) : null;
  if (typeof reviewProfit === "string") return reviewProfit;
  // These may need a second admin, so they are sent only when they change.
  const guarded = {
    ...(holdSaleGains !== (before.holdSaleGains ?? false) && { holdSaleGains }),
    ...(pendingMoney !== (before.pendingMoney ?? false) && { pendingMoney }),
    ...(reviewGains !== (before.reviewGains ?? false) && { reviewGains }),
    ...(PROFIT_LIMITS.some((name) => reviewProfit?.[name] !== before.reviewProfit?.[name]) && {
      reviewProfit,
    }),
    ...(payoutsByClaim !== (before.payoutsByClaim ?? false) && { payoutsByClaim }),
    ...(finalWithdrawals !== (before.finalWithdrawals ?? false) && { finalWithdrawals }),
    ...(payments !== (before.payments ?? "self") && { payments }),
    ...(JSON.stringify(allowance) !== JSON.stringify(before.allowance ?? null) && { allowance }),
  };
  const verifiedOnly = form.has("verifiedOnly");
  // An untouched box must not turn off what a first cashier turns on.
  const others =
    bankroll === undefined ? { verifiedOnly } : { bankroll, ...(verifiedOnly && { verifiedOnly }) };
  return { ...guarded, ...others };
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
  return undefined;
}
