// Support answers a caller from their file alone.
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { beforeAll, expect, test } from "vitest";
import { BLANK, PASSWORD, signIn } from "./support/browser.ts";
import { importMatches, inHours, matchOf } from "./support/matches.ts";
import { expectDenied } from "./support/rest.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite({ nodes: 1 });
const { call } = suite;
const reason = "A test";

beforeAll(async () => {
  await suite.system.createAdmin("sue", "support");
  await call("POST", "/api/admin/multiples/fund", { amount: 100_000, reason });
});

async function idOf(name: string): Promise<string> {
  return (await suite.callAs(name)<{ userId: string }>("GET", "/api/balance")).userId;
}

async function fileOf(name: string) {
  const sue = await suite.open(BLANK);
  await signIn(sue, "sue", suite.system.admin.password);
  await sue.goto(`/admin/customers/${await idOf(name)}`);
  return sue;
}

async function register(username: string) {
  await call("POST", "/api/auth/register", { username, password: PASSWORD });
  return suite.callAs(username);
}

test("the file says why a bet cannot be cashed out, and what the customer's limits leave", async () => {
  await call("POST", "/api/auth/register", { username: "tom", password: PASSWORD });
  const tom = suite.callAs("tom");
  const matches = await importMatches(call, [matchOf("Ayr", "Bath"), matchOf("Cork", "Derby")]);
  const [offered, suspended] = matches.map(({ gameIds }) => gameIds[0]);
  const pool = await suite.newGame(["Red", "Blue"], "A pool", { pricing: { strategy: "tote" } });
  await tom("PUT", "/api/limits", {
    deposit: { day: 5_000 },
    stake: { day: 90_000, week: 20_000 },
    loss: {},
  });
  await tom("POST", "/api/deposits", { amount: 3_000 });
  const bet = (gameId: unknown, outcome = "opt1") =>
    tom<{ bet: { id: number } }>("POST", "/api/bets", {
      gameId,
      outcome,
      stake: 1_000,
      odds: 2,
      accept: "any",
    });
  const double = (...games: unknown[]) => {
    const legs = games.map((gameId) => ({ picks: [{ gameId, outcome: "opt1" }], odds: 1.95 }));
    return tom("POST", "/api/multiples", { stake: 200, accept: "any", legs });
  };
  for (const gameId of [offered, suspended, pool]) await bet(gameId);
  await double(offered, suspended);
  await call("POST", `/api/games/${suspended}/suspend`, {});
  const voided = await suite.newGame();
  await bet(voided);
  await call("POST", `/api/games/${voided}/void`, { reason });

  const sue = await fileOf("tom");
  await sue.getByTestId("customer-bet-1").waitFor();
  for (const line of await sue.getByTestId("customer-story").locator("summary").all()) await line.click();
  const says = (id: number, text: string | RegExp) =>
    sue.getByTestId(`customer-bet-${id}`).getByText(text).waitFor();
  await says(1, /You can cash out for \d\.\d\d now\./);
  await says(2, "is suspended or closed");
  await says(3, "Pool bets cannot be cashed out.");
  await says(4, /is back in your account\. We amended this bet on [^.]*\.$/);
  await sue.locator("details", { hasText: "M1" }).getByText("is suspended or closed").waitFor();
  await sue.getByTestId("customer-access").getByText("No confirmed address").waitFor();
  const limits = await sue.getByTestId("customer-limits").innerText();
  expect(limits).toMatch(/Deposits per day \(remaining\)\s+20\.00\s+Stakes per week \(remaining\)\s+168\.00/);
});

test("the file says how much the book takes from a customer on their picks, and why they cannot be combined", async () => {
  const una = await register("una");
  const together = { startsAt: inHours(3) };
  const [first] = await importMatches(call, [
    matchOf("Ely", "Fife", together),
    matchOf("Goole", "Hove"),
    matchOf("Ely", "Ince", together),
  ]);
  await call("PUT", `/api/admin/users/${await idOf("una")}/terms`, { stakeMax: 700, reason });
  const sue = await fileOf("una");
  const panel = sue.getByTestId("try-picks");
  const pick = async (words: string, name: string) => {
    await panel.getByLabel("Team or question").fill(words);
    await panel.getByRole("button", { name, exact: true }).last().click();
  };
  await pick("Fife", "Fife");
  await panel.getByText("up to 7.00 on this selection. That is the maximum for your account.").waitFor();
  const bet = { gameId: first.gameIds[0], outcome: "opt3", odds: 2, accept: "any" };
  await expect(una("POST", "/api/bets", { ...bet, stake: 701 })).rejects.toThrow("stake_above_cap");
  await pick("Hove", "Hove");
  await panel.getByText("You can combine these selections and stake up to 7.00 on them now.").waitFor();
  await pick("Ince", "Ince");
  await panel
    .getByText(/You cannot combine these selections\. Leg 3: An earlier leg has one of its teams/)
    .waitFor();
  await panel.getByRole("button", { name: /^Remove Ince/ }).click();
  await una("PUT", "/api/limits", { deposit: {}, stake: { day: 300 }, loss: {} });
  await panel
    .getByText("up to 3.00 on them now. That is the most you can stake within the limit you set.")
    .waitFor();
});

test("the file has the odds before a bet, the customer's own receipts, and the way to a draw", async () => {
  const val = await register("val");
  const matches = await importMatches(call, [matchOf("Kent", "Leek"), matchOf("Mold", "Neath")]);
  const [one, two] = matches.map(({ gameIds }) => gameIds[0]);
  const any = { stake: 200, accept: "any" };
  const bet = async (gameId: unknown) =>
    (await val<{ bet: { id: number } }>("POST", "/api/bets", { gameId, outcome: "opt1", odds: 1.95, ...any }))
      .bet.id;
  await call("PUT", `/api/games/${one}/prices`, { odds: [1.8, 3.6, 4.1] });
  const single = await bet(one);
  await call("PUT", `/api/games/${one}/prices`, { odds: [1.7, 3.6, 4.1] });
  const legs = [one, two].map((gameId) => ({ picks: [{ gameId, outcome: "opt1" }], odds: 1.5 }));
  const { multiple } = await val<{ multiple: { id: number } }>("POST", "/api/multiples", { ...any, legs });
  const seeds = [1, 2].map((byte) => Buffer.alloc(32, byte));
  const commitments = seeds.map((seed) => createHash("sha256").update(seed).digest("hex"));
  const draw = { commitments, revealBy: inHours(1) };
  const race = await suite.newGame(["Red", "Black"], "A race", { category: "virtual", draw });
  const drawn = await bet(race);
  await call("POST", `/api/games/${race}/close`, {});
  for (const seed of seeds) await call("POST", `/api/games/${race}/reveal`, { seed: seed.toString("hex") });
  await expectDenied(val("GET", `/api/admin/bets/${single}/receipt`), "forbidden");

  const sue = await fileOf("val");
  for (const [path, line] of [
    [`bets/${single}`, sue.getByTestId(`customer-bet-${single}`)],
    [`multiples/${multiple.id}`, sue.locator("details", { hasText: `M${multiple.id}` })],
  ] as const) {
    await line.locator("summary").click();
    await line.getByRole("button", { name: "Verify", exact: true }).click();
    await line.getByRole("status").getByText("Kent").waitFor();
    const saved = sue.waitForEvent("download");
    await line.getByRole("button", { name: /^Receipt/ }).click();
    const { receipt } = JSON.parse(await readFile(await (await saved).path(), "utf8"));
    const own = await val<{ leaf: string }>("GET", `/api/${path}/receipt`);
    expect(receipt.leaf).toBe(own.leaf);
  }
  await expect
    .poll(() => sue.getByTestId("bet-times").innerText())
    .toMatch(/Previous odds\s+1\.95 on [^;]*; 1\.80 on [^;]*\nPotential returns/);
  await sue.getByTestId(`customer-bet-${drawn}`).locator("summary").click();
  await sue.getByRole("link", { name: "Verify the draw" }).click();
  await expect.poll(() => sue.getByTestId("draw-verdict").getAttribute("data-tone")).toBe("good");
});

test("the file counts failed logins since the last good one", async () => {
  await register("wyn");
  const sue = await fileOf("wyn");
  const logIn = (password: string) => call("POST", "/api/auth/login", { username: "wyn", password });
  const access = async () => {
    await sue.reload();
    await sue.getByText("Failed attempts since then").waitFor();
    return await sue.getByTestId("customer-access").innerText();
  };
  for (const wrong of ["one", "two"]) await expectDenied(logIn(wrong), "invalid_credentials");
  await expect.poll(access).toMatch(/Last sign-in.*Failed attempts since then\s+2, most recently on/s);
  await logIn(PASSWORD);
  await expect.poll(access).toMatch(/Failed attempts since then\s+None/);
});
