// The README's picture: its example game after a plain start, just after the leader was killed.
import { waitFor } from "@quorumbook/test-support";
import { buildPage } from "@quorumbook/test-support/programs";
import { newSystem } from "@quorumbook/test-support/system";
import type { Browser } from "playwright-core";
import { BLANK, openPage, signIn } from "../browser/support/browser.ts";
import type { Take } from "./take-staff-pictures.ts";

/** The odds have swung both ways by then. */
const BETS = 75;

export async function takeFirstGame(browser: Browser, take: Take): Promise<void> {
  await buildPage();
  const system = await newSystem();
  try {
    const [, password = ""] = /password: (\S+)/.exec((await system.start()).output) ?? [];
    const { page } = await openPage(browser, system, BLANK, { viewport: { width: 1280, height: 776 } });
    const press = (name: string) => page.getByRole("button", { name, exact: true }).click();
    await signIn(page, "admin", password);
    for (const name of ["Fill in an example", "Open for betting", "Simulate bettors"]) await press(name);
    const bets = page.getByTestId("strip-bets");
    await waitFor("the chart is full", async () => Number(await bets.textContent()) > BETS);
    await press("Kill the leader");
    await page.locator(".gap-label").waitFor();
    await page.locator(".entry.missed").nth(3).waitFor();
    // The game's count follows the strip's, and a difference would look like missing bets.
    await waitFor("both counts agree", async () =>
      page.getByText(`${await bets.textContent()} bets`, { exact: true }).isVisible(),
    );
    await take(page, "first-game");
    await page.close();
  } finally {
    await system.close();
  }
}
