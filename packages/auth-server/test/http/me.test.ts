// @module-tag feature
import { decodeJwt, importJWK, SignJWT } from "jose";
import { describe, expect, it } from "vitest";
import { generateSigningKey } from "../../src/tokens/generate-signing-key.ts";
import {
  FIRST_ID,
  refusalOf,
  refused,
  type Session,
  START,
  type TestServer,
  testServer,
} from "../fixtures.ts";

const ME = "/api/auth/me";
const NOW = START / 1000;

const CLAIMS = {
  iss: "quorumbook",
  aud: "quorumbook",
  sub: FIRST_ID,
  role: "admin",
  exp: NOW + 900,
  iat: NOW,
};

/** The claims of a token of that session. */
const of = ({ accessToken }: Session) => ({ ...CLAIMS, sid: decodeJwt(accessToken)["sid"] });

async function signed(server: TestServer, claims: Record<string, unknown>): Promise<string> {
  const header = { alg: "EdDSA", kid: server.key.kid };
  return await new SignJWT(claims).setProtectedHeader(header).sign(await importJWK(server.key.jwk, "EdDSA"));
}

const base64url = (value: unknown) => Buffer.from(JSON.stringify(value)).toString("base64url");

describe("me", () => {
  it("returns the token's user", async () => {
    const server = await testServer();
    const { bearer } = await server.join("alice");
    const response = await server.get(ME, { headers: bearer });
    expect(response.json()).toEqual({
      id: FIRST_ID,
      username: "alice",
      role: "bettor",
      createdAt: "2026-01-01T00:00:00.000Z",
    });
  });

  it("accepts the valid token from which the invalid ones are derived", async () => {
    const server = await testServer();
    const alice = await server.join("alice");
    const headers = { authorization: `Bearer ${await signed(server, of(alice))}` };
    expect((await server.get(ME, { headers })).statusCode).toBe(200);
  });

  it("refuses every invalid token in the same way", async () => {
    const server = await testServer();
    const alice = await server.join("alice");
    const bob = await server.join("bob");
    const { accessToken } = alice;
    const claims = of(alice);
    const [head = "", body = "", signature = ""] = accessToken.split(".");
    const stranger = await generateSigningKey(START);
    const forged = await new SignJWT(claims)
      .setProtectedHeader({ alg: "EdDSA", kid: server.key.kid })
      .sign(await importJWK(stranger.jwk, "EdDSA"));
    const hmac = await new SignJWT(claims)
      .setProtectedHeader({ alg: "HS256", kid: server.key.kid })
      .sign(Buffer.from(server.key.jwk.x ?? ""));
    const tokens = {
      missing: undefined,
      empty: "Bearer ",
      "of another scheme": `Basic ${accessToken}`,
      "no token": "Bearer abc",
      unsigned: `Bearer ${base64url({ alg: "none" })}.${body}.`,
      altered: `Bearer ${head}.${base64url({ ...claims, sub: "2" })}.${signature}`,
      "signed by a stranger": `Bearer ${forged}`,
      "signed with the public key": `Bearer ${hmac}`,
      "of another issuer": `Bearer ${await signed(server, { ...claims, iss: "else" })}`,
      "for another audience": `Bearer ${await signed(server, { ...claims, aud: "else" })}`,
      "expired, for another audience": `Bearer ${await signed(server, { ...claims, aud: "else", exp: NOW })}`,
      "expired, of no session": `Bearer ${await signed(server, { ...claims, sid: "0", exp: NOW })}`,
      "without an end": `Bearer ${await signed(server, { ...claims, exp: undefined })}`,
      "of nobody": `Bearer ${await signed(server, { ...claims, sub: "99" })}`,
      "of no session": `Bearer ${await signed(server, CLAIMS)}`,
      "of a session that never was": `Bearer ${await signed(server, { ...claims, sid: "0" })}`,
      "of somebody else's session": `Bearer ${await signed(server, { ...claims, sid: of(bob).sid })}`,
      "of no user": `Bearer ${await signed(server, { ...claims, sub: "1 or 1=1" })}`,
    };
    const bodies = new Set<string>();
    for (const [what, authorization] of Object.entries(tokens)) {
      const response = await server.get(ME, {
        headers: authorization === undefined ? {} : { authorization },
      });
      expect(refusalOf(response), what).toEqual(refused(401, "unauthenticated"));
      bodies.add(response.body);
    }
    expect(bodies.size).toBe(1);
  });

  it("refuses a token from the moment it expires", async () => {
    const server = await testServer({ accessLifetime: 60 });
    const { bearer } = await server.join("alice");
    server.clock.advance(59_000);
    expect((await server.get(ME, { headers: bearer })).statusCode).toBe(200);
    server.clock.advance(1_000);
    const response = await server.get(ME, { headers: bearer });
    expect(refusalOf(response)).toEqual(refused(401, "unauthenticated"));
    expect(response.body).toContain("has expired");
  });

  it.each([
    [ME, 401, "needs a login, not an API key"],
    [`${ME}/`, 404, "Remove the trailing slash"],
    ["/api/auth/login", 404, "takes POST, not GET"],
    ["/internal/audit", 404, "No route has this method and path"],
  ])("explains GET %s with an API key", async (path, status, words) => {
    const response = await (await testServer()).get(path, { headers: { authorization: "Bearer qbk_abc" } });
    expect([response.statusCode, response.body]).toEqual([status, expect.stringContaining(words)]);
  });

  it("refuses a disabled user's token at once", async () => {
    const server = await testServer();
    const { id, bearer } = await server.join("alice");
    await server.services.accounts.users.update(
      id,
      { disabled: true },
      { actor: undefined, at: server.clock() },
    );
    expect((await server.get(ME, { headers: bearer })).statusCode).toBe(401);
  });
});
