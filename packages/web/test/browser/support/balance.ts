// A page may show a balance late, but the book may never have a wrong one. So these checks ask the book once, and the
// test must first have seen that its writes are done.
import { assertNo } from "@quorumbook/test-support";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { userOf } from "./browser.ts";
import { type Call, callAs } from "./rest.ts";

export async function balanceOf(who: Call): Promise<number> {
  return (await who<{ balance: number }>("GET", "/api/balance?consistency=linearizable")).balance;
}

export async function expectBookBalance(who: Call, minorUnits: number): Promise<void> {
  const balance = await balanceOf(who);
  assertNo("lost or doubled write", () => expect(balance, "the balance in the book").toBe(minorUnits));
}

/** Checks the balance of the page's user in the book, and waits until the page shows it. */
export async function expectBalance(page: Page, shown: string): Promise<void> {
  expect(shown, "the expected balance").toMatch(/^\d+\.\d\d$/);
  await expectBookBalance(callAs(new URL(page.url()).origin, userOf(page)), Math.round(Number(shown) * 100));
  await expect.poll(() => page.getByTestId("balance").textContent()).toBe(shown);
}

/** Does something on the page, and waits until the book has accepted its write to this path. */
export async function untilAccepted(page: Page, path: string, act: () => Promise<unknown>): Promise<void> {
  const accepted = page.waitForResponse(
    (answer) =>
      answer.request().method() === "POST" &&
      answer.url().endsWith(path) &&
      [200, 201].includes(answer.status()),
  );
  await Promise.all([accepted, act()]);
}
