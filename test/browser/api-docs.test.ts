// Somebody who has only /api/docs and the admin's password gets a bet placed and paid.
import { newFolder, testFetch } from "@quorumbook/test-support";
import { startSystem } from "@quorumbook/test-support/system";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { launchChromium } from "../../packages/web/test/browser/support/browser.ts";
import { openShell } from "../integration/support/shell.ts";

const PASSWORD = "a-long-enough-secret";
const STEP = /<pre><code>([^<]*)<\/code>\n<samp>→ (\d+) (.*?)<\/samp>/g;

let origin: string;
beforeAll(async () => {
  ({ origin } = await startSystem({ QUORUMBOOK_NODES: "1", QUORUMBOOK_ADMIN: `admin:${PASSWORD}` }));
});

test("each step of the page's guide gets the answer that it shows, also in a second round", async () => {
  const page = await (await testFetch(`${origin}/api/docs`)).text();
  const paste = openShell({ cwd: newFolder() });
  await paste(`BOOK=${origin}; curl() { command curl --dump-header head "$@"; }`);
  const steps = [...page.matchAll(STEP)];
  expect(steps.length).toBeGreaterThan(10);
  for (const round of [1, 2])
    for (const [, command = "", status, shown = ""] of steps) {
      const printed = await paste(command.replace("ADMIN_PASSWORD", PASSWORD));
      const expected = JSON.parse(shown, (name, value: unknown): unknown => {
        if (typeof value === "string" && /^[A-Z_]+$/.test(value)) return expect.any(String);
        return name === "id" ? round : value;
      }) as object;
      expect(await paste("cat head"), command).toContain(`HTTP/1.1 ${status}`);
      expect(JSON.parse(printed), command).toMatchObject(expected);
    }
});

test("a reader searches the routes, logs in and tries a call, and the page asks no other host", async () => {
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  const page = await browser.newPage();
  const [hosts, faults] = [new Set<string>(), [] as string[]];
  page.on("request", (request) => void hosts.add(new URL(request.url()).origin));
  page.on("console", (message) => void (message.type() === "error" && faults.push(message.text())));
  page.on("pageerror", (error) => faults.push(error.message));
  await page.goto(`${origin}/api/docs`);
  await page.getByText(`BOOK=${origin}`).waitFor();

  const tryCall = async (words: string, id: string, body?: object): Promise<string> => {
    await page.getByLabel("Search the routes").fill(words);
    const route = page.locator(`.opblock[id$="-${id}"]`);
    await route.locator(".opblock-summary-control").click();
    if (body) await route.locator("textarea").fill(JSON.stringify(body));
    await route.getByRole("button", { name: "Execute" }).click();
    return await route.locator(".live-responses-table .response").innerText();
  };
  expect(await tryCall("login", "postLogin", { username: "admin", password: PASSWORD })).toMatch(/^200/);
  // The first body is the example as it stands, and the second needs an Idempotency-Key.
  expect(await tryCall("opens a game", "postGames")).toMatch(/^201.*Will it rain/s);
  expect(await page.locator(".opblock").count()).toBeLessThan(20);
  expect(await page.locator(".opblock.is-open").innerText()).toMatch(/Who:.*trader.*scope games/s);
  expect(await tryCall("post deposits", "postDeposits", { amount: 100 })).toMatch(/^201/);

  await page.setViewportSize({ width: 360, height: 740 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(360);
  expect([[...hosts], faults]).toEqual([[origin], []]);
});
