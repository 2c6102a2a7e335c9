// @module-tag feature
import { hash } from "node:crypto";
import { Jobs } from "@quorumbook/server-kit";
import { expect, it, onTestFinished, vi } from "vitest";
import { ProgramKeys } from "../../src/security/program-keys.ts";

const OWNED = { id: 1, name: "bot", userId: "1", role: "admin" };

it("while auth-server is down, known keys work until they expire and no use is lost", async () => {
  const auth = { isDown: false, requests: 0, uses: 0 };
  let now = 0;
  const keys = new ProgramKeys({
    now: () => now,
    onRevoked: () => undefined,
    async post(_path, body) {
      if (auth.isDown) throw new Error("down");
      auth.requests += 1;
      for (const { uses } of (body as { keys: { uses: number }[] }).keys) auth.uses += uses;
      return {
        valid: [{ ...OWNED, keyHash: hash("sha256", "key"), scope: "bets", expiresAt: 9 }],
        ended: [],
      };
    },
  });
  await Promise.all([1, 2].map(async () => await keys.verify("key")));
  expect(auth.requests).toBe(1);
  auth.isDown = true;
  await expect(keys.check()).rejects.toBeInstanceOf(Error);
  expect(keys.verify("key")).toMatchObject({ userId: "1", role: "bettor" });
  await expect(keys.verify("new")).rejects.toMatchObject({ refusal: { code: "overloaded" } });
  now = 9;
  expect(() => keys.verify("key")).toThrow(/This key ended at 1970-01-01T00:00:00.009Z/);
  auth.isDown = false;
  await keys.check();
  await keys.check();
  expect(auth.uses).toBe(3);
});

it("a key that was stored without the feeds' mark gets it at the next check", async () => {
  const key = { ...OWNED, keyHash: hash("sha256", "key"), scope: "feed", expiresAt: 9 };
  const answers = [key, { ...key, isOwnFeed: true }];
  const keys = new ProgramKeys({
    now: () => 0,
    onRevoked: () => undefined,
    post: async () => ({ valid: [answers.shift()], ended: [] }),
  });
  expect(await keys.verify("key")).not.toHaveProperty("isOwnFeed");
  await keys.check();
  expect(keys.verify("key")).toHaveProperty("isOwnFeed", true);
});

it("an auth-server that starts late causes no warning, but one that stays away does", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const keys = new ProgramKeys({ now: () => 0, onRevoked: () => undefined, post: undefined });
  vi.spyOn(keys, "check").mockRejectedValue(new Error("down"));
  const warnings: string[] = [];
  new Jobs("The node", (warning) => warnings.push(warning)).start(keys.job);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(warnings).toEqual([]);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(warnings).toHaveLength(1);
});

it("a key warns during its last two weeks, and says when it has ended", async () => {
  const DAY = 86_400_000;
  let now = 0;
  const answers = [
    {
      valid: [{ ...OWNED, keyHash: hash("sha256", "key"), scope: "feed", expiresAt: 15 * DAY }],
      ended: [],
    },
    { valid: [], ended: [{ keyHash: hash("sha256", "old"), endedAt: DAY }] },
  ];
  const keys = new ProgramKeys({
    now: () => now,
    onRevoked: () => undefined,
    post: async () => answers.shift(),
  });
  const identity = await keys.verify("key");
  expect(keys.endsSoon(identity)).toBeUndefined();
  now = DAY;
  expect(keys.endsSoon(identity)).toBe("1970-01-16T00:00:00.000Z");
  await expect(keys.verify("old")).rejects.toThrow(/ended at 1970-01-02/);
});

it.each([{ scope: "of a later release" }, { role: "of a later release" }])(
  "a key with %o grants nothing, and the others can still be revoked",
  async (unknown) => {
    const keyOf = (key: string) => {
      const keyHash = hash("sha256", key);
      return { ...OWNED, keyHash, keyId: keyHash, scope: "read", expiresAt: 9 };
    };
    const newer = { ...keyOf("newer"), ...unknown };
    const keys = new ProgramKeys({
      now: () => 0,
      onRevoked: () => undefined,
      known: [newer, keyOf("revoked")] as never,
      post: async () => ({ valid: [newer], ended: [] }),
    });
    await expect(keys.verify("newer")).rejects.toMatchObject({ refusal: { code: "unauthenticated" } });
    expect(keys.known("revoked")).toBeDefined();
    await keys.check();
    expect(keys.known("revoked")).toBeUndefined();
  },
);
