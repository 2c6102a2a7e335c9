import type { RouteAnswer } from "@quorumbook/client";
import { formatMoney } from "../../text/money.ts";
import { cashier } from "../../strings/cashier.ts";
import { Table } from "../controls/table.tsx";
import { CustomerLink } from "../staff/links.tsx";

export type Compared = RouteAnswer<"POST /api/admin/payments/reconcile">;

const words = cashier.restore;

/** What a statement has done to the book, or what it would do. */
export function Comparison({ of, isPreview = false }: { of: Compared; isPreview?: boolean }) {
  const { agreeing, differences, warning, debtors } = of;
  const { columns, kinds } = cashier;
  const tense = isPreview ? words.planned : words.done;
  const sum = (sign: number): number =>
    differences.reduce((all, { change = 0 }) => all + Math.max(0, sign * change), 0);
  return (
    <>
      <p role="status">
        {words.compared(agreeing, differences.length)}{" "}
        {tense.moves(formatMoney(sum(1)), formatMoney(sum(-1)))}
      </p>
      {warning !== null && <p class="caution">{warning}</p>}
      {debtors.map(({ userId, debt }) => (
        <p key={userId} class="loss">
          <CustomerLink userId={userId} /> {tense.owes(formatMoney(debt))}
        </p>
      ))}
      {differences.length > 0 && (
        <Table
          testId={isPreview ? "statement-preview" : "differences"}
          rows={differences}
          keyOf={({ row }) => row}
          columns={[
            { name: words.row, kind: "title", cell: ({ row, reference }) => `${row} · ${reference}` },
            {
              name: columns.payment,
              cell: ({ kind, paymentId = "" }) => kind && `${kinds[kind]} ${paymentId}`,
            },
            { name: columns.customer, cell: ({ userId }) => userId && <CustomerLink userId={userId} /> },
            { name: columns.amount, kind: "number", cell: ({ amount }) => amount && formatMoney(amount) },
            {
              name: words.change,
              kind: "number",
              cell: ({ change }) => (change ? `${change > 0 ? "+" : ""}${formatMoney(change)}` : ""),
            },
            {
              name: columns.state,
              kind: "wide",
              cell: ({ verdict, detail }) =>
                verdict === "conflict" ? <strong class="loss">{detail}</strong> : tense.verdicts[verdict],
            },
          ]}
        />
      )}
    </>
  );
}
