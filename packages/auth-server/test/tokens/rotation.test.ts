// How the accounts follow a rotation of the book's secrets. Each server has a folder, and all share a database in memory.
import { writeFileSync } from "node:fs";
import { type AccountsSecrets, accountsSecretsFile } from "@quorumbook/server-kit";
import { newFolder } from "@quorumbook/test-support";
import { describe, expect, onTestFinished, test } from "vitest";
import { firstCookieSecret, readCookieSalt } from "../../src/rotation/cookie-salt.ts";
import { cookieSecretsAt } from "../../src/rotation/cookie-secrets.ts";
import { followRotation } from "../../src/rotation/follow-rotation.ts";
import { migrate } from "../../src/storage/migrate.ts";
import { sqlRefreshTokenRepository } from "../../src/storage/sql-refresh-token-repository.ts";
import { sqlUserRepository } from "../../src/users/sql-user-repository.ts";
import { openSqliteDatabase } from "../../src/storage/sqlite-database.ts";
import { openKeyRing } from "../../src/tokens/key-ring.ts";
import { createRefreshTokens } from "../../src/tokens/refresh-tokens.ts";
import { wallClock } from "../../src/units.ts";

const [OLD, NEW] = [Buffer.alloc(32, 1), Buffer.alloc(32, 2)];

function rotation(generation: number, ended = { staff: 0, all: 0 }): AccountsSecrets {
  const former = Array.from({ length: generation - 1 }, (_, age) => `secret ${generation - 1 - age}`);
  return {
    generation,
    at: 0,
    keysSecrets: [`secret ${generation}`, ...former],
    cookieSecret: NEW.toString("base64url"),
    ended,
  };
}

async function open(keysSecret: string | undefined) {
  const database = openSqliteDatabase(":memory:");
  onTestFinished(() => database.close());
  await migrate(database);
  const tokensBy = (...secrets: [Buffer, ...Buffer[]]) =>
    createRefreshTokens(
      sqlRefreshTokenRepository(database),
      () => secrets,
      { idle: 600, longest: 600, renewals: 99 },
      wallClock,
      () => undefined,
    );
  const logIn = async (username: string, role = "bettor", staff_role: string | null = null) => {
    const user = {
      username,
      username_key: username,
      role,
      staff_role,
      disabled: 0,
      password_hash: "x",
      created_at: 0,
    };
    await database.queries.insertInto("users").values(user).execute();
    const owner = await sqlUserRepository(database).findCredentials(username);
    return (await tokensBy(OLD).begin(owner!, { device: "", address: "" }, false))!.token;
  };
  const server = async () => {
    const dataDir = newFolder();
    const ring = await openKeyRing({ dataDir, keysSecret }, database);
    const take = async (rotated: AccountsSecrets) => {
      writeFileSync(accountsSecretsFile(dataDir), JSON.stringify(rotated));
      await followRotation({ database, ring, dataDir }, rotated);
      return await ring.read();
    };
    return { ring, take, dataDir };
  };
  return { database, server, logIn, tokensBy };
}

describe.each([
  ["a folder", undefined],
  ["the database", "the first secret"],
])("with the keys in %s", (_, secret) => {
  test.each([
    ["nobody", { staff: 0, all: 0 }, [true, true, true]],
    ["staff", { staff: 1, all: 0 }, [true, false, false]],
    ["everybody", { staff: 1, all: 1 }, [false, false, false]],
  ])("a rotation logs %s out, also if the accounts see only a later one", async (who, ended, alive) => {
    const { server, logIn, tokensBy } = await open(secret);
    const { ring, take } = await server();
    const [old] = await ring.read();
    const sessions = [
      await logIn("ann"),
      await logIn("tom", "bettor", "trader"),
      await logIn("eve", "admin"),
    ];
    const keys = await take(rotation(2, ended));
    const isAlive = async (token: string) => (await tokensBy(NEW).rotate(token)) !== undefined;
    expect(await Promise.all(sessions.map(isAlive))).toEqual(alive);
    const states = keys.map((key) =>
      key.kid === old?.kid ? "old" : key.signsFrom > Date.now() ? "waits" : "signs",
    );
    expect(states.toSorted()).toEqual(who === "nobody" ? ["old", "waits"] : ["signs"]);
    expect(await take(rotation(2, ended))).toEqual(keys);
    const later = await logIn("max", "admin");
    await take(rotation(3, ended));
    expect(await isAlive(later)).toBe(true);
  });
});

test("two servers add one key, and a removed one can neither read it nor bring its own rows back", async () => {
  const { database, server } = await open("the first secret");
  const [one, other, removed] = [await server(), await server(), await server()];
  const rows = await database.queries.selectFrom("shared_secrets").selectAll().execute();
  const [keys, same] = await Promise.all([one.take(rotation(1)), other.take(rotation(1))]);
  expect([keys.length, same, await one.take(rotation(1))]).toEqual([2, keys, keys]);
  await expect(removed.ring.read()).rejects.toThrow("does not open");
  await database.queries.deleteFrom("shared_secrets").execute();
  await database.queries.insertInto("shared_secrets").values(rows).execute();
  await expect(one.take(rotation(1))).rejects.toThrow("does not open");
});

test("a command reads the keys while the database has not yet followed a rotation", async () => {
  const { server } = await open("the first secret");
  const { ring, dataDir } = await server();
  const before = [await ring.read(), await ring.deviceSecret()];
  writeFileSync(accountsSecretsFile(dataDir), JSON.stringify(rotation(2)));
  expect([await ring.read(), await ring.deviceSecret()]).toEqual(before);
});

test("after each rotation, the accounts alone give a cookie secret that no earlier copy of them gives", async () => {
  const { database, server } = await open(undefined);
  const { take } = await server();
  const restored = async () => firstCookieSecret(OLD, await readCookieSalt(database)).toString("hex");
  const secrets = [await restored()];
  for (const generation of [1, 2]) {
    await take(rotation(generation));
    secrets.push(await restored());
  }
  expect([secrets[0], new Set(secrets).size]).toEqual([OLD.toString("hex"), 3]);
});

test("a renewal that is repeated across the change of the cookie secret gets the same token", async () => {
  const { logIn, tokensBy } = await open(undefined);
  const token = await logIn("ann");
  const first = await tokensBy(OLD, NEW).rotate(token);
  expect(first).toHaveProperty("token");
  expect(await tokensBy(NEW, OLD).rotate(token)).toEqual(first);
});

test("a cookie secret is known before it signs, and the old one ends ten minutes later, or at once after a theft", () => {
  const at = (ms: number) => cookieSecretsAt(OLD, rotation(1), ms);
  expect([29_999, 30_000, 629_999, 630_000].map(at)).toEqual([[OLD, NEW], [NEW, OLD], [NEW, OLD], [NEW]]);
  expect(cookieSecretsAt(OLD, rotation(1, { staff: 1, all: 0 }), 0)).toEqual([NEW]);
});
