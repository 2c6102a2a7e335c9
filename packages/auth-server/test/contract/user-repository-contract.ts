// The rules that every store of accounts follows.
import { assertNo } from "@quorumbook/test-support";
import { beforeEach, describe, expect, it } from "vitest";
import type { AuditLog } from "../../src/storage/audit-log.ts";
import type { SecondFactorRepository } from "../../src/second-factor/second-factor-repository.ts";
import type { SessionRepository } from "../../src/sessions/session-repository.ts";
import type { RefreshTokenRepository } from "../../src/storage/refresh-token-repository.ts";
import { parseUserId, type UserId, unixMillis } from "../../src/units.ts";
import type { Role, User } from "../../src/contract/user.ts";
import type { UserRepository } from "../../src/users/user-repository.ts";
import { START } from "../fixtures.ts";

export interface Repositories {
  readonly users: UserRepository;
  readonly refreshTokens: RefreshTokenRepository;
  readonly sessions: SessionRepository;
  readonly audit: AuditLog;
  readonly secondFactors: SecondFactorRepository;
}

export function userRepositoryContract(open: () => Promise<Repositories>): void {
  let users: UserRepository;
  let refreshTokens: RefreshTokenRepository;
  let audit: AuditLog;
  beforeEach(async () => {
    ({ users, refreshTokens, audit } = await open());
  });

  const at = START;
  const operator = { actor: undefined, at };

  async function made(username: string, role: Role = "bettor"): Promise<User> {
    const user = await users.create({ username, role, passwordHash: `hash of ${username}`, createdAt: at });
    if (user === "username_taken") throw new Error(`${username} was there already`);
    return user;
  }

  const nobody = (): UserId => {
    const id = parseUserId("987654321");
    if (id === undefined) throw new Error("no id");
    return id;
  };

  async function findById(id: UserId): Promise<User | undefined> {
    return (await users.list({ limit: 200 })).find((user) => user.id === id);
  }

  async function isLoggedIn(tokenHash: string): Promise<boolean> {
    const next = { tokenHash: `${tokenHash}+`, expiresAt: unixMillis(at + 1000) };
    return typeof (await refreshTokens.rotate(tokenHash, next, at)) !== "string";
  }

  async function loggedIn(user: User): Promise<string> {
    const tokenHash = `token of ${user.username}`;
    const owner = { ...user, passwordHash: `hash of ${user.username}` };
    const origin = { device: "curl", address: "192.0.2.1", endsAt: unixMillis(at + 1000), isProved: false };
    const family = { family: `family of ${user.username}`, owner, ...origin };
    await refreshTokens.begin(family, { tokenHash, expiresAt: unixMillis(at + 1000) }, at);
    return tokenHash;
  }

  describe("accounts", () => {
    it("are found by id, and by name in any case", async () => {
      const alice = await made("Alice");
      expect(alice).toEqual({
        id: expect.stringMatching(/^[1-9]\d*$/),
        username: "Alice",
        role: "bettor",
        disabled: false,
        createdAt: at,
      });
      expect(await findById(alice.id)).toEqual(alice);
      for (const name of ["Alice", "alice", "ALICE"]) {
        expect(await users.findCredentials(name)).toEqual({ ...alice, passwordHash: "hash of Alice" });
      }
      expect(await users.findCredentialsById(alice.id)).toEqual({ ...alice, passwordHash: "hash of Alice" });
    });

    it("are not found if they do not exist", async () => {
      await made("alice");
      expect(await users.findCredentialsById(nobody())).toBeUndefined();
      for (const name of ["bob", "", "alice ", "al%", "alic_", "' or '1'='1", "álice", "x".repeat(5000)]) {
        expect(await users.findCredentials(name)).toBeUndefined();
      }
    });

    it("have names that are unique without regard to case", async () => {
      const alice = await made("Alice");
      const again = { role: "bettor", passwordHash: "another", createdAt: at } as const;
      expect(await users.create({ username: "aLICE", ...again })).toBe("username_taken");
      expect(await users.findCredentials("alice")).toEqual({ ...alice, passwordHash: "hash of Alice" });
    });

    it("are created once if many register one name concurrently", async () => {
      const outcomes = await Promise.all(
        Array.from({ length: 8 }, (_, i) =>
          users.create({ username: "same", role: "bettor", passwordHash: `hash ${i}`, createdAt: at }),
        ),
      );
      assertNo("lost or doubled write", () =>
        expect(outcomes.filter((outcome) => outcome !== "username_taken")).toHaveLength(1),
      );
    });

    it("get ids that a lost or restored database never gives again", async () => {
      const idAt = async (store: typeof users, username: string, ms: number) => {
        const user = await store.create({
          username,
          role: "bettor",
          passwordHash: "h",
          createdAt: unixMillis(START + ms),
        });
        return user === "username_taken" ? user : user.id;
      };
      // The clock was a year ahead once. The restored database has that account, and lacks the later ones.
      const year = 365 * 86_400_000;
      const { users: restored } = await open();
      for (const store of [users, restored]) await idAt(store, "early", year);
      const lost = await Promise.all(Array.from({ length: 12 }, (_, at) => idAt(users, `lost${at}`, 1_000)));
      const later = [await idAt(restored, "eve", 2_000), await idAt((await open()).users, "mal", 3_000)];
      assertNo("wrongly granted access", () => expect(new Set([...lost, ...later]).size).toBe(14));
    });

    it("keep times to the millisecond, far into the future", async () => {
      const createdAt = unixMillis(864_000_000_000_001);
      const user = await users.create({ username: "late", role: "bettor", passwordHash: "h", createdAt });
      expect(user).toMatchObject({ createdAt });
      expect(await users.findCredentials("late")).toMatchObject({ createdAt });
    });

    it("are listed newest first, a page at a time", async () => {
      for (let i = 0; i < 5; i += 1) await made(`user${i}`);
      const first = await users.list({ limit: 2 });
      expect(first.map(({ username }) => username)).toEqual(["user4", "user3"]);
      const before = first[1]?.id ?? nobody();
      const rest = await users.list({ before, limit: 10 });
      expect(rest.map(({ username }) => username)).toEqual(["user2", "user1", "user0"]);
    });
  });

  describe("revocations", () => {
    it("list the revocations since a given time", async () => {
      const [alice, bob] = [await made("alice"), await made("bob")];
      const later = (milliseconds: number) => unixMillis(at + milliseconds);
      await users.update(alice.id, { disabled: true }, { actor: undefined, at: later(1) });
      await users.update(alice.id, { disabled: false }, { actor: undefined, at: later(2) });
      await users.update(bob.id, { role: "operator" }, { actor: undefined, at: later(3) });
      await users.changePassword(bob.id, "hash of bob", "another", { at: later(4) });
      await refreshTokens.logOutEverywhere(bob.id, { at: later(5) });
      const found = await users.revocations(at);
      expect(found.toSorted((a, b) => a.at - b.at)).toEqual([
        { userId: alice.id, at: later(1), isDisabled: true },
        { userId: bob.id, at: later(3), isDisabled: false },
        { userId: bob.id, at: later(4), isDisabled: false },
        { userId: bob.id, at: later(5), isDisabled: false },
      ]);
      expect(await users.revocations(at + 5)).toHaveLength(1);
      expect(await users.revocations(at + 6)).toEqual([]);
    });
  });

  describe("the first admin", () => {
    const boss = { username: "boss", passwordHash: "h", createdAt: at };

    it("is created if there is none", async () => {
      await made("alice");
      expect(await users.createFirstAdmin(boss)).toMatchObject({ username: "boss", role: "admin" });
    });

    it("is not created twice", async () => {
      await users.createFirstAdmin(boss);
      expect(await users.createFirstAdmin({ ...boss, username: "boss2" })).toBe("admin_exists");
      expect(await users.findCredentials("boss2")).toBeUndefined();
    });

    it("is never an existing account", async () => {
      const stranger = await made("BOSS");
      expect(await users.createFirstAdmin(boss)).toBe("username_taken");
      expect(await findById(stranger.id)).toEqual(stranger);
    });
  });

  describe("a password hash", () => {
    it("is upgraded only if it has not changed since it was read", async () => {
      const { id } = await made("alice");
      expect(await users.upgradePasswordHash(id, "hash of alice", "stronger")).toBe(true);
      expect(await users.upgradePasswordHash(id, "hash of alice", "late")).toBe(false);
      expect(await users.findCredentialsById(id)).toMatchObject({ passwordHash: "stronger" });
    });

    it("ends the user's logins when the user changes it, and nobody else's", async () => {
      const alice = await made("alice");
      const [mine, other] = [await loggedIn(alice), await loggedIn(await made("bob"))];
      expect(await users.changePassword(alice.id, "not the hash", "new", { at })).toBe(false);
      expect(await users.changePassword(alice.id, "hash of alice", "new", { at })).toBe(true);
      expect(await users.findCredentialsById(alice.id)).toMatchObject({ passwordHash: "new" });
      expect(await isLoggedIn(mine)).toBe(false);
      expect(await isLoggedIn(other)).toBe(true);
    });

    it("survives a change that was refused, logins included", async () => {
      const alice = await made("alice");
      const mine = await loggedIn(alice);
      await users.changePassword(alice.id, "not the hash", "new", { at });
      expect(await users.findCredentialsById(alice.id)).toMatchObject({ passwordHash: "hash of alice" });
      expect(await isLoggedIn(mine)).toBe(true);
    });
  });

  describe("a change by an admin", () => {
    it("is stored, with its actor and the old value", async () => {
      const admin = await made("admin", "admin");
      const alice = await made("alice");
      const by = { actor: admin.id, at: unixMillis(at + 5) };
      expect(await users.update(alice.id, { role: "operator" }, by)).toEqual({ ...alice, role: "operator" });
      expect(await users.update(alice.id, { disabled: true }, by)).toMatchObject({ disabled: true });
      expect(await findById(alice.id)).toEqual({ ...alice, role: "operator", disabled: true });
      const about = { userId: alice.id, ...by };
      expect(await audit.list({ userId: alice.id, limit: 9 })).toMatchObject([
        { ...about, action: "disabled_changed", before: "false", after: "true" },
        { ...about, action: "role_changed", before: "bettor", after: "operator" },
        {
          userId: alice.id,
          actor: undefined,
          at,
          action: "user_created",
          before: undefined,
          after: "bettor",
        },
      ]);
    });

    it.each([{ disabled: true }, { role: "operator" }] as const)(
      "%o ends the user's logins",
      async (change) => {
        const alice = await made("alice");
        const token = await loggedIn(alice);
        await users.update(alice.id, change, operator);
        expect(await isLoggedIn(token)).toBe(false);
      },
    );

    it("that changes nothing leaves logins and records alone", async () => {
      const alice = await made("alice");
      const token = await loggedIn(alice);
      expect(await users.update(alice.id, { role: "bettor", disabled: false }, operator)).toEqual(alice);
      expect(await isLoggedIn(token)).toBe(true);
      expect(await audit.list({ userId: alice.id, limit: 9 })).toHaveLength(2);
    });

    it("reports an unknown user", async () => {
      expect(await users.update(nobody(), { role: "admin" }, operator)).toBe("not_found");
    });

    it("never leaves the house without an admin who can log in", async () => {
      const one = await made("one", "admin");
      const two = await made("two", "admin");
      expect(await users.update(two.id, { disabled: true }, operator)).toMatchObject({ disabled: true });
      expect(await users.update(one.id, { role: "bettor" }, operator)).toBe("last_admin");
      expect(await users.update(one.id, { disabled: true }, operator)).toBe("last_admin");
      expect(await findById(one.id)).toEqual(one);
      await users.update(two.id, { disabled: false }, operator);
      expect(await users.update(one.id, { role: "bettor" }, operator)).toMatchObject({ role: "bettor" });
    });
  });

  it("erases only a disabled user, once and permanently, and frees the name", async () => {
    const alice = await made("alice");
    await loggedIn(alice);
    expect(await users.erase(nobody(), operator)).toBe("not_found");
    expect(await users.erase(alice.id, operator)).toBe("not_disabled");
    await users.update(alice.id, { disabled: true }, operator);
    expect(await users.erase(alice.id, operator)).toBe("erased");
    expect(await users.erase(alice.id, operator)).toBe("erased");
    const entries = await audit.list({ userId: alice.id, limit: 9 });
    expect(entries.map(({ action }) => action)).toEqual(["user_erased", "disabled_changed", "user_created"]);
    expect(await users.findCredentials(`erased:${alice.id}`)).toBeUndefined();
    expect(await users.update(alice.id, { disabled: false }, operator)).toBe("not_found");
    expect((await made("alice")).id).not.toBe(alice.id);
  });

  it("answers a ping", async () => {
    await expect(users.ping()).resolves.toBeUndefined();
  });
}
