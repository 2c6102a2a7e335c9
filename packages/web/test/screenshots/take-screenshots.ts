// The pictures of the README and the manual.
import { mkdir, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import type { Browser, Page } from "playwright-core";
import { DESKTOP, launchChromium, openPage, PHONE, placeButton, signIn } from "../browser/support/browser.ts";
import { noonZone } from "../browser/support/matches.ts";
import { startSystem } from "../browser/support/system.ts";
import { shrinkPng } from "./shrink-png.ts";
import { takeFirstGame } from "./take-first-game.ts";
import { type Take, takeStaffPictures } from "./take-staff-pictures.ts";

export interface ScreenshotOptions {
  readonly out?: string | undefined;
  /** Only the pictures of the guides for staff. */
  readonly staff?: boolean | undefined;
}

/** The demonstration may wait this long for a goal, or for a round to begin. */
const PATIENCE_MS = 120_000;
/** The hole in the killed node's log is a few columns wide by then. */
const HOLE_COLUMNS = 6;

export async function takeScreenshots(
  { out = resolve(import.meta.dirname, "../../../../docs/screenshots"), staff = false }: ScreenshotOptions,
  say: (line: string) => void,
): Promise<void> {
  await mkdir(out, { recursive: true });
  const browser = await launchChromium();
  const take: Take = async (page, name) => {
    await page.evaluate(() => scrollTo(0, 0));
    await page.mouse.move(0, 0);
    const picture = await page.screenshot({ style: ".notices { display: none; }" });
    await writeFile(join(out, `${name}.png`), shrinkPng(picture));
    say(`${name}.png`);
  };
  try {
    if (!staff) await takeDemoPictures(browser, take);
    await takeStaffPictures(browser, take);
    if (!staff) await takeFirstGame(browser, take);
  } finally {
    await browser.close();
  }
}

/** Starts a demonstration of its own, bets in it as a guest, and takes the pictures. */
async function takeDemoPictures(browser: Browser, take: Take): Promise<void> {
  const system = await startSystem({ demo: "open" });
  const open = async (): Promise<Page> => {
    const { page } = await openPage(browser, system, "/", { ...DESKTOP, timezoneId: noonZone() });
    page.setDefaultTimeout(PATIENCE_MS);
    return page;
  };
  try {
    const guest = await open();
    await takeGuestPictures(guest, take);
    await guest.close();
    const trader = await open();
    await signIn(trader, system.admin.username, system.admin.password);
    await trader.goto("/admin");
    await trader.getByTestId("ticker").locator("li").nth(10).waitFor();
    await trader.getByRole("button", { name: "Home goal" }).nth(2).click();
    await trader.locator(".live-line.goal").waitFor();
    await take(trader, "desk-desktop");
    await trader.close();
  } finally {
    await system.stop();
  }
}

async function takeGuestPictures(page: Page, take: Take): Promise<void> {
  const slip = page.getByTestId("slip");
  const press = (name: string) => slip.getByRole("button", { name, exact: true }).click();
  const toCome = page.locator(".match-line:has(time.clock):has(.team) .outcome:first-child");
  const pickThree = async (from: number): Promise<void> => {
    for (const position of [0, 1, 2]) await toCome.nth(from + position).click();
    await press("Accumulator");
    await press("5");
  };
  await page.getByRole("banner").getByRole("button", { name: "Join" }).click();
  await page.getByTestId("balance").getByText(/\d/).waitFor();
  await toCome.last().click();
  await press("10");
  await placeButton(page).click();
  await press("Open bets 1");
  await slip.getByRole("button", { name: /^Cash out \d/ }).click();
  await slip.getByRole("button", { name: /^Confirm/ }).click();
  await slip.getByRole("button", { name: "Open bets 0" }).waitFor();
  await pickThree(1);
  await placeButton(page).click();
  await slip.getByText("Accumulator placed").waitFor();
  const match = page.locator(".featured > li:has(.outcome:enabled)").last();
  let path = "";
  await betInPlay(page, async () => {
    path = (await match.getByRole("link").getAttribute("href")) ?? "";
    // A long shot has no cash-out to show.
    const prices = (await match.locator(".outcome:enabled .odds").allTextContents()).map(Number);
    await match
      .locator(".outcome:enabled")
      .nth(prices.indexOf(Math.min(...prices)))
      .click();
  });

  await pickThree(0);
  await page.getByRole("button", { name: "Kill the leader" }).click();
  await page.locator(".entry.missed").nth(HOLE_COLUMNS).waitFor();
  await take(page, "demo-desktop");

  await page.goto(path);
  await page.emulateMedia({ colorScheme: "dark" });
  await page.getByTestId("own-bets").getByRole("button").first().waitFor();
  await take(page, "match-dark");
  await page.emulateMedia({ colorScheme: "light" });
  await page.getByRole("link", { name: "My bets" }).click();
  await page.getByTestId("own-result").waitFor();
  await page
    .getByRole("button", { name: /^Cash out \d/ })
    .first()
    .waitFor();
  await take(page, "bets-desktop");

  await page.setViewportSize(PHONE.viewport);
  await page.getByRole("link", { name: "Matches", exact: true }).click();
  await page.locator(".entry").first().waitFor();
  await take(page, "matches-phone");
}

/** A goal or a falling price may refuse a bet in play, so this tries until one is placed. */
async function betInPlay(page: Page, pick: () => Promise<void>): Promise<void> {
  const slip = page.getByTestId("slip");
  for (;;) {
    await pick();
    await slip
      .getByRole("button", { name: "10", exact: true })
      .press("Enter", { timeout: 2_000 })
      .catch(() => undefined);
    await slip.locator(".stake").getByRole("textbox").press("Enter");
    await slip.locator("li[data-state=placing], li[data-state=waiting]").waitFor({ state: "detached" });
    if ((await slip.locator("li[data-state=placed]").count()) > 0) return;
    await slip.getByRole("button", { name: /^Remove/ }).click();
  }
}
