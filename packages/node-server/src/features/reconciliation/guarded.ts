// The routes in `contract.ts` that can need a second admin.
import type { UserId } from "@quorumbook/betting-core";
import type { Holds } from "@quorumbook/betting-core/internal";
import type { Movement } from "@quorumbook/sources/statement-tables";
import type { Static } from "typebox";
import type { GuardedRoutes, Scene, Value } from "../approvals/guarded.ts";
import { heldDebits } from "../approvals/held-money.ts";
import { counted, gainOf } from "../approvals/lookups.ts";
import { BREACHES, debitsOf, KINDS } from "../payments/payment-drafts.ts";
import { isWaitingWithdrawal } from "../payments/payout-hold.ts";
import { compareStatement } from "./compare-statement.ts";
import type { REPORT_ROUTES, STATEMENT_ROUTES } from "./contract.ts";
import { fileOf, NO_FILE } from "./file-of.ts";
import { nextStep } from "./movement.ts";
import { refuseCashierAfterRestore } from "./refuse-cashier.ts";
import type { Difference, ReconcileBody } from "./schemas.ts";
import { statementExtract } from "./statement-extract.ts";
import { ProblemError } from "../../contract/problem-codes.ts";

type StatementBody = Static<typeof ReconcileBody>;

const VERDICTS = {
  entered: "is entered",
  confirmed: "is confirmed",
  failed: "has failed",
  sent: "counts as sent",
} as const;

export const GUARDED_RECONCILIATION: GuardedRoutes<typeof REPORT_ROUTES & typeof STATEMENT_ROUTES> = {
  "POST /api/admin/payments/report": {
    waits: "aDay",
    check({ body }, { book }) {
      const { conflict } = nextStep(book, body);
      // A restored book may have lost the account too, which the handler then opens.
      const mayOpen = book.restores().length > 0 && !book.hasAccount(body.userId as UserId);
      if (conflict !== undefined && !mayOpen)
        throw new ProblemError({ code: "payment_differs", detail: conflict });
    },
    reference: ({ body }) => body.reference,
    stops: null,
    holds({ body }, scene) {
      const { gain, payment } = reportedStep(scene, body);
      const isRejected = body.status === "failed" && isWaitingWithdrawal(payment);
      const debits = heldDebits(scene, debitsOf(gainOf(body.userId, gain), body.reference));
      return { ...debits, ...(isRejected && { withdrawals: [payment!.id] }) };
    },
    summary({ body }, scene) {
      const { gain } = reportedStep(scene, body);
      return {
        title: "Enter a provider's payment",
        values: [
          [KINDS[body.kind], scene.money(body.amount)],
          ["At the provider", body.status],
          ["Reference", body.reference],
        ],
        gains: gainOf(body.userId, gain),
      };
    },
  },
  "POST /api/admin/payments/reconcile": {
    waits: "aDay",
    extract({ body }, services, caller) {
      refuseCashierAfterRestore(services.machine.book, caller, body);
      return statementExtract(services, body);
    },
    check: null,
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
};

/** A report may take several commands, and only its end counts. */
function reportedStep({ book }: Scene, report: Movement) {
  const { command, payment } = nextStep(book, report);
  const { kind, status, amount } = report;
  const isNew = command?.type === "recoverPayment" || command?.type === "enterPayment";
  const ofDeposit = status === "done" ? amount : 0;
  const ofOthers = status === "failed" ? (isNew ? 0 : amount) : isNew ? -amount : 0;
  return { payment, gain: command === undefined ? 0 : kind === "deposit" ? ofDeposit : ofOthers };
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
