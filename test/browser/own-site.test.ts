// The example site in Chromium: its tag for a guest and for a user, through a failover, as an overlay, and on a stranger's page.
import { once } from "node:events";
import { createServer } from "node:http";
import { join } from "node:path";
import { freePort } from "@quorumbook/test-support";
import { expect, onTestFinished, test } from "vitest";
import { DESKTOP, launchChromium, PHONE, signIn } from "../../packages/web/test/browser/support/browser.ts";
import { startOwnSite } from "../integration/support/own-site.ts";

test("the tag shows live odds, takes a user's bets through a failover, and works only on the listed origins", async () => {
  const { system, origin, startSite, book } = await startOwnSite(3);
  await startSite();
  const browser = await launchChromium();
  onTestFinished(() => browser.close());
  const open = async (url: string) => {
    const page = await browser.newPage(PHONE);
    const seen = { bytes: 0, cookies: [] as string[], errors: [] as string[] };
    page.on("pageerror", ({ message }) => seen.errors.push(message));
    page.on("requestfinished", async (request) => {
      if (!request.url().startsWith(system.origin)) return;
      const [sizes, headers] = await Promise.all([request.sizes(), request.allHeaders()]).catch(() => []);
      if (request.url().includes("/embed/")) seen.bytes += sizes?.responseBodySize ?? 0;
      if (headers?.["cookie"] && request.url().includes("/api/")) seen.cookies.push(request.url());
    });
    await page.goto(url);
    return { page, seen, rovers: page.getByRole("button", { name: /Rovers/ }) };
  };

  const guest = await open(origin);
  const overlay = await open(`${system.origin}/embed/overlay.html?ref=derby&color=orange`);
  const before = await guest.rovers.innerText();
  expect(await guest.rovers.isDisabled()).toBe(true);

  const ann = await open(`${origin}/login/1`);
  await ann.page.getByRole("button", { name: "Move 500 in" }).click();
  await ann.page.getByText("Balance: 500 gems").waitFor();
  const bet = async (stake: number): Promise<void> => {
    await ann.rovers.click();
    await ann.page.getByLabel("Stake").fill(String(stake));
    await ann.page.getByRole("button", { name: /Place bet at/ }).click();
  };
  await bet(100);
  await ann.page.getByText("Balance: 400 gems").waitFor();
  for (const { rovers } of [guest, overlay]) await expect.poll(() => rovers.innerText()).not.toBe(before);

  await system.cluster("kill", "leader");
  await bet(50);
  await ann.page.getByText("Balance: 350 gems").waitFor();
  await expect.poll(() => ann.page.getByRole("listitem").count()).toBe(2);
  await bet(351);
  await ann.page.getByText("Your balance is too low.").waitFor();
  expect(await ann.page.evaluate(() => document.documentElement.scrollWidth)).toBe(PHONE.viewport.width);
  const pictures = process.env["QUORUMBOOK_PICTURES"];
  if (pictures) {
    await ann.page.reload();
    await ann.rovers.click();
    await ann.page.getByLabel("Stake").fill("100");
    await ann.page.getByRole("button", { name: /Place bet at/ }).waitFor();
    await ann.page.locator("body").screenshot({ path: join(pictures, "own-site.png") });
    await overlay.page.screenshot({ path: join(pictures, "overlay.png") });
  }

  await book.write("POST /api/games/:id/close", { params: { id: 1 }, body: {} });
  await book.write("POST /api/games/:id/settle", { params: { id: 1 }, body: { winner: "opt1" } });
  for (const { rovers } of [guest, overlay, ann])
    await expect.poll(() => rovers.innerText()).toContain("Winner");
  await ann.page.getByRole("listitem").filter({ hasText: "Won" }).first().waitFor();
  expect(overlay.seen.bytes).toBeGreaterThan(0);
  expect(overlay.seen.bytes).toBeLessThan(40_000);
  expect(ann.seen.bytes).toBeGreaterThan(overlay.seen.bytes);
  expect(ann.seen.bytes).toBeLessThan(60_000);
  expect([guest, overlay, ann].flatMap(({ seen }) => [...seen.cookies, ...seen.errors])).toEqual([]);

  await book.write("POST /api/site/tokens", { body: { userId: "twitch|1", name: "<b>Cy</b>" } });
  const paid = { userId: "twitch|1", kind: "deposit", amount: 77, reference: "first" } as const;
  await book.write("POST /api/admin/payments", { body: paid });
  const admin = await system.createAdmin("keeper");
  const desk = await browser.newPage({ ...DESKTOP, baseURL: system.origin });
  await signIn(desk, admin.username, admin.password);
  await desk.goto("/admin/customers");
  await desk.getByRole("link", { name: "<b>Cy</b> (twitch|1)" }).click();
  await desk.getByTestId("customer-story").getByText("77").first().waitFor();
  await desk.getByRole("button", { name: "Block user" }).click();
  await desk.getByRole("dialog").getByRole("button", { name: "Block user" }).click();
  await desk.getByTestId("customer-access").getByText("Blocked").waitFor();
  if (pictures) await desk.screenshot({ path: join(pictures, "site-user.png") });
  expect(await book.write("POST /api/site/tokens", { body: { userId: "twitch|1" } })).toMatchObject({
    problem: { code: "user_blocked" },
  });

  const port = await freePort();
  const other = createServer((_request, response) =>
    response.setHeader("content-type", "text/html").end("<p>Elsewhere"),
  );
  onTestFinished(() => void other.close());
  await once(other.listen(port, "127.0.0.1"), "listening");
  const stranger = await open(`http://127.0.0.1:${port}`);
  const token = await book.write("POST /api/site/tokens", { body: { userId: "1" } });
  await book.write("POST /api/games", { body: { question: "Rain?", outcomes: ["Yes", "No"] } });
  const outcomes = await stranger.page.evaluate(
    `(async (url, token) => (await Promise.allSettled([
      import(url + "/embed/tag.js"),
      fetch(url + "/api/bets", {
        method: "POST",
        headers: { authorization: "Bearer " + token, "content-type": "application/json", "idempotency-key": "elsewhere" },
        body: JSON.stringify({ gameId: 2, outcome: "opt1", stake: 10, odds: 2, accept: "any" }),
      }),
      new Promise((onopen, onerror) => Object.assign(new WebSocket(url.replace("http", "ws") + "/ws"), { onopen, onerror })),
    ])).map(({ status }) => status))("${system.origin}", "${token.type === "accepted" && token.value.accessToken}")`,
  );
  expect(outcomes).toEqual(["rejected", "rejected", "rejected"]);
  const bets = await book.commands.call("GET /api/admin/games/:id/bets", { params: { id: 2 }, query: {} });
  expect(bets).toMatchObject({ value: { items: [] } });
});
