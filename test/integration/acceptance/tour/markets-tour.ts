// The routes and messages of docs/guides/markets.md: one match from its import to its corrected result.
import { waitFor } from "@quorumbook/test-support";
import { expect } from "vitest";
import * as form from "../support/forms.ts";
import { expectRefusal, expectStatus } from "../support/http.ts";
import { type Bet, betOn, newKey } from "../support/people.ts";
import { expectForm, object } from "../support/shape.ts";
import { Socket } from "../support/socket.ts";
import { messages } from "../suites/sockets.ts";
import { holds, wrote } from "./routes-tour.ts";
import type { Stop } from "./stop.ts";

const reason = "Confirmed with the organiser";
const tomorrow = new Date(Date.now() + 86_400_000).toISOString();

export async function tourMarkets(stop: Stop): Promise<void> {
  const { admin, anyone, bettor, name, logBook } = stop;
  await using socket = await Socket.open(stop.node.wsPort);
  await socket.ask({ type: "authenticate", token: stop.bettorToken }, "authenticated");
  await socket.ask({ type: "subscribe", games: [] }, "snapshot");
  const match = {
    ref: name,
    competition: "Championship",
    participants: ["Home", "Away"],
    startsAt: new Date(Date.now() - 60_000).toISOString(),
    inPlay: true,
    delayMs: 1,
    markets: [{ type: "1x2", pricing: { odds: [2, 3, 4] } }],
  };
  const imported = await admin.post<{ items: [{ fixtureId: number; gameIds: [number] }] }>("/api/fixtures", {
    fixtures: [match],
  });
  const [{ fixtureId, gameIds }] = imported.body.items;
  const [fixture, game] = [`/api/fixtures/${fixtureId}`, `/api/games/${gameIds[0]}`];
  holds(await anyone.get("/api/fixtures?competition=Championship"), 200, form.page(form.fixture));
  holds(await anyone.get(`/api/fixtures?ids=${fixtureId}`), 200, form.page(form.fixture));
  const outline = await anyone.get<{ competitions: unknown[] }>("/api/offer");
  expect(outline.body.competitions).toContainEqual(
    expect.objectContaining({
      name: "Championship",
      fixtures: expect.arrayContaining([expect.objectContaining({ id: fixtureId })]),
    }),
  );
  const screen = await anyone.get<{ fixtures: unknown[] }>("/api/first-screen");
  expect(screen.body.fixtures).toContainEqual(expect.objectContaining({ id: fixtureId }));
  holds(await admin.get("/api/admin/fixtures?state=scheduled"), 200, form.page(form.fixture));
  holds(await anyone.get(fixture), 200, form.fixture);
  expectRefusal(await anyone.get("/api/fixtures/9000000000"), 404, "fixture_not_found");
  wrote(await admin.post(`${fixture}/suspend`, { reason }), 200, form.fixture);
  wrote(await admin.post(`${fixture}/resume`), 200, form.fixture);
  const prices = { odds: [2.1, 3, 4], ifPriceVersion: 1 };
  wrote(await admin.put(`${game}/prices`, prices), 200, form.game);
  expectRefusal(await admin.put(`${game}/prices`, prices), 409, "prices_changed");
  const again = await admin.put("/api/prices", { prices: [{ gameId: gameIds[0], odds: prices.odds }] });
  expect(again.body).toEqual({ items: [{ gameId: gameIds[0], result: "same" }] });
  wrote(await admin.post(`${game}/reschedule`, { closesAt: tomorrow, reason }), 200, form.game);
  wrote(
    await admin.post(`${game}/void-bets`, { from: match.startsAt, reason }),
    200,
    object({ voided: form.count, refunded: form.count }),
  );
  const span = { from: tomorrow };
  const positions = `${fixture.replace("/api/", "/api/admin/")}/positions?from=${span.from}`;
  expect((await admin.get(positions)).body).toMatchObject({ voided: 0, positions: [] });
  expect((await admin.post(`${fixture}/void-bets`, { ...span, reason })).body).toEqual({
    voided: 0,
    refunded: 0,
  });
  const started = await admin.post(`${fixture}/start`, { startsAt: match.startsAt, reason });
  expect(started.body).toEqual({ voided: 0, restored: 0 });

  expectStatus(
    await bettor.post("/api/bets", betOn({ id: gameIds[0] }, "opt1", 100), { key: newKey() }),
    202,
  );
  await customer(stop, (await socket.next("betConfirmed"))["bet"] as Bet);
  await live(stop, fixture, game);
  const facts = { state: "final", score: [1, 0] };
  expect((await admin.post(`${fixture}/facts/preview`, { facts })).body).toMatchObject({ paid: 210 });
  expect((await admin.post(`${fixture}/facts`, { facts })).body).toMatchObject({ paid: 210 });
  const results = [{ fixtureId: Number(fixture.split("/").at(-1)), facts }];
  expect((await admin.post("/api/facts/preview", { results })).body).toEqual({});
  expect((await admin.post("/api/facts", { results })).body).toMatchObject({ items: [{ paid: 0 }] });
  holds(await admin.post(`${game}/resettle/preview`, { push: true }), 200, form.preview);
  for (const message of socket.inbox) {
    logBook.heard.add(message.type);
    expectForm(message, messages[message.type]!);
  }
}

/** The routes and refusals of docs/guides/live-matches.md. */
async function live({ admin, name }: Stop, fixture: string, game: string): Promise<void> {
  const from = [
    { type: "1x2", odds: [1.01, 1.01, 1000] },
    { type: "total", line: 9.5, odds: [1.01, 900] },
  ];
  expectRefusal(await admin.put(`${fixture}/model`, { from }), 422, "no_fit");
  wrote(await admin.put(`${fixture}/model`, { expectedGoals: [1.7, 1.1] }), 200, form.fixture);
  wrote(await admin.send("DELETE", `${game}/prices`), 200, form.game);
  wrote(await admin.put(`${fixture}/live`, { phase: "playing", score: [1, 0] }), 200, form.fixture);
  expectRefusal(await admin.post(`${game}/resume`), 409, "prices_out_of_date");
  wrote(await admin.put(`${fixture}/control`, { by: "hand" }), 200, form.fixture);
  wrote(await admin.send("PATCH", fixture, { name: `${name} derby`, reason }), 200, form.fixture);
  const dryRun = await admin.post(`${fixture}/withdraw?dryRun=true`, { participant: 2, reason });
  expect(dryRun.body).toMatchObject({ voided: 1, refunded: 100 });
}

async function customer({ admin, anyone }: Stop, bet: Bet): Promise<void> {
  const one = await admin.get<{ userId: string; cashOut: object }>(`/api/admin/bets/${bet.id}`);
  const { cashOut, ...body } = one.body;
  expect(cashOut).toHaveProperty("price");
  expect((await admin.get(`/api/admin/games/${bet.gameId}/bets`)).body).toMatchObject({ items: [body] });
  const latest = await admin.get<{ items: unknown[] }>(`/api/admin/bets?userId=${body.userId}`);
  expect(latest.body.items).toContainEqual(body);
  const user = `/api/admin/users/${body.userId}`;
  for (const path of ["customers?sort=result&limit=2", "today", "reports/betting?by=type", "reports/days"])
    await expect
      .poll(async () => (await admin.get(`/api/admin/${path}`)).body)
      .toMatchObject({ progress: 1 });
  const month = `/api/admin/months/${new Date().toISOString().slice(0, 7)}`;
  const closeOf = async () =>
    (await admin.get<{ close: { index: number } | null }>(month)).body.close ?? undefined;
  const { index: closedAt } = await waitFor("the month is counted", closeOf);
  for (const list of ["journal", "bets"])
    await expect
      .poll(async () => (await admin.get(`${month}/${list}?timeZone=UTC&index=${closedAt}&limit=2`)).body)
      .toMatchObject({ progress: 1 });
  const winner = `/api/admin/winners/${body.userId}`;
  expect((await admin.get("/api/admin/winners?by=profit")).body).toMatchObject({ shortened: false });
  expect((await admin.put(`${winner}/terms`, { stakeMax: 5_000, reason })).body).toEqual({ changed: true });
  expect((await admin.get(winner)).body).toMatchObject({ customer: { terms: { stakeMax: 5_000 } } });
  wrote(await admin.put(`${user}/terms`, { reason }), 200, object({}));
  expect((await admin.get(user)).body).toMatchObject({ userId: body.userId, terms: {} });
  holds(await admin.get(`${user}/bets`), 200, form.page(form.betDetail));
  holds(await admin.get(`${user}/transactions`), 200, form.page(form.transaction));
  expect((await admin.post(`${user}/write-off`, { reason })).body).toMatchObject({ written: 0 });
  expect((await admin.post(`${user}/credit`, { amount: 500, reason }, { key: newKey() })).status).toBe(200);
  const { items } = (await admin.get<{ items: { creditId?: number }[] }>(`${user}/transactions`)).body;
  const reversal = { creditId: items.find((row) => "creditId" in row)?.creditId, amount: 100, reason };
  expect((await admin.post(`${user}/reverse-credit`, reversal, { key: newKey() })).status).toBe(200);
  const rules = await admin.put("/api/admin/rules", { shareBp: 10_000, reason });
  expect((await anyone.get("/api/rules")).body).toEqual(rules.body);
}
