// An entry point runs while no server behind it does. A visitor on a phone waits on its page, and touches nothing.
import { builtProgram } from "@quorumbook/test-support/programs";
import { freePort, Program, testFetch, WAIT_MS } from "@quorumbook/test-support";
import { expect, onTestFinished, test } from "vitest";
import { onPhone } from "../../packages/web/test/browser/support/axe.ts";
import { launchChromium, PHONE } from "../../packages/web/test/browser/support/browser.ts";
import { startSystem } from "../../packages/web/test/browser/support/system.ts";

test("the page of an outage fits a phone, and gives way to the page that was asked for", async () => {
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  const page = await browser.newPage({ ...PHONE, locale: "en-GB" });
  page.setDefaultTimeout(WAIT_MS);
  const port = await freePort();
  const url = `http://127.0.0.1:${port}/login?from=mail`;

  await startSystem({
    nodes: 1,
    // The system's ports are known here, and it has not started yet.
    async settings(origin) {
      const behind = (offset: number) => `127.0.0.1:${Number(new URL(origin).port) + offset}`;
      const gateway = new Program([process.execPath, builtProgram("gateway")], {
        env: {
          QUORUMBOOK_GATEWAY_PORT: String(port),
          QUORUMBOOK_GATEWAY_AUTH: behind(1),
          QUORUMBOOK_GATEWAY_NODES: behind(11),
        },
      });
      await gateway.waitFor("listens", async () => (await testFetch(url)).status === 503);
      await expect.poll(async () => (await page.goto(url))?.status()).toBe(503);
      expect(await page.getByRole("heading").textContent()).toBe("Back soon");
      // The page may load again in the middle of a look. axe objects to that, which is its purpose.
      await expect.poll(() => onPhone(page, 320)).toEqual([expect.stringContaining("meta-refresh")]);
      return {};
    },
  });

  await page.getByLabel("Username").waitFor();
  expect(page.url()).toBe(url);
});
