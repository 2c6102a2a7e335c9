// What became of a write, read by its idempotency key or by giving it up.
import { SYSTEM } from "@quorumbook/betting-core";
import { hash } from "node:crypto";
import { expect, it, onTestFinished, vi } from "vitest";
import { GUARDED_ACTIONS } from "../../src/contract/route.ts";
import { ROLES } from "../../src/security/roles.ts";
import { BOB, reason, Scene, type Write } from "../retries/scene.ts";
import { injectFault } from "../support/inject-fault.ts";
import { HOUR } from "../support/match-day.ts";
import { expectProblem, type MemoryNodeOptions, startMemoryNode } from "../support/memory-node.ts";

it.each([9, 10])(
  "a key's outcome is read by its user alone, and not carried out, at version %i",
  async (version) => {
    const node = await startMemoryNode({ version });
    onTestFinished(() => node.close());
    const outcomeOf = async (key: string, as = "ann") =>
      (await node.get(`/api/requests/${key}`, { as })).body;
    expect(await outcomeOf("deposit-1")).toEqual({ status: "unknown" });
    await node.post("/api/deposits", { amount: 500 }, { as: "ann", key: "deposit-1" });
    await node.post("/api/withdrawals", { amount: 9_000_000 }, { as: "ann", key: "too-much" });
    const logIndex = async () => (await node.get("/api/cluster")).headers["book-index"];
    const index = await logIndex();
    expect(await outcomeOf("deposit-1")).toEqual({ status: "accepted" });
    expect(await outcomeOf("too-much")).toEqual({ status: "rejected", code: "insufficient_balance" });
    expect(await logIndex()).toBe(index);
    expect(await outcomeOf("deposit-1", "bob")).toEqual({ status: "unknown" });
    node.advance(3_600_001);
    await node.post("/api/deposits", { amount: 500 }, { as: "ann", key: "deposit-2" });
    expect(await outcomeOf("too-much")).toEqual({ status: "unknown" });
  },
);

const KEY = "the-lost-key";
const MINUTE = 60_000;
const GIVEN_UP = { status: "rejected", code: "given_up" };
const DEPOSIT: Write = ["POST /api/deposits", { amount: 500 }, "ann"];
const BANKROLL: Write = ["POST /api/admin/bankroll", { amount: 500, reason }];

async function newScene(options: MemoryNodeOptions = {}): Promise<Scene> {
  const node = await startMemoryNode(options);
  onTestFinished(() => node.close());
  return new Scene(node);
}

it("only its owner closes a key, with one entry, and it stays closed for a day", async () => {
  const s = await newScene();
  for (const user of ["ann", "bob"]) await s.must("GET /api/balance", undefined, user);
  const { index } = s.book;
  expect(await s.giveUp(DEPOSIT, KEY)).toEqual(GIVEN_UP);
  expect(s.book.index).toBe(index + 1);
  expect((await s.send(DEPOSIT, KEY, { as: "bob" })).status).toBe(201);
  await s.pass(24 * HOUR - 1);
  expectProblem(await s.send(DEPOSIT, KEY), 409, "given_up");
  await s.pass(1);
  expect((await s.send(DEPOSIT, KEY)).status).toBe(201);
});

it("a key is read as its header is, and what no header can hold is refused", async () => {
  const s = await newScene();
  expect((await s.send(DEPOSIT, `"${KEY}"`)).status).toBe(201);
  for (const key of [`%22${KEY}%22`, `${KEY}%20`])
    expect(await s.giveUp(DEPOSIT, key)).toEqual({ status: "accepted" });
  const body = { request: DEPOSIT[0], ageMs: 0 };
  expectProblem(await s.send(["POST /api/requests/short/give-up", body, "ann"]), 400, "invalid_request");
});

it("every role can give its own request up", async () => {
  const s = await newScene();
  for (const role of ROLES)
    expect(await s.giveUp(BANKROLL, KEY, 0, { as: role, role }), role).toEqual(GIVEN_UP);
});

it("the refusal of a retry says nothing about a first attempt whose key has expired", async () => {
  const s = await newScene();
  const { path } = await s.game();
  const prices: Write = [`PUT ${path}/prices`, { odds: [1.5, 2.5] }];
  expect((await s.send(prices, KEY)).status).toBe(200);
  await s.must(`POST ${path}/void`, { reason });
  await s.pass(HOUR);
  expectProblem(await s.send(prices, KEY), 409, "wrong_status");
  expect(await s.giveUp(prices, KEY, HOUR)).toEqual({ status: "unknown" });
});

it("a refusal that was reported holds for a day, although its cause has gone", async () => {
  const s = await newScene();
  const withdrawal: Write = ["POST /api/withdrawals", { amount: 500_000 }, "ann"];
  await s.send(withdrawal, KEY);
  expect(await s.giveUp(withdrawal, KEY)).toEqual({ status: "rejected", code: "insufficient_balance" });
  await s.must("POST /api/deposits", { amount: 500_000 }, "ann");
  await s.pass(23 * HOUR);
  expectProblem(await s.send(withdrawal, KEY), 422, "insufficient_balance");
});

it.each([
  ["POST /api/deposits", 24 * HOUR - 5 * MINUTE],
  ["PUT /api/games/1/prices", 55 * MINUTE],
])("the book knows of a lost %s for %i ms, and then leaves its key open", async (request, ageMs) => {
  const s = await newScene();
  expect(await s.giveUp([request, {}, "ann"], "in-time-1", ageMs)).toEqual(GIVEN_UP);
  expect(await s.giveUp([request, {}, "ann"], KEY, ageMs + 1)).toEqual({ status: "unknown" });
  expect((await s.send(DEPOSIT, KEY)).status).toBe(201);
});

it("after a restore, the book does not know of what was sent before it", async () => {
  // The node gives the book a new name when it finds this one.
  const name = { type: "nameBook", actor: SYSTEM, bookId: "0123456789abcdef", completeUntil: 0 };
  const s = await newScene({ version: 10, past: [{ ...name, dropped: [], droppedCount: 0 }] });
  await s.must(...DEPOSIT);
  await s.pass(10 * MINUTE);
  expect(await s.giveUp(DEPOSIT, KEY, 11 * MINUTE)).toEqual({ status: "unknown" });
  expect(await s.giveUp(DEPOSIT, KEY, 5 * MINUTE)).toEqual(GIVEN_UP);
});

it("a book of version 9 closes no key, and after its upgrade does not know of what was sent before", async () => {
  const s = await newScene({ version: 9 });
  const body = { request: DEPOSIT[0], ageMs: 0 };
  expectProblem(await s.send([`POST /api/requests/${KEY}/give-up`, body, "ann"]), 409, "book_version");
  await s.must("POST /api/cluster/version", { version: 10 });
  await s.must(...DEPOSIT);
  await s.pass(10 * MINUTE);
  expect(await s.giveUp(DEPOSIT, KEY, 11 * MINUTE)).toEqual({ status: "unknown" });
  expect(await s.giveUp(DEPOSIT, KEY, 5 * MINUTE)).toEqual(GIVEN_UP);
});

it("a bet that waits in play is reported, costs no entry, and is still placed", async () => {
  const s = await newScene();
  const { gameId } = await s.fixture({ startsAt: s.time(-MINUTE), inPlay: true, delayMs: 5_000 });
  const bet: Write = [
    "POST /api/bets",
    { gameId, outcome: "opt1", stake: 100, odds: 1.5, accept: "any" },
    "ann",
  ];
  expect((await s.send(bet, KEY)).status).toBe(202);
  const { index } = s.book;
  expect([await s.giveUp(bet, KEY), s.book.index]).toEqual([{ status: "waiting" }, index]);
  await s.pass(6_000);
  expect(await s.giveUp(bet, KEY)).toEqual({ status: "accepted" });
});

it("a list that was begun can be finished", async () => {
  const s = await newScene();
  const list: Write = [
    "POST /api/fixtures",
    { fixtures: [s.match(), s.match({ participants: ["Up", "Down"] })] },
  ];
  await s.must("GET /api/balance");
  s.node.log.failNext({ code: "outcome_unknown", applied: true });
  expectProblem(await s.send(list, KEY), 503, "outcome_unknown");
  expect(await s.giveUp(list, KEY)).toEqual({ status: "begun" });
  expect((await s.send(list, KEY)).body).toMatchObject({
    items: [{ result: "created" }, { result: "created" }],
  });
});

it("prices without keys of their own end with their list", async () => {
  const s = await newScene();
  const { id, path } = await s.game();
  const { priceVersion: ifPriceVersion } = await s.must(`GET ${path}`);
  const list: Write = ["PUT /api/prices", { prices: [{ gameId: id, odds: [1.5, 2.5], ifPriceVersion }] }];
  expect(await s.giveUp(list, KEY)).toEqual(GIVEN_UP);
  expectProblem(await s.send(list, KEY), 409, "given_up");
  expect((await s.must(`GET ${path}`)).outcomes[0].odds).toBe(1.9);
});

it("a declined request is closed, and a late copy does not file it again", async () => {
  const s = await newScene({ secondPerson: GUARDED_ACTIONS });
  const { inboxId } = (await s.send(BANKROLL, KEY)).body;
  await s.send([`DELETE /api/admin/inbox/${Number(inboxId)}`], "the-decline", BOB);
  expect(await s.giveUp(BANKROLL, KEY)).toEqual(GIVEN_UP);
  expectProblem(await s.send(BANKROLL, KEY), 409, "given_up");
  expect((await s.state()).requests).toEqual([]);
});

/** Leaves an approved request in the inbox, as a node does that fails before it has carried the request out. */
async function interruptedApproval(s: Scene) {
  const { approval, inboxId: id } = (await s.send(BANKROLL)).body;
  const submit = (step: object) =>
    s.node.node.services.gateway.submit({ type: "decideApproval", id, ...step } as never);
  await submit({ actor: "bob", step: "approve", askedIndex: id, partOf: KEY });
  return { id: Number(id), submit, approver: { ...BOB, headers: { "book-approval": String(approval) } } };
}

it("an approval that was interrupted waits only until its request expires", async () => {
  const s = await newScene({ secondPerson: GUARDED_ACTIONS });
  const { submit, id } = await interruptedApproval(s);
  await s.pass(23 * HOUR);
  await submit({ actor: "bob", step: "approve", askedIndex: id, partOf: KEY });
  expect(await s.giveUp(BANKROLL, KEY, 23 * HOUR, BOB)).toEqual({ status: "waiting" });
  await s.pass(HOUR);
  expect(await s.giveUp(BANKROLL, KEY, 24 * HOUR, BOB)).toEqual({ status: "unknown" });
});

it("a late copy of a refused approval does nothing, and its answer outlasts the request", async () => {
  const s = await newScene({ secondPerson: GUARDED_ACTIONS });
  const { id, submit, approver } = await interruptedApproval(s);
  await submit({ actor: SYSTEM, step: "refuse", refusal: "It is frozen." });
  expect(await s.giveUp(BANKROLL, KEY, 0, BOB)).toEqual({ status: "rejected" });
  expectProblem(await s.send(BANKROLL, KEY, approver), 409, "given_up");
  await s.send([`DELETE /api/admin/inbox/${id}`], "the-decline", BOB);
  expect(await s.giveUp(BANKROLL, KEY, 0, BOB)).toEqual({ status: "rejected" });
});

it("a refused approval that is sent again has no outcome until that attempt has ended", async () => {
  const s = await newScene({ secondPerson: GUARDED_ACTIONS });
  const { id, submit } = await interruptedApproval(s);
  await submit({ actor: SYSTEM, step: "refuse", refusal: "It is frozen." });
  await submit({ actor: "bob", step: "approve", askedIndex: id, partOf: KEY });
  expect(await s.giveUp(BANKROLL, KEY, 0, BOB)).toEqual({ status: "waiting" });
  await submit({ actor: SYSTEM, step: "refuse", refusal: "It is frozen." });
  expect(await s.giveUp(BANKROLL, KEY, 0, BOB)).toEqual({ status: "rejected" });
});

it.each([
  [1, "begun"],
  [0, "rejected"],
])("the approver of two results, of which the book has recorded %i, is told %s", async (recorded, status) => {
  const s = await newScene({ secondPerson: GUARDED_ACTIONS });
  const matches = [await s.playedFixture(), await s.playedFixture()];
  const facts = { state: "final", score: [1, 0] };
  const results = matches.map(({ id: fixtureId }, place) => ({
    fixtureId,
    facts,
    ...(place >= recorded && { previewHash: "1".repeat(16) }),
  }));
  const list: Write = ["POST /api/facts", { results }];
  const headers = { "book-approval": String((await s.send(list)).body["approval"]) };
  expect((await s.send(list, KEY, { ...BOB, headers })).status).toBe(200);
  expect(matches.filter(({ id }) => s.book.fixture(id)?.facts)).toHaveLength(recorded);
  expect(await s.giveUp(list, KEY, 0, BOB)).toEqual({ status });
});

const TOKEN = `qbk_${"g".repeat(43)}`;
const PROGRAM = { headers: { authorization: `Bearer ${TOKEN}` } };
const GIFT: Write = ["POST /api/games", { question: "A gift?", outcomes: ["Yes", "No"], odds: [3, 3] }];

/** A program has asked under `KEY`, and Eve has adopted its request. */
async function adoptedRequest() {
  const script = { id: 1, name: "Script", scope: "games", userId: "admin", role: "admin", expiresAt: 9e12 };
  const keys = [{ ...script, keyHash: hash("sha256", TOKEN) }];
  const s = await newScene({ secondPerson: GUARDED_ACTIONS, keys });
  await s.send(GIFT, KEY, PROGRAM);
  return { s, asked: await s.send(GIFT, "the-adoption", { as: "eve", role: "admin" }) };
}

it("a program's adopted request is not called undone if its node has failed after carrying it out", async () => {
  const { s, asked } = await adoptedRequest();
  const { games } = s.book.totals();
  vi.spyOn(s.node.node.services.approvals, "endApproved").mockImplementation(async (_services, request) => {
    request.approved = null;
  });
  expect((await s.approve(GIFT, asked)).status).toBe(201);
  expect(s.book.totals().games).toBe(games + 1);
  expect(await s.giveUp(GIFT, KEY, 0, PROGRAM)).toEqual({ status: "filed" });
  await s.pass(HOUR);
  expect(await s.giveUp(GIFT, KEY, HOUR, PROGRAM)).toEqual({ status: "unknown" });
});

it("a program's adopted request that was done stays accepted after the inbox has forgotten it", async () => {
  const { s, asked } = await adoptedRequest();
  await s.approve(GIFT, asked);
  await s.pass(HOUR);
  expect(await s.giveUp(GIFT, KEY, HOUR, PROGRAM)).toEqual({ status: "accepted" });
});

it("a program's adopted request that nobody has approved is given up", async () => {
  const { s } = await adoptedRequest();
  await s.pass(HOUR);
  expect(await s.giveUp(GIFT, KEY, HOUR, PROGRAM)).toEqual(GIVEN_UP);
});

it.each([
  ["suspendGame", "suspend", true, { status: "waiting" }],
  ["voidGame", "void", undefined, GIVEN_UP],
])("a %s that is set aside says whether a release will carry it out", async (type, action, isKept, fate) => {
  const s = await newScene();
  const write: Write = [`POST ${(await s.game()).path}/${action}`, { reason }];
  injectFault(s.node.node.services.machine, (_work, command) => {
    if (command?.type === type) throw new TypeError("a bug");
  });
  const failed = await s.send(write, KEY);
  expectProblem(failed, 409, "set_aside");
  expect(failed.body["isKept"]).toBe(isKept);
  await expect.poll(() => s.node.node.services.machine.isRebuilding).toBe(false);
  expect(await s.giveUp(write, KEY)).toEqual(fate);
});

it("a write that ignores its key is never called undone, and a read cannot be given up", async () => {
  const s = await newScene();
  expect(await s.giveUp(["POST /api/cluster/leader"], KEY)).toEqual({ status: "unknown" });
  const body = { request: "GET /api/balance", ageMs: 0 };
  expectProblem(await s.send([`POST /api/requests/${KEY}/give-up`, body]), 400, "invalid_request");
});
