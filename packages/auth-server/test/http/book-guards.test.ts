// @module-tag feature
import { decodeJwt } from "jose";
import { expect, it } from "vitest";
import { AccountGuards } from "../../src/guards/account-guards.ts";
import { testServer } from "../fixtures.ts";

const STRICT = { secondPerson: ["bankroll"], staffPasskeys: true, revision: 2 };
const NONE = { secondPerson: [], staffPasskeys: false };

it("a server without the settings enforces the guards that another has heard of", async () => {
  const server = await testServer();
  const { guards } = server.services;
  const { bearer: headers, accessToken } = await server.join("eve", "admin");
  expect(decodeJwt(accessToken)).toMatchObject({ role: "admin", unproved: true });
  expect((await server.get("/api/auth/users", { headers })).statusCode).toBe(200);
  await new AccountGuards(guards.own, server.database).note("book", STRICT);
  await guards.reread();
  expect((await server.get("/api/auth/users", { headers })).statusCode).toBe(403);
  expect((await server.get("/api/auth/me/rights", { headers })).json()).toMatchObject({
    serverRoles: ["cashier", "trader", "admin"],
    serverScopes: ["cashier"],
  });
  expect(decodeJwt((await server.join("bob", "admin")).accessToken)).not.toHaveProperty("unproved");
  expect(JSON.stringify(await server.services.site.read())).not.toContain("bankroll");
});

it.each([
  ["a node that lags", "book", 1, true],
  ["a later change", "book", 3, false],
  ["a restored book", "restored", 0, false],
])("after the report of %s (%s, revision %i), the guards hold: %s", async (_, bookId, revision, holds) => {
  const server = await testServer();
  const { guards } = server.services;
  await server.join("carol");
  await guards.note("book", STRICT);
  const other = new AccountGuards(guards.own, server.database);
  await other.note(bookId, { ...NONE, revision });
  await guards.reread();
  expect([guards.staffPasskeys, other.paymentsNeedTwo]).toEqual([holds, holds]);
});

it("a report leaves an empty database empty, and never weakens the server's own settings", async () => {
  const { services, database } = await testServer({ adminsNeedSecondFactor: true });
  await services.guards.note("book", { ...NONE, secondPerson: ["settle"], revision: 1 });
  await services.guards.note("book", { ...NONE, revision: 1 });
  const { staffPasskeys, adminsMayPromote, paymentsNeedTwo } = services.guards;
  expect([staffPasskeys, adminsMayPromote, paymentsNeedTwo]).toEqual([true, false, false]);
  expect(await database.queries.selectFrom("site").selectAll().execute()).toEqual([]);
});
