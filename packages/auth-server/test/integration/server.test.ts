import { chmod, readdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { assertDenied, assertNo, expectCrashes, newFolder, Program, waitFor } from "@quorumbook/test-support";
import { setTimeout as sleep } from "node:timers/promises";
import { describe, expect, it } from "vitest";
import { readKeys } from "../../src/tokens/key-store.ts";
import { AUTH, expectKept, run, type RunningServer, serve } from "./auth-program.ts";

const PASSWORD = "a-long-enough-secret";

async function kidsOf(server: RunningServer): Promise<string[]> {
  const { keys } = (await (await server.get("/api/auth/.well-known/jwks.json")).json()) as {
    keys: { kid: string }[];
  };
  return keys.map(({ kid }) => kid);
}

async function tokenFor(server: RunningServer, username: string, password = PASSWORD): Promise<string> {
  const response = await server.post("/api/auth/login", { username, password });
  return ((await response.json()) as { accessToken: string }).accessToken;
}

/** The refresh cookie that an answer sets, as a request sends it back. */
const cookieOf = (response: Response) => response.headers.getSetCookie()[0]?.split(";", 1)[0] ?? "";

const bearer = (token: string) => ({ authorization: `Bearer ${token}` });

describe("the server as a process", () => {
  it("stops cleanly on SIGTERM and on SIGINT", async () => {
    for (const signal of ["SIGTERM", "SIGINT"] as const) {
      const server = await serve({ QUORUMBOOK_AUTH_DATA: newFolder() });
      expect((await server.get("/readyz")).status).toBe(200);
      expect(await server.end(signal)).toBe(0);
    }
  });

  it("makes accounts, passwords and keys readable only by their owner", async () => {
    const folder = newFolder();
    const server = await serve({ QUORUMBOOK_AUTH_DATA: folder });
    await server.post("/api/auth/register", { username: "alice", password: PASSWORD });
    const mode = async (path: string) => ((await stat(join(folder, path))).mode & 0o777).toString(8);
    expect(await mode("keys")).toBe("700");
    for (const name of await readdir(join(folder, "keys"))) expect(await mode(`keys/${name}`)).toBe("600");
    for (const name of (await readdir(folder)).filter((file) => file !== "keys"))
      expect(await mode(name)).toBe("600");
    const contents = await readFile(join(folder, "accounts.sqlite-wal"), "latin1");
    expect(contents).toContain("$argon2id$");
    expect(contents).not.toContain(PASSWORD);
  });

  it("keeps every acknowledged account, and no partial one, when it is killed", async () => {
    const folder = newFolder();
    const env = { QUORUMBOOK_AUTH_DATA: folder, QUORUMBOOK_RATE_LIMIT: "0" };
    const first = await serve(env);
    const acknowledged: string[] = [];
    const names = Array.from({ length: 60 }, (_, i) => `user${i}`);
    const attempts = names.map(async (username) => {
      const response = await first.post("/api/auth/register", { username, password: PASSWORD });
      if (response.status === 201) acknowledged.push(username);
    });
    const settled = Promise.allSettled(attempts);
    await waitFor(() => acknowledged.length >= 10);
    expect(await first.end("SIGKILL")).toBeNull();
    await settled;

    const second = await serve(env);
    for (const username of acknowledged) {
      const response = await second.post("/api/auth/login", { username, password: PASSWORD });
      expectKept(response, username);
    }
    // Each other name either has a complete account or is still free.
    for (const username of names.filter((name) => !acknowledged.includes(name))) {
      const login = await second.post("/api/auth/login", { username, password: PASSWORD });
      const register = await second.post("/api/auth/register", { username, password: PASSWORD });
      assertNo("lost or doubled write", () =>
        expect(["200 201", "401 409"], username).not.toContain(`${login.status} ${register.status}`),
      );
      expect([`${login.status} ${register.status}`], username).toContain(
        login.status === 200 ? "200 409" : "401 201",
      );
    }
  });

  it("keeps every acknowledged refresh token valid for one use when it is killed", async () => {
    const env = { QUORUMBOOK_AUTH_DATA: newFolder(), QUORUMBOOK_RATE_LIMIT: "0" };
    const first = await serve(env);
    await first.post("/api/auth/register", { username: "alice", password: PASSWORD });
    // Each client logs in, renews in a loop, and keeps the last cookie that it received.
    const clients = Array.from({ length: 12 }, () => ({ cookie: "", isWaiting: false }));
    let renewals = 0;
    const busy = clients.map(async (client) => {
      for (;;) {
        client.isWaiting = true;
        const response = await (client.cookie === ""
          ? first.post("/api/auth/login", { username: "alice", password: PASSWORD })
          : first.post("/api/auth/refresh", undefined, { cookie: client.cookie }));
        expect(response.status).toBe(200);
        client.cookie = cookieOf(response);
        client.isWaiting = false;
        renewals += 1;
      }
    });
    const settled = Promise.allSettled(busy);
    await waitFor(() => renewals >= 60);
    expect(await first.end("SIGKILL")).toBeNull();
    // Each client stopped because of its connection, not a refusal.
    for (const end of await settled) expect(end).toMatchObject({ reason: expect.any(TypeError) });

    const second = await serve(env);
    const renew = (cookie: string) => second.post("/api/auth/refresh", undefined, { cookie });
    let kept = 0;
    for (const { cookie, isWaiting } of clients.filter((client) => client.cookie !== "")) {
      const next = await renew(cookie);
      // If the last answer was lost after the commit, the cookie is used and gets refused.
      if (isWaiting && next.status === 401) continue;
      expectKept(next, "the last cookie before the kill");
      kept += 1;
      expectKept(await renew(cookieOf(next)), "the first cookie after the kill");
      assertDenied((await renew(cookie)).status, 401);
    }
    expect(kept).toBeGreaterThan(0);
  });

  it("accepts earlier tokens after a restart", async () => {
    const env = { QUORUMBOOK_AUTH_DATA: newFolder() };
    const first = await serve(env);
    const registered = await first.post("/api/auth/register", { username: "alice", password: PASSWORD });
    const { accessToken } = (await registered.json()) as { accessToken: string };
    await first.end("SIGKILL");
    const second = await serve(env);
    expectKept(await second.get("/api/auth/me", bearer(accessToken)), "a token from before the kill");
  });

  it("creates the configured first admin once", async () => {
    const env = { QUORUMBOOK_AUTH_DATA: newFolder(), QUORUMBOOK_ADMIN: "boss:first-secret-1" };
    await (await serve(env)).end("SIGTERM");
    const server = await serve({ ...env, QUORUMBOOK_ADMIN: "boss:other-secret-2" });
    const login = (password: string) => server.post("/api/auth/login", { username: "boss", password });
    assertDenied((await login("other-secret-2")).status, 401);
    const response = await login("first-secret-1");
    expect(await response.json()).toMatchObject({ user: { username: "boss", role: "admin" } });
  });

  it("refuses to start if a bettor has the admin's name", async () => {
    const env = { QUORUMBOOK_AUTH_DATA: newFolder() };
    const server = await serve(env);
    await server.post("/api/auth/register", { username: "Boss", password: PASSWORD });
    await server.end("SIGTERM");
    const { code, err } = await run([], {
      ...env,
      QUORUMBOOK_AUTH_PORT: "0",
      QUORUMBOOK_ADMIN: `boss:${PASSWORD}`,
    });
    expect(code).toBe(78);
    expect(err).toMatch(/^auth-server: QUORUMBOOK_ADMIN: .*boss/);
    expect(err).not.toContain(PASSWORD);
  });

  it.each([
    ["QUORUMBOOK_AUTH_PORT", { QUORUMBOOK_AUTH_DATA: "/tmp" }],
    ["QUORUMBOOK_AUTH_DATA", { QUORUMBOOK_AUTH_PORT: "0" }],
    [
      "QUORUMBOOK_ACCESS_TTL",
      { QUORUMBOOK_AUTH_PORT: "0", QUORUMBOOK_AUTH_DATA: "/tmp", QUORUMBOOK_ACCESS_TTL: "x" },
    ],
  ])("ends with 78 naming %s when that is missing or wrong", async (variable, env) => {
    const { code, err } = await run([], env);
    expect(code).toBe(78);
    expect(err).toMatch(new RegExp(`^auth-server: ${variable}: [^\n]+\n$`));
  });

  it("does not start on a damaged key, a key that others can read, or a damaged store", async () => {
    expectCrashes();
    const folder = newFolder();
    const env = { QUORUMBOOK_AUTH_DATA: folder, QUORUMBOOK_AUTH_PORT: "0" };
    await (await serve(env)).end("SIGTERM");
    const name = (await readdir(join(folder, "keys"))).find((file) => file.endsWith(".key.json")) ?? "";
    const path = join(folder, "keys", name);
    const key = await readFile(path, "utf8");

    await chmod(path, 0o644);
    const readable = await run([], env);
    expect([readable.code, readable.err]).toEqual([
      70,
      expect.stringMatching(/KEY_STORE_FAILED: .*mode must be 0600/),
    ]);
    await chmod(path, 0o600);

    for (const damaged of [key.slice(0, 40), key.replace(/"x":"./, '"x":"!'), "{}"]) {
      await writeFile(path, damaged);
      const { code, err } = await run([], env);
      expect([code, err]).toEqual([70, expect.stringContaining("KEY_STORE_FAILED")]);
      const { d } = (JSON.parse(key) as { jwk: { d: string } }).jwk;
      expect(err).not.toContain(d.slice(0, 10));
    }
    await writeFile(path, key);

    await writeFile(join(folder, "accounts.sqlite"), "not a database, and rather long for none".repeat(100));
    const { code, err } = await run([], env);
    expect([code, err]).toEqual([70, expect.stringContaining("STORE_FAILED")]);
  });
});

describe("the commands", () => {
  it("--help lists the commands and every variable", async () => {
    const { code, out } = await run(["--help"], {});
    expect(code).toBe(0);
    for (const word of [
      "serve",
      "create-admin",
      "rotate-keys",
      "QUORUMBOOK_AUTH_PORT (required)?",
      "DATABASE_URL",
    ]) {
      expect(out).toMatch(new RegExp(word));
    }
  });

  it("create-admin works while the server runs", async () => {
    const env = { QUORUMBOOK_AUTH_DATA: newFolder() };
    const server = await serve(env);
    const { code, out } = await run(["create-admin", "--username", "boss", "--json"], env);
    expect(code).toBe(0);
    const { username, password } = JSON.parse(out) as { username: string; password: string };
    expect([username, password.length]).toEqual(["boss", 24]);
    const list = await server.get("/api/auth/users", bearer(await tokenFor(server, "boss", password)));
    expect(list.status).toBe(200);
  });

  it("create-admin takes a password from standard input and does not show it", async () => {
    const env = { QUORUMBOOK_AUTH_DATA: newFolder() };
    const made = await run(
      ["create-admin", "--username", "boss", "--password-stdin"],
      env,
      `${PASSWORD}\r\n \r\n`,
    );
    expect(made).toMatchObject({
      code: 0,
      out: "made boss\n",
      err: expect.stringContaining(`new user database in ${env.QUORUMBOOK_AUTH_DATA}`),
    });
    const server = await serve(env);
    expect(await tokenFor(server, "boss")).toBeTypeOf("string");
  });

  it.each([
    ["a name that is taken", "Alice", PASSWORD, /taken/],
    ["a common password", "boss", "password123", /common/],
    ["a short password", "boss", "short ", /outer blanks.*at least 10/s],
    ["no possible name", "b", PASSWORD, /name must be/],
  ])("create-admin refuses %s", async (_what, username, password, reason) => {
    const env = { QUORUMBOOK_AUTH_DATA: newFolder() };
    await run(["create-admin", "--username", "alice"], env);
    const { code, err } = await run(
      ["create-admin", "--username", username, "--password-stdin"],
      env,
      password,
    );
    expect(code).toBe(1);
    expect(err).toMatch(reason);
  });

  it("rotate-keys gives the running server a new key, and old tokens stay valid", async () => {
    const env = { QUORUMBOOK_AUTH_DATA: newFolder() };
    const server = await serve(env);
    const registered = await server.post("/api/auth/register", { username: "alice", password: PASSWORD });
    const { accessToken } = (await registered.json()) as { accessToken: string };
    const [old = ""] = await kidsOf(server);
    const { code, out } = await run(["rotate-keys", "--lead", "0", "--json"], env);
    expect(code).toBe(0);
    const { kid } = JSON.parse(out) as { kid: string };
    await waitFor(async () => (await kidsOf(server)).length === 2);
    expect(await kidsOf(server)).toEqual([old, kid]);
    const next = await tokenFor(server, "alice");
    expect(JSON.parse(Buffer.from(next.split(".")[0] ?? "", "base64url").toString())).toMatchObject({ kid });
    for (const token of [accessToken, next])
      expect((await server.get("/api/auth/me", bearer(token))).status).toBe(200);
  });

  it("rotate-keys --now revokes old tokens, and keeps users logged in", async () => {
    const env = { QUORUMBOOK_AUTH_DATA: newFolder() };
    const server = await serve(env);
    const registered = await server.post("/api/auth/register", { username: "alice", password: PASSWORD });
    const { accessToken } = (await registered.json()) as { accessToken: string };
    const [leaked = ""] = await kidsOf(server);
    const { code, out } = await run(["rotate-keys", "--now", "--json"], env);
    expect(code).toBe(0);
    const { kid, withdrawn } = JSON.parse(out) as { kid: string; withdrawn: string[] };
    expect(withdrawn).toEqual([leaked]);
    const me = async (token: string) => (await server.get("/api/auth/me", bearer(token))).status;
    await waitFor(async () => (await me(accessToken)) === 401);
    expect(await kidsOf(server)).toEqual([kid]);
    const renewed = await server.post("/api/auth/refresh", undefined, { cookie: cookieOf(registered) });
    expect(await me(((await renewed.json()) as { accessToken: string }).accessToken)).toBe(200);
    const both = await run(["rotate-keys", "--now", "--lead", "5"], env);
    expect(both.code).toBe(1);
  });

  it("rotate-keys damages no key if it is killed at any moment", async () => {
    const env = { QUORUMBOOK_AUTH_DATA: newFolder() };
    const first = await serve(env);
    const registered = await first.post("/api/auth/register", { username: "alice", password: PASSWORD });
    const { accessToken } = (await registered.json()) as { accessToken: string };
    const folder = join(env.QUORUMBOOK_AUTH_DATA, "keys");
    const complete = await duration(() => run(["rotate-keys", "--lead", "0"], env));
    let known = (await readKeys(folder)).map(({ kid }) => kid);
    // The last third of its time is where it writes; before that it only starts.
    for (let i = 0; i < 6; i += 1) {
      const rotation = new Program([...AUTH, "rotate-keys", "--lead", "0"], { env });
      await Promise.race([rotation.ended, sleep(complete * (0.6 + 0.07 * i))]);
      await rotation.stop("SIGKILL");
      const now = (await readKeys(folder)).map(({ kid }) => kid);
      assertNo("lost or doubled write", () => expect(now).toEqual(expect.arrayContaining(known)));
      known = now;
    }
    // Both the running server and a new one accept old tokens and issue new ones.
    const second = await serve(env);
    for (const server of [first, second]) {
      expect((await server.get("/api/auth/me", bearer(accessToken))).status).toBe(200);
      const token = await tokenFor(server, "alice");
      expect((await second.get("/api/auth/me", bearer(token))).status).toBe(200);
    }
  });
});

async function duration(work: () => Promise<unknown>): Promise<number> {
  const from = performance.now();
  await work();
  return performance.now() - from;
}
