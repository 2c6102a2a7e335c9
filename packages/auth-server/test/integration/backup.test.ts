import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { assertNo } from "@quorumbook/test-support";
import { sql } from "kysely";
import { afterAll, expect, onTestFinished, test } from "vitest";
import { copyAccounts } from "../../src/backup/copy-accounts.ts";
import { lagBehind, replaceSharedKeys, stateOfSharedKeys } from "../../src/backup/kept-database.ts";
import { recreateUser } from "../../src/backup/recreate-user.ts";
import { restoreAccounts } from "../../src/backup/restore-accounts.ts";
import { openJournal } from "../../src/storage/journal/batches.ts";
import { openDatabase } from "../../src/storage/open-database.ts";
import { addKey, keyFolderOf, readKeys } from "../../src/tokens/key-store.ts";
import { wallClock } from "../../src/units.ts";
import { installSqlServer, isInstalled } from "./sql-server.ts";

const root = await mkdtemp(join(tmpdir(), "quorumbook-accounts-"));
afterAll(() => rm(root, { recursive: true, force: true }));

const storeIn = (name: string, url?: string) => ({
  dataDir: join(root, name),
  databaseUrl: url === undefined ? undefined : new URL(url),
});
type Store = ReturnType<typeof storeIn>;
const USER = 1_700_000_000_000;

/** More rows of one user than a page has, and a login. */
async function filled(store: Store): Promise<Store> {
  const database = await openDatabase(store);
  const { queries } = database;
  const user = (id: number) => ({
    id,
    username: `u${id}`,
    username_key: `u${id}`,
    role: "bettor",
    disabled: 0,
    password_hash: "hash ü\n",
    created_at: id,
  });
  await queries
    .insertInto("users")
    .values([user(USER), user(USER + 1)])
    .execute();
  const codes = Array.from({ length: 1_500 }, (_, at) => ({
    user_id: USER + Number(at >= 1_200),
    code_hash: `code-${1_000 + at}`,
  }));
  await queries.insertInto("recovery_codes").values(codes).execute();
  await queries
    .insertInto("passkey_challenges")
    .values({ challenge: "c", user_id: USER, expires_at: 1 })
    .execute();
  await queries.insertInto("identities").values({ identity_hash: "i", user_id: USER }).execute();
  await queries
    .insertInto("shown_names")
    .values({ user_id: USER, name: "Jürgen 🏆", look_hash: "l" })
    .execute();
  await queries
    .insertInto("notes")
    .values({ user_id: USER, id: 1, author: USER, at: USER, content: "Rief an ☎️\n🏆" })
    .execute();
  await queries
    .insertInto("destinations")
    .values({ user_id: USER, content: "IBAN 1", changed_at: 1 })
    .execute();
  await queries
    .insertInto("former_destinations")
    .values({ user_id: USER, content: "IBAN 0", changed_at: 0, replaced_at: 1 })
    .execute();
  await queries.insertInto("mail_languages").values({ user_id: USER, language: "de" }).execute();
  await queries.insertInto("person_key").values({ id: 1, secret: "s" }).execute();
  const mark = {
    user_id: USER,
    mark: "m",
    kind: "address",
    told_to: "",
    kept_until: USER,
    review_at: null,
  } as const;
  await queries.insertInto("person_marks").values(mark).execute();
  await queries.insertInto("site").values({ field: "name", content: '"Grün-Weiß ⚽🏆"' }).execute();
  await queries
    .insertInto("invitations")
    .values({ code_hash: "i", uses: 5, uses_left: 2, created_at: USER, expires_at: USER + 9 })
    .execute();
  await queries
    .insertInto("tickets")
    .values({ token_hash: "t", purpose: "reset", user_id: USER, content: "", expires_at: USER })
    .execute();
  const keptForLife = { user_id: USER, name: "mine", created_at: USER };
  await queries
    .insertInto("passkeys")
    .values({
      ...keptForLife,
      credential_id: "aB",
      long_credential_id: "x".repeat(1_364),
      public_key: "p",
      counter: 2 ** 32 - 1,
      transports: "usb",
    })
    .execute();
  await queries
    .insertInto("program_keys")
    .values({
      ...keptForLife,
      key_hash: "k",
      scope: "read",
      created_by: USER,
      expires_at: USER + 9,
      ended_at: USER,
    })
    .execute();
  await database.close();
  await readKeys(keyFolderOf(store.dataDir));
  await addKey(keyFolderOf(store.dataDir), wallClock());
  return store;
}

async function rowsOf(store: Store, table: string): Promise<object[]> {
  const database = await openDatabase(store);
  const { rows } = await sql<object>`select * from ${sql.id(table)} order by 1, 2`.execute(database.queries);
  await database.close();
  return rows.map((row) => ({ ...row }));
}

test.skipIf(!isInstalled)(
  "accounts move from SQLite to MySQL and back with every row, but without logins",
  async () => {
    const mariadb = await installSqlServer();
    onTestFinished(() => mariadb.remove());
    await mariadb.start();
    const [first, second, third] = [
      await filled(storeIn("first")),
      storeIn("second", await mariadb.newDatabase()),
      storeIn("third"),
    ];
    await restoreAccounts(copyAccounts(first), second);
    expect((await restoreAccounts(copyAccounts(second), third))?.userIds).toEqual(
      new Set([`${USER}`, `${USER + 1}`]),
    );
    for (const table of [
      "users",
      "recovery_codes",
      "identities",
      "site",
      "notes",
      "shown_names",
      "mail_languages",
      "destinations",
      "former_destinations",
      "person_key",
      "person_marks",
      "invitations",
      "passkeys",
      "program_keys",
    ]) {
      const [moved, original] = [await rowsOf(third, table), await rowsOf(first, table)];
      const added = table === "site" ? [expect.objectContaining({ field: "baseline" })] : [];
      assertNo("lost or doubled write", () => expect(moved, table).toEqual([...added, ...original]));
    }
    for (const table of ["passkey_challenges", "tickets"]) expect(await rowsOf(third, table)).toEqual([]);
    const [before, after] = await Promise.all(
      [first, third].map(({ dataDir }) => readKeys(keyFolderOf(dataDir))),
    );
    expect(after?.map(({ kid }) => kid === before?.[0]?.kid)).toEqual([false]);
  },
);

test("a copy that is cut short restores nothing, and a database with users is left alone", async () => {
  const source = await filled(storeIn("source"));
  const copy = await buffer(copyAccounts(source));
  await expect(restoreAccounts(Readable.from([copy.subarray(0, -20)]), storeIn("target"))).rejects.toThrow();
  expect(await rowsOf(storeIn("target"), "users")).toEqual([]);
  expect(await restoreAccounts(Readable.from([copy]), source)).toBeUndefined();
});

test.skipIf(!isInstalled)(
  "an older database can be overwritten, but not one with a user whom the copy lacks",
  async () => {
    const mariadb = await installSqlServer();
    onTestFinished(() => mariadb.remove());
    await mariadb.start();
    const [source, dump] = [
      await filled(storeIn("newer")),
      await filled(storeIn("dump", await mariadb.newDatabase())),
    ];
    expect(await lagBehind(copyAccounts(source), dump)).toBeUndefined();
    const database = await openDatabase(source);
    await openJournal(database, USER);
    await database.close();
    expect(await lagBehind(copyAccounts(source), dump)).toMatchObject({ usersMissing: 0 });
    await recreateUser(source, USER + 2, "late");
    expect(await lagBehind(copyAccounts(source), dump)).toMatchObject({ usersMissing: 1 });
    await restoreAccounts(copyAccounts(source), dump, { overwrites: true });
    expect([await rowsOf(dump, "users"), await rowsOf(dump, "tickets")]).toEqual([
      await rowsOf(source, "users"),
      [],
    ]);
    await recreateUser(dump, USER + 3, "later");
    await expect(restoreAccounts(copyAccounts(source), dump, { overwrites: true })).rejects.toThrow(
      "lacks 1 of",
    );
    expect(await rowsOf(dump, "users")).toHaveLength(4);
  },
);

test.each([
  ["another secret", "open"],
  [undefined, "none"],
])("signing keys under a lost secret are replaced by a book that has %s", async (keysSecret, state) => {
  const store = { ...storeIn(`sealed-${state}`), keysSecret };
  await restoreAccounts(copyAccounts(await filled(storeIn(state))), {
    ...store,
    keysSecret: "the lost secret",
  });
  expect(await stateOfSharedKeys(store)).toBe("sealed");
  await replaceSharedKeys(store);
  expect(await stateOfSharedKeys(store)).toBe(state);
});

test("another program's table in the database does not prevent a restore", async () => {
  const source = await filled(storeIn("shared"));
  const database = await openDatabase(source);
  await sql`create table users_before_import as select * from users`.execute(database.queries);
  await database.close();
  expect((await restoreAccounts(copyAccounts(source), storeIn("own")))?.userIds.size).toBe(2);
});

test("a lost user gets their id again, but nobody gets an id that has a user", async () => {
  const store = await filled(storeIn("lost"));
  expect(await recreateUser(store, USER + 2, "late")).toMatchObject({ id: `${USER + 2}` });
  await expect(recreateUser(store, USER, "thief")).rejects.toThrow("belongs to a user");
  await expect(recreateUser(store, Date.now() + 60_000, "future")).rejects.toThrow("no user ever had");
});
