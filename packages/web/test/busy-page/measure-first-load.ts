// A first visit on a phone, at 150 ms and 1.6 Mbit/s, to a real system with 300 matches.
import type { Browser } from "playwright-core";
import { openPage, PHONE, untilConnection } from "../browser/support/browser.ts";
import { importLongDay } from "../browser/support/matches.ts";
import { countBytes } from "../browser/support/network.ts";
import { callAs } from "../browser/support/rest.ts";
import { type System, startSystem } from "../browser/support/system.ts";

interface FirstLoad {
  readonly bytes: number;
  /** From the start of the navigation to the first frame with the list. */
  readonly listMs: number;
  readonly layoutShift: number;
}

const SLOW_4G = { offline: false, latency: 150, downloadThroughput: 200_000, uploadThroughput: 94_000 };

/** Three visits, each with an empty cache. */
export async function measureFirstLoad(browser: Browser): Promise<FirstLoad[]> {
  const system = await startSystem();
  try {
    await importLongDay(callAs(system.origin, system.admin));
    return [await visit(browser, system), await visit(browser, system), await visit(browser, system)];
  } finally {
    await system.stop();
  }
}

async function visit(browser: Browser, system: System): Promise<FirstLoad> {
  const { page } = await openPage(browser, system, "about:blank", PHONE);
  const devTools = await page.context().newCDPSession(page);
  const bytes = await countBytes(devTools);
  await devTools.send("Network.emulateNetworkConditions", SLOW_4G);
  await page.goto("/", { waitUntil: "commit" });
  const listMs = await page.evaluate(async () => {
    while (!document.querySelector(".match-line")) await new Promise(requestAnimationFrame);
    await new Promise(requestAnimationFrame);
    return Math.round(performance.now());
  });
  await untilConnection(page, "live");
  const layoutShift = await page.evaluate(() => {
    const observer = new PerformanceObserver(() => undefined);
    observer.observe({ type: "layout-shift", buffered: true });
    return observer.takeRecords().reduce((sum, shift) => sum + Number(Reflect.get(shift, "value")), 0);
  });
  await page.context().close();
  return { bytes: bytes(), listMs, layoutShift };
}
