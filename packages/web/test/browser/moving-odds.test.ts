// Where each stake moves the odds, no bet is placed below the lowest odds that its slip has named.
import { expect, test } from "vitest";
import { BLANK, oddsOf, placeButton, register, stakeField } from "./support/browser.ts";
import { startSuite, step } from "./support/suite.ts";

const suite = startSuite({ nodes: 1 });

test("the slip follows small moves, and asks about large ones", { timeout: 600_000 }, async () => {
  const pricing = { strategy: "lmsr", virtualStake: 10_000, margin: 10_000, commissionBp: 500 };
  const gameId = await suite.newGame(["Yes", "No"], "Rain?", { pricing });
  const otherBets = (stake: number) =>
    suite.call("POST", "/api/bets", { gameId, outcome: "opt1", stake, odds: 2, accept: "any" });
  const ann = await suite.open(BLANK);
  await register(ann);
  const accept = placeButton(ann).filter({ hasText: /^Accept [\d.]+ and place bet$/ });
  const returns = () => ann.getByTestId("returns").textContent();
  const pressJustAfter = async (stake: number) => {
    await ann.route("**/api/bets", (route) => otherBets(stake).then(() => route.fallback()), { times: 1 });
    await placeButton(ann).click();
  };

  await step("a press places nothing before the odds of its stake are shown", async () => {
    const pressed = Promise.withResolvers<void>();
    await ann.route("**/odds?*", (route) => pressed.promise.then(() => route.fallback()));
    await ann.getByTestId(`outcome-${gameId}-opt1`).click();
    await stakeField(ann).fill("10");
    await stakeField(ann).press("Enter");
    expect(await placeButton(ann).isDisabled()).toBe(true);
    pressed.resolve();
    await ann.getByText("Minimum odds 1.83").waitFor();
  });

  await step("a small move needs no press, and a large one does", async () => {
    await otherBets(200);
    await expect.poll(returns).toBe("18.60");
    expect(await accept.count()).toBe(0);
    await otherBets(2_000);
    // The slip ignores a press just after its odds have changed, so the next step needs the last ones.
    await expect.poll(returns).toBe("16.70");
    await accept.waitFor();
  });

  await step("a large move just before the press refuses the bet, and a small one does not", async () => {
    await pressJustAfter(2_000);
    await ann.getByText("You have not been charged.").waitFor();
    // After a refusal, the slip shows no returns until the book has priced the stake again.
    await expect.poll(returns).toBe("15.40");
    await accept.waitFor();
    const shown = Number(await returns());
    await pressJustAfter(200);
    const placed = await ann
      .getByTestId("slip")
      .getByText(/10\.00 at .*returns /)
      .innerText();
    const promised = Number(placed.split("returns ")[1]);
    expect(promised).toBeLessThan(shown);
    expect(promised - 10).toBeGreaterThan(0.95 * (shown - 10));
  });
});

test.each([true, false])(
  "a fall in many small steps needs a press (stake typed first: %s)",
  async (isTyped) => {
    const gameId = await suite.newGame(["Yes", "No"]);
    const [ann, other] = [await suite.open(BLANK), await suite.open(BLANK)];
    await register(ann);
    const asOther = suite.callAs(await register(other));
    await ann.getByTestId(`outcome-${gameId}-opt1`).click();
    if (isTyped) await stakeField(ann).fill("10");
    const price = () => oddsOf(ann, gameId, "opt1");
    for (let left = 10; left > 0; left--) {
      const before = await price();
      await asOther("POST", "/api/bets", { gameId, outcome: "opt1", stake: 900, odds: 1.01, accept: "any" });
      await expect.poll(price).toBeLessThan(before);
    }
    if (!isTyped) await stakeField(ann).fill("10");
    await ann.getByRole("button", { name: /^Accept .* and place bet/ }).click();
    await ann.getByText(/Bet #\d+ placed/).waitFor();
  },
);

test("a customer who turns small moves off accepts each fall with the press that places the bet", async () => {
  const gameId = await suite.newGame(["Draw", "No draw"], "Draw?", { pricing: { odds: [3.25, 1.35] } });
  const reprice = (odds: number) => suite.call("PUT", `/api/games/${gameId}/prices`, { odds: [odds, 1.35] });
  const ann = await suite.open(BLANK);
  await register(ann);
  await ann.getByTestId(`outcome-${gameId}-opt1`).click();
  await stakeField(ann).fill("10");
  await reprice(3.22);
  await ann.getByTestId("returns").getByText("32.20").waitFor();
  expect(await placeButton(ann).textContent()).toBe("Place bet · 10.00");

  await ann.getByLabel("Accept small odds changes").uncheck();
  await ann.reload();
  await ann.getByRole("button", { name: "Accept 3.22 and place bet" }).waitFor();
  await ann.route("**/api/bets", (route) => reprice(3.21).then(() => route.fallback()), { times: 1 });
  await placeButton(ann).click();
  await ann.getByText("You have not been charged.").waitFor();
  await ann.getByRole("button", { name: "Accept 3.21 and place bet" }).click();
  await ann.getByTestId("slip").getByText("10.00 at 3.21").waitFor();
});

test("each single can have its own stake, and the slip knows the least one", async () => {
  const pricing = { odds: [1.25, 4], margin: 100_000 };
  const games = [
    await suite.newGame(["Sun", "Rain"], "Sun?", { pricing }),
    await suite.newGame(["Wind", "Calm"], "Wind?", { pricing }),
  ];
  const ann = await suite.open(BLANK);
  await register(ann);
  for (const gameId of games) await ann.getByTestId(`outcome-${gameId}-opt1`).click();
  await stakeField(ann).fill("0.01");
  await ann.getByText("The minimum stake is 0.05.").waitFor();
  await stakeField(ann).fill("30");
  await ann.getByLabel("Stake on Wind").fill("80");
  await ann.getByText("The maximum stake is 20.00 (your balance).").waitFor();
  await ann.getByLabel("Stake on Wind").fill("4");
  await ann.getByRole("button", { name: "Place 2 bets · 34.00" }).click();
  await ann.getByTestId("slip").getByText("30.00 at 1.25").waitFor();
  await ann.getByTestId("slip").getByText("4.00 at 1.25").waitFor();
});
