// The routes and messages of docs/guides/payments.md. A book of play money gets no cashier, so those have a book of their own.

import { assertNo } from "@quorumbook/test-support";
import { expect } from "vitest";
import { messages } from "../suites/sockets.ts";
import { expectRefusal } from "../support/http.ts";
import { newKey } from "../support/people.ts";
import { expectForm } from "../support/shape.ts";
import { Socket } from "../support/socket.ts";
import type { Stop } from "./stop.ts";

const reason = "Checked against the bank statement";

interface Booked {
  readonly payment: { readonly id: number; readonly userId: string; readonly state: string };
  readonly balance: number;
}

export async function tourCashier({
  admin,
  bettor,
  name,
  node,
  bettorToken,
  adminToken,
  logBook,
}: Omit<Stop, "leader" | "anyone" | "operator">): Promise<void> {
  await using own = await Socket.open(node.wsPort);
  await using cashier = await Socket.open(node.wsPort);
  await own.ask({ type: "authenticate", token: bettorToken }, "authenticated");
  await cashier.ask({ type: "authenticate", token: adminToken }, "authenticated");
  const deposit = () => bettor.post<Booked>("/api/deposits", { amount: 100 }, { key: newKey() });
  const asked = await deposit();
  expect(asked.status).toBe(202);
  const { id, userId } = asked.body.payment;
  expect((await bettor.get(`/api/payments/${id}`)).body).toEqual(asked.body.payment);
  expect((await bettor.get("/api/payments")).body).toMatchObject({ items: [{ id }] });
  expect((await admin.get(`/api/admin/payments?state=requested&userId=${userId}`)).body).toMatchObject({
    items: [{ id }],
  });
  expect((await admin.get(`/api/admin/payments/${id}`)).body).toMatchObject(asked.body.payment);
  expect((await bettor.post<Booked>(`/api/payments/${id}/cancel`, {})).body.payment.state).toBe("cancelled");
  const confirmed = await admin.post<Booked>(`/api/admin/payments/${id}/confirm`, { reference: name });
  expect(confirmed.status).toBe(200);
  assertNo("lost or doubled write", () => expect(confirmed.body.balance).toBe(asked.body.balance + 100));
  expectRefusal(await admin.post(`/api/admin/payments/${id}/fail`, { reason }), 409, "payment_closed");
  expectRefusal(await bettor.get("/api/payments/999999"), 404, "payment_not_found");
  const chargeback = { userId, kind: "chargeback", amount: 100, reference: name };
  expectRefusal(await admin.post("/api/admin/payments", chargeback), 409, "reference_used");
  expect((await admin.post("/api/admin/payments", { ...chargeback, reference: `${name}-back` })).status).toBe(
    201,
  );
  const second = (await deposit()).body.payment.id;
  expect((await admin.post(`/api/admin/payments/${second}/fail`, { reason })).status).toBe(200);
  for (const socket of [own, cashier]) {
    await socket.settle();
    const changes = socket.all("paymentChanged");
    if (socket === own) assertNo("gap in a stream", () => expect(changes).toHaveLength(6));
    else expect(changes).toHaveLength(6);
    for (const message of changes) expectForm(message, messages[message.type]!);
  }
  logBook.heard.add("paymentChanged");

  await admin.post("/api/admin/payments", { userId, kind: "deposit", amount: 1, reference: `${name}-in` });
  const out = (await bettor.post<Booked>("/api/withdrawals", { amount: 1 }, { key: newKey() })).body.payment
    .id;
  const { payment } = (
    await admin.post<{ payment: { lastingId: string } }>(`/api/admin/payments/${out}/claim`, {})
  ).body;
  expect((await admin.get("/api/admin/payouts")).body).toMatchObject({ items: [payment], hold: null });
  expect((await admin.post(`/api/admin/payments/${out}/release`, { reason })).status).toBe(200);
  const sent = {
    lastingId: payment.lastingId,
    userId,
    kind: "withdrawal",
    amount: 1,
    reference: `${name}-out`,
    status: "pending",
  };
  expect((await admin.post("/api/admin/payments/report", sent)).body).toMatchObject({ changed: true });
  expectRefusal(
    await admin.post("/api/admin/payments/report", { ...sent, amount: 2 }),
    409,
    "payment_differs",
  );
  expectRefusal(await admin.post(`/api/admin/payments/${out}/fail`, { reason }), 409, "payment_claimed");
  const statement = `reference,type,amount\n${name}-out,payout,0.01\n`;
  expect((await admin.post("/api/admin/payments/reconcile", { statement })).body).toMatchObject({
    differences: [{ verdict: "confirmed", paymentId: out }],
  });
  expect((await admin.get("/api/admin/restore")).body).toEqual({ restore: null, hold: null });
}

/** The book keeps its rules for the rest of the tour. */
export async function tourMoney({ admin, bettor, name }: Stop): Promise<void> {
  const setRules = async (rules: object) =>
    expect((await admin.put("/api/admin/rules", { ...rules, reason })).status).toBe(200);
  const deposit = () => bettor.post("/api/deposits", { amount: 100 }, { key: newKey() });
  const { userId } = (await bettor.get<{ userId: string }>("/api/balance")).body;
  try {
    await setRules({ payments: "none", table: true, allowance: { amount: 1, everyDays: 1 } });
    expectRefusal(await deposit(), 403, "payments_off");
    expect((await bettor.get("/api/allowance")).body).toEqual({
      amount: 1,
      everyDays: 1,
      missing: 0,
      dueAt: null,
    });
    expect((await bettor.post("/api/allowance", {})).body).toMatchObject({ amount: 0 });
    expect((await bettor.get("/api/table")).body).toMatchObject({ own: { userId } });
    expect((await bettor.get("/api/seasons")).body).toMatchObject({ items: [{ number: 1, endedAt: null }] });
    expect((await bettor.get("/api/rounds")).body).toMatchObject({ season: 1 });
    expect((await bettor.get("/api/standings")).body).toMatchObject({ own: { userId } });
    expect((await bettor.get(`/api/members/${userId}`)).body).toMatchObject({ picks: [] });
    expect((await bettor.get("/api/visit")).body).toMatchObject({ season: 1, own: { userId } });
    expect((await bettor.get("/api/round")).body).toMatchObject({ season: 1, game: null });
    for (const table of ["grid", "standings", "rounds", "seasons"])
      expect((await bettor.get(`/api/points/${table}`)).body).toHaveProperty("items");
    expect((await bettor.get(`/api/points/members/${userId}`)).body).toMatchObject({ roundsWon: 0 });
    expect((await bettor.get("/api/points/adjustments")).body).toMatchObject({ items: [] });
    const adjustment = { members: [{ userId, points: 12.5 }], reason: "Joined in round 4" };
    expectRefusal(
      await admin.post("/api/admin/points/adjustments", adjustment, { key: "late-joiner" }),
      400,
      "invalid_request",
    );
    expect((await admin.get(`/api/admin/missing-picks?members=${userId}`)).body).toHaveProperty("items");
    expect((await admin.get("/api/admin/seasons/next")).body).toMatchObject({ season: 2, isPossible: false });
    expect((await admin.post("/api/admin/seasons", { season: 2 })).body).toMatchObject({
      code: "not_play_money",
    });
    expect((await bettor.get("/api/fixtures/1/picks")).body).toMatchObject({ code: "not_found" });
    expect((await admin.get("/api/admin/bulletin")).body).toHaveProperty("overdue");
    for (const path of ["/api/results", "/api/bets/refused"])
      expect((await bettor.get(path)).body).toHaveProperty("items");
    for (const path of ["/api/admin/results", `/api/admin/users/${userId}/bets/refused`])
      expect((await admin.get(path)).body).toHaveProperty("items");
  } finally {
    await setRules({ payments: "self", table: false, allowance: null });
  }
  const markets = [{ type: "bothScore", pricing: { odds: [1.9, 1.9] } }];
  const fixture = {
    ref: `${name}-limit`,
    competition: "Regional League",
    participants: [`${name} A`, `${name} B`],
    startsAt: "2099-01-01T15:00:00Z",
    markets,
  };
  const imported = await admin.post<{ items: [{ fixtureId: number; gameIds: [number] }] }>("/api/fixtures", {
    fixtures: [fixture],
  });
  const [{ fixtureId, gameIds }] = imported.body.items;
  expectRefusal(await bettor.post(`/api/fixtures/${fixtureId}/pick`, { winner: 1 }), 409, "picks_not_open");
  expectRefusal(
    await bettor.post(`/api/fixtures/${fixtureId}/joker`, { joker: true }),
    409,
    "picks_not_open",
  );
  for (const path of [`/api/fixtures/${fixtureId}/limit`, `/api/games/${gameIds[0]}/limit`])
    expect((await admin.put(path, { marginMax: 9_000, reason })).body).toEqual({ marginMax: 9_000, gameIds });
  await admin.post(`/api/games/${gameIds[0]}/void`, {});
}
