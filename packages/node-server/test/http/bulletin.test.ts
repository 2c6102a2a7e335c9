// @module-tag feature
// What the book offers to auth-server as news.
import { SYSTEM, userId } from "@quorumbook/betting-core";
import { AUTH_SERVER, type Bulletin } from "@quorumbook/server-kit";
import { expect, it, onTestFinished, vi } from "vitest";
import { roundsToOpen } from "../../src/features/points/open-rounds.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { startMemoryNode } from "../support/memory-node.ts";

const DAY = 24 * HOUR;

async function open(rules: object = {}) {
  const node = await startMemoryNode({
    rules: { payments: "none", table: true, ...rules },
  });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const read = async (query = "") =>
    (await day.admin("GET", `/api/admin/bulletin${query}`)).body as unknown as Bulletin;
  const counts = async () => {
    const { coming, ended, overdue } = await read();
    return `${coming.length} coming, ${ended.length} ended, ${overdue.length} overdue`;
  };
  const finish = async ({ path }: { path: string }) => {
    await day.admin("POST", `${path}/facts`, { facts: { state: "final", score: [1, 0] } });
    await day.pass(1);
  };
  return { node, day, read, counts, finish };
}

it("a round is news from a day before its start, and for three days after its end, also in the next season", async () => {
  const { node, day, read, counts, finish } = await open();
  const match = await day.open({ round: "Matchday 7", startsAt: day.time(DAY + 60_000) });
  expect(await counts()).toBe("0 coming, 0 ended, 0 overdue");
  await day.pass(60_000);
  const [round] = (await read()).coming;
  expect(round).toMatchObject({ competition: "League", number: 7 });

  await day.bet("1", match.result);
  await node.call("PUT", "/api/limits", {
    as: "2",
    body: { deposit: {}, stake: {}, loss: {}, excludedUntil: day.time(2 * DAY) },
  });
  const members = async () => (await read(`?round=${round?.id}&ids=1,2,3`)).members;
  expect(await members()).toEqual([
    { userId: "1", isOnBreak: false, hasBet: true },
    { userId: "2", isOnBreak: true, hasBet: false },
    { userId: "3", isOnBreak: false, hasBet: false },
  ]);
  const statusFor = async (role: "trader" | "support", query: string) =>
    (await node.get(`/api/admin/bulletin${query}`, { as: role, role })).status;
  for (const [role, status] of [
    ["trader", 403],
    ["support", 200],
  ] as const)
    expect([await statusFor(role, ""), await statusFor(role, `?round=${round?.id}&ids=2`)]).toEqual([
      200,
      status,
    ]);
  await day.admin("POST", `${match.path}/suspend`, { reason: "A test" });
  expect(await counts()).toBe("0 coming, 0 ended, 0 overdue");

  await day.pass(DAY + 4 * HOUR - 60_000);
  expect(await counts()).toBe("0 coming, 0 ended, 0 overdue");
  await day.pass(60_000);
  expect((await read()).overdue).toMatchObject([{ fixtureId: match.fixtureId }]);
  await finish(match);
  expect((await day.admin("POST", "/api/admin/seasons", { season: 2 })).status).toBe(200);
  const won = { rank: 1, userId: "1", result: 950 };
  expect(await read()).toMatchObject({
    overdue: [],
    ended: [{ id: round?.id, winners: [won], season: [won] }],
  });
  expect((await members())[0]).toMatchObject({ inRound: won, inSeason: won });
  await day.pass(3 * DAY);
  const corrected = await day.admin("POST", `${match.path}/facts`, {
    facts: { state: "final", score: [2, 0] },
    reason: "A test",
  });
  expect(corrected.status).toBe(200);
  expect(await counts()).toBe("0 coming, 0 ended, 0 overdue");
});

it.each(["cashier", "self"])(
  "a book whose payments are %s invites nobody, and one without a table names no winner",
  async (payments) => {
    const { day, counts, finish } = await open({ payments, table: false });
    const match = await day.open();
    expect((await day.bet("1", match.result)).status).toBe(201);
    expect(await counts()).toBe("0 coming, 0 ended, 0 overdue");
    await day.pass(HOUR);
    await finish(match);
    expect(await counts()).toBe("0 coming, 0 ended, 0 overdue");
  },
);

it("a book that took a deposit by hand invites nobody, although its payments are none", async () => {
  const { day, counts } = await open();
  await day.bet("1", (await day.open()).result);
  expect(await counts()).toBe("1 coming, 0 ended, 0 overdue");
  await day.admin("POST", "/api/admin/payments", {
    userId: "1",
    kind: "deposit",
    amount: 500,
    reference: "Cash",
  });
  expect(await counts()).toBe("0 coming, 0 ended, 0 overdue");
});

it("a feed has two days for a result, and a question for the season is never overdue", async () => {
  const { day, read } = await open();
  const fed = await day.open({ feed: { name: "source" } });
  await day.open({
    name: "Who wins?",
    participants: ["A", "B", "C"],
    markets: [{ type: "outright", pricing: { odds: [2.9, 2.9, 2.9] } }],
  });
  await day.pass(2 * DAY);
  expect((await read()).overdue).toEqual([]);
  await day.pass(HOUR);
  expect((await read()).overdue).toMatchObject([{ fixtureId: fed.fixtureId }]);
});

it("a round that begins on Tuesday also has a reminder for its Saturday, by the club's calendar", async () => {
  const { node, day, read } = await open({ timeZone: "Asia/Tokyo" });
  // It is midnight in Tokyo.
  await day.pass(DAY - (node.log.now() % DAY) + 15 * HOUR);
  const matches = [];
  for (const hours of [44, 5 * 24 + 8, 5 * 24 + 20, 6 * 24 + 15])
    matches.push(
      await day.open({
        round: "1",
        participants: [`Home ${hours}`, "Away"],
        startsAt: day.time(hours * HOUR),
      }),
    );
  for (const { result } of matches.slice(0, 2)) await day.bet("1", result);
  for (const { result } of matches.slice(1, 3)) await day.bet("2", result);
  const lackingAfter = async (ms: number) => {
    await day.pass(ms);
    const asked = (await read()).days?.map(({ id }) => read(`?round=${id}&ids=1,2,3`)) ?? [];
    return (await Promise.all(asked)).map(({ members }) => members.map(({ lacking }) => lacking?.count ?? 0));
  };
  expect(await lackingAfter(19 * HOUR)).toEqual([]);
  expect(await lackingAfter(HOUR)).toEqual([[0, 1, 1]]);
  expect(await lackingAfter(3 * DAY)).toEqual([]);
  expect(await lackingAfter(12 * HOUR)).toEqual([[1, 0, 2]]);
  // On Saturday afternoon one match is still to come, and Sunday is due.
  expect(await lackingAfter(31 * HOUR)).toEqual([
    [2, 0, 2],
    [2, 1, 2],
  ]);
});

it("in a season for points a bet is no pick, and the winner is the enabled member with the most points", async () => {
  const { node, day, read, finish } = await open({ points: {} });
  const matches = [
    await day.open({ round: "1" }),
    await day.open({ round: "1", participants: ["A", "B"], markets: [] }),
  ] as const;
  for (const opening of roundsToOpen(node.node.services.machine.book, node.log.now()))
    await node.log.submit(opening);
  for (const { path } of matches) await node.post(`${path}/pick`, { winner: 1 }, { as: "1" });
  await node.post(`${matches[0].path}/pick`, { winner: 1 }, { as: "2" });
  await day.bet("3", matches[0].result);
  const { members } = await read(`?round=${(await read()).days?.[0]?.id}&ids=1,2,3`);
  expect(members.map(({ lacking }) => lacking)).toMatchObject([
    undefined,
    { isPick: true, names: ["A – B"] },
    { count: 2 },
  ]);
  await day.pass(3 * HOUR);
  expect((await node.get("/api/overdue-results", { as: "1" })).body["items"]).toHaveLength(2);
  for (const match of matches) await finish(match);
  expect((await read()).ended).toMatchObject([{ winners: [{ userId: "1", points: 4, result: 0 }] }]);
  await node.log.submit({ type: "setMemberDisabled", actor: SYSTEM, userId: userId("1"), disabled: true });
  const second = [{ rank: 1, userId: "2", points: 2 }];
  expect((await read()).ended).toMatchObject([{ winners: second, season: second }]);
  expect((await node.get("/api/points/grid", { as: "2" })).body).toMatchObject({ items: second });
});

it("auth-server's own token opens no account", async () => {
  const { node } = await open();
  await node.get("/api/bets", { as: "1" });
  const { index } = node.node.services.machine.book;
  expect((await node.get("/api/bets", { as: AUTH_SERVER })).status).toBe(200);
  expect([node.node.services.machine.book.index, [...node.node.services.machine.book.userIds()]]).toEqual([
    index,
    ["1"],
  ]);
});

it("a restored book says so, and offers no result that the lost system may have sent", async () => {
  const { node, day, read, finish } = await open();
  const before = await day.open({ round: "Matchday 1" });
  const after = await day.open({ round: "Matchday 2", participants: ["A", "B"], startsAt: day.time(DAY) });
  for (const { result } of [before, after]) await day.bet("1", result);
  await day.pass(2 * HOUR);
  expect((await read()).restoredAs).toBeNull();
  const { book } = node.node.services.machine;
  vi.spyOn(book, "restores").mockReturnValue([{ bookId: "second", lacksUntil: book.at } as never]);
  await day.pass(DAY);
  for (const match of [before, after]) await finish(match);
  expect(await read()).toMatchObject({ restoredAs: "second", ended: [{ number: 2 }] });
});
