import { world } from "../runtime/world.ts";
import { type Desk, fixturesAt, type Moves, withBet, withGame, withMultiple, withPayment } from "./desk.ts";

const AT_ANY_PRICE = { price: 1, accept: "any" } as const;

export const CUSTOMERS_MOVES: Moves = {
  single: [
    12,
    withGame(({ punter, dice }, { id, outcomes }) =>
      punter("POST /api/bets", {
        body: {
          gameId: id,
          outcome: dice.pick(outcomes).key,
          stake: dice.between(100, 2_000),
          odds: 2,
          accept: "any",
        },
      }),
    ),
  ],
  multiple: [8, placeMultiple],
  cashOut: [
    5,
    withBet(({ punter, dice }, { id, stake }) => {
      const how = dice.pick([{}, { stake: Math.ceil(stake / 3) }, { wait: true }]);
      return punter("POST /api/bets/:id/cash-out", { params: { id }, body: { ...AT_ANY_PRICE, ...how } });
    }),
  ],
  cashOutMultiple: [
    3,
    withMultiple(({ punter }, { id }) =>
      punter("POST /api/multiples/:id/cash-out", { params: { id }, body: AT_ANY_PRICE }),
    ),
  ],
  deposit: [
    2,
    ({ punter, dice }) => punter("POST /api/deposits", { body: { amount: dice.between(1_000, 9_000) } }),
  ],
  withdrawal: [2, (desk) => withdraw(desk)],
  cancellation: [
    1,
    withPayment(({ punter }, { id }) =>
      punter("POST /api/payments/:id/cancel", { params: { id }, body: {} }),
    ),
  ],
  limits: [
    1,
    async ({ punter, dice }) => {
      // A real archive leaves a limit's rows in memory. The tiny one takes them, and a node that lacks a file would stop.
      const day = dice.between(1e6, 1e7);
      const stake = world.limits.archiveRows === undefined ? { day } : {};
      await punter("PUT /api/limits", { body: { deposit: {}, stake, loss: {} } });
      await punter("POST /api/limits/confirm", { body: { what: dice.pick(["limits", "review"] as const) } });
    },
  ],
};

export function withdraw({ punter, provider }: Desk) {
  return punter("POST /api/withdrawals", { body: { amount: provider.nextAmount() } });
}

async function placeMultiple(desk: Desk): Promise<void> {
  const { punter, dice } = desk;
  const open = (await fixturesAt(desk))?.flatMap(({ main }) => (main?.status === "open" ? main : [])) ?? [];
  const legs = dice
    .some(open, dice.pick([2, 2, 3]))
    .map(({ id, outcomes }) => ({ picks: [{ gameId: id, outcome: dice.pick(outcomes).key }], odds: 2 }));
  if (legs.length > 1)
    await punter("POST /api/multiples", { body: { stake: dice.between(100, 400), accept: "any", legs } });
}
