// What an inbox lists, over a book that only answers its questions.
import { expect, it, onTestFinished, vi } from "vitest";
import { inboxFor } from "../../src/features/inbox/inbox-answer.ts";
import { notCustomers } from "../../src/features/inbox/not-customers.ts";
import type { Identity } from "../../src/security/identity.ts";
import type { Services } from "../../src/services/all-services.ts";

const payment = (id: number, kind: string, userId: string) => ({
  id,
  kind,
  userId,
  requestedAt: 0,
  decidedAt: null,
  steps: [{ state: "requested", at: 0 }],
});
const BALANCES: Record<string, number> = { cy: -1, di: 0, ed: -5 };
const FEED = {
  name: "one",
  reportedAt: 0,
  waiting: [
    { ref: "m1", reason: "" },
    { ref: "m3", reason: "" },
    { ref: "unknown", reason: "" },
  ],
  proposals: [
    { fixtureId: 1, since: 0, facts: { state: "final" } },
    { fixtureId: 2, since: 0, startsAt: 0 },
  ],
};
const FREEZE = { index: 9, at: 0, subject: { kind: "payouts" } };
const FIXTURES = [1, 2, 3].map((id) => ({ id, ref: `m${id}` }));

/** A request of Ann's. */
function asked(request: object = {}, view: object = {}): object {
  const text = JSON.stringify({
    by: "ann",
    method: "POST",
    path: "/api/admin/bankroll",
    body: {},
    ...request,
  });
  return { id: 1, by: "ann", askedAt: 0, expiresAt: 0, state: "open", request: text, ...view };
}

/** Bob's inbox, unless another reader is named. The book has work of every kind. */
function inbox(requests: object[] = [], { reader = {}, allowed = 50, waiting = 0, isRevoked = false } = {}) {
  const book = {
    at: 0,
    inbox: {
      approvals: () => requests,
      lateBets: () => [{ fixtureId: 1, from: 0, until: 1 }],
      payBack: () => [],
      unverified: () => [{ userId: "cy", openedAt: 0 }],
    },
    feeds: () => [FEED],
    freezes: () => [FREEZE],
    fixture: (name: unknown) => FIXTURES.find(({ id, ref }) => name === id || name === ref),
    payments: () => ({
      items: [payment(1, "withdrawal", "cy"), payment(2, "withdrawal", "di"), payment(3, "deposit", "ed")],
    }),
    account: (user: string) => ({ balance: BALANCES[user] }),
    reviews: { withdrawals: () => [], failedDeposits: () => [] },
    gains: {
      unapproved: () => ({
        limit: 100,
        allowed,
        customers: [0, waiting].map((each) => ({ waiting: each, gains: [] })),
      }),
    },
  };
  const services = {
    machine: { book },
    log: { now: () => 0 },
    protections: { all: () => [], gamesStoppedBy: () => new Set() },
    users: { isRevoked: () => isRevoked },
    secondPerson: { sign: JSON.stringify },
  };
  return inboxFor(
    services as unknown as Services,
    { userId: "bob", role: "admin", ...reader } as Identity,
    new Set(),
  );
}

it("an admin sees all work, and other staff only what their role may do", () => {
  const kindsOf = (role: string) =>
    Object.entries(inbox([asked()], { reader: { role } }))
      .flatMap(([kind, items]) => ((items as unknown[]).length > 0 ? [kind] : []))
      .join(" ");
  expect(kindsOf("admin")).toBe(
    "freezes approvals payments proposals matches lateBets debtors gains unverified",
  );
  expect(kindsOf("trader")).toBe("proposals matches");
  expect(inbox([], { reader: { role: "operator" } })).toEqual({
    approvals: [],
    payments: [],
    proposals: [],
    matches: [],
    lateBets: [],
  });
  expect(inbox([asked()], { reader: { role: "trader", userId: "ann" } }).approvals).toHaveLength(1);
});

it("a debt is named only if its customer waits for a payout", () => {
  expect(inbox().debtors).toEqual([{ userId: "cy", debt: 1 }]);
});

it("a waiting match is listed unless it has a proposal, with its fixture if the book has one", () => {
  expect(inbox().matches).toEqual([
    { feed: "one", ref: "m3", reason: "", fixtureId: 3 },
    { feed: "one", ref: "unknown", reason: "" },
  ]);
});

it("late bets are listed with their span", () => {
  expect(inbox().lateBets).toMatchObject([
    { from: "1970-01-01T00:00:00.000Z", until: "1970-01-01T00:00:00.001Z" },
  ]);
});

it("gains are listed from half of their limit on, or as soon as one customer waits", () => {
  const cases = [{ allowed: 49 }, { allowed: 50 }, { allowed: 0, waiting: 1 }];
  expect(cases.map((gains) => "gains" in inbox([], gains))).toEqual([false, true, true]);
});

it.each([
  ["/api/admin/payments/1/confirm", { payments: [{ id: 2 }, { id: 3 }] }],
  ["/api/admin/payments/2/fail?dryRun=false", { payments: [{ id: 1 }, { id: 3 }] }],
  ["/api/fixtures/1/facts", { proposals: [{ fixtureId: 2 }] }],
  ["/api/facts", { proposals: [{ fixtureId: 2 }] }],
  ["/api/fixtures/2/start", { proposals: [{ fixtureId: 1 }] }],
  ["/api/fixtures/1/void-bets", { lateBets: [] }],
])("a request for %s takes the place of its work, until it is refused", (path, rest) => {
  const request = { path, body: { results: [{ fixtureId: 1 }] } };
  expect(inbox([asked(request)])).toMatchObject(rest);
  expect({ ...inbox([asked(request, { state: "refused" })]), approvals: [] }).toEqual(inbox());
});

it("a request to unfreeze takes the place of its freeze", () => {
  expect(inbox([asked({ path: "/api/admin/freezes/9/unfreeze" })])).not.toHaveProperty("freezes");
});

it("only another admin in person gets the approval, and only of a person's request that can still run", () => {
  const hasApproval = (request: object, reader = {}) =>
    "approval" in inbox([request], { reader }).approvals[0]!;
  const states = ["open", "approved", "refused", "outdated"];
  expect(states.filter((state) => hasApproval(asked({}, { state })))).toEqual(["open", "approved"]);
  for (const reader of [{ userId: "ann" }, { scope: "read" }])
    expect(hasApproval(asked(), reader)).toBe(false);
  expect(inbox([asked()]).approvals[0]?.approval).toContain('"fromInbox":true');
  expect(hasApproval(asked({ byKey: { id: 7 } }))).toBe(false);
});

it("a request ends with its author's logins, unless it is approved already", () => {
  expect(inbox([asked(), asked({}, { state: "approved" })], { isRevoked: true }).approvals).toMatchObject([
    { state: "outdated", refusal: expect.stringContaining("its author was blocked") },
    { state: "approved" },
  ]);
});

it("a request shows its reason, its key without the hash, and the previews that bind it", () => {
  const shown = (request: object) => inbox([asked(request)]).approvals[0]!;
  const hashes = ["a".repeat(16), "b".repeat(16)];
  const previewHashes = Buffer.from(hashes.join(""), "hex").toString("base64");
  expect(shown({ why: "A limit" }).why).toBe("A limit");
  expect(shown({ byKey: { id: 7, name: "Bot", hash: "secret" } }).byKey).toEqual({ id: 7, name: "Bot" });
  expect(shown({ effect: { previewHashes } }).previewHashes).toEqual(hashes);
  expect(shown({ effect: { fields: { previewHash: "c" } } }).previewHashes).toEqual(["c"]);
  for (const field of ["why", "refusal", "previewHashes"])
    expect(shown({ effect: { fields: { debtMax: 1 } } })).not.toHaveProperty(field);
});

it("the list of staff and blocked users is kept for ten seconds, and read only where customers are verified", async () => {
  const clock = vi.spyOn(performance, "now");
  onTestFinished(() => clock.mockRestore());
  const rules = { verifiedOnly: false };
  const postToAuth = async (list: string) => ({ userIds: [`${list}${performance.now()}`] });
  const read = notCustomers({ machine: { book: { rules: () => rules } }, postToAuth } as unknown as Services);
  const readAt = async (ms: number) => {
    clock.mockReturnValue(ms);
    return [...(await read())].join(" ");
  };
  expect(await readAt(0)).toBe("");
  rules.verifiedOnly = true;
  expect([await readAt(0), await readAt(10_000), await readAt(10_001)]).toEqual([
    "staff0 disabled0",
    "staff0 disabled0",
    "staff10001 disabled10001",
  ]);
});
