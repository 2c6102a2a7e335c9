// Money on its way in and out, with a person as the cashier and two admins who review a profit.
import { writeFileSync } from "node:fs";
import { bareCashier } from "@quorumbook/test-support";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { shrinkPng } from "../screenshots/shrink-png.ts";
import { inAllLooks } from "./support/axe.ts";
import { expectBalance } from "./support/balance.ts";
import { BLANK, PASSWORD, PHONE, signIn } from "./support/browser.ts";
import { importMatches, inHours, matchOf } from "./support/matches.ts";
import { startSuite, step } from "./support/suite.ts";

const suite = startSuite({
  nodes: 1,
  settings: async () => ({ ...bareCashier(), QUORUMBOOK_SECOND_PERSON: "void" }),
});
const { call } = suite;
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last().click();
const textOf = (page: Page, testId: string) =>
  expect.poll(() => page.getByTestId(testId).first().textContent());

/** With `QUORUMBOOK_PICTURES`, leaves a picture in that folder. */
async function picture(name: string, page: Page): Promise<void> {
  const folder = process.env["QUORUMBOOK_PICTURES"];
  if (folder === undefined) return;
  await page.evaluate(() => scrollTo(0, 0));
  writeFileSync(`${folder}/${name}.png`, shrinkPng(await page.screenshot({ animations: "disabled" })));
}

test("a customer pays in, wins, and is paid after a review by two admins", { timeout: 600_000 }, async () => {
  const { admin } = suite;
  const rules = { payments: "cashier", welcome: { amount: 0 }, reviewProfit: { personMax: 5_000 } };
  await call("PUT", "/api/admin/rules", { ...rules, reason: "A test" });
  const register = async (username: string) =>
    (await call<{ user: { id: string } }>("POST", "/api/auth/register", { username, password: PASSWORD }))
      .user.id;
  await register("ann");
  const tomsDeposit = { userId: await register("tom"), kind: "deposit", amount: 5_000, reference: "py_2" };
  const [asAnn, asTom] = [suite.callAs("ann"), suite.callAs("tom")];
  const ann = await suite.open(BLANK, PHONE);
  await signIn(ann, "ann", PASSWORD);

  await step("a deposit has its reference, and says that no way to pay is set up", async () => {
    await ann.goto("/account");
    await ann.getByLabel("Amount").fill("50");
    await press(ann, "Deposit");
    await textOf(ann, "how-to-pay").toMatch(
      /No payment method has been set up.*:[0-9A-Z]{18}Copy reference$/,
    );
    await picture("how-to-pay", ann);
  });

  await step("staff find it by that reference, and confirm it with the bank's statement", async () => {
    const reference = (await ann.getByTestId("how-to-pay").locator("code").textContent())!;
    await admin.goto("/admin/payments");
    await admin.getByLabel("Payment reference on the transfer").fill(reference.slice(1));
    await press(admin, "Find");
    await admin.getByText("is mistyped").waitFor();
    await picture("find", admin);
    await admin.getByLabel("Payment reference on the transfer").fill(reference);
    await press(admin, "Find");
    await textOf(admin, "all-payments").toContain("Deposit 1");
    await press(admin, "Reconcile statement");
    const buffer = Buffer.from(`ID,Description,Money in,Money out\nbank-1,Ann ${reference},50.00,\n`);
    await admin.locator("[type=file]").setInputFiles({ name: "bank.csv", mimeType: "text/csv", buffer });
    await press(admin, "Enter 1 row");
    await expectBalance(ann, "50.00");
    await asTom("GET", "/api/balance");
    await call("POST", "/api/admin/payments", tomsDeposit);
  });

  await step("she wins by an early result, while a friend cashes out the other side", async () => {
    const live = { startsAt: inHours(-0.1), inPlay: true, delayMs: 0, closesAt: inHours(1) };
    const { fixtureId, gameIds } = (await importMatches(call, [matchOf("Leeds", "Derby", live)]))[0];
    const slip = { gameId: gameIds[0], stake: 5_000, odds: 2, accept: "any" };
    await asAnn("POST", "/api/bets", { ...slip, outcome: "opt2" });
    await asTom("POST", "/api/bets", { ...slip, outcome: "opt1" });
    await asTom("POST", "/api/bets/2/cash-out", { price: 1, accept: "any" });
    await call("POST", `/api/fixtures/${fixtureId}/facts`, {
      facts: { state: "final", score: [1, 1], halfTime: [0, 0] },
    });
    await expectBalance(ann, "180.00");
  });

  await step("a withdrawal asks where it goes, and can be cancelled during its review", async () => {
    const dialog = ann.getByRole("dialog");
    const send = () => dialog.getByRole("button", { name: "Withdraw" }).click();
    await press(ann, "Withdraw");
    await dialog.getByLabel("Amount").fill("180");
    await dialog.getByLabel("Bank details").fill("Ann Example, account 12345678");
    await dialog.getByLabel("Your password").fill(PASSWORD);
    await picture("withdraw", ann);
    expect(await inAllLooks(ann)).toEqual([]);
    await dialog.getByLabel("Split into two withdrawals").uncheck();
    await send();
    await textOf(ann, "withdrawal-steps").toContain("We are reviewing this withdrawal");
    await picture("being-checked", ann);
    await press(ann, "Cancel");
    await expectBalance(ann, "180.00");
  });

  await step("once withdrawals are final, the part that needs no review goes first", async () => {
    const dialog = ann.getByRole("dialog");
    await call("PUT", "/api/admin/rules", { finalWithdrawals: true, reason: "A test" });
    await ann.reload();
    await press(ann, "Withdraw");
    await dialog.getByText("account 12345678").waitFor();
    await dialog.getByLabel("Amount").fill("170");
    await dialog.getByText("100.00 is not delayed while we review the other 70.00").waitFor();
    await dialog.getByRole("button", { name: "Withdraw" }).click();
    await expectBalance(ann, "10.00");
    await textOf(ann, "payments").toMatch(/70\.00Under reviewWithdrawal no\. 4.*100\.00Pending/);
    await asAnn("POST", "/api/withdrawals", { amount: 1_000 });
  });

  await step("she corrects the account, although she has nothing left to withdraw", async () => {
    const dialog = ann.getByRole("dialog");
    await press(ann, "View withdrawal account");
    await press(ann, "Use another account");
    await dialog.getByLabel("Bank details").fill("DE89 3704 0044 0532 0130 01");
    await dialog.getByLabel("Your password").fill(PASSWORD);
    await press(ann, "Save");
    await dialog.getByText("This IBAN has an incorrect").waitFor();
    await dialog.getByLabel("Bank details").fill("Ann Example, account 12345679");
    await press(ann, "Save");
    await dialog.waitFor({ state: "hidden" });
    await picture("waiting", ann);
  });

  await step("both admins see the evidence, and approve two reviews at once", async () => {
    await admin.goto("/admin/inbox");
    await admin.getByRole("link", { name: "Review" }).first().click();
    await textOf(admin, "review").toMatch(/120\.00.*Early result.*tom.*1 manually priced cash-out/);
    for (const place of [0, 1]) await admin.getByLabel("Profit is legitimate").nth(place).check();
    await picture("review", admin);
    expect(await inAllLooks(admin)).toEqual([]);
    await press(admin, "Approve 2 reviews");
    await admin.getByText("No withdrawals awaiting review.").waitFor();
    await suite.system.createAdmin("bob");
    const bob = await suite.open(BLANK, PHONE);
    await signIn(bob, "bob", suite.system.admin.password);
    await bob.goto("/admin/inbox");
    await textOf(bob, "review").toContain("Early result");
    await picture("second-review", bob);
    await press(bob, "Approve and apply");
  });

  await step("the cashier sees a new account, and takes a failed deposit back", async () => {
    await call("POST", "/api/admin/payments/report", { ...tomsDeposit, status: "failed" });
    await admin.goto("/admin/inbox");
    await textOf(admin, "pay-to").toMatch(/account 12345679.*New account/);
    await picture("pay-to", admin);
    await press(admin, "Reverse deposit");
    await admin.getByRole("dialog").getByLabel("Reason").fill("The debit has bounced");
    await admin.keyboard.press("Enter");
    await textOf(admin, "inbox").not.toContain("reports that");
  });

  await step("a withdrawal keeps the account of its claim", async () => {
    await call("POST", "/api/admin/payments/4/claim", {});
    await asAnn("PUT", "/api/auth/destination", { text: "Another account", currentPassword: PASSWORD });
    await call("POST", "/api/admin/payments/4/confirm", { reference: "bank-2" });
    await admin.goto("/admin/payments");
    await textOf(admin, "all-payments").toMatch(
      /Another account.*bank-2 Account on file when claimed: Ann Example, account 12345679/,
    );
    await picture("paid-to", admin);
  });
});
