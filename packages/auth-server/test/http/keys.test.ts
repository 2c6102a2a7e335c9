import { expect, it } from "vitest";
import { refusalOf, refused, testServer } from "../fixtures.ts";

const KEYS = "/api/auth/keys";
const FEED = { name: "Price feed", scope: "prices" };

it("shows a key once, stores only its hash, and accepts it on no route of its own", async () => {
  const server = await testServer();
  const admin = { headers: (await server.join("boss", "admin")).bearer };
  const { key, ...listed } = (await server.post(KEYS, FEED, admin)).json<{ key: string }>();
  expect(listed).toMatchObject({ ...FEED, username: "boss", uses: 0, expiresAt: "2026-04-01T00:00:00.000Z" });
  expect((await server.get(KEYS, admin)).json()).toEqual({ items: [listed], nextCursor: null });
  const rows = await server.database.queries.selectFrom("program_keys").selectAll().execute();
  expect(JSON.stringify(rows)).not.toContain(key.slice(4));
  const program = { headers: { authorization: `Bearer ${key}` } };
  expect(refusalOf(await server.post(KEYS, FEED, program))).toEqual(refused(401, "unauthenticated"));
});

it("refuses bettors, and names the field of a key that cannot be created", async () => {
  const server = await testServer();
  const [boss, other, ann] = [
    await server.join("boss", "admin"),
    await server.join("other", "admin"),
    await server.join("ann"),
  ];
  for (const [method, url] of [
    ["GET", KEYS],
    ["POST", KEYS],
    ["DELETE", `${KEYS}/1`],
  ] as const) {
    expect((await server.app.inject({ method, url, headers: ann.bearer })).statusCode).toBe(403);
  }
  for (const change of [
    { name: " " },
    { scope: "all" },
    { expiresAt: "2025-12-31T00:00:00Z" },
    { expiresAt: "2030-01-01T00:00:00Z" },
    { expiresAt: "tomorrow" },
    { userId: ann.id },
    { userId: other.id, scope: "read" },
    { userId: "99", scope: "bets" },
  ]) {
    const answer = await server.post(KEYS, { ...FEED, ...change }, { headers: boss.bearer });
    expect(answer.json()).toMatchObject({ status: 400, errors: [{ path: `/${Object.keys(change)[0]}` }] });
  }
});

it("ends the keys that an admin created when that admin logs out everywhere", async () => {
  const server = await testServer();
  const admin = { headers: (await server.join("boss", "admin")).bearer };
  await server.post(KEYS, { name: "Bot", scope: "bets", userId: (await server.join("robot")).id }, admin);
  expect(await server.services.programKeys.list({ limit: 9 })).toHaveLength(1);
  await server.post("/api/auth/logout-all", {}, admin);
  expect(await server.services.programKeys.list({ limit: 9 })).toEqual([]);
});

it("records no event of a node without the user's token", async () => {
  const server = await testServer();
  const event = { token: "a.b.c", action: "refused", route: "GET /", address: "192.0.2.1", userAgent: "" };
  expect(refusalOf(await server.post("/internal/audit", event))).toEqual(refused(401, "unauthenticated"));
});
