// A page that opens does not know yet that its club is private, so it first asks as a guest.
import { testFetch } from "@quorumbook/test-support";
import { expect, test } from "vitest";
import { expectBalance } from "./support/balance.ts";
import { BLANK, PASSWORD, register } from "./support/browser.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite({ nodes: 1 });

test("a member sees the offer at once, and after the end of their session only when they have signed in again", async () => {
  const anna = await suite.open(BLANK);
  const name = await register(anna);
  const price = anna.getByTestId(`outcome-${await suite.newGame()}-opt1`);
  await suite.call("PUT", "/api/admin/rules", { membersOnly: true, reason: "Only for friends" });
  await anna.goto("/");
  await price.waitFor();
  await expectBalance(anna, "100.00");

  await anna.context().clearCookies();
  await anna.reload();
  await anna.getByLabel("Username").fill(name);
  expect(await price.count()).toBe(0);
  expect((await testFetch(`${suite.system.origin}/api/first-screen`)).status).toBe(401);

  await anna.getByLabel("Password", { exact: true }).fill(PASSWORD);
  await anna.getByRole("button", { name: "Sign in" }).click();
  await price.waitFor();
  await expectBalance(anna, "100.00");
});

test("a member's page repeats its first read as soon as their session is resumed", async () => {
  const ben = await suite.open(BLANK);
  await register(ben);
  const price = ben.getByTestId(`outcome-${await suite.newGame()}-opt1`);
  await suite.call("PUT", "/api/admin/rules", { membersOnly: true, reason: "Only for friends" });
  await ben.goto(BLANK);
  const answerOf = (status: number) =>
    ben.waitForResponse((answer) => answer.url().includes("/api/first-screen") && answer.status() === status);
  const [refused, repeated] = [answerOf(401), answerOf(200)];
  await ben.route("**/api/auth/refresh", (route) => refused.then(() => route.continue()));
  await ben.goto("/");
  await repeated;
  await price.waitFor();
});
