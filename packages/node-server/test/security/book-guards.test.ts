// @module-tag feature
// The book keeps the guards, so they hold at a node whose own settings have none.
import { expect, it, onTestFinished, vi } from "vitest";
import { judgeGuards } from "../../src/features/guards/judge-guards.ts";
import { type GuardSettings, NodeGuards } from "../../src/features/guards/node-guards.ts";
import { GUARDS_PATH } from "../../src/outage/brake-file.ts";
import { type Call, expectProblem, type MemoryNodeOptions, startMemoryNode } from "../support/memory-node.ts";
import { withoutChecks } from "../support/without-checks.ts";

const reason = "A test";
const ANN = { as: "admin" };
const STRICT = { secondPerson: ["settle", "bankroll"], staffPasskeys: true, saleGainMax: 500 } as const;

async function start(options: MemoryNodeOptions = {}) {
  const node = await startMemoryNode(options);
  onTestFinished(() => node.close());
  await node.get("/api/balance", ANN);
  const { services } = node.node;
  return {
    node,
    services,
    /** Another node of the same book starts with these settings. */
    startOther: (settings: GuardSettings) => new NodeGuards(settings, services).job.run(),
    guards: async () => (await node.get("/api/admin/guards", ANN)).body,
    put: (change: object, call: Call = ANN) =>
      node.call("PUT", "/api/admin/guards", { ...call, body: { ...change, reason } }),
    here: (change: object, key = services.brakeKey) =>
      node.post(GUARDS_PATH, { ...change, reason }, { headers: { authorization: `Bearer ${key}` } }),
    addMoney: () => node.post("/api/admin/bankroll", { amount: 500, reason }, ANN),
  };
}

it("the strictest value of each guard holds, and a node with nothing stricter logs nothing", async () => {
  const { node, services, startOther, guards, addMoney } = await start();
  expect((await addMoney()).status).toBe(200);
  await startOther({ secondPerson: ["bankroll"], saleGainMax: 501, staffPasskeys: true });
  await startOther({ secondPerson: ["payments", "settle"], saleGainMax: 500 });
  const { index } = services.machine.book;
  await startOther({ secondPerson: ["payments"], saleGainMax: 501 });
  await startOther({});
  expect([await guards(), services.machine.book.index]).toEqual([STRICT, index]);
  expectProblem(await addMoney(), 403, "second_person_required");
  expect((await node.get("/api/admin/audit", ANN)).text).toContain("has QUORUMBOOK_SECOND_PERSON and");
});

it("one admin tightens a guard, and only two weaken it", async () => {
  const { guards, put } = await start();
  expect((await put(STRICT)).body).toEqual(STRICT);
  for (const [change, why] of [
    [{ secondPerson: ["settle", "void", "payments"] }, "enough for: bankroll."],
    [{ staffPasskeys: false }, "no passkey"],
    [{ saleGainMax: 501 }, "gain more"],
    [{ saleGainMax: null }, "gain more"],
    [{ saleGainMax: 0 }, "gain more"],
    [{ secondPerson: [] }, "enough for: settle, void, payments."],
  ] as const) {
    const before = await guards();
    const asked = await put(change);
    expectProblem(asked, 403, "second_person_required");
    expect(asked.body["detail"]).toContain(why);
    const headers = { "book-approval": String(asked.body["approval"]) };
    expectProblem(await put(change, { ...ANN, headers }), 403, "forbidden");
    expect(await guards()).toEqual(before);
    expect((await put(change, { as: "bob", role: "admin", headers })).body).toEqual({ ...before, ...change });
  }
  await put({ secondPerson: ["payments"] });
  expect((await put({ secondPerson: ["bankroll"] })).body).toMatchObject({ secondPerson: ["bankroll"] });
});

it("a token that staff got without a passkey ends when the book asks for one, and cannot turn that off", async () => {
  const { node, services, startOther, put } = await start();
  const token = await node.issuer.token("admin", "admin", { unproved: true });
  const byPassword = { headers: { authorization: `Bearer ${token}` } };
  expect((await put({ staffPasskeys: true }, byPassword)).status).toBe(200);
  expectProblem(await node.get("/api/admin/book", byPassword), 401, "unauthenticated");
  expectProblem(await put({ staffPasskeys: false }, byPassword), 401, "unauthenticated");
  expect((await put({ staffPasskeys: false })).body).toMatchObject({ staffPasskeys: false });
  vi.spyOn(services.gateway, "barrier").mockImplementationOnce(() => startOther({ staffPasskeys: true }));
  expectProblem(await put({ staffPasskeys: false }, byPassword), 401, "unauthenticated");
});

it("a node that lags lets no admin past a guard that it has not applied yet", async () => {
  const { node, services, startOther, put, addMoney } = await start();
  const barrier = vi.spyOn(services.gateway, "barrier");
  barrier.mockImplementationOnce(() => startOther({ secondPerson: ["void"] }));
  expect((await put({ secondPerson: [] })).body).toMatchObject({ secondPerson: ["void"] });
  const replaying = { ...node.log.status(), ready: false };
  const status = vi.spyOn(node.log, "status").mockReturnValue(replaying);
  barrier.mockImplementationOnce(async () => {
    status.mockRestore();
    await startOther(STRICT);
  });
  expectProblem(await addMoney(), 403, "second_person_required");
  barrier.mockImplementationOnce(() => startOther({ saleGainMax: 7 }));
  const headers = { authorization: `Bearer ${services.brakeKey}` };
  expect((await node.get(GUARDS_PATH, { headers })).body).toMatchObject({ saleGainMax: 7 });
});

it("a command on the server weakens a guard alone, but not below the node's settings", async () => {
  const { node, services, startOther, here, guards, put } = await start({ secondPerson: ["settle"] });
  await startOther(STRICT);
  expectProblem(
    await here({ staffPasskeys: false }, await node.token("admin", "admin")),
    401,
    "unauthenticated",
  );
  expectProblem(await node.get(GUARDS_PATH, ANN), 401, "unauthenticated");
  expect((await here({ secondPerson: [] })).body["detail"]).toContain("QUORUMBOOK_SECOND_PERSON");
  expectProblem(await here({ secondPerson: ["viod"] }), 400, "invalid_request");
  expect(await guards()).toEqual(STRICT);
  const report = vi.spyOn(services, "reportToAccounts");
  expect((await here({ secondPerson: ["settle"] })).body).toEqual({ ...STRICT, secondPerson: ["settle"] });
  expectProblem(await put({ secondPerson: [] }), 400, "invalid_request");
  withoutChecks();
  const headers = { "book-approval": String((await put({ secondPerson: [] })).body["approval"]) };
  expectProblem(
    await put({ secondPerson: [] }, { as: "bob", role: "admin", headers }),
    400,
    "invalid_request",
  );
  await put({ saleGainMax: 400 });
  expect(report).toHaveBeenCalledTimes(2);
});

it("the check asks for a second admin only while there is none", async () => {
  const { services } = await start({ rules: { payments: "cashier" } });
  const adviceWith = (admins: number) =>
    JSON.stringify(judgeGuards({ ...services, machines: { setup: { admins } } as never }));
  expect(adviceWith(1)).toContain("create-admin NAME, and then run quorumbook guards");
  expect(adviceWith(2)).toContain('"Run quorumbook guards --second-admin all');
});

it("the check warns a book with real money until every action takes two admins", async () => {
  const { node, put } = await start({ rules: { payments: "cashier" } });
  const checked = async () => (await node.get("/api/cluster/check", ANN)).text;
  expect(await checked()).toContain("No second admin is needed for: settle, void, bankroll, payments.");
  await put({ secondPerson: STRICT.secondPerson });
  expect(await checked()).toContain("No second admin is needed for: void.");
  await put({ secondPerson: ["settle", "void", "bankroll"] });
  expect(await checked()).not.toContain("second admin");
});
