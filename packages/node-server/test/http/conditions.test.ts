// @module-tag feature
// What clients get under each condition. The expectations are written out, so that a changed cell of the table fails here.
// Each condition is switched on alone, because real ones come together and would hide each other.
import { BOOK_VERSION } from "@quorumbook/betting-core";
import { type Condition, RULES } from "@quorumbook/server-kit";
import { expect, test, vi } from "vitest";
import { performDuties } from "../../src/features/duties/leader-duties.ts";
import { MoneyWatch } from "../../src/features/freezes/money-watch.ts";
import { cashierNode } from "../integration/payments/cashier-node.ts";

type Refused = "read" | "write" | "bet" | "duties" | "payout" | "payout unless lifted";

const WRITES = ["write", "bet"] as const;
const EXPECTED: Record<Condition, readonly Refused[]> = {
  fenced: [...WRITES, "duties", "payout"],
  aheadOfLeader: ["read", ...WRITES, "payout"],
  behindBackup: ["read", ...WRITES, "duties", "payout"],
  rebuilding: ["read", ...WRITES, "payout"],
  outdated: ["read", ...WRITES, "payout"],
  restoreUnnoted: [...WRITES, "payout"],
  unreconciled: ["payout"],
  moneyDiffers: ["payout"],
  payoutsFrozen: ["payout"],
  accountsReverted: ["payout"],
  revocationLost: [],
  entriesLost: ["payout"],
  forked: ["payout"],
  forkedAlike: ["payout"],
  trial: ["payout"],
  contested: ["payout"],
  storageMissing: ["payout unless lifted"],
  leaseLost: ["payout unless lifted"],
  takeoverPending: ["payout unless lifted"],
  takeoverRecent: ["payout unless lifted"],
  leasePending: ["payout unless lifted"],
  unopened: WRITES,
  markerUnread: [],
  uncompared: ["duties"],
  unjoined: [...WRITES, "payout"],
  awaitingLeader: [],
  clockInDoubt: ["bet"],
  leaseIdle: ["payout unless lifted"],
};

test.each(Object.keys(RULES) as Condition[])(
  "a node with the condition %s refuses exactly what it must",
  async (condition) => {
    const { node, admin, cashier } = await cashierNode();
    const { permissions, gateway, claims, succession, machine, log } = node.node.services;
    // Their entries would be taken for those of the requests.
    await node.node.services.jobs.stop();
    const expected = EXPECTED[condition];
    const gameId = await node.openGame(undefined, { closesAt: new Date(log.now() + 1_000).toISOString() });
    let holds = false;
    permissions.has = (asked) => holds && asked === condition;
    const logs = async (act: () => Promise<unknown>): Promise<boolean> => {
      const before = machine.book.index;
      await act();
      return machine.book.index > before;
    };

    // The condition begins while the claim waits for the backup.
    vi.spyOn(claims, "awaitCheck").mockImplementation(async () => ((holds = true), () => true));
    const pays = async () => ((holds = false), (await cashier("payments/3/claim", {})).status === 200);
    const isPaid = await pays();
    expect(((await cashier("payouts")).body["items"] as unknown[] | undefined)?.length === 1).toBe(isPaid);
    succession.lift(60_000);
    const isPaidIfLifted = await pays();
    const isRead = (await node.get("/api/games")).status === 200;

    // It begins after a request was admitted, so that a refused read does not hide a permitted write.
    const submit = gateway.submit.bind(gateway);
    gateway.submit = (...all) => ((holds = true), submit(...all));
    const writes = (request: () => Promise<unknown>) => ((holds = false), logs(request));
    const bet = { gameId, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" };
    const allowed: Record<Refused, boolean> = {
      read: isRead,
      write: await writes(() => admin("payments/4/confirm", { reference: "in-4" })),
      bet: await writes(() => node.post("/api/bets", bet, { as: "ann" })),
      duties: await logs(() => (node.advance(2_000), node.catchUp())),
      payout: isPaidIfLifted,
      "payout unless lifted": isPaid || !isPaidIfLifted,
    };
    expect(Object.entries(allowed).flatMap(([action, isAllowed]) => (isAllowed ? [] : action))).toEqual(
      expected,
    );

    const job = new MoneyWatch({
      log,
      permissions,
      book: () => machine.book,
      isRebuilding: () => false,
      onFault() {},
    });
    await job.look();
    job.fault = "a cent is missing";
    expect(await logs(() => job.look())).toBe(!expected.includes("write") && condition !== "markerUnread");

    const raise = vi.spyOn(log, "raiseVersion");
    await node.post("/api/cluster/version", { version: BOOK_VERSION }, { as: "admin" });
    expect(raise.mock.calls.length === 0).toBe(condition === "fenced" || condition === "behindBackup");

    const restored = {
      log,
      permissions,
      book: () => machine.book,
      logVersion: () => BOOK_VERSION,
      bookId: () => "f".repeat(16),
      rules: {},
      bankroll: 0,
    };
    expect(await performDuties(restored)).toBe(condition !== "behindBackup" && condition !== "uncompared");
  },
);
