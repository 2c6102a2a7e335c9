// The pictures of the README and the manual, taken of the running product.
import { mkdir, writeFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import type { BrowserContextOptions, Page } from "playwright-core";
import {
  DESKTOP,
  launchChromium,
  openPage,
  PASSWORD,
  PHONE,
  register,
  signIn,
  untilConnection,
} from "../browser/support/browser.ts";
import { type Match, noonZone } from "../browser/support/matches.ts";
import { callAs } from "../browser/support/rest.ts";
import { startSystem } from "../browser/support/system.ts";
import { fillBook } from "./fill-book.ts";
import { shrinkPng } from "./shrink-png.ts";

export interface ScreenshotOptions {
  readonly out?: string | undefined;
  readonly only?: string | undefined;
}

const LOOKS = {
  desktop: DESKTOP,
  dark: { ...DESKTOP, colorScheme: "dark" },
  phone: PHONE,
} as const satisfies Record<string, BrowserContextOptions>;

/** Long enough for an election, and for the chart to show what it cost. */
const AFTER_KILL_MS = 8_000;

/** Bets before the leader is killed. */
const ACCEPTED_BEFORE = 200;

interface Shot {
  readonly name: string;
  readonly look: keyof typeof LOOKS;
  readonly who: "bettor" | "admin";
  readonly path: string;
  /** Brings the page into the state that the picture shows. */
  readonly prepare: (page: Page) => Promise<void>;
}

function shotsOf({ fixtureId, gameIds: [gameId] }: Match): readonly Shot[] {
  const pick = async (page: Page): Promise<void> => {
    await page.getByTestId(`outcome-${gameId}-opt1`).click();
    await page.getByTestId("slip").getByRole("button", { name: "10" }).click();
  };
  const showBets = async (page: Page): Promise<void> => {
    await page.getByRole("button", { name: "My bets" }).click();
    await page.getByText("Chances since").waitFor();
  };
  const showDesk = (page: Page) => page.getByText("Arsenal").first().waitFor();
  return [
    { name: "matches", look: "desktop", who: "bettor", path: "/", prepare: pick },
    { name: "matches", look: "phone", who: "bettor", path: "/", prepare: pick },
    { name: "match", look: "dark", who: "bettor", path: `/matches/${fixtureId}`, prepare: showBets },
    { name: "desk", look: "desktop", who: "admin", path: "/admin", prepare: showDesk },
    // Last, because the demonstration leaves its games behind.
    { name: "demo", look: "desktop", who: "admin", path: "/cluster", prepare: breakNode },
  ];
}

/** Lets the bettors bet, kills the leader, and waits until another leads. */
async function breakNode(page: Page): Promise<void> {
  const start = page.getByRole("button", { name: "Start the bettors" });
  await start.click();
  await page.locator(".demo .chart canvas").waitFor();
  await accepted(page, ACCEPTED_BEFORE);
  const leader = page.locator("li.node", { has: page.locator(".role-leader") });
  await leader.getByRole("button", { name: "Kill" }).click();
  await page.locator("[data-state=down]").waitFor();
  await page.waitForTimeout(AFTER_KILL_MS);
}

/** Waits until so many bets were answered. */
async function accepted(page: Page, count: number): Promise<void> {
  await page.waitForFunction(
    (wanted) => {
      const shown = document.querySelector("[data-testid=demo-accepted]")?.textContent ?? "";
      return Number(shown.replaceAll(",", "")) >= wanted;
    },
    count,
    { timeout: 120_000 },
  );
}

/** Starts a system of its own, fills it with a match day, and takes the pictures. */
export async function takeScreenshots(
  { out = resolve(import.meta.dirname, "../../../../docs/screenshots"), only }: ScreenshotOptions,
  say: (line: string) => void,
): Promise<void> {
  await mkdir(out, { recursive: true });
  const browser = await launchChromium();
  process.env["QUORUMBOOK_RULES"] = JSON.stringify({ currency: { code: "GBP", exponent: 2 } });
  const system = await startSystem({ demo: true });
  try {
    say("filling the book");
    const bettor = { username: await register((await openPage(browser, system)).page), password: PASSWORD };
    const match = await fillBook(callAs(system.origin, system.admin), callAs(system.origin, bettor));
    for (const shot of shotsOf(match).filter(({ name }) => name === (only ?? name))) {
      const { page } = await openPage(browser, system, "/", { ...LOOKS[shot.look], timezoneId: noonZone() });
      const { username, password } = shot.who === "admin" ? system.admin : bettor;
      await signIn(page, username, password);
      const file = `${shot.name}-${shot.look}.png`;
      await writeFile(join(out, file), await take(page, shot));
      say(file);
      await page.context().close();
    }
  } finally {
    await browser.close();
    await system.stop();
  }
}

async function take(page: Page, shot: Shot): Promise<Buffer> {
  await page.goto(shot.path);
  await page.getByTestId("balance").getByText(/\d/).waitFor();
  await shot.prepare(page);
  await untilConnection(page, "live");
  await page.getByText("Loading").first().waitFor({ state: "detached" });
  await page.evaluate(() => scrollTo(0, 0));
  return shrinkPng(await page.screenshot({ animations: "disabled", fullPage: shot.name === "demo" }));
}
