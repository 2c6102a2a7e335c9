// @module-tag feature
// What admins, customers and cashiers see of a freeze, and the count of the money.
import type { Command, RulesChange } from "@quorumbook/betting-core";
import { afterEach, expect, it, vi } from "vitest";
import { MoneyWatch } from "../../src/features/freezes/money-watch.ts";
import { injectFault } from "../support/inject-fault.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { freshKey, type MemoryNodeOptions, startMemoryNode, type TestNode } from "../support/memory-node.ts";

const reason = "Mended in the new release";
const CASHIER = {
  payments: "cashier",
  welcome: { amount: 10_000, stakeFirst: false },
} as RulesChange;
let node: TestNode;
afterEach(() => node.close());

async function matchDay(options: MemoryNodeOptions = {}): Promise<MatchDay> {
  node = await startMemoryNode(options);
  return new MatchDay(node);
}

/** @returns a function that mends it */
function breakRule(type: Command["type"]): () => void {
  const { machine } = node.node.services;
  // A rebuild applies the earlier entries again, and those have not failed.
  const after = machine.book.index;
  return injectFault(machine, (_work, command, index) => {
    if (index > after && command?.type === type) throw new TypeError("a bug");
  });
}

async function rebuilt(): Promise<void> {
  await expect.poll(() => node.node.services.machine.isRebuilding).toBe(false);
}

async function findings(day: MatchDay) {
  const { body } = await day.admin("GET", "/api/cluster/check");
  return (body["findings"] as { subject: string; isProblem: boolean }[]).filter(
    ({ subject, isProblem }) => subject === "payments" && isProblem,
  );
}

it("a failed result freezes its match, tells everybody, and two admins release it", async () => {
  const day = await matchDay({ secondPerson: ["void"] });
  const [{ path, result, fixtureId }, other] = [
    await day.open(),
    await day.open({ startsAt: day.time(9 * HOUR) }),
  ];
  await day.bet("ann", result);
  await day.pass(3 * HOUR);
  const mend = breakRule("recordFacts");
  const record = () => day.admin("POST", `${path}/facts`, { facts: { state: "final", score: [1, 0] } });
  const failed = await record();
  expect([failed.status, failed.body["code"]]).toEqual([409, "set_aside"]);
  await rebuilt();
  expect((await day.bet("bob", other.result)).status).toBe(201);
  expect((await day.admin("POST", `/api/games/${result}/resume`, {})).body["code"]).toBe("frozen");
  expect((await node.get("/api/bets/1", { as: "ann" })).body).toMatchObject({
    status: "open",
    underReview: true,
  });

  const id = failed.commandIndex;
  const freeze = { id, command: "recordFacts", subjects: [{ kind: "match", id: fixtureId }] };
  expect((await day.admin("GET", "/api/admin/inbox")).body).toMatchObject({ freezes: [freeze] });
  expect(await findings(day)).toMatchObject([
    { isProblem: true, text: expect.stringMatching(/Arsenal.*is frozen/) },
  ]);

  mend();
  const unfreeze = `/api/admin/freezes/${id}/unfreeze`;
  const asked = await day.admin("POST", unfreeze, { reason });
  expect(asked.body["code"]).toBe("second_person_required");
  expect((await day.admin("GET", "/api/admin/freezes")).body).toMatchObject({ items: [freeze] });
  expect((await node.get("/api/admin/inbox", { as: "second", role: "admin" })).body).toMatchObject({
    approvals: [{ why: expect.stringMatching(/Arsenal.*is frozen/) }],
  });
  const headers = { "book-approval": String(asked.body["approval"]) };
  expect((await node.post(unfreeze, { reason }, { as: "second", role: "admin", headers })).body).toEqual({
    changed: true,
  });
  expect([await findings(day), (await record()).status]).toEqual([[], 200]);
  expect((await node.get("/api/bets/1", { as: "ann" })).body).toMatchObject({ status: "won" });
});

it("a cashier is not offered the withdrawal of a frozen customer", async () => {
  const day = await matchDay({ rules: CASHIER });
  for (const as of ["ann", "bob"])
    await node.post("/api/withdrawals", { amount: 500 }, { as, key: freshKey() });
  breakRule("requestPayment");
  await node.post("/api/deposits", { amount: 500 }, { as: "ann", key: freshKey() });
  await rebuilt();
  expect((await day.admin("GET", "/api/admin/payouts")).body).toMatchObject({
    items: [{ userId: "bob" }],
    hold: null,
  });
  expect((await day.admin("POST", "/api/admin/payments/1/claim", {})).body["code"]).toBe("frozen");
});

it("a book that does not add up pays nothing out, and takes bets", async () => {
  const day = await matchDay({ rules: CASHIER });
  const { result } = await day.open();
  await node.post("/api/withdrawals", { amount: 500 }, { as: "ann", key: freshKey() });
  const { machine, log } = node.node.services;
  const onFault = vi.fn();
  const watch = new MoneyWatch({
    log,
    book: () => machine.book,
    permissions: node.node.services.permissions,
    isRebuilding: () => false,
    onFault,
  });
  Object.assign(node.node.services, { moneyFault: () => watch.fault });
  await watch.look();
  expect(await findings(day)).toEqual([]);

  // The book's own tests show that its count finds a wrong cent.
  vi.spyOn(machine.book, "countMoney").mockImplementation(function* () {
    yield;
    return "the accounts hold 101, but the book's total is 100";
  });
  await day.bet("bob", result);
  for (let look = 0; look < 61; look++) await watch.look();
  expect(onFault.mock.calls).toEqual([[expect.stringContaining("The money does not add up")]]);
  expect(await findings(day)).toMatchObject([{ id: "payments: money", isProblem: true }]);
  expect((await day.admin("GET", "/api/admin/payouts")).body).toMatchObject({
    items: [],
    hold: expect.any(String),
  });
  expect(machine.book.freezes()).toHaveLength(1);
  expect((await day.bet("bob", result)).status).toBe(201);
});
