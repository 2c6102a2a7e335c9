// Plays two habits of Safari: it deletes local storage after a break, and gives a Home Screen app a copy of its cookies.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { BLANK, PASSWORD, PHONE, register, signIn } from "./support/browser.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite({
  nodes: 1,
  settings: async () => ({
    QUORUMBOOK_LONG_SESSIONS: "1",
    QUORUMBOOK_RULES: JSON.stringify({ payments: "none" }),
  }),
});

/** Loads the page. @returns who sees it, and how often it has asked for a renewal */
async function visit(page: Page): Promise<[string, number]> {
  let renewals = 0;
  page.on("request", (request) => (renewals += Number(request.url().endsWith("/api/auth/refresh"))));
  await page.goto("/");
  const member = page.getByTestId("balance");
  await member
    .or(page.getByRole("link", { name: /^Sign in/ }))
    .first()
    .waitFor();
  return [(await member.count()) > 0 ? "member" : "guest", renewals];
}

test("a long session outlives local storage, but not a sign-out while offline", async () => {
  const safari = await suite.open(BLANK, PHONE);
  expect(await visit(safari)).toEqual(["guest", 0]);
  await register(safari);
  await safari.evaluate(() => localStorage.clear());
  expect(await visit(safari)).toEqual(["member", 1]);

  await safari.goto("/account");
  await safari.route("**/api/auth/logout", (route) => route.abort());
  await safari.getByRole("button", { name: "Sign out", exact: true }).first().click();
  await safari
    .getByRole("link", { name: /^Sign in/ })
    .first()
    .waitFor();
  await safari.evaluate(() => localStorage.clear());
  expect(await visit(safari)).toEqual(["guest", 0]);
});

test("the Home Screen app signs in once, and Safari stays signed in", async () => {
  const [safari, app] = [await suite.open(BLANK, PHONE), await suite.open(BLANK, PHONE)];
  const name = await register(safari);
  await app.addInitScript(() => Object.defineProperty(navigator, "standalone", { value: true }));
  await app.context().addCookies(await safari.context().cookies());
  expect(await visit(app)).toEqual(["guest", 0]);
  await signIn(app, name, PASSWORD);
  for (const page of [safari, app, safari, app]) expect(await visit(page)).toEqual(["member", 1]);
});
