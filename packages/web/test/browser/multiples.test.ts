// Accumulators, systems, builders and each-way bets: from the slip to the payout.
import type { Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { inAllLooks } from "./support/axe.ts";
import { expectBalance } from "./support/balance.ts";
import { BLANK, DESKTOP, PHONE, placeButton, register, stakeField } from "./support/browser.ts";
import { importMatches, inHours, type Match, matchOf } from "./support/matches.ts";
import { countInSight } from "./support/sight.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite({ nodes: 1 });
const { call } = suite;
const outcome = (page: Page, gameId: number, key = "opt1") => page.getByTestId(`outcome-${gameId}-${key}`);
const press = (page: Page, name: string | RegExp) =>
  page.getByTestId("slip").getByRole("button", { name, exact: true }).click();
let five: Match[];

const fillFund = () => call("POST", "/api/admin/multiples/fund", { amount: 2_000_000, reason: "A test" });

beforeAll(async () => {
  const sides = ["Leeds", "Derby", "Stoke", "Wigan", "Luton"];
  five = await importMatches(
    call,
    sides.map((side) => matchOf(side, `Old ${side}`, {}, [2, 3.5, 4])),
  );
});

test("an admin fills the fund, without which the slip offers singles only", async () => {
  const { admin } = suite;
  await admin.goto("/");
  for (const { gameIds } of five.slice(0, 2)) await outcome(admin, gameIds[0]).click();
  await press(admin, "Accumulator");
  await admin.getByText("the accumulator fund is empty").waitFor();
  await admin.getByRole("link", { name: "Top up the fund" }).click();
  await admin.getByRole("button", { name: "Transfer in" }).click();
  await admin.getByLabel("Amount").fill("20000");
  await admin.getByLabel("Reason").fill("a new season");
  await admin.getByRole("dialog").getByRole("button", { name: "Transfer in" }).click();
  await expect.poll(() => admin.getByTestId("fund").textContent()).toContain("Available20,000.00");
});

test("eight taps place an accumulator of five, whose legs are then won, and which is cashed out", async () => {
  await fillFund();
  const anna = await suite.open(BLANK, PHONE);
  await register(anna);
  for (const { gameIds } of five) await outcome(anna, gameIds[0]).tap();
  await anna.getByTestId("folded-slip").getByText("combined 32").tap();
  expect(await anna.getByTestId("slip").locator(".stake input").inputValue()).toBe("");
  await press(anna, "5");
  await anna.getByText("1 bet at 32: all 5 selections must win.").waitFor();
  expect(await countInSight(anna, ".slip-row")).toBe(5);
  await press(anna, "Place bet · 5.00");
  await anna.getByText("5.00 returns up to 160.00").waitFor();
  await expectBalance(anna, "95.00");

  await anna.getByRole("link", { name: "My bets" }).tap();
  const [first] = five;
  await call("POST", `/api/games/${first?.gameIds[0]}/close`, {});
  await call("POST", `/api/games/${first?.gameIds[0]}/settle`, { winner: "opt1" });
  const card = anna.getByTestId("multiple-1");
  await card.getByText("1 of 5 won").waitFor();
  await card.getByText("Receipt", { exact: true }).tap();
  await card.getByRole("button", { name: "Verify" }).tap();
  await card.getByText("Verified").waitFor();
  expect(await inAllLooks(anna)).toEqual([]);
  await suite.admin.goto("/admin/multiples");
  await suite.admin.getByTestId("fund-customers").getByText("160.00").waitFor();
  await suite.admin.goto("/admin");
  await expect
    .poll(() => suite.admin.getByTestId("ticker-multiple-1").textContent())
    .toMatch(/^Accumulator \(5 selections\)5\.00 to return 160\.00Leeds, Derby/);
  await card.getByRole("button", { name: /^Cash out \d/ }).tap();
  const confirm = card.getByRole("button", { name: /^Confirm/ });
  const price = Number((await confirm.textContent())?.replace("Confirm", ""));
  await confirm.tap();
  await anna.getByText(/^Cashed out: Accumulator \(Leeds, Derby/).waitFor();
  await expectBalance(anna, (95 + price).toFixed(2));
});

test("a system counts its bets, and is placed once although the page is reloaded before the answer", async () => {
  await fillFund();
  const anna = await suite.open(BLANK, DESKTOP);
  await register(anna);
  for (const { gameIds } of five.slice(1)) await outcome(anna, gameIds[0]).click();
  await stakeField(anna).fill("9");
  await press(anna, "System");
  expect(await stakeField(anna).inputValue()).toBe("");
  await press(anna, "Yankee 11 bets");
  await stakeField(anna).fill("1");
  await anna.reload();
  // Six doubles at 4, four trebles at 8 and a fourfold at 16.
  await expect.poll(() => anna.getByTestId("returns").textContent()).toBe("72.00");
  expect(await inAllLooks(anna)).toEqual([]);
  await anna.route("**/api/multiples", (route) => route.abort("connectionreset"));
  await press(anna, "Place 11 bets · 11.00");
  await anna.getByText("No response yet.").waitFor();
  await anna.reload();
  await anna.unroute("**/api/multiples");
  await anna.getByTestId("outcome").getByText("This went through.").waitFor();
  await expectBalance(anna, "89.00");
});

test("picks of one match get one price, unless they exclude each other", async () => {
  await fillFund();
  const [later] = await importMatches(call, [matchOf("Hull", "Bolton")]);
  const anna = await suite.open(BLANK, DESKTOP);
  await register(anna);
  await anna.goto(`/matches/${later.fixtureId}`);
  for (const key of ["opt1", "opt2"]) await outcome(anna, later.gameIds[0], key).click();
  await press(anna, "Bet builder");
  await anna.getByText("These selections cannot all win. Remove one or choose Singles.").waitFor();
  expect(await inAllLooks(anna)).toEqual([]);
  await outcome(anna, later.gameIds[0], "opt2").click();
  await outcome(anna, later.gameIds[1]).click();
  const odds = Number(await anna.getByTestId("builder-odds").getByText(/\d/).textContent());
  // A home win makes many goals likelier, so the price is below the product.
  expect(odds).toBeLessThan(1.95 * 3);
  await stakeField(anna).fill("10");
  await placeButton(anna).click();
  await anna.getByText(`10.00 returns up to ${(odds * 10).toFixed(2)}`).waitFor();
});

test("a live match has no builder, and an accumulator with a live leg has no cash-out", async () => {
  await fillFund();
  const [live, later] = await importMatches(call, [
    matchOf("Bury", "Crewe", { startsAt: inHours(-0.2), inPlay: true, delayMs: 1_000 }),
    matchOf("Exeter", "Barnet"),
  ]);
  const anna = await suite.open(BLANK, DESKTOP);
  await register(anna);
  await anna.goto(`/matches/${live.fixtureId}`);
  for (const gameId of live.gameIds.slice(0, 2)) await outcome(anna, gameId).click();
  await press(anna, "Bet builder");
  await anna.getByText("Singles only: in-play").waitFor();
  expect(await inAllLooks(anna)).toEqual([]);

  await outcome(anna, live.gameIds[1]).click();
  await anna.getByRole("link", { name: "Matches", exact: true }).click();
  await outcome(anna, later?.gameIds[0] ?? 0).click();
  await press(anna, "Accumulator");
  await stakeField(anna).fill("1");
  await press(anna, "Place bet · 1.00");
  await anna.getByText("Accumulator placed").waitFor();
  await anna.getByRole("link", { name: "My bets" }).click();
  await anna.locator(".bet-card", { hasText: "Bury" }).getByText("Cash out unavailable").waitFor();
  expect(await inAllLooks(anna)).toEqual([]);
});

test("each-way is one tick, and shows both returns", async () => {
  await fillFund();
  const [race] = await importMatches(call, [
    matchOf("", "", {
      name: "The Mile",
      participants: ["Alpha", "Bravo", "Charlie", "Delta"],
      markets: [
        { type: "outright", pricing: { odds: [8, 3, 2, 5] } },
        { type: "outright", line: 2, pricing: { odds: [2.4, 1.6, 1.2, 2] } },
      ],
    }),
  ]);
  const anna = await suite.open(BLANK, DESKTOP);
  await register(anna);
  await anna.goto(`/matches/${race.fixtureId}`);
  await outcome(anna, race.gameIds[0]).click();
  await anna.getByLabel("Each-way").check();
  await stakeField(anna).fill("5");
  await expect.poll(() => anna.locator(".sums dd").allTextContents()).toEqual(["10.00", "12.00", "52.00"]);
  await press(anna, "Place 2 bets · 10.00");
  await anna.getByText("10.00 returns up to 52.00").waitFor();
});

test("a leg that staff void lowers the return on a page that stays open", async () => {
  await fillFund();
  const matches = await importMatches(
    call,
    ["Bath", "York"].map((side) => matchOf(side, `Old ${side}`, {}, [2, 3.5, 4])),
  );
  const anna = await suite.open(BLANK, DESKTOP);
  await register(anna);
  for (const { gameIds } of matches) await outcome(anna, gameIds[0]).click();
  await press(anna, "Accumulator");
  await stakeField(anna).fill("5");
  await placeButton(anna).click();
  await expectBalance(anna, "95.00");
  await anna.goto("/bets");
  const sum = anna.locator(".bet-sum:visible").first();
  await sum.getByText("20.00").waitFor();
  await call("POST", `/api/games/${matches[0]?.gameIds[0]}/void-bets`, { from: inHours(-1), reason: "Late" });
  await sum.getByText("10.00").waitFor();
});
