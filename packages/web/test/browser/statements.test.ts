// @module-tag journey
// What the console shows beyond a statement's rows. With `QUORUMBOOK_PICTURES`, it leaves pictures in that folder.
import { bareCashier } from "@quorumbook/test-support";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { inAllLooks } from "./support/axe.ts";
import { PASSWORD, PHONE } from "./support/browser.ts";
import { resize } from "./support/resize.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite({ nodes: 1, settings: async () => bareCashier() });
const { call } = suite;
const reason = "A test";
const textOf = (page: Page, testId: string) => expect.poll(() => page.getByTestId(testId).textContent());

test("the desk names a deposit that the bank lacks, money to pay back and a disabled payee, and asks how far a file reaches", async () => {
  const { admin } = suite;
  await resize(admin, PHONE.viewport);
  const confirm = async () => {
    await admin.getByRole("dialog").getByRole("button", { name: "Confirm", exact: true }).click();
    await admin.getByRole("dialog").waitFor({ state: "detached" });
  };
  const check = async (name: string) => {
    expect(await inAllLooks(admin)).toEqual([]);
    const folder = process.env["QUORUMBOOK_PICTURES"];
    if (folder === undefined) return;
    for (const viewport of [{ width: 1280, height: 1000 }, PHONE.viewport]) {
      await resize(admin, viewport);
      await admin
        .getByRole("dialog")
        .getByRole("button")
        .last()
        .scrollIntoViewIfNeeded({ timeout: 500 })
        .catch(() => undefined);
      await admin.screenshot({ path: `${folder}/${name}-${viewport.width}.png`, fullPage: name !== "reach" });
    }
  };
  await call("PUT", "/api/admin/rules", {
    payments: "cashier",
    welcome: { amount: 0, stakeFirst: false },
    reason,
  });
  const body = { username: "stopped", password: PASSWORD };
  const userId = (await call<{ user: { id: string } }>("POST", "/api/auth/register", body)).user.id;
  const customer = suite.callAs("stopped");
  const { payment } = await customer<{ payment: { id: number } }>("POST", "/api/deposits", {
    amount: 90_000,
  });
  await call("POST", "/api/admin/payments", { userId, kind: "deposit", amount: 5_000, reference: "TX1" });
  await customer("POST", "/api/withdrawals", { amount: 1_100 });
  await call("POST", `/api/admin/users/${userId}/break`, { until: "2099-01-01T00:00:00Z", reason });
  await call("POST", `/api/admin/payments/${payment.id}/confirm`, { reference: "TX2" });
  await call("POST", "/api/admin/payments", { userId, kind: "chargeback", amount: 1, reference: "TX3" });
  await call("PATCH", `/api/auth/users/${userId}`, { disabled: true });
  await admin.goto("/admin/inbox");
  await admin.getByText("Refund due: received during an exclusion").waitFor();
  await admin.getByText("The account was disabled.").waitFor();
  await check("inbox");
  await admin.getByRole("button", { name: /^Release/ }).click();
  await admin.getByRole("dialog").getByText("The account was disabled.").waitFor();
  await check("release");

  const pick = async (text: string) => {
    await admin.getByRole("button", { name: "Reconcile statement" }).click();
    const file = { name: "bank.csv", mimeType: "text/csv", buffer: Buffer.from(text) };
    await admin.getByLabel("Statement", { exact: true }).setInputFiles(file);
  };
  await admin.goto("/admin/payments");
  // The page asks for the encoding of each file, and shows some words by which to check it.
  const upload = (encoding: BufferEncoding) =>
    admin.getByLabel("Statement", { exact: true }).setInputFiles({
      name: `${encoding}.csv`,
      mimeType: "text/csv",
      buffer: Buffer.from("id,type,amount,text\nTX1,deposit,50.00,Müller\n", encoding),
    });
  await admin.getByRole("button", { name: "Reconcile statement" }).click();
  await upload("latin1");
  await admin.getByLabel("Encoding of the file").selectOption("windows-1252");
  await admin.getByText("name another encoding: Müller.").waitFor();
  await check("encoding");
  await upload("utf8");
  await admin.getByLabel("Encoding of the file").waitFor({ state: "detached" });
  await admin.keyboard.press("Escape");
  await admin.reload();

  await pick("Period: 2020-01-01 - 2099-01-01\nid,type,amount\nTX1,deposit,50.00\nTX3,chargeback,0.01\n");
  await textOf(admin, "unexplained-bookedLater").toMatch(/900\.00.*TX2/);
  expect(await admin.getByRole("dialog").textContent()).not.toContain("Discrepancies: 0");
  await confirm();
  await admin.getByTestId("unexplained-bookedLater").waitFor();
  await check("unexplained");

  // The page loads itself again when it meets the recovered book.
  await suite.system.recover();
  await textOf(admin, "restore").toContain("Withdrawals are on hold until");
  await pick("id,type,amount\nTX2,deposit,900.00\n");
  await admin.getByText("Withdrawals will stay on hold.").waitFor();
  await check("reach");
  await admin.getByLabel(/This statement includes all payments/).check();
  await confirm();
  await textOf(admin, "restore").toContain("Withdrawals are not on hold.");
});
