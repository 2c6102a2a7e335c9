// What an admin watches and changes in the console, against the real system.
import type { Game } from "@quorumbook/client";
import { assertNo } from "@quorumbook/test-support";
import type { Page, Route } from "playwright-core";
import { expect, test } from "vitest";
import { expectBalance } from "./support/balance.ts";
import { depositThousand, bet, createGame, openTicker, register, signIn } from "./support/browser.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite({ nodes: 1 });
const { open, newGame } = suite;

/** Bets on the game's own page. @returns the number of the bet */
async function place(page: Page, gameId: number, outcome: string, stake: string): Promise<number> {
  await page.goto(`/games/${gameId}`);
  await page.getByTestId("balance").getByText(/\d/).waitFor();
  await bet(page, gameId, outcome, stake);
  const placed = await page
    .getByTestId(`slip-${gameId}:${outcome}`)
    .getByText(/Bet #\d+ placed/)
    .textContent();
  return Number(/Bet #(\d+)/.exec(placed ?? "")?.[1]);
}

/** Stakes the cap of the second outcome. Without the earlier bets, the game then costs more than its margin. */
async function betTheCap(page: Page, gameId: number): Promise<void> {
  const { outcomes } = await suite.call<Game>("GET", `/api/games/${gameId}?consistency=linearizable`);
  await place(page, gameId, "opt2", ((outcomes[1]?.cap ?? 0) / 100).toFixed(2));
}

test("the ticker shows each bet, filters by customer and stake, and voids a bet", async () => {
  const [anna, bert] = await Promise.all([open(), open()]);
  const [, bertName] = await Promise.all([register(anna), register(bert)]);
  const gameId = await newGame(["Yes", "No"]);
  const { admin } = suite;
  const ticker = admin.getByTestId("ticker");
  const lines = ticker.locator("li");
  await openTicker(admin);
  await ticker.getByText("New bets will appear here.").waitFor();

  await place(anna, gameId, "opt1", "4");
  await ticker.getByText("4.00").waitFor();
  await ticker.getByLabel("Min stake").fill("5");
  await place(bert, gameId, "opt2", "3");
  await place(anna, gameId, "opt2", "6");
  await ticker.getByText("6.00").waitFor();
  expect(await lines.count()).toBe(1);

  await ticker.getByLabel("Min stake").fill("");
  await ticker.getByLabel("Customer").fill("nobody-at-all");
  await ticker.getByLabel("Customer").press("Enter");
  await ticker.getByText("No account found for nobody-at-all.").waitFor();
  await ticker.getByLabel("Customer").fill(bertName.toUpperCase());
  await ticker.getByLabel("Customer").press("Enter");
  await expect.poll(() => ticker.getByText("No account found").count()).toBe(0);
  await place(anna, gameId, "opt1", "7");
  await place(bert, gameId, "opt2", "8");
  await ticker.getByText("8.00").waitFor();
  // The customer's earlier bet is listed too.
  await expect.poll(() => lines.locator(".number b").allTextContents()).toEqual(["8.00", "3.00"]);

  // The list does not move while the pointer is on it.
  await ticker
    .getByRole("button", { name: /^Void: Bet/ })
    .first()
    .hover();
  await place(bert, gameId, "opt1", "9");
  await ticker.getByText("1 new bet. Updates are paused while you hover over the list.").waitFor();
  expect(await lines.count()).toBe(2);
  await ticker
    .getByRole("button", { name: /^Void: Bet/ })
    .first()
    .click();
  const dialog = admin.getByRole("dialog");
  for (const fact of ["Stake8.00", "OutcomeNo", "MarketMatch 1", bertName]) {
    await expect.poll(() => dialog.getByTestId("void-bet-facts").textContent()).toContain(fact);
  }
  await dialog.getByLabel("Reason").fill("a typing error of ours");
  await Promise.all([
    bert.getByText(/Void: .* 8\.00 returned/).waitFor(),
    dialog.getByRole("button", { name: "Void this bet" }).click(),
  ]);
  await expect.poll(() => ticker.locator("li", { hasText: "8.00" }).getAttribute("class")).toContain("void");
  await expectBalance(bert, "88.00");
  await admin.getByRole("heading", { name: "Desk", exact: true }).click();
  await expect.poll(() => lines.count()).toBe(3);
  await admin.goto("/admin/audit");
  await expect.poll(() => admin.getByTestId("audit").textContent()).toContain("a typing error of ours");
});

test("a single bet is found on its game's page or by its number, and voided", async () => {
  const anna = await open();
  const name = await register(anna);
  const { admin } = suite;
  const gameId = await createGame(admin, "Snow in May", ["Yes", "No"]);
  const id = await place(anna, gameId, "opt1", "50");
  await place(anna, gameId, "opt2", "40");
  await admin.getByTestId("admin-games").getByRole("link", { name: "Snow in May" }).click();
  await admin
    .getByTestId("game-bets")
    .getByRole("link", { name: `Bet ${id}` })
    .click();
  await admin.getByRole("button", { name: "Void or correct" }).click();
  const dialog = admin.getByRole("dialog");
  await dialog.getByLabel("Reason").fill("price error");
  await dialog.getByRole("button", { name: "Void this bet" }).click();
  await anna.getByText(/Void: .* 50\.00 returned/).waitFor();
  await admin.getByText("We voided this bet.").waitFor();
  expect(await admin.getByRole("button", { name: "Void or correct" }).count()).toBe(0);
  await admin.getByLabel("Find anything").fill("99999999");
  await admin.getByText("Nothing matches “99999999”.").waitFor();
  await admin.goto("/admin/audit");
  await admin
    .getByRole("row", { name: "Voided a bet" })
    .getByText(`Bet ${id} · ${name} · Snow in May`)
    .waitFor();
});

test("a bet that covers another is voided only once the admin says that the margin may be exceeded", async () => {
  const anna = await open();
  await register(anna);
  const { admin } = suite;
  await depositThousand(anna);
  const gameId = await newGame(["Swift", "Thunder", "Comet"]);
  await openTicker(admin);
  const id = await place(anna, gameId, "opt1", "200");
  await betTheCap(anna, gameId);

  const dialog = admin.getByRole("dialog");
  const confirm = dialog.getByRole("button", { name: "Void this bet" });
  await admin.getByRole("button", { name: `Void: Bet ${id}`, exact: true }).click();
  await dialog.getByLabel("Reason").fill("placed after the start");
  await confirm.click();
  await dialog.getByText(/liability on this market would exceed its reserve/).waitFor();
  const force = dialog.getByLabel(/Proceed anyway/);
  expect(await confirm.isDisabled()).toBe(true);
  // Nothing has happened yet, and clearing the tick disables the button again.
  await force.check();
  await force.uncheck();
  expect(await confirm.isDisabled()).toBe(true);
  expect(await anna.getByText(/Void: /).count()).toBe(0);
  await force.check();
  await Promise.all([anna.getByText(/Void: .* 200\.00 returned/).waitFor(), confirm.click()]);
  await dialog.waitFor({ state: "detached" });
  await expect.poll(() => admin.getByTestId(`ticker-${id}`).getAttribute("class")).toBe("void");
  await admin.goto(`/admin/games/${gameId}`);
  // What was forced is on the page: the worst case is beyond the margin of 500.
  await expect
    .poll(async () =>
      Number(
        (
          await admin.locator(".figures", { hasText: "Worst case" }).locator("dd").nth(1).textContent()
        )?.replaceAll(",", ""),
      ),
    )
    .toBeGreaterThan(500);
  await admin.goto("/admin/audit");
  await expect.poll(() => admin.getByTestId("audit").textContent()).toContain("placed after the start");
});

test("the ticker offers no void for withdrawn, sold or settled bets", async () => {
  const [anna, deputy] = await Promise.all([open(), open()]);
  await Promise.all([
    register(anna),
    signIn(deputy, suite.system.admin.username, suite.system.admin.password),
  ]);
  const { admin } = suite;
  const gameId = await newGame(["Swift", "Thunder", "Comet"]);
  await openTicker(admin);
  const ids: number[] = [];
  for (const [outcome, stake] of [
    ["opt1", "10"],
    ["opt2", "11"],
    ["opt3", "12"],
  ] as const) {
    ids.push(await place(anna, gameId, outcome, stake));
  }
  const [withdrawn, sold, left] = ids.map((id) => admin.getByTestId(`ticker-${id}`));
  const offers = () =>
    admin
      .getByTestId("ticker")
      .getByRole("button", { name: new RegExp(`^Void: Bet (${ids.join("|")})$`) })
      .count();
  await expect.poll(offers).toBe(3);

  await anna.goto("/bets");
  await anna
    .getByTestId(`cash-out-${ids[1] ?? 0}`)
    .getByRole("button", { name: "Cash out" })
    .click();
  await anna.getByRole("button", { name: /^Confirm/ }).click();
  await expect.poll(() => sold?.textContent()).toContain("Cashed out");
  expect(await offers()).toBe(2);

  const dialog = deputy.getByRole("dialog");
  await deputy.goto(`/admin/games/${gameId}`);
  await deputy.getByRole("button", { name: "Withdraw an outcome" }).click();
  await dialog.locator("[name=outcome]").selectOption("Swift");
  await dialog.getByLabel("Reason").fill("lame");
  await dialog.getByRole("button", { name: "Withdraw this outcome" }).click();
  await dialog.waitFor({ state: "detached" });
  await expect.poll(() => withdrawn?.getAttribute("class")).toBe("void");
  expect(await offers()).toBe(1);
  // The bettor reads why.
  await anna
    .getByTestId(`bet-${ids[0] ?? 0}`)
    .getByText("Swift was withdrawn: stake refunded.")
    .waitFor();

  await deputy.getByRole("button", { name: "Close betting" }).click();
  await dialog.getByRole("button", { name: "Close betting" }).click();
  await dialog.waitFor({ state: "detached" });
  await anna
    .getByTestId(`bet-${ids[2] ?? 0}`)
    .getByText("Awaiting result")
    .waitFor();
  await deputy.getByRole("button", { name: "Settle", exact: true }).click();
  await dialog.getByLabel("Thunder").check();
  await dialog.getByRole("button", { name: "Settle now" }).click();
  await expect.poll(() => left?.textContent()).toContain("Settled");
  expect(await offers()).toBe(0);
  await anna
    .getByTestId(`bet-${ids[2] ?? 0}`)
    .getByText("Result: Thunder")
    .waitFor();
});

test("after a dialog the focus returns to its button, or to the one that replaced it", async () => {
  const { admin } = suite;
  const gameId = await newGame(["Yes", "No"]);
  await admin.goto(`/admin/games/${gameId}`);
  const focused = () => admin.evaluate(() => document.activeElement?.textContent);
  const dialog = admin.getByRole("dialog");
  await admin.getByRole("button", { name: "Void", exact: true }).first().focus();
  await admin.keyboard.press("Enter");
  await dialog.getByRole("button", { name: "Cancel" }).press("Enter");
  await expect.poll(focused).toBe("Void");
  await admin.keyboard.press("Enter");
  await dialog.waitFor();
  await admin.keyboard.press("Escape");
  await dialog.waitFor({ state: "detached" });
  await expect.poll(focused).toBe("Void");
  // Resume replaces Suspend, and gets its focus.
  await admin.getByRole("button", { name: "Suspend" }).press("Enter");
  await dialog.getByRole("button", { name: "Suspend" }).press("Enter");
  await dialog.waitFor({ state: "detached" });
  await expect.poll(focused).toBe("Resume");
  // A busy button keeps the focus, and sends once.
  await admin.getByRole("button", { name: "Close betting" }).click();
  await dialog.getByRole("button", { name: "Close betting" }).click();
  await dialog.waitFor({ state: "detached" });
  await admin.getByRole("button", { name: "Settle", exact: true }).click();
  const confirm = dialog.getByRole("button", { name: "Settle now" });
  const [previewed, settled] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  await dialog.getByLabel("Yes").check();
  await dialog.getByTestId("settle-preview").getByText("Yes").waitFor();
  // The preview of one result never stands for another.
  await admin.route(`**/${gameId}/settle/preview`, (route) => previewed.promise.then(() => route.fallback()));
  await dialog.getByLabel("No", { exact: true }).check();
  expect(await dialog.getByTestId("settle-preview").count()).toBe(0);
  expect(await confirm.isDisabled()).toBe(true);
  previewed.resolve();
  await dialog.getByTestId("settle-preview").getByText("No", { exact: true }).waitFor();

  const keys = new Set<string | undefined>();
  await admin.route(`**/${gameId}/settle`, (route) => {
    keys.add(route.request().headers()["idempotency-key"]);
    return settled.promise.then(() => route.fallback());
  });
  await confirm.press("Enter");
  await expect.poll(() => confirm.getAttribute("aria-disabled")).toBe("true");
  await admin.keyboard.press("Enter");
  expect(await focused()).toBe("Settle now");
  settled.resolve();
  await expect.poll(focused).toBe("Correct the result");
  assertNo("lost or doubled write", () => expect(keys.size).toBe(1));
});

test("a failed request keeps the old figures and is repeated", async () => {
  const anna = await open();
  await register(anna);
  const { admin } = suite;
  const gameId = await newGame(["Yes", "No"]);
  await admin.goto(`/admin/games/${gameId}`);
  const table = admin.getByTestId("exposure");
  await table.waitFor();
  const problem = JSON.stringify({ code: "internal", status: 500, detail: "The disk is full." });
  const fail = (route: Route) =>
    route.fulfill({ status: 500, contentType: "application/problem+json", body: problem });
  await admin.route("**/api/admin/**", fail);
  await place(anna, gameId, "opt1", "4");
  await admin.getByText("The disk is full.").first().waitFor();
  expect(await table.isVisible()).toBe(true);
  await admin.unroute("**/api/admin/**", fail);
  // Nothing else moves the game meanwhile.
  await expect.poll(() => admin.getByText("The disk is full.").count()).toBe(0);
  await expect.poll(() => table.textContent()).toContain("4.00");

  await admin.route("**/api/admin/book", fail);
  await admin.goto("/admin/house");
  const house = admin.getByTestId("book").locator("dd").first();
  await expect.poll(() => house.textContent()).toBe("…");
  await place(anna, gameId, "opt2", "5");
  await expect.poll(() => house.textContent()).toMatch(/\d/);
  await admin.unroute("**/api/admin/book", fail);
});

test("what if: a bet, a void and other terms are worked out before anything is done", async () => {
  const anna = await open();
  await register(anna);
  const { admin } = suite;
  const gameId = await newGame(["Yes", "No"]);
  await place(anna, gameId, "opt1", "20");
  const taken = Number(
    /at ([\d.]+) returns/.exec((await anna.getByTestId(`slip-${gameId}:opt1`).textContent()) ?? "")?.[1],
  );
  await admin.goto(`/admin/games/${gameId}`);
  await admin.getByTestId("exposure").waitFor();
  await admin.locator(".chart canvas").first().waitFor();
  const whatIf = admin.getByTestId("what-if");
  const rows = async () => await whatIf.locator("tbody tr").allTextContents();

  await whatIf.getByLabel("Stake").fill("10");
  await whatIf.getByText(/Potential payout:/).waitFor();
  await whatIf.getByLabel("Stake").fill("99999");
  await whatIf.getByText("This bet would currently be rejected.").waitFor();

  await whatIf.getByLabel("Change").selectOption("voidBet");
  await whatIf.getByLabel("Stake").fill("20");
  await whatIf.getByLabel("Odds taken").fill(String(taken));
  await expect.poll(async () => (await rows()).map((row) => row.includes("0.00"))).toEqual([true, true]);
  await whatIf.getByText("The worst case would be 0.00").waitFor();

  await whatIf.getByLabel("Change").selectOption("margin");
  await whatIf.getByRole("textbox", { name: "Reserve" }).fill("1");
  await whatIf
    .getByText(/more than the reserve allows|against a reserve of 1\.00/)
    .first()
    .waitFor();
  await whatIf.getByLabel("Change").selectOption("commission");
  await whatIf.getByRole("textbox", { name: "Commission %" }).fill("50");
  await expect.poll(async () => (await rows()).length).toBe(2);
  await whatIf.getByLabel("Change").selectOption("voidGame");
  await whatIf.getByText("The worst case would be 0.00").waitFor();

  // The ladder has the game, and follows what is bet.
  await admin.goto("/admin/house");
  const ladder = admin.getByTestId("ladder");
  await ladder.locator("canvas").waitFor();
  await ladder.getByText("View as table").click();
  await ladder
    .getByRole("link", { name: /^Match/ })
    .first()
    .waitFor();
  await ladder.getByText(/of its bankroll/).waitFor();
});

test("an outcome is withdrawn: refused first for the margin, then forced, and everybody sees it at once", async () => {
  const [anna, guest] = await Promise.all([open(), open()]);
  await register(anna);
  const { admin } = suite;
  await depositThousand(anna);
  const gameId = await newGame(["Swift", "Thunder", "Comet"]);
  await guest.goto(`/games/${gameId}`);
  await place(anna, gameId, "opt1", "200");
  await betTheCap(anna, gameId);

  await admin.goto(`/admin/games/${gameId}`);
  const withdraw = admin.getByRole("button", { name: "Withdraw an outcome" });
  const dialog = admin.getByRole("dialog");
  await withdraw.click();
  await dialog.locator("[name=outcome]").selectOption("Swift");
  await dialog.getByLabel("Reason").fill("lame this morning");
  const confirm = dialog.getByRole("button", { name: "Withdraw this outcome" });
  await confirm.click();
  await dialog.getByText(/liability on this market would exceed its reserve/).waitFor();
  expect(await confirm.isDisabled()).toBe(true);
  await dialog.getByLabel(/Proceed anyway/).check();
  await Promise.all([anna.getByText(/Void: .* 200\.00 returned/).waitFor(), confirm.click()]);
  await dialog.waitFor({ state: "detached" });

  for (const page of [anna, guest]) {
    const outcome = page.getByTestId(`outcome-${gameId}-opt1`);
    await expect.poll(() => outcome.locator(".odds").textContent()).toBe("Withdrawn");
    expect(await outcome.isDisabled()).toBe(true);
  }
  await guest.getByTestId(`outcome-${gameId}-opt3`).click();
  await guest.reload();
  await guest.getByTestId(`outcome-${gameId}-opt1`).getByText("Withdrawn").waitFor();
  // The last two outcomes cannot be withdrawn.
  await expect.poll(() => withdraw.count()).toBe(0);
  await expect.poll(() => admin.getByTestId("exposure").textContent()).toContain("Swift Withdrawn");

  await admin.getByRole("button", { name: "Close betting" }).click();
  await dialog.getByRole("button", { name: "Close betting" }).click();
  await dialog.waitFor({ state: "detached" });
  await admin.getByRole("button", { name: "Settle", exact: true }).click();
  await dialog.getByLabel("Thunder").waitFor();
  expect(await dialog.getByLabel("Swift").count()).toBe(0);
  await dialog.getByRole("button", { name: "Cancel" }).click();
  await admin.goto("/admin/audit");
  await expect.poll(() => admin.getByTestId("audit").textContent()).toContain("Withdrew an outcome");
});

test("everybody sees the reason of a suspension, the winners of a dead heat, and a push", async () => {
  const [anna, guest] = await Promise.all([open(), open()]);
  await register(anna);
  const { admin } = suite;
  const gameId = await newGame(["Home", "Draw", "Away"]);
  await place(anna, gameId, "opt1", "10");
  const slip = anna.getByTestId(`slip-${gameId}:opt1`);
  await slip.getByText(/Bet #\d+ placed/).waitFor();
  const returns = Number(/returns ([\d.]+)/.exec((await slip.textContent()) ?? "")?.[1]);
  await guest.goto(`/games/${gameId}`);
  await admin.goto(`/admin/games/${gameId}`);
  const dialog = admin.getByRole("dialog");
  const act = async (action: string, inDialog: () => Promise<void>): Promise<void> => {
    await admin.getByRole("button", { name: action, exact: true }).first().click();
    await inDialog();
    await dialog.waitFor({ state: "detached" });
  };
  await act("Suspend", async () => {
    await dialog.getByLabel("Reason").fill("<b>goal</b> under review");
    await dialog.getByRole("button", { name: "Suspend" }).click();
  });
  await guest.getByText("Suspended: <b>goal</b> under review").waitFor();
  await act("Close betting", () => dialog.getByRole("button", { name: "Close betting" }).click());
  await expect.poll(() => guest.getByText("Suspended").count()).toBe(0);

  await act("Settle", async () => {
    await dialog.getByRole("button", { name: "Dead heat" }).click();
    await dialog.getByLabel("Home").check();
    expect(await dialog.getByRole("button", { name: "Settle now" }).isDisabled()).toBe(true);
    await dialog.getByLabel("Draw").check();
    await dialog.getByTestId("settle-preview").waitFor();
    await dialog.getByRole("button", { name: "Settle now" }).click();
  });
  await expect.poll(() => guest.getByText("✓ Dead heat").count()).toBe(2);
  const half = (90 + Math.floor((returns * 100) / 2) / 100).toFixed(2);
  await expectBalance(anna, half);

  await act("Correct the result", async () => {
    await dialog.getByRole("button", { name: "Push" }).click();
    await dialog.getByTestId("settle-preview").getByText("Stakes refunded").waitFor();
    await dialog.getByLabel("Reason").fill("race annulled");
    await dialog.getByRole("button", { name: "Settle now" }).click();
  });
  await guest.getByText("Push: all stakes refunded.").waitFor();
  await expect.poll(() => guest.getByText("✓ Dead heat").count()).toBe(0);
  await expectBalance(anna, "100.00");
});
