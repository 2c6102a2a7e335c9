import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { sql } from "kysely";
import { expect, onTestFinished, test } from "vitest";
import {
  createAuthServer,
  openDatabase,
  readConfig,
  ROUTE_LIST,
  setDisabled,
  SiteEndedError,
} from "../../src/index.ts";

const [OLD, NEW] = ["a".repeat(16), "b".repeat(16)];
const ann = { username: "ann", password: "a long enough password" };

async function start(dataDir: string) {
  const config = readConfig({ QUORUMBOOK_AUTH_PORT: "0", QUORUMBOOK_AUTH_DATA: dataDir });
  const server = await createAuthServer({ config, logger: false, onFatal: () => undefined });
  onTestFinished(() => server.close());
  const send = (method: string, url: string, payload: object = {}) =>
    server.app.inject({ method: method as "POST", url, payload });
  const report = (bookId: string, hasEnded: boolean) => send("POST", "/internal/book", { bookId, hasEnded });
  const register = async (username: string) =>
    (await send("POST", "/api/auth/register", { ...ann, username })).statusCode;
  return { config, send, report, register };
}

async function endedSite() {
  const dataDir = await mkdtemp(join(tmpdir(), "quorumbook-ended-"));
  onTestFinished(() => rm(dataDir, { recursive: true, force: true }));
  const site = await start(dataDir);
  await site.send("POST", "/internal/book", { bookId: OLD, customers: [] });
  expect(await site.register("ann")).toBe(201);
  await site.report(OLD, true);
  return { ...site, dataDir };
}

test("an ended site refuses every write but the ways of signing in and out, also after a restart", async () => {
  const { send } = await start((await endedSite()).dataDir);
  const served = [];
  for (const name of Object.values(ROUTE_LIST).flatMap((routes) => Object.keys(routes))) {
    const [method = "", path = ""] = name.split(" ");
    // This server has no OpenID provider, and so none of those routes.
    if (method === "GET" || path.includes("/oidc/")) continue;
    if (!(await send(method, path.replace(":id", "1"))).body.includes("book_ended"))
      served.push(path.slice(10));
  }
  expect(served.toSorted()).toEqual([
    "invitations/check",
    "login",
    "logout",
    "refresh",
    "terminal/claim",
    "terminal/confirm",
  ]);
  expect((await send("POST", "/api/auth/login", ann)).statusCode).toBe(200);
});

test("its database refuses a change from anywhere, also to a table that it does not know", async () => {
  const { config } = await endedSite();
  await expect(setDisabled(config, "ann", true)).rejects.toThrow(SiteEndedError);
  const database = await openDatabase(config);
  onTestFinished(() => database.close());
  const { queries } = database;
  for (const write of [
    () => queries.updateTable("users").set({ email: "ann@example.org" }).execute(),
    () => queries.deleteFrom("passkeys").execute(),
    () =>
      queries
        .insertInto("later" as "site")
        .values({ field: "a", content: "b" })
        .execute(),
    () => sql`update users set disabled = 1`.execute(queries),
  ])
    await expect(write()).rejects.toThrow(SiteEndedError);
});

test("the accounts take changes again once the successor's nodes report to the same server", async () => {
  const { report, register } = await endedSite();
  expect(await register("bob")).toBe(503);
  await report(NEW, false);
  expect(await register("bob")).toBe(201);
});
