// @module-tag feature
import { FIRST_CASHIER } from "@quorumbook/test-support";
import { afterAll, expect, it } from "vitest";
import type { Route } from "../../src/contract/route.ts";
import { ROUTE_LIST } from "../../src/features/route-list.ts";
import { ROLES } from "../../src/security/roles.ts";
import { startMemoryNode } from "../support/memory-node.ts";
import { withoutChecks } from "../support/without-checks.ts";

const node = await startMemoryNode({ secondPerson: ["settle"] });
afterAll(() => node.close());

/** The routes that refuse a guest and let the role past the check of its rights. */
async function routesOf(role: string): Promise<string[]> {
  const paths = (await node.get("/api/openapi.json")).body["paths"] as Record<string, object>;
  const open: string[] = [];
  for (const [path, methods] of Object.entries(paths)) {
    for (const method of Object.keys(methods).map((name) => name.toUpperCase())) {
      const url = path.replaceAll(/\{\w+\}/g, "99");
      if ((await node.call(method, url)).status !== 401) continue;
      if ((await node.call(method, url, { as: role, role })).body["code"] !== "forbidden")
        open.push(`${method} ${path}`);
    }
  }
  return open;
}

it("support writes only what protects a customer, and of the admins' routes reads only customers", async () => {
  const routes = await routesOf("support");
  expect(routes).toContain("GET /api/admin/users/{id}/transactions");
  expect(
    routes.filter((route) =>
      /^(?!GET)|\/api\/cluster|\/api\/admin\/(?!users|customers|bets|bulletin|multiples|payments|search|reports|stops|emergency-stop)/.test(
        route,
      ),
    ),
  ).toEqual([
    "POST /api/admin/users/{id}/break",
    "POST /api/admin/users/{id}/link",
    "POST /api/requests/{key}/give-up",
    "POST /api/admin/users/{id}/multiples/preview",
    "POST /api/admin/users/{id}/caps",
  ]);
});

it("a trader writes only matches, prices and results, and reads no customer", async () => {
  const routes = await routesOf("trader");
  expect(routes).toEqual(
    expect.arrayContaining(["POST /api/fixtures", "PUT /api/prices", "POST /api/fixtures/{id}/facts"]),
  );
  expect(
    routes.filter((route) =>
      /void-bets|users|cluster|^(?!GET)(?!.*\/(?:games|fixtures|facts|teams|competitions|ratings|prices|model|feeds|inbox|approvals\/preview|emergency-stop|requests))/.test(
        route,
      ),
    ),
  ).toEqual([]);
});

it("a cashier writes only payments, and reads no bet and no figure of the house", async () => {
  const routes = await routesOf("cashier");
  expect(
    routes.filter(
      (route) =>
        /^(?!GET).*(?:payments|users)|bankroll|rules|bets|cluster|admin\/book/.test(route) &&
        !route.startsWith("GET /api/bets"),
    ),
  ).toEqual([
    "POST /api/admin/payments",
    "POST /api/admin/payments/{id}/confirm",
    "POST /api/admin/payments/{id}/fail",
    "POST /api/admin/payments/{id}/claim",
    "POST /api/admin/payments/reconcile",
    "POST /api/admin/payments/{id}/decide-failure",
  ]);
});

it.each(ROLES)("the rights of the role %s name exactly the routes that it is not refused", async (role) => {
  const listed = (await node.get("/api/rights", { as: role, role })).body["routes"] as string[];
  const open = ROUTE_LIST.flatMap((routes) => Object.entries<Route>(routes)).flatMap(([name, { access }]) =>
    access === "anyone" ? name : [],
  );
  const guarded = listed
    .filter((name) => !open.includes(name))
    .map((name) => name.replaceAll(/:(\w+)/g, "{$1}"));
  expect(guarded.toSorted()).toEqual((await routesOf(role)).toSorted());
});

it("the rights name the routes that always need a second admin", async () => {
  const { body } = await node.get("/api/rights", { as: "cass", role: "cashier" });
  expect(body["needApproval"]).toContain("POST /api/admin/payments/:id/confirm");
  const { body: ofAdmin } = await node.get("/api/rights", { as: "admin" });
  expect(ofAdmin["needApproval"]).not.toContain("POST /api/admin/payments/:id/confirm");
  expect(ofAdmin["needApproval"]).not.toContain("PUT /api/admin/rules");
});

it("an admin approves each write of a cashier, also where their own would need nobody", async () => {
  withoutChecks();
  const cass = { as: "cass", role: "cashier" };
  await node.get("/api/balance", { as: "ann" });
  await node.call("PUT", "/api/admin/rules", { as: "admin", body: { ...FIRST_CASHIER, reason: "r" } });
  const payment = { userId: "ann", kind: "deposit", amount: 700, reference: "till 1" };
  const asked = await node.post("/api/admin/payments", payment, cass);
  expect(asked.body["code"]).toBe("second_person_required");
  const headers = { "book-approval": String(asked.body["approval"]) };
  const approve = async (who: object) =>
    (await node.post("/api/admin/payments", payment, { ...who, headers })).status;
  expect([
    await approve(cass),
    await approve({ ...cass, as: "carl" }),
    await approve({ as: "admin" }),
  ]).toEqual([403, 403, 201]);
  expect(
    (await node.post("/api/admin/payments", { ...payment, reference: "till 2" }, { as: "admin" })).status,
  ).toBe(201);
  for (const [action, body] of Object.entries({
    claim: {},
    confirm: { reference: "x" },
    fail: { reason: "r", returned: true },
  }))
    expect((await node.post(`/api/admin/payments/1/${action}`, body, cass)).body["code"]).toBe(
      "second_person_required",
    );
});

it("staff do not bet, even with a token that the node has seen before", async () => {
  const bet = { gameId: await node.openGame(), outcome: "opt1", stake: 100, odds: 1.01, accept: "any" };
  for (const role of ["trader", "support", "cashier", "trader"])
    expect((await node.post("/api/bets", bet, { as: role, role })).body).toMatchObject({
      code: "forbidden",
      role,
    });
});

it("a trader asks for an approval, and gives none", async () => {
  const url = `/api/games/${await node.openGame()}/settle`;
  const asked = await node.post(url, { winner: "opt1" }, { as: "tom", role: "trader" });
  const headers = { "book-approval": String(asked.body["approval"]) };
  expect(
    (await node.post(url, { winner: "opt1" }, { as: "tim", role: "trader", headers })).body["code"],
  ).toBe("forbidden");
});
