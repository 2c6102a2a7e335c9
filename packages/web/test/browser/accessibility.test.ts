// The bettors' pages against the rules of WCAG 2.2 A and AA that a program can check. The states of a match day are
// checked where they arise, in match-day.test.ts and bettor.test.ts.
import { createHash } from "node:crypto";
import type { Page } from "playwright-core";
import { describe, expect, test } from "vitest";
import { onPhone, violations } from "./support/axe.ts";
import { bet, register, stakeField } from "./support/browser.ts";
import { startSuite } from "./support/suite.ts";

const [SEED, OTHER_SEED] = ["11", "22"].map((byte) => byte.repeat(32)) as [string, string];
const COMMITMENT = createHash("sha256").update(Buffer.from(SEED, "hex")).digest("hex");
const DRAW = {
  gameId: 7,
  commitments: [COMMITMENT, COMMITMENT],
  weights: [5_000, 3_000, 2_000],
  closing: { size: 3, root: OTHER_SEED },
};

const suite = startSuite({ nodes: 1 });

describe.each(["light", "dark"] as const)("in %s", (colorScheme) => {
  test("no page breaks a rule", async () => {
    const look = { colorScheme, reducedMotion: "reduce" } as const;
    const anna = await suite.open("/", look);
    const found: string[] = [];
    const check = async (page: Page, path: string, ready: () => Promise<unknown>): Promise<void> => {
      await page.goto(path);
      await ready();
      found.push(...(await violations(page)));
      if (colorScheme === "light") found.push(...(await onPhone(page)));
    };

    await check(anna, "/login", () => anna.getByRole("button", { name: "Sign in" }).waitFor());
    await anna.getByRole("button", { name: /Create an account/ }).click();
    found.push(...(await violations(anna)));

    const open = await suite.newGame();
    await suite.call("POST", `/api/games/${await suite.newGame(["Yes", "No"])}/suspend`, {});

    await register(anna);
    await bet(anna, open, "opt1", "5");
    await anna.getByText(/Bet \d+ placed/).waitFor();
    await anna.getByTestId(`outcome-${open}-opt2`).click();
    await stakeField(anna).fill("1000000");
    found.push(...(await violations(anna)));

    await check(anna, `/games/${open}`, () => anna.getByText("Chances since").waitFor());
    await check(anna, "/bets", () => anna.getByTestId("bets").locator(".bet-card").first().waitFor());
    await anna.getByRole("button", { name: "Cash out" }).click();
    await anna.getByText(/^Confirm \d/).waitFor();
    found.push(...(await violations(anna)));
    await check(anna, "/account", () => anna.getByTestId("statement").waitFor());
    await check(anna, "/cluster", () => anna.getByTestId("node-node1").waitFor());
    const race = await suite.newGame(["Alpha", "Bravo", "Charlie"], "Race", { category: "virtual" });
    await check(anna, `/games/${race}`, () => anna.getByTestId("virtual-show").waitFor());
    await check(anna, `/games/${race}/draw`, () => anna.getByText(/is not drawn/).waitFor());
    await check(anna, "/draw", () => anna.getByLabel("Values").waitFor());
    // A draw that is right, one whose seed is not, and one with no seed at all.
    for (const seeds of [
      [SEED, SEED],
      [SEED, OTHER_SEED],
      [SEED, null],
    ] as const) {
      await anna.goto("/draw");
      await anna.getByLabel("Values").fill(JSON.stringify({ ...DRAW, seeds }));
      await anna.getByRole("button", { name: "Check these values" }).click();
      await anna.getByTestId("draw-closing").waitFor();
      found.push(...(await violations(anna)));
    }
    await check(anna, "/nowhere", () => anna.getByRole("heading", { level: 1 }).waitFor());
    await check(anna, "/settings", () => anna.getByLabel("Language").waitFor());
    await suite.call("POST", `/api/games/${open}/withdraw`, { outcome: "opt2", reason: "a mistake of ours" });
    await check(anna, `/games/${open}`, () => anna.getByText("Withdrawn", { exact: true }).waitFor());
    expect(found).toEqual([]);
  });
});
