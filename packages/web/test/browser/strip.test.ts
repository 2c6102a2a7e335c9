// The demonstration as a stranger sees it.
import { expect, test } from "vitest";
import { inAllLooks } from "./support/axe.ts";
import { DESKTOP, placeButton, stakeField } from "./support/browser.ts";
import { eventually, startSuite } from "./support/suite.ts";

const suite = startSuite({ demo: "open" });

test("a guest kills the leader with one press, sees no bet lost, and bets without a form", async () => {
  await suite.admin.close();
  const guest = await suite.open("/", DESKTOP);
  const count = async (name: string) =>
    Number((await guest.getByTestId(`strip-${name}`).textContent())?.replace(/\D/g, ""));
  await guest.getByText("Play money · simulated matches").waitFor();
  await guest.getByRole("button", { name: "Kill the leader" }).click();
  await guest.getByTestId("strip-paused").getByText(/\d ms/).waitFor();
  await guest.locator(".gap-label").waitFor();
  const before = await count("bets");
  await eventually(() => count("bets")).toBeGreaterThan(before);
  // The node returns by itself, and fills the hole in its log.
  await guest.locator(".strip-node.follows").nth(1).waitFor();
  await eventually(() => guest.locator(".entry.missed").count()).toBe(0);
  expect([await count("lost"), await count("doubled")]).toEqual([0, 0]);

  await guest.locator(".match-line:has(time.clock):has(.team) .outcome").last().click();
  await stakeField(guest).fill("1");
  await placeButton(guest).click();
  await guest.getByText(/Bet \d+ placed/).waitFor();
  await guest.getByRole("button", { name: "Pause the picture" }).click();
  expect(await inAllLooks(guest)).toEqual([]);
  expect(await guest.locator(".flow").evaluate((flow) => flow.getAnimations().length)).toBe(0);
});

test("no page threw, broke its content policy or contacted another origin", () => {
  expect(suite.faults()).toEqual([]);
});
