// What one bettor does with the page, against the real system.
import { assertNo } from "@quorumbook/test-support";
import type { Page, WebSocketRoute } from "playwright-core";
import { describe, expect, test } from "vitest";
import { inAllLooks, unjudged } from "./support/axe.ts";
import { expectBalance, untilAccepted } from "./support/balance.ts";
import {
  BLANK,
  bet,
  oddsOf,
  PHONE,
  placeButton,
  register,
  stakeField,
  untilConnection,
} from "./support/browser.ts";
import { blockStorageAndSockets, removeNewFeatures, translatePage } from "./support/other-browsers.ts";
import { resize } from "./support/resize.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite({ nodes: 1 });
const { open, newGame } = suite;
const balance = (page: Page) => page.getByTestId("balance");

describe("a bettor", () => {
  test("deposits and withdraws, and finds both in the statement", async () => {
    const anna = await open(BLANK);
    await register(anna);
    await anna.goto("/account");
    await anna.getByLabel("Amount").fill("25.50");
    await untilAccepted(anna, "/api/deposits", () => anna.getByRole("button", { name: "Deposit" }).click());
    await expectBalance(anna, "125.50");
    await expect.poll(() => anna.getByTestId("account-withdrawable").textContent()).toBe("25.50");
    await anna.getByLabel("Amount").fill("20");
    await anna.getByRole("button", { name: "Withdraw" }).click();
    const confirm = () => anna.getByRole("dialog").getByRole("button", { name: "Withdraw" }).click();
    await untilAccepted(anna, "/api/withdrawals", confirm);
    await anna.getByRole("dialog").waitFor({ state: "detached" });
    await expectBalance(anna, "105.50");
    await expect
      .poll(() => anna.getByTestId("statement").textContent())
      .toMatch(/Withdrawal-20\.00.*Deposit\+25\.50/);
    await anna.getByLabel("Amount").fill("26");
    await anna.getByRole("button", { name: "Withdraw" }).click();
    await confirm();
    await anna
      .getByText("Insufficient funds: your balance is 105.50, of which you can withdraw 5.50.")
      .waitFor();
  });

  test("finds a bet named in the statement that a large book's first answer has left out", async () => {
    const anna = await open(BLANK);
    const call = suite.callAs(await register(anna));
    const gameId = await newGame();
    await call("POST", "/api/bets", { gameId, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" });
    const none = { items: [], nextCursor: null };
    let question = "";
    await anna.route("**/api/account", async (route) => {
      const response = await route.fetch();
      const whole = (await response.json()) as { bets: { items: [{ question: string }] } };
      [{ question }] = whole.bets.items;
      await route.fulfill({
        response,
        json: { ...whole, bets: none, open: { bets: none, multiples: none } },
      });
    });
    await anna.goto("/account");
    await expectBalance(anna, "99.00");
    await anna.getByTestId("statement").getByText(question).waitFor();
  });

  test("is told in the slip when a used limit leaves more", async () => {
    const anna = await open(BLANK);
    const call = suite.callAs(await register(anna));
    const gameId = await newGame();
    await call("PUT", "/api/limits", { deposit: {}, stake: { week: 100 }, loss: {} });
    await call("POST", "/api/bets", { gameId, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" });
    await anna.reload();
    await anna.getByTestId(`outcome-${gameId}-opt1`).click();
    await anna.locator(".slip-foot").getByText("You can stake more from").waitFor();
  });

  test("is warned of a stake above the cap or the balance before sending it", async () => {
    const anna = await open(BLANK);
    const name = await register(anna);
    const gameId = await newGame();
    await anna.getByTestId(`outcome-${gameId}-opt1`).click();
    await stakeField(anna).fill("100.01");
    await anna.getByText("The maximum stake is 100.00 (your balance).").waitFor();
    await suite.callAs(name)("POST", "/api/deposits", { amount: 500_000 });
    await stakeField(anna).fill("1000000");
    await anna.getByText(/The maximum stake is .* \(at these odds\)/).waitFor();
    expect(await placeButton(anna).isDisabled()).toBe(true);
  });

  test("stays signed in over a reload, with the token in no storage", async () => {
    const anna = await open(BLANK);
    await register(anna);
    await anna.reload();
    await balance(anna).getByText("100.00").waitFor();
    const stored = await anna.evaluate(() =>
      JSON.stringify([Object.entries(localStorage), Object.entries(sessionStorage), document.cookie]),
    );
    expect(stored).not.toMatch(/eyJ/);
  });

  test("signs out in one tab and is signed out in the other", async () => {
    const anna = await open(BLANK);
    await register(anna);
    const other = await anna.context().newPage();
    await other.goto("/account");
    await balance(other).getByText("100.00").waitFor();
    await other.getByRole("button", { name: "Sign out", exact: true }).click();
    await anna.getByRole("link", { name: "Sign in", exact: true }).waitFor();
    expect(await balance(anna).count()).toBe(0);
    await anna.reload();
    await anna.getByRole("link", { name: "Sign in", exact: true }).waitFor();
  });

  test("is signed out when another person signs in in another tab, who stays signed in", async () => {
    const anna = await open();
    const other = await anna.context().newPage();
    // Otherwise this tab would follow her sign-in.
    await other.route("**/api/auth/refresh", (route) => route.fulfill({ status: 503 }));
    await other.goto("/login");
    await register(anna);
    const { username, password } = suite.system.admin;
    await other.getByLabel("Username").fill(username);
    await other.getByLabel("Password", { exact: true }).fill(password);
    await other.getByRole("button", { name: "Sign in" }).click();
    await anna.getByRole("link", { name: "Sign in", exact: true }).waitFor();
    expect(await balance(anna).count()).toBe(0);
    await balance(other).waitFor();
  });

  test("takes a break for a fixed period, after a confirmation, and then sees prices without buttons", async () => {
    const anna = await open(BLANK);
    const asAnna = suite.callAs(await register(anna));
    await asAnna("PUT", "/api/limits", { deposit: { day: 500 }, stake: {}, loss: {} });
    const gameId = await newGame();
    await anna.goto("/account");
    await anna.getByRole("button", { name: "7 days" }).click();
    await anna.getByRole("button", { name: "Exclude me" }).click();
    expect(await inAllLooks(anna)).toEqual([]);
    expect(await asAnna("GET", "/api/limits")).not.toHaveProperty("excludedUntil");
    await anna.getByLabel("I understand").check();
    await anna.getByRole("button", { name: "Exclude me" }).click();
    await anna.getByRole("link", { name: "Matches" }).click();
    await anna.getByTestId("games").getByText("You are excluded from betting until").waitFor();
    expect(await anna.getByTestId(`outcome-${gameId}-opt1`).isDisabled()).toBe(true);
    const limits = await asAnna<{ excludedUntil: string; deposit: object }>("GET", "/api/limits");
    expect((Date.parse(limits.excludedUntil) - Date.now()) / 86_400_000).toBeCloseTo(7, 1);
    expect(limits.deposit).toEqual({ day: 500 });
    expect(await inAllLooks(anna)).toEqual([]);
    expect(await unjudged(anna, "You are excluded from betting until")).toEqual([]);
  });

  test("changes one limit without undoing changes from another page", async () => {
    const anna = await open(BLANK);
    await register(anna);
    const other = await anna.context().newPage();
    const limit = (page: Page, kind: string) => page.getByRole("group", { name: kind }).getByLabel("per day");
    const save = async (page: Page, kind: string, amount: string): Promise<void> => {
      await limit(page, kind).fill(amount);
      const saved = page.waitForResponse((answer) => answer.request().method() === "PUT");
      await page.getByRole("button", { name: "Save limits" }).click();
      await saved;
    };
    await Promise.all([anna.goto("/account"), other.goto("/account")]);
    await limit(other, "Stakes").waitFor();
    await save(anna, "Deposits", "50");
    await expect.poll(() => limit(anna, "Deposits").inputValue()).toBe("50.00");
    await save(anna, "Deposits", "90");
    await anna.getByText("Current limit: 50.00").waitFor();
    await save(other, "Stakes", "20");
    await other.getByText("Current limit: 50.00").waitFor();
    expect(await limit(other, "Deposits").inputValue()).toBe("90.00");
    await expect.poll(() => limit(other, "Stakes").inputValue()).toBe("20.00");
  });

  test("verifies a bet in the browser and downloads the receipt", async () => {
    const anna = await open(BLANK);
    await register(anna);
    const gameId = await newGame();
    await bet(anna, gameId, "opt3", "3");
    await anna.getByText(/Bet #\d+ placed/).waitFor();
    await anna.goto("/bets");
    await anna.getByText("Receipt", { exact: true }).click();
    await anna.getByRole("button", { name: "Verify" }).click();
    await anna.getByText(/Verified: this bet is in our digitally signed records/).waitFor();
    const [download] = await Promise.all([
      anna.waitForEvent("download"),
      anna.getByRole("button", { name: "Receipt" }).click(),
    ]);
    expect(download.suggestedFilename()).toMatch(/^bet-\d+\.json$/);
  });

  test("cashes out a part of a bet with the slider on a phone, and then the rest", async () => {
    const anna = await open(BLANK, PHONE);
    await register(anna);
    await bet(anna, await newGame(["Yes", "No"]), "opt1", "10");
    const id = /\d+/.exec((await anna.getByText(/Bet #\d+ placed/).textContent()) ?? "")?.[0] ?? "";
    await anna.goto("/bets");
    const [card, cashOut] = [anna.getByTestId(`bet-${id}`), anna.getByTestId(`cash-out-${id}`)];
    await cashOut.getByRole("button", { name: /^Cash out \d/ }).click();
    await cashOut.getByRole("slider", { name: "Stake to cash out" }).fill("8");
    await cashOut.getByText("Cash out 4.00 of your stake and leave 6.00 running").waitFor();
    const confirm = cashOut.getByRole("button", { name: /^Confirm 3\.\d\d/ });
    const price = /\d\.\d\d/.exec((await confirm.textContent()) ?? "")?.[0] ?? "";
    await confirm.click();
    await card.getByText(`4.00 of your stake cashed out for ${price}`).waitFor();
    await expectBalance(anna, (90 + Number(price)).toFixed(2));
    expect(await card.getAttribute("data-status")).toBe("open");

    await cashOut.getByRole("button", { name: /^Cash out 5/ }).click();
    await cashOut.getByText("Full stake: 6.00").waitFor();
    await cashOut.getByRole("button", { name: /^Confirm/ }).click();
    await expect.poll(() => card.getAttribute("data-status")).toBe("cashedOut");
  });

  test("sells a bet at the price that was shown, and is asked when it has moved", async () => {
    const [anna, bert] = await Promise.all([open(BLANK), open(BLANK)]);
    await Promise.all([register(anna), register(bert)]);
    const gameId = await newGame(["Yes", "No"]);
    await bet(anna, gameId, "opt1", "10");
    const placed = await anna.getByText(/Bet #\d+ placed/).textContent();
    const id = /\d+/.exec(placed ?? "")?.[0] ?? "";
    await anna.goto("/bets");
    const cashOut = anna.getByTestId(`cash-out-${id}`);
    const offer = await cashOut.getByRole("button", { name: /^Cash out \d/ }).textContent();
    await cashOut.getByRole("button").click();
    const price = /\d+\.\d\d/.exec(offer ?? "")?.[0] ?? "";
    expect(Number(price)).toBeGreaterThan(0);
    expect(Number(price)).toBeLessThan(10);

    await cashOut.getByText(`Confirm ${price}`).waitFor();
    await bet(bert, gameId, "opt2", "30");
    await bert.getByText(/Bet #\d+ placed/).waitFor();
    await cashOut.getByRole("button", { name: `Confirm ${price}` }).click();
    const moved = await cashOut.getByText(`Offer changed: ${price} →`).textContent();
    const now = /→ (\d+\.\d\d)/.exec(moved ?? "")?.[1] ?? "";
    expect(now).not.toBe(price);
    // A second Enter must not accept the new price.
    await expect.poll(() => cashOut.evaluate((box) => box === document.activeElement)).toBe(true);
    expect(await balance(anna).textContent()).toBe("90.00");

    const keys: (string | undefined)[] = [];
    await anna.route(`**/api/bets/${id}/cash-out`, async (route) => {
      if (route.request().method() !== "POST") return route.fallback();
      keys.push(route.request().headers()["idempotency-key"]);
      if (keys.length > 2) return route.fallback();
      // The first attempt gets lost on the way there, the answer of the second on the way back.
      if (keys.length === 2) await route.fetch();
      return route.abort("connectionreset");
    });
    await cashOut.getByRole("button", { name: `Confirm ${now}` }).click();
    await anna.getByText(new RegExp(`^Cashed out: Yes .*${now} paid`)).waitFor();
    await expect.poll(() => keys.length).toBe(3);
    assertNo("lost or doubled write", () => expect(new Set(keys).size).toBe(1));
    const left = (90 + Number(now)).toFixed(2);
    await expectBalance(anna, left);
    const card = anna.getByTestId(`bet-${id}`);
    await expect.poll(() => card.getAttribute("data-status")).toBe("cashedOut");
    expect(await cashOut.count()).toBe(0);
    const filters = anna.getByLabel("Show");
    await filters.selectOption("Won");
    await expect.poll(() => card.count()).toBe(0);
    await filters.selectOption("Cashed out");
    await card.getByText(now, { exact: true }).waitFor();
    await anna.goto("/account");
    await expect
      .poll(() => anna.getByTestId("statement").textContent())
      .toMatch(new RegExp(`Cash-out bet ${id}: Yes \\(Match \\d+\\)\\+${now}${left}`));
  });

  test("sees an explanation if a bet has no cash-out price", async () => {
    const anna = await open(BLANK);
    await register(anna);
    const gameId = await newGame(["Home", "Draw", "Away"]);
    // It pays two cents, which is what the bets against it would cost.
    await bet(anna, gameId, "opt1", "0.01");
    await anna.getByText(/Bet #\d+ placed/).waitFor();
    await anna.goto(`/games/${gameId}`);
    await anna.getByText("Cash out unavailable").waitFor();
    expect(await anna.getByRole("button", { name: "Cash out" }).count()).toBe(0);
  });

  test("whose answer is lost on the way has placed one bet, without a second press", async () => {
    const anna = await open(BLANK);
    await register(anna);
    const gameId = await newGame();
    let attempts = 0;
    await anna.route("**/api/bets", async (route) => {
      if (route.request().method() !== "POST" || ++attempts > 2) return route.fallback();
      // The first attempt gets lost on the way there, the answer of the second on the way back.
      if (attempts === 2) await route.fetch();
      return route.abort("connectionreset");
    });
    await bet(anna, gameId, "opt1", "6");
    await anna.getByText(/Bet #\d+ placed/).waitFor();
    await expectBalance(anna, "94.00");
    await anna.goto("/bets");
    await expect.poll(() => anna.getByTestId("bets").locator(".bet-card").count()).toBe(1);
  });

  test("who accepts any odds sees the current odds on the slip", async () => {
    const [anna, bert] = await Promise.all([open(BLANK), open(BLANK)]);
    await Promise.all([register(anna), register(bert)]);
    const gameId = await newGame(["Yes", "No"]);
    await anna.getByRole("link", { name: "Settings" }).click();
    await anna.getByLabel("If odds change").selectOption("any");
    await anna.goBack();
    await anna.getByTestId(`outcome-${gameId}-opt1`).click();
    const entry = anna.getByTestId(`slip-${gameId}:opt1`);
    await stakeField(anna).fill("10");
    const picked = await oddsOf(anna, gameId, "opt1");
    await bet(bert, gameId, "opt1", "50");
    await expect.poll(() => oddsOf(anna, gameId, "opt1")).toBeLessThan(picked);
    const now = await oddsOf(anna, gameId, "opt1");
    await expect.poll(() => entry.locator(".odds").textContent()).toBe(now.toFixed(2));
    expect(await anna.getByTestId("returns").textContent()).toBe((now * 10).toFixed(2));
    await placeButton(anna).click();
    await entry.getByText(`10.00 at ${now.toFixed(2)} returns ${(now * 10).toFixed(2)}`).waitFor();
    expect(await entry.locator(".odds").textContent()).toBe(now.toFixed(2));
  });

  test("bets and deposits on a plain-http page", async () => {
    const anna = await open();
    // Remove the APIs that browsers offer only on secure pages.
    await anna.addInitScript(() => {
      Reflect.deleteProperty(Crypto.prototype, "randomUUID");
      Reflect.deleteProperty(Crypto.prototype, "subtle");
      Reflect.deleteProperty(Navigator.prototype, "locks");
    });
    await register(anna);
    const gameId = await newGame();
    await bet(anna, gameId, "opt1", "6");
    await anna.getByText(/Bet #\d+ placed/).waitFor();
    await anna.goto("/account");
    await anna.getByLabel("Amount").fill("10");
    await untilAccepted(anna, "/api/deposits", () => anna.getByRole("button", { name: "Deposit" }).click());
    await expectBalance(anna, "104.00");
  });

  test("whose connection dies silently has placed exactly one bet", async () => {
    const anna = await open(BLANK);
    await register(anna);
    const gameId = await newGame();
    const keys: (string | undefined)[] = [];
    await anna.route("**/api/bets", async (route) => {
      if (route.request().method() !== "POST") return route.fallback();
      keys.push(route.request().headers()["idempotency-key"]);
      // The first attempt is neither answered nor refused, ever.
      return keys.length === 1 ? undefined : route.fallback();
    });
    await bet(anna, gameId, "opt1", "6");
    await anna.getByText(/Bet #\d+ placed/).waitFor();
    expect(keys.length).toBeGreaterThan(1);
    assertNo("lost or doubled write", () => expect(new Set(keys).size).toBe(1));
    await expectBalance(anna, "94.00");
  });

  test("whose page is reloaded before the answer learns what became of the bet", async () => {
    const anna = await open(BLANK);
    await register(anna);
    const gameId = await newGame();
    await anna.route("**/api/bets", (route) =>
      route.request().method() === "POST" ? route.abort("connectionreset") : route.fallback(),
    );
    await bet(anna, gameId, "opt2", "6");
    await anna.getByText(/Checking the status of your bet/).waitFor();
    // In the other order, the old page might still get its answer.
    await anna.reload();
    await anna.unroute("**/api/bets");
    await anna.getByTestId("outcome").getByText("This went through.").waitFor();
    await expectBalance(anna, "94.00");
  });

  test("reads odds in the format of choice, everywhere and after a reload", async () => {
    const anna = await open();
    const gameId = await newGame(["Yes", "No"]);
    const outcome = anna.getByTestId(`outcome-${gameId}-opt1`).locator(".odds");
    await anna.getByRole("link", { name: "Settings" }).click();
    await anna.getByLabel("Odds format").selectOption("fractional");
    await anna.goBack();
    await expect.poll(() => outcome.textContent()).toMatch(/^\d+\/\d+$/);
    await anna.reload();
    await expect.poll(() => outcome.textContent()).toMatch(/^\d+\/\d+$/);
  });

  test.each(["/", "/account"])(
    "loses no letter typed right after the key that leads to the search, from %s",
    async (path) => {
      const anna = await open(path);
      await anna.getByRole("main").waitFor();
      // A task later is sooner than any key can come.
      const focused = await anna.evaluate(async () => {
        document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "/", bubbles: true }));
        await new Promise((resolve) => setTimeout(resolve, 0));
        return document.activeElement?.id;
      });
      expect(focused).toBe("search");
    },
  );

  test("gets the focus on the new page, also after going back", async () => {
    const anna = await open();
    const gameId = await newGame();
    const focused = () => anna.evaluate(() => document.activeElement?.localName);
    await anna.getByTestId(`game-${gameId}`).getByRole("link").first().click();
    await anna.getByRole("heading", { level: 1, name: /^Match \d/ }).waitFor();
    expect(await focused()).toBe("main");
    await anna.getByRole("link", { name: "Settings" }).focus();
    await anna.goBack();
    await anna.getByTestId(`game-${gameId}`).waitFor();
    expect(await focused()).toBe("main");
  });

  test("bets with the keyboard alone", async () => {
    const anna = await open(BLANK);
    await register(anna);
    const name = `Wheel ${process.pid}`;
    const gameId = await newGame(["Red", "Black"], name);
    await anna.getByTestId(`game-${gameId}`).waitFor();
    await anna.keyboard.press("/");
    await anna.keyboard.type(name);
    await expect.poll(() => anna.getByTestId("games").locator("li").count()).toBe(1);
    for (const key of ["Enter", "ArrowRight", "Enter"]) await anna.keyboard.press(key);
    await anna.getByTestId("slip").locator("input:focus").waitFor();
    await anna.keyboard.press("Escape");
    expect(await anna.locator(":focus").getAttribute("data-testid")).toBe(`outcome-${gameId}-opt2`);
    await anna.keyboard.press("s");
    await anna.keyboard.type("4");
    await anna.keyboard.press("Enter");
    await anna.getByText(/Bet #\d+ placed/).waitFor();
    // The field is gone, and later the pressed button. Each time the focus moves to the slip.
    const hasFocus = () => anna.getByTestId("slip").evaluate((box) => box === document.activeElement);
    await expect.poll(hasFocus).toBe(true);
    const entry = anna.getByTestId(`slip-${gameId}:opt2`);
    await entry.getByRole("button").press("Enter");
    await entry.waitFor({ state: "detached" });
    await expect.poll(hasFocus).toBe(true);
  });

  test("gets to the stake by a key, even if the slip's form arrives late", async () => {
    const anna = await open(BLANK);
    const arrived = Promise.withResolvers<void>();
    await anna.route("**/assets/slip-form-*", (route) => arrived.promise.then(() => route.fallback()));
    await register(anna);
    await anna
      .getByTestId(`outcome-${await newGame()}-opt1`)
      .and(anna.locator(":enabled"))
      .press("Enter");
    await anna.getByTestId("slip").and(anna.locator(":focus")).waitFor();
    arrived.resolve();
    await stakeField(anna).waitFor();
    expect(await stakeField(anna).and(anna.locator(":focus")).count()).toBe(1);
  });

  test("reads texts, amounts and odds in their own language", async () => {
    const anna = await open("/", { locale: "de-DE" });
    const gameId = await newGame(["Ja", "Nein"]);
    await expect
      .poll(() => anna.getByTestId(`outcome-${gameId}-opt1`).locator(".odds").textContent())
      .toMatch(/^1,\d\d$/);
    await anna.goto(`/games/${gameId}`);
    await expect.poll(() => anna.getByTestId("total-staked").textContent()).toContain("0,00");
    await anna.getByText("Die erste Wette wird diese Quoten bewegen.").waitFor();
    await suite.call("POST", "/api/bets", { gameId, outcome: "opt1", stake: 100, odds: 2, accept: "any" });
    await anna.getByTestId("total-staked").getByText("1,00").waitFor();
    await anna.getByText(/^Chancen seit/).waitFor();
    expect(await anna.locator("html").getAttribute("lang")).toBe("de");
    await anna.getByTestId(`outcome-${gameId}-opt1`).click();
    await anna.getByLabel("Einsatz", { exact: true }).fill("zehn");
    await anna.getByText("Geben Sie einen Betrag wie 12,50 ein.").waitFor();
    await anna.getByRole("link", { name: "Optionen" }).click();
    await anna.getByLabel("Sprache").selectOption("Español");
    await anna.getByLabel("Idioma").selectOption("Italiano");
    await anna.locator("html[lang=it]").getByLabel("Lingua").waitFor();
  });

  test("sees that bets are loading, and then a hint if there are none", async () => {
    const anna = await open(BLANK);
    await register(anna);
    let release: () => void = () => undefined;
    const held = new Promise<void>((resolve) => {
      release = resolve;
    });
    await anna.route("**/api/bets?*", async (route) => {
      await held;
      await route.fallback();
    });
    await anna.route(/\/api\/(bets|account)$/, async (route) => {
      await held;
      await route.fallback();
    });
    await anna.goto("/bets");
    await anna.getByText("Loading your bets…").first().waitFor();
    expect(await anna.getByText("You have not placed any bets yet").count()).toBe(0);
    release();
    await anna.getByText("You have not placed any bets yet.").waitFor();
  });

  test("can read the password that is being typed", async () => {
    const anna = await open("/login");
    const field = anna.getByLabel("Password", { exact: true });
    await field.fill("not for everybody");
    expect(await field.getAttribute("type")).toBe("password");
    await anna.getByRole("button", { name: "Show password" }).click();
    expect(await field.getAttribute("type")).toBe("text");
    await anna.getByRole("button", { name: "New here? Create an account" }).click();
    await anna.getByLabel("Password", { exact: true }).fill("1234567890");
    await anna.getByText("Weak").waitFor();
  });

  test("bets on a phone, with the slip as a sheet from below", async () => {
    const anna = await open(BLANK, { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });
    await register(anna);
    const gameId = await newGame();
    await anna.getByTestId(`outcome-${gameId}-opt1`).tap();
    // The sheet opens without the keyboard. While it is closed, screen readers still hear of prices.
    await anna.getByTestId("slip").waitFor();
    expect(await anna.locator("input:focus").count()).toBe(0);
    await anna.getByRole("button", { name: "Hide" }).tap();
    await anna.getByTestId("slip").waitFor({ state: "hidden" });
    await expect.poll(() => anna.evaluate(() => history.state === null)).toBe(true);
    const announcer = anna.getByTestId("price-announcer");
    expect(await announcer.evaluate((text) => text.checkVisibility({ visibilityProperty: true }))).toBe(true);
    await anna.getByTestId("slip-bar").tap();
    const entry = anna.getByTestId(`slip-${gameId}:opt1`);
    await stakeField(anna).fill("2");
    await placeButton(anna).tap();
    await entry.getByText(/placed/).waitFor();
    // Every touch target is 44 pixels high, on the page and in the sheet. The header's filters are 32 or more.
    const small = await anna.evaluate(() =>
      [...document.querySelectorAll<HTMLElement>("button:not(.link), select, input, .top-nav a")]
        .filter((control) => control.checkVisibility())
        .filter((control) => control.getBoundingClientRect().height < (control.closest(".sports") ? 32 : 44))
        .map((control) => control.outerHTML),
    );
    expect(small).toEqual([]);
    const sideways = await anna.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect(sideways).toBeLessThanOrEqual(0);
  });
});

describe("in a browser", () => {
  const quoted = () => newGame(["Leeds", "Hull"], undefined, { pricing: { odds: [1.95, 1.9] } });
  const reprice = (gameId: number, odds: number) =>
    suite.call("PUT", `/api/games/${gameId}/prices`, { odds: [odds, 1.9] });

  test("that translates the page, the bet gets the price that the bettor read", async () => {
    const anna = await open(BLANK);
    await register(anna);
    const gameId = await quoted();
    await anna.goto(`/games/${gameId}`);
    await anna.getByTestId(`outcome-${gameId}-opt1`).click();
    await anna.evaluate(translatePage);
    await stakeField(anna).fill("5");
    for (const odds of [1.81, 1.87]) {
      await reprice(gameId, odds);
      await expect.poll(() => placeButton(anna).textContent()).toBe(`ACCEPT ${odds} AND PLACE BET`);
    }
    await placeButton(anna).click();
    await anna
      .getByTestId("slip")
      .getByText(/5.00 AT 1.87 RETURNS 9.35/)
      .waitFor();
    await suite.call("POST", `/api/games/${gameId}/suspend`, {});
    await expect.poll(() => anna.getByTestId("match-state").textContent()).toBe("SUSPENDED");
  });

  test("that is old, keeps no data and has no WebSockets, bets are placed and prices move", async () => {
    const gameId = await quoted();
    const anna = await open(BLANK);
    await anna.addInitScript(removeNewFeatures);
    await anna.addInitScript(blockStorageAndSockets);
    await register(anna);
    await untilAccepted(anna, "/api/bets", () => bet(anna, gameId, "opt1", "6"));
    await expectBalance(anna, "94.00");
    await reprice(gameId, 1.8);
    await expect.poll(() => oddsOf(anna, gameId, "opt1")).toBe(1.8);
    await untilConnection(anna, "polling");
    await anna.getByTestId(`game-${gameId}`).getByRole("link").click();
    await anna.getByTestId("own-bets").getByText("at 1.95").waitFor();
  });

  test("that goes offline, the header says since when, and the bet waits in the slip", async () => {
    const gameId = await quoted();
    const anna = await open(BLANK);
    let isOffline = false;
    let socket: WebSocketRoute | undefined;
    await anna.routeWebSocket("**/ws", async (opened) => {
      socket = opened;
      if (isOffline) await opened.close();
      else opened.connectToServer();
    });
    await register(anna);
    await untilConnection(anna, "live");
    await anna.getByTestId(`game-${gameId}`).waitFor();
    const top = () =>
      anna.getByTestId("games").evaluate((list) => Math.round(list.getBoundingClientRect().top + scrollY));
    const before = await top();
    isOffline = true;
    await anna.context().setOffline(true);
    await socket?.close();
    await bet(anna, gameId, "opt1", "6");
    await anna.getByText(/No connection since \d/).waitFor();
    expect(await top()).toBe(before);
    await anna.getByText("No response yet.").waitFor();
    await anna.getByLabel("Search matches").fill("nothing but the slip");
    await anna.getByLabel("Search matches").blur();
    expect(await inAllLooks(anna)).toEqual([]);
    expect(await unjudged(anna, "No connection since", "No response yet.")).toEqual([]);
    await resize(anna, { width: 390, height: 844 });
    await anna.getByLabel("Search matches").press("Tab");
    const opacity = () =>
      anna.getByTestId("connection").evaluate((notice) => getComputedStyle(notice).opacity);
    await expect.poll(opacity).toBe("0");
    isOffline = false;
    await anna.context().setOffline(false);
    await anna.getByText(/Bet #\d+ placed/).waitFor({ state: "attached" });
    await expectBalance(anna, "94.00");
  });

  test("that was open during an upgrade, the page loads itself again and keeps the slip", async () => {
    const gameId = await quoted();
    const anna = await open(BLANK);
    // The page begins as an older build would: with a script of another name, whose parts are gone.
    await anna.goto("/");
    await anna.getByTestId(`outcome-${gameId}-opt1`).click();
    await anna.evaluate(() => document.querySelector("script")?.setAttribute("src", "/assets/older.js"));
    await anna.route("**/assets/settings-*", (route) => route.fulfill({ status: 404 }), { times: 1 });
    await anna.getByRole("link", { name: "Settings" }).click();
    await anna.getByLabel("Odds format").waitFor();
    await anna.getByRole("link", { name: "Matches" }).click();
    await anna.getByTestId(`slip-${gameId}:opt1`).waitFor();
  });

  test("on an iPhone, no field has letters so small that the page zooms in", async () => {
    await quoted();
    const anna = await open(BLANK, PHONE);
    await register(anna);
    for (const path of ["/account", "/"]) {
      await anna.goto(path);
      await anna
        .locator(path === "/" ? "header select" : "fieldset input")
        .first()
        .waitFor();
      const sizes = await anna
        .locator("input, select, textarea")
        .evaluateAll((fields) => fields.map((field) => getComputedStyle(field).fontSize));
      expect(new Set(sizes)).toEqual(new Set(["16px"]));
    }
  });

  test("whose picks are from a book that was replaced since, the slip starts empty", async () => {
    const gameId = await quoted();
    const anna = await open();
    await anna.getByTestId(`outcome-${gameId}-opt1`).click();
    await anna.evaluate(() => {
      const id = sessionStorage.getItem("quorumbook.book") ?? "";
      sessionStorage.setItem("quorumbook.book", (id.startsWith("a") ? "b" : "a") + id.slice(1));
    });
    await anna.reload({ waitUntil: "commit" });
    await anna.locator(`[data-testid=outcome-${gameId}-opt1][aria-pressed=false]`).waitFor();
    await anna.getByText("Your bet slip is empty.").waitFor();
  });

  test("with high contrast, picks, filters and the current page have a frame", async () => {
    const gameId = await quoted();
    const anna = await open("/", { forcedColors: "active" });
    await anna.getByTestId(`outcome-${gameId}-opt1`).click();
    const frames = (selector: string) =>
      anna.locator(selector).evaluateAll((all) => all.map((one) => getComputedStyle(one).borderTopWidth));
    expect(new Set(await frames("[aria-pressed=true], [aria-current]"))).toEqual(new Set(["3px"]));
    expect(await frames("[aria-pressed=false]")).not.toContain("3px");
  });

  test("that allows it, the page can be installed and notifies of a settled bet", async () => {
    const gameId = await quoted();
    const anna = await open(BLANK);
    await register(anna);
    const devTools = await anna.context().newCDPSession(anna);
    expect(await devTools.send("Page.getAppManifest")).toMatchObject({
      errors: [],
      data: expect.stringContaining("standalone"),
    });
    await bet(anna, gameId, "opt1", "10");
    await anna.getByText(/Bet #\d+ placed/).waitFor();
    await anna.getByRole("link", { name: "Settings" }).click();
    // A headless browser is always in front, and its shell denies notifications whatever was granted.
    await anna.evaluate(() => {
      document.hasFocus = () => false;
      Object.defineProperty(Notification, "permission", { value: "granted" });
      Notification.requestPermission = async () => "granted";
      ServiceWorkerRegistration.prototype.showNotification = async (title) => {
        document.body.dataset["notified"] = title;
      };
    });
    await anna.getByLabel("Notify me").check();
    await suite.call("POST", `/api/games/${gameId}/close`, {});
    await suite.call("POST", `/api/games/${gameId}/settle`, { winner: "opt1" });
    await expect
      .poll(() => anna.locator("body").getAttribute("data-notified"))
      .toMatch(/^Won: Leeds .*19.50 paid out/);
  });
});
