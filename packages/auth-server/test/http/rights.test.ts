// @module-tag feature
// What the server says that a role may do is what it lets that role do.
import { expect, it } from "vitest";
import { ROUTE_LIST } from "../../src/route-list.ts";
import type { Route } from "../../src/contract/route.ts";
import { ROLES } from "../../src/contract/user.ts";
import { testServer } from "../fixtures.ts";

const NAMES = ROUTE_LIST.flatMap((routes) => Object.entries<Route>(routes))
  .filter(([name, { access }]) => access !== "anyone" && !name.includes("/oidc/"))
  .map(([name]) => name);

it("with two admins required, each role is refused exactly the routes that its rights lack", async () => {
  const server = await testServer({ adminsMayPromote: false, paymentsNeedTwo: true });
  for (const role of ROLES) {
    const { bearer: headers } = await server.join(`the-${role}`, role);
    const rights = (await server.get("/api/auth/me/rights", { headers })).json();
    expect(rights).toMatchObject({ serverRoles: ["cashier", "trader", "admin"], serverScopes: ["cashier"] });
    const statuses: Record<string, number> = {};
    for (const name of NAMES) {
      const [method = "", path = ""] = name.split(" ");
      // The unknown parameter stops a request after the check of its role, and before its handler.
      const url = `${path.replaceAll(/:\w+/g, "1")}?unknown=1`;
      statuses[name] = (await server.app.inject({ method: method as "GET", url, headers })).statusCode;
    }
    expect(statuses, role).toEqual(
      Object.fromEntries(NAMES.map((name) => [name, rights.routes.includes(name) ? 400 : 403])),
    );
    expect(rights.routes.includes("GET /api/auth/users"), role).toBe(
      ["support", "cashier", "admin"].includes(role),
    );
    expect(rights.routes).not.toContain("POST /api/auth/users/:id/reset-link");
  }
});

it("a cashier is stored as support for the release before, and is a cashier here", async () => {
  const server = await testServer();
  const { bearer: headers } = await server.join("cass", "cashier");
  const row = await server.database.queries.selectFrom("users").select("role").executeTakeFirst();
  expect(row).toEqual({ role: "support" });
  expect((await server.get("/api/auth/me", { headers })).json().role).toBe("cashier");
});
