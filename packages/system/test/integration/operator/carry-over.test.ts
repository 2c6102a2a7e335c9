// A book is restored from a backup that lacks the last decisions of its site. Then that site comes back.
import { randomUUID } from "node:crypto";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { assertDenied, assertNo, testFetch } from "@quorumbook/test-support";
import { expect, onTestFinished, test } from "vitest";
import { newSite, PASSWORD, PATIENCE_MS } from "../../operator/support/new-site.ts";

const NEW_PASSWORD = "another password for the test";
const PATIENT = { timeout: PATIENCE_MS, interval: 1_000 };

function clientOf({ port }: { readonly port: number }) {
  async function call(method: string, path: string, token = "", body?: object) {
    const answer = await testFetch(`http://127.0.0.1:${port}/api/${path}`, {
      method,
      headers: {
        "idempotency-key": randomUUID(),
        ...(token && { authorization: `Bearer ${token}` }),
        ...(body && { "content-type": "application/json" }),
      },
      ...(body && { body: JSON.stringify(body) }),
    });
    return { status: answer.status, json: JSON.parse((await answer.text()) || "{}") };
  }
  const signIn = (how: string, username: string, password = PASSWORD) =>
    call("POST", `auth/${how}`, "", { username, password });
  return { call, signIn };
}

test("an ended site changes no account, and carry-over repeats only what took rights away", async () => {
  const home = await mkdtemp(join(tmpdir(), "quorumbook-carry-over-"));
  onTestFinished(() => rm(home, { recursive: true, force: true, maxRetries: 5 }));
  const address = join(home, "backups");
  const source = [address, "--key", "backup.key"];
  const made = await (await newSite(home, "none", {})).run("backup-key", "backup.key", "--json");
  const settings = {
    QUORUMBOOK_NODES: "1",
    QUORUMBOOK_RATE_LIMIT: "0",
    QUORUMBOOK_ADMIN: `chief:${PASSWORD}`,
    QUORUMBOOK_USER: "chief",
    QUORUMBOOK_PASSWORD: PASSWORD,
    QUORUMBOOK_BACKUP_KEY: JSON.parse(made.out).publicKey,
    QUORUMBOOK_BACKUP_URL: address,
  };
  const old = await newSite(home, "old", settings);
  const started = await old.run("start");
  const there = clientOf(old);
  const customer = async (name: string) => {
    const { accessToken: token, user } = (await there.signIn("register", name)).json;
    await there.call("GET", "balance", token);
    return { token, id: user.id };
  };
  const [ann, bob, cyd] = [await customer("ann"), await customer("bob"), await customer("cyd")];
  const fay = await customer("fay");
  const chief = (await there.signIn("login", "chief")).json.accessToken;
  const key = (await there.call("POST", "auth/keys", chief, { name: "Bot", scope: "read" })).json;
  const file = ["early.backup", "--key", "backup.key"];
  expect((await old.run("backup", "early.backup")).code).toBe(0);

  const until = new Date(Date.now() + 30 * 86_400_000).toISOString();
  const limits = { deposit: { day: 500 }, stake: {}, loss: {}, excludedUntil: until };
  const decisions = [
    await there.call("PUT", "limits", ann.token, limits),
    await there.call("POST", "deposits", bob.token, { amount: 700 }),
    await there.call("PUT", `admin/users/${bob.id}/terms`, chief, {
      stakeMax: 100,
      reason: "a sharp customer",
    }),
    await there.call("PUT", "auth/password", bob.token, {
      currentPassword: PASSWORD,
      newPassword: NEW_PASSWORD,
    }),
    await there.call("PATCH", `auth/users/${cyd.id}`, chief, { disabled: true }),
    await there.call("DELETE", `auth/users/${cyd.id}`, chief),
    await there.call("PATCH", `auth/users/${fay.id}`, chief, { disabled: true }),
    await there.call("DELETE", `auth/users/${fay.id}`, chief),
    await there.signIn("register", "dan"),
    // This comes last, so a copy of the accounts that has it has everything.
    await there.call("DELETE", `auth/keys/${key.id}`, chief),
  ];
  expect(decisions.filter(({ status }) => status >= 300)).toEqual([]);
  await started.stop();

  const next = await newSite(home, "next", settings);
  await next.run("restore", ...file);
  const here = clientOf(next);
  expect((await here.call("GET", "admin/book", key.key)).status).toBe(200);
  await here.call("POST", "deposits", (await here.signIn("login", "fay")).json.accessToken, { amount: 900 });

  expect((await old.run("start")).text).toContain("a restore has replaced this book");
  const refused = { status: 503, json: { code: "book_ended" } };
  expect(await there.signIn("register", "eve")).toMatchObject(refused);
  const again = (await there.signIn("login", "ann")).json.accessToken;
  const change = { currentPassword: PASSWORD, newPassword: NEW_PASSWORD };
  expect(await there.call("PUT", "auth/password", again, change)).toMatchObject(refused);
  expect((await there.call("GET", "balance", again)).status).toBe(200);
  expect(await old.run("disable", "ann")).toMatchObject({
    code: 1,
    text: expect.stringContaining("Use the new site"),
  });
  expect((await old.run("carry-over", ...source)).text).toContain(
    "Run this at the site that has replaced it",
  );

  const kinds = async () => {
    const { out } = await next.run("carry-over", ...source, "--dry-run", "--json");
    return JSON.parse(out || "{}").decisions?.map(({ kind }: { kind: string }) => kind);
  };
  await expect.poll(kinds, PATIENT).toEqual(["break", "terms", "endKey", "endPassword", "erase", "disable"]);
  const unasked = await next.run("carry-over", ...source);
  expect([unasked.code, (await here.signIn("login", "cyd")).status]).toEqual([1, 200]);
  for (const words of [
    "add --yes",
    "dan  user_created",
    "deposit 5.00 a day",
    "deposit  7.00",
    "fay was erased there",
  ])
    expect(unasked.text.replaceAll(/ {2,}/g, "  ")).toContain(words);

  expect(await next.run("carry-over", ...source, "--yes")).toMatchObject({
    code: 0,
    out: "Carried over: 6 of 6.\n",
  });
  const logins = [["bob"], ["bob", NEW_PASSWORD], ["cyd"], ["dan"]] as const;
  for (const [name, password] of logins)
    assertDenied((await here.signIn("login", name, password)).status, 401);
  const disabled = await here.signIn("login", "fay");
  assertNo("wrongly granted access", () => expect(disabled.json.accessToken).toBeUndefined());
  const annHere = (await here.signIn("login", "ann")).json.accessToken;
  const carried = await here.call("GET", "limits", annHere);
  expect(carried.status).toBe(200);
  assertNo("lost or doubled write", () => expect(carried.json.excludedUntil).toBe(until));
  await expect.poll(async () => (await here.call("GET", "admin/book", key.key)).status, PATIENT).toBe(401);
  expect(await kinds()).toEqual(["disable"]);
}, 400_000);
