// @module-tag feature
// A club's rounds, seasons and visits, as they are on the wire.
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { expectProblem, freshKey, startMemoryNode } from "../support/memory-node.ts";

const DAY = 24 * HOUR;
const reason = "A test";
const CLUB: object = {
  payments: "none",
  table: true,
  showPicks: true,
  welcome: { amount: 10_000, stakeFirst: true },
};

type Row = { rank: number; userId: string; result: number; seasonRank: number; moved: number };
type Round = { id: string; name: string; week: string; state: string; matches: number; winners: Row[] };

async function open(rules: object = {}) {
  const node = await startMemoryNode({ rules: { ...CLUB, ...rules } });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  let sides = 0;
  const read = async (path: string, as = "ann") => (await node.get(path, { as })).body;
  const rounds = async (query = "") =>
    (await read(`/api/rounds${query}`)) as { current: string; items: Round[] };
  return {
    node,
    day,
    read,
    rounds,
    states: async () => (await rounds()).items.map(({ state, matches }) => `${state} ${matches}`),
    match: (ms: number, round?: string, more = {}) =>
      day.open({
        participants: [`Home ${++sides}`, `Away ${sides}`],
        startsAt: day.time(ms),
        round,
        ...more,
      }),
    finish: async ({ path }: { path: string }, score = [1, 0]) => {
      const answer = await day.admin("POST", `${path}/facts`, { facts: { state: "final", score }, reason });
      expect(answer.status, answer.text).toBe(200);
      await day.pass(1);
    },
    table: async (query = "") => {
      const { items } = (await read(`/api/standings${query}`)) as { items: Row[] };
      return items.map((row) => `${row.rank} ${row.userId} ${row.result} ${row.seasonRank} ${row.moved}`);
    },
  };
}

/** Ann wins the first round, and Bob the second and with it the lead. The third has not begun. */
async function twoRounds() {
  const club = await open();
  const { day, match, finish } = club;
  const matches = [await match(HOUR, "Matchday 1"), await match(2 * DAY, "Matchday 2")] as const;
  const third = [await match(4 * DAY, "Matchday 3"), await match(5 * DAY, "3. Round")] as const;
  await match(9 * DAY, "Matchday 4");
  await day.bet("ann", matches[0].result, "opt1", 1_000);
  await day.bet("bob", matches[0].result, "opt2", 100);
  await day.bet("bob", matches[1].result, "opt1", 2_000);
  await day.bet("ann", matches[1].result, "opt3", 200);
  await day.pass(HOUR);
  await finish(matches[0]);
  const between = day.time();
  await day.pass(2 * DAY);
  await finish(matches[1]);
  return { ...club, matches, third, between };
}

it("a goal has no table counted again, and a result only those that it changes", async () => {
  const { node, day, read, match, finish } = await twoRounds();
  const live = await match(HOUR, "Matchday 5", { inPlay: true });
  await day.bet("ann", live.result, "opt1", 100);
  await day.pass(2 * HOUR);
  const counted = vi.spyOn(node.node.services.machine.book.club, "table");
  const countedForPage = async () => {
    counted.mockClear();
    await read("/api/members/ann");
    return counted.mock.calls.map(([, query]) => (query?.only === undefined ? "season" : "round"));
  };
  expect(await countedForPage()).toEqual(["round", "round", "season"]);
  for (const goals of [1, 2]) {
    const goal = await day.admin("PUT", `${live.path}/live`, {
      phase: "firstHalf",
      minute: goals,
      score: [goals, 0],
    });
    expect(goal.status, goal.text).toBe(200);
    expect(await countedForPage()).toEqual([]);
  }
  await finish(live, [2, 0]);
  expect(await countedForPage()).toEqual(["round", "season"]);
});

describe("rounds", () => {
  it("have no winner while a match is still being paid", async () => {
    const { node, rounds } = await twoRounds();
    vi.spyOn(node.node.services.machine.book.club, "beingPaid").mockReturnValue(new Set([2]));
    expect((await rounds()).items.slice(0, 2)).toMatchObject([
      { state: "over", winners: [{ userId: "ann" }] },
      { state: "running", winners: [] },
    ]);
  });

  it("have tables and winners, and show who rose and fell", async () => {
    const { node, rounds, table, states, read } = await twoRounds();
    const { current, items } = await rounds();
    expect(await states()).toEqual(["over 1", "over 1", "coming 2", "coming 1"]);
    expect(items.map(({ winners }) => winners.map(({ userId }) => userId))).toEqual([
      ["ann"],
      ["bob"],
      [],
      [],
    ]);
    expect(items[1]).toMatchObject({ id: current, season: 1, competition: "League", number: 2 });
    expect(await table(`?round=${items[0]!.id}`)).toEqual(["1 ann 950 1 null", "2 bob -100 2 null"]);
    expect(await table(`?round=${current}`)).toEqual(["1 bob 1900 1 1", "2 ann -200 2 -1"]);
    expect(await table()).toEqual(["1 bob 1800 1 1", "2 ann 750 2 -1"]);
    expect(await read("/api/standings?limit=1")).toMatchObject({ nextCursor: "1", own: { rank: 2 } });
    expect(await read("/api/standings", "cy")).toMatchObject({
      own: { rank: null, userId: "cy", moved: null },
    });
    for (const query of ["season=2", "round=1-000000000000", `round=${current}&season=2`])
      expectProblem(await node.get(`/api/standings?${query}`, { as: "ann" }), 404, "not_found");
    expect(await read("/api/members/bob")).toMatchObject({
      standing: { rank: 1 },
      roundsWon: 1,
      form: [{ standing: { result: -100 } }, { round: { number: 2 }, standing: { rank: 1 } }],
      picks: [
        { game: { fixtureId: 2, type: "1x2" }, outcome: "opt1", odds: 1.95, single: { payout: 3_900 } },
        {},
      ],
    });
    expectProblem(await node.get("/api/members/nobody", { as: "ann" }), 404, "not_found");
  });

  it("run from the first start to the last result, and the table stays on the last one with a result", async () => {
    const { day, third, finish, states, rounds } = await twoRounds();
    await day.bet("ann", third[0].result);
    await day.pass(2 * DAY);
    const place = async () => ((all) => all.items.findIndex(({ id }) => id === all.current))(await rounds());
    expect([(await states())[2], await place()]).toEqual(["running 2", 1]);
    await finish(third[0]);
    expect([(await rounds()).items[2], await place()]).toMatchObject([{ state: "running", winners: [] }, 2]);
  });

  it("wait neither for a postponed match nor for one that moved far, but for both legs of a cup", async () => {
    const { day, match, finish, states } = await open();
    const played = [await match(HOUR, "1"), await match(HOUR, "Round 1"), await match(HOUR, "Round of 16")];
    const postponed = await match(HOUR, "1");
    await match(8 * DAY, "1");
    await match(20 * DAY, "Round of 16");
    await day.admin("POST", `${postponed.path}/facts`, { facts: { state: "postponed" } });
    await day.pass(HOUR);
    for (const each of played) await finish(each);
    expect(await states()).toEqual(["over 4", "running 2"]);
  });

  it("keep their order when one match is played before the round ahead of it", async () => {
    const { match, rounds } = await open();
    await match(3 * DAY, "1");
    for (const days of [1, 6, 6]) await match(days * DAY, "2");
    expect((await rounds()).items.map(({ name }) => name)).toEqual(["1", "2"]);
  });

  it("without labels are weeks in the club's time zone", async () => {
    const { day, match, rounds } = await open({ timeZone: "America/New_York" });
    for (const startsAt of ["2099-03-09T03:59:00Z", "2099-03-09T04:00:00Z"])
      await match(0, undefined, { startsAt });
    const weeks = async () => (await rounds()).items.map(({ week, name }) => `${week} ${name}`);
    expect(await weeks()).toEqual(["2099-03-02 null", "2099-03-09 null"]);
    await day.admin("PUT", "/api/admin/rules", { timeZone: "UTC", reason });
    expect(await weeks()).toEqual(["2099-03-09 null"]);
    expectProblem(
      await day.admin("PUT", "/api/admin/rules", { timeZone: "Mars", reason }),
      400,
      "invalid_request",
    );
  });
});

it("a visit tells what was decided since the last, and which matches of the next round lack a bet", async () => {
  const { day, read, third, between } = await twoRounds();
  await day.bet("ann", third[0].total);
  expect(await read(`/api/visit?since=${between}`)).toMatchObject({
    members: 2,
    own: { rank: 2, moved: -1 },
    decided: {
      won: 0,
      lost: 1,
      result: -200,
      items: [{ game: { fixtureId: 2 }, label: "Away 2", result: -200 }],
    },
    lastRound: { number: 2, winners: [{ userId: "bob" }] },
    nextRound: { number: 3 },
    lacking: [{ fixtureId: third[1].fixtureId }],
  });
  expect(await read("/api/visit")).toMatchObject({ decided: { won: 1, lost: 1, result: 750 } });
});

it("one request voids the open bets and starts a season, whose predecessor keeps its winners", async () => {
  const { node, day, read, third, matches, finish, rounds, states } = await twoRounds();
  await day.bet("ann", third[0].result);
  const legs = third.map(({ result }) => ({ picks: [{ gameId: result, outcome: "opt1" }], odds: 1.95 }));
  await day.admin("POST", "/api/admin/multiples/fund", { amount: 100_000, reason });
  await node.post("/api/multiples", { stake: 100, legs }, { as: "bob", key: freshKey() });
  const start = (body: object) => day.admin("POST", "/api/admin/seasons", body);
  const next = { season: 2, level: 10_000, isPossible: true, openBets: 2 };
  expectProblem(await start({ season: 2 }), 409, "bets_open");
  expectProblem(await start({ season: 3, voidOpen: true }), 400, "invalid_request");
  expect((await day.admin("GET", "/api/admin/seasons/next")).body).toEqual({
    ...next,
    end: expect.objectContaining({ clearedPicks: 0, losing: expect.objectContaining({ count: 2 }) }),
  });
  expect((await start({ season: 2, voidOpen: true })).body).toEqual({ season: 2, changed: true });
  await day.bet("ann", third[0].result);
  expect((await start({ season: 2, voidOpen: true })).body).toEqual({ season: 2, changed: false });
  expect(await read("/api/balance")).toMatchObject({ balance: 9_000, openStake: 1_000 });
  expect(await states()).toEqual(["coming 2", "coming 1"]);
  expect(await read("/api/seasons")).toMatchObject({
    items: [{ winners: [] }, { winners: [{ userId: "bob" }] }],
  });

  await finish(matches[1], [0, 1]);
  expect(await read("/api/visit")).toMatchObject({ season: 2, lastSeason: { winners: [{ userId: "ann" }] } });
  expect((await rounds("?season=1")).items).toMatchObject([
    {},
    { winners: [{ userId: "ann", result: 620 }] },
  ]);
  expect(await read("/api/members/ann")).toMatchObject({ seasonsWon: [1], roundsWon: 0 });
  expect(await read("/api/balance", "bob")).toMatchObject({ balance: 10_000 });
});

it("a season starts although a correction has left the fund of multiples short", async () => {
  const { node, day, match, finish } = await open();
  const [first, second] = [await match(HOUR), await match(DAY)];
  const legs = [first, second].map(({ result }) => ({
    picks: [{ gameId: result, outcome: "opt1" }],
    odds: 1.95,
  }));
  const fund = (amount: number) => day.admin("POST", "/api/admin/multiples/fund", { amount, reason });
  const totals = () => node.node.services.machine.book.multiples.totals();
  await fund(1_000);
  await node.post("/api/multiples", { stake: 100, legs }, { as: "bob", key: freshKey() });
  await day.pass(3 * HOUR);
  await finish(first, [0, 1]);
  await expect.poll(() => totals().reserved).toBe(0);
  await fund(0 - totals().fund);
  await finish(first, [1, 0]);
  await expect.poll(() => totals().reserved).toBeGreaterThan(0);
  const { body } = await day.admin("POST", "/api/admin/seasons", { season: 2, voidOpen: true });
  expect(body).toEqual({ season: 2, changed: true });
});

it("a sold bet wins no round that is played only in the next season", async () => {
  const { node, day, third, finish, rounds } = await twoRounds();
  await day.bet("cy", third[0].result);
  const { price } = (await node.get("/api/bets/5/cash-out", { as: "cy" })).body;
  expect((await node.post("/api/bets/5/cash-out", { price }, { as: "cy", key: freshKey() })).status).toBe(
    200,
  );
  await day.admin("POST", "/api/admin/seasons", { season: 2 });
  const winners = async () => (await rounds("?season=1")).items.map((round) => round.winners[0]?.userId);
  expect(await winners()).toEqual(["ann", "bob"]);
  await day.pass(2 * DAY);
  await finish(third[0]);
  expect(await winners()).toEqual(["ann", "bob"]);
  expect((await day.admin("GET", "/api/admin/bulletin")).body).toMatchObject({ ended: [{ number: 2 }] });
});

it("an operator's book has no seasons and no picks, and voids nothing for a season", async () => {
  const { node, day, match, read } = await open({ payments: "self", table: false });
  const { path, result } = await match(HOUR);
  await day.bet("ann", result);
  expectProblem(
    await day.admin("POST", "/api/admin/seasons", { season: 2, voidOpen: true }),
    409,
    "not_play_money",
  );
  expect(await read("/api/bets/1")).toMatchObject({ status: "open" });
  await day.pass(HOUR);
  for (const url of [`${path}/picks`, "/api/rounds", "/api/standings", "/api/members/ann", "/api/visit"])
    expectProblem(await node.get(url, { as: "bob" }), 404, "not_found");
});
