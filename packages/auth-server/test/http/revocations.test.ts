// @module-tag feature
import { decodeJwt } from "jose";
import { describe, expect, it } from "vitest";
import { PASSWORD, type Session, sessionOf, type TestServer, testServer } from "../fixtures.ts";

const HOUR = 3_600_000;

function change(
  server: TestServer,
  id: Parameters<TestServer["services"]["accounts"]["users"]["update"]>[0],
) {
  const { users } = server.services.accounts;
  return {
    to: (what: { disabled?: boolean; role?: "operator" }) =>
      users.update(id, what, { actor: undefined, at: server.clock() }),
  };
}

interface Listed {
  readonly at: number;
  readonly items: readonly unknown[];
  readonly sessions: readonly unknown[];
}

async function list(server: TestServer, since?: number): Promise<Listed> {
  const answer = await server.get(`/internal/revocations${since === undefined ? "" : `?since=${since}`}`);
  expect(answer.statusCode).toBe(200);
  return answer.json<Listed>();
}

const listed = async (server: TestServer) => (await list(server)).items;

const issuedAt = (token: string): number => decodeJwt(token).iat ?? 0;

describe("the list of revoked tokens", () => {
  it("revokes all tokens of a disabled user, even those of the same second", async () => {
    const server = await testServer();
    const { id, accessToken } = await server.join("alice");
    expect(await listed(server)).toEqual([]);
    await change(server, id).to({ disabled: true });
    expect(await listed(server)).toEqual([{ userId: id, notBefore: issuedAt(accessToken) + 1 }]);
  });

  it("spares the token of a login right after the change", async () => {
    const server = await testServer();
    const { id } = await server.join("alice");
    server.clock.advance(1_500);
    await change(server, id).to({ role: "operator" });
    const { bearer } = sessionOf(
      await server.post("/api/auth/login", { username: "alice", password: PASSWORD }),
    );
    const payload = { currentPassword: PASSWORD, newPassword: "another-long-secret" };
    await server.app.inject({ method: "PUT", url: "/api/auth/password", headers: bearer, payload });
    const login = await server.post("/api/auth/login", { username: "alice", password: payload.newPassword });
    const { accessToken } = login.json<{ accessToken: string }>();
    expect(await listed(server)).toEqual([{ userId: id, notBefore: issuedAt(accessToken) }]);
  });

  it("names the user who logged out everywhere, not the one who logged out here", async () => {
    const server = await testServer();
    const [alice, bob] = [await server.join("alice"), await server.join("bob")];
    await server.post("/api/auth/logout", undefined, { headers: { cookie: bob.cookie } });
    await server.post("/api/auth/logout-all", undefined, { headers: alice.bearer });
    expect(await listed(server)).toEqual([expect.objectContaining({ userId: alice.id })]);
  });

  it("lists each ended session, with the expiry of its last token", async () => {
    const server = await testServer();
    const alice = await server.join("alice");
    await server.join("bob");
    expect((await list(server)).sessions).toEqual([]);
    await server.post("/api/auth/logout", undefined, { headers: { cookie: alice.cookie } });
    const { sid } = decodeJwt(alice.accessToken);
    const until = server.clock() + 900_000 + 300_000;
    const ended = [{ id: sid, userId: alice.id, until }];
    expect(await list(server)).toEqual({
      at: server.clock(),
      keys: [server.key.kid],
      items: [],
      sessions: ended,
    });
    server.clock.advance(1_200_001);
    expect((await list(server)).sessions).toEqual([]);
  });

  it("returns only new entries after `since`, with a small overlap", async () => {
    const server = await testServer({ accessLifetime: 7200 });
    const [alice, bob] = [await server.join("alice"), await server.join("bob")];
    const logOut = ({ cookie }: Session) =>
      server.post("/api/auth/logout", undefined, { headers: { cookie } });
    await logOut(alice);
    const { at } = await list(server);
    expect((await list(server, at)).sessions).toHaveLength(1);
    server.clock.advance(HOUR);
    await logOut(bob);
    expect((await list(server, at + HOUR)).sessions).toHaveLength(1);
    expect((await list(server)).sessions).toHaveLength(2);
  });

  it("drops entries whose tokens have all expired", async () => {
    const server = await testServer();
    const { id } = await server.join("alice");
    await change(server, id).to({ disabled: true });
    server.clock.advance(900_000);
    expect(await listed(server)).toHaveLength(1);
    server.clock.advance(HOUR);
    // A node that starts also gets the users whose requests may still wait in the inbox.
    expect(await listed(server)).toHaveLength(1);
    server.clock.advance(24 * HOUR);
    expect(await listed(server)).toEqual([]);
  });
});
