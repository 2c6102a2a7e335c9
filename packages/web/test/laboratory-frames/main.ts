// npm run -w packages/web bench:laboratory: how many frames the laboratory draws in a second, with five nodes and a busy visitor.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { buildPage } from "@quorumbook/test-support/programs";
import { addressOf } from "../../src/laboratory/model/address.ts";
import { DESKTOP, launchChromium, PHONE } from "../browser/support/browser.ts";
import { randomRun } from "../laboratory/visitor.ts";

const SECONDS = 10;
const PAGE = pathToFileURL(join(import.meta.dirname, "../../dist/lab/index.html")).href;

await buildPage();
const browser = await launchChromium();
try {
  for (const [screen, options] of Object.entries({ desktop: DESKTOP, phone: PHONE })) {
    const page = await (await browser.newContext(options)).newPage();
    await page.goto(`${PAGE}#${addressOf({ ...randomRun(1), size: 5 })}`);
    // The first seconds are fast, so that the logs fill and the code is compiled.
    await page.getByLabel("Speed").selectOption("fast");
    await page.getByTestId("node1").locator(".log-entry").nth(1).waitFor();
    await page.getByLabel("Speed").selectOption("normal");
    const session = await page.context().newCDPSession(page);
    await session.send("Performance.enable", { timeDomain: "threadTicks" });
    const frames = await page.evaluate(async (ms) => {
      let count = 0;
      for (const end = performance.now() + ms; performance.now() < end; count++)
        await new Promise(requestAnimationFrame);
      return count;
    }, SECONDS * 1_000);
    const { metrics } = await session.send("Performance.getMetrics");
    const busyMs = 1_000 * (metrics.find(({ name }) => name === "TaskDuration")?.value ?? Number.NaN);
    const figures = {
      screen,
      framesPerSecond: frames / SECONDS,
      processorMsPerFrame: Number((busyMs / frames).toFixed(1)),
    };
    process.stdout.write(`${JSON.stringify(figures)}\n`);
    await page.context().close();
  }
} finally {
  await browser.close();
}
