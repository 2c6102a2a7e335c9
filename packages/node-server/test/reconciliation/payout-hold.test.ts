// @module-tag feature
// When withdrawals wait, and which of them a cashier's key sees. These examples need no node.
import type { PaymentView } from "@quorumbook/betting-core";
import { expect, it, vi } from "vitest";
import {
  isForAnyCashier,
  isHiddenFromCashiers,
  needsLease,
  reportedHold,
  requireNoHold,
} from "../../src/features/payments/payout-hold.ts";
import type { Services } from "../../src/services/all-services.ts";
import { permissionsOf } from "../support/permissions.ts";

function start({
  holdsPayouts = false,
  isNamed = true,
  fault = "",
  store = "",
  lease = "valid",
  isFrozen = false,
  rules = {},
} = {}) {
  const renewLease = vi.fn();
  const book = {
    holdsPayouts,
    name: { bookId: "old" },
    clusterRecords: () => [],
    reviews: { holdsPayoutsOf: () => false },
    isPayoutFrozen: (id?: number) => isFrozen || id === 13,
    rules: () => ({ payments: "cashier", ...rules }),
  };
  const parts = {
    machine: { book, opened: true },
    protections: { whyHeld: () => undefined },
    bookId: isNamed ? "old" : "new",
    moneyFault: () => fault || undefined,
    succession: { storageFault: store || undefined, lease, renewLease },
  };
  const services = { ...parts, permissions: permissionsOf(() => parts) } as unknown as Services;
  return { services, renewLease };
}

const payout = (more = {}) => ({ id: 1, kind: "withdrawal", state: "requested", ...more }) as PaymentView;

it.each<[object, string]>([
  [{ holdsPayouts: true }, "unreconciled"],
  [{ isNamed: false }, "restoreUnnoted"],
  [{ fault: "A cent is missing" }, "moneyDiffers"],
  [{ isFrozen: true }, "payoutsFrozen"],
  [{ store: "It is away" }, "storageMissing"],
  [{ lease: "idle" }, "leaseIdle"],
])("with %j, payouts wait for the cause %s", async (state, cause) => {
  const { services } = start(state);
  expect(services.permissions.refusal("payout")).toBe(cause);
  expect(reportedHold(services)).toEqual(cause === "leaseIdle" ? null : expect.any(String));
  expect(isHiddenFromCashiers(services, payout())).toBe(true);
  await expect(requireNoHold(services)).rejects.toMatchObject({ refusal: { code: "payouts_held" } });
});

it("only a book with a cashier renews the lease, or waits for the store", async () => {
  const books = [start(), start({ store: "It is away", rules: { payments: "none" } })];
  for (const { services } of books) await requireNoHold(services);
  expect(
    books.map(({ services, renewLease }) => [reportedHold(services), renewLease.mock.calls.length]),
  ).toEqual([
    [null, 1],
    [null, 0],
  ]);
});

it.each<[object, object, boolean, boolean, boolean]>([
  [{}, {}, true, false, true],
  [{ kind: "deposit" }, {}, false, false, false],
  [{ state: "confirmed" }, {}, false, false, false],
  [{ claim: {} }, {}, false, true, true],
  [{ claim: { reference: "sent" } }, {}, false, true, false],
  [{ id: 13 }, {}, false, true, true],
  [{}, { payoutsByClaim: true }, false, true, true],
])(
  "a payout %j under the rules %j: for any cashier %s, hidden %s, needs the lease %s",
  (more, rules, ...expected) => {
    const [{ services }, payment] = [start({ rules }), payout(more)];
    expect([
      isForAnyCashier(services, payment),
      isHiddenFromCashiers(services, payment),
      needsLease(payment),
    ]).toEqual(expected);
  },
);
