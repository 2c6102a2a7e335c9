// The routes in `contract.ts` that can need a second admin.
import { loosensTerms, minorUnits, type UserId } from "@quorumbook/betting-core";
import { changedValues } from "../approvals/changed-values.ts";
import type { GuardedRoutes } from "../approvals/guarded.ts";
import { heldDebits } from "../approvals/held-money.ts";
import { gainOf } from "../approvals/lookups.ts";
import { underEveryWord } from "../approvals/risks.ts";
import type { CUSTOMER_ROUTES } from "./contract.ts";
import type { SiteServices } from "../../services/site-services.ts";
import { tryCommand } from "../approvals/checks.ts";
import { merged, refuseChanged } from "../edits/edit.ts";
import { refuseCreditToStaff } from "./refuse-credit-to-staff.ts";
import { termsEdit } from "./terms-edit.ts";

export const GUARDED_CUSTOMERS: GuardedRoutes<typeof CUSTOMER_ROUTES> = {
  "PUT /api/admin/users/:id/terms": {
    risks({ params, body }, { book }) {
      const { shareBp, risk } = book.rules();
      const isLooser = loosensTerms(
        book.terms(params.id as UserId),
        merged(termsEdit(book, params.id, body)),
        shareBp,
        risk !== undefined,
      );
      return { bankroll: isLooser && "The customer may stake more." };
    },
    waits: "aDay",
    check: ({ params, body }, scene) => refuseChanged(termsEdit(scene.book, params.id, body), scene),
    stops: null,
    holds: null,
    summary({ params: { id }, body }, scene) {
      const { reason: _reason, verified, ...limits } = merged(termsEdit(scene.book, id, body));
      const before = scene.book.terms(id as UserId);
      const after = { stakeMax: null, shareBp: null, ...limits, ...(verified !== undefined && { verified }) };
      return {
        title: "Change a customer's terms",
        values: changedValues(scene, after, before),
        gains: gainOf(id),
      };
    },
  },
  "POST /api/admin/users/:id/write-off": {
    waits: "aDay",
    effect({ params, body }, { machine }) {
      const debt = Math.max(0, 0 - (machine.book.account(params.id as UserId)?.balance ?? 0));
      return { fields: { debtMax: Math.min(debt, body.debtMax ?? debt) } };
    },
    check: ({ params, body }, scene) =>
      tryCommand(scene, "writeOff", { userId: params.id as UserId, ...body }),
    stops: null,
    holds: null,
    summary({ params: { id } }, { book, money }) {
      const debt = Math.max(0, 0 - (book.account(id as UserId)?.balance ?? 0));
      return {
        title: "Write off a debt",
        gains: gainOf(id, debt),
        notes: [`The house pays the debt of ${money(debt)}.`],
      };
    },
  },
  "POST /api/admin/users/:id/credit": {
    risks: () => underEveryWord("A customer would get the house's money."),
    isAlwaysRisky: true,
    waits: "aDay",
    async check({ params: { id }, body }, scene) {
      await refuseCreditToStaff(scene.services as SiteServices, id);
      tryCommand(scene, "creditCustomer", { userId: id as UserId, ...body, amount: minorUnits(body.amount) });
    },
    stops: null,
    holds: null,
    summary: ({ params, body }, { money }) => ({
      title: "Credit a customer",
      gains: gainOf(params.id, body.amount),
      notes: [`The house pays these ${money(body.amount)}.`],
    }),
  },
  "POST /api/admin/users/:id/reverse-credit": {
    risks: () => underEveryWord("A customer would lose credited money."),
    isAlwaysRisky: true,
    waits: "aDay",
    check: ({ params: { id }, body }, scene) =>
      tryCommand(scene, "reverseCredit", { userId: id as UserId, ...body, amount: minorUnits(body.amount) }),
    stops: null,
    holds: ({ params, body: { amount, creditId } }, scene) =>
      heldDebits(scene, [{ userId: params.id as UserId, amount, creditId }]),
    summary: ({ params: { id }, body: { creditId, amount } }, { money }) => ({
      title: "Reverse a credit",
      subject: `Credit ${creditId}`,
      gains: gainOf(id, -amount),
      notes: [`The house gets these ${money(amount)} back.`],
    }),
  },
};
