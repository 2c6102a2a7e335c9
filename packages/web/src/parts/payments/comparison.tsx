import type { RouteAnswer } from "@quorumbook/client";
import { formatMoney } from "../../text/money.ts";
import { cashier } from "../../strings/cashier.ts";
import { Table } from "../controls/table.tsx";
import { CustomerLink } from "../staff/links.tsx";
import { CreditTransfer } from "./credit-transfer.tsx";

export type Compared = RouteAnswer<"POST /api/admin/payments/reconcile">;

const words = cashier.restore;
/** Beyond these, only the rows that need a person are listed. */
const LISTED_MAX = 200;

/** What a statement has done to the book, or what it would do. */
export function Comparison({ of, isPreview = false }: { of: Compared; isPreview?: boolean }) {
  const { agreeing, differences, warning, debtors, assumed } = of;
  const listed = differences.filter(({ verdict }, at) => at < LISTED_MAX || verdict === "conflict");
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
      {warning !== null && <p class="caution long-reference">{warning}</p>}
      {assumed && <p class="caution">{cashier.bank.assumed(assumed.map(({ row }) => row))}</p>}
      {listed.length < differences.length && (
        <p class="quiet">{cashier.bank.notListed(differences.length - listed.length)}</p>
      )}
      {debtors.map(({ userId, debt }) => (
        <p key={userId} class="loss">
          <CustomerLink userId={userId} /> {tense.owes(formatMoney(debt))}
        </p>
      ))}
      {differences.length > 0 && (
        <Table
          testId={isPreview ? "statement-preview" : "differences"}
          rows={listed}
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
              cell: (row) =>
                row.verdict === "conflict" ? (
                  <>
                    <strong class="loss">{row.detail}</strong>
                    <CreditTransfer key={row.reference} row={row} />
                  </>
                ) : (
                  tense.verdicts[row.verdict]
                ),
            },
          ]}
        />
      )}
    </>
  );
}
