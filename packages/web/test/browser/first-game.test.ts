// @module-tag journey
// The first five minutes after a plain `npm start`: a game, a bet, moving odds, a killed leader and the payout.
import { writeFileSync } from "node:fs";
import type { DemoState, FixtureDetail } from "@quorumbook/client";
import { assertDenied, testFetch } from "@quorumbook/test-support";
import { buildPage } from "@quorumbook/test-support/programs";
import { newSystem, type System } from "@quorumbook/test-support/system";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { shrinkPng } from "../screenshots/shrink-png.ts";
import { violations } from "./support/axe.ts";
import {
  BLANK,
  launchChromium,
  oddsOf,
  openPage,
  PASSWORD,
  PHONE,
  placeButton,
  register,
  signIn,
  stakeField,
  type Watched,
} from "./support/browser.ts";
import { illegibleTexts, showLargeCounts } from "./support/legible.ts";
import { resize } from "./support/resize.ts";
import { type Call, callAs } from "./support/rest.ts";
import { countInSight } from "./support/sight.ts";
import { step } from "./support/suite.ts";

const LAPTOP = { viewport: { width: 1366, height: 700 } };
const LONG = { timeout: 600_000 };

let system: System;
let browser: Browser;
let password: string;
let call: Call;
const watched: Watched[] = [];

beforeAll(async () => {
  browser = await launchChromium();
  await buildPage();
  system = await newSystem();
  [, password = ""] = /admin: admin, password: (\S+)/.exec((await system.startByNpm()).output) ?? [];
  call = callAs(system.origin, { username: "admin", password });
});
afterEach(async () => {
  const pages = watched.splice(0);
  await Promise.all(pages.map(({ page }) => page.context().close()));
  expect(pages.flatMap(({ faults }) => faults)).toEqual([]);
});
afterAll(() => browser.close());

async function open(screen: typeof LAPTOP, path = "/"): Promise<Page> {
  const opened = await openPage(browser, system, path, screen);
  watched.push(opened);
  return opened.page;
}

const button = (within: Page | Locator, name: string) => within.getByRole("button", { name, exact: true });

async function untilAllAnswer(): Promise<void> {
  await expect
    .poll(async () => (await system.nodes()).filter(({ role }) => role !== "unknown").length)
    .toBe(3);
}

async function killLeader(admin: Page): Promise<void> {
  await button(admin, "Kill the leader").click();
  await admin.getByTestId("strip").locator(".gap-label").waitFor();
}

/** Checks a screen. With `QUORUMBOOK_PICTURES`, it also leaves a picture in that folder. */
async function look(name: string, page: Page, typed?: RegExp): Promise<void> {
  const folder = process.env["QUORUMBOOK_PICTURES"];
  if (folder !== undefined) {
    const fullPage = name.endsWith("phone");
    if (fullPage) await page.evaluate(() => scrollTo(0, 0));
    writeFileSync(
      `${folder}/${name}.png`,
      shrinkPng(await page.screenshot({ animations: "disabled", fullPage })),
    );
  }
  expect.soft(await violations(page), name).toEqual([]);
  expect.soft(await illegibleTexts(page, typed), name).toEqual([]);
  expect
    .soft(await page.evaluate(() => document.documentElement.scrollWidth), name)
    .toBeLessThanOrEqual(page.viewportSize()!.width);
}

test(
  "a newcomer gets from the empty book to a payout in 17 presses and fields, and a killed leader loses nothing",
  LONG,
  async () => {
    const [admin, ann] = [await open(LAPTOP), await open(PHONE)];
    let acts = 0;
    const act = (control: Locator, text?: string) => {
      acts += 1;
      return text === undefined ? control.click() : control.fill(text);
    };

    await step("the empty book leads the admin to a game", async () => {
      for (const page of [admin, ann])
        await page.getByText("The admin username and password were printed").waitFor();
      await look("empty", admin);
      await look("empty-phone", ann);
      await act(admin.getByRole("link", { name: "Sign in to open a game" }));
      await act(admin.getByLabel("Username"), "admin");
      await act(admin.getByLabel("Password", { exact: true }), password);
      await act(button(admin, "Sign in"));
      await act(button(admin, "Fill in an example"));
      expect(await countInSight(admin, ".new-game [type=submit]")).toBe(1);
      await look("new-game", admin);
      await act(button(admin, "Open for betting"));
      await admin.getByText("The first bet will move these odds.").waitFor();
    });

    await step(
      "the first press places a bet at the odds of its stake, and both prices move in the other window",
      async () => {
        const opening = await oddsOf(admin, 1, "opt1");
        await act(ann.getByRole("link", { name: "Join" }));
        await act(ann.getByLabel("Username"), "ann");
        await act(ann.getByLabel("Password", { exact: true }), PASSWORD);
        await act(button(ann, "Create account"));
        await ann.getByTestId("chance-1-opt1").getByText("50%").waitFor();
        await act(ann.getByTestId("outcome-1-opt1"));
        await act(stakeField(ann), "10");
        await ann.getByTestId("returns").getByText("18.80").waitFor();
        await ann.getByText("This stake lowers the odds on Yes from 1.94 to 1.88.").waitFor();
        await look("phone-slip", ann);
        await act(placeButton(ann));
        await ann.getByText("Bet #1 placed").waitFor();
        await admin.getByTestId("latest-stakes").getByText("10.00 at 1.88").waitFor();
        expect(await oddsOf(admin, 1, "opt1")).toBeLessThanOrEqual(opening - 0.05);
        expect(await oddsOf(admin, 1, "opt2")).toBeGreaterThanOrEqual(opening + 0.05);
      },
    );

    await step("the strip kills the leader, brings it back, and creates no account", async () => {
      const counts = () =>
        admin
          .locator(".demo-counts :is(dt, dd)")
          .allTextContents()
          .then((all) => all.slice(0, 6).join(" "));
      await expect.poll(counts).toBe("bet placed 1 missing – duplicated –");
      for (const { viewport } of [PHONE, LAPTOP]) {
        await resize(admin, viewport);
        await expect.poll(() => countInSight(admin, ".strip .button, .answer .outcome")).toBe(3);
      }
      await killLeader(admin);
      await expect.poll(counts).toBe("bet placed 1 missing 0 duplicated 0");
      await button(admin, "What was checked?").click();
      await admin.getByText("Checked by this page: 1.").waitFor();
      await button(admin, "Close").click();
      await look("first-bet", admin);
      await untilAllAnswer();
      // A new page has checked nothing, and counts the same bets.
      await admin.reload();
      await expect.poll(counts).toBe("bet placed 1 missing – duplicated –");
      expect((await call<{ items: unknown[] }>("GET", "/api/auth/users")).items).toHaveLength(2);
    });

    await step("the admin chooses the winner, and the bet is paid", async () => {
      await act(button(admin, "Close betting and choose the winner"));
      await admin.getByRole("dialog").waitFor();
      expect(await call("GET", "/api/games/1")).toMatchObject({ status: "closed" });
      await act(admin.getByRole("radio", { name: "Yes" }));
      await admin.getByTestId("settle-preview").getByText("18.80").waitFor();
      await look("settle", admin);
      await act(button(admin, "Settle now"));
      await ann.getByTestId("balance").getByText("108.80").waitFor();
      await ann.reload();
      await ann.getByTestId("game-results").getByText("Winner: Yes").waitFor();
      await look("phone-paid", ann);
      await ann.goto("/games/1");
      await ann.getByTestId("verdict").getByText("You won 8.80").waitFor();
      await ann
        .locator(".odds-chart")
        .getByText(/\d:\d\d/)
        .first()
        .waitFor();
      await look("won-phone", ann);
    });

    await step("six-digit counts are legible, and the check would notice if they were not", async () => {
      await showLargeCounts(admin, await call("GET", "/api/demo/playground"));
      await look("large-counts", admin);
      const spoil = (text: string, style: object) =>
        admin
          .getByText(text, { exact: true })
          .evaluate((one, wanted) => void Object.assign(one.style, wanted), style);
      await spoil("missing", { width: "20px", overflow: "hidden" });
      await spoil("duplicated", { marginTop: "-20px" });
      expect(await illegibleTexts(admin)).toEqual(
        expect.arrayContaining(['1366 px: "missing" is clipped', '360 px: "0" overlaps "duplicated"']),
      );
    });
    expect(acts).toBeLessThanOrEqual(17);
  },
);

test(
  "simulated customers bet on a virtual game, a person stakes their whole gift meanwhile, and the house draws",
  LONG,
  async () => {
    const [admin, bob] = [await open(PHONE, BLANK), await open(LAPTOP, BLANK)];
    await Promise.all([signIn(admin, "admin", password), register(bob)]);
    await admin.getByLabel("Virtual The winner is drawn at random").check();
    await button(admin, "Fill in an example").click();
    await look("new-game-phone", admin);
    await button(admin, "Open for betting").click();
    await button(admin, "Simulate bettors").click();
    await bob.getByRole("button", { name: "Turbo" }).click();
    await expect.poll(() => admin.getByTestId("latest-stakes").locator("li").count()).toBeGreaterThan(2);
    // The slip shortens the question once the crowd has moved the odds, and it shows two prices.
    await look("cards", bob, /^Which snail will win the race\?$/);

    await resize(admin, { width: 1280, height: 860 });
    await expect
      .poll(async () => Number(await admin.getByTestId("strip-bets").textContent()))
      .toBeGreaterThan(7);
    await killLeader(admin);
    await look("virtual-game", admin);
    await resize(admin, PHONE.viewport);

    await stakeField(bob).fill("100");
    await bob.getByTestId("own-move").getByText("This stake lowers the odds on Turbo").waitFor();
    // On a busy machine, the crowd can move the odds beyond the slip's tolerance before the bet arrives.
    await expect
      .poll(async () => {
        await bob
          .locator("[data-testid=place] [aria-disabled=false]")
          .evaluateAll((ready: HTMLElement[]) => ready[0]?.click());
        return await bob.getByText(/Bet #\d+ placed/).count();
      })
      .toBe(1);
    await bob.getByRole("link", { name: "Which snail will win the race?" }).click();
    await look("game-phone", admin);

    await button(admin, "Close betting").click();
    await button(admin.getByRole("dialog"), "Close betting").click();
    await button(admin, "Reopen").waitFor();
    await admin.goto("/");
    await admin.getByRole("link", { name: "awaiting a result" }).click();
    await button(admin, "Draw the winner").click();
    await bob.getByText("This result was drawn at random").waitFor();
    await bob.getByTestId("own-bets").locator("[data-status=won], [data-status=lost]").waitFor();
    await look("drawn", bob);
    await expect
      .poll(async () => (await call<DemoState>("GET", "/api/demo/playground")).load)
      .toMatchObject({ running: false, lost: 0, doubled: 0 });
    // Each of the three can have a bet on its way while betting closes.
    expect((await call<DemoState>("GET", "/api/demo/playground")).load.refused).toBeLessThanOrEqual(3);
  },
);

test(
  "the menu has six entries, and a match is offered at the typed odds whatever the book's overround",
  LONG,
  async () => {
    await call("PUT", "/api/admin/rules", { overroundBp: 100, reason: "Thin prices" });
    const admin = await open(LAPTOP, BLANK);
    await signIn(admin, "admin", password);
    await admin.goto("/admin/games");
    await expect
      .poll(() =>
        admin.getByRole("navigation", { name: "Menu" }).locator(":is(a, summary):visible").allTextContents(),
      )
      .toEqual(["Desk", "Customers", "Today", "Inbox", "Cluster", "More"]);
    await admin.getByText("New game").waitFor();
    await look("desk", admin);

    const dialog = admin.getByRole("dialog");
    const add = async (id: number, sport: string, prices: object, hasOthers = false) => {
      await button(admin, "Add a match").click();
      await dialog.getByLabel("Sport").selectOption(sport);
      const typed = {
        "Home team": `North ${id}`,
        "Away team": `South ${id}`,
        Competition: sport,
        Start: "2099-08-14T15:00",
        ...prices,
      };
      if (hasOthers) await dialog.getByLabel("Also open the other standard markets").check();
      for (const [label, text] of Object.entries(typed))
        await dialog.getByLabel(label, { exact: true }).fill(text);
      await dialog.getByTestId("import-preview").waitFor();
      if (hasOthers) await look("add-match", admin);
      await button(dialog, "Add match").click();
      await dialog.waitFor({ state: "detached" });
      const { games } = await call<FixtureDetail>("GET", `/api/fixtures/${id}`);
      return games.map(({ outcomes }) => outcomes.map(({ odds }) => odds));
    };
    const result = { "Home win": "1.80", Draw: "3.00", "Away win": "3.80" };
    expect(await add(1, "football", result)).toEqual([[1.8, 3, 3.8]]);
    const [main, total, ...others] = await add(
      2,
      "football",
      { ...result, "Over 2.5": "2.10", "Under 2.5": "1.65" },
      true,
    );
    expect([main, total]).toEqual([
      [1.8, 3, 3.8],
      [2.1, 1.65],
    ]);
    expect(others.length).toBeGreaterThan(10);
    expect(await add(3, "tennis", { "Home win": "5/6", "Away win": "1,95" })).toEqual([[1.83, 1.95]]);
    await look("matches", admin);
  },
);

// This one stands last, because a book never forgets its cashier.
test(
  "only the admin of a plain book, at this machine, kills a node or calls customers, and the red button never takes the majority",
  LONG,
  async () => {
    const { id } = await call<{ id: number }>("POST", "/api/games", {
      question: "Heads?",
      category: "real",
      outcomes: ["Yes", "No"],
    });
    const bearer = async (way: string, username: string, secret: string) => {
      const answer = await testFetch(`${system.origin}/api/auth/${way}`, {
        method: "POST",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ username, password: secret }),
      });
      return { authorization: `Bearer ${((await answer.json()) as { accessToken: string }).accessToken}` };
    };
    const post = async (path: string, headers: Record<string, string>) =>
      (await testFetch(`${system.origin}/api/demo/${path}`, { method: "POST", headers })).status;
    const expectRefused = async (headers: Record<string, string>, status: number) => {
      for (const path of [
        "kill-leader",
        `crowd/${id}`,
        "nodes/node1/pause",
        "nodes/node2/restart",
        "nodes/node3/resume",
      ])
        assertDenied(await post(`playground/${path}`, headers), status);
    };
    const admin = await bearer("login", "admin", password);
    await expectRefused({}, 401);
    const { key } = await call<{ key: string }>("POST", "/api/auth/keys", {
      name: "Reader",
      scope: "read",
      currentPassword: password,
    });
    await expectRefused({ authorization: `Bearer ${key}` }, 401);
    await expectRefused(await bearer("register", "cleo", PASSWORD), 403);
    await expectRefused({ ...admin, "x-forwarded-for": "127.0.0.1" }, 404);
    await expectRefused({ ...admin, forwarded: "for=192.0.2.1" }, 404);
    assertDenied(await post("nodes/node1/kill", admin), 404);

    await untilAllAnswer();
    await system.cluster("kill", (await system.nodes()).find(({ role }) => role === "follower")!.nodeId);
    assertDenied(await post("playground/kill-leader", admin), 409);
    await call("PUT", "/api/admin/rules", { payments: "none", reason: "Another kind of book" });
    await expectRefused(admin, 404);
  },
);
