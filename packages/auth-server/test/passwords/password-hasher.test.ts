import * as library from "argon2";
import { loadArgon2 } from "../../src/passwords/argon2.ts";
import { hash } from "argon2";
import { describe, expect, it } from "vitest";
import { createPasswordHasher, HASH_COST } from "../../src/passwords/password-hasher.ts";
import { CHEAP } from "../fixtures.ts";

describe("the password hasher", () => {
  it("uses argon2id with OWASP's minimum cost by default", async () => {
    const hasher = await createPasswordHasher();
    expect(HASH_COST).toEqual({ memoryKiB: 19_456, passes: 2, lanes: 1 });
    expect(await hasher.hash("secret")).toMatch(/^\$argon2id\$v=19\$m=19456,p=1,t=2\$/);
  });

  it("treats all kinds of space alike, and still verifies older hashes", async () => {
    const hasher = await createPasswordHasher(CHEAP);
    expect(await hasher.verify(await hasher.hash("a\u00A0b c"), "a b\u3000c")).toBe(true);
    expect(await hasher.verify(await hash("a\u3000b", { memoryCost: 1024 }), "a\u3000b")).toBe(true);
  });

  it("salts, so that the same password never gives the same hash", async () => {
    const hasher = await createPasswordHasher(CHEAP);
    expect(await hasher.hash("secret")).not.toBe(await hasher.hash("secret"));
  });

  it("verifies a password in any Unicode composition", async () => {
    const hasher = await createPasswordHasher(CHEAP);
    const composed = await hasher.hash("caf\u00e9 au lait");
    expect(await hasher.verify(composed, "cafe\u0301 au lait")).toBe(true);
    expect(await hasher.verify(composed, "cafe au lait")).toBe(false);
  });

  it("refuses every password of an unknown user", async () => {
    const hasher = await createPasswordHasher(CHEAP);
    expect(await hasher.verify(undefined, "")).toBe(false);
  });

  it("reports a hash as outdated only if part of its cost is too low", async () => {
    const today = await createPasswordHasher({ memoryKiB: 128, passes: 2, lanes: 2 });
    const made = async (memoryKiB: number, passes: number, lanes: number) =>
      (await createPasswordHasher({ memoryKiB, passes, lanes })).hash("secret");
    expect(today.isOutdated(await made(128, 2, 2))).toBe(false);
    expect(today.isOutdated(await made(256, 3, 4))).toBe(false);
    expect(today.isOutdated(await made(64, 2, 2))).toBe(true);
    expect(today.isOutdated(await made(128, 1, 2))).toBe(true);
    expect(today.isOutdated(await made(128, 2, 1))).toBe(true);
    expect(today.isOutdated("$argon2i$v=19$m=128,t=2,p=2$c2FsdA$aGFzaA")).toBe(true);
  });
});

it("Node's own argon2 stands in for the library, and each reads the other's hashes", async () => {
  const own = await loadArgon2(() => Promise.reject(new Error("No native build was found")));
  const hasher = await createPasswordHasher({ memoryKiB: 64, passes: 2, lanes: 2 }, own);
  const stored = await library.hash("grüne Wiese 7", { memoryCost: 128, timeCost: 2, parallelism: 1 });
  expect([
    await hasher.verify(stored, "grüne Wiese 7"),
    await hasher.verify(stored, "grüne Wiese 8"),
  ]).toEqual([true, false]);
  expect(await library.verify(await hasher.hash("grüne Wiese 7"), "grüne Wiese 7")).toBe(true);
});
