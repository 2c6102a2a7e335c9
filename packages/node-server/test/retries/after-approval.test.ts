// @module-tag feature
// What a used idempotency key means in a book with two admins, beyond the plain retry of every-write.test.ts.
import { hash } from "node:crypto";
import { afterAll, afterEach, beforeAll, expect, it, onTestFinished, vi } from "vitest";
import { GUARDED_ACTIONS } from "../../src/contract/route.ts";
import { HOUR } from "../support/match-day.ts";
import { type Answer, expectProblem, freshKey, startMemoryNode } from "../support/memory-node.ts";
import { BOB, reason, Scene, type Write } from "./scene.ts";
import { withoutChecks } from "../support/without-checks.ts";

const TOKEN = `qbk_${"g".repeat(43)}`;
const PROGRAM = { headers: { authorization: `Bearer ${TOKEN}` } };
const DAY = 24 * HOUR;

const script = { id: 1, name: "Script", scope: "games", userId: "admin", role: "admin", expiresAt: 9e12 };
const keys = [{ ...script, keyHash: hash("sha256", TOKEN) }];

let s: Scene;
beforeAll(async () => {
  s = new Scene(await startMemoryNode({ secondPerson: GUARDED_ACTIONS, keys }));
});
afterEach(() => void vi.restoreAllMocks());
afterAll(() => s.node.close());

const bankroll = (amount: number): Write => ["POST /api/admin/bankroll", { amount, reason: freshKey() }];
const prices = (odds: number[], ids: number[], more = {}): Write => [
  "PUT /api/prices",
  { prices: ids.map((gameId) => ({ gameId, odds, ...more })) },
];
const results = (...ids: number[]): Write => [
  "POST /api/facts",
  { results: ids.map((fixtureId) => ({ fixtureId, facts: { state: "final", score: [1, 0] } })) },
];
const oddsOf = async (id: number) => (await s.must(`GET /api/games/${id}`)).outcomes[0].odds;

/** Returns the key under which the write was approved and done. */
async function approved(write: Write, key = freshKey()): Promise<string> {
  expect((await s.approve(write, await s.send(write, key))).status).toBeLessThan(300);
  return key;
}

async function expectDone(send: () => Promise<Answer>, sameRequest: true | undefined): Promise<void> {
  const { index } = s.book;
  const answer = await send();
  expectProblem(answer, 409, "already_done");
  expect([answer.body["sameRequest"], s.book.index]).toEqual([sameRequest, index]);
}

it("another body or route under a used key is refused, and is not called the same request", async () => {
  const key = await approved(bankroll(500));
  await expectDone(() => s.send(bankroll(900), key), undefined);
  await expectDone(() => s.send(["POST /api/admin/multiples/fund", { amount: 500, reason }], key), undefined);
});

it("a key that one admin has used alone opens no way around the second", async () => {
  const [{ id, path }, key] = [await s.game(), freshKey()];
  expect((await s.send([`PUT ${path}/prices`, { odds: [1.8, 1.8] }], key)).status).toBe(200);
  await expectDone(() => s.send([`PUT ${path}/prices`, { odds: [3, 3] }], key), undefined);
  expectProblem(await s.send(prices([3, 3], [id]), key), 403, "second_person_required");
  expect(await oddsOf(id)).toBe(1.8);
});

it("a key belongs to its author", async () => {
  const write = bankroll(500);
  expectProblem(await s.send(write, await approved(write), BOB), 403, "second_person_required");
});

it("a retry asks again while its request waits, after a decline, and after the book has refused it", async () => {
  withoutChecks();
  const [write, key] = [bankroll(500), freshKey()];
  const { inboxId } = (await s.send(write, key)).body;
  expect((await s.send(write, key)).body).toMatchObject({ code: "second_person_required", inboxId });
  await s.send([`DELETE /api/admin/inbox/${Number(inboxId)}`], freshKey(), BOB);
  expect((await s.send(write, key)).body["detail"]).toMatch(/^Nothing was changed\. It waits in the inbox/);

  const [early, other] = [[`POST ${(await s.game()).path}/settle`, { winner: "opt1" }] as const, freshKey()];
  expectProblem(await s.approve(early, await s.send(early, other)), 409, "wrong_status");
  expectProblem(await s.send(early, other), 403, "second_person_required");
});

it("a key that is just expiring pays nothing without a second admin", async () => {
  const write = bankroll(500);
  const key = await approved(write);
  const { house } = s.book.totals();
  await s.pass(DAY - 1);
  await expectDone(() => s.send(write, key), true);
  // The book still has the key, but would drop it with the next entry.
  s.node.advance(1);
  await expectDone(() => s.send(write, key), true);
  await s.pass(0);
  expectProblem(await s.send(write, key), 403, "second_person_required");
  expect(s.book.totals().house).toBe(house);
});

it("another list of prices or fixtures under a used key needs an approval of its own, and then succeeds", async () => {
  const { id } = await s.game();
  const key = await approved(prices([3, 3], [id]));
  await approved(prices([4, 4], [id]), key);
  expect(await oddsOf(id)).toBe(4);
  const gift = (): Write => [
    "POST /api/fixtures",
    { fixtures: [s.match({ markets: [{ type: "1x2", pricing: { odds: [4, 4, 4] } }] })] },
  ];
  const { games } = s.book.totals();
  await approved(gift(), await approved(gift()));
  expect(s.book.totals().games).toBe(games + 2);
});

it("approved prices do not come back after their keys have expired, and are done if they name a version", async () => {
  const { id, path } = await s.game();
  const versioned = prices([3, 3], [id], { ifPriceVersion: (await s.must(`GET ${path}`)).priceVersion });
  const writes = [versioned, prices([4, 4], [id])];
  const keys = [await approved(writes[0]!), await approved(writes[1]!)];
  await expectDone(() => s.send(versioned, keys[0]), true);
  await s.must(...prices([1.5, 1.5], [id]));
  await s.pass(2 * HOUR);
  await expectDone(() => s.send(writes[1]!, keys[1]), true);
  expect(await oddsOf(id)).toBe(1.5);
});

it("a list of results is done if the book took some, and not if it refused all", async () => {
  const [one, other] = [await s.playedFixture(), await s.playedFixture()];
  const key = await approved(results(one.id, 9_999));
  await expectDone(() => s.send(results(one.id, 9_999), key), true);
  await expectDone(() => s.send(results(other.id), key), undefined);
  const unknown = results(9_998);
  expectProblem(await s.send(unknown, await approved(unknown)), 403, "second_person_required");
});

it("a list that stopped halfway is neither called done nor untouched, and a second approval finishes it", async () => {
  const [one, other] = [await s.playedFixture(), await s.playedFixture()];
  const [write, key] = [results(one.id, other.id), freshKey()];
  const asked = await s.send(write, key);
  const submit = s.node.log.submit.bind(s.node.log);
  vi.spyOn(s.node.log, "submit").mockImplementation((command) => {
    if ("fixtureId" in command && command.fixtureId === other.id) s.node.log.failNext({ code: "no_leader" });
    return submit(command);
  });
  expectProblem(await s.approve(write, asked), 503, "outcome_unknown");
  vi.restoreAllMocks();
  const again = await s.send(write, key);
  expect(again.body).toMatchObject({
    inboxId: asked.body["inboxId"],
    detail: expect.stringMatching(/was begun/),
  });
  expect((await s.approve(write, asked)).body).toMatchObject({ items: [{ paid: 0 }, { paid: 1_950 }] });
  await expectDone(() => s.send(write, key), true);
});

it("a retry that is overtaken by the approval takes its request back", async () => {
  const [write, key] = [bankroll(500), freshKey()];
  const asked = await s.send(write, key);
  const waiting = (await s.state()).requests.filter((id) => id !== asked.body["inboxId"]);
  const submit = s.node.log.submit.bind(s.node.log);
  vi.spyOn(s.node.log, "submit").mockImplementationOnce(async (command) => {
    await s.approve(write, asked);
    return await submit(command);
  });
  expectProblem(await s.send(write, key), 409, "already_done");
  expect((await s.state()).requests).toEqual(waiting);
});

it("a node that cannot catch up does not claim that nothing was changed", async () => {
  const write = bankroll(500);
  const key = await approved(write);
  s.node.log.barrierFault = "no_leader";
  const answer = await s.send(write, key);
  s.node.log.barrierFault = undefined;
  expectProblem(answer, 503, "no_leader");
});

it("a program learns that its request was done after one admin has adopted it and another has approved", async () => {
  const write: Write = ["POST /api/games", { question: "A gift?", outcomes: ["Yes", "No"], odds: [3, 3] }];
  const key = freshKey();
  const { inboxId } = (await s.send(write, key, PROGRAM)).body;
  expect((await s.send(write, freshKey(), { as: "eve", role: "admin" })).body).toMatchObject({ inboxId });
  expect((await s.send(write, key, PROGRAM)).body).toMatchObject({ code: "second_person_required", inboxId });
  const { approvals } = (await s.send(["GET /api/admin/inbox"], freshKey(), BOB)).body as {
    approvals: { id: number; approval: string }[];
  };
  const headers = { "book-approval": approvals.find(({ id }) => id === inboxId)!.approval };
  expect((await s.send(write, freshKey(), { ...BOB, headers })).status).toBe(201);
  await expectDone(() => s.send(write, key, PROGRAM), true);
});

it("an adopted request is not done again after the guard was turned off", async () => {
  const own = new Scene(await startMemoryNode({ keys }));
  onTestFinished(() => own.node.close());
  await own.must("PUT /api/admin/guards", { secondPerson: ["bankroll"], reason });
  const write: Write = ["POST /api/games", { question: "A gift?", outcomes: ["Yes", "No"], odds: [3, 3] }];
  const key = freshKey();
  await own.send(write, key, PROGRAM);
  const adopted = await own.send(write, freshKey(), { as: "eve", role: "admin" });
  expect((await own.approve(write, adopted)).status).toBe(201);
  await own.must("PUT /api/admin/guards", { secondPerson: [], reason });
  const { games } = own.book.totals();
  expectProblem(await own.send(write, key, PROGRAM), 409, "already_done");
  expect(own.book.totals().games).toBe(games);
});
