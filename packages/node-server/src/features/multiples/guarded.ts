// The routes in `contract.ts` that can need a second admin.
import type { Draft, GuardedRoutes, Scene } from "../approvals/guarded.ts";
import { counted, gainOf } from "../approvals/lookups.ts";
import { statusValues, voiding } from "../approvals/voids.ts";
import type { MULTIPLE_ROUTES } from "./contract.ts";
import { tryCommand } from "../approvals/checks.ts";
import { aboutNoSale } from "../bets/sales.ts";
import { aboutTheFund } from "./about-the-fund.ts";

export const GUARDED_MULTIPLES: GuardedRoutes<typeof MULTIPLE_ROUTES> = {
  "POST /api/admin/multiples/:id/void": {
    check: ({ params: { id }, body }, scene) =>
      Promise.try(() => tryCommand(scene, "voidMultiple", { multipleId: id, ...body })).catch(aboutTheFund),
    ...voiding(
      ({ params }) => ({ type: "voidMultiple", multipleId: params.id }),
      ({ params }, scene) => multipleDraft(scene, params.id, "Void an accumulator", "void"),
    ),
  },
  "POST /api/admin/multiples/:id/void-sale": {
    check: ({ params: { id }, body }, scene) =>
      Promise.try(() => tryCommand(scene, "voidMultipleSale", { multipleId: id, ...body }))
        .catch(aboutNoSale(`Accumulator ${id}`))
        .catch(aboutTheFund),
    ...voiding(
      ({ params }) => ({ type: "voidMultipleSale", multipleId: params.id }),
      ({ params }, scene) => multipleDraft(scene, params.id, "Void a cash-out", "stands again"),
    ),
  },
  "POST /api/admin/multiples/fund": {
    waits: "aDay",
    check: ({ body }, scene) =>
      Promise.try(() => tryCommand(scene, "fundMultiples", body)).catch(aboutTheFund),
    stops: null,
    holds: null,
    summary({ body: { amount } }, { book, money }) {
      const { house } = book.totals();
      return {
        title: "Change the accumulator fund",
        values: [["House funds", money(house - amount), money(house)]],
        notes: [
          `${money(Math.abs(amount))} of the house's own money moves ${amount < 0 ? "out of" : "into"} the fund.`,
        ],
      };
    },
  },
};

function multipleDraft(scene: Scene, id: number, title: string, after: string): Draft {
  const multiple = scene.book.multiples.get(id);
  if (multiple === undefined) return { title };
  return {
    title,
    subject: `Accumulator ${id}: ${scene.money(multiple.cost)} on ${counted(multiple.legs.length, "leg")}`,
    values: statusValues(scene, multiple, after),
    gains: gainOf(multiple.userId),
  };
}
