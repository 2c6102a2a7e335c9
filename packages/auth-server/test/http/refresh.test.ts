// @module-tag feature
import { describe, expect, it } from "vitest";
import { cookieOf, PASSWORD, refusalOf, refused, type TestServer, testServer } from "../fixtures.ts";

const REFRESH = "/api/auth/refresh";
const ID = "0123456789abcdef";
const DAY = 24 * 3600_000;

function refresh(server: TestServer, cookie: string, renewalId?: string) {
  return server.post(REFRESH, undefined, {
    headers: { cookie, ...(renewalId && { "renewal-id": renewalId }) },
  });
}

describe("refreshing", () => {
  it("returns a new access token and a new cookie", async () => {
    const server = await testServer();
    const session = await server.join("alice");
    server.clock.advance(1000);
    const response = await refresh(server, session.cookie);
    expect(response.statusCode).toBe(200);
    const { accessToken, expiresIn } = response.json();
    expect(expiresIn).toBe(900);
    expect(accessToken).not.toBe(session.accessToken);
    expect(cookieOf(response)).not.toBe(session.cookie);
    const me = await server.get("/api/auth/me", { headers: { authorization: `Bearer ${accessToken}` } });
    expect(me.json().username).toBe("alice");
    expect((await refresh(server, cookieOf(response))).statusCode).toBe(200);
  });

  it("stores nothing that allows a login", async () => {
    const server = await testServer();
    const { cookie } = await server.join("alice");
    const rows = await server.database.queries.selectFrom("refresh_tokens").selectAll().execute();
    expect(rows).toHaveLength(1);
    expect(JSON.stringify(rows)).not.toContain(cookie.split("=")[1]);
  });

  it("answers a repeat within 30 seconds with the same cookie, until that one is used", async () => {
    const server = await testServer();
    const { cookie: first } = await server.join("alice");
    const lost = cookieOf(await refresh(server, first));
    server.clock.advance(30_000);
    expect(cookieOf(await refresh(server, first))).toBe(lost);
    const third = cookieOf(await refresh(server, lost));
    expect((await refresh(server, first)).statusCode).toBe(401);
    expect((await refresh(server, third)).statusCode).toBe(401);
  });

  it("answers a repeat with the same id days later, until the new cookie is used", async () => {
    const server = await testServer();
    const { cookie: first } = await server.join("alice");
    const lost = cookieOf(await refresh(server, first, ID));
    server.clock.advance(3 * DAY);
    expect(cookieOf(await refresh(server, first, ID))).toBe(lost);
    const third = cookieOf(await refresh(server, lost));
    expect((await refresh(server, first, ID)).statusCode).toBe(401);
    expect((await refresh(server, third)).statusCode).toBe(401);
  });

  it.each([
    [ID, undefined],
    [ID, ID.toUpperCase()],
    [undefined, ID],
    [ID.slice(1), ID.slice(1)],
  ])("detects a copied cookie if the renewal had the id %s, and a late repeat has %s", async (own, other) => {
    const server = await testServer();
    const { cookie: first } = await server.join("alice");
    const second = cookieOf(await refresh(server, first, own));
    server.clock.advance(30_001);
    expect((await refresh(server, first, other)).statusCode).toBe(401);
    expect((await refresh(server, second)).statusCode).toBe(401);
  });

  it("ends every descendant of a cookie that is used twice", async () => {
    const server = await testServer();
    const { cookie: first } = await server.join("alice");
    const second = cookieOf(await refresh(server, first));
    server.clock.advance(30_001);
    expect(refusalOf(await refresh(server, first))).toEqual(refused(401, "unauthenticated"));
    expect(refusalOf(await refresh(server, second))).toEqual(refused(401, "unauthenticated"));
    const metrics = await server.get("/metrics");
    expect(metrics.body).toContain("quorumbook_auth_refresh_reuses_total 1");
  });

  it("refuses and clears every invalid cookie in the same way", async () => {
    const server = await testServer();
    await server.join("alice");
    const missing = await server.post(REFRESH);
    for (const value of ["", "x", "A".repeat(43), "A".repeat(5000), "%00", "'; drop table users; --"]) {
      const response = await refresh(server, `quorumbook_refresh=${value}`);
      expect(refusalOf(response)).toEqual(refused(401, "unauthenticated"));
      expect(response.body).toBe(missing.body);
      expect(String(response.headers["set-cookie"])).toMatch(/quorumbook_refresh=;.*quorumbook_refresh_80=;/);
    }
    const headers = { authorization: "Bearer abc" };
    expect((await server.get("/api/auth/me", { headers })).body).toBe(missing.body);
  });

  it("ends 30 days after the login, used or not", async () => {
    const server = await testServer();
    const used = await server.join("alice");
    const unused = await server.join("bob");
    server.clock.advance(29 * DAY);
    const next = cookieOf(await refresh(server, used.cookie));
    server.clock.advance(DAY);
    expect((await refresh(server, next)).statusCode).toBe(401);
    expect((await refresh(server, unused.cookie)).statusCode).toBe(401);
  });

  it("can be set to end after 30 idle minutes, or after 12 hours", async () => {
    const MINUTE = 60_000;
    const server = await testServer({ sessionIdle: 1800, sessionLifetime: 12 * 3600 });
    const unused = await server.join("bob");
    let { cookie } = await server.join("alice");
    for (let minutes = 0; minutes < 12 * 60 - 20; minutes += 20) {
      server.clock.advance(20 * MINUTE);
      const next = await refresh(server, cookie);
      expect(next.statusCode).toBe(200);
      cookie = cookieOf(next);
    }
    expect((await refresh(server, unused.cookie)).statusCode).toBe(401);
    server.clock.advance(15 * MINUTE);
    // The last access token ends with the session.
    const last = await refresh(server, cookie);
    expect(last.json().expiresIn).toBe(300);
    expect(last.cookies[0]).toMatchObject({ maxAge: 300 });
    server.clock.advance(5 * MINUTE);
    expect((await refresh(server, cookieOf(last))).statusCode).toBe(401);
  });

  it("is refused if requested too often, and the cookie stays valid", async () => {
    const server = await testServer();
    let { cookie } = await server.join("alice");
    for (let i = 0; i < 60; i += 1) cookie = cookieOf(await refresh(server, cookie));
    const limited = await refresh(server, cookie);
    expect(refusalOf(limited)).toEqual(refused(429, "rate_limited"));
    expect(limited.headers["set-cookie"]).toBeUndefined();
    server.clock.advance(61_000);
    expect((await refresh(server, cookie)).statusCode).toBe(200);
  });

  it("returns the user's current role", async () => {
    const server = await testServer();
    const { id } = await server.join("alice");
    await server.services.accounts.users.update(
      id,
      { role: "operator" },
      { actor: undefined, at: server.clock() },
    );
    const again = await server.post("/api/auth/login", { username: "alice", password: PASSWORD });
    const { accessToken } = (await refresh(server, cookieOf(again))).json();
    expect(JSON.parse(Buffer.from(accessToken.split(".")[1], "base64url").toString())).toMatchObject({
      role: "operator",
    });
  });

  it("keeps the cookie valid if the user cannot be read", async () => {
    const server = await testServer();
    const { cookie } = await server.join("alice");
    const setRole = (role: string) => server.database.queries.updateTable("users").set({ role }).execute();
    await setRole("unreadable");
    expect((await refresh(server, cookie)).statusCode).toBe(500);
    await setRole("bettor");
    expect((await refresh(server, cookie)).statusCode).toBe(200);
  });

  it("stops for a user who was disabled", async () => {
    const server = await testServer();
    const { id, cookie } = await server.join("alice");
    await server.services.accounts.users.update(
      id,
      { disabled: true },
      { actor: undefined, at: server.clock() },
    );
    expect((await refresh(server, cookie)).statusCode).toBe(401);
  });

  it("works while all hashing slots are busy", async () => {
    const server = await testServer();
    const { cookie } = await server.join("alice");
    const { hashing } = server.services.accounts;
    const blocked = Promise.withResolvers<void>();
    const held = [hashing.run(() => blocked.promise), hashing.run(() => blocked.promise)];
    const login = server.post("/api/auth/login", { username: "alice", password: PASSWORD });
    expect((await refresh(server, cookie)).statusCode).toBe(200);
    await expect.poll(() => hashing.waiting).toBe(1);
    blocked.resolve();
    await Promise.all(held);
    expect((await login).statusCode).toBe(200);
  });
});

describe("routes that need no body", () => {
  it.each(["refresh", "logout", "logout-all"])(
    "%s accepts a missing or empty body, and refuses any field",
    async (route) => {
      const server = await testServer();
      const { cookie, bearer } = await server.join("alice");
      const headers = { ...bearer, cookie };
      const surplus = await server.post(`/api/auth/${route}`, { everywhere: true }, { headers });
      expect(refusalOf(surplus)).toEqual(refused(400, "invalid_request"));
      expect(surplus.json().errors[0]).toEqual({ path: "/everywhere", message: "is not a known field" });
      expect((await server.post(`/api/auth/${route}`, {}, { headers })).statusCode).toBeLessThan(300);
      const named = { ...headers, "content-type": "application/json" };
      const bob = await server.join("bob");
      const empty = await server.post(`/api/auth/${route}`, undefined, {
        headers: { ...named, ...bob.bearer, cookie: bob.cookie },
      });
      expect(empty.statusCode).toBeLessThan(300);
    },
  );
});

describe("logging out", () => {
  it("ends this session and clears the cookie", async () => {
    const server = await testServer();
    const { cookie } = await server.join("alice");
    const other = cookieOf(await server.post("/api/auth/login", { username: "alice", password: PASSWORD }));
    const response = await server.post("/api/auth/logout", undefined, { headers: { cookie } });
    expect(response.statusCode).toBe(204);
    expect(response.body).toBe("");
    expect(String(response.headers["set-cookie"])).toMatch(/quorumbook_refresh=;.*quorumbook_refresh_80=;/);
    expect((await refresh(server, cookie)).statusCode).toBe(401);
    expect((await refresh(server, other)).statusCode).toBe(200);
  });

  it("works without a login too", async () => {
    const server = await testServer();
    expect((await server.post("/api/auth/logout")).statusCode).toBe(204);
    expect((await server.post("/api/auth/logout", {})).statusCode).toBe(204);
  });

  it("everywhere ends every login of the user, and nobody else's", async () => {
    const server = await testServer();
    const { cookie, bearer } = await server.join("alice");
    const other = cookieOf(await server.post("/api/auth/login", { username: "alice", password: PASSWORD }));
    const bob = await server.join("bob");
    expect(refusalOf(await server.post("/api/auth/logout-all"))).toEqual(refused(401, "unauthenticated"));
    const response = await server.post("/api/auth/logout-all", undefined, { headers: bearer });
    expect(response.statusCode).toBe(204);
    expect((await refresh(server, cookie)).statusCode).toBe(401);
    expect((await refresh(server, other)).statusCode).toBe(401);
    expect((await refresh(server, bob.cookie)).statusCode).toBe(200);
  });
});
