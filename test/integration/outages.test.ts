// A game node beside two auth-servers on one database, which fail in turn.
import { generateKeyPairSync } from "node:crypto";
import { existsSync } from "node:fs";
import { copyFile, mkdir, mkdtemp, readFile, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { createAuthServer, makeKey, readConfig, replaceKeysNow } from "@quorumbook/auth-server";
import { createGameNode, type GameNodeOptions, MemoryLog } from "@quorumbook/node-server";
import {
  assertDenied,
  assertNo,
  forgetIndexes,
  freePort,
  testFetch,
  waitFor,
} from "@quorumbook/test-support";
import { runProgram } from "../../packages/system/test/operator/support/run-program.ts";
import { onFatal } from "./support/on-fatal.ts";
import { reportNewBook } from "../../packages/auth-server/test/fixtures.ts";

const PASSWORD = "a fine long password";

/** It stops once, at the latest with the test. */
function stopperOf(close: () => Promise<void>): () => Promise<void> {
  let closing: Promise<void> | undefined;
  const stop = () => (closing ??= close());
  onTestFinished(stop);
  return stop;
}

async function call(url: string, token = "", body?: object, method = body ? "POST" : "GET") {
  const headers = {
    authorization: `Bearer ${token}`,
    "idempotency-key": crypto.randomUUID(),
    ...(body && { "content-type": "application/json" }),
  };
  const answer = await testFetch(url, { method, headers, ...(body && { body: JSON.stringify(body) }) });
  const text = await answer.text();
  const json = answer.headers.get("content-type")?.includes("json") ? JSON.parse(text) : undefined;
  return { status: answer.status, headers: answer.headers, text, json };
}

async function site() {
  const root = await mkdtemp(join(tmpdir(), "quorumbook-outage-"));
  onTestFinished(() => rm(root, { recursive: true }));
  const [dataDir, webRoot] = [join(root, "node1"), join(root, "web")];
  await Promise.all([mkdir(dataDir), mkdir(join(webRoot, "assets"), { recursive: true })]);
  const authUrls = [await freePort(), await freePort()].map((port) => new URL(`http://127.0.0.1:${port}`));
  const config = readConfig({
    QUORUMBOOK_AUTH_DATA: join(root, "auth"),
    QUORUMBOOK_AUTH_PORT: "0",
    QUORUMBOOK_ADMIN: `chief:${PASSWORD}`,
    QUORUMBOOK_KEYS_SECRET: "s".repeat(32),
    QUORUMBOOK_RATE_LIMIT: "0",
  });
  const warnings: unknown[] = [];
  const logger = new Proxy({ level: "silent" } as GameNodeOptions<MemoryLog>["logger"], {
    get: (_, name) =>
      name === "level"
        ? "silent"
        : (said: unknown) => (name === "child" ? logger : name === "warn" && warnings.push(said)),
  });

  async function startAuth(at: number, awaitsBook = false) {
    const server = await createAuthServer({
      config: { ...config, awaitsBook },
      logger: false,
      onFatal,
    });
    if (!awaitsBook) await reportNewBook(server.app);
    const url = await server.app.listen({ host: "127.0.0.1", port: Number(authUrls[at]?.port) });
    const signIn = async (username: string, how = "register"): Promise<string> =>
      (await call(`${url}/api/auth/${how}`, "", { username, password: PASSWORD })).json.accessToken;
    return { url, signIn, stop: stopperOf(() => server.close()) };
  }

  async function startNode() {
    // Each node begins an empty log under the same id.
    forgetIndexes();
    const node = await createGameNode({
      openLog: async (machine) => new MemoryLog(machine, Date.now),
      peerUrls: new Map(),
      jwksUrl: new URL("/api/auth/.well-known/jwks.json", authUrls[0]),
      revocationsUrl: new URL("/internal/revocations", authUrls[0]),
      authUrls,
      issuer: config.issuer,
      audience: config.audience,
      bankroll: 100_000_000,
      clusterId: "outages",
      receiptKey: generateKeyPairSync("ed25519").privateKey,
      rateLimit: 0,
      dataDir,
      webRoot,
      logger,
      onFatal,
    });
    const url = `http://127.0.0.1:${await node.listen("127.0.0.1", 0)}`;
    const stop = stopperOf(() => node.close());
    await waitFor(() => node.services.permissions.allows("write"));
    return {
      url,
      stop,
      log: node.log,
      isReady: async () => (await call(`${url}/readyz`)).status === 200,
      statusFor: async (token: string) => (await call(`${url}/api/bets`, token)).status,
    };
  }
  return { root, dataDir, webRoot, config, warnings, startAuth, startNode };
}

test("a node that restarts without auth-server judges tokens and keys as before", async () => {
  const { config, startAuth, startNode } = await site();
  const auth = await startAuth(0);
  const [ann, bob] = [await auth.signIn("ann"), await auth.signIn("bob")];
  const { key } = await makeKey(config, { name: "reader", scope: "read", admin: "chief" });
  const before = await startNode();
  expect(await before.statusFor(key)).toBe(200);
  await call(`${auth.url}/api/auth/logout-all`, bob, undefined, "POST");
  await waitFor(async () => (await before.statusFor(bob)) === 401);
  await auth.stop();
  await before.stop();

  const after = await startNode();
  await waitFor(after.isReady);
  assertDenied(await after.statusFor(bob), 401, "a token that was revoked");
  expect(await Promise.all([ann, key].map(after.statusFor))).toEqual([200, 200]);
});

test("a withdrawn key does not return from the disk", async () => {
  const { config, startAuth, startNode } = await site();
  let auth = await startAuth(0);
  const ann = await auth.signIn("ann");
  await (await startNode()).stop();
  await auth.stop();
  await replaceKeysNow(config);
  auth = await startAuth(0);
  const informed = await startNode();
  expect(await informed.statusFor(ann)).toBe(401);
  const renewed = await auth.signIn("ann", "login");
  await auth.stop();
  await informed.stop();
  const alone = await startNode();
  expect(await alone.statusFor(renewed)).toBe(200);
  const withdrawn = await alone.statusFor(ann);
  assertNo("wrongly granted access", () => expect(withdrawn).not.toBe(200));
});

test("a node is not ready without keys, and trusts no changed file", async () => {
  const { dataDir, warnings, startAuth, startNode } = await site();
  const file = join(dataDir, "credentials.json");
  await copyFile(new URL("../../packages/node-server/test/golden/credentials-1.txt", import.meta.url), file);
  const golden = await startNode();
  await waitFor(golden.isReady);
  await golden.stop();

  await writeFile(file, (await readFile(file, "utf8")).replace("bettor", "admin"));
  const node = await startNode();
  expect(warnings).toContainEqual(expect.stringContaining("credentials.json cannot be read"));
  expect((await call(`${node.url}/readyz`)).json).toEqual({ status: "starting" });
  await startAuth(1);
  await waitFor(node.isReady);
});

test("each auth-server is compared with the book, and the second takes over", async () => {
  const { config, startAuth, startNode } = await site();
  const [first, second] = [await startAuth(0, true), await startAuth(1, true)];
  const node = await startNode();
  for (const { url } of [first, second])
    await waitFor(async () => (await call(`${url}/readyz`)).status === 200);
  await first.stop();
  const ann = await second.signIn("ann");
  const { key } = await makeKey(config, { name: "reader", scope: "read", admin: "chief" });
  await waitFor(async () => (await node.statusFor(ann)) === 200);
  expect(await node.statusFor(key)).toBe(200);
  await call(`${second.url}/api/auth/logout-all`, ann, undefined, "POST");
  await waitFor(async () => (await node.statusFor(ann)) === 401);
});

test("status says where the accounts are, and a member that leaves rotates the keys", async () => {
  const { startAuth, startNode } = await site();
  const [auth, node] = [await startAuth(0), await startNode()];
  const said = async () => (await runProgram(["status", "--url", node.url])).out;
  const status = node.log.status.bind(node.log);
  const member = (nodeId: string, address: string) => ({ nodeId, address, voter: true, reachable: true });
  let members = [member(status().nodeId, "127.0.0.1:1"), member("other", "127.0.0.2:1")];
  node.log.status = () => ({ ...status(), members });
  const reports = vi.spyOn(globalThis, "fetch");
  onTestFinished(() => reports.mockRestore());
  await waitFor(() => reports.mock.calls.some(([, init]) => /"other"/.test(init?.body as string)));
  expect(await said()).toContain("the accounts live on one machine");
  members = members.slice(0, 1);
  expect(await said()).not.toContain("accounts");
  await waitFor(
    async () => (await call(`${auth.url}/api/auth/.well-known/jwks.json`)).json.keys.length === 2,
  );
});

test("an operator on the machine suspends every market without auth-server", async () => {
  const { root, dataDir, startAuth, startNode } = await site();
  const [auth, node] = [await startAuth(0), await startNode()];
  const [chief, ann] = [await auth.signIn("chief", "login"), await auth.signIn("ann")];
  const startsAt = new Date(Date.now() + 86_400_000).toISOString();
  const fixtures = Array.from({ length: 210 }, (_, at) => ({
    ref: `m${at}`,
    competition: "League",
    participants: [`Home ${at}`, `Away ${at}`],
    startsAt,
    markets: [{ type: "1x2", pricing: { odds: [1.95, 3.6, 4.1], margin: 50_000 } }],
  }));
  const imported = await call(`${node.url}/api/fixtures`, chief, { fixtures });
  expect(imported.status, imported.text).toBe(200);
  const game = await call(`${node.url}/api/games`, chief, {
    question: "Toss?",
    category: "real",
    outcomes: ["Heads", "Tails"],
  });
  expect(game.json).toMatchObject({ status: "open" });
  await auth.stop();
  const open = async () => (await call(`${node.url}/api/games?status=open&limit=200`)).json.items.length;

  for (const key of ["", ann, chief]) assertDenied((await call(`${node.url}/brakez`, key, {})).status, 401);
  expect((await stat(join(dataDir, "brake.json"))).mode & 0o777).toBe(0o600);
  const env = { QUORUMBOOK_DATA: root };
  expect(String((await runProgram(["suspend", "m1", "--here"], env)).error)).toContain("--here needs --all");
  expect(await open()).toBe(200);

  for (const each of [env, { QUORUMBOOK_NODE_DATA: dataDir }]) {
    const { json } = await runProgram(["suspend", "--all", "--here", "--reason", "Fire", "--json"], each);
    expect(json).toEqual([{ fixtures: 210, games: [game.json.id], isLasting: true }]);
  }
  // Bets are refused at once, and the markets then show the stop in steps.
  for (const gameId of [1, 210]) {
    const bet = { gameId, outcome: "opt1", stake: 100, odds: 1.95 };
    expect((await call(`${node.url}/api/bets`, ann, bet)).json.code).toBe("betting_closed");
  }
  await expect.poll(open).toBe(0);
  expect((await call(`${node.url}/api/games/${game.json.id}`)).json.reason).toBe("Fire");
  await runProgram(["resume", "--all", "--url", node.url], { QUORUMBOOK_TOKEN: chief });
  await expect.poll(open).toBe(200);

  await node.stop();
  expect(existsSync(join(dataDir, "brake.json"))).toBe(false);
  expect(String((await runProgram(["suspend", "--all", "--here"], env)).error)).toContain("no node runs in");
});

test("a node serves the page's files, and no others", async () => {
  const { root, webRoot, startNode } = await site();
  await writeFile(join(webRoot, "index.html"), "<title>Book</title>");
  await writeFile(join(webRoot, "assets", "main-12345678.js"), "run()");
  await writeFile(join(root, "other.txt"), "private");
  const { url } = await startNode();
  for (const path of ["/", "/matches/7?tab=all"]) {
    const { text, headers } = await call(`${url}/page${path}`);
    expect([text, headers.get("content-type")]).toEqual(["<title>Book</title>", "text/html; charset=utf-8"]);
    expect(headers.get("content-security-policy")).toContain("script-src 'self'");
  }
  const script = await call(`${url}/page/assets/main-12345678.js`);
  expect([script.text, script.headers.get("cache-control")]).toEqual([
    "run()",
    expect.stringContaining("immutable"),
  ]);
  for (const path of ["assets/gone.js", "..%2fother.txt", "assets/..%2f..%2fother.txt"])
    assertDenied((await call(`${url}/page/${path}`)).status, 404, path);
});
