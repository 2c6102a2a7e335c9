// @module-tag feature
import { describe, expect, it } from "vitest";
import { PASSWORD, refusalOf, refused, type Session, type TestServer, testServer } from "../fixtures.ts";

const AUDIT = "/api/auth/audit";

interface Entry {
  readonly action: string;
  readonly user: { readonly username: string };
  readonly actor: { readonly username: string } | null;
}

async function entries(server: TestServer, { bearer }: Session, query = ""): Promise<Entry[]> {
  const answer = await server.get(AUDIT + query, { headers: bearer });
  expect(answer.statusCode).toBe(200);
  return answer.json<{ items: Entry[] }>().items;
}

const inWords = ({ user, action, actor }: Entry) =>
  `${actor?.username ?? "somebody"} ${action} ${user.username}`;

describe("the audit log", () => {
  it("is for admins", async () => {
    const server = await testServer();
    const { bearer } = await server.join("operator1", "operator");
    expect(refusalOf(await server.get(AUDIT, { headers: bearer }))).toEqual(refused(403, "forbidden"));
    expect(refusalOf(await server.get(AUDIT))).toEqual(refused(401, "unauthenticated"));
  });

  it("records logins, failed logins and changes", async () => {
    const server = await testServer();
    const boss = await server.join("boss", "admin");
    const alice = await server.join("alice");
    await server.post("/api/auth/login", { username: "alice", password: "not-the-password" });
    await server.post("/api/auth/login", { username: "nobody", password: "not-the-password" });
    await expect.poll(async () => await entries(server, boss)).toHaveLength(7);
    await server.get("/api/auth/users", { headers: alice.bearer });
    await server.get("/api/auth/users", { headers: alice.bearer });
    await expect.poll(async () => await entries(server, boss)).toHaveLength(8);
    const patch = { method: "PATCH", url: `/api/auth/users/${alice.id}`, headers: boss.bearer } as const;
    await server.app.inject({ ...patch, payload: { role: "admin" } });
    expect((await entries(server, boss)).map(inWords)).toEqual([
      "boss role_changed alice",
      "alice refused alice",
      "somebody login_failed alice",
      "alice logged_in alice",
      "somebody user_created alice",
      "boss logged_in boss",
      "somebody role_changed boss",
      "boss logged_in boss",
      "somebody user_created boss",
    ]);
    expect((await entries(server, boss, `?userId=${alice.id}&limit=1`))[0]).toEqual({
      id: expect.any(String),
      at: "2026-01-01T00:00:00.000Z",
      action: "role_changed",
      user: { id: alice.id, username: "alice" },
      actor: { id: boss.id, username: "boss" },
      before: "bettor",
      after: "admin",
      device: "lightMyRequest",
      address: "127.0.0.1",
    });
  });

  it("is read page by page", async () => {
    const server = await testServer();
    const boss = await server.join("boss", "admin");
    const all = await entries(server, boss);
    const seen: unknown[] = [];
    let query = "?limit=1";
    for (;;) {
      const page = (await server.get(AUDIT + query, { headers: boss.bearer })).json();
      seen.push(...page.items);
      if (page.nextCursor === null) break;
      query = `?limit=1&cursor=${page.nextCursor}`;
    }
    expect(seen).toEqual(all);
    expect(seen.length).toBeGreaterThan(2);
  });

  it("is also in the server's log, without unknown names", async () => {
    let log = "";
    const logger = { level: "info", stream: { write: (line: string) => (log += line) } };
    const server = await testServer({ logger });
    const { id } = await server.join("alice");
    await server.post("/api/auth/login", { username: "alice", password: "not-the-password" });
    await server.post("/api/auth/login", { username: "my-secret-typed-here", password: PASSWORD });
    const lines = log
      .split("\n")
      .filter((line) => line.includes("audit: "))
      .map((line) => JSON.parse(line) as Record<string, unknown>);
    const from = { device: "lightMyRequest", address: "127.0.0.1" };
    expect(lines).toMatchObject([
      { msg: "audit: user created", userId: id, ...from },
      { msg: "audit: login failed", userId: id, reason: "wrong", ...from },
      { msg: "audit: login failed", reason: "wrong", ...from },
    ]);
    expect(log).not.toContain("my-secret-typed-here");
  });
});
