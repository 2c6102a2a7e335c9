// @module-tag feature
// After a restore, the feeds' old keys end, and their next key needs an admin to act for.
import { OWN_FEEDS_KEY } from "@quorumbook/server-kit";
import { newFolder } from "@quorumbook/test-support";
import { assert, expect, it, onTestFinished } from "vitest";
import { sqlCompetitions } from "../../src/competitions/competitions.ts";
import { areFeedsStopped, endFeedKeys, makeKey, openFeedsAccount } from "../../src/index.ts";
import { openDatabase } from "../../src/storage/open-database.ts";
import { sqlKeyRepository } from "../../src/storage/sql-key-repository.ts";
import { hashKey } from "../../src/tokens/program-key.ts";
import { unixMillis } from "../../src/units.ts";
import { sqlUserRepository } from "../../src/users/sql-user-repository.ts";
import { START } from "../fixtures.ts";

async function openAccounts() {
  const store = { dataDir: newFolder(), databaseUrl: undefined, pageOrigin: undefined };
  const database = await openDatabase(store);
  onTestFinished(() => database.close());
  const users = sqlUserRepository(database);
  async function adminWithKey(
    username: string,
    name = "site",
    scope: "feed" | "cashier" = "feed",
    isMarked = true,
  ) {
    const user = await users.create({ username, role: "admin", passwordHash: "h", createdAt: START });
    assert(user !== "username_taken");
    if (isMarked) await openFeedsAccount(store, undefined, async () => username);
    await makeKey(store, { name, scope, admin: username });
    return user.id;
  }
  const keysLeft = database.queries.selectFrom("program_keys").where("ended_at", "is", null);
  return { store, database, users, adminWithKey, keysLeft: keysLeft.select(["name", "scope"]).orderBy("id") };
}

it("ends only the feeds' keys of that name, and names the newest owner who is still an active admin", async () => {
  const { store, users, adminWithKey, keysLeft } = await openAccounts();
  const [ann, bob] = [await adminWithKey("ann"), await adminWithKey("bob")];
  await adminWithKey("cyd", "elsewhere");
  await adminWithKey("dan", "site", "cashier", false);
  expect(await endFeedKeys(store, "site")).toBe("bob");
  expect(await keysLeft.execute()).toEqual([
    { name: "elsewhere", scope: "feed" },
    { name: "site", scope: "cashier" },
  ]);

  const by = { actor: undefined, at: START };
  await users.update(bob, { disabled: true }, by);
  expect(await endFeedKeys(store, "site")).toBe("ann");
  await users.update(ann, { role: "bettor" }, by);
  expect(await endFeedKeys(store, "site")).toBeUndefined();
});

it("does not count the account of the server's own feeds as another admin", async () => {
  const { users, adminWithKey } = await openAccounts();
  const [ann, feeds] = [await adminWithKey("ann", OWN_FEEDS_KEY, "feed", false), await adminWithKey("bob")];
  const by = { actor: undefined, at: START };
  expect(await users.update(ann, { disabled: true }, by)).toBe("last_admin");
  expect(await users.update(feeds, { disabled: true }, by)).toMatchObject({ disabled: true });
});

it("tells a key that was revoked from one that a block has ended", async () => {
  const { store, database, users, adminWithKey } = await openAccounts();
  await adminWithKey("ann", "site", "feed", false);
  const feeds = await adminWithKey("bob");
  const competitions = sqlCompetitions(database);
  const by = (seconds: number) => ({ actor: undefined, at: unixMillis(START + 1000 * seconds) });
  const newKey = async () => {
    const { id, key } = await makeKey(store, { name: OWN_FEEDS_KEY, scope: "feed", admin: "bob" });
    const read = async () => [
      await competitions.endOfKey(hashKey(key)),
      (await competitions.accounts())[0]?.isRevoked,
    ];
    return { id: Number(id), read };
  };
  const first = await newKey();
  await users.update(feeds, { disabled: true }, by(1));
  expect(await first.read()).toEqual(["blocked", false]);
  await users.update(feeds, { disabled: false }, by(2));

  const second = await newKey();
  expect(await second.read()).toEqual([null, false]);
  await sqlKeyRepository(database).end(second.id, by(3));
  await users.update(feeds, { disabled: false, role: "admin" }, by(4));
  expect(await second.read()).toEqual(["revoked", true]);
  await users.update(feeds, { disabled: true }, by(5));
  await users.update(feeds, { disabled: false }, by(6));
  expect(await second.read()).toEqual(["blocked", false]);
});

it("counts the feeds as stopped only after a person's revocation, until their account was blocked", async () => {
  const { store, database, users, adminWithKey } = await openAccounts();
  const [ann, feeds] = [
    await adminWithKey("ann", "site", "feed", false),
    await adminWithKey("bob", OWN_FEEDS_KEY),
  ];
  await endFeedKeys(store, OWN_FEEDS_KEY);
  expect(await areFeedsStopped(store)).toBe(false);
  const { id } = await makeKey(store, { name: OWN_FEEDS_KEY, scope: "feed", admin: "bob" });
  await sqlKeyRepository(database).end(Number(id), { actor: ann, at: START });
  await endFeedKeys(store, OWN_FEEDS_KEY);
  expect(await areFeedsStopped(store)).toBe(true);
  await users.update(feeds, { disabled: true }, { actor: ann, at: unixMillis(START + 1) });
  expect(await areFeedsStopped(store)).toBe(false);
});

it("knows the feeds' account by its mark, and one of an earlier release by its name, but never takes a person's", async () => {
  const { store, database, adminWithKey } = await openAccounts();
  const listed = async () => (await sqlCompetitions(database).accounts()).map(({ username }) => username);
  await adminWithKey("feeds.0a1b", OWN_FEEDS_KEY, "feed", false);
  await adminWithKey("ann", OWN_FEEDS_KEY, "feed", false);
  expect(await listed()).toEqual(["feeds.0a1b"]);
  const create = async () => (await adminWithKey("fresh", OWN_FEEDS_KEY, "feed", false)) && "fresh";
  expect(await openFeedsAccount(store, "feeds.0a1b", create)).toBe("feeds.0a1b");
  expect(await openFeedsAccount(store, "ann", create)).toBe("fresh");
  expect(await listed()).toEqual(["fresh", "feeds.0a1b"]);
});

it("lists a new account of the feeds before it has its key, so that no page takes it for a member", async () => {
  const { store, database, users, adminWithKey } = await openAccounts();
  await adminWithKey("older");
  await users.create({ username: "newer", role: "admin", passwordHash: "h", createdAt: START });
  await openFeedsAccount(store, undefined, async () => "newer");
  const names = async () => (await sqlCompetitions(database).accounts()).map(({ username }) => username);
  expect(await names()).toEqual(["older", "newer"]);
});
