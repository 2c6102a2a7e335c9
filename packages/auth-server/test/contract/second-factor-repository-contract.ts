// The rules that every store of second factors follows.
import { assertNo } from "@quorumbook/test-support";
import { beforeEach, expect, it } from "vitest";
import type { SecondFactorRepository } from "../../src/second-factor/second-factor-repository.ts";
import { type UserId, unixMillis } from "../../src/units.ts";
import { START } from "../fixtures.ts";
import type { Repositories } from "./user-repository-contract.ts";

export function secondFactorRepositoryContract(open: () => Promise<Repositories>): void {
  let stores: Repositories;
  let factors: SecondFactorRepository;
  let alice: UserId;
  let bob: UserId;
  beforeEach(async () => {
    stores = await open();
    factors = stores.secondFactors;
    const made = async (username: string) => {
      const account = { username, role: "bettor", passwordHash: "h", createdAt: START } as const;
      const user = await stores.users.create(account);
      if (user === "username_taken") throw new Error("the store was not empty");
      const session = { family: `session of ${username}`, device: "curl", address: "192.0.2.1" };
      const owner = { ...user, passwordHash: "h" };
      const token = { tokenHash: `token of ${username}`, expiresAt: later(1_000) };
      await stores.refreshTokens.begin(
        { ...session, owner, endsAt: later(1_000), isProved: false },
        token,
        START,
      );
      return user.id;
    };
    alice = await made("alice");
    bob = await made("bob");
  });

  const by = { at: START };
  const later = (milliseconds: number) => unixMillis(START + milliseconds);
  const key = (credentialId: string) => ({
    credentialId,
    publicKey: "k".repeat(2_000),
    counter: 0,
    transports: ["internal", "hybrid"],
  });
  const add = (userId: UserId, credentialId: string) =>
    factors.addPasskey(userId, { ...key(credentialId), name: "phone 📱", sessionId: "session of alice" }, by);
  const isProved = async () => (await stores.sessions.findOwner("session of alice", START))?.isProved;

  it("stores each passkey once with its counter, and marks its session as verified", async () => {
    expect(await isProved()).toBe(false);
    expect(await add(alice, "c".repeat(700))).toBe("added");
    expect(await isProved()).toBe(true);
    expect(await add(bob, "c".repeat(700))).toBe("taken");
    const [kept] = await factors.passkeys(alice);
    expect(kept).toEqual({ ...key("c".repeat(700)), id: kept?.id, name: "phone 📱", createdAt: START });
    await factors.countUse(kept?.id ?? 0, 4_294_967_295);
    expect(await factors.passkeys(alice)).toMatchObject([{ counter: 4_294_967_295 }]);
    expect(await factors.passkeys(bob)).toEqual([]);
  });

  it("removes a passkey for its owner alone, and the codes with the last one", async () => {
    await add(alice, "a");
    await add(alice, "b");
    await factors.replaceRecoveryCodes(alice, ["x", "y"], by);
    const [first, second] = (await factors.passkeys(alice)).map(({ id }) => id);
    expect(await factors.removePasskey(bob, first ?? 0, by)).toBe(false);
    expect(await factors.removePasskey(alice, first ?? 0, by)).toBe(true);
    expect(await factors.recoveryCodesLeft(alice)).toBe(2);
    expect(await factors.removePasskey(alice, second ?? 0, by)).toBe(true);
    expect(await factors.recoveryCodesLeft(alice)).toBe(0);
  });

  it("accepts a recovery code once, from its owner, until the codes are replaced", async () => {
    await factors.replaceRecoveryCodes(alice, ["x", "y"], by);
    expect(await factors.useRecoveryCode(bob, "x", by)).toBe(false);
    const uses = await Promise.all([1, 2, 3].map(() => factors.useRecoveryCode(alice, "x", by)));
    assertNo("wrongly granted access", () => expect(uses.filter(Boolean)).toHaveLength(1));
    await factors.replaceRecoveryCodes(alice, ["z"], by);
    expect(await factors.useRecoveryCode(alice, "y", by)).toBe(false);
    expect(await factors.recoveryCodesLeft(alice)).toBe(1);
  });

  it("accepts a challenge once, from its user, until it expires", async () => {
    for (const challenge of ["a", "b", "c"]) await factors.storeChallenge(alice, challenge, START, 10);
    expect(await factors.takeChallenge(bob, "a", START)).toBe(false);
    expect(await factors.takeChallenge(alice, "a", START)).toBe(true);
    expect(await factors.takeChallenge(alice, "a", START)).toBe(false);
    expect(await factors.takeChallenge(alice, "b", later(9))).toBe(true);
    expect(await factors.takeChallenge(alice, "c", later(10))).toBe(false);
  });

  it("a reset removes all second factors and sessions", async () => {
    await add(alice, "a");
    await factors.replaceRecoveryCodes(alice, ["x"], by);
    await factors.reset(alice, { actor: bob, at: START });
    expect(await factors.passkeys(alice)).toEqual([]);
    expect(await factors.recoveryCodesLeft(alice)).toBe(0);
    expect(await isProved()).toBeUndefined();
    expect(await stores.audit.list({ limit: 1 })).toMatchObject([
      { action: "second_factor_reset", userId: alice, actor: bob },
    ]);
  });
}
