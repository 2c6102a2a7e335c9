// The list of what needs a person, on Today.
import { bareCashier } from "@quorumbook/test-support";
import { expect, test } from "vitest";
import { inAllLooks } from "./support/axe.ts";
import { PHONE } from "./support/browser.ts";
import { resize } from "./support/resize.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite({ nodes: 1, settings: async () => bareCashier() });

test("on a phone, an admin sees a fault first, adopts rules after a preview, and dismisses advice", async () => {
  const { admin, call } = suite;
  await call("PUT", "/api/feeds/league", { error: "the source answers 429" });
  await resize(admin, PHONE.viewport);
  await admin.goto("/admin/today");
  const list = admin.getByTestId("needs-you");
  const press = (name: string) => admin.getByRole("button", { name, exact: true }).click();
  await expect.poll(() => list.locator("summary").first().textContent()).toContain("The feed league fails");

  await list.getByText("Recommended rules that this book lacks").click();
  expect(await inAllLooks(admin)).toEqual([]);
  await press("Preview and adopt");
  await admin.getByLabel("A withdrawal waits for an admin's review").check();
  await press("Adopt");
  await list.getByText("reviewProfit").first().waitFor({ state: "detached" });
  const rules = await call("GET", "/api/rules");
  expect(rules).toMatchObject({ pendingMoney: true, reviewProfit: expect.any(Object) });
  expect(rules).toMatchObject({ verifiedOnly: false });

  const backup = list.locator(".list-item", { hasText: "There is no continuous backup." });
  expect(await backup.locator(".badge").textContent()).toBe("Risk");
  await backup.locator(".list-actions code").getByText("quorumbook backup-key backup.key").first().waitFor();
  await backup.locator("summary").click();
  const manual = await suite.open(
    (await backup.getByRole("link", { name: "manual" }).getAttribute("href")) ?? "",
  );
  expect(await manual.locator(":target").textContent()).toBe("Back up continuously");
  expect(await inAllLooks(manual)).toEqual([]);
  await backup.locator("summary").click();

  await list.getByText("The site has no minimum age.").click();
  await press("Dismiss");
  await list.getByText("Dismissed advice (1)").waitFor();
  expect(await list.getByText("The site has no minimum age.").isVisible()).toBe(false);
});
