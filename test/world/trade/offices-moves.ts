// Payments by hand, customers' terms, voided bets and the house's own money.
import { pass } from "../wait.ts";
import { withdraw } from "./customers-moves.ts";
import { type Desk, inSeconds, type Moves, reason, withBet, withMultiple, withPayment } from "./desk.ts";

const FORCED = { reason, force: true };

export const OFFICES_MOVES: Moves = {
  voidBet: [
    2,
    withBet(({ admin }, { id }) => admin("POST /api/admin/bets/:id/void", { params: { id }, body: FORCED })),
  ],
  voidSale: [
    2,
    withBet(({ admin }, { id }) =>
      admin("POST /api/admin/bets/:id/void-sale", { params: { id }, body: FORCED }),
    ),
  ],
  voidMultiple: [
    3,
    withMultiple(({ admin }, { id, status }) =>
      admin(`POST /api/admin/multiples/:id/${status === "cashedOut" ? "void-sale" : "void"}`, {
        params: { id },
        body: FORCED,
      }),
    ),
  ],
  claim: [3, claimByHand],
  decision: [
    3,
    withPayment(async ({ admin, provider, dice }, { id, kind, userId, amount, lastingId }) => {
      const refusal = { params: { id }, body: { reason } };
      if (kind !== "deposit") return await admin("POST /api/admin/payments/:id/release", refusal);
      if (dice.chance(0.4)) return await admin("POST /api/admin/payments/:id/fail", refusal);
      const reference = provider.move("deposit", userId, amount, lastingId);
      return await admin("POST /api/admin/payments/:id/confirm", { params: { id }, body: { reference } });
    }),
  ],
  cash: [1, takeCash],
  terms: [
    1,
    async ({ admin, userId, dice }) => {
      const params = { id: userId };
      await admin("PUT /api/admin/users/:id/terms", {
        params,
        body: { stakeMax: dice.between(5_000, 50_000), reason },
      });
      await admin("POST /api/admin/users/:id/write-off", { params, body: { reason } });
    },
  ],
  shortBreak: [
    1,
    async ({ admin, userId }) => {
      const [params, until] = [{ id: userId }, inSeconds(20)];
      await admin("POST /api/admin/users/:id/break", { params, body: { until, reason } });
      await admin("POST /api/admin/users/:id/lift-break", { params, body: { by: "staff", until, reason } });
    },
  ],
  onePerson: [
    1,
    async ({ admin, userId, otherId }) => {
      await admin("POST /api/admin/users/:id/link", { params: { id: userId }, body: { otherId, reason } });
      await admin("POST /api/admin/users/:id/unlink", { params: { id: userId }, body: { reason } });
    },
  ],
  house: [
    1,
    async ({ admin }) => {
      await admin("POST /api/admin/bankroll", { body: { amount: 10_000, reason } });
      await admin("POST /api/admin/multiples/fund", { body: { amount: 100_000, reason } });
    },
  ],
  rules: [
    1,
    async ({ admin, dice, userId }) => {
      await admin("PUT /api/admin/rules", {
        body: {
          linkAccounts: true,
          saleCutBp: dice.between(100, 500),
          reviewGains: dice.chance(0.5),
          reason,
        },
      });
      await admin("POST /api/admin/gains/approve", { body: { userIds: [userId], upTo: 1 } });
    },
  ],
  oldRecords: [
    0.5,
    ({ admin }) =>
      admin("POST /api/admin/archive/forget", { body: { before: "2020-01-01T00:00:00Z", reason } }),
  ],
};

/** A person takes a withdrawal before the cashier does, and keeps it for a while, so that snapshots have such claims. */
async function claimByHand(desk: Desk): Promise<void> {
  const { admin, dice } = desk;
  const asked = await withdraw(desk);
  const id = asked !== undefined && "payment" in asked ? asked.payment.id : undefined;
  if (id === undefined) return;
  if ((await admin("POST /api/admin/payments/:id/claim", { params: { id }, body: {} })) === undefined) return;
  await pass(dice.between(1, 4));
  if (dice.chance(0.5))
    await admin("POST /api/admin/payments/:id/release", { params: { id }, body: { reason } });
}

/** The provider may later say that it has not got the money. */
async function takeCash({ admin, provider, userId, dice }: Desk): Promise<void> {
  const amount = dice.between(1_000, 9_000);
  const deposit = {
    userId,
    kind: "deposit",
    amount,
    reference: provider.move("deposit", userId, amount),
  } as const;
  const entered = await admin("POST /api/admin/payments", { body: deposit });
  if (entered === undefined || !("payment" in entered) || dice.chance(0.5)) return;
  await admin("POST /api/admin/payments/report", { body: { ...deposit, status: "failed", reason } });
  const params = { id: entered.payment.id };
  await admin("POST /api/admin/payments/:id/decide-failure", { params, body: { takeBack: false, reason } });
}
