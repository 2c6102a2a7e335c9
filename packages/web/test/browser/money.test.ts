// @module-tag journey
// The screens of money on a phone: a club's table and allowance, and payments through a cashier.
import { bareCashier } from "@quorumbook/test-support";
import type { Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { inAllLooks } from "./support/axe.ts";
import { expectBalance } from "./support/balance.ts";
import { BLANK, PASSWORD, PHONE, register, signIn } from "./support/browser.ts";
import { resize } from "./support/resize.ts";
import { startSuite, step } from "./support/suite.ts";

const suite = startSuite({
  nodes: 1,
  settings: async () => bareCashier({ welcome: { amount: 10_000, stakeFirst: false } }),
});
const { call } = suite;
const reason = "A test";
const textOf = (page: Page, testId: string) => expect.poll(() => page.getByTestId(testId).textContent());
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).first().click();
let ann: Page;
let annsName: string;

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

async function ask(action: "Deposit" | "Withdraw", amount: string): Promise<void> {
  await ann.getByLabel("Amount").fill(amount);
  await press(ann, action);
  if (action === "Withdraw") {
    await ann.getByText(/^(Bank details|Withdraw to)/).waitFor();
    const isFirst = await ann.getByLabel("Bank details").isVisible();
    if (isFirst) {
      const dialog = ann.getByRole("dialog");
      await dialog.locator("[name=destination]").fill("Ann DE89 3704 0044 0532 0130 01");
      await dialog.locator("[name=password]").fill(PASSWORD);
      await dialog.getByRole("button", { name: action, exact: true }).click();
      await dialog.getByText("This IBAN may contain a typo").waitFor();
    }
    await send(ann, action, isFirst ? { destination: "IBAN 1", password: PASSWORD } : {});
  }
  const [kind, state] = action === "Deposit" ? ["deposit", "will be credited"] : ["withdrawal", "is pending"];
  await ann.getByText(`Your ${kind} of ${amount}.00 ${state}`).waitFor();
}

beforeAll(async () => {
  await resize(suite.admin, PHONE.viewport);
});

test("a book takes payments through a cashier", {
  timeout: 900_000,
}, async () => {
  ann = await suite.open(BLANK, PHONE);
  annsName = await register(ann);

  const past = await suite.newGame(["Yes", "No"]);
  await suite.callAs(annsName)("POST", "/api/bets", {
    gameId: past,
    outcome: "opt1",
    stake: 100,
    odds: 1.5,
    accept: "any",
  });
  await call("POST", `/api/games/${past}/void`, {});

  await step(
    "with a cashier a deposit waits until it is confirmed, and a failed withdrawal returns",
    async () => {
      const { admin } = suite;
      const welcome = { amount: 0, stakeFirst: false };
      await call("PUT", "/api/admin/rules", { payments: "cashier", welcome, reason });
      await call("PUT", "/api/auth/site", { payText: "Pay the treasurer." });
      await Promise.all([ann.goto("/account"), admin.goto("/admin/payments")]);
      await ask("Deposit", "7");
      expect(await ann.getByText(/play money/i).count()).toBe(0);
      await ann.getByText("Pay the treasurer.").waitFor();
      await press(ann, "Cancel");
      await textOf(ann, "payments").toContain("Cancelled");

      await ask("Deposit", "50");
      // The desk may still list the deposit that she has cancelled.
      await admin.getByTestId("waiting-payments").getByText("Deposit 2").waitFor();
      await textOf(admin, "waiting-payments").toContain(annsName);
      expect(await inAllLooks(ann)).toEqual([]);
      await press(admin, "Confirm");
      await send(admin, "Confirm", { reference: "bank-1", amount: "45,50" });
      await expectBalance(ann, "145.50");

      await ask("Withdraw", "20");
      await expectBalance(ann, "125.50");
      await admin.getByTestId("waiting-payments").getByText("Withdrawal 3").waitFor();
      await press(admin, "Reject");
      await send(admin, "Reject", { reason: "The account is closed" });
      await textOf(ann, "payments").toContain("FailedThe account is closed");
      await expectBalance(ann, "145.50");
    },
  );

  await step("the cashier is warned of a debt, and of a deposit that arrived against a limit", async () => {
    const { admin } = suite;
    await ask("Withdraw", "40");
    await press(admin, "Enter a payment");
    await admin.getByLabel("Type").selectOption("chargeback");
    await send(admin, "Enter a payment", { user: annsName, amount: "115.50", reference: "bank-2" });
    await textOf(admin, "waiting-payments").toContain("Do not pay: the customer owes 10.00");

    await suite.callAs(annsName)("PUT", "/api/limits", { deposit: { day: 100 }, stake: {}, loss: {} });
    await call("POST", "/api/admin/payments/1/confirm", { reference: "bank-3" });
    await textOf(admin, "all-payments").toContain("Refund due: deposit limit exceeded");
    await textOf(admin, "waiting-payments").toContain("owes 3.00");
    expect(await inAllLooks(admin)).toEqual([]);
  });

  await step("support sees no button that the servers refuse", async () => {
    await call("PUT", "/api/admin/rules", { verifiedOnly: true, reason });
    await call("PATCH", `/api/auth/users/${await newUser("helpdesk")}`, { role: "support" });
    const support = await suite.open(BLANK, PHONE);
    await signIn(support, "helpdesk", PASSWORD);
    await support.goto("/admin/customers");
    await support.getByRole("searchbox").fill(annsName);
    await support.getByTestId("hits").getByText(annsName).click();
    await support
      .getByTestId(/^customer-bet-/)
      .locator("summary")
      .click();
    for (const part of ["bet-times", "verified", "customer-access"])
      await support.getByTestId(part).waitFor();
    const actions = () => support.getByRole("main").locator(".button").allTextContents();
    await expect
      .poll(actions)
      .toEqual(["Add note", "Set an exclusion", "Export as CSV", "Create reset link"]);

    await textOf(support, "customer-statement").toMatch(/Chargeback.*Withdrawal returned/);

    await support.goto("/account");
    await support.getByText("helpdesk (support)").waitFor();
    expect(await support.getByLabel("Amount").count()).toBe(0);

    const gameId = await suite.newGame(["Yes", "No"]);
    await support.getByRole("link", { name: "Matches" }).click();
    expect(await support.getByTestId(`outcome-${gameId}-opt1`).isDisabled()).toBe(true);
    expect(await support.getByTestId(/^slip/).count()).toBe(0);
    expect(await inAllLooks(support)).toEqual([]);
  });
});

test("a new customer always sees the next step, up to the first bet, a withdrawal and a self-exclusion", async () => {
  const { admin } = suite;
  const welcome = { amount: 0, stakeFirst: false };
  const rules = {
    payments: "cashier",
    verifiedOnly: true,
    promptLimits: true,
    confirmLoosening: true,
    welcome,
  };
  await call("PUT", "/api/admin/rules", { ...rules, reason });
  await call("PUT", "/api/auth/site", { verificationText: "Show us your <b>passport</b>." });
  const gameId = await suite.newGame(["Yes", "No"]);
  ann = await suite.open(BLANK, PHONE);
  const name = "newcomer";
  await newUser(name);
  await signIn(ann, name, PASSWORD);
  const nextStep = (journey: string) =>
    expect.poll(() => ann.getByTestId(journey).locator("[aria-current]").textContent());
  const confirmPayment = async (reference: string) => {
    const { items } = await suite.callAs(name)<{ items: { id: number }[] }>("GET", "/api/payments");
    await call("POST", `/api/admin/payments/${items[0]?.id}/confirm`, { reference });
  };

  await Promise.all([ann.goto("/"), admin.goto("/admin/inbox")]);
  await textOf(ann, "first-steps").toContain("Show us your <b>passport</b>.");
  expect(await inAllLooks(ann)).toEqual([]);
  await ann.getByTestId(`outcome-${gameId}-opt1`).click();
  await ann.getByRole("link", { name: "Get verified to bet" }).click();
  const entry = admin
    .getByTestId("inbox")
    .getByRole("row")
    .filter({ has: admin.getByText(name, { exact: true }) });
  await entry.getByRole("button", { name: "Verify" }).click();
  await send(admin, "Verify", { reason });
  await entry.waitFor({ state: "detached" });

  await press(ann, "Choose a limit");
  await send(ann, "Set limit and deposit", { limit: "100" });
  await nextStep("first-steps").toContain("Deposit");
  await ask("Deposit", "30");
  await textOf(ann, "first-steps").toContain("Your deposit of 30.00 is pending. You can bet");
  await confirmPayment("first-in");
  await nextStep("first-steps").toContain("First bet");
  await suite.callAs(name)("POST", "/api/bets", {
    gameId,
    outcome: "opt1",
    stake: 500,
    odds: 1.5,
    accept: "any",
  });
  await ann.getByTestId("first-steps").waitFor({ state: "detached" });

  await press(ann, "6 months");
  await ann.getByRole("dialog", { name: "Self-exclusion: 6 months" }).getByRole("checkbox").check();
  await send(ann, "Exclude me", {});
  await textOf(ann, "exclusion-steps").toMatch(
    /still have 25\.00.*open bets \(5\.00 staked.*exclusion will not end automatically/,
  );
  await ask("Withdraw", "25");
  await nextStep("withdrawal-steps").toContain("Review");
  await nextStep("exclusion-steps").toContain("Bets settled");
  await confirmPayment("first-out");
  await textOf(ann, "withdrawal-steps").toContain("Your withdrawal has been sent.");
});

test("a bank's statement needs one answer, a second transfer one press, and a credit can be reversed", async () => {
  const { admin } = suite;
  await call("PUT", "/api/admin/rules", { payments: "cashier", verifiedOnly: false, reason });
  const userId = await newUser("regular");
  const { payment } = await suite.callAs("regular")<{ payment: { payReference: string } }>(
    "POST",
    "/api/deposits",
    { amount: 5_000 },
  );
  const pick = async (day: string) => {
    await admin.goto("/admin/payments");
    await press(admin, "Reconcile statement");
    const buffer = Buffer.from(`Day,Code,Narrative,Sum\n${day},FPI,${payment.payReference},50.00\n`);
    await admin
      .getByLabel("Statement", { exact: true })
      .setInputFiles({ name: "bank.csv", mimeType: "text/csv", buffer });
  };
  await pick("2027-08-14");
  await admin.getByLabel(/Code: FPI/).check();
  await send(admin, "Enter 1 row", {});
  await pick("2027-08-21");
  await textOf(admin, "statement-preview").toMatch(/used before.*Possible duplicate of payment/);
  expect(await inAllLooks(admin)).toEqual([]);
  await admin.getByRole("button", { name: /as a new deposit/ }).click();
  await textOf(admin, "statement-preview").toContain("Credited as payment");
  await press(admin, "Clear saved answers");
  await textOf(admin, "statement-preview").toContain("Waits until you tick its kind of row");

  await admin.goto(`/admin/customers/${userId}`);
  await press(admin, "Add credit");
  await send(admin, "Credit account", { amount: "25", reason });
  await press(admin, "Reverse");
  await send(admin, "Reverse credit", { amount: "22.50", reason: "A typo" });
  await textOf(admin, "customer-statement").toMatch(/Credit reversed: A typo.*22\.50/);
});

test("after a recovery the desk compares the book with a statement, and an admin releases what the provider lacks", async () => {
  const { admin } = suite;
  await call("PUT", "/api/admin/rules", { payments: "cashier", verifiedOnly: false, reason });
  const userId = await newUser("late-payer");
  const customer = suite.callAs("late-payer");
  await customer("GET", "/api/balance");
  await call("POST", "/api/admin/payments", { userId, kind: "deposit", amount: 5_000, reference: "in-1" });
  await customer("POST", "/api/withdrawals", { amount: 1_100 });
  await admin.goto("/admin");
  await admin.locator('a[href="/admin/inbox"]').first().waitFor({ state: "attached" });
  // The page loads itself again when it meets the recovered book.
  await suite.system.recover();
  await admin.getByTestId("restore-notice").getByRole("link").click();
  await textOf(admin, "restore").toContain("Withdrawals are on hold until");

  await press(admin, "Reconcile statement");
  const rows = [
    "id,type,amount,userId,Route,Note",
    `in-1,deposit,50.00,${userId},web,`,
    `po-1,payout,25.00,${userId},bank,0123456789abcdef-99`,
    "x,riddle,1.00,,web,",
  ];
  const file = { name: "statement.csv", mimeType: "text/csv", buffer: Buffer.from(rows.join("\n")) };
  await admin.getByLabel("Statement", { exact: true }).setInputFiles(file);
  await textOf(admin, "statement-preview").toContain("It waits until the file is understood");
  expect(await admin.getByRole("dialog").getByRole("button", { name: "Confirm" }).isDisabled()).toBe(true);
  await admin
    .getByRole("dialog")
    .getByLabel(/^Route/)
    .selectOption("ignore");
  await textOf(admin, "statement-preview").toMatch(/po-1.*25\.00.*To be entered/);
  expect(await inAllLooks(admin)).toEqual([]);
  await send(admin, "Enter 1 row", {});
  await textOf(admin, "differences").toMatch(/Entered.*The type "riddle" is not known/);
  expect(await inAllLooks(admin)).toEqual([]);
  await press(admin, "Skip reconciliation");
  await send(admin, "Skip reconciliation", { reason });
  await textOf(admin, "restore").toContain("Withdrawals are not on hold.");

  const waiting = admin.getByTestId("waiting-payments").getByRole("row").filter({ hasText: "late-payer" });
  await waiting.getByText("May have been sent to the provider").waitFor();
  await waiting.getByRole("button", { name: "Release" }).click();
  await send(admin, "Release", { reason });
  await waiting.getByRole("button", { name: "Claim" }).click();
  await send(admin, "Claim", {});
  await waiting.getByText("Claimed by chief").waitFor();
});
