// @module-tag slow
// Two admins have the same screens open. No save undoes the other's in silence, and no screen needs a reload.
import { FIRST_CASHIER, NO_GUARDS } from "@quorumbook/test-support";
import type { Locator, Page } from "playwright-core";
import { beforeAll, beforeEach, describe, expect, test } from "vitest";
import { BLANK, PASSWORD, signIn } from "./support/browser.ts";
import { type Form, FORMS, type Typed } from "./support/forms.ts";
import { importMatches, inHours, matchOf } from "./support/matches.ts";
import { callAs } from "./support/rest.ts";
import { startSuite } from "./support/suite.ts";

const reason = "A test";
const CONFLICT = "somebody else has made a change meanwhile";

describe.each([false, true])("in a club: %s", (isClub) => {
  const suite = startSuite({ nodes: 1, settings: async () => NO_GUARDS });
  const { call } = suite;
  const ids: Record<string, unknown> = {};
  let ann: Page;
  let bob: Page;

  beforeAll(async () => {
    await suite.system.createAdmin("bob");
    const rules = isClub
      ? { payments: "none", table: true, points: { pick: "result" }, sideBets: true, showPicks: false }
      : {
          ...FIRST_CASHIER,
          risk: {},
          inPlay: {},
          reviewProfit: {},
          verifiedOnly: false,
          finalWithdrawals: false,
          confirmLoosening: false,
          promptLimits: false,
        };
    await call("PUT", "/api/admin/rules", { ...rules, reason });
    const credentials = { username: "tom", password: PASSWORD };
    await call("POST", "/api/auth/register", credentials);
    await callAs(suite.system.origin, credentials)("GET", "/api/balance");
    ids["customer"] = (await call<{ items: { id: string }[] }>("GET", "/api/auth/users?q=tom")).items[0]?.id;
    ids["match"] = (await importMatches(call, [matchOf("Ayr", "Bath", { inPlay: true })]))[0]?.fixtureId;
    const game = {
      question: "Rain?",
      outcomes: ["Yes", "No"],
      startsAt: "2099-01-01T12:00:00Z",
      pricing: { odds: [1.9, 1.9] },
    };
    ids["game"] = (await call<{ id: number }>("POST", "/api/games", game)).id;
  });

  beforeEach(async () => {
    [ann, bob] = [suite.admin, await suite.open(BLANK)];
    await signIn(bob, "bob", suite.system.admin.password);
  });

  async function open(page: Page, { path, button }: Form): Promise<Locator> {
    await page.goto(path.replace(/\{(\w+)\}/, (_, name: string) => String(ids[name])));
    if (button === undefined) return page.locator("main form");
    await page.getByRole("button", { name: button, exact: true }).first().click();
    return page.getByRole("dialog");
  }

  async function enter(form: Locator, name: string, value: Typed): Promise<void> {
    const field = form.locator(`[name=${name}]`);
    if (typeof value === "boolean") await field.setChecked(value);
    else if (await field.evaluate(({ tagName }) => tagName === "SELECT")) await field.selectOption(value);
    else await field.fill(value);
  }

  async function press(form: Locator, { submit = "Save" }: Form): Promise<void> {
    for (const field of await form.locator("[name=reason]").all()) await field.fill(reason);
    await form.getByRole("button", { name: submit, exact: true }).click();
  }

  /** A dialog closes once it is saved, and the site's screen loads again. */
  async function save(form: Locator, of: Form): Promise<void> {
    const saved =
      of.button === undefined ? form.page().waitForEvent("load") : form.waitFor({ state: "detached" });
    await Promise.all([saved, press(form, of)]);
  }

  async function expectStored(of: Form, ...fields: (readonly [string, Typed])[]): Promise<void> {
    const form = await open(ann, of);
    for (const [name, value] of fields) {
      const field = form.locator(`[name=${name}]`);
      await expect
        .poll(() => (typeof value === "boolean" ? field.isChecked() : field.inputValue()))
        .toBe(value);
    }
  }

  test.each(FORMS.filter(({ isForClubs = false }) => isForClubs === isClub))(
    "$source loses no change",
    async (of) => {
      const [name, first, second, third] = of.field;
      if (of.other) {
        const [own, theirs] = await Promise.all([open(ann, of), open(bob, of)]);
        await enter(theirs, ...of.other);
        await enter(own, name, first!);
        await save(own, of);
        await save(theirs, of);
        await expectStored(of, [name, first!], of.other);
      }
      if (second === undefined || third === undefined) return;
      const [own, theirs] = await Promise.all([open(ann, of), open(bob, of)]);
      await enter(theirs, name, third);
      await enter(own, name, second);
      await save(own, of);
      await press(theirs, of);
      await theirs.getByRole("alert").filter({ hasText: CONFLICT }).waitFor();
      await expectStored(of, [name, second]);
      // Once both values were shown, the second save is deliberate.
      await save(theirs, of);
      await expectStored(of, [name, third]);
    },
  );

  if (isClub) return;

  test("a match's limit is not raised over a colleague's lower one", async () => {
    const [match] = await importMatches(call, [
      matchOf("Cork", "Derby", { inPlay: true, startsAt: inHours(-0.1), closesAt: inHours(2) }),
    ]);
    const setLimit = (marginMax: number) =>
      call("PUT", `/api/fixtures/${match.fixtureId}/limit`, { marginMax, reason });
    await setLimit(900_000);
    await bob.goto("/admin");
    await bob.getByRole("button", { name: "Live", exact: true }).click();
    const cell = bob.getByLabel(/, Cork – Derby$/).and(bob.locator("[data-column=limit]"));
    await expect.poll(() => cell.inputValue()).toBe("9000");
    await cell.fill("8000");
    await setLimit(700_000);
    await cell.press("Enter");
    await bob.getByText(CONFLICT).waitFor();
    await expect.poll(() => cell.inputValue()).toBe("7000");
  });

  test("open screens follow a colleague's rules, block and bank details, and keep what is being typed", async () => {
    const credentials = { username: "una", password: PASSWORD };
    await call("POST", "/api/auth/register", credentials);
    await callAs(suite.system.origin, credentials)("POST", "/api/deposits", { amount: 1_000 });
    const { items } = await call<{ items: { id: string }[] }>("GET", "/api/auth/users?q=una");
    const una = await suite.open(BLANK);
    await signIn(una, "una", PASSWORD);
    await Promise.all([una.goto("/account"), ann.goto("/admin/site"), bob.goto("/admin/house")]);
    await ann.locator("[name=notice]").fill("Half a sent");
    await bob.getByTestId("risk-rules").waitFor();
    await call("PUT", "/api/auth/site", { payText: "Pay into the new bank." });
    await call("PUT", "/api/admin/rules", { risk: { dayMax: 77_700 }, reason });
    await bob.getByTestId("risk-rules").getByText("777.00").waitFor();
    await una.getByText("Pay into the new bank.").waitFor();
    await expect.poll(() => ann.locator("[name=payText]").inputValue()).toBe("Pay into the new bank.");
    expect(await ann.locator("[name=notice]").inputValue()).toBe("Half a sent");
    await bob.goto(`/admin/customers/${items[0]?.id}`);
    await bob.getByTestId("customer-access").getByText("Allowed").waitFor();
    await call("PATCH", `/api/auth/users/${items[0]?.id}`, { disabled: true });
    await bob.getByTestId("customer-access").getByText("Blocked").waitFor();
  });
});
