// Launches Chromium, and has the steps that many tests share.
import { existsSync } from "node:fs";
import {
  type Browser,
  type BrowserContextOptions,
  type Locator,
  type Page,
  type WebSocket,
  chromium,
} from "playwright-core";
import { IS_SCRAMBLED, noteAnswer, SCRAMBLE_SCRIPT, WAIT_MS } from "@quorumbook/test-support";
import type { System } from "./system.ts";

/** The headless shell is first: the full browser also renders its own window for every page. */
const PROGRAMS = [
  "/usr/bin/chromium-headless-shell",
  "/usr/bin/chromium",
  "/usr/bin/chromium-browser",
  "/usr/bin/google-chrome",
];
export const PASSWORD = "a fine long password";
/** Opens a page without loading the app: `register` and `signIn` load it anyway. */
export const BLANK = "about:blank";
export const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };
export const DESKTOP = { viewport: { width: 1440, height: 900 } };
const SIGN_INS_MAX = 3;

let users = 0;
const usersOfPages = new WeakMap<Page, System["admin"]>();

/** @throws Error that says what to install if there is no Chromium */
export async function launchChromium(...flags: string[]): Promise<Browser> {
  const executablePath =
    process.env["QUORUMBOOK_CHROMIUM"] ?? PROGRAMS.find((program) => existsSync(program));
  if (executablePath === undefined) {
    throw new Error(
      `the browser tests need Chromium, and none of ${PROGRAMS.join(", ")} is there: ` +
        "install it (Debian: apt-get install chromium) or name it in QUORUMBOOK_CHROMIUM",
    );
  }
  return await chromium.launch({
    executablePath,
    args: [
      // As root, as in a container, Chromium has no sandbox.
      "--no-sandbox",
      "--disable-gpu",
      "--disable-dev-shm-usage",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
      "--no-first-run",
      ...flags,
    ],
  });
}

/** What a page must never do: throw, break its content security policy, or talk to another origin. */
export interface Watched {
  readonly page: Page;
  readonly faults: string[];
}

/** A page in a context of its own: its own cookies and storage, as another person's browser. */
export async function openPage(
  browser: Browser,
  system: Pick<System, "origin">,
  path = "/",
  options: BrowserContextOptions = {},
): Promise<Watched> {
  const context = await browser.newContext({ baseURL: system.origin, locale: "en-GB", ...options });
  context.setDefaultTimeout(WAIT_MS);
  if (IS_SCRAMBLED) await context.addInitScript(SCRAMBLE_SCRIPT);
  // So the test's own requests see what was done on a page.
  context.on("response", (answer) =>
    noteAnswer(new URL(answer.url()).origin, { get: (name) => answer.headers()[name] ?? null }),
  );
  const page = await context.newPage();
  const faults: string[] = [];
  page.on("pageerror", (error) => faults.push(`threw: ${error.message}`));
  page.on("console", (message) => {
    if (message.text().includes("Content Security Policy")) faults.push(message.text());
  });
  page.on("request", (request) => {
    const { protocol, origin } = new URL(request.url());
    if (protocol.startsWith("http") && origin !== (options.baseURL ?? system.origin))
      faults.push(`asked ${request.url()}`);
  });
  await page.goto(path);
  return { page, faults };
}

/** Makes an account through the page and waits for its welcome money. @returns the user's name */
export async function register(page: Page): Promise<string> {
  await page.goto("/login");
  return await submitNewAccount(page);
}

/** The same from the sign-in form. */
export async function submitNewAccount(page: Page): Promise<string> {
  const username = `bettor-${process.pid}-${++users}`;
  usersOfPages.set(page, { username, password: PASSWORD });
  await page.getByRole("button", { name: "New here? Create an account" }).click();
  await page.getByLabel("Username").fill(username);
  await page.getByLabel("Password", { exact: true }).fill(PASSWORD);
  await page.getByRole("button", { name: "Create account" }).click();
  await page.getByTestId("balance").getByText("100.00").waitFor();
  return username;
}

export async function signIn(page: Page, username: string, password: string): Promise<void> {
  usersOfPages.set(page, { username, password });
  await page.goto("/login");
  await page.getByLabel("Username").fill(username);
  await page.getByLabel("Password", { exact: true }).fill(password);
  const inside = page.getByTestId(/^(balance|standing|console|lacks-passkey)$/);
  // The page gives a request up after ten seconds, which a busy machine can take.
  const givenUp = page.getByRole("alert").filter({ hasText: "Try again in a moment." });
  for (let tries = 0; tries < SIGN_INS_MAX; tries++) {
    await page.getByRole("button", { name: "Sign in" }).click();
    await inside.or(givenUp).first().waitFor();
    if (!(await givenUp.isVisible())) return;
  }
  throw new Error(`${username} cannot sign in: ${await givenUp.textContent()}`);
}

/** Who last registered or signed in on this page. */
export function userOf(page: Page): System["admin"] {
  const user = usersOfPages.get(page);
  if (user === undefined) throw new Error("nobody has signed in on this page");
  return user;
}

/** Deposits 1 000.00 more than an account begins with, on the account page. */
export async function depositThousand(page: Page): Promise<void> {
  await page.goto("/account");
  await page.getByLabel("Amount").fill("1000");
  await page.getByRole("button", { name: "Deposit" }).click();
  await page
    .getByTestId("balance")
    .filter({ hasText: /1,?100\.00/ })
    .waitFor();
}

/** Opens a game for betting through the admin page. @returns its id */
export async function createGame(
  admin: Page,
  question: string,
  outcomes: readonly string[],
  category: "real" | "virtual" = "real",
): Promise<number> {
  await admin.goto("/admin/games");
  await admin.getByText("New game").click();
  await admin.getByLabel("Question").fill(question);
  await admin.locator(`[name=category][value=${category}]`).check();
  for (const [position, label] of outcomes.entries()) {
    if (position >= 2) await admin.getByRole("button", { name: "Add an answer" }).click();
    await admin.getByLabel(`Answer ${position + 1}`, { exact: true }).fill(label);
  }
  await admin.getByText("More options").click();
  await admin.getByText("Pricing").click();
  await admin.getByLabel("Strategy").selectOption("ratio/pre");
  await admin.getByLabel("Virtual stake per outcome").fill("500");
  await admin.getByLabel("Liability limit (maximum house loss)").fill("500");
  await admin.getByLabel("Commission %").fill("6");
  await admin.getByRole("button", { name: "Open for betting" }).click();
  const notice = await admin.getByText(/Game \d+ is open\./).textContent();
  return Number(/Game (\d+)/.exec(notice ?? "")?.[1]);
}

/** Picks an outcome, types a stake and sends the bet; does not wait for what becomes of it. */
export async function bet(page: Page, gameId: number, outcome: string, stake: string): Promise<void> {
  await page.getByTestId(`outcome-${gameId}-${outcome}`).click();
  await stakeField(page).fill(stake);
  await placeButton(page).click();
}

export function stakeField(page: Page): Locator {
  return page.getByTestId("slip").locator(".stake").getByRole("textbox");
}

export function placeButton(page: Page): Locator {
  return page.getByTestId("place").getByRole("button");
}

export async function untilConnection(page: Page, state: "live" | "polling" | "offline"): Promise<void> {
  await page.locator(`[data-testid=connection][data-state=${state}]`).waitFor({ state: "attached" });
}

/** The decimal odds that the page shows. */
export async function oddsOf(page: Page, gameId: number, outcome: string): Promise<number> {
  return Number(await page.getByTestId(`outcome-${gameId}-${outcome}`).locator(".odds").textContent());
}

/** Opens the desk, and waits until the server sends it new bets. */
export async function openTicker(admin: Page): Promise<void> {
  const watching = Promise.withResolvers<void>();
  const listen = (socket: WebSocket): void => {
    let isAsked = false;
    socket.on("framesent", ({ payload }) => (isAsked ||= payload.includes('"bets"')));
    socket.on(
      "framereceived",
      ({ payload }) => isAsked && payload.includes('"watching"') && watching.resolve(),
    );
  };
  admin.on("websocket", listen);
  await admin.goto("/admin");
  await watching.promise;
  admin.off("websocket", listen);
}

/** How far things have moved since the page was loaded, by the browser's own measure. */
export function layoutShift(page: Page): Promise<number> {
  return page.evaluate(() => {
    const observer = new PerformanceObserver(() => undefined);
    observer.observe({ type: "layout-shift", buffered: true });
    const shifts = observer.takeRecords() as unknown as { value: number }[];
    return shifts.reduce((sum, { value }) => sum + value, 0);
  });
}

/** Opens a screen of the console by its menu, wherever this kind of book has it. */
export async function openScreen(page: Page, name: string): Promise<void> {
  const menu = page.getByRole("navigation", { name: "Menu" });
  const link = menu.getByRole("link", { name, exact: true, includeHidden: true });
  await link.waitFor({ state: "attached" });
  if (await link.isHidden()) await menu.getByText("More").click();
  await link.click();
}
