// @module-tag feature
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { describe, expect, it, onTestFinished } from "vitest";
import { cookieOf, PASSWORD, type Session, type TestServer, testServer } from "../fixtures.ts";

const HOUR = 3_600_000;
const DAY = 24 * HOUR;

/** A club with the setting. Its book does not answer while it has no rules. */
async function club() {
  const book: { rules?: object | undefined } = { rules: { payments: "none" } };
  const entry = createServer((_, response) => {
    response.writeHead(book.rules ? 200 : 503, { "content-type": "application/json", connection: "close" });
    response.end(JSON.stringify(book.rules ?? {}));
  });
  await once(entry.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void entry.close());
  const bookUrl = `http://127.0.0.1:${(entry.address() as AddressInfo).port}`;
  return {
    book,
    server: await testServer({ longSessions: true, news: { bookUrl, origins: [], everyMs: 1_000 } }),
  };
}

/** Visits after each of these pauses, in days. @returns whether each visit found the user signed in */
async function visits(
  server: TestServer,
  session: { cookie: string },
  ...pauses: number[]
): Promise<boolean[]> {
  const found = [];
  for (const days of pauses) {
    server.clock.advance(days * DAY);
    const response = await server.post("/api/auth/refresh", {}, { headers: { cookie: session.cookie } });
    if (response.statusCode === 200) session.cookie = cookieOf(response);
    found.push(response.statusCode === 200);
  }
  return found;
}

async function hoursOfLink(server: TestServer, by: Session, { id }: Session): Promise<number> {
  const made = await server.post(`/api/auth/users/${id}/reset-link`, undefined, { headers: by.bearer });
  return (Date.parse(made.json().expiresAt) - server.clock()) / HOUR;
}

describe("with QUORUMBOOK_LONG_SESSIONS", () => {
  it("a member stays signed in for a year, through the summer and an outage, and stores no old tokens", async () => {
    const { server, book } = await club();
    const ann = await server.join("ann");
    expect(await visits(server, ann, 100, 100)).toEqual([true, true]);
    book.rules = undefined;
    expect(await visits(server, ann, 164)).toEqual([true]);
    expect(await server.database.queries.selectFrom("refresh_tokens").selectAll().execute()).toHaveLength(2);
    expect(await visits(server, ann, 1)).toEqual([false]);
  });

  it("a cookie that the page can read marks a member's session, until it ends or staff sign in", async () => {
    const { server } = await club();
    await Promise.all([server.join("ann"), server.join("boss", "admin")]);
    const markOf = ({ cookies }: Awaited<ReturnType<TestServer["post"]>>) =>
      cookies.find(({ name }) => name === "quorumbook_signed_in_80");
    const login = (username: string, cookie = "") =>
      server.post("/api/auth/login", { username, password: PASSWORD }, { headers: { cookie } });
    const first = await login("ann");
    expect(markOf(first)).toMatchObject({ value: "1", path: "/", maxAge: (365 * DAY) / 1000 });
    expect(markOf(first)).not.toHaveProperty("httpOnly");
    const renewed = await server.post("/api/auth/refresh", {}, { headers: { cookie: cookieOf(first) } });
    expect(markOf(renewed)?.value).toBe("1");
    const cookie = `${cookieOf(renewed)}; quorumbook_signed_in_80=1`;
    expect(markOf(await server.post("/api/auth/refresh", {}, { headers: { cookie } }))).toBeUndefined();
    expect(markOf(await server.post("/api/auth/logout", {}, { headers: { cookie } }))?.value).toBe("");
    expect([markOf(await login("boss")), markOf(await login("boss", cookie))?.value]).toEqual([
      undefined,
      "",
    ]);
  });

  it.each([
    [{}, false],
    [{ "keep-previous-session": "1" }, true],
  ])("after a sign-in with the headers %j, the cookie's session is alive: %s", async (more, isAlive) => {
    const { server } = await club();
    const ann = await server.join("ann");
    const headers = { cookie: ann.cookie, ...more };
    const app = await server.post("/api/auth/login", { username: "ann", password: PASSWORD }, { headers });
    expect(await visits(server, ann, 1)).toEqual([isAlive]);
    expect(await visits(server, { cookie: cookieOf(app) }, 1)).toEqual([true]);
  });

  it("staff keep the ordinary limits, and so does a member who becomes staff", async () => {
    const { server } = await club();
    const [boss, ann] = [await server.join("boss", "admin"), await server.join("ann")];
    expect(await visits(server, boss, 20, 10)).toEqual([true, false]);
    await server.services.accounts.users.update(
      ann.id,
      { role: "support" },
      { actor: undefined, at: server.clock() },
    );
    expect(await visits(server, ann, 0)).toEqual([false]);
  });

  it("the ordinary limits return with a cashier, also for sessions that have begun", async () => {
    const { server, book } = await club();
    const ann = await server.join("ann");
    expect(await visits(server, ann, 40)).toEqual([true]);
    const bob = await server.join("bob");
    book.rules = { payments: "none", hadCashier: true };
    expect(await visits(server, ann, 1)).toEqual([false]);
    expect(await visits(server, bob, 19, 10)).toEqual([true, false]);
    expect(await hoursOfLink(server, await server.join("boss", "admin"), bob)).toBe(1);
  });

  it("a member's reset link lasts a day and names the account, and that of staff lasts an hour", async () => {
    const { server } = await club();
    const [boss, ann] = [await server.join("boss", "admin"), await server.join("Ann")];
    expect(await hoursOfLink(server, boss, await server.join("sam", "support"))).toBe(1);
    const made = await server.post(`/api/auth/users/${ann.id}/reset-link`, undefined, {
      headers: boss.bearer,
    });
    const { token } = made.json();
    const check = async () => (await server.post("/api/auth/reset/check", { token })).json();
    server.clock.advance(DAY - 1);
    expect(await check()).toEqual({ username: "Ann" });
    expect((await server.post("/api/auth/reset", { token, password: `${PASSWORD}!` })).statusCode).toBe(204);
    expect(await check()).toMatchObject({ code: "link_invalid" });
  });

  it.each([{ disabled: true }, { role: "support" }] as const)(
    "%j ends a member's session and their reset link, which then names nobody",
    async (change) => {
      const { server } = await club();
      const [boss, ann] = [await server.join("boss", "admin"), await server.join("ann")];
      const made = await server.post(`/api/auth/users/${ann.id}/reset-link`, undefined, {
        headers: boss.bearer,
      });
      await server.services.accounts.users.update(ann.id, change, { actor: undefined, at: server.clock() });
      const checked = await server.post("/api/auth/reset/check", { token: made.json().token });
      expect(checked.json()).toMatchObject({ code: "link_invalid" });
      expect(await visits(server, ann, 0)).toEqual([false]);
    },
  );

  it("a reset link lasts an hour unless the book says now that it has no money", async () => {
    const { server, book } = await club();
    const [boss, ann] = [await server.join("boss", "admin"), await server.join("ann")];
    book.rules = undefined;
    expect(await hoursOfLink(server, boss, ann)).toBe(1);
    book.rules = { payments: "cashier" };
    expect(await hoursOfLink(server, boss, ann)).toBe(1);
  });
});
