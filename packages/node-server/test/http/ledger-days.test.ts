import { expect, it, onTestFinished, vi } from "vitest";
import { type Command, createBook, logIndex, minorUnits, unixMillis } from "@quorumbook/betting-core";
import { BUSINESS_ROUTES } from "../../src/features/business/contract.ts";
import { ledgerDays } from "../../src/features/business/ledger-days.ts";
import { conforms, expectProblem, startMemoryNode } from "../support/memory-node.ts";

const ADMIN = { as: "admin" };

it("a node reports the days from a first one on, for admins, and again at an earlier index", async () => {
  const node = await startMemoryNode({ beginsAt: Date.parse("2027-03-01T23:30Z") });
  onTestFinished(() => node.close());
  const deposit = async (amount: number) =>
    expect((await node.post("/api/deposits", { amount }, { as: "ann" })).status).toBeLessThan(300);
  const days = (query: string, call = ADMIN) => node.get(`/api/admin/reports/days?${query}`, call);
  await deposit(700);
  node.advance(3_600_000);
  await deposit(50);
  const { body } = await days("from=2027-03-02");
  conforms(BUSINESS_ROUTES["GET /api/admin/reports/days"].answer, body);
  expect(body).toMatchObject({
    progress: 1,
    items: [{ day: "2027-03-02", deposits: 50, gifts: 10_000, customerFunds: 20_750 }],
  });
  expect((await days("timeZone=UTC")).body).toEqual(body);
  await deposit(1);
  expect((await days(`from=2027-03-02&index=${body.index}`)).body).toEqual(body);
  expect((await days("from=2027-03-02&timeZone=Europe/Rome")).body).toMatchObject({
    items: [{ deposits: 751 }],
  });
  expectProblem(await days("from=2027-03-02", { as: "ann" }), 403, "forbidden");
  for (const wrong of ["from=2027-02-30", "from=2027-03-02&timeZone=Rome", "from=2027-03-02&index=9999"])
    expect((await days(wrong)).status, wrong).toBe(400);
});

it("a long count goes on in the next request, and leaves out what came meanwhile", async () => {
  const book = createBook({ openingBankroll: minorUnits(1e9) });
  const apply = (command: object) =>
    book.apply(command as Command, { index: logIndex(book.index + 1), at: unixMillis(Date.UTC(2027, 2, 1)) });
  const deposit = { type: "deposit", actor: "ann", amount: 1 };
  for (let rows = 0; rows < 6_000; rows++) apply(deposit);
  // Every step seems slow, so a request takes the least number of them.
  let now = 0;
  const clock = vi.spyOn(performance, "now").mockImplementation(() => (now += 100));
  onTestFinished(() => clock.mockRestore());
  const first = await ledgerDays(book, { from: "2027-03-01" });
  expect(first).toMatchObject({ index: 6_000, items: [] });
  apply(deposit);
  expect(await ledgerDays(book, { from: "2027-03-01", index: first.index })).toMatchObject({
    progress: 1,
    items: [{ deposits: 6_000, gifts: 10_000, customerFunds: 16_000 }],
  });
});
