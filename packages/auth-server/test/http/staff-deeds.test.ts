// @module-tag feature
// The edges of what staff and customers may do to accounts and keys, and what the log says of each deed.
import { setImmediate } from "node:timers/promises";
import { OWN_FEEDS_KEY } from "@quorumbook/server-kit";
import { expect, it, vi } from "vitest";
import { PASSWORD, type Session, START, testServer } from "../fixtures.ts";

async function start() {
  const lines: Record<string, string>[] = [];
  const server = await testServer({
    logger: { stream: { write: (line: string) => void lines.push(JSON.parse(line)) } },
  });
  const [boss, ann] = [await server.join("boss", "admin"), await server.join("ann")];
  const call = (
    { bearer: headers }: Pick<Session, "bearer">,
    method: "GET" | "POST" | "PATCH" | "DELETE",
    path: string,
    payload?: object,
  ) => server.app.inject({ method, url: `/api/auth/${path}`, headers, ...(payload && { payload }) });
  /** The status, and the actions that the log has got. */
  async function deed(...asked: Parameters<typeof call>): Promise<string> {
    lines.length = 0;
    const { statusCode } = await call(...asked);
    return [statusCode, ...lines.flatMap(({ action }) => action ?? [])].join(" ");
  }
  const needTwo = () =>
    server.services.guards.note("book", { secondPerson: ["payments"], staffPasskeys: false, revision: 1 });
  return { ...server, server, lines, boss, ann, call, deed, needTwo };
}

it("an admin's keys: a cashier's finds users, and two kinds are the server's once payments need two", async () => {
  const { services, boss, call, deed, needTwo } = await start();
  const make = (scope: string, name = OWN_FEEDS_KEY) =>
    [boss, "POST", "keys", { scope, name, userId: boss.id }] as const;
  for (const [scope, status] of [
    ["cashier", "200"],
    ["feed", "401"],
  ] as const) {
    const { key } = (await call(...make(scope))).json();
    expect([key, await deed({ bearer: { authorization: `Bearer ${key}` } }, "GET", "users")]).toEqual([
      expect.any(String),
      status,
    ]);
  }
  expect(await deed({ bearer: { authorization: "Bearer qbk_unknown" } }, "GET", "keys")).toBe("401");
  await needTwo();
  expect(await deed(...make("feed"))).toBe("403 refused");
  for (const asked of [make("feed", "Mine"), make("prices")])
    expect(await deed(...asked)).toBe("201 key_created");
  const [key] = await services.programKeys.list({ limit: 1 });
  expect(await deed(boss, "DELETE", `keys/0${key?.id}`)).toBe("404");
  expect(await deed(boss, "DELETE", `keys/${key?.id}`)).toBe("204 key_ended");
  vi.spyOn(services.programKeys, "list").mockResolvedValue([{ ...key!, lastUsedAt: START }]);
  expect((await call(boss, "GET", "keys")).json().items).toMatchObject([
    { lastUsedAt: "2026-01-01T00:00:00.000Z" },
  ]);
});

it("a customer's keys: at most ten, for their own account, and with the second factor that they have", async () => {
  const { services, boss, ann, deed } = await start();
  const make = (more = {}) =>
    deed(ann, "POST", "keys", { scope: "read", name: "Bot", currentPassword: PASSWORD, ...more });
  expect(await make()).toBe("201 key_created");
  expect(await make({ scope: "prices", userId: boss.id })).toBe("403 refused");
  vi.spyOn(services.programKeys, "list").mockResolvedValueOnce(Array(10));
  expect(await make()).toBe("403 refused");
  vi.spyOn(services.secondFactors.repository, "passkeys").mockResolvedValue(Array(1));
  expect(await make()).toBe("403");
  const user = (await services.accounts.users.findCredentialsById(ann.id))!;
  const owner = vi.spyOn(services.sessions, "findOwner").mockResolvedValue({ user, isProved: true });
  expect(await make()).toBe("201 key_created");
  owner.mockResolvedValue({ user: { ...user, disabled: true }, isProved: true });
  expect(await make()).toBe("401");
});

it("where actions need two admins, one alone may change only what gives no new power", async () => {
  const { services, boss, ann, call, deed, needTwo } = await start();
  expect(await deed(ann, "GET", "users")).toBe("403 refused");
  expect((await call(boss, "GET", "users?staff=true")).json().items).toMatchObject([{ username: "boss" }]);
  const list = vi.spyOn(services.accounts.users, "list");
  await call(boss, "GET", "users?email=Ann@example.org");
  expect(list.mock.lastCall).toMatchObject([{ email: "ann@example.org" }]);
  await needTwo();
  for (const [role, words] of [
    ["admin", "appoint another"],
    ["trader", "appoint a trader"],
  ])
    expect((await call(boss, "PATCH", `users/${ann.id}`, { role })).json().detail).toContain(words);
  for (const [role, disabled, change, outcome] of [
    ["bettor", false, { role: "support" }, "200 role_changed"],
    ["trader", true, { disabled: false }, "403 refused"],
    // These change nothing, so the audit log gets no entry.
    ["admin", true, { disabled: true }, "200"],
    ["admin", false, { role: "admin" }, "200"],
  ] as const) {
    await services.accounts.users.update(ann.id, { role, disabled }, { actor: undefined, at: START });
    expect(await deed(boss, "PATCH", `users/${ann.id}`, change), role).toBe(outcome);
  }
  for (const id of ["7", "nobody"])
    expect(await deed(boss, "PATCH", `users/${id}`, { role: "admin" })).toBe("404");
  expect(await deed(boss, "PATCH", `users/${boss.id}`, { role: "bettor" })).toBe("200 role_changed");
});

it("an account gets a reset link until it is disabled, and its erasure says how long its break is kept", async () => {
  const { services, server, lines, boss, ann, call, deed } = await start();
  const link = (id: string, by = boss) => [by, "POST", `users/${id}/reset-link`] as const;
  expect(await deed(...link(boss.id, await server.join("sam", "support")))).toBe("403 refused");
  for (const id of ["7", "nobody"]) expect(await deed(...link(id))).toBe("404");
  expect(await deed(...link(ann.id))).toMatch(/^20. reset_link_made$/);
  const { token } = (await call(...link(ann.id))).json();
  const reset = () => deed(ann, "POST", "reset", { token, password: PASSWORD });
  const hashing = vi.spyOn(services.accounts.hashing, "run").mockResolvedValueOnce("full");
  expect([await reset(), await reset(), await reset()]).toEqual(["503", "204 password_reset", "400"]);
  expect(hashing).toHaveBeenCalledTimes(2);

  await call(boss, "PATCH", `users/${ann.id}`, { disabled: true });
  expect(await deed(...link(ann.id))).toBe("403");
  const keep = vi.spyOn(services.marks, "keepPresent");
  const review = vi.spyOn(services.linker, "review").mockResolvedValue(START);
  expect(await deed(boss, "DELETE", "users/nobody")).toBe("404");
  const { headers } = await call(boss, "DELETE", `users/${ann.id}`);
  expect(headers["break-kept-until"]).toBe("2026-01-01T00:00:00.000Z");
  expect([keep.mock.calls, review.mock.calls]).toEqual([[[ann.id]], [[ann.id]]]);
  expect(lines).toContainEqual(
    expect.objectContaining({ action: "user_erased", userId: ann.id, actor: boss.id }),
  );
});

it("staff get a link by mail only while one admin is enough, and failures are logged", async () => {
  const { services, server, lines, boss, ann, needTwo } = await start();
  const mailed: string[] = [];
  const outbox = {
    close: () => undefined,
    post({ to }: { to: string }, onFailure: (reason: string) => void) {
      mailed.push(to);
      if (to.startsWith("ann")) onFailure("The server is away");
    },
  };
  const answers: Promise<unknown>[] = [];
  const owners = vi.spyOn(services.recovery, "ownersOf");
  /** It returns once the request is judged, because each answer takes a quarter of a second. */
  async function ask(name: string, owner?: object, hasOutbox = true): Promise<void> {
    owners.mockImplementation(async () =>
      owner ? [{ username: name, ...owner } as never] : Promise.reject(new Error("No disk")),
    );
    await new Promise<void>((begun) => {
      Object.defineProperty(services, "outbox", {
        get() {
          begun();
          return hasOutbox ? outbox : undefined;
        },
      });
      answers.push(
        server
          .post(
            "/api/auth/forgot",
            { email: `${name}@example.org` },
            { remoteAddress: `192.0.2.${answers.length}` },
          )
          .then(String),
      );
    });
    await setImmediate();
  }
  vi.spyOn(services.recovery, "makeLink").mockImplementation(async ({ id }) =>
    id === "7" ? undefined : ({ url: "/reset" } as never),
  );
  await ask("unsent", undefined, false);
  await ask("failing");
  await ask("early", { id: boss.id, role: "admin" });
  await needTwo();
  await ask("late", { id: boss.id, role: "admin" });
  await ask("blocked", { id: "7", role: "bettor" });
  await ask("ann", { id: ann.id, role: "bettor" });
  await Promise.all(answers);
  await expect.poll(() => mailed).toEqual(["early@example.org", "ann@example.org"]);
  expect(lines.flatMap(({ msg }) => (msg?.startsWith("could not") ? [msg] : []))).toEqual([
    "could not make a reset link",
    "could not mail a reset link",
  ]);
});
