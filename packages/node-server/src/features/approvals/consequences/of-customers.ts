// Decisions about one customer's account.
import type { UserId } from "@quorumbook/betting-core";
import type { Consequences } from "./consequence.ts";
import { heldDebits } from "./held-money.ts";
import { counted, gainOf, wouldRefuse } from "./lookups.ts";
import { changedValues } from "./changed-values.ts";

export const OF_CUSTOMERS = {
  "PUT /api/admin/users/:id/terms": {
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
  "POST /api/admin/users/:id/credit": {
    stops: null,
    holds: null,
    summary: ({ params, body }, { money }) => ({
      title: "Credit a customer",
      gains: gainOf(params.id, body.amount),
      notes: [`The house pays these ${money(body.amount)}.`],
    }),
  },
  "POST /api/admin/users/:id/reverse-credit": {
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
  "POST /api/admin/users/:id/write-off": {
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
  "POST /api/admin/users/:id/lift-break": {
    stops: null,
    holds: null,
    summary: ({ params, body: { by, until, keepUntil } }, { time }) => ({
      title: keepUntil === undefined ? "Lift an exclusion" : "Shorten an exclusion",
      values: [
        ["Set by", by === "staff" ? "staff" : "a register"],
        ["Ends", keepUntil === undefined ? "now" : time(keepUntil), time(until)],
      ],
      gains: gainOf(params.id),
    }),
  },
  "POST /api/admin/users/:id/unlink": {
    stops: null,
    holds: null,
    summary: ({ params, body: { together = [] } }) => ({
      title: "Unlink an account from its person",
      gains: new Map([params.id, ...together].map((userId) => [userId as UserId, 0])),
      notes: [
        "These accounts then no longer share the exclusions and limits of the person's other accounts.",
      ],
    }),
  },
  "POST /api/admin/gains/approve": {
    stops: null,
    holds: null,
    summary({ body: { userIds } }, { book, money }) {
      const named = book.gains.unapproved().customers.filter(({ userId }) => userIds.includes(userId));
      const total = named.flatMap(({ gains }) => gains).reduce((sum, { gain }) => sum + gain, 0);
      return {
        title: "Approve winnings",
        gains: new Map(userIds.map((userId) => [userId as UserId, 0])),
        notes: [
          `${counted(userIds.length, "customer")} can then stake and withdraw gains of up to ${money(total)}.`,
        ],
      };
    },
  },
} satisfies Partial<Consequences>;
