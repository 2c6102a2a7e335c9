// Restores, the provider's reports and its statement on the wire.
import { Type } from "typebox";
import { MEANINGS } from "@quorumbook/sources/statement-tables";
import { Amount, Balance, closed, Count, Id, orNull, Text, Time, UserId } from "../../contract/scalars.ts";
import { LastingId, PaymentAnswer, PaymentKind, Reference } from "../payments/schemas.ts";

export const ReportBody = closed({
  lastingId: Type.Optional(LastingId),
  userId: UserId,
  kind: PaymentKind,
  amount: Amount,
  reference: Reference,
  status: Type.Enum(["pending", "done", "failed"], { description: "What has become of it at the provider" }),
  reason: Type.Optional(Text),
});
export const ReportAnswer = closed({
  payment: orNull(PaymentAnswer),
  changed: Type.Boolean({ description: "It is false if the book agreed already" }),
});

const restoreFields = {
  hold: Type.Union([Type.String(), Type.Null()], { description: "Why no payout may start now" }),
  restore: orNull(
    closed({
      lacksFrom: Time,
      lacksUntil: Time,
      statementFrom: Time,
      comparedAt: orNull(Time),
      suspended: Count,
      isStopped: Type.Optional(Type.Boolean({ description: "The emergency stop stands, so resume nothing" })),
      dropped: Type.Array(
        closed({
          kind: Type.Enum(["exclusion", "limits", "result"]),
          at: Time,
          subject: Type.String(),
          detail: Type.String(),
        }),
      ),
      droppedCount: Count,
      inDoubt: Type.Array(PaymentAnswer),
      inDoubtCount: Count,
    }),
  ),
};
export const RestoreAnswer = closed(restoreFields);
export type RestoreAnswer = Type.Static<typeof RestoreAnswer>;

const Written = Type.String({ minLength: 1, maxLength: 60 });
const GivenPeriod = closed({
  from: Type.Optional(Written),
  until: Written,
  createdAt: Type.Optional(Written),
  byCaller: Type.Optional(
    Type.Boolean({
      description: "For a table that was made from a CAMT.053 file: this period is not the file's own",
    }),
  ),
});

const Incomplete = Type.Enum(["pages", "balances"], {
  description: "What shows that the file lacks a part of its statement. Such a file covers no time",
});

const Title = Type.Optional(Type.String({ minLength: 1, maxLength: 100 }));
export const ReconcileBody = closed({
  statement: Type.Optional(Type.String({ description: "The text of a CSV file" })),
  encoding: Type.Optional(
    Type.Enum(["gzip"], { description: "`statement` is gzip in base64, of at most 8 MB of text" }),
  ),
  incoming: Type.Optional(
    Type.Array(
      Type.String({
        pattern: "^[0-9a-f]{12}(-[0-9]{1,3})*$",
        maxLength: 400,
        description: "the id of a kind of row",
      }),
      {
        maxItems: 200,
        description:
          "Reads the file as a bank's statement, in which these of `file.kinds` are booked money that came in. " +
          "After a restore, this applies only to a file that the strict reading does not understand",
      },
    ),
  ),
  limit: Type.Optional(
    Type.Integer({
      minimum: 1,
      description: "Stops after about so many entries. Send the request again while `remaining` is set",
    }),
  ),
  meanings: Type.Optional(
    Type.Record(Type.String(), Type.Enum(MEANINGS), {
      maxProperties: 200,
      description: 'What columns hold, by their titles or places: { "Betrag": "amount", "#4": "ignore" }',
    }),
  ),
  columns: Type.Optional(
    closed({
      reference: Title,
      amount: Title,
      credit: Title,
      debit: Title,
      type: Title,
      status: Title,
      customer: Title,
      currency: Title,
    }),
  ),
  units: Type.Optional(Type.Enum(["major", "minor"], { description: "Whether amounts are euros or cents" })),
  period: Type.Optional(
    Type.With(GivenPeriod, {
      description:
        "The caller states that the statement has every payment of this period, and the audit log says so. Each value is a time such as " +
        "2027-08-14T18:00:00+02:00, or a date. A last date is certain only up to its start, unless `createdAt`, the time of the export, " +
        "shows more. Without an offset, a value is in the book's time zone",
    }),
  ),
  incomplete: Type.Optional(Incomplete),
  accept: Type.Optional(Text),
  keepHeld: Type.Optional(Type.Boolean({ description: "More of the statement is to come" })),
});

const Difference = closed({
  row: Count,
  reference: Type.String(),
  verdict: Type.Enum(["entered", "confirmed", "failed", "sent", "conflict"]),
  kind: Type.Optional(PaymentKind),
  amount: Type.Optional(Amount),
  userId: Type.Optional(UserId),
  paymentId: Type.Optional(Id),
  change: Type.Optional(Balance),
  breach: PaymentAnswer.properties.breach,
  detail: Type.Optional(Type.String()),
  awaitsKind: Type.Optional(
    Type.Literal(true, { description: "It waits only until its kind is named in `incoming`" }),
  ),
  confirms: Type.Optional(
    Type.With(Id, {
      description:
        "With `earlier`: the open deposit that this transfer pays. Pass it on as `paymentId`, or `asNew` if it is absent",
    }),
  ),
  earlier: Type.Optional(
    Type.Array(closed({ paymentId: Id, amount: Amount, at: Time, reference: Type.String() }), {
      description:
        "Set if a person can credit this transfer: pass its `userId`, `amount` and `reference` to `POST /api/admin/payments`. " +
        "It lists up to ten credits that may be the same transfer. If one is, confirm it with this `reference` and `sameTransfer`",
    }),
  ),
});
export type Difference = Type.Static<typeof Difference>;

const StatementColumn = closed({
  name: Type.String(),
  example: Type.String(),
  meaning: Type.Union([Type.Enum(MEANINGS), Type.Null()], {
    description: "It is null if the column is not understood, and could change an amount",
  }),
});

const RowKind = closed({
  id: Type.String(),
  row: Type.With(Count, { description: "The first row of this kind" }),
  rows: Count,
  example: Type.String(),
  isIncoming: Type.Boolean({ description: "Whether `incoming` covers it" }),
});

const Coverage = Type.Enum(["whole", "short", "unknown"], {
  description:
    "After a restore: how much of the lost time the statement covers. Only a `whole` one ends the hold. " +
    "If it is `unknown`, send a later statement, or state its `period`",
});
export type Coverage = Type.Static<typeof Coverage>;

export const UNEXPLAINED_REASONS = ["missing", "bookedLater", "bookedEarlier", "otherProvider"] as const;
const Unexplained = closed({
  reason: Type.Enum(UNEXPLAINED_REASONS, {
    description:
      "The statement should have those that are `missing`. The others may be in a later statement, an earlier one, or that of another provider",
  }),
  count: Count,
  payments: Type.Array(
    closed({
      paymentId: Id,
      userId: UserId,
      kind: PaymentKind,
      amount: Amount,
      reference: Type.String(),
      confirmedAt: Time,
    }),
    { description: "Up to 200 of them: deposits first, and the largest first" },
  ),
});
export type Unexplained = Type.Static<typeof Unexplained>;

export const ReconcileAnswer = closed({
  file: Type.Optional(
    closed({
      format: Type.Union([Type.String(), Type.Null()], {
        description: "The provider's export, if it is a known one",
      }),
      columns: Type.Array(StatementColumn),
      skipped: Count,
      kinds: Type.Optional(
        Type.Array(RowKind, { description: "In a bank's statement: the kinds of row that name a deposit" }),
      ),
    }),
  ),
  period: Type.Optional(
    Type.Union(
      [closed({ from: Time, until: Time, untilAtMost: Time, isStated: Type.Boolean() }), Type.Null()],
      {
        description:
          "The time for which the book was compared. Unless the statement states it, its rows show it. " +
          "It certainly reaches `until`, and may reach `untilAtMost`. It is null if the statement has no dates",
      },
    ),
  ),
  coverage: Type.Optional(Coverage),
  incomplete: Type.Optional(Incomplete),
  unexplained: Type.Optional(
    Type.Array(Unexplained, {
      description:
        "The payments that were confirmed within the period, and that no row explains. Absent if that could not be checked",
    }),
  ),
  agreeing: Count,
  assumed: Type.Optional(
    Type.Array(closed({ row: Count, paymentId: Id }), {
      description: "Agreeing rows that the file cannot tell from an equal transfer in an earlier statement",
    }),
  ),
  remaining: Type.Optional(Type.With(Count, { description: "The rows that `limit` has left to enter" })),
  differences: Type.Array(Difference),
  warning: orNull(Type.String()),
  debtors: Type.Array(closed({ userId: UserId, debt: Count })),
  ...restoreFields,
});
