// Money that waiting decisions hold, as the customer and two admins see it on a phone.
import { bareCashier } from "@quorumbook/test-support";
import { expect, test } from "vitest";
import { inAllLooks } from "./support/axe.ts";
import { BLANK, PASSWORD, PHONE, signIn } from "./support/browser.ts";
import { callAs } from "./support/rest.ts";
import { startSuite } from "./support/suite.ts";

const suite = startSuite({
  nodes: 1,
  settings: async () => ({
    ...bareCashier({ welcome: { amount: 0 } }),
    QUORUMBOOK_SECOND_PERSON: "payments",
  }),
});
const { call } = suite;

test("everybody is told what waiting chargebacks hold, and an admin declines them all", async () => {
  const { origin, admin } = suite.system;
  await suite.system.createAdmin("bob");
  const second = callAs(origin, { username: "bob", password: admin.password });
  const registered = { username: "ann", password: PASSWORD };
  const { id: userId } = (await call<{ user: { id: string } }>("POST", "/api/auth/register", registered))
    .user;
  const customer = suite.callAs("ann");
  await customer("GET", "/api/balance");
  await call(
    "POST",
    "/api/admin/payments",
    { userId, kind: "deposit", amount: 10_000, reference: "in" },
    second,
  );
  for (const reference of ["back-1", "back-2", "back-3"]) {
    const chargeback = { userId, kind: "chargeback", amount: 2_000, reference };
    await expect(call("POST", "/api/admin/payments", chargeback)).rejects.toThrow("second_person_required");
  }

  const ann = await suite.open(BLANK, PHONE);
  await signIn(ann, "ann", PASSWORD);
  await ann.goto("/account");
  await ann.getByText("60.00 is on hold while we check").waitFor();
  expect(await inAllLooks(ann)).toEqual([]);
  await customer("POST", "/api/withdrawals", { amount: 5_000 });

  const bob = await suite.open(BLANK, PHONE);
  await signIn(bob, "bob", admin.password);
  await bob.goto(`/admin/customers/${userId}`);
  await expect.poll(() => bob.getByTestId("customer-holds").getByRole("listitem").count()).toBe(3);
  expect(await inAllLooks(bob)).toEqual([]);
  await bob.goto("/admin/payments");
  const waiting = bob.getByTestId("waiting-payments").getByRole("row").filter({ hasText: "ann" });
  await waiting.getByText("would take this money from the customer").waitFor();

  await bob.goto("/admin/inbox");
  await bob.getByRole("button", { name: `Decline all 3 from ${admin.username}` }).click();
  const dialog = bob.getByRole("dialog");
  await dialog.getByText("releases 1 withdrawal with a total of 50.00").waitFor();
  expect(await inAllLooks(bob)).toEqual([]);
  await dialog.getByRole("button", { name: "Decline all", exact: true }).click();
  await bob.getByText("3 entries declined.").waitFor();
  await call("POST", "/api/admin/payments/2/claim", {});
  await ann.reload();
  await ann.getByText("Withdrawable").waitFor();
  expect(await ann.getByTestId("disputed-money").count()).toBe(0);
});
