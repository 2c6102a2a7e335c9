// The routes that bring the book into line with the provider: see docs/guides/payments.md and docs/operate/disaster-recovery.md.
import { DryRunQuery, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { ReconcileAnswer, ReconcileBody, ReportAnswer, ReportBody, RestoreAnswer } from "./schemas.ts";

const write = { access: "admin", staff: [], key: "optional", secondPerson: "payments" } as const;

export const REPORT_ROUTES = {
  "POST /api/admin/payments/report": {
    ...write,
    scopes: ["cashier", "site"],
    repeat: { is: "harmless", because: "the book knows each movement by its reference" },
    summary:
      "Tells the book what has become of a payment at the provider, also of one that a restore has lost",
    description:
      "Reports may come twice and in any order. The book confirms or fails the payment, or notes the " +
      "provider's reference of a pending payout. It enters a chargeback, and a deposit that came late or " +
      "twice. A payment that a restore has lost is entered, whatever the rules and the balance say. A " +
      "failure of a credited deposit goes to the inbox. Any other " +
      "report that contradicts the book gets `payment_differs`, and needs a person. So does a payout that " +
      "was paid after a person had failed it, and one that fails under another reference than the book " +
      "knows. A cashier's key never needs an approval.",
    body: ReportBody,
    answer: ReportAnswer,
  },
  "GET /api/admin/restore": {
    access: "admin",
    scopes: ["read", "site"],
    staff: ["cashier"],
    summary: "Which time the book lacks since its last restore, and what is in doubt",
    query: ReadQuery,
    answer: RestoreAnswer,
  },
} as const satisfies Routes;

export const STATEMENT_ROUTES = {
  "POST /api/admin/payments/reconcile": {
    ...write,
    scopes: [],
    staff: ["cashier"],
    repeat: { is: "harmless", because: "the book knows each row by its reference" },
    summary:
      "Compares the book with the provider's statement, enters what it lacks, and ends the wait of withdrawals",
    description:
      "It treats each row like `POST /api/admin/payments/report`, but enters only what is beyond doubt. " +
      "A dry run is the preview, in which `change` is what a row does to its customer's balance. While a column " +
      "is not understood, nothing is entered and `warning` names it: answer with `meanings`. `columns` gives " +
      "the same answers the other way round. `file.skipped` counts the rows that move no customer's money, " +
      "such as fees. docs/guides/statements.md says how a statement is read. " +
      "After a restore, a statement enters its rows, but withdrawals stay on hold unless `coverage` is `whole` or `accept` is given. " +
      "The role `cashier` may use it on ordinary days. The comparison after a restore, and `accept`, need an admin.",
    query: DryRunQuery,
    body: ReconcileBody,
    answer: ReconcileAnswer,
  },
} as const satisfies Routes;
