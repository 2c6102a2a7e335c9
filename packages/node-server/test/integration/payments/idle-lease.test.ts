// The ways by which a cashier learns of a payout, at a node whose lease has lapsed.
import { once } from "node:events";
import { assertNo } from "@quorumbook/test-support";
import { expect, onTestFinished, test, vi } from "vitest";
import { BookNotes } from "../../../src/backup/succession/notes.ts";
import { endBook } from "../../../src/backup/succession/rivals.ts";
import { receiptKeyFor } from "../../../src/security/receipt-key.ts";
import { MemoryPlace } from "../../support/memory-place.ts";
import { cashierNode, KEY } from "./cashier-node.ts";

async function idleNode() {
  const place = new MemoryPlace();
  const book = await cashierNode({ backup: { place, publicKeys: [], keepMs: 1 } });
  const { services } = book.node.node;
  const { jobs } = services;
  const port = await book.node.port();
  await expect.poll(() => services.permissions.refusal("payout")).toBeUndefined();
  // From here on, only a request makes the node read.
  await jobs.stop(jobs.started.filter(({ name }) => name === "succession" || name === "signs-of-life"));
  const get = vi.spyOn(place, "get");
  const [now, clock] = [Date.now, { aheadMs: 0 }];
  const spy = vi.spyOn(Date, "now").mockImplementation(() => now() + clock.aheadMs);
  onTestFinished(() => spy.mockRestore());
  /** Lets the lease lapse, and says whether the call has read the mark. */
  async function afterRest<Result>(call: () => Promise<Result>): Promise<[Result, boolean]> {
    clock.aheadMs += 60_000;
    get.mockClear();
    return [await call(), get.mock.calls.some(([name]) => name.endsWith(".ended"))];
  }
  const end = () =>
    endBook(
      { notes: new BookNotes(place, services.bookId!), key: receiptKeyFor("memory", "hush") },
      { at: 1 },
    );
  return { ...book, services, port, afterRest, end };
}

const ENTERED = { userId: "ann", kind: "withdrawal", amount: 1, reference: "cash" };
const OFFERS = [
  ["payouts", undefined, { body: { items: [{ id: 3 }], hold: null } }, { body: { items: [] } }],
  [
    "payments?state=requested&kind=withdrawal",
    undefined,
    { body: { items: [{ id: 3 }] } },
    { body: { items: [] } },
  ],
  ["payments/3", undefined, { status: 200 }, { status: 404 }],
  ["payments/3/claim", {}, { status: 200 }, { body: { code: "payouts_held" } }],
  ["payments", ENTERED, { status: 201 }, { body: { code: "payouts_held" } }],
] as const;

test.each(OFFERS)("%s reads the mark before it offers a payout", async (path, body, offered) => {
  const { cashier, afterRest } = await idleNode();
  expect(await afterRest(() => cashier(path, body))).toMatchObject([offered, true]);
});

test.each(OFFERS)("%s offers none if it finds the mark", async (path, body, _, refused) => {
  const { cashier, afterRest, end } = await idleNode();
  await end();
  const [answer, hasRead] = await afterRest(() => cashier(path, body));
  if (answer.status < 300) assertNo("wrongly granted access", () => expect(answer).toMatchObject(refused));
  expect([answer, hasRead]).toMatchObject([refused, true]);
});

test("a cashier that asks for work costs no read while nothing is left to send, and no report names a hold", async () => {
  const { cashier, admin, services, afterRest } = await idleNode();
  await afterRest(() => cashier("payments/3/claim", {}));
  await cashier("payments/3/claim", { providerReference: "po" });
  expect(await afterRest(() => cashier("payouts"))).toMatchObject([
    { body: { items: [{ id: 3 }], hold: null } },
    false,
  ]);
  expect(await afterRest(() => cashier("payments"))).toMatchObject([{ status: 200 }, false]);
  expect(await afterRest(() => admin("restore"))).toMatchObject([{ body: { hold: null } }, false]);
  expect(services.ownReport().storeHold).toBeUndefined();
});

test.each([
  ["a living book", false, ["withdrawal", "deposit"]],
  ["an ended book", true, []],
])("the socket of %s tells its cashier what it may, in order", async (_, hasEnded, kinds) => {
  const { node, services, port, afterRest, end } = await idleNode();
  const socket = new WebSocket(`ws://127.0.0.1:${port}/ws`);
  onTestFinished(() => socket.close());
  const heard: string[] = [];
  socket.addEventListener("message", ({ data }) => {
    const { type, payment } = JSON.parse(String(data));
    heard.push(type === "paymentChanged" ? payment.kind : type);
  });
  await once(socket, "open");
  socket.send(JSON.stringify({ type: "authenticate", token: KEY }));
  await expect.poll(() => heard).toContain("authenticated");
  if (hasEnded) await end();
  const [{ status }] = await afterRest(() => node.post("/api/withdrawals", { amount: 5 }, { as: "bob" }));
  await node.post("/api/deposits", { amount: 5 }, { as: "bob" });
  await services.succession.renewLease();
  socket.send(JSON.stringify({ type: "ping" }));
  await expect.poll(() => heard).toContain("pong");
  if (hasEnded) assertNo("wrongly granted access", () => expect(heard).not.toContain("withdrawal"));
  expect(status).toBe(202);
  expect(heard.filter((kind) => kind === "withdrawal" || (!hasEnded && kind === "deposit"))).toEqual(kinds);
});
