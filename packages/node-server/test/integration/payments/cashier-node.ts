// A node with a cashier's key. With a past, its book is one that was restored.
import { hash } from "node:crypto";
import { BOOK_VERSION, minorUnits } from "@quorumbook/betting-core";
import { waitFor } from "@quorumbook/test-support";
import { onTestFinished } from "vitest";
import { type MemoryNodeOptions, startMemoryNode } from "../../support/memory-node.ts";

export const OLD = "0123456789abcdef";
export const KEY = `qbk_${"c".repeat(43)}`;
export const NOW = Date.parse("2026-11-22T12:00:00Z");

const request = (kind: string, actor: string, amount: number) => ({
  type: "requestPayment",
  actor,
  kind,
  amount,
});
const confirm = (paymentId: number, reference: string) => ({
  type: "confirmPayment",
  actor: "admin",
  paymentId,
  reference,
});

/** Ann has 70.00 and Bob 50.00. Her withdrawal 3 of 30.00 and his deposit 4 of 20.00 wait. */
export const PAST = [
  request("deposit", "ann", 10_000),
  confirm(1, "in-1"),
  request("deposit", "bob", 5_000),
  confirm(2, "in-2"),
  request("withdrawal", "ann", 3_000),
  request("deposit", "bob", 2_000),
];

export async function cashierNode({
  isRestored = false,
  rules = {},
  past = PAST,
  ...options
}: MemoryNodeOptions & { isRestored?: boolean } = {}) {
  const name = {
    type: "nameBook",
    actor: "system",
    bookId: OLD,
    completeUntil: NOW,
    dropped: [],
    droppedCount: 0,
  };
  const node = await startMemoryNode({
    version: BOOK_VERSION,
    rules: {
      payments: "cashier",
      currency: { code: "EUR", exponent: 2 },
      welcome: { amount: minorUnits(0), stakeFirst: true },
      ...rules,
    },
    keys: [
      { keyHash: hash("sha256", KEY), userId: "admin", role: "admin", scope: "cashier", expiresAt: 9e12 },
    ],
    past: [...(isRestored ? [name] : []), ...past],
    ...options,
  });
  onTestFinished(() => node.close());
  const { services } = node.node;
  await waitFor("the book has its name", () => services.machine.book.name?.bookId === services.bookId);
  const as = (call: object) => (path: string, body?: object) =>
    node.call(body === undefined ? "GET" : "POST", `/api/admin/${path}`, { ...call, body });
  const balanceOf = (user: string) => services.machine.book.account(user as never)?.balance;
  return {
    node,
    balanceOf,
    admin: as({ as: "admin" }),
    cashier: as({ headers: { authorization: `Bearer ${KEY}` } }),
  };
}
