// @module-tag feature
import type { LightMyRequestResponse } from "fastify";
import { decodeJwt } from "jose";
import { describe, expect, it } from "vitest";
import { hashOfCode, newRecoveryCode } from "../../src/second-factor/recovery-codes.ts";
import { terminalCode } from "../../src/terminal/terminal-code.ts";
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

  it("replaces the password for a change of destination, but only for ten minutes", async () => {
    const server = await testServer();
    const { device } = await withPasskey(server, "alice");
    const passkey = device.sign((await logIn(server, "alice")).json().passkey);
    const { bearer: headers } = sessionOf(await logIn(server, "alice", { passkey }));
    const set = async (text: string) =>
      (await server.app.inject({ method: "PUT", url: "/api/auth/destination", headers, payload: { text } }))
        .statusCode;
    server.clock.advance(599_999);
    expect(await set("IBAN 1")).toBe(200);
    server.clock.advance(1);
    expect(await set("IBAN 2")).toBe(403);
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

  it("is kept without its certificates, whose URLs the server would have to fetch", async () => {
    const server = await testServer();
    const alice = await server.join("alice");
    const options = (await call(server, "POST", "passkeys/options", alice, confirmed)).json();
    const device = new VirtualDevice(undefined, 1023);
    const passkey = device.create(options, [new Uint8Array([48, 0])]);
    expect((await call(server, "POST", "passkeys", alice, { name: "x", passkey })).statusCode).toBe(201);
    const signed = device.sign((await logIn(server, "alice")).json().passkey);
    expect((await logIn(server, "alice", { passkey: signed })).statusCode).toBe(200);
  });

  it("lets its owner in while a thief of the password guesses, and the log shows the thief", async () => {
    const server = await testServer();
    const { device, session } = await withPasskey(server, "alice");
    for (let i = 0; i < 12; i += 1) await logIn(server, "alice", { recoveryCode: newRecoveryCode() });
    const { passkey } = (await logIn(server, "alice")).json();
    expect((await logIn(server, "alice", { passkey: device.sign(passkey) })).statusCode).toBe(200);
    const entries = await server.services.audit.list({ userId: session.id, limit: 2 });
    expect(entries.map(({ action }) => action)).toEqual(["logged_in", "second_factor_asked"]);
  });

  it("has another user handle in each book, so that a device keeps both for one host", async () => {
    const handles = [];
    for (const laterMs of [0, 1]) {
      const server = await testServer();
      server.clock.advance(laterMs);
      const admin = await server.join("admin", "admin");
      handles.push((await call(server, "POST", "passkeys/options", admin, confirmed)).json().user.id);
    }
    expect(handles[0]).toHaveLength(43);
    expect(handles[0]).not.toBe(handles[1]);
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

  it("ends the older logins, and the last one is removed only with the password", async () => {
    const server = await testServer();
    const old = await server.join("alice", "admin");
    const phone = sessionOf(await logIn(server, "alice"));
    expect((await add(server, phone, new VirtualDevice())).statusCode).toBe(201);
    expect((await server.get(FACTORS, { headers: old.bearer })).statusCode).toBe(401);
    for (const path of ["passkeys/1", `users/${phone.id}/second-factors`])
      expect(refusalOf(await call(server, "DELETE", path, phone)), path).toEqual(refused(403, "forbidden"));
    expect((await call(server, "DELETE", "passkeys/1", phone, { currentPassword: "wrong" })).statusCode).toBe(
      403,
    );
    expect((await call(server, "DELETE", "passkeys/1", phone, confirmed)).statusCode).toBe(204);
    expect((await call(server, "DELETE", "passkeys/1", phone)).statusCode).toBe(404);
    expect((await logIn(server, "alice")).statusCode).toBe(200);
  });
});

describe("a terminal", () => {
  const secret = "s".repeat(43);
  const claim = (server: TestServer, own = secret) =>
    server.post("/api/auth/terminal/claim", { secret: own });
  const confirm = (server: TestServer, who: Session, currentPassword = PASSWORD) =>
    call(server, "POST", "terminal/confirm", who, {
      code: terminalCode(secret).toLowerCase(),
      currentPassword,
    });

  it("gets one login of a day, with the second factor of the page that confirmed its code", async () => {
    const server = await testServer({ adminsNeedSecondFactor: true });
    const { session } = await withPasskey(server, "boss", "admin");
    expect((await confirm(server, session, "wrong")).statusCode).toBe(403);
    expect((await claim(server)).statusCode).toBe(404);
    expect((await confirm(server, session)).statusCode).toBe(204);
    expect((await claim(server, "t".repeat(43))).statusCode).toBe(404);
    const claimed = await claim(server);
    expect(claimed.json().user).toMatchObject({ id: session.id, role: "admin" });
    expect((await claim(server)).statusCode).toBe(404);
    server.clock.advance(86_400_000);
    const renewed = await server.post("/api/auth/refresh", undefined, {
      headers: { cookie: cookieOf(claimed) },
    });
    expect(renewed.statusCode).toBe(401);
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

  it("so has all other staff", async () => {
    const server = await testServer({ adminsNeedSecondFactor: true });
    for (const role of ["support", "trader", "operator"] as const)
      expect(decodeJwt((await server.join(role, role)).accessToken), role).toMatchObject({ role: "bettor" });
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
