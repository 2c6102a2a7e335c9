import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { createBackupKey, decrypt } from "@quorumbook/server-kit";
import { testFetch } from "@quorumbook/test-support";
import { sql } from "kysely";
import { expect, onTestFinished, test } from "vitest";
import {
  acceptLostAccounts,
  checkAccounts,
  createAdmin,
  createAuthServer,
  endFeedKeys,
  haveLost,
  makeKey,
  openFeedsAccount,
  readConfig,
} from "../../src/index.ts";
import { hashKey } from "../../src/tokens/program-key.ts";
import { openDatabase } from "../../src/storage/open-database.ts";

const backupKey = await createBackupKey();
const OLD_CUSTOMER = "1700000000000";
const password = "a long enough password";

async function start(env: Record<string, string> = {}) {
  const dataDir = env["QUORUMBOOK_AUTH_DATA"] ?? (await mkdtemp(join(tmpdir(), "quorumbook-lost-")));
  onTestFinished(() => rm(dataDir, { recursive: true, force: true }));
  const config = readConfig({
    QUORUMBOOK_AUTH_PORT: "0",
    QUORUMBOOK_AUTH_DATA: dataDir,
    QUORUMBOOK_BACKUP_KEY: backupKey.publicKey,
    ...env,
  });
  const fatal: string[] = [];
  const server = await createAuthServer({
    config,
    logger: false,
    onFatal: ({ message }) => fatal.push(message),
  });
  onTestFinished(() => server.close());
  const url = await server.app.listen({ host: "127.0.0.1", port: 0 });
  const post = (path: string, payload: object) => server.app.inject({ method: "POST", url: path, payload });
  return {
    config,
    fatal,
    post,
    get: async (path: string, headers = {}) => {
      const answer = await testFetch(url + path, { headers });
      const body = Buffer.from(await answer.arrayBuffer());
      return { statusCode: answer.status, etag: answer.headers.get("etag"), body };
    },
    report: async (...customers: string[]) => (await post("/internal/book", { customers })).json(),
    register: (username: string) => post("/api/auth/register", { username, password }),
  };
}

const AWAITING = { QUORUMBOOK_AWAIT_BOOK: "1", QUORUMBOOK_ADMIN: `chief:${password}` };

test("empty accounts beside a book with customers serve nobody, stay empty, and start once they are told to", async () => {
  const { config, fatal, get, post, report, register } = await start(AWAITING);
  expect([(await get("/readyz")).statusCode, (await register("ann")).statusCode]).toEqual([503, 503]);
  await report(OLD_CUSTOMER);
  expect(fatal).toEqual([expect.stringMatching(/^QUORUMBOOK_AUTH_DATA.*accept-lost-accounts/)]);
  expect((await register("ann")).statusCode).toBe(503);
  const database = await openDatabase(config);
  expect(await database.queries.selectFrom("users").selectAll().execute()).toEqual([]);
  await database.close();

  await acceptLostAccounts(config);
  expect(await report(OLD_CUSTOMER)).toEqual({ withoutUser: 1, isEmbedded: true, hasQuestions: true });
  expect((await post("/api/auth/login", { username: "chief", password })).statusCode).toBe(200);
  expect((await get("/api/auth/site")).body.toString()).not.toContain("loss");
  const { body } = await get("/internal/backup", { "book-first-customer": OLD_CUSTOMER });
  const copied = await checkAccounts(decrypt(Readable.from([body]), [backupKey.privateKey]));
  expect([haveLost(copied, OLD_CUSTOMER), fatal.length]).toEqual([false, 1]);
});

test("a stranger who registers first does not hide the loss, and the backup gets no copy of it", async () => {
  const { fatal, get, report, register } = await start();
  // A node with an empty book has let them in.
  await report();
  const stranger = (await register("ann")).json().user.id;
  expect((await get("/internal/backup", { "book-first-customer": OLD_CUSTOMER })).statusCode).toBe(409);
  await report(OLD_CUSTOMER, stranger);
  expect(fatal).toHaveLength(1);
});

test("a node that has no customers yet does not end the comparison for one that has", async () => {
  const { fatal, get, report } = await start(AWAITING);
  await report();
  expect([fatal, (await get("/readyz")).statusCode]).toEqual([[], 200]);
  await report(OLD_CUSTOMER);
  expect([fatal.length, (await get("/readyz")).statusCode]).toEqual([1, 503]);
});

test("a book that went on with new accounts before they were compared still starts after its upgrade", async () => {
  const first = await start();
  await first.report();
  const ann = (await first.register("ann")).json().user.id;
  const database = await openDatabase(first.config);
  await sql`delete from added_migration where name >= '010'`.execute(database.queries);
  await database.close();
  const { fatal, get, report } = await start({ ...AWAITING, QUORUMBOOK_AUTH_DATA: first.config.dataDir });
  expect(await report(OLD_CUSTOMER, ann)).toEqual({ withoutUser: 1, isEmbedded: true, hasQuestions: true });
  expect([fatal, (await get("/readyz")).statusCode]).toEqual([[], 200]);
});

test("accounts with customers wait for no book, and no report stops them once one has agreed", async () => {
  const first = await start(AWAITING);
  await first.report();
  const ann = (await first.register("ann")).json().user.id;
  const { fatal, get, report } = await start({ ...AWAITING, QUORUMBOOK_AUTH_DATA: first.config.dataDir });
  expect((await get("/readyz")).statusCode).toBe(200);
  // An older copy of the accounts lacks those who registered after it.
  expect(await report(String(Date.now() + 5_000), ann)).toEqual({
    withoutUser: 1,
    isEmbedded: true,
    hasQuestions: true,
  });
  await report(OLD_CUSTOMER);
  expect(fatal).toEqual([]);
});

test("accounts that are emptied under a running server take no sign-up, until their loss is accepted", async () => {
  const { config, report, register } = await start();
  await report();
  await report((await register("ann")).json().user.id);
  const database = await openDatabase(config);
  await sql`pragma foreign_keys = off`.execute(database.queries);
  await database.queries.deleteFrom("users").execute();
  await database.close();
  expect((await register("ann")).statusCode).toBe(503);
  await acceptLostAccounts(config);
  expect((await register("ann")).statusCode).toBe(201);
});

test("the accounts are sent again only if they have changed, and the uses of a key are no change", async () => {
  const { config, get, post, register, report } = await start();
  await report();
  await createAdmin(config, "chief", password);
  const { key } = await makeKey(config, { name: "Cashier", scope: "cashier", admin: "chief" });
  const { etag } = await get("/internal/backup");
  const again = async () => (await get("/internal/backup", { "if-none-match": etag })).statusCode;
  await post("/internal/keys/check", { keys: [{ keyHash: hashKey(key), uses: 3 }] });
  expect([await again(), await again(), await again()]).toEqual([304, 304, 304]);
  await register("ann");
  expect(await again()).toBe(200);
});

test("the keys of a lost site's feeds end, and no other", async () => {
  const { config, post } = await start();
  await openFeedsAccount(
    config,
    undefined,
    async () => (await createAdmin(config, "feeds.1", password)).username,
  );
  const keys = [];
  for (const [name, scope] of [
    ["site", "feed"],
    ["elsewhere", "feed"],
    ["site", "cashier"],
  ] as const)
    keys.push({ keyHash: hashKey((await makeKey(config, { name, scope, admin: "feeds.1" })).key), uses: 0 });
  expect([await endFeedKeys(config, "site"), await endFeedKeys(config, "none")]).toEqual([
    "feeds.1",
    undefined,
  ]);
  expect((await post("/internal/keys/check", { keys })).json().ended).toMatchObject([
    { keyHash: keys[0]!.keyHash },
  ]);
});

test("a trial sends nothing, whatever its settings say", () => {
  const env = {
    QUORUMBOOK_AUTH_PORT: "0",
    QUORUMBOOK_AUTH_DATA: "unused",
    QUORUMBOOK_SMTP_URL: "smtp://127.0.0.1:1",
    QUORUMBOOK_BOOK_URL: "http://127.0.0.1:1",
    QUORUMBOOK_MAIL_FROM: "book@bets.example",
  };
  expect(readConfig(env).mail).toBeDefined();
  expect(readConfig({ ...env, QUORUMBOOK_TRIAL: "1" })).toMatchObject({
    mail: undefined,
    isTrial: true,
    news: { bookUrl: undefined },
  });
});

test("a position that the database lacks locks all its servers, until the leader or an operator ends that", async () => {
  const { config, get, post, register, report } = await start({ QUORUMBOOK_ADMIN: `chief:${password}` });
  await report();
  const customers = [(await register("ann")).json().user.id];
  const compare = async (seen: object, isLeader = true) =>
    (await post("/internal/book", { customers, accounts: { seen, isLeader } })).json().accounts;
  const logIn = async (to = post) => (await to("/api/auth/login", { username: "ann", password })).statusCode;
  const { position } = await compare({ baseline: 0 });
  expect([await logIn(), await compare(position), await compare(position, false)]).toEqual([
    200,
    { position },
    {},
  ]);

  const otherRow = { ...position.change, at: position.change.at - 1 };
  expect([await compare({ ...position, change: otherRow }), await logIn()]).toEqual([
    { loss: "change" },
    200,
  ]);
  // This baseline was set by a clock that was ahead.
  const lost = { baseline: Date.now() + 1e9, change: otherRow, revocation: otherRow };
  expect([await compare(lost, false), await logIn()]).toEqual([{ loss: "revocation" }, 503]);
  expect(await logIn((await start({ QUORUMBOOK_AUTH_DATA: config.dataDir })).post)).toBe(503);
  expect((await get("/internal/backup", { "book-accounts-position": JSON.stringify(lost) })).statusCode).toBe(
    409,
  );
  expect([await compare(position, false), await logIn()]).toEqual([{}, 503]);
  expect([await compare(position), await logIn()]).toEqual([{ position }, 200]);

  await compare(lost);
  await acceptLostAccounts(config);
  expect([await compare(lost), await logIn()]).toEqual([
    { position: { ...position, baseline: lost.baseline + 1 } },
    200,
  ]);
  expect((await get("/api/auth/site")).body.toString()).not.toMatch(/baseline|rollback/);
});
