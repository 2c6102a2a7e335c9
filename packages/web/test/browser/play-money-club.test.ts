// A book of play money becomes a club, and cannot go on to real money.
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { inAllLooks } from "./support/axe.ts";
import { expectBalance } from "./support/balance.ts";
import { BLANK, PASSWORD, PHONE, register } from "./support/browser.ts";
import { resize } from "./support/resize.ts";
import { startSuite, step } from "./support/suite.ts";

const suite = startSuite({ nodes: 1 });
const { call } = suite;
const reason = "A test";
const textOf = (page: Page, testId: string) => expect.poll(() => page.getByTestId(testId).textContent());
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).first().click();

/** Fills in the open dialog, and sends it. */
async function send(page: Page, action: string, fields: Record<string, string>): Promise<void> {
  const dialog = page.getByRole("dialog");
  for (const [name, value] of Object.entries(fields)) await dialog.locator(`[name=${name}]`).fill(value);
  await dialog.getByRole("button", { name: action, exact: true }).click();
  await dialog.waitFor({ state: "detached" });
}

async function newUser(username: string): Promise<string> {
  const body = { username, password: PASSWORD };
  return (await call<{ user: { id: string } }>("POST", "/api/auth/register", body)).user.id;
}

test("a book of play money becomes a club, and then gets no cashier", { timeout: 900_000 }, async () => {
  await resize(suite.admin, PHONE.viewport);
  const ann = await suite.open(BLANK, PHONE);
  const annsName = await register(ann);

  await step("an admin turns the book into a club, and an invitation says what that means", async () => {
    const { admin } = suite;
    await ann.getByRole("banner").getByText("Play money").waitFor();
    await admin.goto("/admin/payments");
    await press(admin, "Edit payment and club settings");
    await admin.getByLabel("Payment mode").selectOption("none");
    await admin.getByLabel("Show members a leaderboard").check();
    expect(await inAllLooks(admin)).toEqual([]);
    await send(admin, "Save", { allowance: "100", reason });
    await textOf(admin, "payment-rules").toContain("Up to 100.00 every 7 days");

    const { url } = await call<{ url: string }>("POST", "/api/auth/invitations", { uses: 1 });
    const guest = await suite.open(url, PHONE);
    for (const fact of ["Play money only.", "You start with 100.00.", "Other members can see your name"])
      await guest.getByText(fact).waitFor();
    expect(await inAllLooks(guest)).toEqual([]);

    // Anybody may register in this book, so the test gives the refusal.
    const json = { status: 403, code: "invitation_required", detail: "" };
    await guest.route("**/api/auth/register", (route) =>
      route.fulfill({ status: 403, contentType: "application/problem+json", json }),
    );
    await guest.getByLabel("Username").fill("late");
    await guest.getByLabel("Password", { exact: true }).fill(PASSWORD);
    await press(guest, "Create account");
    await guest.getByText("Ask the person who invited you").waitFor();
    expect(await guest.getByLabel("Username").count()).toBe(0);

    await guest.route("**/api/auth/invitations/check", (route) =>
      route.fulfill({ status: 403, contentType: "application/problem+json", json }),
    );
    await guest.reload();
    await guest.getByText("Ask the person who invited you").waitFor();
    expect(await guest.getByLabel("Username").count()).toBe(0);
    expect(await inAllLooks(guest)).toEqual([]);
  });

  await step(
    "the table keeps a member's own row in view, and the allowance fills her balance up once",
    async () => {
      await ann.goto("/table");
      const own = ann.getByTestId("table").getByRole("row").filter({ hasText: "You" });
      await expect.poll(() => own.getByRole("cell").allTextContents()).toEqual(["–", "0", "0.00"]);
      expect(await inAllLooks(ann)).toEqual([]);

      const gameId = await suite.newGame(["Yes", "No"]);
      const bet = (name: string, outcome: string, stake: number) =>
        suite.callAs(name)("POST", "/api/bets", { gameId, outcome, stake, odds: 1.5, accept: "any" });
      for (let member = 1; member <= 12; member++) {
        await newUser(`member-${member}`);
        await bet(`member-${member}`, member % 3 === 0 ? "opt2" : "opt1", 100 * member);
      }
      await bet(annsName, "opt2", 3_000);
      await call("POST", `/api/games/${gameId}/close`, {});
      await call("POST", `/api/games/${gameId}/settle`, { winner: "opt1" });
      await expect.poll(() => own.getByRole("cell").allTextContents()).toEqual(["13", "1", "-30.00"]);
      await ann.locator(".podium li").first().getByText("member-11").waitFor();
      const [row, bar] = [
        await own.getByRole("rowheader").boundingBox(),
        await ann.getByTestId("slip-bar").boundingBox(),
      ];
      expect(row!.y + row!.height).toBeLessThanOrEqual(bar!.y + 2);
      expect(await inAllLooks(ann)).toEqual([]);

      await ann.goto("/account");
      await press(ann, "Add 30.00");
      await textOf(ann, "allowance").toContain("Your next top-up is available from");
      await expectBalance(ann, "100.00");
      await textOf(ann, "statement").toContain("Allowance");
      expect(await ann.getByRole("button", { name: /^(Add \d|Deposit$|Withdraw$)/ }).count()).toBe(0);
      expect(await inAllLooks(ann)).toEqual([]);
    },
  );

  await step("the form says how to begin a book for real money", async () => {
    const { admin } = suite;
    await press(admin, "Edit payment and club settings");
    await admin.getByLabel("Payment mode").selectOption("cashier");
    await admin.getByLabel("Bankroll").fill("50000");
    await admin.getByRole("dialog").locator("[name=reason]").fill(reason);
    await press(admin, "Save");
    await admin.getByRole("dialog").getByText("begin a new book").waitFor();
    expect(await inAllLooks(admin)).toEqual([]);
  });
});
