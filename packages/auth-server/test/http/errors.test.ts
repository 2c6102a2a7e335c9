// @module-tag feature
import type { AddressInfo } from "node:net";
import { describe, expect, it } from "vitest";
import { statusesAfterBody } from "@quorumbook/test-support";
import { StoreError } from "../../src/errors.ts";
import { PASSWORD, refusalOf, refused, testServer } from "../fixtures.ts";

const LOGIN = "/api/auth/login";
const json = { "content-type": "application/json" };

describe("an invalid request", () => {
  it.each([
    ["GET", "/api/auth/nothing"],
    ["GET", "/api/auth/login"],
    ["DELETE", "/api/auth/me"],
    ["PUT", "/api/auth/register"],
    ["POST", "/api/auth/.well-known/jwks.json"],
    ["GET", "/api/games"],
    ["GET", "/ws"],
    ["GET", "/api/auth/login/"],
    ["GET", "/api/auth/%zz"],
    ["GET", "/api/auth/users/%c0%ae"],
    ["OPTIONS", "/api/auth/login"],
    ["PATCH", `/api/auth/users/${"1".repeat(200)}`],
  ] as const)("%s %s is not found, as problem+json", async (method, url) => {
    const server = await testServer();
    const response = await server.app.inject({ method, url, headers: { accept: "text/html" } });
    expect(refusalOf(response)).toEqual(refused(404, "not_found"));
    if (method === "GET") return;
    for (const payload of ["{", "x".repeat(20_000)]) {
      const sent = await server.app.inject({ method, url, headers: json, payload });
      expect(refusalOf(sent)).toEqual(refused(404, "not_found"));
    }
  });

  it.each(["{", "", "nonsense", '{"username":"a",}', '"text"', "null", "[]", "1e999", '{"__proto__":{}}'])(
    "with the body %j is malformed",
    async (payload) => {
      const server = await testServer();
      const response = await server.app.inject({ method: "POST", url: LOGIN, headers: json, payload });
      expect(refusalOf(response)).toEqual(refused(400, "invalid_request"));
      expect(response.json().errors).toEqual(expect.arrayContaining([expect.objectContaining({ path: "" })]));
    },
  );

  it("without a body is malformed", async () => {
    const server = await testServer();
    expect(refusalOf(await server.post(LOGIN))).toEqual(refused(400, "invalid_request"));
  });

  it.each(["text/plain", "application/x-www-form-urlencoded", "multipart/form-data; boundary=x", "nonsense"])(
    "of type %s is refused as unsupported",
    async (type) => {
      const server = await testServer();
      const headers = { "content-type": type };
      const payload = `{"username":"alice","password":"${PASSWORD}"}`;
      const response = await server.app.inject({ method: "POST", url: LOGIN, headers, payload });
      expect(refusalOf(response)).toEqual(refused(415, "unsupported_media_type"));
    },
  );

  it("with an oversized body is refused", async () => {
    const server = await testServer();
    const body = { username: "alice", password: "x".repeat(20_000) };
    expect(refusalOf(await server.post(LOGIN, body))).toEqual(refused(413, "payload_too_large"));
    // Also for a client that sends the whole body before it reads.
    await server.app.listen({ host: "127.0.0.1", port: 0 });
    const { port } = server.app.server.address() as AddressInfo;
    expect(await statusesAfterBody(port, LOGIN, 3_000_000)).toEqual([413, 413]);
  });

  it.each(["/api/auth/me?x=1", "/api/auth/.well-known/jwks.json?v=2"])(
    "with an unknown query is refused: %s",
    async (url) => {
      const server = await testServer();
      const { bearer } = await server.join("alice");
      const response = await server.get(url, { headers: bearer });
      expect(refusalOf(response)).toEqual(refused(400, "invalid_request"));
      expect(response.json().errors).toHaveLength(1);
    },
  );

  it("with many mistakes lists only the first few", async () => {
    const server = await testServer();
    const extras = Object.fromEntries(Array.from({ length: 500 }, (_, i) => [`f${i}`, i]));
    const response = await server.post(LOGIN, { username: "alice", password: PASSWORD, ...extras });
    expect(response.json().errors.length).toBeLessThanOrEqual(10);
  });
});

describe("an internal failure", () => {
  it("is not described to the client", async () => {
    const server = await testServer();
    Object.assign(server.services.accounts.users, {
      findCredentials: () => Promise.reject(new Error("SELECT secret FROM users")),
    });
    const response = await server.post(LOGIN, { username: "alice", password: PASSWORD });
    expect(refusalOf(response)).toEqual(refused(500, "internal_error"));
    expect(response.body).not.toMatch(/secret|select|stack|\.ts/i);
    expect(server.fatal).toEqual([]);
  });

  it("of an unavailable store is a 503 that can be retried", async () => {
    const server = await testServer();
    const away = () => Promise.reject(new StoreError("STORE_UNAVAILABLE", "db.internal:3306 refused"));
    Object.assign(server.services.accounts.users, { findCredentials: away, ping: away });
    for (const response of [
      await server.post(LOGIN, { username: "alice", password: PASSWORD }),
      await server.get("/readyz"),
    ]) {
      expect(refusalOf(response)).toEqual(refused(503, "overloaded"));
      expect(response.headers["retry-after"]).toBe("2");
      expect(response.body).not.toContain("internal");
    }
    expect((await server.get("/healthz")).statusCode).toBe(200);
    expect(server.fatal).toEqual([]);
  });

  it("of a broken store ends the process", async () => {
    const server = await testServer();
    const failure = new StoreError("STORE_FAILED", "disk full");
    Object.assign(server.services.accounts.users, { admit: () => Promise.reject(failure) });
    const response = await server.post("/api/auth/register", { username: "alice", password: PASSWORD });
    expect(response.statusCode).toBe(503);
    expect(server.fatal).toEqual([failure]);
  });

  it("does not count as a failed attempt", async () => {
    const server = await testServer();
    await server.join("alice");
    const { users } = server.services.accounts;
    const find = users.findCredentials.bind(users);
    const away = () => Promise.reject(new StoreError("STORE_UNAVAILABLE", "away"));
    Object.assign(users, { findCredentials: away });
    const login = () => server.post(LOGIN, { username: "alice", password: PASSWORD });
    for (let i = 0; i < 20; i += 1) expect((await login()).statusCode).toBe(503);
    Object.assign(users, { findCredentials: find });
    expect((await login()).statusCode).toBe(200);
  });
});

describe("the OpenAPI document", () => {
  it("names every route with its refusals", async () => {
    const server = await testServer();
    const document = (await server.get("/api/auth/openapi.json")).json();
    expect(document.openapi).toBe("3.1.0");
    const routes = Object.entries<Record<string, { responses: object }>>(document.paths).flatMap(
      ([path, methods]) =>
        Object.entries(methods).map(([method, { responses }]) => {
          // The gateway adds these to every route.
          expect(Object.keys(responses)).toEqual(expect.arrayContaining(["502", "504"]));
          return `${method} ${path} ${Object.keys(responses).join(" ")}`.replaceAll(
            / (?:50[24]|default)/g,
            "",
          );
        }),
    );
    expect(routes.sort()).toEqual([
      "delete /api/auth/invitations/{id} 204 400 401 403 404",
      "delete /api/auth/keys/{id} 204 400 401 403 404",
      "delete /api/auth/passkeys/{id} 204 400 401 403 404 429 503",
      "delete /api/auth/sessions/{id} 204 400 401 404",
      "delete /api/auth/users/{id} 204 400 401 403 404 503",
      "delete /api/auth/users/{id}/second-factors 204 400 401 403 404",
      "get /api/auth/.well-known/jwks.json 200 400",
      "get /api/auth/audit 200 400 401 403",
      "get /api/auth/competitions 200 400 401 403",
      "get /api/auth/destination 200 400 401",
      "get /api/auth/feed-accounts 200 400 401 403",
      "get /api/auth/invitations 200 400 401 403",
      "get /api/auth/keys 200 400 401 403",
      "get /api/auth/me 200 400 401",
      "get /api/auth/me/name 200 400 401",
      "get /api/auth/me/rights 200 400 401",
      "get /api/auth/me/ways-in 200 400 401",
      "get /api/auth/names 200 400 401 404",
      "get /api/auth/news 200 400 401",
      "get /api/auth/news/club 200 400 401 403",
      "get /api/auth/room/code 200 400 401 403 404",
      "get /api/auth/room/removed 200 400 401 403 404",
      "get /api/auth/second-factors 200 400 401",
      "get /api/auth/sessions 200 400 401",
      "get /api/auth/site 200 400",
      "get /api/auth/site/logo 200 400 404",
      "get /api/auth/site/pages/{slug} 200 400 404",
      "get /api/auth/users 200 400 401 403",
      "get /api/auth/users/{id}/destination 200 400 401 403 404 429",
      "get /api/auth/users/{id}/destination-at 200 400 401 403 404 429",
      "get /api/auth/users/{id}/notes 200 400 401 403 404",
      "get /api/auth/users/{id}/person 200 400 401 403 404",
      "patch /api/auth/users/{id} 200 400 401 403 404 409",
      "post /api/auth/competitions 200 400 401 403 503",
      "post /api/auth/competitions/preview 200 400 401 403 429 503",
      "post /api/auth/email/confirm 204 400 403",
      "post /api/auth/forgot 202 400 429",
      "post /api/auth/invitations 201 400 401 403",
      "post /api/auth/invitations/check 204 400 403 429",
      "post /api/auth/keys 201 400 401 403 429 503",
      "post /api/auth/login 200 400 401 403 429 503",
      "post /api/auth/logout 204 400",
      "post /api/auth/logout-all 204 400 401",
      "post /api/auth/news/chat/test 200 400 401 403 404 429",
      "post /api/auth/news/resume 200 400 401 403",
      "post /api/auth/news/stop 204 400 429",
      "post /api/auth/passkeys 201 400 401 403",
      "post /api/auth/passkeys/options 200 400 401 403 429 503",
      "post /api/auth/recovery-codes 201 400 401 403 429 503",
      "post /api/auth/refresh 200 400 401 429",
      "post /api/auth/register 201 400 403 409 429 503",
      "post /api/auth/reset 204 400 429 503",
      "post /api/auth/reset/check 200 400 429",
      "post /api/auth/room/host 200 400 404",
      "post /api/auth/room/join 201 400 403 404 409",
      "post /api/auth/room/return 200 400 401 404",
      "post /api/auth/terminal/claim 200 400 404 429",
      "post /api/auth/terminal/confirm 204 400 401 403 429 503",
      "post /api/auth/users/{id}/notes 201 400 401 403 404",
      "post /api/auth/users/{id}/reset-link 200 400 401 403 404",
      "put /api/auth/competitions/outline 204 400 401 403",
      "put /api/auth/destination 200 400 401 403 429 503",
      "put /api/auth/email 202 204 400 401 403 429 503",
      "put /api/auth/me/name 200 400 401 409 429",
      "put /api/auth/news/chat 200 400 401 403",
      "put /api/auth/news/mail 200 400 401 429",
      "put /api/auth/news/push 200 400 401 429",
      "put /api/auth/password 204 400 401 403 429 503",
      "put /api/auth/room/code 200 400 401 403 404",
      "put /api/auth/site 200 400 401 403 409",
      "put /api/auth/users/{id}/reference 200 400 401 403 404 503",
    ]);
  });
});

describe("for operators", () => {
  it("the server is not ready while its database hangs", async () => {
    const server = await testServer();
    Object.assign(server.services.accounts.users, { ping: () => new Promise(() => undefined) });
    expect(refusalOf(await server.get("/readyz"))).toEqual(refused(503, "overloaded"));
  });

  it("the server reports health, readiness and metrics", async () => {
    const server = await testServer();
    await server.join("alice");
    expect((await server.get("/healthz")).json()).toEqual({ status: "ok" });
    expect((await server.get("/readyz")).json()).toEqual({ status: "ready" });
    const metrics = await server.get("/metrics");
    expect(metrics.headers["content-type"]).toContain("text/plain");
    expect(metrics.body).toContain("quorumbook_auth_registrations_total 1");
    // An alert uses this one.
    expect(metrics.body).toMatch(/^quorumbook_auth_request_seconds_count\{.*status="201"/m);
    expect(metrics.body).toContain('route="/api/auth/register",status="201"');
  });
});
