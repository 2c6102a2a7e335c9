// @module-tag journey
// The page against the real system, three nodes and all, as people use it.
import { describe, expect, test } from "vitest";
import { expectBalance } from "./support/balance.ts";
import {
  BLANK,
  bet,
  oddsOf,
  placeButton,
  openTicker,
  register,
  stakeField,
  untilConnection,
} from "./support/browser.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite();
const { open, newGame } = suite;

describe("two bettors and an admin", () => {
  test("see a game appear, odds move, the bet settle and the balances change, without a reload", async () => {
    const [anna, bert] = await Promise.all([open(BLANK), open(BLANK)]);
    await Promise.all([register(anna), register(bert)]);
    await untilConnection(anna, "live");
    const gameId = await newGame();
    await Promise.all([
      anna.getByTestId(`game-${gameId}`).waitFor(),
      bert.getByTestId(`game-${gameId}`).waitFor(),
    ]);

    const before = await oddsOf(bert, gameId, "opt1");
    await bet(anna, gameId, "opt1", "20");
    await anna.getByText(/Bet #\d+ placed/).waitFor();
    await expectBalance(anna, "80.00");
    await expect.poll(() => oddsOf(bert, gameId, "opt1")).toBeLessThan(before);
    // The movement is shown as text too, not only by colour.
    await expect.poll(() => bert.getByTestId(`outcome-${gameId}-opt1`).textContent()).toContain("down");
    await expect.poll(() => bert.getByTestId(`outcome-${gameId}-opt2`).textContent()).toContain("up");

    await bet(bert, gameId, "opt2", "10");
    await bert.getByText(/Bet #\d+ placed/).waitFor();
    const entry = bert.getByTestId(`slip-${gameId}:opt2`);
    const promised = /returns ([\d.,]+)/.exec((await entry.textContent()) ?? "")?.[1] ?? "";

    await suite.admin.goto(`/admin/games/${gameId}`);
    await suite.admin.getByRole("button", { name: "Close betting" }).click();
    await suite.admin.getByRole("dialog").getByRole("button", { name: "Close betting" }).click();
    await suite.admin.getByRole("button", { name: "Settle" }).click();
    await suite.admin.getByRole("dialog").getByLabel("Draw").check();
    await expect.poll(() => suite.admin.getByTestId("settle-preview").textContent()).toContain(promised);
    // A notice stays for six seconds, so the wait for it begins before the press.
    await Promise.all([
      anna.getByText(/^Lost: .* \(Match \d+\)/).waitFor(),
      bert.getByText(/^Won: Draw \(Match \d+\)/).waitFor(),
      suite.admin.getByRole("button", { name: "Settle now" }).click(),
    ]);

    const expected = (90 + Number(promised)).toFixed(2);
    await expectBalance(bert, expected);
    await expectBalance(anna, "80.00");
    await bert.getByRole("link", { name: "My bets" }).click();
    await expect.poll(() => bert.getByTestId("bets").textContent()).toContain("Won");
  });

  test("a moved price needs explicit acceptance, and the bet gets the accepted odds", async () => {
    const [anna, bert] = await Promise.all([open(BLANK), open(BLANK)]);
    await Promise.all([register(anna), register(bert)]);
    const gameId = await newGame();
    await anna.getByTestId(`outcome-${gameId}-opt1`).click();
    const entry = anna.getByTestId(`slip-${gameId}:opt1`);
    await stakeField(anna).fill("5");
    await anna.getByLabel("Accept small odds changes").uncheck();
    await stakeField(anna).focus();

    await bet(bert, gameId, "opt1", "60");
    await bert.getByText(/Bet #\d+ placed/).waitFor();
    await placeButton(anna).getByText("Accept").waitFor();
    expect(await stakeField(anna).evaluate((field) => field === document.activeElement)).toBe(true);

    const agreed = await oddsOf(anna, gameId, "opt1");
    expect(await placeButton(anna).textContent()).toBe(`Accept ${agreed.toFixed(2)} and place bet`);
    await placeButton(anna).click();
    await entry.getByText(/placed/).waitFor();
    expect(await entry.textContent()).toContain(`5.00 at ${agreed.toFixed(2)}`);
  });

  test("a suspended game loses its prices for everyone at once, and comes back", async () => {
    const guest = await open();
    const gameId = await newGame();
    const card = guest.getByTestId(`game-${gameId}`);
    await card.waitFor();
    await suite.admin.goto(`/admin/games/${gameId}`);
    await suite.admin.getByRole("button", { name: "Suspend" }).click();
    await suite.admin.getByLabel("Reason").fill("goal");
    await suite.admin.getByRole("dialog").getByRole("button", { name: "Suspend" }).click();
    await card.getByText("Suspended: goal").waitFor();
    expect(await card.getByRole("button").count()).toBe(0);
    await suite.admin.getByRole("button", { name: "Resume" }).click();
    await suite.admin.getByRole("dialog").getByRole("button", { name: "Resume" }).click();
    await expect.poll(() => guest.getByTestId(`outcome-${gameId}-opt1`).isEnabled()).toBe(true);
  });
});

test("a wrong result is corrected, and a void game returns the stakes", async () => {
  const anna = await open(BLANK);
  await register(anna);
  const settled = await newGame(["Yes", "No"]);
  await bet(anna, settled, "opt1", "10");
  await anna.getByText(/Bet #\d+ placed/).waitFor();
  const returns = /returns ([\d.]+)/.exec(
    (await anna.getByTestId(`slip-${settled}:opt1`).textContent()) ?? "",
  )?.[1];
  await suite.admin.goto(`/admin/games/${settled}`);
  const act = async (action: string, inDialog: () => Promise<void>): Promise<void> => {
    await suite.admin.getByRole("button", { name: action, exact: true }).click();
    await inDialog();
    await suite.admin.getByRole("dialog").waitFor({ state: "detached" });
  };
  const dialog = suite.admin.getByRole("dialog");
  await act("Close betting", () => dialog.getByRole("button", { name: "Close betting" }).click());
  await act("Settle", async () => {
    await dialog.getByLabel("No").check();
    await Promise.all([
      anna.getByText(/^Lost: .* \(Match \d+\)/).waitFor(),
      dialog.getByRole("button", { name: "Settle now" }).click(),
    ]);
  });
  await act("Correct the result", async () => {
    await dialog.getByLabel("Yes").check();
    await dialog.getByLabel("Reason").fill("typing error");
    await Promise.all([
      anna.getByText(/^We made a correction\. Won: Yes/).waitFor(),
      dialog.getByRole("button", { name: "Settle now" }).click(),
    ]);
  });
  const balanceAfter = (90 + Number(returns)).toFixed(2);
  await expectBalance(anna, balanceAfter);

  const voided = await newGame(["Yes", "No"]);
  await bet(anna, voided, "opt2", "20");
  await anna
    .getByText(/Bet #\d+ placed/)
    .last()
    .waitFor();
  await suite.admin.goto(`/admin/games/${voided}`);
  await act("Void", async () => {
    await dialog.getByLabel("Reason").fill("abandoned");
    await Promise.all([
      anna.getByText(/^Void: No \(Match \d+\)\. 20\.00 returned/).waitFor(),
      dialog.getByRole("button", { name: "Void" }).click(),
    ]);
  });
  await expectBalance(anna, balanceAfter);
  await suite.admin.goto("/admin/audit");
  await expect.poll(() => suite.admin.getByTestId("audit").textContent()).toContain("typing error");
});

test("a virtual game's result is animated for viewers, static for latecomers, and names the winner", async () => {
  const watcher = await open();
  const gameId = await newGame(["Alpha", "Bravo", "Charlie"], "Derby", { category: "virtual" });
  await watcher.goto(`/games/${gameId}`);
  const show = watcher.getByTestId("virtual-show");
  await show.getByText("The draw takes place after betting closes.").waitFor();
  await suite.admin.goto(`/admin/games/${gameId}`);
  await suite.admin.getByRole("button", { name: "Close betting" }).click();
  await suite.admin.getByRole("dialog").getByRole("button", { name: "Close betting" }).click();
  await suite.admin.getByRole("button", { name: "Settle" }).click();
  await suite.admin.getByRole("dialog").getByLabel("Bravo").check();
  const [whileRunning] = await Promise.all([
    show.and(watcher.locator("[data-reveal=running]")).textContent(),
    suite.admin.getByRole("button", { name: "Settle now" }).click(),
  ]);
  expect(whileRunning).not.toContain("Winner: Bravo");
  await show.getByText("Winner: Bravo").waitFor();
  const later = await open(`/games/${gameId}`);
  await later.getByTestId("virtual-show").getByText("Winner: Bravo").waitFor();
  expect(await later.getByTestId("virtual-show").getAttribute("data-reveal")).toBe("done");

  // Nobody wins a dead heat or a push alone, and there is no race to show.
  const resettle = async (pick: () => Promise<void>): Promise<void> => {
    await suite.admin.getByRole("button", { name: "Correct the result" }).click();
    await pick();
    await suite.admin.getByRole("dialog").getByLabel("Reason").fill("photo finish");
    await suite.admin.getByRole("button", { name: "Settle now" }).click();
    await suite.admin.getByRole("dialog").waitFor({ state: "detached" });
  };
  const dialog = suite.admin.getByRole("dialog");
  await show.getByRole("button", { name: "Watch again" }).click();
  await expect.poll(() => show.getAttribute("data-reveal")).toBe("running");
  await resettle(async () => {
    await dialog.getByRole("button", { name: "Dead heat" }).click();
    await dialog.getByLabel("Alpha").check();
    await dialog.getByLabel("Charlie").check();
  });
  await show.getByText("Dead heat between Alpha and Charlie.").waitFor();
  await resettle(() => dialog.getByRole("button", { name: "Push" }).click());
  await show.getByText("Push: all stakes refunded.").waitFor();
  expect(await show.getAttribute("data-reveal")).toBe("done");
});

test("an admin sees stakes come in, and what a bet would mean before it is made", async () => {
  const anna = await open(BLANK);
  await register(anna);
  const gameId = await newGame(["Yes", "No"]);
  await openTicker(suite.admin);
  await suite.admin.getByTestId("ticker").waitFor();
  await bet(anna, gameId, "opt1", "20");
  await anna.getByText(/Bet #\d+ placed/).waitFor();
  const ticker = suite.admin.getByTestId("ticker");
  await expect.poll(() => ticker.textContent()).toMatch(/Yes20\.00 at [\d.]+Match/);
  await ticker.getByRole("textbox", { name: "Min stake" }).fill("20.01");
  await bet(anna, gameId, "opt2", "25");
  await expect.poll(() => ticker.textContent()).toMatch(/No25\.00 at/);
  await expect.poll(() => ticker.textContent()).not.toContain("Yes20.00");
  await suite.admin.goto(`/admin/games/${gameId}`);
  const whatIf = suite.admin.getByTestId("what-if");
  await whatIf.getByLabel("Stake").fill("10");
  const promised = /Potential payout: ([\d.]+)\./.exec(
    (await whatIf.getByRole("status").textContent()) ?? "",
  )?.[1];
  await bet(anna, gameId, "opt1", "10");
  await expect
    .poll(() => anna.getByTestId(`slip-${gameId}:opt1`).textContent())
    .toContain(`returns ${promised}`);
});

test("a guest sees games and odds live, and is asked to sign in to bet", async () => {
  const [guest, anna] = await Promise.all([open(), open()]);
  await register(anna);
  const gameId = await newGame();
  const before = await oddsOf(guest, gameId, "opt2");
  await bet(anna, gameId, "opt2", "30");
  await expect.poll(() => oddsOf(guest, gameId, "opt2")).toBeLessThan(before);
  await guest.getByTestId(`outcome-${gameId}-opt2`).click();
  await guest.getByTestId("slip").getByRole("link", { name: "Sign in or join to bet" }).waitFor();
});

test("labels are text, whatever they look like", async () => {
  const guest = await open();
  const gameId = await newGame(["<script>alert(2)</script>", "<b>bold</b>"], "<img src=x onerror=alert(1)>");
  const card = guest.getByTestId(`game-${gameId}`);
  await expect.poll(() => card.textContent()).toContain("<img src=x onerror=alert(1)>");
  expect(await card.locator("img, script, b").count()).toBe(0);
  await guest.goto(`/games/${gameId}`);
  await expect
    .poll(() => guest.getByRole("heading", { level: 1 }).textContent())
    .toBe("<img src=x onerror=alert(1)>");
});

test("a bet that is in flight while the leader is killed gets through without a reload, once", async () => {
  const [anna, watcher] = await Promise.all([open(), open("/cluster")]);
  await register(anna);
  const gameId = await newGame();
  await anna.getByTestId(`outcome-${gameId}-opt1`).click();
  const entry = anna.getByTestId(`slip-${gameId}:opt1`);
  await stakeField(anna).fill("7");
  await watcher.getByTestId("node-node1").waitFor();
  await Promise.all([suite.system.cluster("kill", "leader"), placeButton(anna).click()]);
  await entry.getByText(/placed/).waitFor();
  await expectBalance(anna, "93.00");
  await untilConnection(anna, "live");
  await anna.goto("/bets");
  await expect.poll(() => anna.getByTestId("bets").locator(".bet-card").count()).toBe(1);

  // The cluster page shows the lost node and the new leader without a reload.
  await expect.poll(() => watcher.getByText("Unreachable").count()).toBe(1);
  await expect
    .poll(() => watcher.locator("li.node:not(.down)").getByText("leader", { exact: true }).count())
    .toBe(1);
});
