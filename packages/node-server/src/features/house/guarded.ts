// The routes in `contract.ts` that can need a second admin.
import { amount as amountOf, type RulesChange } from "@quorumbook/betting-core";
import { loosensProfitLimits, withFigures } from "@quorumbook/betting-core/internal";
import { changedValues } from "../approvals/changed-values.ts";
import type { GuardedRoutes, Value } from "../approvals/guarded.ts";
import { underEveryWord } from "../approvals/risks.ts";
import type { HOUSE_ROUTES } from "./contract.ts";
import type { AccessServices } from "../../services/access-services.ts";
import type { SiteServices } from "../../services/site-services.ts";
import { tryCommand } from "../approvals/checks.ts";
import { merged, refuseChanged } from "../edits/edit.ts";
import { rulesEdit, rulesFields } from "./set-rules.ts";

const PAYMENT_RULES = [
  "payments",
  "allowance",
  "holdSaleGains",
  "pendingMoney",
  "reviewGains",
  "reviewProfit",
  "payoutsByClaim",
  "finalWithdrawals",
];

export const GUARDED_HOUSE: GuardedRoutes<typeof HOUSE_ROUTES> = {
  "PUT /api/admin/rules": {
    risks: ({ body }, { book }) => ({
      payments: PAYMENT_RULES.some((rule) => rule in body) && "The rules of payments change.",
      settle: "confirmResults" in body && "Who confirms results changes.",
      bankroll: "The rules change.",
      ...(loosensProfitLimits(
        book.rules(),
        withFigures(body as Pick<RulesChange, "reviewProfit" | "payments">, book.rules().currency),
      ) && underEveryWord("More profit could leave without a review.")),
      ...("linkAccounts" in body &&
        !body.linkAccounts &&
        book.rules().linkAccounts === true &&
        underEveryWord("An exclusion would stop reaching a person's new accounts.")),
    }),
    waits: "aDay",
    check({ body }, scene) {
      const edit = rulesEdit(scene.services as SiteServices & AccessServices, body);
      refuseChanged(edit, scene);
      tryCommand(scene, "setRules", rulesFields(scene.services as SiteServices, merged(edit)));
    },
    stops: null,
    holds: null,
    summary({ body }, scene) {
      const edit = rulesEdit(scene.services as SiteServices & AccessServices, body);
      const { reason: _reason, ...change } = merged(edit);
      const rules = scene.book.rules();
      const filled = withFigures(change as RulesChange, rules.currency);
      const named = Object.entries(filled).filter(([name]) => name in change);
      const values = changedValues(scene, Object.fromEntries(named), rules);
      const isChanged = ([, after, before]: Value): boolean => edit.seen === undefined || after !== before;
      return { title: "Change the rules", values: values.filter(isChanged) };
    },
  },
  "POST /api/admin/bankroll": {
    waits: "aDay",
    check: ({ body }, scene) =>
      tryCommand(scene, "addBankroll", { amount: amountOf(body.amount), reason: body.reason }),
    stops: null,
    holds: null,
    summary({ body: { amount } }, { book, money }) {
      const { house } = book.totals();
      return {
        title: "Add house funds",
        values: [["House funds", money(house + amount), money(house)]],
        notes: [`The house puts in ${money(amount)}.`],
      };
    },
  },
};
