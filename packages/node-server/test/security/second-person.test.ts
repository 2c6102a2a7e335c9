import { expect, it, onTestFinished } from "vitest";
import type { GuardedAction } from "../../src/contract/route.ts";
import { expectProblem, startMemoryNode } from "../support/memory-node.ts";

const BANKROLL = "/api/admin/bankroll";
const BODY = { amount: 500, reason: "More room" };

async function start(secondPerson: readonly GuardedAction[]) {
  const node = await startMemoryNode({ secondPerson });
  onTestFinished(() => node.close());
  const send = (as: string, approval?: unknown, body: object = BODY, path = BANKROLL) =>
    node.post(path, body, {
      as,
      role: "admin",
      headers: typeof approval === "string" ? { "book-approval": approval } : {},
    });
  for (const as of ["ann", "bob", "cy"]) await node.get("/api/balance", { as });
  return { node, send, house: () => node.node.services.machine.book.totals().house };
}

it("a guarded action waits for another admin, and then happens once", async () => {
  const { send, house } = await start(["bankroll"]);
  const before = house();
  const asked = await send("ann");
  expectProblem(asked, 403, "second_person_required");
  expect(house()).toBe(before);
  for (const admin of ["bob", "bob", "cy"])
    expect((await send(admin, asked.body["approval"])).status).toBeLessThan(300);
  expect(house()).toBe(before + 500);
});

it("an approval does not hold for its author, a bettor, another request, or after 15 minutes", async () => {
  const { node, send } = await start(["bankroll", "void"]);
  await node.openGame();
  await node.openGame();
  const digest = node.digest();
  const approval = String((await send("ann")).body["approval"]);
  const voiding = (await send("ann", undefined, { reason: "Rain" }, "/api/games/1/void")).body["approval"];
  const refusals = [
    await send("ann", approval),
    await send("bob", `${approval}x`),
    await send("bob", approval, { ...BODY, amount: 501 }),
    await send("bob", voiding, { reason: "Rain" }, "/api/games/2/void"),
    await node.post(BANKROLL, BODY, { as: "cy", headers: { "book-approval": approval } }),
  ];
  node.advance(15 * 60_000);
  for (const answer of [...refusals, await send("bob", approval)]) expectProblem(answer, 403, "forbidden");
  expect(node.digest()).toBe(digest);
});

it("other actions need one admin, but a false approval is still refused", async () => {
  const { send } = await start(["settle"]);
  expectProblem(await send("ann", "e30.abc"), 403, "forbidden");
  expect((await send("ann")).status).toBeLessThan(300);
});
