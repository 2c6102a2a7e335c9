import { assertDenied, assertNo } from "@quorumbook/test-support";
import type { LightMyRequestResponse } from "fastify";
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { PASSWORD, type Session, sessionOf, START, type TestServer, testServer } from "../fixtures.ts";
import { openIdProvider } from "../open-id-provider.ts";
import { VirtualDevice } from "../virtual-device.ts";
import { expectDenied } from "./expect-denied.ts";

const PAGE = "http://localhost";
const provider = await openIdProvider(PAGE);
afterAll(() => provider.close());

const book = (more: Parameters<typeof testServer>[0] = {}) =>
  testServer({ provider: provider.settings, pageOrigin: PAGE, ...more });
const cookiesOf = ({ cookies }: LightMyRequestResponse) =>
  cookies.map(({ name, value }) => `${name}=${value}`).join("; ");

/** Goes to the provider and signs in there. `arrive` is the way back. */
async function leave(
  server: TestServer,
  login: string,
  { body = {}, linking }: { body?: object; linking?: Session } = {},
) {
  const started = linking
    ? await server.post("/api/auth/oidc/link", { currentPassword: PASSWORD }, { headers: linking.bearer })
    : await server.post("/api/auth/oidc/start", body);
  const back = await provider.visit(started.json().url, login);
  const cookie = cookiesOf(started);
  return {
    cookie,
    arrive: (own = cookie) => server.get(back.pathname + back.search, { headers: { cookie: own } }),
  };
}

/** Returns the last step, which may be sent again. */
async function signIn(server: TestServer, login: string, body: object = {}) {
  const arrived = await (await leave(server, login, { body })).arrive();
  expect(arrived.headers.location).toBe("/login/elsewhere");
  return (answers: object = {}) =>
    server.post("/api/auth/oidc/finish", answers, { headers: { cookie: cookiesOf(arrived) } });
}

describe("a sign-in from elsewhere", () => {
  it("creates a bettor without a password, and finds them again by issuer and subject", async () => {
    const server = await book();
    const { user } = (await (await signIn(server, "ann"))()).json();
    expect(user).toMatchObject({ username: "ann", role: "bettor" });
    expect((await (await signIn(server, "ann"))()).json().user).toEqual(user);
    assertDenied((await server.post("/api/auth/login", { username: "ann", password: "" })).statusCode, 401);
  });

  it("works at a provider that takes id and secret only as they are, as Google does", async () => {
    const client = { clientId: "12-ab.apps.example.com", clientSecret: "AB-cd_ef", decodesBasic: false };
    const google = await openIdProvider(PAGE, client);
    onTestFinished(() => google.close());
    const server = await book({ provider: google.settings });
    const started = await server.post("/api/auth/oidc/start", {});
    const { pathname, search } = await google.visit(started.json().url, "ann");
    const arrived = await server.get(pathname + search, { headers: { cookie: cookiesOf(started) } });
    expect(arrived.headers.location).toBe("/login/elsewhere");
  });

  it("marks an identity, so that the account that takes it over is known as the same person's", async () => {
    const server = await book();
    const first = await server.join("first");
    await (await leave(server, "ann", { linking: first })).arrive();
    await server.post("/api/auth/oidc/unlink", { currentPassword: PASSWORD }, { headers: first.bearer });
    const { user } = (await (await signIn(server, "ann"))()).json();
    expect((await server.services.marks.of(user.id))?.shared).toEqual([{ userId: first.id, by: "identity" }]);
  });

  it("never joins two accounts by an equal name", async () => {
    const server = await book();
    const boss = await server.join("boss", "admin");
    const finish = await signIn(server, "boss+elsewhere");
    expectDenied(await finish(), 409, "username_taken");
    const { user } = (await finish({ username: "boss2" })).json();
    expect([user.role, user.id === boss.id]).toEqual(["bettor", false]);
  });

  it("cannot be used twice, late, or in another browser", async () => {
    const server = await book();
    const expectFailed = ({ headers }: LightMyRequestResponse) => {
      assertNo("wrongly granted access", () => expect(headers.location).not.toBe("/login/elsewhere"));
      expect(headers.location).toBe("/login/notice#oidc_failed");
    };
    const [mine, other, late] = [
      await leave(server, "ann"),
      await leave(server, "eve"),
      await leave(server, "bob"),
    ];
    for (const cookie of ["", other.cookie]) expectFailed(await mine.arrive(cookie));
    expect((await mine.arrive()).headers.location).toBe("/login/elsewhere");
    expectFailed(await mine.arrive());
    const [finish, finishLate] = [await signIn(server, "ann"), await signIn(server, "ann")];
    expect((await finish()).statusCode).toBe(200);
    expectDenied(await finish(), 400, "link_invalid");
    server.clock.advance(601_000);
    expectFailed(await late.arrive());
    expectDenied(await finishLate(), 400, "link_invalid");
  });

  it("obeys the rule for registration", async () => {
    expectDenied(await (await signIn(await book({ registration: "closed" }), "ann"))(), 403, "forbidden");
    const server = await book({ registration: "invited" });
    const boss = await server.services.accounts.users.create({
      username: "boss",
      role: "admin",
      passwordHash: "h",
      createdAt: START,
    });
    if (boss === "username_taken") throw new Error(boss);
    await server.services.invitations.create(
      "CODE",
      { uses: 1, expiresAt: START + 9 },
      { actor: boss.id, at: START },
    );
    expectDenied(await (await signIn(server, "ann"))(), 403, "invitation_required");
    expect((await (await signIn(server, "ann", { invitation: "CODE" }))()).statusCode).toBe(200);
    assertDenied((await (await signIn(server, "bob", { invitation: "CODE" }))()).statusCode, 403);
    expect((await (await signIn(server, "ann"))()).statusCode).toBe(200);
  });

  it("is linked with the password, to one account, and skips no second factor", async () => {
    const server = await book();
    const [ann, bob] = [await server.join("ann"), await server.join("bob")];
    const headers = ann.bearer;
    assertDenied(
      (await server.post("/api/auth/oidc/link", { currentPassword: "wrong" }, { headers })).statusCode,
      403,
    );
    const link = async (linking: Session) =>
      (await (await leave(server, "a.smith", { linking })).arrive()).headers.location;
    expect([await link(ann), await link(bob)]).toEqual([
      "/login/notice#oidc_linked",
      "/login/notice#oidc_taken",
    ]);

    const device = new VirtualDevice();
    const options = (
      await server.post("/api/auth/passkeys/options", { currentPassword: PASSWORD }, { headers })
    ).json();
    await server.post("/api/auth/passkeys", { name: "phone", passkey: device.create(options) }, { headers });
    const finish = await signIn(server, "a.smith");
    const asked = await finish();
    expectDenied(asked, 401, "second_factor_required");
    expect(sessionOf(await finish({ secondFactor: { passkey: device.sign(asked.json().passkey) } })).id).toBe(
      ann.id,
    );

    await server.services.accounts.users.update(ann.id, { disabled: true }, { actor: undefined, at: START });
    expectDenied(await (await signIn(server, "a.smith"))(), 403, "account_disabled");
  });
});
