import { expect, test } from "vitest";
import { SuppliedToken } from "../src/index.ts";

const tokenOf = (sub: string, nonce: number): string =>
  `head.${Buffer.from(JSON.stringify({ sub, iat: 0, exp: 900, nonce })).toString("base64url")}.signature`;

function open() {
  const site = { now: 5e12, calls: 0, isDown: false, user: "ann" as string | null };
  const supplied = new SuppliedToken(
    async () => {
      site.calls += 1;
      if (site.isDown) throw new Error("down");
      return site.user && tokenOf(site.user, site.calls);
    },
    () => site.now,
  );
  return { site, supplied };
}

test("asks once for all requests, and again before the token expires, whatever the device's clock says", async () => {
  const { site, supplied } = open();
  await Promise.all([supplied.token(), supplied.token()]);
  site.now += 674_999;
  expect([await supplied.token(), supplied.userId]).toEqual([tokenOf("ann", 1), "ann"]);
  site.now += 1;
  expect(await supplied.token()).toBe(tokenOf("ann", 2));
});

test("a refused token is replaced once", async () => {
  const { site, supplied } = open();
  const refused = (await supplied.token())!;
  expect([await supplied.renew(refused), await supplied.renew(refused), site.calls]).toEqual([true, true, 2]);
});

test("the old token serves while the site is down, and ends when its user signs out", async () => {
  const { site, supplied } = open();
  await supplied.token();
  Object.assign(site, { isDown: true, now: site.now + 700_000 });
  expect([await supplied.token(), await supplied.token(), site.calls]).toEqual([
    tokenOf("ann", 1),
    tokenOf("ann", 1),
    2,
  ]);
  Object.assign(site, { isDown: false, user: null, now: site.now + 2_000 });
  expect([await supplied.token(), supplied.userId, supplied.failure]).toEqual([null, null, undefined]);
});

test("a function that returns the whole response is told what to return", async () => {
  const supplied = new SuppliedToken(() => ({ accessToken: tokenOf("ann", 1) }) as never);
  expect(await supplied.token()).toBeNull();
  expect(String(supplied.failure)).toContain("accessToken");
});
