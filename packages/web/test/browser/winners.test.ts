// A trader finds two customers who beat the closing price together, and limits one of them.
import { expect, test } from "vitest";
import { BLANK, DESKTOP, PASSWORD, signIn } from "./support/browser.ts";
import { importMatches, matchOf } from "./support/matches.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite({ nodes: 1 });
const { call } = suite;

test("a trader sees who wins without their names, and can tighten terms but not loosen them", async () => {
  await suite.system.createAdmin("tina", "trader");
  await call("PUT", "/api/admin/rules", { risk: {}, reason: "A test" });
  const names = ["annabel", "bobby"];
  for (const username of names) await call("POST", "/api/auth/register", { username, password: PASSWORD });
  const customers = names.map((name) => suite.callAs(name));
  const matches = await importMatches(call, [
    matchOf("Leeds", "Hull"),
    matchOf("York", "Bury"),
    matchOf("Ayr", "Bath"),
  ]);
  for (const gameId of matches.map(({ gameIds }) => gameIds[0])) {
    for (const customer of customers)
      await customer("POST", "/api/bets", {
        gameId,
        outcome: "opt1",
        stake: 2_000,
        odds: 1.95,
        accept: "exact",
      });
    await call("PUT", `/api/games/${gameId}/prices`, { odds: [1.75, 3.7, 4.6] });
    await call("POST", `/api/games/${gameId}/close`, {});
  }

  const page = await suite.open(BLANK, DESKTOP);
  await signIn(page, "tina", PASSWORD);
  await page.goto("/admin");
  await page.getByRole("link", { name: "Winners" }).click();
  const first = page.getByTestId("winners").getByRole("row").nth(1);
  expect(await first.textContent()).toMatch(/\+11\.4%.*Before a move: 3 matches.*Bets with 1 other/);
  await first.getByRole("link").click();
  expect(await page.getByTestId("together").textContent()).toContain("3 matches");
  expect(await page.locator("body").textContent()).not.toMatch(/annabel|bobby/);

  const dialog = page.getByRole("dialog");
  const limitTo = async (stake: string) => {
    await page.getByRole("button", { name: "Tighten terms" }).click();
    await dialog.getByLabel("Largest stake").fill(stake);
    await dialog.getByLabel("Reason").fill("Beats the closing price");
    await dialog.getByRole("button", { name: "Save" }).click();
  };
  await limitTo("5");
  await expect.poll(() => page.getByTestId("customer-terms").textContent()).toContain("5.00");
  await limitTo("50");
  expect(await dialog.getByRole("alert").textContent()).toContain("Only an admin can loosen");
});
