// The laboratory in Chromium, straight from the disk. Whatever the page shows is compared with the same run in Node.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { gzipSync } from "node:zlib";
import { buildPage } from "@quorumbook/test-support/programs";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, expect, test } from "vitest";
import { addressOf, runAt } from "../../src/laboratory/model/address.ts";
import { nameOf, OPENING_MS } from "../../src/laboratory/model/run.ts";
import { viewOf } from "../../src/laboratory/model/views.ts";
import { World } from "../../src/laboratory/model/world.ts";
import { BROKEN } from "../../src/laboratory/stories/broken.ts";
import { GUIDED } from "../../src/laboratory/stories/guided.ts";
import { Scene, stage } from "../../src/laboratory/stories/story.ts";
import { randomRun } from "../laboratory/visitor.ts";
import { shrinkPng } from "../screenshots/shrink-png.ts";
import { inFourLooks } from "./support/axe.ts";
import { DESKTOP, launchChromium, openPage, PHONE, type Watched } from "./support/browser.ts";

const FOLDER = join(import.meta.dirname, "../../dist/lab");
const PAGE = pathToFileURL(join(FOLDER, "index.html")).href;
const STILL = { ...DESKTOP, reducedMotion: "reduce" } as const;

let browser: Browser;
const watched: Watched[] = [];
beforeAll(async () => {
  browser = await launchChromium();
  await buildPage();
});
afterEach(async () => {
  const pages = watched.splice(0);
  await Promise.all(pages.map(({ page }) => page.context().close()));
  expect(pages.flatMap(({ faults }) => faults)).toEqual([]);
});
afterAll(() => browser.close());

async function open(address: string, options: BrowserContextOptions = STILL): Promise<Page> {
  watched.push(await openPage(browser, { origin: PAGE }, `${PAGE}#${address}`, options));
  return watched.at(-1)!.page;
}

const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
const timeline = (page: Page) => page.getByLabel("Simulated time");

async function expectToShow(page: Page, world: World): Promise<void> {
  await expect.poll(() => page.locator("[data-hash]").getAttribute("data-hash")).toBe(world.hash);
  for (const [name, count] of Object.entries(world.counts))
    expect(await page.getByTestId(name).textContent(), name).toBe(String(count));
  for (const { place, log, book, term } of world.machines.map(viewOf)) {
    const lane = page.getByTestId(nameOf(place));
    const first = Math.max(0, ...world.machines.map((machine) => viewOf(machine).log.length - 5));
    const states = await lane
      .locator(".log-entry")
      .evaluateAll((all) => all.map((one) => one.dataset["entry"]));
    expect(states).toEqual(log.slice(first).map(({ state }) => state));
    expect(await lane.locator(".book").textContent()).toContain(book?.balances.you.toFixed(2) ?? "disk");
    expect(await page.getByTestId(`ring-${nameOf(place)}`).textContent()).toContain(`term ${term}`);
  }
}

test("it loads at most 250 kB", () => {
  const loaded = ["index.html", ...readdirSync(join(FOLDER, "assets")).map((name) => `assets/${name}`)];
  const sizes = loaded
    .filter((name) => !/\.(br|gz)$/.test(name))
    .map((name) => gzipSync(readFileSync(join(FOLDER, name))).length);
  expect(sizes).toHaveLength(3);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(250_000);
});

test("one button leads through all stories, and each step shows what its words claim", async () => {
  const page = await open("");
  await button(page, "Next").focus();
  for (const story of [...GUIDED, ...Object.values(BROKEN)]) {
    const { run, ends } = stage(story);
    const world = new World(run);
    for (const [step, { says, until, claim }] of story.steps.entries()) {
      await page.getByText(says).waitFor();
      const scene = new Scene(world.runTo(ends[step]!), (ends[step - 1] ?? OPENING_MS) + 1);
      expect([until(scene), claim(scene)], says).toEqual([true, true]);
      await expectToShow(page, world);
      if (step === story.steps.length - 1)
        expect(await page.locator(".stage-counts .broken").count()).toBe(story.breaks ? 1 : 0);
      await page.keyboard.press("Enter");
    }
  }
  await button(page, "Bet 10.00 on Yes").waitFor();
});

test("a step plays by itself on a phone, with the bet in flight, and stops at its end", async () => {
  const page = await open("story=way-of-a-bet&step=2", PHONE);
  await button(page, "Play").waitFor();
  expect(await page.locator(".flight.bet").count()).toBe(2);
  expect(await page.getByTestId("node1").locator(".followed").textContent()).toMatch(
    /^Your bet: 10\.00 on Yes stored/,
  );
});

test("on a phone, a step's words do not hide the logs", async () => {
  const page = await open("story=figure-8&step=3", { ...PHONE, reducedMotion: "reduce" });
  const gap = async () => {
    const [lane, dock] = [
      await page.getByTestId("node5").boundingBox(),
      await page.locator(".dock").boundingBox(),
    ];
    return dock!.y - lane!.y - lane!.height;
  };
  await expect.poll(gap).toBeGreaterThanOrEqual(0);
});

test("a seed gives the same hash as in Node", async () => {
  const page = await open("");
  for (const run of [
    randomRun(1),
    randomRun(2, ["any-vote", "no-keys"]),
    { ...randomRun(3), size: 5 as const },
  ]) {
    await page.goto(`${PAGE}#${addressOf(run)}`);
    const end = run.acts.at(-1)!.at + 1_500;
    await expect.poll(() => timeline(page).getAttribute("max")).toBe(String(end));
    await timeline(page).fill(String(end));
    await expectToShow(page, new World(run).runTo(end));
  }
});

test("a visitor bets, breaks things and steps by keyboard, and the link repeats that", async () => {
  const page = await open("seed=4&nodes=5");
  const press = (name: string) => button(page, name).press("Enter");
  for (const name of [
    "Bet 10.00 on Yes",
    "Step forward",
    "Cut the wire between node1 and node2",
    "Pause node3",
  ])
    await press(name);
  await timeline(page).fill("380");
  for (const name of ["Kill node1", "Resume node3", "Resend with the same key"]) await press(name);
  await timeline(page).fill("1800");
  await page.getByTestId("followed").getByText("accepted at 1.88").waitFor();
  const run = runAt(new URL(page.url()).hash.slice(1));
  expect(run.acts.map(({ type }) => type)).toEqual(["bet", "cut", "pause", "kill", "resume", "repeat"]);
  expect(await inFourLooks(page)).toEqual([]);

  const other = await open(addressOf(run));
  await timeline(other).fill("1800");
  for (const one of [page, other]) await expectToShow(one, new World(run).runTo(1_800));
});

test("a story has room on a laptop without scrolling", async () => {
  const page = await open("story=leader-dies&step=3", { ...STILL, viewport: { width: 1280, height: 730 } });
  const [picture, controls] = [
    await page.locator(".cluster-picture").boundingBox(),
    await timeline(page).boundingBox(),
  ];
  expect(picture!.y + picture!.height).toBeLessThan(controls!.y);
  const folder = process.env["QUORUMBOOK_PICTURES"];
  if (folder !== undefined) writeFileSync(join(folder, "laboratory.png"), shrinkPng(await page.screenshot()));
});

test("a switch turns the counter red, and back", async () => {
  const page = await open("story=no-keys&step=3");
  expect(await inFourLooks(page)).toEqual([]);
  for (const doubled of ["0", "1"]) {
    await page.getByRole("switch", { name: "Forget idempotency keys" }).click();
    await expect.poll(() => page.getByTestId("doubled").textContent()).toBe(doubled);
  }
});
