// @module-tag journey
// A host and five phones play three games in a room.
import { buildPage } from "@quorumbook/test-support/programs";
import { newSystem } from "@quorumbook/test-support/system";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import {
  bet,
  BLANK,
  launchChromium,
  openPage,
  PHONE,
  placeButton,
  stakeField,
  untilConnection,
} from "./support/browser.ts";
import { removeNewFeatures } from "./support/other-browsers.ts";
import { look, NAMES, press, SNAILS, STILL } from "./support/room.ts";

async function openGame(
  host: Page,
  question: string,
  answers: readonly string[],
  kind = "real",
): Promise<void> {
  await press(host, "New game");
  await host.getByLabel("Question").fill(question);
  await host.locator(`[name=category][value=${kind}]`).check();
  for (const [at, answer] of answers.entries()) {
    if (at >= 2) await press(host, "Add an answer");
    await host.getByLabel(`Answer ${at + 1}`, { exact: true }).fill(answer);
  }
  await press(host, "Open for betting");
  await host.getByRole("heading", { name: question }).waitFor();
}

async function settle(host: Page, winner: string): Promise<void> {
  await press(host, "Close betting and choose the winner");
  await host.getByRole("radio", { name: winner, exact: true }).check();
  await host.getByRole("dialog").locator("[type=submit]").click();
  await host.getByRole("region", { name: "Leaderboard" }).waitFor();
}

test("five phones play three games through a killed leader, and their balances match the leaderboard", async () => {
  // Like a laptop's address on the Wi-Fi, this name is not a secure origin.
  const browser = await launchChromium("--host-resolver-rules=MAP room.test 127.0.0.2");
  onTestFinished(() => browser.close());
  await buildPage();
  const system = await newSystem({ settings: { QUORUMBOOK_NODES: "3" } });
  await system.launch(["start", "--room", "--host", "127.0.0.2"]).ready();
  const hostLink = /is ready: +(\S+)/.exec(system.program.output)![1]!;
  const screen = await openPage(browser, system, hostLink, {
    viewport: { width: 1920, height: 1080 },
    ...STILL,
  });
  const host = screen.page;
  await host.getByRole("img", { name: "Join the room" }).waitFor();
  const link = (await host.getByTestId("invitation").getAttribute("data-link"))!.replace(
    "127.0.0.2",
    "room.test",
  );
  expect(host.url()).not.toContain("host=");

  const guests = [];
  for (const name of NAMES) {
    const guest = await openPage(browser, new URL(link), BLANK, { ...PHONE, ...STILL });
    if (name === "Omar") await guest.page.addInitScript(removeNewFeatures);
    await guest.page.goto(link);
    await guest.page.getByLabel("Nickname").fill(name);
    if (guests.push(guest) === 1) await look(guest.page, "phone-join");
    await press(guest.page, "Join");
    await host.getByTestId("guests").getByText(name).waitFor();
  }
  const phones = guests.map(({ page }) => page);
  const [zoe, , , , omar] = phones as [Page, Page, Page, Page, Page];
  const allPlaced = () => Promise.all(phones.map((phone) => phone.locator("[data-state=placed]").waitFor()));
  expect(await zoe.evaluate(() => isSecureContext)).toBe(false);
  await look(host, "lobby");
  await look(zoe, "phone-lobby");

  await openGame(host, "Will this talk end on time?", ["Yes", "No"]);
  // With "Join", the first bet takes four presses.
  await zoe.getByTestId("outcome-1-opt2").click();
  await press(zoe, "10");
  await zoe.getByRole("checkbox", { name: "Accept any odds changes", checked: true }).waitFor();
  await look(zoe, "phone-slip");
  await zoe.getByRole("checkbox", { name: "Accept any odds changes" }).uncheck();
  await placeButton(zoe).click();
  await zoe.locator("[data-state=placed]").waitFor();
  // A tunnel counts each file. A slow start adds those of the login page.
  const files = await zoe.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
  expect(files.filter((name) => name.includes("/assets/")).length).toBeLessThanOrEqual(25);
  for (const [at, phone] of phones.slice(1).entries())
    await bet(phone, 1, at % 2 ? "opt1" : "opt2", phone === omar ? "100" : "25");
  await allPlaced();
  await host.getByTestId("bet-count").getByText("5 bets").waitFor();
  await look(host, "odds");
  await settle(host, "No");
  await host
    .getByRole("region", { name: "Biggest win" })
    .getByText(/^\+2\d\./)
    .waitFor();
  await zoe
    .getByTestId("verdict")
    .getByText(/You won 9\./)
    .waitFor();
  await omar.getByTestId("verdict").getByText("You lost 100.00").waitFor();
  await omar.getByText("If the host opens another game").waitFor();
  await look(host, "result");
  await look(zoe, "phone-won");
  await look(omar, "phone-lost");
  await press(omar, "Get more play money");
  await omar.getByTestId("balance").getByText("10.00").waitFor();
  await omar.reload();
  await omar.getByText("Rank 5 of 5").waitFor();

  await openGame(
    host,
    "Which of these twelve snails will be the first to reach the lettuce?",
    SNAILS,
    "virtual",
  );
  await zoe.getByTestId("outcome-2-opt2").click();
  await stakeField(zoe).fill("5");
  await zoe.getByRole("checkbox", { name: "Accept any odds changes", checked: false }).click();
  await look(zoe, "phone-twelve");
  await press(host, "Simulate bettors");
  await host.getByTestId("strip-lost").getByText("0").waitFor();
  await press(host, "Kill the leader");
  await Promise.all(phones.map((phone, at) => bet(phone, 2, `opt${at + 1}`, "5")));
  await allPlaced();
  await host.getByTestId("strip-paused").getByText("ms").waitFor();
  await press(host, "Stop simulation");
  await look(host, "twelve");
  for (const page of [host, zoe]) await page.emulateMedia({ reducedMotion: "no-preference" });
  await Promise.all([
    press(host, "Close betting and draw the winner"),
    ...[host, zoe].map((page) => page.locator(".race-lane").nth(11).waitFor()),
  ]);
  await Promise.all([look(host, "race"), look(zoe, "phone-race")]);
  for (const page of [host, zoe]) await page.emulateMedia(STILL);

  await openGame(host, "Heads or tails?", ["Heads", "Tails", "Edge", "Lost coin"]);
  for (const phone of phones.slice(1)) await bet(phone, 3, "opt1", "5");
  await zoe.getByTestId("outcome-3-opt1").click();
  await zoe.getByTestId("outcome-3-opt2").click();
  await stakeField(zoe).fill("7");
  await host.getByTestId("bet-count").getByText("4 bets").waitFor();
  // The host opens a further game early. Only the phone with an unfinished slip stays behind.
  await host.goto("/admin/games");
  await host.getByText("New game").click();
  await press(host, "Fill in an example");
  await press(host, "Open for betting");
  await omar.getByTestId("outcome-4-opt1").waitFor();
  await zoe.getByRole("link", { name: /^Next game/ }).waitFor();
  expect(zoe.url()).toMatch(/games\/3$/);
  await placeButton(zoe).click();
  await zoe.getByTestId("outcome-4-opt1").waitFor();
  await host.goto("/");
  await host.getByRole("link", { name: /Heads or tails/ }).click();
  await settle(host, "Tails");

  const rows = host.getByRole("region", { name: "Leaderboard" }).getByRole("listitem");
  const cents = (text: string): number => Number(text.replace("−", "-").replaceAll(/[^\d-]/g, ""));
  expect(await rows.count()).toBe(5);
  for (const [at, phone] of phones.entries()) {
    const score = rows.filter({ hasText: NAMES[at]! }).locator(".figure");
    const given = async () =>
      cents(await phone.getByTestId("balance").innerText()) - cents(await score.innerText());
    await expect.poll(given).toBe(phone === omar ? 11_000 : 10_000);
  }

  await press(host, "Manage the room");
  await look(host, "manage");
  // The first question had the other answer. Nobody's phone shows that game any more.
  await zoe.evaluate(() => {
    history.pushState(null, "", "/games/3");
    dispatchEvent(new PopStateEvent("popstate"));
  });
  const zoesScore = zoe.getByRole("region", { name: "Leaderboard" }).locator("[aria-current=true] .figure");
  await press(host, "Correct an answer");
  await press(host, "Correct: Will this talk end on time?");
  const correction = host
    .getByRole("dialog")
    .filter({ has: host.getByRole("radio") })
    .last();
  await correction.getByRole("radio", { name: "Yes", exact: true }).check();
  await correction.getByLabel("Reason").fill("The wrong answer was revealed");
  // It would also name guests who have been removed.
  expect(await correction.getByTestId("summary").innerText()).not.toContain("Omar");
  const scoreBefore = await zoesScore.innerText();
  await correction.locator("[type=submit]").click();
  await expect.poll(() => zoesScore.innerText()).not.toBe(scoreBefore);
  await look(host, "correct");
  await press(host, "Back");
  await zoe.getByRole("link", { name: /^Next game/ }).click();

  const omarHad = await omar.getByTestId("balance").innerText();
  await press(host, "Remove Omar");
  await look(host, "remove");
  await press(host, "Remove");
  await omar.getByText("You were signed out.").waitFor();
  await look(host, "removed");
  await press(host, "Let back in: Omar");
  await press(host, "Let back in");
  await omar.getByTestId("balance").getByText(omarHad).waitFor();
  await press(host, "Remove Omar");
  await press(host, "Remove");
  await press(host, "Make a new code");
  await host.getByText("still has the code").waitFor({ state: "hidden" });
  await press(host, "Close the room");
  await press(host, "Done");
  await host.getByText("The room is closed.").waitFor();
  await expect.poll(() => rows.count()).toBe(4);
  await omar.getByText("You were signed out.").waitFor();
  await system.stop();
  await untilConnection(zoe, "offline");
  expect((await zoe.getByTestId("connection").boundingBox())?.height).toBeLessThan(120);
  await look(zoe, "phone-offline");
  expect([screen, ...guests].flatMap(({ faults }) => faults)).toEqual([]);
});
