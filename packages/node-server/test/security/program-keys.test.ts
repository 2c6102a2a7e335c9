import { hash } from "node:crypto";
import { expect, it } from "vitest";
import { ProgramKeys } from "../../src/security/program-keys.ts";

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
        valid: [{ keyHash: hash("sha256", "key"), userId: "1", role: "admin", scope: "bets", expiresAt: 9 }],
      };
    },
  });
  await Promise.all([1, 2].map(async () => await keys.verify("key")));
  expect(auth.requests).toBe(1);
  auth.isDown = true;
  await keys.check();
  expect(keys.verify("key")).toMatchObject({ userId: "1", role: "bettor" });
  await expect(keys.verify("new")).rejects.toMatchObject({ refusal: { code: "overloaded" } });
  now = 9;
  expect(() => keys.verify("key")).toThrow(/valid access token/);
  auth.isDown = false;
  await keys.check();
  await keys.stop();
  expect(auth.uses).toBe(3);
});
