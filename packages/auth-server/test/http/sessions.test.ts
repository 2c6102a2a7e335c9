// @module-tag feature
import { describe, expect, it } from "vitest";
import { deviceName } from "../../src/http/device-name.ts";
import {
  cookieOf,
  PASSWORD,
  refusalOf,
  refused,
  type Session,
  sessionOf,
  type TestServer,
  testServer,
} from "../fixtures.ts";

const SESSIONS = "/api/auth/sessions";
const FIREFOX = "Mozilla/5.0 (X11; Linux x86_64; rv:145.0) Gecko/20100101 Firefox/145.0";

interface Listed {
  readonly id: string;
  readonly device: string;
}

async function listed(server: TestServer, { bearer }: Session): Promise<Listed[]> {
  const answer = await server.get(SESSIONS, { headers: bearer });
  expect(answer.statusCode).toBe(200);
  return answer.json<{ items: Listed[] }>().items;
}

const end = (server: TestServer, id: string, { bearer }: Session) =>
  server.app.inject({ method: "DELETE", url: `${SESSIONS}/${id}`, headers: bearer });

async function logIn(server: TestServer, username: string, headers = {}): Promise<Session> {
  return sessionOf(await server.post("/api/auth/login", { username, password: PASSWORD }, { headers }));
}

const statusOf = async (server: TestServer, { bearer }: Session) =>
  (await server.get("/api/auth/me", { headers: bearer })).statusCode;

describe("a user's sessions", () => {
  it("are listed with device, address and times, and the current one is marked", async () => {
    const server = await testServer();
    await server.join("bob");
    const first = await server.join("alice");
    server.clock.advance(60_000);
    const login = { username: "alice", password: PASSWORD };
    const from = { headers: { "user-agent": FIREFOX }, remoteAddress: "2001:db8:1:2::7" };
    await server.post("/api/auth/login", login, from);
    const answer = await server.get(SESSIONS, { headers: first.bearer });
    expect(answer.json()).toEqual({
      items: [
        {
          id: expect.any(String),
          device: "Firefox on Linux",
          address: "2001:db8:1:2::/64",
          startedAt: "2026-01-01T00:01:00.000Z",
          usedAt: "2026-01-01T00:01:00.000Z",
          expiresAt: "2026-01-31T00:01:00.000Z",
          isThisOne: false,
        },
        {
          id: expect.any(String),
          device: "lightMyRequest",
          address: "127.0.0.1",
          startedAt: "2026-01-01T00:00:00.000Z",
          usedAt: "2026-01-01T00:00:00.000Z",
          expiresAt: "2026-01-31T00:00:00.000Z",
          isThisOne: true,
        },
      ],
    });
  });

  it("can be ended one by one, with all their tokens at once", async () => {
    const server = await testServer();
    const phone = await server.join("alice");
    const laptop = await logIn(server, "alice", { "user-agent": FIREFOX });
    const lost = (await listed(server, laptop)).find(({ device }) => device !== "Firefox on Linux");
    expect((await end(server, lost?.id ?? "", laptop)).statusCode).toBe(204);
    expect(await statusOf(server, phone)).toBe(401);
    const renewal = await server.post("/api/auth/refresh", undefined, { headers: { cookie: phone.cookie } });
    expect(renewal.statusCode).toBe(401);
    expect(await statusOf(server, laptop)).toBe(200);
    expect(await listed(server, laptop)).toHaveLength(1);
  });

  it("cannot be seen or ended by other users", async () => {
    const server = await testServer();
    const [alice, boss] = [await server.join("alice"), await server.join("boss", "admin")];
    const [hers] = await listed(server, alice);
    for (const id of [hers?.id ?? "", "nonsense", "%00"]) {
      expect(refusalOf(await end(server, id, boss)), id).toEqual(refused(404, "not_found"));
    }
    expect(await statusOf(server, alice)).toBe(200);
  });

  it("end when the same browser logs in again", async () => {
    const server = await testServer();
    const before = await server.join("alice");
    const after = await logIn(server, "alice", { cookie: before.cookie });
    expect(await statusOf(server, before)).toBe(401);
    expect(await listed(server, after)).toHaveLength(1);
  });

  it("revoke their access tokens, however they end", async () => {
    const server = await testServer();
    const change = { currentPassword: PASSWORD, newPassword: "another-long-secret" };
    const { users } = server.services.accounts;
    const ways: Record<string, (session: Session) => Promise<unknown>> = {
      "by logging out": ({ cookie }) => server.post("/api/auth/logout", undefined, { headers: { cookie } }),
      "by logging out everywhere": ({ bearer }) =>
        server.post("/api/auth/logout-all", undefined, { headers: bearer }),
      "by a new password": ({ bearer }) =>
        server.app.inject({ method: "PUT", url: "/api/auth/password", headers: bearer, payload: change }),
      "by a new role": ({ id }) =>
        users.update(id, { role: "operator" }, { actor: undefined, at: server.clock() }),
      "with the account": ({ id }) =>
        users.update(id, { disabled: true }, { actor: undefined, at: server.clock() }),
      "by a cookie that was used twice": async ({ cookie }) => {
        await server.post("/api/auth/refresh", undefined, { headers: { cookie } });
        server.clock.advance(30_001);
        await server.post("/api/auth/refresh", undefined, { headers: { cookie } });
      },
    };
    for (const [at, [way, ending]] of Object.entries(ways).entries()) {
      const session = await server.join(`user${at}`);
      expect(await statusOf(server, session), way).toBe(200);
      await ending(session);
      expect(await statusOf(server, session), way).toBe(401);
    }
  });

  it("continue after a renewal, and the old access token stays valid", async () => {
    const server = await testServer();
    const session = await server.join("alice");
    const renewed = await server.post("/api/auth/refresh", undefined, {
      headers: { cookie: session.cookie },
    });
    expect(cookieOf(renewed)).not.toBe(session.cookie);
    expect(await statusOf(server, session)).toBe(200);
    expect(await listed(server, session)).toHaveLength(1);
  });
});

describe("a device", () => {
  it.each([
    [FIREFOX, "Firefox on Linux"],
    [
      "Mozilla/5.0 (Windows NT 10.0; Win64; x64) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/142.0.0.0 Safari/537.36 Edg/142.0.0.0",
      "Edge on Windows",
    ],
    [
      "Mozilla/5.0 (Linux; Android 10; K) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/142.0.0.0 Mobile Safari/537.36",
      "Chrome on Android",
    ],
    [
      "Mozilla/5.0 (iPhone; CPU iPhone OS 18_7 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/26.0 Mobile/15E148 Safari/604.1",
      "Safari on an iPhone",
    ],
    [
      "Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/26.0 Safari/605.1.15",
      "Safari on a Mac",
    ],
    ["curl/8.14.1", "curl"],
    ["<script>alert(1)</script>", "an unknown device"],
    ["x".repeat(5_000), "x".repeat(64)],
    [undefined, "an unknown device"],
  ])("with the User-Agent %s is named %s", (userAgent, name) => {
    expect(deviceName(userAgent)).toBe(name);
  });
});
