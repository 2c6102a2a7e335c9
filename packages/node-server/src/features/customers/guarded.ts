// The routes in `contract.ts` that can need a second admin.
import { loosensTerms, type UserId } from "@quorumbook/betting-core";
import { changedValues } from "../approvals/changed-values.ts";
import type { GuardedRoutes } from "../approvals/guarded.ts";
import { heldDebits } from "../approvals/held-money.ts";
import { gainOf, wouldRefuse } from "../approvals/lookups.ts";
import { underEveryWord } from "../approvals/risks.ts";
import type { CUSTOMER_ROUTES } from "./contract.ts";

export const GUARDED_CUSTOMERS: GuardedRoutes<typeof CUSTOMER_ROUTES> = {
  "PUT /api/admin/users/:id/terms": {
    risks({ params, body }, { book }) {
      const { shareBp, risk } = book.rules();
      const isLooser = loosensTerms(book.terms(params.id as UserId), body, shareBp, risk !== undefined);
      return { bankroll: isLooser && "The customer may stake more." };
    },
    waits: "aDay",
    stops: null,
    holds: null,
    summary({ params: { id }, body: { reason: _reason, verified, ...limits } }, scene) {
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
    stops: null,
    holds: null,
    summary({ params: { id }, body: { debtMax = Infinity } }, { book, money }) {
      const debt = Math.max(0, 0 - (book.account(id as UserId)?.balance ?? 0));
      return {
        title: "Write off a debt",
        gains: gainOf(id, debt),
        notes: [`The house pays the debt of ${money(debt)}.`],
        warnings: [debt > debtMax && wouldRefuse(`The debt has grown beyond ${money(debtMax)}.`)],
      };
    },
  },
  "POST /api/admin/users/:id/credit": {
    risks: () => underEveryWord("A customer would get the house's money."),
    waits: "aDay",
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
    waits: "aDay",
    stops: null,
    holds: ({ params, body: { amount, creditId } }, scene) =>
      heldDebits(scene, [{ userId: params.id as UserId, amount, creditId }]),
    summary({ params: { id }, body: { creditId, amount } }, { book, money }) {
      const isCovered = (book.account(id as UserId)?.balance ?? 0) >= amount;
      return {
        title: "Reverse a credit",
        subject: `Credit ${creditId}`,
        gains: gainOf(id, -amount),
        notes: [`The house gets these ${money(amount)} back.`],
        warnings: [
          !isCovered &&
            wouldRefuse("A reversal cannot leave a debt. If a withdrawal waits, reject it first."),
        ],
      };
    },
  },
};
