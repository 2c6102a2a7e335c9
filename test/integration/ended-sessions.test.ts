// A token ends with its session, on every route of both servers. The routes come from the servers' OpenAPI documents,
// so new ones are covered too.
import { generateKeyPairSync } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import {
  type AuthServer,
  createAdmin,
  createAuthServer,
  readConfig,
  replaceKeysNow,
} from "@quorumbook/auth-server";
import { type KeyScope, QuorumbookClient, readApproval } from "@quorumbook/client";
import { createGameNode, type GameNode, type GameNodeOptions, MemoryLog } from "@quorumbook/node-server";
import { assertNo, testFetch, waitFor } from "@quorumbook/test-support";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { Socket } from "./acceptance/support/socket.ts";
import { onFatal } from "./support/on-fatal.ts";

const ADMIN = { username: "boss", password: "a-long-enough-secret" };
const TIMEOUT_MS = 5_000;

const nothing = (): void => undefined;
const silent = {
  level: "silent",
  fatal: nothing,
  error: nothing,
  warn: nothing,
  info: nothing,
  debug: nothing,
  trace: nothing,
  silent: nothing,
  child: () => silent,
} as GameNodeOptions<MemoryLog>["logger"];

let folder: string;
let auth: AuthServer;
let node: GameNode;
let authUrl: string;
let nodePort: number;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "quorumbook-sessions-"));
  const config = readConfig({
    QUORUMBOOK_AUTH_DATA: folder,
    QUORUMBOOK_AUTH_PORT: "0",
    QUORUMBOOK_ADMIN: `${ADMIN.username}:${ADMIN.password}`,
    QUORUMBOOK_RATE_LIMIT: "0",
  });
  auth = await createAuthServer({ config, logger: false, onFatal });
  authUrl = await auth.app.listen({ host: "127.0.0.1", port: 0 });
  node = await createGameNode({
    openLog: async (machine) => new MemoryLog(machine, Date.now),
    peerUrls: new Map(),
    jwksUrl: new URL("/api/auth/.well-known/jwks.json", authUrl),
    revocationsUrl: new URL("/internal/revocations", authUrl),
    issuer: config.issuer,
    audience: config.audience,
    bankroll: 100_000_000,
    clusterId: "sessions",
    receiptKey: generateKeyPairSync("ed25519").privateKey,
    rateLimit: 0,
    logger: silent,
    onFatal,
  });
  nodePort = await node.listen("127.0.0.1", 0);
});

afterAll(async () => {
  await node.close();
  await auth.close();
  await rm(folder, { recursive: true });
});

interface Route {
  readonly method: string;
  readonly url: string;
}

interface OpenApi {
  readonly paths: Readonly<Record<string, Readonly<Record<string, { security?: readonly object[] }>>>>;
}

/** All routes that need an access token, with a nonexistent id for each parameter. */
async function routesOf(server: string, page: string): Promise<readonly Route[]> {
  const { paths } = (await (await testFetch(server + page)).json()) as OpenApi;
  return Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries(methods)
      .filter(([, { security = [] }]) => security.some((way) => "token" in way || "accessToken" in way))
      // An empty way means that the token is optional.
      .filter(([, { security = [] }]) => security.every((way) => Object.keys(way).length > 0))
      .map(([method]) => ({
        method: method.toUpperCase(),
        url: server + path.replaceAll(/\{\w+\}/g, "987654"),
      })),
  );
}

async function allRoutes(): Promise<readonly Route[]> {
  const nodeUrl = `http://127.0.0.1:${nodePort}`;
  const ofAuth = await routesOf(authUrl, "/api/auth/openapi.json");
  const ofNode = await routesOf(nodeUrl, "/api/openapi.json");
  expect(ofAuth.length).toBeGreaterThan(6);
  expect(ofNode.length).toBeGreaterThan(30);
  return [...ofAuth, ...ofNode];
}

interface Entered {
  readonly user: { readonly id: string };
  readonly accessToken: string;
}

async function logIn(username = ADMIN.username): Promise<string> {
  const answer = await post("/api/auth/login", { ...ADMIN, username });
  return ((await answer.json()) as Entered).accessToken;
}

interface Victim {
  readonly id: string;
  readonly token: string;
}

/** Another admin, who may call every route. */
async function newAdmin(username: string): Promise<Victim> {
  await createAdmin({ dataDir: folder, databaseUrl: undefined }, username, ADMIN.password);
  const { user, accessToken } = (await (
    await post("/api/auth/login", { ...ADMIN, username })
  ).json()) as Entered;
  return { id: user.id, token: accessToken };
}

function post(
  path: string,
  body: object,
  token?: string,
  method: "POST" | "PUT" | "PATCH" = "POST",
): Promise<Response> {
  const headers = {
    "content-type": "application/json",
    ...(token !== undefined && { authorization: `Bearer ${token}` }),
  };
  return testFetch(authUrl + path, { method, headers, body: JSON.stringify(body) });
}

/** Each route's status for this token. The body is invalid for every route. */
async function statusesFor(token: string, routes: readonly Route[]): Promise<ReadonlyMap<string, number>> {
  const statuses = new Map<string, number>();
  for (const { method, url } of routes) {
    const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
    const body = method === "GET" ? {} : { body: '{"colour":"blue"}' };
    const answer = await testFetch(url, { method, headers, ...body });
    await answer.arrayBuffer();
    statuses.set(`${method} ${new URL(url).pathname}`, answer.status);
  }
  return statuses;
}

/** The routes that have let the caller in, if only to refuse the body or the id. */
function admittedBy(statuses: ReadonlyMap<string, number>): string[] {
  return [...statuses]
    .filter(([, status]) => status < 500 && ![401, 403, 408, 429].includes(status))
    .map(([route]) => route);
}

async function expectRefusedBy(routes: readonly Route[], token: string): Promise<void> {
  const statuses = await statusesFor(token, routes);
  assertNo("wrongly granted access", () => expect(admittedBy(statuses)).toEqual([]));
  for (const [route, status] of statuses) expect(status, route).toBe(401);
}

/** Waits until the node answers the token with this status. @throws after five seconds */
async function untilAnswered(token: string, status: 200 | 401): Promise<void> {
  const from = performance.now();
  const balance = async () => {
    const headers = { authorization: `Bearer ${token}` };
    return (await testFetch(`http://127.0.0.1:${nodePort}/api/balance`, { headers })).status;
  };
  await waitFor(async () => (await balance()) === status);
  expect(performance.now() - from).toBeLessThan(TIMEOUT_MS);
}

describe("a program that stays logged in", () => {
  it("has one session, however often it gets a new token, and can end it", async () => {
    const client = new QuorumbookClient({ url: authUrl });
    expect(await client.register("robot", ADMIN.password)).toBeNull();
    const first = (await client.session.token()) ?? "";
    expect(await client.session.renew(first)).toBe(true);
    const sessions = await client.commands.sessions();
    if (!sessions.ok) throw new Error(sessions.problem.detail);
    expect(sessions.value.items).toMatchObject([{ device: "node", isThisOne: true }]);
    const id = sessions.value.items[0]?.id ?? "";
    expect((await client.commands.endSession(id)).ok).toBe(true);
    // The next request finds the token refused, and logs in again.
    const next = await client.commands.sessions();
    expect(next.ok && next.value.items).toMatchObject([{ isThisOne: true }]);
    expect(next.ok && next.value.items[0]?.id).not.toBe(id);
  });
});

describe("a token signed by a revoked key", () => {
  it("is refused by every route of both servers within five seconds, and its stream ends", async () => {
    const token = await logIn();
    const socket = await Socket.open(nodePort);
    socket.send({ type: "authenticate", token });
    await socket.next("authenticated");
    await replaceKeysNow({ dataDir: folder });
    await untilAnswered(token, 401);
    await expectRefusedBy(await allRoutes(), token);
    await socket.next("authExpired");
    await socket[Symbol.asyncDispose]();
    // A token signed by the new key is accepted.
    await untilAnswered(await logIn(), 200);
  });
});

describe("a token whose session has ended", () => {
  const passwords = { currentPassword: ADMIN.password, newPassword: "another-long-secret" };
  const ways: Record<string, (victim: Victim) => Promise<Response>> = {
    "log out everywhere": ({ token }) => post("/api/auth/logout-all", {}, token),
    "a new password": ({ token }) => post("/api/auth/password", passwords, token, "PUT"),
    "a new role": async ({ id }) =>
      await post(`/api/auth/users/${id}`, { role: "operator" }, await logIn(), "PATCH"),
    "a disabled account": async ({ id }) =>
      await post(`/api/auth/users/${id}`, { disabled: true }, await logIn(), "PATCH"),
  };

  it.each(Object.entries(ways))(
    "is refused by every route of both servers within five seconds: %s",
    async (way, end) => {
      const routes = await allRoutes();
      const victim = await newAdmin(way.replaceAll(" ", "-"));
      const { token } = victim;
      for (const [route, status] of await statusesFor(token, routes)) expect(status, route).not.toBe(401);
      const socket = await Socket.open(nodePort);
      socket.send({ type: "authenticate", token });
      await socket.next("authenticated");

      expect((await end(victim)).ok).toBe(true);
      await untilAnswered(token, 401);
      await expectRefusedBy(routes, token);
      // Its personal stream has ended, and no other begins.
      await socket.next("authExpired");
      expect(await socket.refusalOf({ type: "authenticate", token })).toMatchObject({
        code: "unauthenticated",
      });
      await socket[Symbol.asyncDispose]();
    },
  );
});

/** The requests of a client that sends this token or key to the node, or to auth-server. */
function commandsWith(key: string, url = `http://127.0.0.1:${nodePort}`) {
  return new QuorumbookClient({ url, key }).commands;
}

async function createKey(scope: KeyScope) {
  const admin = commandsWith(await logIn(), authUrl);
  const created = await admin.createKey({ name: "A program", scope });
  if (!created.ok) throw new Error(created.problem.detail);
  return { ...created.value, admin };
}

/** This comes late, because afterwards no admin can promote, demote or disable another. */
async function requireTwoAdmins(): Promise<void> {
  const body = { secondPerson: ["bankroll" as const, "settle" as const], reason: "A test" };
  expect(await commandsWith(await logIn()).call("PUT /api/admin/guards", { body })).toMatchObject({
    ok: true,
  });
}

describe("the key of a program", () => {
  beforeAll(requireTwoAdmins);

  it.each<[KeyScope, RegExp]>([
    [
      "prices",
      /^(?!GET|\w+ \/api\/auth\/).*\/(prices|suspend|resume|emergency-stop(\/end)?|live|model|give-up)$|^GET \/api\/admin\/stops$/,
    ],
    ["results", /^POST .*\/(close|settle|facts|give-up)(\/preview)?$/],
    [
      "bets",
      // The key is an admin's, and staff place no bets on a book that needs two admins.
      /^GET \/api\/(account$|balance|transactions|limits|payments|results|table|allowance|bets|multiples|seasons|round|points|overdue-results|standings|members|visit|requests)|api\/(multiples\/preview|caps)|\/(picks?|joker|give-up)$/,
    ],
    ["read", /^GET \/api\/(?!auth|site\/|cluster\/(backup|archive))/],
  ])("with the scope %s opens its routes and no others", async (scope, allowed) => {
    const statuses = await statusesFor((await createKey(scope)).key, await allRoutes());
    assertNo("wrongly granted access", () =>
      expect(admittedBy(statuses).filter((route) => !allowed.test(route))).toEqual([]),
    );
    const open = [...statuses]
      .filter(([, status]) => status !== 401 && status !== 403)
      .map(([route]) => route);
    expect(open, "see the scopes in the routes' contracts").toEqual(
      [...statuses.keys()].filter((route) => allowed.test(route)),
    );
  });

  it("keeps to its scope on the fast paths of a bet, is counted, and stops working when it is ended", async () => {
    const { key, id, admin } = await createKey("read");
    const bet = { gameId: 1, outcome: "opt1", stake: 100, odds: 1.5 };
    await using socket = await Socket.open(nodePort);
    await socket.ask({ type: "authenticate", token: key }, "authenticated");
    const bySocket = await socket.refusalOf({ type: "placeBet", requestId: "by-socket", ...bet });
    expect((await commandsWith(key).balance()).ok).toBe(true);
    const overRest = await commandsWith(key).placeBet(bet, "over-rest");
    // The game does not exist, which only a bet that has reached the book can find out.
    assertNo("wrongly granted access", () =>
      expect(JSON.stringify([bySocket, overRest])).not.toContain("game_not_found"),
    );
    expect(bySocket).toMatchObject({ type: "betRejected", code: "forbidden" });
    expect(overRest).toMatchObject({ problem: { code: "forbidden" } });
    await expect.poll(() => admin.keys()).toHaveProperty("value.items.0.uses", 4);
    await admin.endKey(id);
    await untilAnswered(key, 401);
    await socket.next("authExpired");
  });

  it.each(["prices", "bets"] as const)("with the scope %s cannot watch the bets of others", async (scope) => {
    await using socket = await Socket.open(nodePort);
    socket.send({ type: "authenticate", token: (await createKey(scope)).key });
    socket.send({ type: "watch", bets: {} });
    const answer = await socket.next(
      ({ type, detail }) => type === "watching" || String(detail).includes("watch"),
    );
    assertNo("wrongly granted access", () => expect(answer.type).not.toBe("watching"));
    expect(answer).toMatchObject({ code: "forbidden" });
  });
});

it("the audit log shows who approved, exported, copied the book or was refused at a node", async () => {
  await requireTwoAdmins();
  const { id, token } = await newAdmin("second");
  const url = `http://127.0.0.1:${nodePort}`;
  const first = new QuorumbookClient({ url, key: await logIn() });
  const body = { amount: 100, reason: "Für das Derby" };
  const asked = await first.http.post("/api/admin/bankroll", { body, key: "more-money" });
  assertNo("wrongly granted access", () => expect(asked.ok).toBe(false));
  const approval = asked.ok ? "" : String(asked.problem.facts["approval"]);
  expect(readApproval(approval)).toMatchObject({ by: expect.stringMatching(/^\d+$/), body });
  expect(await commandsWith(token).approve(approval)).toMatchObject({ ok: true });

  const routes = ["cluster/backup", "admin/audit", "admin/audit"].map((path) => ({
    method: "GET",
    url: `${url}/api/${path}`,
  }));
  await statusesFor(token, routes);
  const accounts = commandsWith(token, authUrl);
  const created = await accounts.createKey({ name: "Reader", scope: "read" });
  await statusesFor(created.ok ? created.value.key : "", routes);
  const entries = async () => {
    const page = await accounts.accountAudit(null, id);
    const items = page.ok ? page.value.items.filter(({ after }) => after?.includes("/api/") === true) : [];
    return items.map(({ action, after, address }) => `${action} ${after} ${address}`).toSorted();
  };
  await expect
    .poll(entries)
    .toEqual([
      "approved POST /api/admin/bankroll 127.0.0.1",
      "backup_downloaded GET /api/cluster/backup 127.0.0.1",
      "book_exported GET /api/admin/audit 127.0.0.1",
      "refused GET /api/cluster/backup 127.0.0.1",
    ]);
});
