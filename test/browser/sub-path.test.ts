// A reverse proxy serves the site under /bets/, which the web app does not support.
import { once } from "node:events";
import { createServer, get } from "node:http";
import { freePort, WAIT_MS } from "@quorumbook/test-support";
import { expect, onTestFinished, test } from "vitest";
import { launchChromium, PHONE } from "../../packages/web/test/browser/support/browser.ts";
import { startSystem } from "../../packages/web/test/browser/support/system.ts";

test("only under a sub-path does the page ask for a host name of its own", async () => {
  const { origin } = await startSystem({ nodes: 1 });
  const proxy = createServer(({ url = "", headers }, response) => {
    if (!url.startsWith("/bets/")) {
      response.writeHead(404).end();
      return;
    }
    get(origin + url.slice("/bets".length), { headers }, (upstream) =>
      upstream.pipe(response.writeHead(upstream.statusCode!, upstream.headers)),
    ).on("error", () => response.destroy());
  });
  const port = await freePort();
  await once(proxy.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => void proxy.close());
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ ...PHONE, locale: "en-GB" });
  page.setDefaultTimeout(WAIT_MS);
  const advice = page.getByText("needs a host name of its own");

  await page.goto(`http://127.0.0.1:${port}/bets/`);
  expect(await advice.isVisible()).toBe(true);

  await page.goto(`${origin}/login`);
  await page.getByLabel("Username").waitFor();
  expect(await advice.isVisible()).toBe(false);
});
