// The routes of the inbox: see docs/security/two-admins.md.
import { Type } from "typebox";
import { IdParams, ReadQuery } from "../../contract/requests.ts";
import type { Routes } from "../../contract/route.ts";
import { Balance, closed, Count, flag, Id, orNull, Time, UserId } from "../../contract/scalars.ts";
import { ProposalAnswer } from "../feeds/contract.ts";
import { CustomerGains } from "../gains/contract.ts";
import { PaymentAnswer } from "../payments/schemas.ts";
import { FreezeAnswer } from "../freezes/contract.ts";
import { ReviewAnswer } from "../reviews/schemas.ts";
import { FeedName } from "../fixtures/schemas.ts";
import { EmergencyStopAnswer } from "../emergency-stop/contract.ts";

const Sentences = Type.Array(Type.String());
const Summary = closed({
  title: Type.String(),
  subject: Type.Optional(Type.String({ description: "The match, market, bet or payment" })),
  values: Type.Array(
    closed({ name: Type.String(), before: Type.Optional(Type.String()), after: Type.String() }),
    {
      description: "Each value is text with its unit. `before` is absent unless it changes",
    },
  ),
  paid: Type.With(Count, { description: "What the balances that grow get together" }),
  takenBack: Type.With(Count, { description: "What the balances that shrink lose together" }),
  debts: Type.With(Count, { description: "By how much the customers' debts grow" }),
  notes: Sentences,
  customers: Type.Array(closed({ userId: UserId, change: Balance, text: Type.String() }), {
    description:
      "Up to 20: first those who get into debt, and then the largest changes. Each is a customer's net change",
  }),
  warnings: Sentences,
  refusal: Type.Optional(
    Type.String({ description: "Why the book would refuse it now. `warnings` says that too" }),
  ),
  previewHashes: Type.Optional(
    Type.Array(orNull(Type.String()), {
      description:
        "The present hash of each result, void or start, or null for one that the book would refuse",
    }),
  ),
});
export type Summary = Type.Static<typeof Summary>;

const requestFields = {
  method: Type.Enum(["POST", "PUT", "PATCH"]),
  path: Type.String(),
  body: Type.Record(Type.String(), Type.Unknown()),
};
const protectsFields = {
  protects: Type.Optional(
    Type.Array(Type.String(), {
      description: "Sentences on the markets that it stops and the withdrawals that it holds",
    }),
  ),
};

const WaitingRequest = closed({
  id: Id,
  by: UserId,
  byKey: Type.Optional(closed({ id: Count, name: Type.String() })),
  askedAt: Time,
  expiresAt: Time,
  state: Type.Enum(["open", "approved", "refused", "outdated"]),
  refusal: Type.Optional(Type.String({ description: "Why the book has refused it" })),
  why: Type.Optional(Type.String()),
  ...requestFields,
  lacksBody: Type.Optional(
    Type.Literal(true, {
      description: "It is too large for the inbox, so `body` is empty. Only its author has its `approval`",
    }),
  ),
  ...protectsFields,
  previewHashes: Type.Optional(Type.Array(Type.String(), { description: "The effects that it is bound to" })),
  changes: Type.Optional(
    Type.String({ description: "Which figures of a result have changed since it was made" }),
  ),
  approval: Type.Optional(Type.String({ description: "For Book-Approval, if the caller may approve it" })),
});
export type WaitingRequest = Type.Static<typeof WaitingRequest>;

const InboxAnswer = closed({
  approvals: Type.Array(WaitingRequest),
  fate: Type.Optional(
    Type.Enum(["waiting", "done", "gone", "foreign"], {
      description:
        "Of the request `fateOf`. It is `gone` once declined, withdrawn or expired, and 15 minutes after it was `done`. Unless you are an admin, a colleague's is `foreign`",
    }),
  ),
  payments: Type.Array(PaymentAnswer),
  hasMorePayments: Type.Optional(
    Type.Literal(true, { description: "More payments wait than the oldest 50, which are listed" }),
  ),
  proposals: Type.Array(closed({ feed: Type.String(), ...ProposalAnswer.properties, ...protectsFields })),
  matches: Type.Array(
    closed({
      feed: Type.String(),
      ref: Type.String(),
      fixtureId: Type.Optional(Id),
      name: Type.String(),
      reason: Type.String(),
    }),
  ),
  freezes: Type.Optional(Type.Array(FreezeAnswer, { description: "Absent if nothing is frozen" })),
  emergencyStop: Type.Optional(EmergencyStopAnswer),
  newRules: Type.Optional(
    Type.Array(Type.String(), {
      description: "Sentences on the rules that an upgrade has brought or will bring, and what staff must do",
    }),
  ),
  lateBets: Type.Array(
    closed({
      fixtureId: Id,
      side: Count,
      redCard: Type.Optional(Type.Literal(true)),
      from: Time,
      until: Time,
      count: Count,
      reversal: Type.Optional(
        Type.Enum(["takenBack", "returned"], {
          description:
            "The span was priced at a false state: the goal or card was taken back, or was missing until it returned",
        }),
      ),
      favoured: Type.Optional(
        Type.Array(closed({ userId: UserId, why: Type.Enum(["large", "recurring"]) }), {
          description:
            "The span lies just before the goal. It is listed for these customers, and its other bets are likely honest",
        }),
      ),
    }),
  ),
  debtors: Type.Optional(
    Type.Array(closed({ userId: UserId, debt: Count }), {
      description: "The customers who wait for a withdrawal and owe money, with the debt in minor units",
    }),
  ),
  unverified: Type.Optional(
    Type.Array(closed({ userId: UserId, openedAt: Time }), {
      description: "Under `verifiedOnly`, the newest 50 customers whom nobody has verified or declined",
    }),
  ),
  reviews: Type.Optional(
    Type.Array(ReviewAnswer, { description: "Withdrawals under review. `payments` leaves them out" }),
  ),
  failedDeposits: Type.Optional(
    Type.Array(PaymentAnswer, { description: "Credited deposits that the provider has reported as failed" }),
  ),
  payBack: Type.Optional(
    Type.Array(closed({ payment: PaymentAnswer, due: Count }), {
      description:
        "Deposits with a `breach`, and how much of each is still due. One is listed for 30 days, or until its customer's later confirmed withdrawals and chargebacks reach its amount",
    }),
  ),
  gains: Type.Optional(
    Type.Array(CustomerGains, {
      description: "Unapproved gains, once one waits or they have taken half of their limit",
    }),
  ),
});
export type InboxAnswer = Type.Static<typeof InboxAnswer>;

const write = {
  params: IdParams,
  answer: closed({ changed: Type.Boolean() }),
  access: "admin",
  scopes: [],
  key: "optional",
  secondPerson: null,
} as const;

export const INBOX_ROUTES = {
  "GET /api/admin/inbox": {
    summary: "What waits for the caller, and their own requests, oldest first",
    description:
      "A request that the book would refuse gets that refusal at once, unless it is a list. The node files each request that gets `second_person_required`, which names the entry in `inboxId`. " +
      "To approve one, send its `method`, `path` and `body` with `approval` in the header `Book-Approval`. " +
      "Its `state` is `approved` while it is carried out. A `refused` or `outdated` one stays with its " +
      "reason until it expires. One that stops markets or holds money stays even then, as `outdated`, until somebody withdraws, declines or repeats it. Retries make one entry, which belongs to whoever asked last. An author has " +
      "at most 64 entries with 262 144 characters together, and one request at most 65 536. A request " +
      "beyond that is not filed, nor is one of a `feed` key. But a large one that stops markets or holds money is filed without its body. Work " +
      "for which a request waits is left out of the other lists. `POST /api/fixtures/{id}/void-bets` takes " +
      "the span of an item of `lateBets`. A goal whose time nobody has given counts as ten seconds older " +
      "than its report, and so does a red card. Under the rule `inPlay`, the lag of the source counts instead.",
    query: closed({
      ...ReadQuery.properties,
      fateOf: Type.Optional(Type.With(Id, { description: "Asks what has become of this request" })),
      favoured: flag("`lateBets` also lists spans just before a goal, which a person should judge"),
      reversals: flag(
        "`lateBets` also lists spans at a false score or count of red cards, for a person to judge",
      ),
    }),
    answer: InboxAnswer,
    access: "admin",
    scopes: ["read"],
    staff: ["trader", "cashier"],
  },
  "DELETE /api/admin/inbox/:id": {
    ...write,
    summary: "Its author withdraws a request, or an admin declines it; one that is approved stays",
    description:
      "The markets that it has stopped reopen, and the withdrawals that it has held can be claimed. It also revokes the request's `approval` for the header. Of a withdrawal and an approval at the same " +
      "moment, exactly one wins. `changed` is false if the request was approved or has ended.",
    staff: ["trader", "cashier"],
  },
  "POST /api/admin/inbox/decline-all": {
    summary: "Declines all requests of one author, or all proposals of one feed",
    description:
      "Name either `by` or `feed`. Send a dry run first, and then the same request with its `previewHash`. That gets " +
      "`preview_stale` if other requests or proposals wait by then. A request that is being carried out stays. After a " +
      "lost response, a retry finds nothing left, and answers with `declined: 0`.",
    query: closed({ dryRun: flag("say what it would set free, and change nothing") }),
    body: closed({
      by: Type.Optional(UserId),
      feed: Type.Optional(FeedName),
      previewHash: Type.Optional(Type.String({ maxLength: 64 })),
    }),
    answer: closed({
      declined: Type.With(Count, { description: "The number of requests or proposals" }),
      markets: Type.With(Count, {
        description: "So many reopen, those of a match in play once they have new prices",
      }),
      withdrawals: Type.With(Count, { description: "So many wait for no other request or proposal" }),
      amount: Type.With(Count, { description: "The sum of those withdrawals" }),
      previewHash: Type.String(),
    }),
    access: "admin",
    scopes: [],
    staff: [],
    key: "optional",
    repeat: { is: "harmless", because: "`previewHash` names what it declines" },
    secondPerson: null,
  },
  "POST /api/admin/proposals/decline": {
    summary: "Declines what a feed proposes for a match, so that it stops and holds nothing",
    description:
      "The feed's repeat of it is ignored too, but another result is a new proposal. `changed` is false if that proposal " +
      "has gone.",
    body: closed({
      feed: FeedName,
      fixtureId: Id,
      since: Type.With(Time, { description: "That of the proposal, as the inbox lists it" }),
    }),
    answer: write.answer,
    access: "admin",
    scopes: [],
    staff: [],
    key: "optional",
    secondPerson: null,
  },
  "POST /api/admin/fixtures/:id/pass-late-bets": {
    ...write,
    summary: "Lets the late bets of earlier goals stand, so that they leave the inbox",
    description: "It covers the late bets before `until`. The audit log records it as `passLateBets`.",
    body: closed({ until: Time }),
    staff: [],
  },
} as const satisfies Routes;

export const SUMMARY_ROUTES = {
  "POST /api/admin/approvals/preview": {
    summary: "What a request that can need a second admin would do now, in words and sums",
    description:
      "Send the `method`, `path` and `body` of a request that waits, or of one that you are about to make. It changes " +
      "nothing. The caller's role must be allowed to make that request, and a trader is not shown balances.",
    query: ReadQuery,
    body: closed({
      ...requestFields,
      body: Type.Optional(orNull(requestFields.body)),
      isDraft: Type.Optional(
        Type.Boolean({
          description: "It is not made yet. `warnings` then names a waiting request that it repeats",
        }),
      ),
    }),
    answer: Summary,
    access: "admin",
    scopes: [],
    staff: ["trader", "cashier"],
    preview: true,
  },
} as const satisfies Routes;
