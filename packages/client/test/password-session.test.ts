import { expect, test } from "vitest";
import { PasswordSession } from "@quorumbook/client";

function sessionOf() {
  let now = 0;
  let logins = 0;
  const fetch = async (path: string, init: RequestInit): Promise<Response> => {
    logins += 1;
    const { password } = JSON.parse(init.body as string) as { password: string };
    if (password !== "right") {
      return new Response(JSON.stringify({ code: "invalid_credentials", detail: "no" }), {
        status: 401,
        headers: { "content-type": "application/problem+json" },
      });
    }
    const user = { id: "u1", username: "ann", role: "bettor" };
    return Response.json({ user, accessToken: `${path} ${logins}`, expiresIn: 100 });
  };
  const session = new PasswordSession({ fetch, now: () => now });
  return {
    session,
    logins: () => logins,
    advance: (ms: number) => {
      now += ms;
    },
  };
}

test("a guest has no token, and cannot renew one", async () => {
  const { session, logins } = sessionOf();
  expect(await session.token()).toBeNull();
  expect(await session.renew("old")).toBe(false);
  expect(logins()).toBe(0);
});

test("a token is renewed shortly before it expires, once for all callers", async () => {
  const { session, logins, advance } = sessionOf();
  expect(await session.login("ann", "right")).toBeNull();
  expect(session.user).toMatchObject({ username: "ann" });
  advance(79_000);
  expect(await session.token()).toBe("/api/auth/login 1");
  advance(2_000);
  const tokens = await Promise.all([session.token(), session.token(), session.token()]);
  expect(new Set(tokens)).toEqual(new Set(["/api/auth/login 2"]));
  expect(logins()).toBe(2);
});

test("a refused token is renewed, unless another request has done so", async () => {
  const { session, logins } = sessionOf();
  await session.register("ann", "right");
  const first = await session.token();
  expect(await session.renew(first ?? "")).toBe(true);
  expect(await session.renew(first ?? "")).toBe(true);
  expect(logins()).toBe(2);
});

test("a session is renewed by its cookie, or by a new login if it has ended", async () => {
  const asked: string[] = [];
  let isAlive = true;
  const fetch = async (path: string, init: RequestInit): Promise<Response> => {
    asked.push(`${path} ${new Headers(init.headers).get("cookie") ?? "-"}`);
    if (path.endsWith("/refresh") && !isAlive) return new Response(null, { status: 401 });
    const user = { id: "u1", username: "ann", role: "bettor" };
    const headers = new Headers([
      ["set-cookie", `refresh=r${asked.length}; Path=/api/auth; HttpOnly`],
      ["set-cookie", "device=d; Path=/api/auth; HttpOnly"],
    ]);
    return Response.json({ user, accessToken: `token ${asked.length}`, expiresIn: 100 }, { headers });
  };
  const session = new PasswordSession({ fetch, now: () => 0 });
  await session.login("ann", "right");
  expect(await session.renew("token 1")).toBe(true);
  expect(await session.token()).toBe("token 2");
  isAlive = false;
  expect(await session.renew("token 2")).toBe(true);
  expect(asked).toEqual([
    "/api/auth/login -",
    "/api/auth/refresh refresh=r1; device=d",
    "/api/auth/refresh refresh=r2; device=d",
    "/api/auth/login refresh=r2; device=d",
  ]);
});

test("a wrong password returns a problem, and the client stays a guest", async () => {
  const { session } = sessionOf();
  expect(await session.login("ann", "wrong")).toMatchObject({ code: "invalid_credentials", status: 401 });
  expect(await session.token()).toBeNull();
});

test.each([
  ["invalid_credentials", 401, 1],
  ["second_factor_required", 401, 1],
  ["rate_limited", 429, 2],
  ["overloaded", 503, 10],
])("after %s (%i), ten requests in 100 s cause %i logins", async (code, status, expected) => {
  const server = { refuses: false, refused: 0, now: 0 };
  const fetch = async (): Promise<Response> => {
    if (!server.refuses) return Response.json({ user: {}, accessToken: "token", expiresIn: 100 });
    server.refused += 1;
    return Response.json({ code }, { status, headers: { "content-type": "application/problem+json" } });
  };
  const session = new PasswordSession({ fetch, now: () => server.now });
  await session.login("ann", "old");
  server.refuses = true;
  for (; server.now < 100_000; server.now += 10_000) expect(await session.renew("token")).toBe(false);
  expect(server.refused).toBe(expected);
  server.refuses = false;
  await session.login("ann", "new");
  expect(await session.token()).toBe("token");
});
