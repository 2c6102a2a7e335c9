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
