// @module-tag feature
// What the two routes add to a comparison: their checks, the end of the hold, and the debtors.
import { expect, it, vi } from "vitest";
import { ProblemError } from "../../src/contract/problem-codes.ts";
import { OLD, restored } from "./restored.ts";

it("the routes catch up with the log, help to name columns, and end the hold once", async () => {
  const { node, admin, cashier, reconcile, preview } = await restored();
  const { gateway, archiveAccess } = node.node.services;
  const barrier = vi.spyOn(gateway, "barrier");
  const deposit = { reference: "a", userId: "bob", kind: "deposit", amount: 2_000 };
  expect((await cashier("payments/report", { ...deposit, status: "failed" })).body).toEqual({
    payment: null,
    changed: false,
  });
  const odd = "Nr,Sum,Who\na,1.00,ann\n";
  expect((await preview(odd, { meanings: {} })).warning).toContain("Say which columns");
  expect(barrier).toHaveBeenCalledTimes(2);
  for (const refused of [
    await preview(odd),
    await reconcile(odd, { meanings: {} }),
    await preview("1\n", { meanings: {} }),
    await preview("id,amount\na,1\n", { meanings: {} }),
  ])
    expect(refused).toMatchObject({ code: "invalid_request" });

  const all = `id,amount,user,note\npo-5,-70.00,ann,${OLD}-5\n`;
  expect((await preview(all)).debtors).toEqual([]);
  vi.spyOn(archiveAccess, "read").mockRejectedValueOnce(
    new ProblemError({ code: "no_leader", detail: "Wait." }),
  );
  expect(await preview(all)).toMatchObject({ code: "no_leader" });

  const accept = () => admin("payments/reconcile", { accept: "Nothing has moved" });
  const [first, second] = [await accept(), await accept()];
  expect([first.body, second.commandIndex]).toMatchObject([{ hold: null, warning: null }, undefined]);
  expect(first.body).not.toHaveProperty("file");
  expect((await cashier("payments/report", { ...deposit, status: "done" })).body["changed"]).toBe(true);
});
