// @module-tag feature
import { describe, expect, it } from "vitest";
import { PASSWORD, refusalOf, refused, sessionOf, START, testServer } from "../fixtures.ts";

const INVITATIONS = "/api/auth/invitations";

async function club(registration: "invited" | "closed" = "invited") {
  const server = await testServer({ registration, rateLimit: 0, pageOrigin: "https://bets.example" });
  const { users, hasher } = server.services.accounts;
  await users.create({
    username: "boss",
    role: "admin",
    passwordHash: await hasher.hash(PASSWORD),
    createdAt: START,
  });
  const headers = sessionOf(
    await server.post("/api/auth/login", { username: "boss", password: PASSWORD }),
  ).bearer;
  return {
    server,
    headers,
    invite: async (body: object) => (await server.post(INVITATIONS, body, { headers })).json(),
    register: (username: string, more: object = {}) =>
      server.post("/api/auth/register", { username, password: PASSWORD, ...more }),
  };
}

describe("an invitation", () => {
  it("opens as many accounts as it has uses, even in a race", async () => {
    const { server, headers, invite, register } = await club();
    const { id, code, url } = await invite({ uses: 2 });
    expect(url).toBe(`https://bets.example/join#invitation=${code}`);
    const answers = await Promise.all(
      ["ann", "bob", "cem", "dan"].map((name) => register(name, { invitation: code })),
    );
    expect(answers.map(({ statusCode }) => statusCode).sort((a, b) => a - b)).toEqual([201, 201, 403, 403]);
    const listed = await server.get(INVITATIONS, { headers });
    expect(listed.json().items).toMatchObject([{ id, uses: 2, usesLeft: 0 }]);
    const rows = await server.database.queries.selectFrom("invitations").selectAll().execute();
    expect(listed.body + JSON.stringify(rows)).not.toContain(code);
  });

  it("is used up only by a new account, however it is typed", async () => {
    const { invite, register } = await club();
    const { code } = await invite({ uses: 1 });
    expect((await register("boss", { invitation: code })).statusCode).toBe(409);
    expect((await register("ann", { invitation: code, password: "1234567890" })).statusCode).toBe(400);
    expect(
      (await register("ann", { invitation: ` ${code.toLowerCase().replaceAll("-", " ")}` })).statusCode,
    ).toBe(201);
  });

  it("does not work late or after it was ended, and strangers learn no names", async () => {
    const { server, headers, invite, register } = await club();
    const short = await invite({ uses: 9, expiresAt: new Date(START + 1_000).toISOString() });
    const ended = await invite({ uses: 9 });
    await server.app.inject({ method: "DELETE", url: `${INVITATIONS}/${ended.id}`, headers });
    server.clock.advance(1_000);
    for (const invitation of [short.code, ended.code, "", undefined]) {
      for (const name of ["ann", "boss"])
        expect(refusalOf(await register(name, { invitation }))).toEqual(refused(403, "invitation_required"));
    }
  });

  it("can be checked without being used, and a used one looks like one that never was", async () => {
    const { server, invite, register } = await club();
    const { code } = await invite({ uses: 1 });
    const check = (invitation: string) => server.post(`${INVITATIONS}/check`, { invitation });
    expect((await check(code)).statusCode).toBe(204);
    expect((await register("ann", { invitation: code })).statusCode).toBe(201);
    expect(refusalOf(await check(code))).toEqual(refused(403, "invitation_required"));
    expect((await check(code)).json().detail).toBe((await check("never")).json().detail);
  });

  it("opens no account in a closed book", async () => {
    const { invite, register } = await club("closed");
    const { code } = await invite({ uses: 1 });
    expect(refusalOf(await register("ann", { invitation: code }))).toEqual(refused(403, "forbidden"));
  });

  it("is made by admins only", async () => {
    const server = await testServer();
    for (const role of ["bettor", "support", "trader", "operator"] as const) {
      const headers = (await server.join(role, role)).bearer;
      expect((await server.post(INVITATIONS, { uses: 1 }, { headers })).statusCode, role).toBe(403);
    }
  });
});

it("names the invitation that a member has used, for as long as it admits somebody", async () => {
  const server = await testServer({ registration: "invited" });
  const { invitations, accounts } = server.services;
  const boss = await accounts.users.create({
    username: "boss",
    role: "admin",
    passwordHash: "h",
    createdAt: server.clock(),
  });
  if (boss === "username_taken") throw new Error(boss);
  const by = { actor: boss.id, at: server.clock() };
  const make = (code: string, uses: number) =>
    invitations.create(code, { uses, expiresAt: by.at + 60_000 }, by);
  const [group, other] = [
    await make("GROUP", 5),
    await make("OTHER", 5),
    await make("SINGLE", 1),
    await make("UNUSED", 5),
  ];
  const join = async (username: string, invitation: string) =>
    (await server.post("/api/auth/register", { username, password: PASSWORD, invitation })).json().user.id;
  const [ann, bob, cyd] = [
    await join("ann", "GROUP"),
    await join("bob", "OTHER"),
    await join("cyd", "SINGLE"),
  ];
  const usedBy = async (id: typeof boss.id) =>
    (await invitations.usedBy(id, server.clock())).map((one) => one.id);
  expect(await Promise.all([ann, bob, cyd, boss.id].map(usedBy))).toEqual([[group.id], [other.id], [], []]);
  // An earlier release has not recorded which one it was.
  await server.database.queries.updateTable("user_audit").set({ before_value: null }).execute();
  expect(await usedBy(ann)).toEqual([other.id, group.id]);
  server.clock.advance(60_000);
  expect(await usedBy(ann)).toEqual([]);
});
