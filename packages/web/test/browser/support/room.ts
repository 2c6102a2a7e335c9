// What the tests of a room share. QUORUMBOOK_PICTURES names a folder for pictures of each screen.
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { violations } from "./axe.ts";
import { illegibleTexts } from "./legible.ts";

export const NAMES = ["Zoë K", "Bartholomew the Extraordinary", "小明", "<b>Ada</b>", "Omar"];
export const SNAILS =
  "Turbo Comet Slowcoach Rocket Shelly Gary Dash Pebble Sprout Mercury Noodle Flash".split(" ");

export const STILL = { reducedMotion: "reduce" } as const;

export const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).click();

/** Checks that a screen is accessible, and fits its width. The big screen must fit its height too. */
export async function look(page: Page, name: string): Promise<void> {
  const folder = process.env["QUORUMBOOK_PICTURES"];
  for (const colorScheme of folder ? (["dark", "light"] as const) : []) {
    await page.emulateMedia({ colorScheme });
    await page.screenshot({ path: `${folder}/room-${name}-${colorScheme}.png` });
  }
  const overflow = await page.evaluate(() => {
    const boxes = [...document.querySelectorAll(".big-screen > main, .room-tally")];
    return Math.max(
      0,
      document.documentElement.scrollWidth - innerWidth,
      ...boxes.map((box) => box.scrollHeight - box.clientHeight),
    );
  });
  expect.soft(overflow, name).toBe(0);
  if (name.endsWith("race")) return;
  expect.soft(await violations(page), name).toEqual([]);
  expect.soft(await illegibleTexts(page, new RegExp([...NAMES, ...SNAILS].join("|"))), name).toEqual([]);
}
