// The cashier's writes. A withdrawal has left its balance when it was requested, so paying it changes no balance.
import type { PaymentView, UserId } from "@quorumbook/betting-core";
import { breachOfDeposit, type Debit, type Holds } from "@quorumbook/betting-core/internal";
import type { Static } from "typebox";
import type { Movement } from "@quorumbook/sources/statement-tables";
import { canBeConfirmed, depositExplaining } from "../../payments/explained-deposit.ts";
import { isWaitingWithdrawal } from "../../payments/payout-hold.ts";
import { compareStatement } from "../../reconciliation/compare-statement.ts";
import { fileOf, NO_FILE } from "../../reconciliation/file-of.ts";
import { nextStep } from "../../reconciliation/movement.ts";
import type { Difference, ReconcileBody } from "../../reconciliation/schemas.ts";
import type { Consequences, Draft, Scene, Value } from "./consequence.ts";
import { heldDebits } from "./held-money.ts";
import { counted, gainOf, wouldRefuse } from "./lookups.ts";

type StatementBody = Static<typeof ReconcileBody>;

const KINDS = { deposit: "Deposit", withdrawal: "Withdrawal", chargeback: "Chargeback" } as const;
const STATES = {
  requested: "waiting",
  confirmed: "paid",
  failed: "rejected",
  cancelled: "cancelled",
} as const;
const VERDICTS = {
  entered: "is entered",
  confirmed: "is confirmed",
  failed: "has failed",
  sent: "counts as sent",
} as const;
const BREACHES = {
  excluded: "is excluded from betting",
  not_verified: "is not verified",
  limit_reached: "has reached a deposit limit",
} as const;

export const OF_PAYMENTS = {
  "POST /api/admin/payments": {
    stops: null,
    // An entered withdrawal is leave to pay like a claim, so a hold of its own would refuse it.
    holds: ({ body }, scene) =>
      body.kind === "chargeback"
        ? heldDebits(scene, debitsOf(gainsOfEntry(scene, body), body.reference))
        : {},
    summary({ body }, scene) {
      const { book, money } = scene;
      const explained = depositExplaining(book, body, body.paymentId);
      if (explained !== undefined) return confirmationDraft(scene, explained, body);
      const open = book.payments({
        userId: body.userId as UserId,
        kind: "deposit",
        state: "requested",
      }).items;
      return {
        title: `Enter a ${body.kind}`,
        values: [
          [KINDS[body.kind], money(body.amount)],
          ["Reference", body.reference],
        ],
        gains: gainsOfEntry(scene, body),
        warnings: [
          usedReference(scene, body.reference),
          ...(body.kind === "deposit" ? open : []).map(
            ({ id, amount }) =>
              `The customer's deposit ${id} of ${money(amount)} still waits. If this transfer pays it, confirm that instead.`,
          ),
        ],
      };
    },
  },
  "POST /api/admin/payments/:id/confirm": {
    stops: null,
    holds: null,
    summary: ({ params, body }, scene) => confirmationDraft(scene, params.id, body),
  },
  "POST /api/admin/payments/:id/fail": {
    stops: null,
    holds: ({ params }, { book }) =>
      isWaitingWithdrawal(book.payment(params.id)) ? { withdrawals: [params.id] } : {},
    summary: ({ params, body }, scene) =>
      aboutPayment(scene, params.id, "Reject a payment", ({ kind, state, userId, amount, reference }) => {
        const isPaid = kind === "withdrawal" && state === "confirmed";
        const goesBack =
          kind === "withdrawal" && (state === "requested" || (isPaid && body.returned === true));
        return {
          title: isPaid && goesBack ? "Give back a returned withdrawal" : `Reject a ${kind}`,
          gains: gainOf(userId, goesBack ? amount : 0),
          notes: [
            state === "requested" &&
              (goesBack ? "The money is not sent, and returns to the balance." : "Nothing is credited."),
          ],
          warnings: [
            isPaid &&
              goesBack &&
              `It was paid, with the reference ${reference}. Approve only if the bank has returned it.`,
            state !== "requested" && !goesBack && wouldRefuse(`The ${kind} is ${STATES[state]} already.`),
            body.despiteClaim && "It overrides the claim, although somebody may be sending the money.",
          ],
        };
      }),
  },
  "POST /api/admin/payments/:id/claim": {
    stops: null,
    holds: null,
    summary: ({ params, body: { providerReference } }, scene) =>
      aboutPayment(scene, params.id, "Claim a withdrawal", ({ amount }) => ({
        values: [["Provider's reference", providerReference]],
        notes: [
          `${scene.money(amount)} ${providerReference ? "counts as" : "may then be"} sent to the customer.`,
        ],
      })),
  },
  "POST /api/admin/payments/:id/release": {
    stops: null,
    holds: null,
    summary: ({ params }, scene) =>
      aboutPayment(scene, params.id, "Release a withdrawal", ({ amount }) => ({
        notes: [`${scene.money(amount)} may then be sent to the customer.`],
      })),
  },
  "POST /api/admin/payments/:id/decide-failure": {
    stops: null,
    holds({ params, body }, scene) {
      const deposit = body.takeBack ? scene.book.payment(params.id) : undefined;
      if (deposit === undefined) return {};
      return heldDebits(scene, [{ userId: deposit.userId, amount: deposit.amount, depositId: deposit.id }]);
    },
    summary: ({ params, body: { takeBack } }, scene) =>
      aboutPayment(
        scene,
        params.id,
        takeBack ? "Take back a failed deposit" : "Let a failed deposit stand",
        ({ userId, amount }) => ({
          gains: gainOf(userId, takeBack ? 0 - amount : 0),
          notes: [
            !takeBack &&
              `The customer keeps ${scene.money(amount)}, although the provider has reported it as failed.`,
          ],
        }),
      ),
  },
  "POST /api/admin/payments/report": {
    stops: null,
    holds({ body }, scene) {
      const { gain, payment } = reportedStep(scene, body);
      const isRejected = body.status === "failed" && isWaitingWithdrawal(payment);
      const debits = heldDebits(scene, debitsOf(gainOf(body.userId, gain), body.reference));
      return { ...debits, ...(isRejected && { withdrawals: [payment!.id] }) };
    },
    summary({ body }, scene) {
      const { gain, conflict } = reportedStep(scene, body);
      return {
        title: "Enter a provider's payment",
        values: [
          [KINDS[body.kind], scene.money(body.amount)],
          ["At the provider", body.status],
          ["Reference", body.reference],
        ],
        gains: gainOf(body.userId, gain),
        warnings: [conflict !== undefined && wouldRefuse(conflict)],
      };
    },
  },
  "POST /api/admin/payments/reconcile": {
    stops: null,
    async holds({ body }, scene): Promise<Holds> {
      const { rows } = await statementRows(scene, body);
      const failed = rows.filter(({ verdict, kind }) => verdict === "failed" && kind === "withdrawal");
      return {
        // A program can book any row meanwhile, so a deposit in the file offsets no chargeback.
        ...heldDebits(
          scene,
          rows.flatMap((row) => debitsOf(gainsOfRows([row]), row.reference)),
        ),
        withdrawals: failed.flatMap(({ paymentId }) => paymentId ?? []),
      };
    },
    // The inbox may have only an extract of the file. So this names what is entered, and no period, date or row number.
    async summary({ body }, scene) {
      const { rows, warning } = await statementRows(scene, body);
      const isAfterRestore = scene.book.restores().at(-1)?.comparedAt === null;
      return {
        title: "Enter the payments of a statement",
        values: [
          ...rows.map(
            ({ kind = "deposit", paymentId, amount = 0, verdict }): Value => [
              [KINDS[kind], verdict === "entered" ? undefined : paymentId].filter(Boolean).join(" "),
              `${scene.money(amount)} ${VERDICTS[verdict as keyof typeof VERDICTS]}`,
            ],
          ),
          ["Withdrawals go on despite all doubts, because", body.accept],
        ],
        gains: gainsOfRows(rows),
        notes: [`It books ${counted(rows.length, "payment")}.`],
        warnings: [
          isAfterRestore &&
            (warning ?? (!body.keepHeld && "It may end the hold on withdrawals after the restore.")),
          ...rows.map(
            ({ breach, paymentId }) =>
              breach && `The customer of deposit ${paymentId} ${BREACHES[breach]}, so it must be paid back.`,
          ),
        ],
      };
    },
  },
  "POST /api/admin/reviews/approve": {
    stops: null,
    holds: null,
    summary({ body: { reviews } }, { book, money }) {
      const found = reviews.flatMap(({ paymentId, profit }) => {
        const payment = book.payment(paymentId);
        return payment === undefined ? [] : { ...payment, profit };
      });
      return {
        title: "Approve reviewed withdrawals",
        values: found.map(({ id, amount, profit }) => [
          `Withdrawal ${id}`,
          `${money(amount)}, and the review covers a profit of ${money(profit)}`,
        ]),
        gains: new Map(found.map(({ userId }) => [userId, 0])),
        notes: [`${money(found.reduce((sum, { amount }) => sum + amount, 0))} may then be paid out.`],
      };
    },
  },
} satisfies Partial<Consequences>;

function aboutPayment(
  scene: Scene,
  id: number,
  title: string,
  more: (payment: PaymentView) => Partial<Draft>,
): Draft {
  const payment = scene.book.payment(id);
  if (payment === undefined) return { title, warnings: [wouldRefuse(`There is no payment ${id}.`)] };
  const { kind, amount, state, claim, userId } = payment;
  const status = state === "requested" && claim !== undefined ? "claimed" : STATES[state];
  const subject = `${KINDS[kind]} ${id} of ${scene.money(amount)}, ${status}`;
  return { title, subject, gains: gainOf(userId), ...more(payment) };
}

function confirmationDraft(
  scene: Scene,
  id: number,
  body: { readonly amount?: number; readonly reference: string },
): Draft {
  const { book, money } = scene;
  return aboutPayment(scene, id, "Confirm a payment", (payment) => {
    const { kind, state, userId } = payment;
    const { amount = payment.amount, reference } = body;
    const isCredited = canBeConfirmed(book, payment);
    const breach = isCredited && breachOfDeposit(book, payment, amount);
    return {
      title: `Confirm a ${kind}`,
      values: [
        ["Amount", money(amount), money(payment.amount)],
        ["Reference", reference],
      ],
      gains: gainOf(userId, isCredited ? amount : 0),
      notes: [isWaitingWithdrawal(payment) && `${money(amount)} counts as paid out to the customer.`],
      warnings: [
        usedReference(scene, reference) ??
          (state !== "requested" && !isCredited && wouldRefuse(`The ${kind} is ${STATES[state]} already.`)),
        breach && `The customer ${BREACHES[breach]}, so the deposit must be paid back.`,
      ],
    };
  });
}

function gainsOfEntry(
  { book }: Scene,
  entry: Required<Pick<Movement, "kind" | "amount" | "reference">> & { readonly userId: string },
) {
  const { userId, kind, amount, reference } = entry;
  return gainOf(userId, book.findPayment({ reference }) ? 0 : kind === "deposit" ? amount : -amount);
}

function debitsOf(gains: ReadonlyMap<UserId, number>, reference: string): Debit[] {
  return [...gains].map(([userId, gain]) => ({ userId, amount: 0 - gain, reference }));
}

function usedReference({ book }: Scene, reference: string): string | undefined {
  const used = book.findPayment({ reference });
  return used && `Payment ${used.id} has this reference already, so no money moves again.`;
}

/** A report may take several commands, and only its end counts. */
function reportedStep({ book }: Scene, report: Movement) {
  const { command, payment, conflict } = nextStep(book, report);
  const { kind, status, amount } = report;
  const isNew = command?.type === "recoverPayment" || command?.type === "enterPayment";
  const ofDeposit = status === "done" ? amount : 0;
  const ofOthers = status === "failed" ? (isNew ? 0 : amount) : isNew ? -amount : 0;
  return { payment, conflict, gain: command === undefined ? 0 : kind === "deposit" ? ofDeposit : ofOthers };
}

async function statementRows({ services, call }: Scene, body: StatementBody) {
  const file = body.statement === undefined ? NO_FILE : await fileOf(services, body.statement, body, true);
  const { differences, warning } = await compareStatement(
    services,
    call,
    file,
    true,
    undefined,
    body.keepHeld,
  );
  const rows = differences.filter(({ verdict }) => verdict !== "conflict");
  return { rows, warning: body.statement === undefined ? null : warning };
}

function gainsOfRows(rows: readonly Difference[]): Map<UserId, number> {
  const gains = new Map<UserId, number>();
  for (const { userId, change = 0 } of rows)
    if (userId !== undefined) gains.set(userId as UserId, (gains.get(userId as UserId) ?? 0) + change);
  return gains;
}
