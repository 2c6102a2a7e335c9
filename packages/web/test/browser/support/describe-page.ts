// A time-out names what a page lacked. To find the cause, one also needs what it showed instead.
import type { Page } from "playwright-core";

const CHARS_MAX = 4_000;
const READ_MS = 10_000;

/** The address, the latest messages of the console, and the content as a screen reader gets it. */
export async function describePage(page: Page): Promise<string> {
  const parts = await Promise.allSettled([
    page.consoleMessages().then((all) => all.slice(-10).map((message) => `console: ${message.text()}\n`)),
    page.locator("body").ariaSnapshot({ timeout: READ_MS }),
  ]);
  const texts = parts.flatMap((part) => (part.status === "fulfilled" ? part.value : `${part.reason}\n`));
  return `--- the page at ${page.url()}\n${texts.join("").slice(0, CHARS_MAX)}\n`;
}
