// The rules that every store of refresh tokens follows.
import { assertNo } from "@quorumbook/test-support";
import { beforeEach, describe, expect, it } from "vitest";
import { LONG_SESSION_MS } from "../../src/sessions/long-sessions.ts";
import type { AuditLog } from "../../src/storage/audit-log.ts";
import type { RefreshTokenRepository } from "../../src/storage/refresh-token-repository.ts";
import { unixMillis } from "../../src/units.ts";
import type { Credentials, User } from "../../src/contract/user.ts";
import { START } from "../fixtures.ts";
import type { UserRepository } from "../../src/users/user-repository.ts";
import type { Repositories } from "./user-repository-contract.ts";

export function refreshTokenRepositoryContract(open: () => Promise<Repositories>): void {
  let users: UserRepository;
  let tokens: RefreshTokenRepository;
  let audit: AuditLog;
  let alice: User;
  let bob: User;
  beforeEach(async () => {
    const opened = await open();
    users = opened.users;
    tokens = opened.refreshTokens;
    audit = opened.audit;
    const made = async (username: string) => {
      const user = await users.create({ username, role: "bettor", passwordHash: "h", createdAt: START });
      if (user === "username_taken") throw new Error("the store was not empty");
      return user;
    };
    alice = await made("alice");
    bob = await made("bob");
  });

  const later = (milliseconds: number) => unixMillis(START + milliseconds);
  const token = (tokenHash: string, lifeMs = 1000) => ({ tokenHash, expiresAt: later(lifeMs) });
  const checked = (user: User): Credentials => ({ ...user, passwordHash: "h" });
  const session = (family: string, owner = alice, lifeMs = 60_000) => ({
    family,
    owner: checked(owner),
    device: "curl",
    address: "192.0.2.1",
    endsAt: later(lifeMs),
    isProved: false,
  });
  const begin = (family: string, tokenHash: string, owner = alice) =>
    tokens.begin(session(family, owner), token(tokenHash), START);
  /** Whose token it was, or why it was refused. */
  const rotate = async (...asked: Parameters<RefreshTokenRepository["rotate"]>) => {
    const outcome = await tokens.rotate(...asked);
    return typeof outcome === "string" ? outcome : outcome.user;
  };

  describe("a refresh token", () => {
    it("can be exchanged for the next, repeatedly", async () => {
      await begin("f", "t1");
      expect(await rotate("t1", token("t2"), START)).toEqual(alice);
      expect(await rotate("t2", token("t3"), START)).toEqual(alice);
    });

    it("is unknown if it was never issued", async () => {
      await begin("f", "t1");
      for (const hash of ["t2", "T1", "t1 ", ""]) {
        expect(await rotate(hash, token("next"), START)).toBe("unknown");
      }
    });

    it("ends its family when it is used a second time", async () => {
      await begin("f", "t1");
      await begin("g", "u1");
      await rotate("t1", token("t2"), START);
      expect(await rotate("t1", token("t3"), START)).toBe("reused");
      expect(await rotate("t2", token("t4"), START)).toBe("unknown");
      expect(await rotate("t3", token("t5"), START)).toBe("unknown");
      expect(await rotate("u1", token("u2"), START)).toEqual(alice);
    });

    it("is exchanged only once under concurrent use", async () => {
      await begin("f", "t1");
      const outcomes = await Promise.all(
        Array.from({ length: 8 }, (_, i) => rotate("t1", token(`next${i}`), START)),
      );
      assertNo("wrongly granted access", () =>
        expect(outcomes.filter((outcome) => typeof outcome !== "string")).toHaveLength(1),
      );
    });

    it("is unknown from the moment it expires", async () => {
      await begin("f", "t1");
      expect(await rotate("t1", token("t2", 5000), later(1000))).toBe("unknown");
      expect(await rotate("t1", token("t2", 5000), later(999))).toEqual(alice);
      expect(await rotate("t2", token("t3", 9000), later(4999))).toEqual(alice);
    });

    it("expires with its session, however often it is exchanged", async () => {
      await tokens.begin(session("f", alice, 1_500), token("t1"), START);
      expect(await tokens.rotate("t1", token("t2", 5_000), later(900))).toMatchObject({
        family: "f",
        expiresAt: later(1_500),
      });
      expect(await rotate("t2", token("t3", 5_000), later(1_500))).toBe("unknown");
    });

    describe("of a long session", () => {
      const DAY = 86_400_000;
      const beginLong = (family: string) =>
        tokens.begin(session(family, alice, LONG_SESSION_MS), token(`${family}1`, LONG_SESSION_MS), START);
      const renew = (used: string, next: string, day: number, isKept: boolean) =>
        tokens.rotate(used, token(next, (day + 10) * DAY), later(day * DAY), undefined, async () => ({
          isKept,
          idleMs: 10 * DAY,
          longestMs: 30 * DAY,
        }));

      it("lasts to the session's end, and reveals a reuse only for the ordinary time", async () => {
        await beginLong("f");
        expect(await renew("f1", "f2", 100, true)).toMatchObject({ expiresAt: later(LONG_SESSION_MS) });
        expect(await renew("f1", "x", 110, true)).toBe("unknown");
        expect(await renew("f2", "f3", 300, true)).toMatchObject({ user: alice });
        expect(await renew("f2", "x", 309, true)).toBe("reused");
        expect(await renew("f3", "x", 309, true)).toBe("unknown");
      });

      it("gets the ordinary limits once the session loses its length", async () => {
        for (const family of ["f", "g"]) await beginLong(family);
        expect(await renew("g1", "g2", 10, false)).toBe("unknown");
        expect(await renew("g1", "g2", 10, true)).toBe("unknown");
        await renew("f1", "f2", 20, true);
        expect(await renew("f2", "f3", 29, false)).toMatchObject({ expiresAt: later(30 * DAY) });
        expect(await renew("f3", "f4", 30, false)).toBe("unknown");
      });
    });

    it("is rate limited, and stays valid after such a refusal", async () => {
      const MINUTE = 60_000;
      await tokens.begin(session("f", alice, 9 * MINUTE), token("t0", 9 * MINUTE), START);
      for (let i = 0; i < 3; i += 1) {
        expect(await rotate(`t${i}`, token(`t${i + 1}`, 9 * MINUTE), later(i), 3)).toEqual(alice);
      }
      expect(await rotate("t3", token("t4", 9 * MINUTE), later(5), 3)).toBe("too_often");
      expect(await rotate("t3", token("t4", 9 * MINUTE), later(MINUTE), 3)).toEqual(alice);
      // Reuse is still detected.
      expect(await rotate("t1", token("x", 9 * MINUTE), later(MINUTE), 0)).toBe("reused");
    });

    it("is deleted when it expires, even if its session continues", async () => {
      await begin("f", "t1");
      await rotate("t1", token("t2", 9_000), START);
      await rotate("t2", token("t3", 9_000), later(1_000));
      // A deleted token does not count as reuse.
      expect(await rotate("t1", token("x", 9_000), later(500))).toBe("unknown");
      expect(await rotate("t3", token("t4", 9_000), later(1_001))).toEqual(alice);
    });

    it("is deleted after its family has expired, and no sooner", async () => {
      await begin("f", "t1");
      await rotate("t1", token("t2", 5000), START);
      await tokens.begin(session("g"), token("u1", 9000), later(4999));
      expect(await rotate("t1", token("x", 9000), later(500))).toBe("reused");
      await tokens.begin(session("h"), token("v1", 9000), later(5000));
      // A forgotten name can be taken again, a remembered one cannot.
      await tokens.begin(session("f"), token("t1", 9000), later(5000));
      await expect(tokens.begin(session("g"), token("w1", 9000), later(5000))).rejects.toThrow();
    });
  });

  describe("a login whose account is changed after the password was checked", () => {
    const by = { actor: undefined, at: START };

    it.each<[string, () => Promise<unknown>]>([
      ["password", () => users.changePassword(alice.id, "h", "new", { at: START })],
      ["role", () => users.update(alice.id, { role: "operator" }, by)],
      ["state", () => users.update(alice.id, { disabled: true }, by)],
    ])("is refused after a change of %s", async (_, change) => {
      await change();
      expect(await begin("f", "t1")).toBe("outdated");
      expect(await rotate("t1", token("t2"), START)).toBe("unknown");
      expect(await begin("g", "u1", bob)).toBe("begun");
    });

    it("does not survive the change, in either order", async () => {
      let passwordHash = "h";
      for (let round = 0; round < 20; round += 1) {
        const [next, tokenHash] = [`h${round}`, `t${round}`];
        const owner = { ...alice, passwordHash };
        const login = () => tokens.begin({ ...session(`f${round}`), owner }, token(tokenHash), START);
        const change = () => users.changePassword(alice.id, passwordHash, next, { at: START });
        await Promise.all(round % 2 === 0 ? [login(), change()] : [change(), login()]);
        const outcome = await rotate(tokenHash, token(`${tokenHash}+`), START);
        assertNo("wrongly granted access", () => expect(outcome).toBe("unknown"));
        passwordHash = next;
      }
    });
  });

  describe("ending logins", () => {
    it("everywhere is recorded with the user who asked", async () => {
      await begin("f", "t1");
      await tokens.logOutEverywhere(alice.id, { at: later(7) });
      const record = { at: later(7), actor: alice.id, userId: alice.id, action: "logged_out_everywhere" };
      expect(await audit.list({ userId: alice.id, limit: 1 })).toMatchObject([record]);
    });

    it("ends the family of a token, used or not, and no other", async () => {
      await begin("f", "t1");
      await begin("g", "u1");
      await rotate("t1", token("t2"), START);
      await tokens.revokeFamilyOf("t1", START);
      expect(await rotate("t2", token("t3"), START)).toBe("unknown");
      expect(await rotate("u1", token("u2"), START)).toEqual(alice);
    });

    it("ignores an invalid token", async () => {
      await begin("f", "t1");
      await tokens.revokeFamilyOf("else", START);
      expect(await rotate("t1", token("t2"), START)).toEqual(alice);
    });

    it("ends all of a user's families and nobody else's", async () => {
      await begin("f", "t1");
      await begin("g", "u1");
      await begin("h", "v1", bob);
      await tokens.logOutEverywhere(alice.id, { at: START });
      expect(await rotate("t1", token("t2"), START)).toBe("unknown");
      expect(await rotate("u1", token("u2"), START)).toBe("unknown");
      expect(await rotate("v1", token("v2"), START)).toEqual(bob);
    });
  });
}
