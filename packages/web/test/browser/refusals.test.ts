// What the page offers in place of a refusal, and what staff see of refusals and odd scores.
import { expect, test } from "vitest";
import { BLANK, PHONE, register } from "./support/browser.ts";
import { inHours } from "./support/matches.ts";
import { startSuite, step } from "./support/suite.ts";

const suite = startSuite({ nodes: 1 });
const { call } = suite;

test("a customer gets the largest stake in play, and staff confirm the score of that match", async () => {
  const [anna, desk] = [await suite.open(BLANK, PHONE), suite.admin];
  await call("PUT", "/api/admin/rules", { risk: { matchMax: 2_000 }, reason: "A small house" });
  const fixture = {
    ref: "net",
    sport: "volleyball",
    competition: "League",
    participants: ["Hill", "Vale"],
    startsAt: inHours(-1),
    inPlay: true,
    delayMs: 2_000,
    markets: [{ type: "winner", pricing: { odds: [2, 1.8] } }],
  };
  const { items } = await call<{ items: { fixtureId: number; gameIds: number[] }[] }>(
    "POST",
    "/api/fixtures",
    { fixtures: [fixture] },
  );
  const {
    fixtureId,
    gameIds: [gameId],
  } = items[0]!;
  const name = await register(anna);
  const home = anna.getByTestId(`outcome-${gameId}-opt1`);

  await step("the slip names the wait, and one press lowers a stake that is too high", async () => {
    await anna.goto(`/matches/${fixtureId}`);
    await home.press("Enter");
    await anna.getByTestId("wait").getByText("In-play delay: 2s").waitFor();
    await anna.getByLabel("Stake", { exact: true }).fill("50");
    await anna.getByRole("button", { name: /Reduce to .*20\.00/ }).click();
    await anna.getByTestId("place").getByRole("button").click();
    await anna.getByText(/Bet #\d+ placed/).waitFor();
  });

  await step("the side on which the match is full shows no price", async () => {
    await expect.poll(() => home.isDisabled()).toBe(true);
    expect(await home.textContent()).not.toContain("2.00");
    expect(await anna.getByTestId(`outcome-${gameId}-opt2`).isEnabled()).toBe(true);
  });

  await step("the reports name a refusal", async () => {
    const bet = { gameId, outcome: "opt1", stake: 100, odds: 2 };
    await expect(suite.callAs(name)("POST", "/api/bets", bet)).rejects.toThrow("stake_above_cap");
    await desk.goto("/admin/reports");
    await desk.getByTestId("refusals").getByText("Above the maximum stake").waitFor();
  });

  await step("a level score settles only once it is confirmed", async () => {
    await desk.goto(`/admin/matches/${fixtureId}`);
    await desk.getByTestId("match-actions").getByRole("button", { name: "Result", exact: true }).click();
    const dialog = desk.getByRole("dialog");
    await dialog.getByLabel("Full time").fill("2-2");
    await dialog.getByText("Awaiting score confirmation").waitFor();
    await dialog.getByLabel("I confirm it is correct").check();
    await dialog.getByRole("button", { name: /^Settle 1 market/ }).click();
    await dialog.waitFor({ state: "detached" });
  });
});
