// The rules that every store of sessions follows.
import { beforeEach, expect, it } from "vitest";
import { unixMillis } from "../../src/units.ts";
import type { User } from "../../src/contract/user.ts";
import { START } from "../fixtures.ts";
import type { Repositories } from "./user-repository-contract.ts";

export function sessionRepositoryContract(open: () => Promise<Repositories>): void {
  let stores: Repositories;
  let alice: User;
  let bob: User;
  beforeEach(async () => {
    stores = await open();
    const made = async (username: string) => {
      const user = await stores.users.create({
        username,
        role: "bettor",
        passwordHash: "h",
        createdAt: START,
      });
      if (user === "username_taken") throw new Error("the store was not empty");
      return user;
    };
    alice = await made("alice");
    bob = await made("bob");
  });

  const later = (milliseconds: number) => unixMillis(START + milliseconds);
  const begin = (family: string, owner: User, at = START) =>
    stores.refreshTokens.begin(
      {
        family,
        owner: { ...owner, passwordHash: "h" },
        device: `device of ${family}`,
        address: "192.0.2.1",
        endsAt: later(9_000),
        isProved: false,
      },
      { tokenHash: `token of ${family}`, expiresAt: unixMillis(at + 1_000) },
      at,
    );

  it("returns a session's current account until the session expires", async () => {
    await begin("f", alice);
    expect(await stores.sessions.findOwner("f", later(999))).toEqual({ user: alice, isProved: false });
    expect(await stores.sessions.findOwner("f", later(1_000))).toBeUndefined();
    for (const id of ["g", "F", ""]) expect(await stores.sessions.findOwner(id, START)).toBeUndefined();
  });

  it("lists a user's active sessions, most recently used first", async () => {
    await begin("f", alice);
    await begin("g", alice, later(1));
    await begin("h", bob, later(2));
    await begin("i", alice, later(3));
    await stores.sessions.end(alice.id, "i", { at: later(4) });
    const next = { tokenHash: "next", expiresAt: later(5_000) };
    await stores.refreshTokens.rotate("token of f", next, later(5));
    const about = { address: "192.0.2.1" };
    const f = { ...about, id: "f", device: "device of f", startedAt: START, usedAt: later(5) };
    const g = { ...about, id: "g", device: "device of g", startedAt: later(1), usedAt: later(1) };
    expect(await stores.sessions.list(alice.id, later(6), 9)).toEqual([
      { ...f, expiresAt: later(5_000) },
      { ...g, expiresAt: later(1_001) },
    ]);
    expect(await stores.sessions.list(alice.id, later(6), 1)).toHaveLength(1);
    expect(await stores.sessions.list(alice.id, later(1_001), 9)).toHaveLength(1);
  });

  it("ends a session for its owner alone, once", async () => {
    await begin("f", alice);
    expect(await stores.sessions.end(bob.id, "f", { at: START })).toBe(false);
    expect(await stores.sessions.findOwner("f", START)).toEqual({ user: alice, isProved: false });
    expect(await stores.sessions.end(alice.id, "f", { at: START })).toBe(true);
    expect(await stores.sessions.findOwner("f", START)).toBeUndefined();
    expect(await stores.sessions.end(alice.id, "f", { at: START })).toBe(false);
    const next = { tokenHash: "next", expiresAt: later(5_000) };
    expect(await stores.refreshTokens.rotate("token of f", next, START)).toBe("unknown");
  });

  it("lists the sessions that ended since a given time, for any reason", async () => {
    for (const [at, id] of ["a", "b", "c", "d", "e"].entries()) await begin(id, at < 4 ? alice : bob);
    await stores.sessions.end(alice.id, "a", { at: later(1) });
    await stores.refreshTokens.revokeFamilyOf("token of b", later(2));
    await stores.users.update(alice.id, { disabled: true }, { actor: undefined, at: later(3) });
    await stores.refreshTokens.logOutEverywhere(bob.id, { at: later(4) });
    const ended = async (since: number) =>
      (await stores.sessions.endedSince(since)).toSorted((a, b) => a.id.localeCompare(b.id));
    const [hers, his] = [{ userId: alice.id }, { userId: bob.id }];
    expect(await ended(START)).toEqual([
      { ...hers, id: "a", endedAt: later(1) },
      { ...hers, id: "b", endedAt: later(2) },
      { ...hers, id: "c", endedAt: later(3) },
      { ...hers, id: "d", endedAt: later(3) },
      { ...his, id: "e", endedAt: later(4) },
    ]);
    expect(await ended(later(4))).toHaveLength(1);
    expect(await ended(later(5))).toEqual([]);
  });
}
