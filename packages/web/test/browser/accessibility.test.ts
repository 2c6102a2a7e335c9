// @module-tag slow
// The bettors' pages against the rules of WCAG 2.2 A and AA that a program can check. The states of a match day are
// checked where they arise, in match-day.test.ts and bettor.test.ts. The owner's site and its addresses are checked here too.
import { createHash } from "node:crypto";
import { testFetch } from "@quorumbook/test-support";
import type { Page } from "playwright-core";
import { describe, expect, onTestFinished, test } from "vitest";
import { onPhone, violations } from "./support/axe.ts";
import { BLANK, bet, PHONE, register, stakeField } from "./support/browser.ts";
import { importMatches, matchOf } from "./support/matches.ts";
import { startSuite } from "./support/suite.ts";

const [SEED, OTHER_SEED] = ["11", "22"].map((byte) => byte.repeat(32)) as [string, string];
const COMMITMENT = createHash("sha256").update(Buffer.from(SEED, "hex")).digest("hex");
const DRAW = {
  gameId: 7,
  commitments: [COMMITMENT, COMMITMENT],
  weights: [5_000, 3_000, 2_000],
  closing: { size: 3, root: OTHER_SEED },
};

const suite = startSuite({ nodes: 1 });

describe.each(["light", "dark"] as const)("in %s", (colorScheme) => {
  test("no page breaks a rule", async () => {
    const look = { colorScheme, reducedMotion: "reduce" } as const;
    const anna = await suite.open("/", look);
    const found: string[] = [];
    const check = async (page: Page, path: string, ready: () => Promise<unknown>): Promise<void> => {
      await page.goto(path);
      await ready();
      found.push(...(await violations(page)));
      if (colorScheme === "light") found.push(...(await onPhone(page)));
    };

    await check(anna, "/login", () => anna.getByRole("button", { name: "Sign in" }).waitFor());
    await anna.getByRole("button", { name: /Create an account/ }).click();
    found.push(...(await violations(anna)));

    const open = await suite.newGame();
    await suite.call("POST", `/api/games/${await suite.newGame(["Yes", "No"])}/suspend`, {});

    await register(anna);
    await bet(anna, open, "opt1", "5");
    await anna.getByText(/Bet #\d+ placed/).waitFor();
    await anna.getByTestId(`outcome-${open}-opt2`).click();
    await stakeField(anna).fill("1000000");
    found.push(...(await violations(anna)));

    await check(anna, `/games/${open}`, () => anna.getByText("Latest stakes").waitFor());
    await check(anna, "/bets", () => anna.getByTestId("bets").locator(".bet-card").first().waitFor());
    await anna.getByRole("button", { name: "Cash out" }).click();
    await anna.getByText(/^Confirm \d/).waitFor();
    found.push(...(await violations(anna)));
    await check(anna, "/account", () => anna.getByTestId("statement").waitFor());
    await check(anna, "/cluster", () => anna.getByTestId("node-node1").waitFor());
    const race = await suite.newGame(["Alpha", "Bravo", "Charlie"], "Race", { category: "virtual" });
    await check(anna, `/games/${race}`, () => anna.getByTestId("virtual-show").waitFor());
    await check(anna, `/games/${race}/draw`, () => anna.getByText(/not by a draw/).waitFor());
    await check(anna, "/draw", () => anna.getByLabel("Draw data").waitFor());
    // A draw that is right, one whose seed is not, and one with no seed at all.
    for (const seeds of [
      [SEED, SEED],
      [SEED, OTHER_SEED],
      [SEED, null],
    ] as const) {
      await anna.goto("/draw");
      await anna.getByLabel("Draw data").fill(JSON.stringify({ ...DRAW, seeds }));
      await anna.getByRole("button", { name: "Verify this data" }).click();
      await anna.getByTestId("draw-closing").waitFor();
      found.push(...(await violations(anna)));
    }
    await check(anna, "/nowhere", () => anna.getByRole("heading", { level: 1 }).waitFor());
    await check(anna, "/settings", () => anna.getByLabel("Language").waitFor());
    await suite.call("POST", `/api/games/${open}/withdraw`, { outcome: "opt2", reason: "a mistake of ours" });
    await check(anna, `/games/${open}`, () => anna.getByText("Withdrawn", { exact: true }).waitFor());
    expect(found).toEqual([]);
  });
});

const BRANDS = "#ffcc00 #ffffff #000000 #e30613 #ff6600 #00a650 #0033a0 #6cabdd #ff69b4 #777777".split(" ");

test("an owner previews and publishes a site, which can be read in ten colours", async () => {
  const { admin, call } = suite;
  const standard = await call<object>("GET", "/api/auth/site");
  onTestFinished(async () => void (await call("PUT", "/api/auth/site", standard)));
  await importMatches(call, [matchOf("Ashby", "Barton", {}, [2.5, 3, 3])]);
  await admin.goto("/admin/site");
  await admin.getByLabel("Find a match to feature").fill("ashby");
  await admin.getByRole("button", { name: "Feature Ashby" }).click();
  await admin.getByLabel("Default language").selectOption("de");
  await admin.getByLabel("Default odds format").selectOption("fractional");
  await admin.getByRole("button", { name: "Add a page" }).click();
  await admin.getByLabel("Title").fill("Über uns");
  const typed = "<script>document.title = 1</script> <b>bold</b>";
  await admin.getByRole("textbox", { name: "Text", exact: true }).fill(typed);
  const [preview] = await Promise.all([
    admin.waitForEvent("popup"),
    admin.getByRole("link", { name: "Preview" }).click(),
  ]);
  await preview.emulateMedia({ reducedMotion: "reduce" });
  await preview.locator(".featured .outcome").first().click();
  await preview.locator(".stake input").fill("1");
  for (const colour of BRANDS) {
    await admin.getByLabel("Colour (e.g.").fill(colour);
    for (const colorScheme of ["light", "dark"] as const) {
      await preview.emulateMedia({ colorScheme });
      await expect
        .poll(() => preview.locator(".top").evaluate((header) => getComputedStyle(header).backgroundColor))
        .toBe(`rgb(${Buffer.from(colour.slice(1), "hex").join(", ")})`);
      expect(await violations(preview, "color-contrast"), `${colour} in ${colorScheme}`).toEqual([]);
    }
  }
  await preview.close();
  expect(await call("GET", "/api/auth/site")).toEqual(standard);

  await Promise.all([admin.waitForEvent("load"), admin.getByRole("button", { name: "Save" }).click()]);
  const guest = await suite.open("/", PHONE);
  await guest.locator(".featured").getByText("2/1").first().waitFor();
  await guest.getByRole("link", { name: "Über uns" }).click();
  await guest.getByText(typed).waitFor();
  expect(guest.url()).toMatch(/\/pages\/uber-uns$/);
  await expect.poll(() => guest.locator("html").getAttribute("lang")).toBe("de");
});

test("links lead to a competition and a slip, and a page that failed to load recovers", async () => {
  const [{ fixtureId, gameIds }] = await importMatches(suite.call, [
    matchOf('"Calder"', "Dunmore", { competition: "Cup 26/27" }),
    matchOf("Elm", "Firth"),
  ]);
  const guest = await suite.open("/sports/football?competition=Cup+26%2F27", {
    permissions: ["clipboard-read", "clipboard-write"],
  });
  const teams = () => guest.locator(".match-line > a .cut").allTextContents();
  await expect.poll(teams).toEqual(['"Calder"', "Dunmore"]);
  await guest.getByLabel("Search matches").pressSequentially("elm");
  await expect.poll(teams).toEqual(["Elm", "Firth"]);
  await guest.goBack();
  await guest.getByTestId(`outcome-${gameIds[0]}-opt2`).click();
  await guest.getByRole("button", { name: "Share bet slip" }).click();
  await guest.getByText("Link copied.").waitFor();
  const link = await guest.evaluate(() => navigator.clipboard.readText());
  for (const address of [link, `${suite.system.origin}/matches/${fixtureId}`])
    await expect
      .poll(async () => await (await testFetch(address)).text())
      .toContain('"og:title" content="&quot;Calder&quot; – Dunmore');

  const friend = await suite.open(BLANK, PHONE);
  await Promise.all([
    friend.getByText("One of the shared selections is no longer available.").waitFor(),
    friend.goto(`${link},99999-opt1`),
  ]);
  await friend.getByTestId(`slip-${gameIds[0]}:opt2`).waitFor();

  // The browser stays online, as it does with a weak signal.
  await guest.route("**/*", (route) => route.abort());
  await guest.getByRole("link", { name: "Settings" }).click();
  await guest.getByText("This page could not be loaded.", { exact: true }).waitFor();
  await guest.unrouteAll({ behavior: "wait" });
  await guest.getByLabel("Odds format").waitFor();
});
