// Somebody who has only /api/docs and the admin's password gets a bet placed and paid.
import { testFetch } from "@quorumbook/test-support";
import { startSystem } from "@quorumbook/test-support/system";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { launchChromium } from "../../packages/web/test/browser/support/browser.ts";

const PASSWORD = "a-long-enough-secret";
const STEP = /<pre><b>(\w+) (\S+)<\/b>\n(.*?)<samp>→ (\d+) (.*?)<\/samp>/gs;
const PLACEHOLDER = /\b(?:[A-Z]+_)?(?:PASSWORD|TOKEN|KEY|ID|CURSOR)\b/g;

let origin: string;
beforeAll(async () => {
  ({ origin } = await startSystem({ QUORUMBOOK_NODES: "1", QUORUMBOOK_ADMIN: `admin:${PASSWORD}` }));
});

test("each step of the page's guide gets the answer that it shows", async () => {
  const page = await (await testFetch(`${origin}/api/docs`)).text();
  const known = new Map([["ADMIN_PASSWORD", PASSWORD]]);
  const filled = (text: string): string => text.replaceAll(PLACEHOLDER, (name) => known.get(name) ?? name);
  const learn = (shown: unknown, got: unknown): void => {
    if (typeof shown === "string" && shown.match(PLACEHOLDER)) known.set(shown, String(got));
    if (typeof shown !== "object" || shown === null) return;
    for (const [name, value] of Object.entries(shown))
      learn(value, (got as Record<string, unknown> | undefined)?.[name]);
  };
  const steps = [...page.matchAll(STEP)];
  expect(steps.length).toBeGreaterThan(10);
  for (const [, method = "", path = "", rest = "", status, shown = ""] of steps) {
    const lines = filled(rest).split("\n").filter(Boolean);
    const body = lines.find((line) => line.startsWith("{"));
    const headers = Object.fromEntries(lines.filter((line) => line !== body).map((line) => line.split(": ")));
    const answer = await testFetch(origin + filled(path), { method, headers, ...(body && { body }) });
    const got: unknown = await answer.json();
    expect(answer.status, `${method} ${path}: ${JSON.stringify(got)}`).toBe(Number(status));
    learn(JSON.parse(shown), got);
    expect(got).toMatchObject(JSON.parse(filled(shown)) as object);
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
