// The routes of docs/guides/feeds.md: a feed reports, staff look at the inbox, and the feed is forgotten.
import { expect } from "vitest";
import type { Stop } from "./stop.ts";

export async function tourFeeds({ admin, anyone, name: stop }: Stop): Promise<void> {
  const name = `scores:${stop.toLowerCase()}`;
  const credit = { text: "Scores from the league", url: "https://league.example/" };
  const waiting = [{ ref: "1", name: "North – South", reason: "the match was awarded" }];
  expect((await admin.put(`/api/feeds/${name}`, { credit, quotaLeft: 7, waiting })).status).toBe(200);
  expect((await anyone.get("/api/feeds")).body).toEqual({ items: [{ name, credit }] });
  expect((await admin.get("/api/admin/feeds")).body).toMatchObject({
    items: [{ name, quotaLeft: 7, error: null, waiting }],
  });
  expect((await admin.get("/api/admin/inbox")).body).toMatchObject({ matches: [{ feed: name, ref: "1" }] });
  expect((await admin.send("DELETE", "/api/admin/inbox/1")).body).toEqual({ changed: false });
  const until = new Date(Date.now() - 3_600_000).toISOString();
  expect((await admin.post("/api/admin/fixtures/1/pass-late-bets", { until })).status).toBe(200);
  expect((await admin.get("/api/admin/gains")).body).toMatchObject({ allowed: 0, customers: [] });
  const approved = await admin.post("/api/admin/gains/approve", { userIds: ["1"], upTo: 1 });
  expect(approved.body).toEqual({ changed: false });
  expect((await admin.get("/api/admin/reviews")).body).toEqual({ items: [], weekProfit: 0 });
  const { body: guards } = await admin.get("/api/admin/guards");
  const unchanged = { staffPasskeys: false, reason: "Our staff have no passkeys yet" };
  expect((await admin.put("/api/admin/guards", unchanged)).body).toEqual(guards);
  expect((await admin.get("/api/admin/freezes")).body).toEqual({ items: [] });
  const unfrozen = await admin.post("/api/admin/freezes/1/unfreeze", { reason: "Mended in the new release" });
  expect(unfrozen.body).toEqual({ changed: false });
  const ended = await admin.post("/api/admin/emergency-stop/end", { seenIndex: 4711 });
  expect(ended.body).toEqual({ changed: false, fixtures: 0, games: 0 });
  expect((await admin.post("/api/admin/emergency-stop", { reason: "Back soon" })).body).toMatchObject({
    isLasting: true,
  });
  expect((await admin.get("/api/admin/emergency-stop")).body).toMatchObject({
    emergencyStop: { mayEnd: true },
  });
  expect((await admin.get("/api/admin/stops?cause=restore")).status).toBe(200);
  expect((await admin.post("/api/admin/emergency-stop/end", { seenIndex: 1_000_000 })).body).toMatchObject({
    changed: true,
  });
  const declined = await admin.post("/api/admin/proposals/decline", {
    feed: name,
    fixtureId: 1,
    since: until,
  });
  expect(declined.body).toEqual({ changed: false });
  const all = await admin.post("/api/admin/inbox/decline-all?dryRun=true", { feed: name });
  expect(all.body).toMatchObject({ declined: 0, markets: 0, withdrawals: 0 });
  const request = {
    method: "POST",
    path: "/api/admin/bankroll",
    body: { amount: 50_000, reason: "The cup final" },
  };
  expect((await admin.post("/api/admin/approvals/preview", request)).body).toMatchObject({
    title: "Add house funds",
  });
  expect((await admin.get("/api/admin/search?q=single+1")).body).toMatchObject({
    items: [{ kind: "bet", id: 1 }],
  });
  for (const report of ["breaks", "large-wins"])
    expect((await admin.get(`/api/admin/reports/${report}`)).body).toHaveProperty("nextCursor");
  expect((await admin.get("/api/admin/reports/refusals")).body).toHaveProperty("requests.single");
  const changes = await admin.get("/api/admin/changes?limit=2");
  expect(changes.body).toMatchObject({ items: [{ type: "accountOpened" }, {}], hasMore: true });
  const ofOtherBook = await admin.get("/api/admin/changes?cursor=0123456789abcdef-1-1-1");
  expect(ofOtherBook.body).toMatchObject({ code: "cursor_outdated", fromIndex: 0 });
  expect((await admin.get("/api/full-outcomes")).body).toEqual({ items: [] });
  expect((await admin.send("DELETE", `/api/feeds/${name}`)).body).toEqual({ items: [] });
}
