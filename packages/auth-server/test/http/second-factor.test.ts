import type { LightMyRequestResponse } from "fastify";
import { decodeJwt } from "jose";
import { describe, expect, it } from "vitest";
import { hashOfCode, newRecoveryCode } from "../../src/second-factor/recovery-codes.ts";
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
import { VirtualDevice } from "../virtual-device.ts";

const FACTORS = "/api/auth/second-factors";
const PAGE = { host: "localhost" };

function call(server: TestServer, method: "POST" | "DELETE", path: string, who: Session, payload?: object) {
  const headers = { ...PAGE, ...who.bearer };
  return server.app.inject({ method, url: `/api/auth/${path}`, headers, ...(payload && { payload }) });
}

const confirmed = { currentPassword: PASSWORD };

async function add(server: TestServer, who: Session, device: VirtualDevice, name = "my phone") {
  const options = (await call(server, "POST", "passkeys/options", who, confirmed)).json();
  return await call(server, "POST", "passkeys", who, { name, passkey: device.create(options) });
}

/** A user with a passkey: the session that added it, and the recovery codes. */
async function withPasskey(server: TestServer, username: string, role?: "admin") {
  const session = await server.join(username, role);
  const device = new VirtualDevice();
  const added = await add(server, session, device);
  expect(added.statusCode).toBe(201);
  return { session, device, codes: added.json<{ recoveryCodes: string[] }>().recoveryCodes };
}

function logIn(server: TestServer, username: string, secondFactor?: object): Promise<LightMyRequestResponse> {
  const body = { username, password: PASSWORD, ...(secondFactor && { secondFactor }) };
  return server.post("/api/auth/login", body, { headers: PAGE });
}

describe("a passkey", () => {
  it("is required at every login, and admits its owner", async () => {
    const server = await testServer();
    const { device } = await withPasskey(server, "alice");
    const first = await logIn(server, "alice");
    expect(refusalOf(first)).toEqual(refused(401, "second_factor_required"));
    expect(first.headers["set-cookie"]).toBeUndefined();
    const { passkey } = first.json();
    const second = await logIn(server, "alice", { passkey: device.sign(passkey) });
    expect(second.statusCode).toBe(200);
    const { bearer } = sessionOf(second);
    expect((await server.get(FACTORS, { headers: bearer })).json()).toEqual({
      isRequired: false,
      isProved: true,
      passkeys: [{ id: "1", name: "my phone", createdAt: "2026-01-01T00:00:00.000Z" }],
      recoveryCodesLeft: 10,
    });
  });

  it("accepts each challenge once, within five minutes, for its own page and user", async () => {
    const server = await testServer();
    const { device } = await withPasskey(server, "alice");
    const bob = await withPasskey(server, "bob");
    const ask = async (username = "alice") => (await logIn(server, username)).json().passkey;
    const status = async (passkey: object) => (await logIn(server, "alice", { passkey })).statusCode;
    const signed = device.sign(await ask());
    expect(await status(signed)).toBe(200);
    expect(await status(signed)).toBe(401);
    expect(await status(device.sign({ challenge: "made-up" }))).toBe(401);
    expect(await status(device.sign(await ask("bob")))).toBe(401);
    expect(await status(bob.device.sign(await ask()))).toBe(401);
    const forged = { ...device.sign(await ask()), response: bob.device.sign(await ask()).response };
    expect(await status(forged)).toBe(401);
    const late = await ask();
    server.clock.advance(5 * 60_000);
    expect(await status(device.sign(late))).toBe(401);
    expect(await status(device.sign(await ask()))).toBe(200);
  });

  it("of another origin is refused", async () => {
    const server = await testServer({ pageOrigin: "https://bets.example" });
    const alice = await server.join("alice");
    const phisher = await add(server, alice, new VirtualDevice("https://bets.example.evil"));
    expect(refusalOf(phisher)).toEqual(refused(400, "invalid_request"));
    expect((await add(server, alice, new VirtualDevice("https://bets.example"))).statusCode).toBe(201);
  });

  it("is refused with certificates, whose URLs the server would have to fetch", async () => {
    const server = await testServer();
    const alice = await server.join("alice");
    const options = (await call(server, "POST", "passkeys/options", alice, confirmed)).json();
    const passkey = new VirtualDevice().create(options, [new Uint8Array([48, 0])]);
    const answer = await call(server, "POST", "passkeys", alice, { name: "x", passkey });
    expect(refusalOf(answer)).toEqual(refused(400, "invalid_request"));
  });

  it("can be added only with the password", async () => {
    const server = await testServer();
    const alice = await server.join("alice");
    const guess = { currentPassword: "not-the-password" };
    const refusedOptions = await call(server, "POST", "passkeys/options", alice, guess);
    expect(refusalOf(refusedOptions)).toEqual(refused(403, "wrong_password"));
    const passkey = new VirtualDevice().create({ challenge: "made-up" });
    const uninvited = await call(server, "POST", "passkeys", alice, { name: "x", passkey });
    expect(refusalOf(uninvited)).toEqual(refused(400, "invalid_request"));
  });

  it("cannot be changed from a session that did not use it", async () => {
    const server = await testServer();
    const old = await server.join("alice");
    const phone = sessionOf(await logIn(server, "alice"));
    expect((await add(server, phone, new VirtualDevice())).statusCode).toBe(201);
    for (const [method, path, body] of [
      ["POST", "passkeys/options", confirmed],
      ["POST", "recovery-codes", confirmed],
      ["DELETE", "passkeys/1", undefined],
    ] as const) {
      expect(refusalOf(await call(server, method, path, old, body)), path).toEqual(refused(403, "forbidden"));
    }
    expect((await call(server, "DELETE", "passkeys/1", phone)).statusCode).toBe(204);
    expect((await call(server, "DELETE", "passkeys/1", phone)).statusCode).toBe(404);
    expect((await logIn(server, "alice")).statusCode).toBe(200);
  });
});

describe("a recovery code", () => {
  it("works once, however it is typed", async () => {
    const server = await testServer();
    const { codes } = await withPasskey(server, "alice");
    expect(new Set(codes).size).toBe(10);
    const [code = ""] = codes;
    const typed = code.toLowerCase().replaceAll("-", " ").replaceAll("0", "o");
    const first = await logIn(server, "alice", { recoveryCode: typed });
    expect(first.statusCode).toBe(200);
    expect((await logIn(server, "alice", { recoveryCode: code })).statusCode).toBe(401);
    const renewed = await call(server, "POST", "recovery-codes", sessionOf(first), confirmed);
    expect(renewed.json().recoveryCodes).toHaveLength(10);
    expect((await logIn(server, "alice", { recoveryCode: codes[1] })).statusCode).toBe(401);
    const stored = await server.database.queries.selectFrom("recovery_codes").selectAll().execute();
    expect(JSON.stringify(stored)).not.toContain(renewed.json().recoveryCodes[0]);
  });

  it("has 120 random bits, in unambiguous letters", () => {
    const code = newRecoveryCode();
    expect(code).toMatch(/^(?:[0-9A-HJKMNP-TV-Z]{4}-){5}[0-9A-HJKMNP-TV-Z]{4}$/);
    expect(hashOfCode(code)).not.toBe(hashOfCode(newRecoveryCode()));
  });

  it("is rate limited", async () => {
    const server = await testServer();
    await withPasskey(server, "alice");
    const guess = () => logIn(server, "alice", { recoveryCode: newRecoveryCode() });
    for (let i = 0; i < 10; i += 1) expect((await guess()).statusCode).toBe(401);
    expect(refusalOf(await guess())).toEqual(refused(429, "rate_limited"));
  });
});

describe("if admins need a second factor", () => {
  const ADMINS_ONLY = "/api/auth/users";

  it("an admin has a bettor's rights, also at game nodes, until a passkey is added", async () => {
    const server = await testServer({ adminsNeedSecondFactor: true });
    const boss = await server.join("boss", "admin");
    expect(decodeJwt(boss.accessToken)).toMatchObject({ role: "bettor" });
    const users = async ({ bearer }: Pick<Session, "bearer">) =>
      (await server.get(ADMINS_ONLY, { headers: bearer })).statusCode;
    expect(await users(boss)).toBe(403);
    await add(server, boss, new VirtualDevice());
    expect(await users(boss)).toBe(200);
    const renewed = await server.post("/api/auth/refresh", undefined, { headers: { cookie: boss.cookie } });
    expect(decodeJwt(renewed.json().accessToken)).toMatchObject({ role: "admin" });
    expect(cookieOf(renewed)).not.toBe(boss.cookie);
  });

  it("bettors and operators need none", async () => {
    const server = await testServer({ adminsNeedSecondFactor: true });
    const { accessToken } = await server.join("operator1", "operator");
    expect(decodeJwt(accessToken)).toMatchObject({ role: "operator" });
  });
});

describe("a user who has lost every passkey and code", () => {
  it("can log in with the password after an admin's reset", async () => {
    const server = await testServer();
    const { session } = await withPasskey(server, "alice");
    const boss = await server.join("boss", "admin");
    const path = `users/${session.id}/second-factors`;
    expect((await call(server, "DELETE", path, session)).statusCode).toBe(403);
    expect((await call(server, "DELETE", "users/99/second-factors", boss)).statusCode).toBe(404);
    expect((await call(server, "DELETE", path, boss)).statusCode).toBe(204);
    expect((await server.get("/api/auth/me", { headers: session.bearer })).statusCode).toBe(401);
    expect((await logIn(server, "alice")).statusCode).toBe(200);
    const [entry] = await server.services.audit
      .list({ userId: session.id, limit: 2 })
      .then((all) => all.slice(1));
    expect(entry).toMatchObject({ action: "second_factor_reset", actor: boss.id });
  });
});
