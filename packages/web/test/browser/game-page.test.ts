// A game's own page: its depth, its description, and the moment of its result.
import type { Game } from "@quorumbook/client";
import { expect, test } from "vitest";
import { expectBalance } from "./support/balance.ts";
import { BLANK, bet, PHONE, placeButton, register, stakeField } from "./support/browser.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite({ nodes: 1 });

test("an admin opens a game for a room, and can only add to its description after the first bet", async () => {
  const { admin } = suite;
  await admin.goto("/");
  await admin.getByRole("button", { name: "Fill in an example" }).click();
  await admin.getByText("More options").click();
  expect(await admin.getByLabel("A few people The house can lose up to 100.00.").isChecked()).toBe(true);
  await admin.getByLabel("A roomful of people The house can lose up to 1,000.00.").check();
  await admin.getByLabel("How will it be decided?").fill("By the <b>airport</b>’s gauge.");
  await admin.getByRole("button", { name: "Open for betting" }).click();
  await admin.getByTestId("description").getByText("By the <b>airport</b>’s gauge.").waitFor();
  expect(await suite.call("GET", "/api/admin/games/1/terms")).toMatchObject({
    strategy: "lmsr",
    margin: 100_000,
  });

  await suite.call("POST", "/api/bets", { gameId: 1, outcome: "opt1", stake: 500, odds: 2, accept: "any" });
  await admin.getByTestId("bet-count").getByText("1 bet").waitFor();
  await admin.getByRole("button", { name: "Edit description" }).click();
  await admin.getByLabel("What do you want to add?").fill("Hail counts.");
  await admin.getByRole("dialog").getByRole("button", { name: "Add" }).click();
  await admin
    .getByTestId("description")
    .getByText(/Added .*: Hail counts\./)
    .waitFor();
  expect(await admin.getByTestId("description").locator("p").count()).toBe(2);
});

test("nothing gives a virtual game's winner away before its race has ended", async () => {
  const pricing = { strategy: "lmsr", virtualStake: 10_000, margin: 10_000, prior: [7_500, 2_500] };
  const gameId = await suite.newGame(["Turbo", "Comet"], "Which snail?", { category: "virtual", pricing });
  const ann = await suite.open(BLANK, PHONE);
  await ann.emulateMedia({ reducedMotion: "no-preference" });
  await register(ann);
  await ann.goto(`/games/${gameId}`);
  await ann.getByTestId(`chance-${gameId}-opt2`).getByText("25%").waitFor();
  for (const outcome of ["opt1", "opt2"]) {
    await ann.getByTestId(`outcome-${gameId}-${outcome}`).click();
    await stakeField(ann).fill("10");
    await placeButton(ann).click();
    await ann.getByText(/Bet #\d+ placed/).waitFor();
    await ann.goto(`/games/${gameId}`);
  }
  await expectBalance(ann, "80.00");
  await ann.getByTestId("own-bets").waitFor();
  const during = await ann.evaluateHandle(() => {
    const texts: string[] = [];
    const look = () => {
      if (!document.querySelector("[data-reveal=done]")) texts.push(document.body.innerText);
    };
    new MutationObserver(look).observe(document.body, {
      subtree: true,
      childList: true,
      characterData: true,
    });
    return texts;
  });
  const { winner } = await suite.call<Game>("POST", `/api/games/${gameId}/draw`, {});
  // The favourite pays less than the two stakes.
  await ann
    .getByTestId("verdict")
    .getByText(winner === "opt1" ? "You lost" : "You won")
    .waitFor();

  const texts = await during.jsonValue();
  expect(texts.some((text) => text.includes("And they’re off"))).toBe(true);
  expect(
    texts.filter(
      (text) => /wins|You won|You lost|Won|Lost|Settled:|Winner/.test(text) || !text.includes("80.00"),
    ),
  ).toEqual([]);
  expect(await ann.getByText(/^(Settled|Won): /).count(), "notices beside the banner").toBe(0);
  expect(await ann.getByTestId(`chance-${gameId}-opt1`).count()).toBe(0);
});

test("a browser from before iOS 15.4 is told that it is too old, even if it cannot run the script", async () => {
  const [current, old, older] = [await suite.open(), await suite.open(BLANK), await suite.open(BLANK)];
  await old.addInitScript(() => Reflect.deleteProperty(globalThis, "structuredClone"));
  await older.route("**/*.js", (route) => route.abort());
  await older.route("**/*.css", async (route) => {
    const body = (await (await route.fetch()).text()).replaceAll("accent-color", "unknown-property");
    await route.fulfill({ body, contentType: "text/css" });
  });
  for (const page of [old, older]) {
    await page.goto("/");
    await expect.poll(() => page.locator("body").innerText()).toMatch(/^This browser is too old.*later\.$/);
  }
  expect(await current.getByText("too old").isVisible()).toBe(false);
});

test("a phone shows the bet while it is cashed out, and the desk does not take its hedge for a stake", async () => {
  const pricing = { strategy: "lmsr", virtualStake: 10_000, margin: 10_000 };
  const gameId = await suite.newGame(["Yes", "No"], "Snow?", { pricing });
  await suite.call("POST", "/api/bets", { gameId, outcome: "opt2", stake: 700, odds: 2, accept: "any" });
  const ann = await suite.open(BLANK, PHONE);
  await register(ann);
  await ann.goto(`/games/${gameId}`);
  await bet(ann, gameId, "opt1", "10");
  const own = ann.getByTestId("own-bets");
  await own.getByRole("button", { name: /^Cash out \d/ }).click();
  await own.getByRole("slider").waitFor();
  expect((await own.getByText("10.00 at").boundingBox())?.width).toBeGreaterThan(150);
  await own.getByRole("button", { name: /^Confirm/ }).click();
  await own.getByText("Cashed out").waitFor();

  const { admin } = suite;
  await admin.goto("/admin/games");
  const row = admin.getByTestId("admin-games").locator("tr", { hasText: "Snow?" });
  await row.getByText("7.00", { exact: true }).waitFor();
  await row.getByRole("link", { name: "Snow?" }).click();
  const { totalStaked } = await suite.call<Game>("GET", `/api/games/${gameId}`);
  await admin.getByText(`These stakes include ${((totalStaked - 700) / 100).toFixed(2)} from`).waitFor();
});

test("a pool's button, slip and card show what it pays, and its bet locks no odds", async () => {
  const gameId = await suite.newGame(["Wet", "Dry"], "Rain?", { pricing: { strategy: "tote" } });
  const backDry = () =>
    suite.call("POST", "/api/bets", { gameId, outcome: "opt2", stake: 1_000, odds: 2, accept: "any" });
  await backDry();
  const ann = await suite.open(BLANK, PHONE);
  await register(ann);
  await ann.goto(`/games/${gameId}`);
  await ann.getByTestId(`outcome-${gameId}-opt1`).filter({ hasText: "No bets" }).click();
  await stakeField(ann).fill("10");
  await expect.poll(() => ann.getByTestId("returns").textContent()).toBe("19.00");
  await backDry();
  await expect.poll(() => ann.getByTestId("returns").textContent()).toBe("28.50");
  const sent = ann.waitForRequest(
    (request) => request.method() === "POST" && request.url().endsWith("/api/bets"),
  );
  await placeButton(ann).click();
  expect((await sent).postDataJSON()).toMatchObject({ accept: "any" });
  await ann.getByTestId("own-bets").getByText("10.00 at 2.85, est. returns 28.50").waitFor();

  await ann.goto("/bets");
  await ann.getByText("Estimated returns 28.50").waitFor();
  await backDry();
  await ann.getByText("Estimated returns 38.00").waitFor();
  await suite.call("POST", `/api/games/${gameId}/close`, {});
  await ann.getByText("Estimated returns").waitFor({ state: "detached" });
  await suite.call("POST", `/api/games/${gameId}/settle`, { winner: "opt1" });
  await expectBalance(ann, "128.00");

  const { admin } = suite;
  await admin.goto(`/admin/games/${gameId}`);
  await admin.getByTestId("exposure").getByText("3.80", { exact: true }).waitFor();
  const row = admin.getByTestId("game-bets").locator("tr", { hasText: /Wet.*pool odds/ });
  await admin.goto((await row.getByRole("link").last().getAttribute("href"))!);
  await admin.getByText("10.00 at pool odds").waitFor();
  await admin.goto(`/admin/winners/${new URL(admin.url()).pathname.split("/")[3]}`);
  await admin.getByTestId("winner-picks").getByText("pool odds").waitFor();
});
