// Payments for a terminal, each withdrawal with the account that it goes to.
import type { Payment, RouteAnswer } from "@quorumbook/client";
import { table } from "../../lib/table.ts";
import type { Desk } from "./desk.ts";
import { printable } from "./format-report.ts";
import { namesOf } from "./names-of.ts";

const HEADER = [
  "payment",
  "requested",
  "customer",
  "kind",
  "amount",
  "state",
  "reference",
  "note",
  "pay reference",
];
const HOLDS = {
  upgrade: "a program may have sent it before the upgrade",
  disabled: "the account was disabled",
  playMoney: "the customer has had play money",
  gift: "the customer has made no deposit",
} as const;

const CLAIMS = {
  cashier: "with the provider",
  person: "claimed by a person",
  restore: "perhaps with the provider since before the restore",
} as const;

interface ShownPayment extends Payment, Partial<RouteAnswer<"GET /api/auth/users/:id/destination-at">> {
  /** The code of the problem, if the accounts have not named the destination. */
  readonly destinationProblem?: string;
}

/** The book's answer stands even if the accounts are down, or show this caller no destinations. */
export async function withDestinations(desk: Desk, payments: readonly Payment[]): Promise<ShownPayment[]> {
  const shown: ShownPayment[] = [];
  let failed: { readonly destinationProblem: string } | undefined;
  const destinationOf = async ({ userId: id, destinationAt: at }: Payment) => {
    const answer = await desk.commands.call("GET /api/auth/users/:id/destination-at", {
      params: { id },
      query: at ? { at } : {},
    });
    return answer.ok ? answer.value : (failed = { destinationProblem: answer.problem.code });
  };
  for (const payment of payments) {
    const hasOne =
      payment.kind === "withdrawal" && (payment.state === "requested" || payment.destinationAt !== undefined);
    shown.push({ ...payment, ...(hasOne && (failed ?? (await destinationOf(payment)))) });
  }
  return shown;
}

export async function paymentsWords(desk: Desk, payments: readonly ShownPayment[]): Promise<string> {
  const nameOf = await namesOf(desk, payments);
  const last = payments.some(destinationWords) ? ["destination"] : [];
  const rows = payments.map((payment) => [
    String(payment.id),
    payment.requestedAt,
    nameOf(payment.userId),
    payment.kind,
    desk.money(payment.amount),
    payment.state,
    payment.reference ?? payment.claim?.providerReference ?? "",
    [payment.customerDisabled && "CUSTOMER DISABLED: ask why before you pay", noteOf(payment)]
      .filter(Boolean)
      .join("; "),
    payment.payReference ?? "",
    ...last.map(() => destinationWords(payment)),
  ]);
  return table([[...HEADER, ...last], ...rows]);
}

function noteOf({
  breach,
  underReview,
  state,
  claim,
  lastingId,
  reason,
  heldFor,
  waitsFor,
}: Payment): string {
  if (breach !== undefined) return `PAY BACK: ${breach}`;
  if (underReview) return "UNDER REVIEW: see the inbox";
  if (waitsFor !== undefined) return `DO NOT PAY. ${waitsFor}`;
  if (heldFor !== undefined) return `ON HOLD until released: ${HOLDS[heldFor]}`;
  if (state !== "requested" || !claim) return reason ?? "";
  return `${CLAIMS[claim.by]}, as ${lastingId}`;
}

function destinationWords({ destination, destinationProblem }: ShownPayment): string {
  if (destinationProblem !== undefined) return `(not shown: ${destinationProblem})`;
  if (!destination) return destination === null ? "(none on record)" : "";
  const { text, changedAt, replacedAt } = destination;
  return `${printable([text])} (entered ${changedAt.slice(0, 10)}${replacedAt ? `, replaced ${replacedAt.slice(0, 10)}` : ""})`;
}
