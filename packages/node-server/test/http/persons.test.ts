// @module-tag feature
// Who may link accounts, set a break and lift one.
import { hash } from "node:crypto";
import { readApproval } from "@quorumbook/client";
import { AUTH_SERVER } from "@quorumbook/server-kit";
import { expect, it, onTestFinished } from "vitest";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { expectProblem, startMemoryNode } from "../support/memory-node.ts";

const DAY = 24 * HOUR;
const KEY = `qbk_${"7".repeat(43)}`;
const reason = "A test";
const NO_LIMITS = { deposit: {}, stake: {}, loss: {} };
const support = { as: "sue", role: "support" } as const;

async function open() {
  const node = await startMemoryNode({
    secondPerson: ["settle", "void"],
    rules: { linkAccounts: true, confirmLoosening: true, promptLimits: true },
    keys: [
      {
        id: 1,
        scope: "breaks",
        keyHash: hash("sha256", KEY),
        userId: "admin",
        role: "admin",
        expiresAt: 9e12,
      },
    ],
  });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const deposit = async (as: string) => (await node.post("/api/deposits", { amount: 100 }, { as })).body;
  const link = (as: string) =>
    node.post("/api/admin/users/ann/link", { otherId: "twin", by: "address", reason }, { ...support, as });
  const together = async (path: string, body: object) => {
    const asked = await day.admin("POST", path, body);
    expectProblem(asked, 403, "second_person_required");
    const approval = String(asked.body["approval"]);
    expect(readApproval(approval)?.why?.split(". ")).toHaveLength(1);
    return await node.post(path, body, { as: "bob", role: "admin", headers: { "book-approval": approval } });
  };
  return { node, day, deposit, link, together };
}

it("auth-server links an account before its first request, and two admins part it for good", async () => {
  const { node, day, deposit, link, together } = await open();
  await node.call("PUT", "/api/limits", { as: "ann", body: { ...NO_LIMITS, excludedUntil: day.time(DAY) } });
  expectProblem(await link("sue"), 404, "not_found");
  expect((await link(AUTH_SERVER)).body).toMatchObject({ accounts: ["twin"], breaks: [{ by: "own" }] });
  expect(await deposit("twin")).toMatchObject({ code: "excluded" });
  expectProblem(await node.get("/api/admin/users/ann/person", { as: "twin" }), 403, "forbidden");

  expect((await together("/api/admin/users/twin/unlink", { reason })).body).toEqual({
    accounts: [],
    breaks: [],
  });
  await link(AUTH_SERVER);
  expect([(await deposit("twin"))["code"], (await deposit("ann"))["code"]]).toEqual([undefined, "excluded"]);
  expect((await link("sue")).body).toMatchObject({ accounts: ["twin"] });
});

it("support and a register's key set breaks, which only two admins lift", async () => {
  const { node, day, deposit, together } = await open();
  await deposit("ann");
  const [path, until] = ["/api/admin/users/ann", day.time(DAY)];
  const byKey = { headers: { authorization: `Bearer ${KEY}` } };
  await node.post(`${path}/break`, { until, reason }, support);
  expect((await node.post(`${path}/break`, { until, reason }, byKey)).body).toMatchObject({
    breaks: ["staff", "register"].map((by) => ({ by, until })),
    netDeposits: { amount: 100 },
  });
  expectProblem(await node.get(path, byKey), 403, "forbidden");
  for (const by of ["staff", "register"]) {
    expect(await deposit("ann")).toMatchObject({ code: "excluded", excludedUntil: until });
    for (const alone of [support, byKey])
      expectProblem(await node.post(`${path}/lift-break`, { by, until, reason }, alone), 403, "forbidden");
    expect((await together(`${path}/lift-break`, { by, until, reason })).status).toBe(200);
  }
  expect(await deposit("ann")).toHaveProperty("balance");
});

it("one admin can turn the linking of accounts on, but not off", async () => {
  const { day } = await open();
  const change = (linkAccounts: boolean) => day.admin("PUT", "/api/admin/rules", { linkAccounts, reason });
  expectProblem(await change(false), 403, "second_person_required");
  expect((await change(true)).status).toBe(200);
});

it("a customer reads what waits for their word, and gives it", async () => {
  const { node, day, deposit } = await open();
  const as = "ann";
  expect((await node.get("/api/limits", { as })).body).toMatchObject({ prompt: "firstLimit" });
  const body = { ...NO_LIMITS, deposit: { day: 1 }, excludedUntil: day.time(181 * DAY) };
  await node.call("PUT", "/api/limits", { as, body });
  await node.call("PUT", "/api/limits", { as, body: NO_LIMITS });
  await day.pass(182 * DAY);
  expect((await node.get("/api/limits", { as })).body).toMatchObject({
    ...body,
    waitsForReturn: true,
    pending: { needsConfirmation: true },
  });
  expect(await deposit(as)).toMatchObject({ code: "excluded", detail: expect.stringContaining("confirms") });
  await node.post("/api/limits/confirm", { what: "return" }, { as });
  expect(await deposit(as)).toMatchObject({ code: "limit_reached" });
  expect((await node.post("/api/limits/confirm", { what: "limits" }, { as })).body).toMatchObject({
    deposit: {},
  });
  expect(await deposit(as)).toHaveProperty("balance");
});
