// @module-tag feature
import { OWN_FEEDS_KEY } from "@quorumbook/server-kit";
import { expect, it } from "vitest";
import { markFeedsAccount } from "../../src/competitions/feeds-account.ts";
import { hashKey } from "../../src/tokens/program-key.ts";
import { PASSWORD, refusalOf, refused, testServer } from "../fixtures.ts";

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

it("names the field of a key that cannot be created", async () => {
  const server = await testServer();
  const [boss, other, ann] = [
    await server.join("boss", "admin"),
    await server.join("other", "admin"),
    await server.join("ann"),
  ];
  for (const change of [
    { name: " " },
    { scope: "all" },
    { expiresAt: "2025-12-31T00:00:00Z" },
    { expiresAt: "2030-01-01T00:00:00Z" },
    { expiresAt: "tomorrow" },
    { userId: ann.id },
    { userId: other.id },
  ]) {
    const answer = await server.post(KEYS, { ...FEED, ...change }, { headers: boss.bearer });
    expect(answer.json()).toMatchObject({ status: 400, errors: [{ path: `/${Object.keys(change)[0]}` }] });
  }
});

it("ends the keys that an admin created when that admin logs out everywhere", async () => {
  const server = await testServer();
  const admin = { headers: (await server.join("boss", "admin")).bearer };
  await server.post(KEYS, FEED, admin);
  expect(await server.services.programKeys.list({ limit: 9 })).toHaveLength(1);
  await server.post("/api/auth/logout-all", {}, admin);
  expect(await server.services.programKeys.list({ limit: 9 })).toEqual([]);
});

it("records no event of a node without the user's token", async () => {
  const server = await testServer();
  const event = { token: "a.b.c", action: "refused", route: "GET /", address: "192.0.2.1", userAgent: "" };
  expect(refusalOf(await server.post("/internal/audit", event))).toEqual(refused(401, "unauthenticated"));
});

it("a key for a customer's account needs their password, and they see and end only their own", async () => {
  const server = await testServer();
  const [boss, ann, bob] = [
    await server.join("boss", "admin"),
    await server.join("ann"),
    await server.join("bob"),
  ];
  const bot = { name: "Bot", scope: "bets", currentPassword: PASSWORD };
  for (const [who, change] of [
    [boss, { userId: ann.id }],
    [bob, { userId: ann.id }],
    [ann, { currentPassword: undefined }],
    [ann, { currentPassword: "not her password" }],
    [ann, { scope: "prices" }],
  ] as const) {
    expect((await server.post(KEYS, { ...bot, ...change }, { headers: who.bearer })).statusCode).toBe(403);
  }
  const { id, key } = (await server.post(KEYS, bot, { headers: ann.bearer })).json();
  const counts = [];
  for (const { bearer: headers } of [boss, ann, bob])
    counts.push((await server.get(KEYS, { headers })).json().items.length);
  expect(counts).toEqual([1, 1, 0]);
  const end = async ({ bearer: headers }: typeof ann) =>
    (await server.app.inject({ method: "DELETE", url: `${KEYS}/${id}`, headers })).statusCode;
  expect([await end(bob), await end(ann)]).toEqual([404, 204]);
  const keyHash = hashKey(key);
  const checked = await server.post("/internal/keys/check", { keys: [{ keyHash, uses: 0 }] });
  expect(checked.json()).toEqual({ valid: [], ended: [{ keyHash, endedAt: server.clock() }] });
});

it("tells the nodes the key of the server's own feeds by the mark of its account", async () => {
  const server = await testServer();
  const [feeds, boss] = [await server.join("robot", "admin"), await server.join("boss", "admin")];
  await markFeedsAccount(server.database.queries, feeds.id);
  const marks = [];
  for (const [{ bearer: headers }, name] of [
    [feeds, OWN_FEEDS_KEY],
    [boss, OWN_FEEDS_KEY],
    [feeds, "Mine"],
  ] as const) {
    const { key } = (await server.post(KEYS, { name, scope: "feed" }, { headers })).json();
    const checked = await server.post("/internal/keys/check", { keys: [{ keyHash: hashKey(key), uses: 0 }] });
    marks.push(checked.json().valid[0].isOwnFeed);
  }
  expect(marks).toEqual([true, undefined, undefined]);
});

it("gives no key to an admin whose session lacks the required second factor", async () => {
  const server = await testServer({ adminsNeedSecondFactor: true });
  const headers = (await server.join("boss", "admin")).bearer;
  const answer = await server.post(
    KEYS,
    { name: "Reader", scope: "read", currentPassword: PASSWORD },
    { headers },
  );
  expect(refusalOf(answer)).toEqual(refused(403, "forbidden"));
});

it("tells Prometheus when a key in use expires, until somebody ends it", async () => {
  const server = await testServer();
  const { bearer } = await server.join("boss", "admin");
  const { id, key, expiresAt } = (await server.post(KEYS, FEED, { headers: bearer })).json();
  const series = async () => (await server.get("/metrics")).body.match(/^quorumbook_auth_key_end.*/gm);
  expect(await series()).toBeNull();
  await server.services.programKeys.addUses(hashKey(key), 1, server.clock());
  expect(await series()).toEqual([
    `quorumbook_auth_key_end_seconds{key="${id}",scope="prices"} ${Date.parse(expiresAt) / 1000}`,
  ]);
  await server.app.inject({ method: "DELETE", url: `${KEYS}/${id}`, headers: bearer });
  expect(await series()).toBeNull();
});
