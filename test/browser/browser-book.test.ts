// The example that keeps its book in IndexedDB, built by Vite and run in Chromium.
import { join } from "node:path";
import { newFolder } from "@quorumbook/test-support";
import { build } from "vite";
import { expect, onTestFinished, test } from "vitest";
import { launchChromium } from "../../packages/web/test/browser/support/browser.ts";

const root = join(import.meta.dirname, "../../examples/browser-book");
/** No server is behind this address: the test answers the browser's requests from the built files. */
const ORIGIN = "http://127.0.0.1:9999";

test("the book in IndexedDB survives a reload, refuses a second tab, and passes the contract test", async () => {
  const outDir = newFolder();
  const input = [
    join(root, "index.html"),
    join(root, "indexed-db-storage.ts"),
    join(root, "../../packages/betting-core/src/bookmaker/storage/check-book-storage.ts"),
  ];
  await build({
    configFile: false,
    root,
    logLevel: "silent",
    resolve: { conditions: ["@quorumbook/source"] },
    build: {
      outDir,
      rolldownOptions: { input, preserveEntrySignatures: "strict", output: { entryFileNames: "[name].js" } },
    },
  });
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  const context = await browser.newContext();
  await context.route("**/*", (route) =>
    route.fulfill({ path: join(outDir, new URL(route.request().url()).pathname) }),
  );
  const openTab = async () => {
    const page = await context.newPage();
    await page.goto(`${ORIGIN}/index.html`);
    await page.getByText(/^You have/).waitFor();
    return page;
  };

  const [first, second] = [await openTab(), await openTab()];
  await first.getByRole("button", { name: "10.00 on Yes at 1.88" }).click();
  await first.getByText("You have 90.00.").waitFor();
  await second.getByRole("button", { name: /on No/ }).click();
  await second.getByText(/Another writer has changed the storage/).waitFor();
  await second.reload();
  await second.getByText("You have 90.00.").waitFor();
  await expect
    .poll(() => second.getByRole("button").allTextContents())
    .toEqual(await first.getByRole("button").allTextContents());

  await first.evaluate(`Promise.all([import("/check-book-storage.js"), import("/indexed-db-storage.js")])
    .then(([{ checkBookStorage }, { indexedDbStorage }]) => checkBookStorage(() => indexedDbStorage("scratch")))`);
});
