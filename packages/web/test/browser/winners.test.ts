// A trader finds two customers who beat the closing price together, and limits one of them. An admin reads the figures.
import { readFile } from "node:fs/promises";
import { assertNo } from "@quorumbook/test-support";
import { expect, test } from "vitest";
import { inAllLooks } from "./support/axe.ts";
import { BLANK, DESKTOP, PASSWORD, signIn, openScreen } from "./support/browser.ts";
import { importMatches, matchOf, noonZone } from "./support/matches.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite({ nodes: 1 });
const { call } = suite;

test("Today follows a bet to its result, and leads to a report that sorts and becomes a file", async () => {
  const page = suite.admin;
  await call("PUT", "/api/admin/rules", { timeZone: noonZone(), reason: "A test" });
  await call("POST", "/api/auth/register", { username: "carla", password: PASSWORD });
  const matches = await importMatches(call, [matchOf("Wick", "Oban"), matchOf("Rhyl", "Cork")]);
  const tile = (name: string) => page.getByTestId("today").getByRole("link", { name });
  await page.goto("/admin/today");
  await tile("Turnover 0.00").waitFor();
  for (const [place, { gameIds }] of matches.entries())
    await suite.callAs("carla")("POST", "/api/bets", {
      gameId: gameIds[0],
      outcome: "opt2",
      stake: 1_000 * (place + 1),
      odds: 3.6,
    });
  await call("POST", `/api/games/${matches[0].gameIds[0]}/close`, {});
  await call("POST", `/api/games/${matches[0].gameIds[0]}/settle`, { winner: "opt1" });
  for (const name of ["Turnover 30.00", "Gross win +10.00", "Open liability 52.00", "Active customers 1"])
    await tile(name).waitFor();
  expect(await inAllLooks(page)).toEqual([]);

  // This book is counted at once, so the test plays a node that is not done yet.
  let isCounting = true;
  await page.route("**/api/admin/reports/betting?*", (route) =>
    isCounting ? route.fulfill({ json: { progress: 0.4, sum: null, items: [] } }) : route.continue(),
  );
  await tile("Turnover").click();
  await page.getByText("Calculating totals: 40%").waitFor();
  isCounting = false;
  const rows = page.getByTestId("report-rows");
  const names = () => rows.getByRole("rowheader").allTextContents();
  await expect.poll(names).toEqual(["Rhyl – Cork", "Wick – Oban"]);
  await rows.getByRole("button", { name: "Gross win" }).click();
  await expect.poll(names).toEqual(["Wick – Oban", "Rhyl – Cork"]);

  await page.getByRole("group", { name: "Group by" }).getByRole("button", { name: "Day" }).click();
  await rows.getByText("Active customers").waitFor();
  const saving = page.waitForEvent("download");
  await page.getByTestId("betting-report").getByRole("button", { name: "Export as CSV" }).click();
  expect((await readFile(await (await saving).path(), "utf8")).trim().split("\r\n")).toEqual([
    "day,customers,bets,turnover,settled,result,deposits,withdrawals",
    `${await page.getByLabel("Start date").inputValue()},1,2,30.00,10.00,10.00,0.00,0.00`,
  ]);
});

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
  await openScreen(page, "Winners");
  const first = page.getByTestId("winners").getByRole("row").nth(1);
  expect(await first.textContent()).toMatch(
    /\+11\.4%.*Before a price move: 3 matches.*Similar bets to 1 other customer/,
  );
  await first.getByRole("link").click();
  expect(await page.getByTestId("together").textContent()).toContain("3 matches");
  const shown = await page.locator("body").textContent();
  assertNo("wrongly granted access", () => expect(shown).not.toMatch(/annabel|bobby/));

  const dialog = page.getByRole("dialog");
  const limitTo = async (stake: string) => {
    await page.getByRole("button", { name: "Tighten terms" }).click();
    await dialog.getByLabel("Max stake").fill(stake);
    await dialog.getByLabel("Reason").fill("Beats the closing price");
    await dialog.getByRole("button", { name: "Save" }).click();
  };
  await limitTo("5");
  await expect.poll(() => page.getByTestId("customer-terms").textContent()).toContain("5.00");
  await limitTo("50");
  expect(await dialog.getByRole("alert").textContent()).toContain("Only an admin can loosen");
});
