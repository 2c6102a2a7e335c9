// An operator's book as `init` makes it: a customer on a break tries to come back under other names.
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { parseEnv } from "node:util";
import { builtProgram } from "@quorumbook/test-support/programs";
import type { Page } from "playwright-core";
import { outputOf, testFetch } from "@quorumbook/test-support";
import { expect, onTestFinished, test } from "vitest";
import { mailServer } from "../../packages/auth-server/test/mail-server.ts";
import { onPhone } from "../../packages/web/test/browser/support/axe.ts";
import {
  BLANK,
  DESKTOP,
  launchChromium,
  openPage,
  PASSWORD,
  PHONE,
  signIn,
} from "../../packages/web/test/browser/support/browser.ts";
import { callAs, expectDenied } from "../../packages/web/test/browser/support/rest.ts";
import { startSystem } from "../../packages/web/test/browser/support/system.ts";

const INIT =
  "init --kind operator --admins 1 --bankroll 50000 --backup none --yes --name Bets --currency EUR --domain none --feeds none";
const reason = "A test";
const press = (page: Page, name: string) => page.getByRole("button", { name, exact: true }).last().click();

test("a break reaches every account with the same mailbox or reference, also after an erasure", {
  timeout: 400_000,
}, async () => {
  const [smtp, browser] = [await mailServer(), await launchChromium()];
  onTestFinished(() => browser.close());
  const system = await startSystem({
    nodes: 1,
    async settings(origin, folder) {
      await outputOf([process.execPath, builtProgram("main"), ...INIT.split(" ")], {
        cwd: folder,
      });
      const file = join(folder, "quorumbook.env");
      const written = parseEnv(readFileSync(file, "utf8"));
      rmSync(file);
      return {
        ...written,
        QUORUMBOOK_ADMIN_SECOND_FACTOR: "0",
        QUORUMBOOK_ACCESS_TTL: "900",
        QUORUMBOOK_ORIGIN: origin,
        QUORUMBOOK_SMTP_URL: smtp.settings.url.href,
        QUORUMBOOK_MAIL_FROM: smtp.settings.from,
      };
    },
  });
  const admin = callAs(system.origin, system.admin);
  const post = (path: string, body: object) =>
    testFetch(system.origin + path, {
      method: "POST",
      headers: { "content-type": "application/json" },
      body: JSON.stringify(body),
    });
  async function customer(username: string, email?: string) {
    const registered = await post("/api/auth/register", { username, password: PASSWORD });
    const { id } = ((await registered.json()) as { user: { id: string } }).user;
    const call = callAs(system.origin, { username, password: PASSWORD });
    if (email !== undefined) {
      await call("PUT", "/api/auth/email", { email, currentPassword: PASSWORD });
      let token: string | undefined;
      // The owner also gets mails that have no link.
      await expect
        .poll(
          () =>
            (token = /token=([\w-]+)/.exec(
              smtp.mails.find(({ to }) => to?.[0]?.address === email)?.text ?? "",
            )?.[1]),
        )
        .toBeDefined();
      expect((await post("/api/auth/email/confirm", { token })).status).toBe(204);
    }
    await call("GET", "/api/balance");
    await admin("PUT", `/api/admin/users/${id}/terms`, { verified: true, reason });
    return { id, deposit: () => call("POST", "/api/deposits", { amount: 100 }) };
  }
  const phone = await openPage(browser, system, BLANK, { ...PHONE, reducedMotion: "reduce" });
  const desk = await openPage(browser, system, BLANK, DESKTOP);
  for (const { page } of [phone, desk]) page.setDefaultTimeout(90_000);

  // The first deposit waits for the customer's word on a limit, and the limit holds for it.
  const carl = await customer("carl", "carl@example.test");
  await signIn(phone.page, "carl", PASSWORD);
  await phone.page.goto("/account");
  await phone.page.getByRole("heading", { name: "Time-out or self-exclusion" }).waitFor();
  await phone.page.getByLabel("Amount").fill("30");
  await press(phone.page, "Deposit");
  await phone.page.getByLabel("Deposit limit", { exact: true }).fill("50");
  expect(await onPhone(phone.page)).toEqual([]);
  await press(phone.page, "Set limit and deposit");
  await phone.page.getByText("No. 1").waitFor();
  await admin("POST", "/api/admin/payments/1/confirm", { reference: "first" });
  await phone.page.getByTestId("net-deposits").getByText("30.00").waitFor();
  await phone.page.locator("[name='deposit.month']").fill("500");
  await press(phone.page, "Save limits");
  await phone.page.getByText("You can confirm your limit increase").waitFor();

  const startsAt = new Date(Date.now() - 60_000).toISOString();
  const markets = [{ type: "1x2", pricing: { odds: [1.95, 3.6, 4.1] } }];
  const match = {
    ref: "live",
    competition: "Cup",
    participants: ["North", "South"],
    startsAt,
    inPlay: true,
    markets,
  };
  await admin("POST", "/api/admin/bankroll", { amount: 10_000_000, reason });
  await admin("POST", "/api/fixtures", { fixtures: [match] });
  for (const path of ["/matches/1", "/"]) {
    await phone.page.goto(path);
    await phone.page.getByText("Live broadcasts").waitFor();
  }
  await phone.page.getByRole("link", { name: "Betting rules" }).click();
  await phone.page.getByText("current value of your bet less a 4% margin").waitFor();
  expect(await onPhone(phone.page)).toEqual([]);

  // The slip knows the limit of a person, which only the book can tell it.
  await admin("PUT", "/api/admin/rules", { risk: { personMax: 950 }, reason });
  await phone.page.goto("/matches/1");
  await phone.page.getByRole("button", { name: /1\.95/ }).first().click();
  await expect.poll(() => phone.page.getByTestId("stake-note").textContent()).toContain("10.01");

  // The customer asks for a break by telephone.
  await desk.page.goto("/login");
  await desk.page.getByLabel("Username").fill(system.admin.username);
  await desk.page.getByLabel("Password", { exact: true }).fill(system.admin.password);
  await press(desk.page, "Sign in");
  await desk.page.waitForURL((url) => url.pathname !== "/login");
  await desk.page.goto("/admin/house");
  await desk.page.getByTestId("risk-rules").getByText("9.50").waitFor();
  await press(desk.page, "Edit risk limits");
  await desk.page.locator("dialog [name=personMax]").fill("");
  await desk.page.locator("dialog [name=reason]").fill("The default");
  await press(desk.page, "Save");
  await desk.page.getByTestId("risk-rules").getByText("2,000.00").waitFor();
  await desk.page.goto(`/admin/customers/${carl.id}`);
  await press(desk.page, "Set reference");
  await desk.page.locator("dialog [name=reference]").fill("AB 123-456");
  await press(desk.page, "Save");
  await desk.page.getByTestId("customer-person").getByText("Set", { exact: true }).waitFor();
  await press(desk.page, "Set an exclusion");
  await desk.page.locator("dialog [name=until]").fill(`${new Date().getFullYear() + 2}-01-01T12:00`);
  await desk.page.locator("dialog [name=reason]").fill("He rang");
  await press(desk.page, "Set an exclusion");
  await desk.page.getByText("Exclusion set by staff").waitFor();
  await phone.page.goto("/");
  await phone.page.getByTestId("break").waitFor();

  await admin("PATCH", `/api/auth/users/${carl.id}`, { disabled: true });
  await admin("DELETE", `/api/auth/users/${carl.id}`);
  expect(await admin("GET", `/api/auth/users/${carl.id}/person`)).toHaveProperty("keptUntil");
  const [byMail, byPapers] = [await customer("carl2", "carl+new@example.test"), await customer("carl3")];
  await byPapers.deposit();
  await admin("PUT", `/api/auth/users/${byPapers.id}/reference`, { reference: "ab123456" });
  await expectDenied(byPapers.deposit(), "excluded");
  // An address is confirmed even while the book does not answer, and its accounts are then linked later.
  await expect(byMail.deposit()).rejects.toThrow('"excluded"');

  // The second account turns out to be a brother's.
  await desk.page.goto(`/admin/customers/${byMail.id}`);
  await desk.page.getByText("confirmed the same email address").waitFor();
  await press(desk.page, "Unlink this account");
  await desk.page.locator("dialog [name=reason]").fill("His brother");
  await press(desk.page, "Unlink this account");
  await desk.page.getByText("No active exclusions.").waitFor();
  await byMail.deposit();
  await expectDenied(byPapers.deposit(), "excluded");
  expect([...phone.faults, ...desk.faults]).toEqual([]);
});
