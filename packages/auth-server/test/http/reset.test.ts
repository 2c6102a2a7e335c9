// @module-tag feature
import { createServer, type AddressInfo, type Socket } from "node:net";
import { waitFor } from "@quorumbook/test-support";
import { describe, expect, it, onTestFinished } from "vitest";
import { PASSWORD, refusalOf, refused, type Session, type TestServer, testServer } from "../fixtures.ts";
import { mailServer } from "../mail-server.ts";

const NEW = "quite another secret";
const HOUR = 3_600_000;
const ORIGIN = "https://bets.example";

const askLink = (server: TestServer, by: Session, id: string) =>
  server.post(`/api/auth/users/${id}/reset-link`, undefined, {
    headers: { ...by.bearer, host: "other.example" },
  });
const reset = (server: TestServer, token: string, password = NEW) =>
  server.post("/api/auth/reset", { token, password });
const logIn = async (server: TestServer, username: string, password: string) =>
  (await server.post("/api/auth/login", { username, password })).statusCode;
const setEmail = (
  server: TestServer,
  { bearer: headers }: Session,
  email: string | null,
  currentPassword = PASSWORD,
) =>
  server.app.inject({ method: "PUT", url: "/api/auth/email", headers, payload: { email, currentPassword } });
const forgot = (server: TestServer, email: string) =>
  server.post("/api/auth/forgot", { email }, { headers: { host: "other.example" } });

describe("a reset link", () => {
  it("works once, for its own account, ends all sessions and logs nobody in", async () => {
    const server = await testServer();
    const [boss, ann] = [await server.join("boss", "admin"), await server.join("ann")];
    const { url, token } = (await askLink(server, boss, ann.id)).json();
    expect(url).toBe(`/reset#token=${token}`);
    expect(
      JSON.stringify(await server.database.queries.selectFrom("tickets").selectAll().execute()),
    ).not.toContain(token);
    expect((await reset(server, token, "1234567890")).json().errors).toMatchObject([{ path: "/password" }]);
    const answers = await Promise.all([reset(server, token), reset(server, token)]);
    expect(answers.map(({ statusCode }) => statusCode).sort((a, b) => a - b)).toEqual([204, 400]);
    expect(answers.flatMap(({ cookies }) => cookies)).toEqual([]);
    expect((await server.get("/api/auth/me", { headers: ann.bearer })).statusCode).toBe(401);
    expect([
      await logIn(server, "ann", PASSWORD),
      await logIn(server, "ann", NEW),
      await logIn(server, "boss", NEW),
    ]).toEqual([401, 200, 401]);
    const audit = await server.services.audit.list({ limit: 9, userId: ann.id });
    expect(audit).toContainEqual(expect.objectContaining({ action: "reset_link_made", actor: boss.id }));
  });

  it("ends after an hour, and with a newer link, password or role", async () => {
    const server = await testServer({ accessLifetime: 86_400 });
    const boss = await server.join("boss", "admin");
    const endings: ((user: Session) => unknown)[] = [
      () => server.clock.advance(HOUR),
      ({ id }) => askLink(server, boss, id),
      ({ bearer: headers }) =>
        server.app.inject({
          method: "PUT",
          url: "/api/auth/password",
          headers,
          payload: { currentPassword: PASSWORD, newPassword: NEW },
        }),
      ...[{ role: "support" }, { disabled: true }].map(
        (payload) =>
          ({ id }: Session) =>
            server.app.inject({
              method: "PATCH",
              url: `/api/auth/users/${id}`,
              headers: boss.bearer,
              payload,
            }),
      ),
    ];
    for (const [at, end] of endings.entries()) {
      const user = await server.join(`user${at}`);
      const { token } = (await askLink(server, boss, user.id)).json();
      await end(user);
      expect(refusalOf(await reset(server, token)), String(end)).toEqual(refused(400, "link_invalid"));
    }
  });

  it("is made by support for bettors only, and by nobody else below an admin", async () => {
    const server = await testServer();
    const roles = ["bettor", "support", "trader", "operator", "admin"] as const;
    const people: Session[] = [];
    for (const role of roles) people.push(await server.join(role, role));
    const allowed = [];
    for (const [by, maker] of people.entries()) {
      for (const [of, { id }] of people.entries())
        if ((await askLink(server, maker, id)).statusCode === 200) allowed.push(`${roles[by]} ${roles[of]}`);
    }
    expect(allowed).toEqual(["support bettor", ...roles.map((role) => `admin ${role}`)]);
  });

  it("is refused to all staff while actions need two people, as are new traders and cashiers' keys", async () => {
    const server = await testServer({ adminsMayPromote: false, paymentsNeedTwo: true });
    const [boss, ann] = [await server.join("boss", "admin"), await server.join("ann")];
    const headers = boss.bearer;
    for (const answer of [
      await askLink(server, boss, ann.id),
      await askLink(server, await server.join("sue", "support"), ann.id),
      await server.app.inject({
        method: "PATCH",
        url: `/api/auth/users/${ann.id}`,
        headers,
        payload: { role: "trader" },
      }),
      await server.post("/api/auth/keys", { name: "Till", scope: "cashier" }, { headers }),
    ]) {
      expect(answer.json()).toMatchObject({
        code: "forbidden",
        detail: expect.stringContaining("on the server"),
      });
    }
  });
});

describe("a forgotten password", () => {
  it("is reset by mail to a confirmed address, thrice an hour at most", async () => {
    const smtp = await mailServer();
    const server = await testServer({ mail: smtp.settings, pageOrigin: ORIGIN });
    const ann = await server.join("ann");
    expect((await setEmail(server, ann, "ann@example.org", "not her password")).statusCode).toBe(403);
    expect((await setEmail(server, ann, "ann@example.org, eve@example.org")).statusCode).toBe(400);
    expect((await setEmail(server, ann, " Ann@Example.org ")).statusCode).toBe(202);
    const token = (await smtp.nextLink()).hash.slice("#token=".length);
    const unconfirmed = await forgot(server, "ann@example.org");
    expect((await reset(server, token)).statusCode).toBe(400);
    expect((await server.post("/api/auth/email/confirm", { token })).statusCode).toBe(204);

    const answers = await Promise.all([1, 2, 3, 4, 5].map(() => forgot(server, "ANN@example.org")));
    expect(new Set([unconfirmed, ...answers].map(({ statusCode, body }) => statusCode + body))).toEqual(
      new Set(["202{}"]),
    );
    for (let mail = 0; mail < 3; mail += 1) await smtp.nextLink();
    server.clock.advance(HOUR);
    await forgot(server, "ann@example.org");
    const link = await smtp.nextLink();
    expect(link.origin).toBe(ORIGIN);
    expect((await reset(server, link.hash.slice("#token=".length))).statusCode).toBe(204);
    expect((await smtp.nextMail()).subject).toBe("Your password was changed at Quorumbook");
    expect(smtp.mails.map(({ to }) => to?.[0]?.address)).toEqual(Array(6).fill("ann@example.org"));
  });

  it("waits for no mail server", async () => {
    const sockets: Socket[] = [];
    const silent = createServer((socket) => sockets.push(socket));
    await new Promise<void>((resolve) => silent.listen(0, "127.0.0.1", resolve));
    onTestFinished(() => {
      for (const socket of sockets) socket.destroy();
      silent.close();
    });
    const url = new URL(
      `smtp://127.0.0.1:${(silent.address() as AddressInfo).port}?greetingTimeout=3600000&socketTimeout=3600000`,
    );
    const server = await testServer({ mail: { url, from: "book@bets.example" }, pageOrigin: ORIGIN });
    expect((await setEmail(server, await server.join("ann"), "ann@example.org")).statusCode).toBe(202);
    await waitFor(() => sockets.length > 0);
  });

  it("is not offered without the origin that links start with", async () => {
    const server = await testServer({ mail: (await mailServer()).settings });
    expect((await server.get("/api/auth/site")).json().mail).toBe(false);
    expect((await setEmail(server, await server.join("ann"), "ann@example.org")).statusCode).toBe(403);
  });
});
