import type { RouteAnswer } from "@quorumbook/client";
import { formatMoney } from "../../text/money.ts";
import { formatTimeExact } from "../../text/time.ts";
import { cashier } from "../../strings/cashier.ts";
import { Table } from "../controls/table.tsx";
import { CustomerLink } from "../staff/links.tsx";
import { CreditTransfer } from "./credit-transfer.tsx";
import { UnexplainedPayments } from "./unexplained-payments.tsx";

export type Compared = RouteAnswer<"POST /api/admin/payments/reconcile">;

const words = cashier.restore;
/** Beyond these, only the rows that need a person are listed. */
const LISTED_MAX = 200;

/** What a statement has done to the book, or what it would do. */
export function Comparison({ of, isPreview = false }: { of: Compared; isPreview?: boolean }) {
  const { agreeing, differences, warning, debtors, assumed, unexplained = [] } = of;
  const withoutRow = unexplained.reduce((all, { count }) => all + count, 0);
  const missing = unexplained.find(({ reason }) => reason === "missing")?.count ?? 0;
  // A row that confirms a waiting payment is what everybody expects.
  const confirming = differences.filter(
    ({ verdict }) => verdict === "confirmed" || verdict === "sent",
  ).length;
  const unticked = isPreview ? differences.filter(({ awaitsKind }) => awaitsKind).length : 0;
  const discrepancies = differences.length - confirming - unticked + missing;
  const listed = differences.filter(({ verdict }, at) => at < LISTED_MAX || verdict === "conflict");
  const { columns, kinds } = cashier;
  const tense = isPreview ? words.planned : words.done;
  const sum = (sign: number): number =>
    differences.reduce((all, { change = 0 }) => all + Math.max(0, sign * change), 0);
  return (
    <>
      <p role="status">
        {discrepancies === 0 && (unticked > 0 || withoutRow > 0 || of.unexplained === undefined)
          ? words.matched(agreeing + confirming)
          : words.compared(agreeing + confirming, discrepancies)}{" "}
        {withoutRow > missing && `${cashier.unexplained.open(withoutRow - missing)} `}
        {tense.moves(formatMoney(sum(1)), formatMoney(sum(-1)))}
      </p>
      <ComparedPeriod of={of} />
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
            {
              name: words.row,
              kind: "title",
              cell: ({ row, reference }) => [row, reference].filter(Boolean).join(" · "),
            },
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
                row.awaitsKind && isPreview ? (
                  <span class="quiet">{cashier.bank.awaitsKind}</span>
                ) : row.verdict === "conflict" ? (
                  <>
                    <strong class="loss">{row.detail}</strong>
                    <CreditTransfer key={row.reference} row={row} />
                  </>
                ) : (
                  <>
                    {tense.verdicts[row.verdict]}
                    {row.breach && <strong class="loss"> {cashier.payBack[row.breach]}</strong>}
                  </>
                ),
            },
          ]}
        />
      )}
      {of.file && <UnexplainedPayments groups={of.unexplained} />}
    </>
  );
}

function ComparedPeriod({ of: { file, period, coverage, incomplete } }: { of: Compared }) {
  if (file === undefined) return null;
  const { compared, ofRows, none, later, lostLater } = cashier.period;
  const sentences = [
    period
      ? compared(
          formatTimeExact(period.from),
          formatTimeExact(period.until),
          formatTimeExact(period.untilAtMost),
        )
      : none,
    period?.isStated === false && ofRows,
    incomplete && cashier.period.incomplete,
    later,
    coverage && lostLater,
  ];
  return <p class="quiet">{sentences.filter(Boolean).join(" ")}</p>;
}
