// Several auth-servers on one MariaDB, each with a folder of its own.
import { createHmac } from "node:crypto";
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { accountsSecretsFile } from "@quorumbook/server-kit";
import { assertDenied, newFolder, noteViolation } from "@quorumbook/test-support";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { copyAccounts, tagOfAccounts } from "../../src/backup/copy-accounts.ts";
import { restoreAccounts } from "../../src/backup/restore-accounts.ts";
import { readConfig } from "../../src/config.ts";
import { describeRotation } from "../../src/describe-rotation.ts";
import { replaceKeysNow, rotateKeys } from "../../src/rotate-keys.ts";
import { createAuthServer } from "../../src/serve.ts";
import { openDatabase } from "../../src/storage/open-database.ts";
import { readKeys } from "../../src/tokens/key-store.ts";
import { SharedKeys } from "../../src/tokens/shared-keys.ts";
import { tryDatabase } from "../../src/try-database.ts";
import { installSqlServer, type SqlServer } from "./sql-server.ts";
import { reportNewBook } from "../fixtures.ts";

const SECRET = "the-secret-that-every-machine-has";
const OTHER = "another-secret-of-the-same-length";
const ANN = { username: "ann", password: "a fine long password" };

let sql: SqlServer;
beforeAll(async () => {
  sql = await installSqlServer();
  await sql.start();
}, 120_000);
afterAll(() => sql.remove());

async function configOf(url: string, secret: string, folder?: string) {
  return readConfig({
    QUORUMBOOK_AUTH_PORT: "0",
    QUORUMBOOK_AUTH_DATA: folder ?? newFolder(),
    QUORUMBOOK_KEYS_SECRET: secret,
    DATABASE_URL: url,
  });
}

async function machine(url: string, secret = SECRET, folder?: string) {
  const config = await configOf(url, secret, folder);
  const server = await createAuthServer({
    config,
    logger: false,
    onFatal: (error) => expect.fail(noteViolation("crash", error.message)),
  });
  let closing: Promise<void> | undefined;
  const close = () => (closing ??= server.close());
  onTestFinished(close);
  await reportNewBook(server.app);
  const post = (path: string, payload?: object, cookie = "") =>
    server.app.inject({ method: "POST", url: path, headers: { cookie }, ...(payload && { payload }) });
  return {
    config,
    close,
    post,
    async kids(): Promise<string[]> {
      await server.rereadKeys();
      const { keys } = (await server.app.inject("/api/auth/.well-known/jwks.json")).json();
      return keys.map(({ kid }: { kid: string }) => kid);
    },
    async register() {
      const answer = await post("/api/auth/register", ANN);
      const cookie = answer.cookies.map(({ name, value }) => `${name}=${value}`).join("; ");
      return { token: answer.json().accessToken as string, cookie };
    },
    takes: async (token: string) =>
      (await server.app.inject({ url: "/api/auth/me", headers: { authorization: `Bearer ${token}` } }))
        .statusCode === 200,
    async expectRefused(token: string) {
      const headers = { authorization: `Bearer ${token}` };
      assertDenied(
        (await server.app.inject({ url: "/api/auth/me", headers })).statusCode,
        401,
        "an old token",
      );
    },
  };
}

async function rowsIn(url: string, statement = "select * from shared_secrets") {
  const connection = await sql.connect(url);
  const [rows] = await connection.query(statement);
  await connection.end();
  return rows;
}

test("a new address of the database must have this book's accounts, even if the present one is out of reach", async () => {
  const [url, otherUrl] = [await sql.newDatabase(), await sql.newDatabase()];
  const own = await machine(url);
  await own.register();
  const [other, gone] = [await configOf(otherUrl, SECRET), await configOf(`${url}_gone`, SECRET)];
  await expect(tryDatabase(own.config, other)).rejects.toThrow("lacks accounts");
  await (await machine(otherUrl, OTHER)).register();
  await expect(tryDatabase(own.config, other)).rejects.toThrow("lacks accounts");
  await expect(tryDatabase(gone, other)).rejects.toThrow("QUORUMBOOK_KEYS_SECRET");
  await expect(tryDatabase(gone, own.config)).resolves.toBeUndefined();
});

test("servers that start at once get one key, and take each other's tokens and cookies", async () => {
  const url = await sql.newDatabase();
  const [a, b, c] = await Promise.all([machine(url), machine(url), machine(url)]);
  const kids = await a.kids();
  expect([kids.length, await b.kids(), await c.kids()]).toEqual([1, kids, kids]);
  const { token, cookie } = await a.register();
  expect(await b.takes(token)).toBe(true);
  // The answer of one server is lost, and the browser repeats at another.
  const first = await b.post("/api/auth/refresh", undefined, cookie);
  const repeat = await c.post("/api/auth/refresh", undefined, cookie);
  expect([repeat.statusCode, repeat.cookies[0]?.value]).toEqual([200, first.cookies[0]?.value]);
  expect(await readdir(join(a.config.dataDir, "keys"))).toEqual([]);
  expect(await tagOfAccounts(b.config)).toBe(await tagOfAccounts(c.config));
});

test("the keys of a folder go on signing, and a dump shows none of them", async () => {
  const url = await sql.newDatabase();
  const before = await machine(url, "");
  const { token } = await before.register();
  await before.close();
  const folder = join(before.config.dataDir, "keys");
  const [key] = await readKeys(folder);
  const first = await machine(url, SECRET, before.config.dataDir);
  const second = await machine(url);
  expect([await first.takes(token), await second.takes(token)]).toEqual([true, true]);
  const rows = (await rowsIn(url)) as { sealed: string }[];
  const dump = rows.map(({ sealed }) => sealed + Buffer.from(sealed.slice(2), "base64url").toString()).join();
  expect(rows).toHaveLength(2);
  expect(dump).not.toContain(key?.jwk.d);
  // The release before reads the folder. It finds the key there until that is withdrawn.
  expect(await readKeys(folder)).toEqual([key]);
  expect((await replaceKeysNow(second.config)).withdrawn).toEqual([key?.kid]);
  expect(await first.kids()).not.toContain(key?.kid);
  await first.expectRefused(token);
  expect(await readKeys(folder)).toEqual([]);
});

test("a wrong or missing secret starts no server and adds no key", async () => {
  const url = await sql.newDatabase();
  const a = await machine(url);
  const before = await rowsIn(url);
  await expect(machine(url, OTHER)).rejects.toThrow(/QUORUMBOOK_KEYS_SECRET.*does not open/);
  await expect(machine(url, "")).rejects.toThrow(/QUORUMBOOK_KEYS_SECRET.*is not set/);
  await expect(machine(url, "short")).rejects.toThrow(/32 characters/);
  await expect(rotateKeys({ ...a.config, keysSecret: OTHER }, 0)).rejects.toThrow("does not open");
  await expect(replaceKeysNow({ ...a.config, keysSecret: undefined })).rejects.toThrow("is not set");
  expect(await rowsIn(url)).toEqual(before);
});

test("a lost secret is replaced by rotate-keys --now, and users stay logged in", async () => {
  const url = await sql.newDatabase();
  const a = await machine(url);
  const { token, cookie } = await a.register();
  await a.close();
  expect(describeRotation(await replaceKeysNow(await configOf(url, OTHER)))).toContain(
    "restart every auth-server",
  );
  const b = await machine(url, OTHER);
  await b.expectRefused(token);
  expect((await b.post("/api/auth/refresh", undefined, cookie)).statusCode).toBe(200);
  await expect(machine(url)).rejects.toThrow("does not open");
});

test("a member that leaves rotates the keys once, and one that joins does not", async () => {
  const url = await sql.newDatabase();
  const [a, b] = [await machine(url), await machine(url)];
  const { token } = await a.register();
  const report = (...members: string[]) =>
    Promise.all(
      [a, b].map(async (one) =>
        expect((await one.post("/internal/members", { members })).statusCode).toBe(200),
      ),
    );
  const [first] = await a.kids();
  await report("x", "y");
  await report("x", "y", "z");
  expect(await b.kids()).toEqual([first]);
  await report("w", "y", "z");
  const [, second, ...more] = await b.kids();
  expect([second, more, await b.takes(token)]).toEqual([expect.any(String), [], true]);
  // The next one to leave knows the key that waits, so that key never signs.
  await report("w", "y");
  expect(await a.kids()).toEqual([first, expect.not.stringContaining(second ?? "")]);
});

test("a backup has the keys as files, so it is restored with any secret or none", async () => {
  const a = await machine(await sql.newDatabase());
  const { token } = await a.register();
  const copy = gunzipSync(await buffer(copyAccounts(a.config))).toString();
  expect(copy).toContain('"file":"device-cookies.secret"');
  expect(copy).not.toContain("shared_secrets");
  for (const secret of [OTHER, ""]) {
    const url = await sql.newDatabase();
    // A server has run on the empty database.
    await (await machine(url)).close();
    const target = await configOf(url, secret);
    await restoreAccounts(copyAccounts(a.config), target);
    const restored = await machine(url, secret, secret === "" ? target.dataDir : undefined);
    expect((await restored.post("/api/auth/login", ANN)).statusCode).toBe(200);
    await restored.expectRefused(token);
  }
});

test("a restored book returns to its first cookie secret only if no rotation has replaced it", async () => {
  const a = await machine(await sql.newDatabase());
  await a.register();
  const database = await openDatabase(a.config);
  const leaked = await new SharedKeys(database, SECRET, a.config.dataDir).deviceSecret();
  await database.close();
  /** Whoever has the secret can compute a session's next token. */
  const leakWorksAfterRestore = async () => {
    const url = await sql.newDatabase();
    await restoreAccounts(copyAccounts(a.config), await configOf(url, SECRET));
    const { post } = await machine(url);
    const tokenIn = ({ cookies }: Awaited<ReturnType<typeof post>>) =>
      cookies.find(({ name }) => name === "quorumbook_refresh")!.value;
    const token = tokenIn(await post("/api/auth/login", ANN));
    const next = tokenIn(await post("/api/auth/refresh", undefined, `quorumbook_refresh=${token}`));
    return next === createHmac("sha256", leaked).update(`renewal of ${token}`).digest("base64url");
  };
  expect(await leakWorksAfterRestore()).toBe(true);
  const ended = { staff: 0, all: 0 };
  const rotated = { generation: 1, at: 0, keysSecrets: [OTHER], cookieSecret: "A".repeat(43), ended };
  await writeFile(accountsSecretsFile(a.config.dataDir), JSON.stringify(rotated));
  await a.kids();
  expect(await leakWorksAfterRestore()).toBe(false);
});

test("a server that has missed a rotation waits for its secret, and then starts with the others' keys", async () => {
  const url = await sql.newDatabase();
  const [folder, config] = [newFolder(), await configOf(url, SECRET)];
  const rotated = {
    generation: 1,
    at: 0,
    keysSecrets: [OTHER],
    cookieSecret: "A".repeat(43),
    ended: { staff: 0, all: 0 },
  };
  const handOver = (dataDir: string) => writeFile(accountsSecretsFile(dataDir), JSON.stringify(rotated));
  await (await machine(url, SECRET, folder)).close();
  await handOver(folder);
  await machine(url, SECRET, folder);
  const waits = Promise.withResolvers<Error>();
  const starting = createAuthServer({
    config,
    logger: false,
    onFatal: waits.reject,
    onWait: waits.resolve,
    awaitsSecret: true,
  });
  expect((await waits.promise).message).toContain("does not open");
  await handOver(config.dataDir);
  const late = await starting;
  onTestFinished(() => late.close());
  expect((await late.app.inject("/api/auth/.well-known/jwks.json")).json().keys).toHaveLength(2);
});
