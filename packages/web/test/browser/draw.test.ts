// A drawn game from its opening to a guest who repeats the draw, against the real system.
import { createHash, randomBytes } from "node:crypto";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { BLANK, register } from "./support/browser.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite({ nodes: 1 });
const { open } = suite;

const verdict = (page: Page) => page.getByTestId("draw-verdict");
const tone = (page: Page) => verdict(page).getAttribute("data-tone");

/** Opens a game with commitments of these seeds through the admin page. @returns its id */
async function openDrawnGame(admin: Page, question: string, seeds: readonly Buffer[]): Promise<number> {
  await admin.goto("/admin/games");
  await admin.getByText("New game").click();
  await admin.getByLabel("Question").fill(question);
  await admin.locator("[name=category][value=virtual]").check();
  await admin.getByLabel("Answer 1", { exact: true }).fill("Red");
  await admin.getByLabel("Answer 2", { exact: true }).fill("Black");
  await admin.getByText("More options").click();
  await admin.getByText("Multi-party draw").click();
  const hashes = seeds.map((seed) => createHash("sha256").update(seed).digest("hex"));
  await admin.getByLabel(/^Commitments/).fill("ab");
  await admin.getByRole("button", { name: "Open for betting" }).click();
  await admin.getByText(/Enter two to four commitments/).waitFor();
  await admin.getByLabel(/^Commitments/).fill(hashes.join("\n"));
  await admin.getByLabel("Seed reveal deadline").fill("2099-01-01T12:00");
  await admin.getByRole("button", { name: "Open for betting" }).click();
  const notice = await admin.getByText(/Game \d+ is open\./).textContent();
  return Number(/Game (\d+)/.exec(notice ?? "")?.[1]);
}

async function closeBetting(admin: Page, gameId: number): Promise<void> {
  await admin.goto(`/admin/games/${gameId}`);
  await admin.getByRole("button", { name: "Close betting" }).click();
  await admin.getByRole("dialog").getByRole("button", { name: "Close betting" }).click();
  await admin.getByRole("button", { name: "Settle" }).waitFor();
}

async function reveal(page: Page, gameId: number, seed: Buffer): Promise<void> {
  await page.goto(`/games/${gameId}/draw`);
  await page.getByTestId("reveal").getByText("Reveal a seed").first().click();
  await page.getByLabel(/^Seed \(64/).fill(seed.toString("hex"));
  await page.getByTestId("reveal").getByRole("button", { name: "Reveal a seed" }).click();
  await page.getByText("Seed revealed.").waitFor();
}

test("a guest repeats a draw that two parties made, and sees every step of it", async () => {
  const seeds = [randomBytes(32), randomBytes(32)];
  const [house = Buffer.of(), other = Buffer.of()] = seeds;
  const gameId = await openDrawnGame(suite.admin, "Red or black", seeds);
  const guest = await open(`/games/${gameId}/draw`);
  await expect.poll(() => tone(guest)).toBe("open");
  await guest.getByText("Betting has not closed yet.").waitFor();
  expect(await guest.getByTestId("reveal").count()).toBe(0);

  await closeBetting(suite.admin, gameId);
  // Not even an admin can settle it by hand.
  await suite.admin.getByRole("button", { name: "Settle" }).click();
  await suite.admin.getByRole("radio", { name: "Red" }).check();
  await suite.admin.getByRole("button", { name: "Settle now" }).click();
  await suite.admin.getByText(/using the parties' seeds/).waitFor();
  await suite.admin.keyboard.press("Escape");
  await suite.admin.getByRole("link", { name: "Verify the draw" }).waitFor();

  await expect.poll(() => guest.getByTestId("draw-closing").getAttribute("data-verdict")).toBe("signed");
  await reveal(suite.admin, gameId, house);
  await expect.poll(() => tone(suite.admin)).toBe("open");
  expect(await suite.admin.getByTestId("party-1").textContent()).toContain("Matches the commitment.");
  expect(await suite.admin.getByTestId("party-2").textContent()).toContain("Not revealed yet");

  const anna = await open(BLANK);
  await register(anna);
  await anna.goto(`/games/${gameId}/draw`);
  await anna.getByTestId("reveal").getByText("Reveal a seed").first().click();
  await anna.getByLabel(/^Seed \(64/).fill("00".repeat(32));
  await anna.getByTestId("reveal").getByRole("button", { name: "Reveal a seed" }).click();
  await anna.getByText("This seed does not match any commitment in this draw.").waitFor();
  await reveal(anna, gameId, other);

  // The guest's page follows by itself: the settlement is pushed.
  await expect.poll(() => tone(guest)).toBe("good");
  const winner = await guest.getByTestId("draw-shares").locator("tr.won th").textContent();
  expect(await verdict(guest).textContent()).toContain(`Draw verified: ${winner}`);
  await guest.goto(`/games/${gameId}`);
  await guest.getByTestId("virtual-show").getByText(`Winner: ${winner}`).waitFor();
  await guest.getByRole("link", { name: "Verify the draw" }).click();
  await expect.poll(() => tone(guest)).toBe("good");
});

test("pasted values are recognised as right, forged or malformed", async () => {
  const seeds = [randomBytes(32), randomBytes(32)];
  const gameId = await openDrawnGame(suite.admin, "Once more", seeds);
  await closeBetting(suite.admin, gameId);
  for (const seed of seeds) await reveal(suite.admin, gameId, seed);
  const guest = await open(`/games/${gameId}/draw`);
  await expect.poll(() => tone(guest)).toBe("good");
  await guest.getByText("Verify other data").click();
  const field = guest.getByLabel("Draw data");
  // They are put there when the details have opened, a moment after the click.
  await expect.poll(() => field.inputValue()).toContain('"winner"');
  const values = await field.inputValue();
  const check = async (text: string): Promise<void> => {
    await field.fill(text);
    await guest.getByRole("button", { name: "Verify this data" }).click();
  };

  await check(values.replace(/"winner": "opt(\d)"/, (_, one) => `"winner": "opt${one === "1" ? 2 : 1}"`));
  await expect.poll(() => verdict(guest).textContent()).toContain("Verification failed");
  await check(values.replace(seeds[1]?.toString("hex") ?? "", "11".repeat(32)));
  await expect.poll(() => verdict(guest).textContent()).toContain("a seed does not match");
  await check(
    values.replace(/"root": "../, (start) => start.slice(0, -2) + (start.endsWith("00") ? "01" : "00")),
  );
  await expect.poll(() => guest.getByTestId("draw-closing").getAttribute("data-verdict")).toBe("unsigned");
  expect(await tone(guest)).toBe("bad");
  await check("{}");
  await guest.getByText("Invalid draw data.").waitFor();
  await guest.getByRole("button", { name: "Back to this game's data" }).click();
  await expect.poll(() => tone(guest)).toBe("good");

  // Without any game, by keyboard alone.
  await guest.goto("/draw");
  await guest.getByLabel("Draw data").focus();
  await guest.keyboard.insertText(values);
  await guest.keyboard.press("Tab");
  await guest.keyboard.press("Enter");
  await expect.poll(() => tone(guest)).toBe("good");
  expect(await verdict(guest).textContent()).toContain("Result from this data: Outcome ");
});

test("a game that is settled by an admin says so", async () => {
  const gameId = await suite.newGame(["Yes", "No"]);
  const guest = await open(`/games/${gameId}/draw`);
  await guest.getByText("This game is settled by an admin, not by a draw.").waitFor();
  expect(await guest.getByTestId("draw-verdict").count()).toBe(0);
});
