// @module-tag feature
// A club's game for points, as it is on the wire.
import { expect, it, onTestFinished, vi } from "vitest";
import type { PicksGrid, RoundSheet } from "../../src/contract/index.ts";
import { roundsToOpen } from "../../src/features/points/open-rounds.ts";
import { HOUR, MatchDay } from "../support/match-day.ts";
import { expectProblem, startMemoryNode } from "../support/memory-node.ts";

const DAY = 24 * HOUR;
const reason = "A test";
type Match = { path: string };

async function open(points: object | null = {}) {
  const node = await startMemoryNode({ rules: { payments: "none", table: true, points } });
  onTestFinished(() => node.close());
  const day = new MatchDay(node);
  const read = async (path: string) => (await node.get(path, { as: "ann" })).body;
  /** Does the leader's duty without waiting for its timer. */
  const lead = () =>
    Promise.all(
      roundsToOpen(node.node.services.machine.book, node.log.now()).map((each) => node.log.submit(each)),
    );
  let sides = 0;
  return {
    node,
    day,
    read,
    lead,
    sheet: async (round?: string) =>
      (await read(`/api/round${round ? `?round=${round}` : ""}`)) as RoundSheet,
    match: async (ms: number, round?: string, more = {}) => {
      const participants = [`Home ${++sides}`, `Away ${sides}`];
      const made = await day.open({ participants, startsAt: day.time(ms), round, ...more });
      await lead();
      return made;
    },
    pick: ({ path }: Match, winner: number, as = "ann") => node.post(`${path}/pick`, { winner }, { as }),
    joker: ({ path }: Match) => node.post(`${path}/joker`, { joker: true }, { as: "ann" }),
    finish: ({ path }: Match, facts: object) =>
      day.admin("POST", `${path}/facts`, { facts: { state: "final", ...facts }, reason }),
  };
}

it("a club plays two rounds and a question, and keeps its champion in a season for money", async () => {
  const { day, read, sheet, match, pick, joker, finish } = await open();
  const [first, second, third] = [await match(HOUR, "1"), await match(2 * HOUR, "1"), await match(DAY, "2")];
  const question = await match(HOUR, undefined, {
    name: "Champion",
    participants: ["A", "B", "C"],
    markets: [],
  });
  for (const changed of [true, false]) expect((await pick(first, 1)).body).toEqual({ changed });
  await Promise.all([
    joker(first),
    pick(first, 0, "bob"),
    pick(second, 0, "bob"),
    pick(third, 2, "bob"),
    pick(question, 3),
  ]);
  expect(await sheet()).toMatchObject({
    round: { number: 1, state: "coming" },
    previous: null,
    next: { number: 2 },
    matches: [{ options: [{ points: 2 }, { points: 3.6 }, { points: 4 }], joker: true }, { pick: null }],
    questions: [{ pick: { winner: 3 } }],
    missing: 1,
    canMoveJoker: true,
  });

  await day.pass(HOUR);
  expectProblem(await pick(first, 2), 409, "pick_too_late");
  expectProblem(await joker(second), 409, "joker_locked");
  await finish(first, { state: "halfTime", halfTime: [0, 0] });
  expect(await read("/api/points/grid?limit=1")).toMatchObject({
    items: [{ userId: "bob", points: 3.6, cells: [{ pick: { winner: 0 } }, { pick: null }] }],
    members: 2,
    nextCursor: "1",
    own: { rank: 2, cells: [{ joker: true, points: 0 }, null] },
  });

  await day.pass(HOUR);
  await Promise.all([finish(first, { score: [1, 0] }), finish(second, { score: [0, 0] })]);
  const { previous } = await sheet();
  expect(previous?.winners).toEqual([{ rank: 1, userId: "ann", points: 4, picks: 1, right: 1 }]);
  await day.pass(DAY);
  await finish(third, { score: [0, 1] });
  expect(await read("/api/points/standings")).toMatchObject({
    items: [{ points: 7.6, moved: 1 }, { moved: -1 }],
  });
  expect(await read(`/api/points/standings?round=${previous?.id}`)).toMatchObject({ own: { seasonRank: 1 } });
  expect(await read("/api/points/members/ann")).toMatchObject({ roundsWon: 1, form: [{}, {}] });
  expect(await read("/api/standings")).toMatchObject({ items: [] });

  const { body: rules } = await day.admin("PUT", "/api/admin/rules", { points: null, reason });
  expect(rules).toMatchObject({ seasonGame: { pick: "result" } });
  await day.admin("POST", "/api/admin/seasons", { season: 2 });
  await finish(question, { order: [[3]] });
  expect(await read("/api/points/seasons")).toMatchObject({
    items: [{ game: null }, { winners: [{ userId: "ann", points: 9 }] }],
  });
  expect(((await read("/api/points/grid?round=questions&season=1")) as PicksGrid).own.points).toBe(5);
  expectProblem(await pick(await match(HOUR, "3"), 1), 409, "picks_not_open");
  expect(await sheet()).toMatchObject({ game: null, matches: [{ asks: null }], missing: 0 });
});

it("a season's standings count no round of another season", async () => {
  const { node, day, read, match, pick, finish } = await open();
  const play = async (round: string, winner: number) => {
    const played = await match(HOUR, round);
    await pick(played, winner);
    await day.pass(2 * HOUR);
    await finish(played, { score: [1, 0] });
  };
  await play("1", 1);
  await day.admin("POST", "/api/admin/seasons", { season: 2 });
  await play("2", 2);
  const table = vi.spyOn(node.node.services.machine.book.club.points, "table");
  const seasonsCountedFor = async (path: string, answer: object) => {
    // An adjustment outdates every table.
    const members = [{ userId: "ann", points: 1 }];
    await day.admin("POST", "/api/admin/points/adjustments", { members, reason });
    table.mockClear();
    expect(await read(path)).toMatchObject(answer);
    return [...new Set(table.mock.calls.map(([season]) => season))];
  };
  expect(await seasonsCountedFor("/api/points/standings", { own: { points: 1 } })).toEqual([2]);
  expect(await seasonsCountedFor("/api/points/standings?season=1", { own: { points: 2 } })).toEqual([1]);
  expect(await seasonsCountedFor("/api/points/rounds", { season: 2 })).toEqual([2]);
  expect(await seasonsCountedFor("/api/points/seasons", { items: [{}, { winners: [{}] }] })).toEqual([1]);
  expect(await seasonsCountedFor("/api/points/members/ann", { seasonsWon: [1] })).toEqual([1, 2]);
});

it("no pick or joker is taken while the book's time may be behind", async () => {
  const { node, match, pick, joker } = await open();
  const played = await match(HOUR);
  Object.assign(node.node.services, { steadyClock: { isInDoubt: true } });
  expect([(await pick(played, 1)).status, (await joker(played)).status]).toEqual([503, 503]);
});

it("a round opens a week before its first match, or when the round before it begins", async () => {
  const { day, lead, match, read } = await open();
  for (const [place, days] of [20, 23, 60].entries()) await match(days * DAY, String(place + 1));
  const openAfter = async (ms: number) => {
    await day.pass(ms);
    await lead();
    const sheets = (await Promise.all([1, 2, 3].map((id) => read(`/api/round?match=${id}`)))) as RoundSheet[];
    return sheets.map(({ matches }) => matches[0]?.state === "open");
  };
  expect(await openAfter(16 * DAY - HOUR)).toEqual([true, false, false]);
  expect(await openAfter(HOUR)).toEqual([true, true, false]);
  expect(await openAfter(7 * DAY)).toEqual([false, false, true]);
});

it("a match that moves to another week stays in its round", async () => {
  const { day, read, match } = await open({ openDays: 30 });
  const [moved] = [await match(HOUR), await match(14 * DAY)];
  expect((await day.admin("POST", `${moved.path}/start`, { startsAt: day.time(14 * DAY) })).status).toBe(200);
  expect(await read("/api/points/rounds")).toMatchObject({ items: [{ matches: 1 }, { matches: 1 }] });
});

it("a postponed match stays on the first screen until it has a result", async () => {
  const { day, sheet, match, pick, finish } = await open({ openDays: 30 });
  const [late, ...played] = [await match(HOUR, "1"), await match(HOUR, "1"), await match(HOUR, "1")];
  await match(14 * DAY, "2");
  await pick(late, 2);
  await day.pass(2 * HOUR);
  await finish(late, { state: "postponed" });
  expect((await sheet()).moved).toEqual([]);
  for (const each of played) await finish(each, { score: [1, 0] });
  expect(await sheet()).toMatchObject({
    round: { number: 2 },
    moved: [{ state: "off", pick: { winner: 2 } }],
  });
  await day.admin("POST", `${late.path}/start`, { startsAt: day.time(10 * DAY) });
  await pick(late, 1, "bob");
  expect(await sheet()).toMatchObject({
    round: { number: 2 },
    moved: [{ state: "open", reopened: { times: 1, changes: 1, changedBy: ["bob"] } }],
  });
  await day.pass(11 * DAY);
  expect((await sheet()).moved).toMatchObject([{ state: "running" }]);
  await finish(late, { score: [0, 1] });
  expect((await sheet()).moved).toEqual([]);
});

it("in a season for money, an old round comes to the front again when its moved match is the next", async () => {
  const { day, sheet, match } = await open(null);
  for (const [days, round] of [
    [1, "1"],
    [1, "1"],
    [7, "2"],
    [10, "1"],
    [14, "3"],
  ] as const)
    await match(days * DAY, round);
  for (const [days, number] of [
    [3, 2],
    [6, 1],
    [2, 3],
  ] as const) {
    await day.pass(days * DAY);
    expect((await sheet()).round).toMatchObject({ number });
  }
});

it("the leader opens a match by itself, once its model has priced it", async () => {
  const { day, sheet } = await open();
  await day.open({ markets: [{ type: "1x2" }], model: { expectedGoals: [2.6, 0.6] } });
  await expect.poll(async () => (await sheet()).matches[0]?.options[2]).toEqual({ winner: 2, points: 4 });
});

it("a member picks ahead, and only open rounds lack picks, in every competition", async () => {
  const { day, lead, read, sheet, match, pick, joker } = await open();
  await match(HOUR, "1");
  await match(DAY, "1", { competition: "Second League" });
  const far = await match(60 * DAY, "2");
  const ahead = () => read("/api/round?match=3");
  expect(await ahead()).toMatchObject({
    matches: [{ state: "waiting", asks: "winner" }],
    canMoveJoker: true,
  });
  await Promise.all([pick(far, 2), joker(far)]);
  expect(await ahead()).toMatchObject({ matches: [{ state: "waiting", pick: { winner: 2 }, joker: true }] });
  expect(await sheet()).toMatchObject({
    missing: 1,
    missingElsewhere: [{ round: { competition: "Second League" }, missing: 1 }],
  });
  await day.pass(HOUR);
  await lead();
  expect(await ahead()).toMatchObject({ matches: [{ state: "open", pick: { winner: 2 }, joker: true }] });
});

it("a round keeps its place and its winner when most of its matches are played six weeks later", async () => {
  const { day, sheet, match, pick, finish } = await open();
  const [played, ...late] = [await match(HOUR, "1"), await match(HOUR, "1"), await match(HOUR, "1")];
  await match(7 * DAY, "2");
  for (const each of [played, ...late]) await pick(each, 1);
  for (const each of late) await finish(each, { state: "postponed" });
  await day.pass(4 * DAY);
  await finish(played, { score: [1, 0] });
  for (const { path } of late) await day.admin("POST", `${path}/start`, { startsAt: day.time(42 * DAY) });
  expect(await sheet()).toMatchObject({
    round: { number: 2 },
    previous: { winners: [{ userId: "ann" }] },
    moved: [{ state: "open" }, { state: "open" }],
  });
});

it("the organiser is told of a missing result, also if the match has no odds", async () => {
  const { day, match } = await open();
  const { fixtureId } = await match(HOUR, "1", { markets: [] });
  await day.pass(5 * HOUR);
  expect((await day.admin("GET", "/api/admin/bulletin")).body).toMatchObject({ overdue: [{ fixtureId }] });
});

it("the organiser gives points in public, and rounds won break a tie", async () => {
  const { day, read, sheet, match, pick, finish } = await open({ tiesByRounds: true });
  const played = await match(HOUR, "1");
  await pick(played, 2);
  await pick(played, 1, "bob");
  await day.pass(HOUR);
  await finish(played, { score: [1, 0] });
  const give = (points: number, round?: string) =>
    day.admin("POST", "/api/admin/points/adjustments", {
      members: [{ userId: "ann", points }],
      round,
      reason,
    });
  expectProblem(await give(0.25), 400, "invalid_request");
  await give(2);
  expect(await read("/api/points/standings")).toMatchObject({
    items: [
      { userId: "bob", rank: 1, points: 2, roundsWon: 1 },
      { rank: 2, points: 2, adjusted: 2 },
    ],
  });
  await give(-2);
  await give(2, (await sheet()).round?.id);
  expect(await read("/api/points/standings")).toMatchObject({ items: [{ rank: 1 }, { rank: 1 }] });
  expect(await read("/api/points/adjustments?limit=2")).toMatchObject({
    items: [
      { points: 2, round: { number: 1 }, reason },
      { points: -2, round: null },
    ],
  });
});

it("a question with 64 answers stays out of the fields that end at 32", async () => {
  const { day, read, sheet, match, pick, finish } = await open();
  const participants = Array.from({ length: 64 }, (_, at) => `Team ${at}`);
  const question = await match(HOUR, undefined, { name: "Champion", participants, markets: [] });
  await pick(question, 64);
  await day.pass(HOUR);
  await finish(question, { order: [[64]] });
  const other = await day.admin("POST", `${question.path}/facts`, {
    facts: { state: "final", order: [[1]] },
  });
  expectProblem(other, 409, "already_settled");
  expect(other.body).not.toHaveProperty("facts");
  const { questions, largeQuestions: [large] = [] } = await sheet();
  expect([questions, large?.pick, large?.fixture.facts]).toEqual([
    [],
    { winner: 64 },
    { state: "final", longOrder: [[64]] },
  ]);
  const { items, own } = (await read("/api/points/grid?round=questions")) as PicksGrid;
  for (const row of [items[0], own])
    expect(row?.cells).toEqual([{ pick: {}, answer: 64, joker: false, points: 5 }]);
});

it("tells an admin how many open matches each member has left, and nothing of their picks", async () => {
  const { node, day, match, pick, sheet } = await open();
  const [first, second, third] = [await match(HOUR, "1"), await match(2 * HOUR, "1"), await match(DAY, "2")];
  await Promise.all([pick(first, 1), pick(second, 2), pick(first, 0, "bob"), pick(third, 0, "bob")]);
  const path = "/api/admin/missing-picks?members=ann,bob,new";
  const missing = async (query = "") => (await day.admin("GET", path + query)).body;
  const left = (...counts: number[]) =>
    ["ann", "bob", "new"].map((userId, place) => ({ userId, missing: counts[place] }));
  const { round, next } = await sheet();
  expect(await missing()).toMatchObject({ round: { number: 1 }, matches: 2, items: left(0, 1, 2) });
  expect(await missing(`&round=${next?.id}`)).toMatchObject({ matches: 1, items: left(1, 0, 1) });
  expect((await node.get(path, { as: "ann" })).status).toBe(403);
  expect((await day.admin("GET", `${path},system`)).status).toBe(400);

  await day.pass(HOUR);
  expect(await missing()).toMatchObject({ round: { number: 1 }, matches: 1, items: left(0, 1, 1) });
  await day.pass(HOUR);
  expect(await missing(`&round=${round?.id}`)).toMatchObject({ round: { number: 2 }, items: left(1, 0, 1) });
  await day.pass(DAY);
  expect(await missing()).toEqual({ round: null, matches: 0, nextStartsAt: null, items: [] });
});

it("counts the matches without a member's bet in a season for money", async () => {
  const { day, match } = await open(null);
  const [first] = [await match(HOUR, "1"), await match(2 * HOUR, "1")];
  await day.bet("ann", first.result, "opt1", 100);
  expect((await day.admin("GET", "/api/admin/missing-picks?members=ann,bob")).body).toMatchObject({
    items: [{ missing: 1 }, { missing: 2 }],
  });
});

it("asks for a new season when a played competition has one, and says what a start would cost", async () => {
  const { day, match, pick, finish } = await open();
  const advice = async () => {
    const { items } = (await day.admin("GET", "/api/cluster/check")).body as { items: { kind: string }[] };
    return items.filter(({ kind }) => kind === "new-season");
  };
  const inSeason = (year: number, ms: number, round = "1") =>
    match(ms, round, { competition: `League ${year}` });
  const old = [];
  for (const hours of [1, 1, 1, 1, 2, 40]) old.push(await inSeason(2026, hours * HOUR));
  await match(90 * DAY, "1", { competition: "Cup 2027" });
  for (const each of old) await pick(each, 1);
  const first = await inSeason(2027, 80 * DAY);
  expect(await advice()).toEqual([]);

  await day.pass(5 * HOUR);
  for (const each of old.slice(0, 4)) await finish(each, { score: [1, 0] });
  for (const who of ["ann", "bob"]) await pick(first, 2, who);
  const [asked] = await advice();
  expect(asked).toMatchObject({
    level: "advice",
    isProblem: false,
    text: expect.stringContaining("League 2027"),
  });
  await inSeason(2027, 79 * DAY);
  expect(await advice()).toEqual([asked]);
  expect((await day.admin("GET", "/api/admin/seasons/next")).body["end"]).toEqual({
    clearedPicks: 0,
    keptPicks: 3,
    losing: { count: 1, names: [expect.stringContaining("Home 6")] },
    stillCounting: { count: 1, names: [expect.stringContaining("Home 5")] },
    leaders: ["ann"],
    newMatchesFrom: expect.stringContaining(day.time(79 * DAY).slice(0, 10)),
  });

  // The old season's last match is played in the club's new season, which is no reason to ask again.
  await day.admin("POST", "/api/admin/seasons", { season: 2 });
  await day.pass(2 * DAY);
  await finish(old[5]!, { score: [1, 0] });
  expect(await advice()).toEqual([]);
});

it.each([
  ["a break, in one list", "one list", ["A", "B"], false, 0],
  ["a break before the return matches", "two lists", ["B", "A"], false, 0],
  ["a repeated pairing", "two lists", ["A", "B"], false, 1],
  ["seasons that a source names", "one list", ["B", "A"], true, 1],
])("advises a new season only if it is one: %s", async (_, lists, participants, isNamed, count) => {
  const { node, day, match, finish } = await open();
  const year = new Date(node.log.now()).getUTCFullYear() + 1;
  const until = (date: string) => Date.parse(`${year}-${date}`) - node.log.now();
  const seasonFrom = (first: number) => isNamed && { season: `${first}/${first + 1}` };
  await day.pass(until("05-01"));
  const first = await match(HOUR, undefined, { participants: ["A", "B"], ...seasonFrom(year - 1) });
  if (lists === "two lists") await day.pass(HOUR / 2);
  await match(until("08-01"), undefined, { participants, ...seasonFrom(year) });
  await day.pass(5 * HOUR);
  await finish(first, { score: [1, 0] });
  const { items } = (await day.admin("GET", "/api/cluster/check")).body as { items: { kind: string }[] };
  expect(items.filter(({ kind }) => kind === "new-season")).toHaveLength(count);
});

it.each(["points/standings", "points/rounds", "points/members/ann", "admin/seasons/next", "admin/bulletin"])(
  "%s lets other work run between the rounds that it counts, also after an adjustment",
  async (route) => {
    const { node, day, match, pick, finish } = await open();
    const matches = [await match(HOUR, "1"), await match(2 * HOUR, "2"), await match(3 * HOUR, "3")];
    for (const each of matches) await pick(each, 1);
    await day.pass(6 * HOUR);
    for (const each of matches) await finish(each, { score: [1, 0] });

    // Each look at the clock finds that a slice is over.
    let [time, turn] = [performance.now(), 0];
    const { points } = node.node.services.machine.book.club;
    const [table, turns] = [points.table.bind(points), new Set<number>()];
    vi.spyOn(performance, "now").mockImplementation(() => (time += 10));
    vi.spyOn(points, "table").mockImplementation((...given) => {
      turns.add(turn);
      setImmediate(() => turn++);
      return table(...given);
    });
    onTestFinished(() => void vi.restoreAllMocks());
    for (const when of ["after the start", "after an adjustment"]) {
      turns.clear();
      expect((await day.admin("GET", `/api/${route}`)).status).toBe(200);
      expect(turns.size, when).toBeGreaterThanOrEqual(matches.length);
      await day.admin("POST", "/api/admin/points/adjustments", {
        members: [{ userId: "ann", points: 1 }],
        reason,
      });
    }
  },
);
