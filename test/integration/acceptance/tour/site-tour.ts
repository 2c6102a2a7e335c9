// The routes of a site's book, with its key and with a user's token.
import { expect } from "vitest";
import { expectRefusal, expectStatus, type Http } from "../support/http.ts";
import { newKey } from "../support/people.ts";

export async function tourSite(site: Http): Promise<void> {
  const signIn = (userId: string, name: string) =>
    site.post<{ accessToken: string }>("/api/site/tokens", { userId, name });
  const ann = site.as((await signIn("4711", "Ann")).body.accessToken);
  const deposit = { userId: "4711", kind: "deposit", amount: 500, reference: "first" };
  expectStatus(await site.post("/api/admin/payments", deposit), 201);
  const question = { question: "Who wins?", outcomes: ["Rovers", "United"], odds: [1.8, 2] };
  const { id } = (await site.post<{ id: number }>("/api/games", question)).body;
  const bet = { gameId: id, outcome: "opt1", stake: 100, odds: 1.8 };
  expectStatus(await ann.post("/api/bets", bet, { key: newKey() }), 201);
  expectStatus(await site.post(`/api/games/${id}/close`, {}), 200);
  expectStatus(await site.post(`/api/games/${id}/settle`, { winner: "opt1" }), 200);
  expect((await ann.get("/api/site/leaderboard")).body).toMatchObject({
    items: [{ name: "Ann", result: 80 }],
  });
  expect((await site.get("/api/site/users")).body).toMatchObject({
    items: [{ userId: "4711", name: "Ann" }],
  });

  expectStatus(await site.put("/api/site/users/4711", { blocked: true }), 200);
  expectRefusal(await signIn("4711", "Ann"), 403, "user_blocked");
  expectRefusal(await site.send("DELETE", "/api/site/users/4711"), 409, "account_not_empty");
  const withdrawal = { userId: "4711", kind: "withdrawal", amount: 580, reference: "last" };
  expectStatus(await site.post("/api/admin/payments", withdrawal), 201);
  expect((await site.send("DELETE", "/api/site/users/4711")).body).toMatchObject({
    name: null,
    blocked: true,
  });
}
