import { createBackupKey } from "@quorumbook/server-kit";
import { assertNo } from "@quorumbook/test-support";
import { expect, onTestFinished, test } from "vitest";
import { BookNotes } from "../../src/backup/succession/notes.ts";
import { endBook, liftMark } from "../../src/backup/succession/rivals.ts";
import { payoutHold } from "../../src/features/payments/payout-hold.ts";
import { receiptKeyFor } from "../../src/security/receipt-key.ts";
import { expectProblem, startMemoryNode } from "../support/memory-node.ts";
import { MemoryPlace } from "../support/memory-place.ts";
import { cashierNode, NOW, OLD } from "./payments/cashier-node.ts";

const LIFT = "/api/admin/payout-hold/lift";

test("a machine's own key ends no book, but even a club reports its mark", async () => {
  const place = new MemoryPlace();
  const book = await startMemoryNode({
    backup: { place, publicKeys: [(await createBackupKey()).publicKey], keepMs: 1 },
  });
  onTestFinished(() => book.close());
  const { services } = book.node;
  const own = { notes: new BookNotes(place, services.bookId!), key: receiptKeyFor("memory", "hush") };
  await endBook(own, { at: 1 });
  await services.succession.look(own.notes);
  expect(services.succession.ended).toBeUndefined();
  expect(services.ownReport().storeHold).toContain("somebody has this book's keys");
});

test("an ended book says why it takes no write, and no admin can lift that", async () => {
  const place = new MemoryPlace();
  place.isDown = true;
  const backup = { place, publicKeys: [], keepMs: 1 };
  const book = await startMemoryNode({ backup, rules: { payments: "cashier" } });
  onTestFinished(() => book.close());
  const gameId = await book.openGame();
  const { services } = book.node;
  const bet = () =>
    book.post("/api/bets", { gameId, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" }, { as: "7" });

  // A store out of reach holds payouts, and no bet. The node reports that once a read has failed.
  expect(payoutHold(services)).toContain("has not read the backup storage");
  const read = services.succession.look(new BookNotes(place, services.bookId!));
  await expect(read).rejects.toThrow("cannot be reached");
  expect(services.ownReport().storeHold).toContain("has not read the backup storage");
  expect((await bet()).status).toBe(201);
  expectProblem(await book.post(LIFT, {}, { as: "7" }), 403, "forbidden");
  expectProblem(await book.post(LIFT, { minutes: 1_441 }, { as: "admin" }), 400, "invalid_request");
  expect((await book.post(LIFT, {}, { as: "admin" })).body).toEqual({ until: "2026-11-22T13:00:00.000Z" });
  expect(payoutHold(services)).toBeUndefined();

  place.isDown = false;
  const own = { notes: new BookNotes(place, services.bookId!), key: receiptKeyFor("memory", "hush") };
  await endBook(own, { at: 0, successor: "b".repeat(16) });
  await services.succession.look(own.notes);
  const digest = book.digest();
  const refused = await bet();
  expectProblem(refused, 503, "book_ended");
  expect(refused.body["detail"]).toContain("the book bbbbbbbbbbbbbbbb has taken over its backup storage");
  expectProblem(await book.post(LIFT, {}, { as: "admin" }), 403, "forbidden");
  expect([book.digest(), (await book.get("/api/balance", { as: "7" })).status]).toEqual([digest, 200]);

  await liftMark(own, { at: 1, replaced: [] });
  await services.succession.look(own.notes);
  expect((await bet()).status).toBe(201);
});

test("a book whose mark an operator lifts pays nothing before it knows what its successor has paid", async () => {
  const place = new MemoryPlace();
  const { node, admin, cashier, balanceOf } = await cashierNode({
    backup: { place, publicKeys: [], keepMs: 1 },
  });
  const { services } = node.node;
  const id = services.bookId!;
  const own = { notes: new BookNotes(place, id), key: receiptKeyFor("memory", "hush") };
  await admin("payout-hold/lift", {});
  const offered = async () => (await cashier("payouts")).body["items"];
  expect(await offered()).toMatchObject([{ id: 3 }]);
  async function endAndLift(at: number): Promise<void> {
    await endBook(own, { at, successor: OLD });
    await services.succession.look(own.notes);
    await liftMark(own, { at: at + 1, replaced: [OLD], hasGap: true });
    await services.succession.look(own.notes);
    expect(services.permissions.allows("write")).toBe(false);
    await expect.poll(() => services.permissions.allows("write")).toBe(true);
  }

  await endAndLift(NOW - 5_000);
  const held = await offered();
  expect(held).toBeDefined();
  assertNo("wrongly granted access", () => expect(held).toEqual([]));
  expect((await admin("restore")).body["restore"]).toMatchObject({
    lacksFrom: new Date(NOW - 5_000).toISOString(),
    inDoubt: [{ id: 3 }],
  });
  const statement = `id,amount,userId,text\nin-2,50.00,bob,\npo-3,-30.00,ann,${id}-3\npo-5,-70.00,ann,${OLD}-5`;
  const period = { from: "2020-01-01", until: new Date(node.log.now()).toISOString() };
  expect((await admin("payments/reconcile", { statement, period })).body).toMatchObject({
    differences: [{ verdict: "confirmed" }, { verdict: "entered" }],
    hold: null,
  });
  await services.succession.look(own.notes);
  assertNo("lost or doubled write", () => expect(balanceOf("ann")).toBe(0));
  expect([services.permissions.allows("write"), services.machine.book.name?.bookId]).toEqual([true, id]);

  await endAndLift(NOW - 1_000);
  expect(services.machine.book.holdsPayouts).toBe(true);
});
