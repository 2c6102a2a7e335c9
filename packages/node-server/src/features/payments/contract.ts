// The routes of payments, for their owners and for cashiers: see docs/guides/payments.md.
import { Type } from "typebox";
import { Consistency, EmptyBody, IdParams, PageQuery, paging, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { Amount, closed, Id, pageOf, Text, Time, UserId } from "../../contract/scalars.ts";
import {
  HoldCause,
  PaymentAnswer,
  PaymentBookedAnswer,
  PaymentClaimedAnswer,
  PaymentKind,
  PaymentState,
  Reference,
} from "./schemas.ts";

const filter = {
  state: Type.Optional(PaymentState),
  kind: Type.Optional(PaymentKind),
  ...paging,
  consistency: Consistency,
};
const ownRead = { access: "user", scopes: ["bets", "read"] } as const;
const cashierRead = { access: "admin", scopes: ["cashier", "read"], staff: ["support", "cashier"] } as const;
const cashierWrite = {
  answer: PaymentBookedAnswer,
  access: "admin",
  scopes: ["cashier"],
  staff: ["cashier"],
  key: "optional",
  secondPerson: "payments",
} as const;

export const PAYMENT_ROUTES = {
  "GET /api/payments": {
    ...ownRead,
    summary: "Your payments, newest first",
    description:
      "A customer has at most 10 waiting payments, and 50 requests in 24 hours. The customer's statement shows a " +
      "chargeback as a negative `deposit`, and a failed withdrawal as a positive `withdrawal`. Both have " +
      "the `paymentId`.",
    query: PageQuery,
    answer: pageOf(PaymentAnswer),
  },
  "GET /api/payments/:id": {
    ...ownRead,
    summary: "One of your payments",
    params: IdParams,
    query: ReadQuery,
    answer: PaymentAnswer,
  },
  "POST /api/payments/:id/cancel": {
    summary: "Takes back a deposit that is requested, or a withdrawal under review",
    description: "Under the rule `finalWithdrawals`, every withdrawal gets `payment_closed`.",
    params: IdParams,
    body: EmptyBody,
    answer: PaymentBookedAnswer,
    access: "user",
    scopes: [],
    key: "optional",
    secondPerson: null,
  },
  "GET /api/admin/payments": {
    ...cashierRead,
    summary: "Payments, newest first; with state=requested oldest first",
    description:
      "A payment has `lastingId`, and a withdrawal that the provider may " +
      "have has `claim`. A cashier's key is not shown a waiting withdrawal that is claimed, nor any while " +
      "payouts are held or under the rule `payoutsByClaim`. The same holds for a single payment, and for " +
      "the socket's `paymentChanged`. Such a key finds them in `GET /api/admin/payouts`. Neither list offers it a withdrawal under review. " +
      "`payReference` finds the payment whose pay reference stands in that text, or whose bank's id it is, and is refused if there is none. " +
      "A withdrawal goes to the account that `GET /api/auth/users/{id}/destination-at` names for its `destinationAt`.",
    query: closed({ userId: Type.Optional(UserId), payReference: Type.Optional(Text), ...filter }),
    answer: pageOf(PaymentAnswer),
    scopes: ["cashier", "read", "site"],
  },
  "GET /api/admin/payments/:id": {
    ...cashierRead,
    summary: "One payment of any customer",
    params: IdParams,
    query: ReadQuery,
    answer: PaymentAnswer,
  },
  "POST /api/admin/payments": {
    ...cashierWrite,
    summary: "Requests and confirms a payment in one entry",
    description:
      "It checks a deposit or withdrawal like a customer's own, so call it before the money moves. A " +
      "withdrawal that would need a review gets `review_required`. A " +
      "chargeback is taken whatever the balance is, and may leave a debt. A `reference` moves money once, " +
      "as in a confirmation. A transfer that explains an open deposit of the customer confirms that deposit instead, with the " +
      "amount that came. It does so if `paymentId` names it, or if `reference` has its pay reference or is that of its row in a statement. With two admins, the role `cashier` always needs an approval for it, and a " +
      "cashier's key never does.",
    body: closed({
      userId: UserId,
      kind: PaymentKind,
      amount: Amount,
      reference: Reference,
      reason: Type.Optional(Text),
      paymentId: Type.Optional(
        Type.With(Id, { description: "The customer's own deposit that this transfer pays" }),
      ),
      asNew: Type.Optional(
        Type.Literal(true, {
          description: "Without `paymentId`: it is a new deposit, whatever its reference names",
        }),
      ),
    }),
    status: 201,
    scopes: ["cashier", "site"],
  },
  "POST /api/admin/payments/:id/confirm": {
    ...cashierWrite,
    summary: "The money of a payment has arrived, or has left",
    description:
      "A `reference` moves money once, also after years. The same call again changes nothing, and one with " +
      "another payment, user, kind or amount gets `reference_used`. The route takes a requested payment, " +
      "or for 30 days a deposit that has failed or was cancelled. Any other payment gets `payment_closed`. " +
      "A deposit is confirmed for the `amount` that came, but a withdrawal's amount cannot change. A " +
      "deposit has `breach` if a limit, an exclusion or a missing verification would have refused it. With two " +
      "admins, the role `cashier` always needs an approval for it, and a cashier's key never does.",
    params: IdParams,
    body: closed({
      reference: Reference,
      amount: Type.Optional(Amount),
      sameTransfer: Type.Optional(
        Type.Literal(true, {
          description:
            "The deposit was credited in the last 30 days, and `reference` names that same transfer. No money moves, and statements then count its row as matching",
        }),
      ),
    }),
  },
  "POST /api/admin/payments/:id/fail": {
    ...cashierWrite,
    summary: "The money has not moved; a withdrawal returns to the balance",
    description:
      "It takes a requested payment. With `returned`, it also takes a withdrawal that was paid in the last 30 days. A " +
      "cashier's key reports what its provider says, so it may leave that field out. Any " +
      "other payment gets `payment_closed`, and so does a second call. A withdrawal that another has claimed needs " +
      "`despiteClaim`. With two admins, the role `cashier` always needs an approval for it, and a " +
      "cashier's key never does.",
    params: IdParams,
    body: closed({
      reason: Text,
      returned: Type.Optional(
        Type.Boolean({ description: "The withdrawal was paid, and the bank has returned the money" }),
      ),
      onlyIfRequested: Type.Optional(
        Type.Boolean({
          description: "A withdrawal that is paid by then stays confirmed, also for a cashier's key",
        }),
      ),
      despiteClaim: Type.Optional(
        Type.Boolean({ description: "The provider has said that it will not pay this claimed withdrawal" }),
      ),
    }),
  },
  "GET /api/admin/payouts": {
    ...cashierRead,
    staff: ["cashier"],
    summary:
      "The withdrawals that wait, oldest first, for a cashier that claims them; none while payouts are held",
    description: "Their money has left the customers' balances, and is `held` in `GET /api/admin/book`.",
    query: PageQuery,
    answer: closed({
      ...pageOf(PaymentAnswer).properties,
      hold: Type.Union([Type.String(), Type.Null()], { description: "Why no payout may start now" }),
      restoredAt: Type.Union([Time, Type.Null()], {
        description:
          "The last restore. When it changes, report the provider's pending payouts before you send one",
      }),
    }),
  },
  "POST /api/admin/payments/:id/claim": {
    ...cashierWrite,
    summary: "Claims a withdrawal before it is sent, or adds the provider's reference",
    description:
      "Without `providerReference`, it gives leave to send the withdrawal now. That is refused while " +
      "payouts are held, during a review, while the owner is in debt, under another's claim, and once the provider's " +
      "reference is known. With `providerReference`, it only notes that the provider has the withdrawal. " +
      "The state stays `requested`. The claim's `by` is `cashier` for all keys, and `person` for all " +
      "admins and users with the role `cashier`. A claim belongs to the person or key that made it, and only a key " +
      "whose predecessor has ended takes one over. A withdrawal with `heldFor` needs a release first. A restore claims each unclaimed withdrawal that waits, as " +
      "`restore`, and only a cashier's key may take that claim over. With two admins, the role " +
      "`cashier` needs an approval for a claim, and an admin only to add a reference during a review.",
    params: IdParams,
    body: closed({ providerReference: Type.Optional(Reference) }),
    answer: PaymentClaimedAnswer,
    secondPerson: "ifRisky",
  },
  "POST /api/admin/payments/:id/release": {
    ...cashierWrite,
    scopes: [],
    staff: [],
    summary: "Releases a hold, or the claim of a restore or a person, so that the withdrawal can be sent",
    description:
      "It ends one thing: the oldest hold, or else the claim. With `heldFor`, it ends only that hold. " +
      "A claim of a cashier's key, or one with the provider's reference, gets `payment_claimed`.",
    params: IdParams,
    body: closed({ reason: Text, heldFor: Type.Optional(HoldCause) }),
    answer: PaymentClaimedAnswer,
  },
} as const satisfies Routes;
